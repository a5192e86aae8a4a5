//! The open run as a recording: redacted for others, or whole for the user's own labs.

use crate::Session;
use crate::labs::sharing::recording::{self, SharedMoment};
use slotlab_engine::timeline::Recording;
use slotlab_what_if::redact::redact;

impl Session {
    /// The run up to the cursor, as others may get it.
    pub fn recording(&self) -> Option<Recording> {
        Some(redact(self.own_recording()?).0)
    }
    /// The link to [`Session::recording`].
    pub(crate) fn shared_moment(&self) -> Option<SharedMoment> {
        let (recording, secrets) = redact(self.own_recording()?);
        Some(SharedMoment { link: recording.to_short_link(), secrets })
    }
    /// The run up to the cursor with all of its files and passwords, for the user's own labs.
    pub(crate) fn own_recording(&self) -> Option<Recording> {
        let name = self.labs.get(self.labs.open().lab).map_or("", |lab| &lab.name);
        Some(recording::of(self.original_run()?, name, self.editor.files(), &self.page))
    }
    /// The run as a link for a bug report. `None` without a run, or if it has too many actions.
    pub fn bug_report_link(&self) -> Option<String> {
        recording::crash_report_link(self.run.as_ref()?)
    }
}
