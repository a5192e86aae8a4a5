//! Builds the recording of a run that is shared as a link or a file.
//!
//! A recording includes the lab's files and the open panels, so that the recipient starts the same lab and sees the
//! same screen. The `ui` code handles the clipboard, files and the page's address.

use crate::simulation::run::Run;
use slotlab_client_tools::compose::{Files, labs};
use slotlab_engine::script::fingerprint;
use slotlab_engine::timeline::{Recording, RecordingContext};
use slotlab_ui_protocol::page::Page;
use slotlab_what_if::redact::{Secrets, redact};

/// The link to the current moment. It is built once when the dialog opens, because time is paused meanwhile.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SharedMoment {
    /// The link's fragment, from the `#` on.
    pub link: String,
    /// What the link leaves out. Texts that go with it need the same placeholders.
    pub(crate) secrets: Secrets,
}

/// The maximum number of actions in a crash report link. The link is rebuilt after each action, so more take too long.
const MAX_REPORT_ACTIONS: usize = 2_000;

impl Run {
    /// A recording of the whole branch, including what lies after the cursor.
    pub(crate) fn whole_recording(&self) -> Recording {
        self.with_clock_zero(self.timeline().whole_recording())
    }
    fn with_clock_zero(&self, recording: Recording) -> Recording {
        Recording { clock_origin: self.zero().micros_since(self.start()), ..recording }
    }
}

/// A recording up to the run's cursor, with its fingerprint, files, language and open panels.
pub(crate) fn of(run: &Run, lab_name: &str, files: &Files, page: &Page) -> Recording {
    let built_in = labs::find_unmodified(files);
    let run_context = RecordingContext {
        name: lab_name.to_owned(),
        built_in_lab: built_in.map(|built_in| built_in.name.to_owned()).unwrap_or_default(),
        files: if built_in.is_some() { Files::new() } else { files.clone() },
        lang: page.lang.tag().into(),
        panels: page.panels(),
    };
    Recording {
        fingerprint: Some(fingerprint(run.world(), &[])),
        context: Some(Box::new(run_context)),
        ..run.with_clock_zero(run.timeline().recording())
    }
}

/// Whether a link to the run can be built after each action.
pub(crate) fn is_quick_to_link(run: &Run) -> bool {
    run.timeline().applied_actions().len() <= MAX_REPORT_ACTIONS
}

/// A link to the current moment for a crash report; `None` if the run has too many actions.
pub(crate) fn crash_report_link(run: &Run) -> Option<String> {
    is_quick_to_link(run)
        .then(|| redact(run.with_clock_zero(run.timeline().recording())).0.to_link())
}
