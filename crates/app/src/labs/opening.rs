//! State of a recording that is being replayed before it opens, and checks that recognise a text as a Compose file or a
//! cluster description.

use crate::labs::storage::lab_format::SavedRun;
use crate::simulation::run::replay::Replay;
use slotlab_client_tools::compose::Files;
use slotlab_client_tools::paste;
use slotlab_client_tools::paste::PasteSource;
use slotlab_common::primitives::from_json;
use slotlab_engine::timeline::{Recording, RecordingContext, RecordingError};
use slotlab_ui_protocol::messages::lab_store::RunRef;

/// A recording that is being opened.
#[derive(Debug)]
pub enum Opening {
    /// The replay is in progress.
    Replaying(Box<OpeningReplay>),
    /// The recording could not be opened.
    Failed(RecordingError),
}

/// A replay in progress.
#[derive(Debug)]
pub struct OpeningReplay {
    /// The replay and its progress.
    pub replay: Replay,
    /// The wall time spent so far, in microseconds.
    pub elapsed_us: u64,
    pub(crate) origin: RecordingOrigin,
}

/// The origin of a recording, which decides how it opens after the replay.
#[derive(Debug)]
pub(crate) enum RecordingOrigin {
    /// A run shared by someone else, with the text that it was read from.
    Shared { text: String, setting: Option<Box<RecordingContext>> },
    /// A new run of a cluster that the user pasted, with its generated files.
    Pasted(Files),
    /// A copy made by the topic "What if", with its title.
    Copy(String),
    /// One of the user's own saved runs.
    Saved { run_ref: RunRef, saved_run: Box<SavedRun> },
}

impl OpeningReplay {
    /// Whether this starts a pasted cluster instead of replaying a recorded run.
    pub fn is_new_run(&self) -> bool {
        matches!(self.origin, RecordingOrigin::Pasted(_))
    }
}

impl Opening {
    pub(crate) fn replaying(recording: Recording, origin: RecordingOrigin) -> Opening {
        let replay = Replay::new(recording);
        Opening::Replaying(Box::new(OpeningReplay { replay, elapsed_us: 0, origin }))
    }
}

/// Whether a text is a Compose file, judged by an unindented `services:` line.
pub fn is_compose(text: &str) -> bool {
    slotlab_common::model::files::split_encoding(text)
        .1
        .lines()
        .any(|line| line.trim_end() == "services:" || line.starts_with("services: "))
}

/// Whether a text that was pasted for another purpose describes a cluster. Numbers and addresses alone do not count,
/// since commands contain them too.
pub(crate) fn is_cluster(text: &str) -> bool {
    const SHORTEST: usize = 50;
    /// Matches a recording of any version, which must be excluded because it may contain a `nodes.conf`.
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
