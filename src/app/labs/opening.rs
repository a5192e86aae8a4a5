//! A recording that is being replayed before it opens, and what kind of text something is.

use super::ids::Spot;
use crate::app::run::replay::Replay;
use crate::app::storage::lab_format::KeptRun;
use crate::compose::Files;
use crate::paste;
use crate::paste::PasteSource;
use crate::timeline::{Recording, RecordingError, Setting};
use crate::words::from_json;

/// A recording that is being opened.
#[derive(Debug)]
pub enum Opening {
    /// It is played.
    Playing(Box<Playing>),
    /// It cannot be.
    Failed(RecordingError),
}

/// A recording that is being played.
#[derive(Debug)]
pub struct Playing {
    /// How far it is.
    pub replay: Replay,
    /// How long it has taken on the wall, in microseconds.
    pub waited: u64,
    pub(crate) whose: Whose,
}

#[derive(Debug)]
pub(crate) enum Whose {
    /// Somebody's who told it, in this text.
    Theirs { text: String, setting: Option<Box<Setting>> },
    /// The learner's own, which begins: a cluster that was pasted, with its files.
    Pasted(Files),
    /// A run of the topic "What if", with its title.
    Copy(String),
    /// The learner's own, as it was kept.
    Mine { spot: Spot, told: Box<KeptRun> },
}

impl Playing {
    /// Whether it is no recording, but servers that start.
    pub fn begins(&self) -> bool {
        matches!(self.whose, Whose::Pasted(_))
    }
}

impl Opening {
    pub(crate) fn playing(recording: Recording, whose: Whose) -> Opening {
        let replay = Replay::new(recording);
        Opening::Playing(Box::new(Playing { replay, waited: 0, whose }))
    }
}

/// Whether a text is a compose file: it names services at its left edge.
pub fn is_compose(text: &str) -> bool {
    crate::shapes::files::split_encoding(text)
        .1
        .lines()
        .any(|line| line.trim_end() == "services:" || line.starts_with("services: "))
}

/// Whether a text that was meant for something else tells of a cluster. Numbers and addresses alone do not: commands
/// have some, too.
pub(crate) fn is_cluster(text: &str) -> bool {
    const SHORTEST: usize = 50;
    /// A recording of any version. It may contain a `nodes.conf`.
    #[derive(serde::Deserialize)]
    struct HasSpec {
        #[serde(rename = "spec")]
        _spec: serde::de::IgnoredAny,
    }
    let is_recording = text.trim_start().starts_with('{') && from_json::<HasSpec>(text).is_ok();
    SHORTEST < text.len()
        && !is_recording
        && paste::read(text).best().is_some_and(|view| {
            view.source != PasteSource::Slots || text.split('"').any(|word| word.len() == 40)
        })
}
