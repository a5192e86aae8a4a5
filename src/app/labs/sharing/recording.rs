//! Moments that travel: this one as a link or a file, and what is known of one that came from elsewhere.
//!
//! With the run go the files it was built from and the panels that are open, so that whoever opens it sees
//! what its sender saw, and boots the same. Absent: the clipboard, files, and the page's address (`ui`).

use crate::app::simulation::run::Run;
use crate::compose::{Files, labs};
use crate::protocol::page::Page;
use crate::script::fingerprint;
use crate::timeline::{Recording, Setting};

/// A moment that can be told to others; made when the dialog opens, for time stands still meanwhile.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SharedMoment {
    /// From the `#` on.
    pub link: String,
}

/// So many actions are told after each of them, for a panic; more take too long.
const MAX_REPORTED: usize = 2_000;

impl Run {
    /// The run up to where it was seen.
    pub(crate) fn whole_recording(&self) -> Recording {
        self.with_zero(self.timeline().whole_recording())
    }
    fn with_zero(&self, recording: Recording) -> Recording {
        Recording { zero: self.zero().micros_since(self.start()), ..recording }
    }
}

/// The moment at the run's cursor, with its fingerprint and its surroundings.
pub(crate) fn of(run: &Run, lab_name: &str, files: &Files, page: &Page) -> Recording {
    let ready = labs::find_unmodified(files);
    let setting = Setting {
        name: lab_name.to_owned(),
        ready: ready.map(|ready| ready.name.to_owned()).unwrap_or_default(),
        files: if ready.is_some() { Files::new() } else { files.clone() },
        lang: page.lang.tag().into(),
        panels: page.panels(),
    };
    Recording {
        fingerprint: Some(fingerprint(run.world(), &[])),
        setting: Some(Box::new(setting)),
        ..run.with_zero(run.timeline().recording())
    }
}

/// The moment as a link for a crash report; None if too much was done.
pub(crate) fn report(run: &Run) -> Option<String> {
    let few = run.timeline().actions_played().len() <= MAX_REPORTED;
    few.then(|| run.with_zero(run.timeline().recording()).to_link())
}
