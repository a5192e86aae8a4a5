//! What every feature may use besides its own state.

use crate::app::Notice;
use crate::app::effects::Effects;
use crate::app::playback::state::Playback;
use crate::app::run::Run;
use crate::seam::page::Page;
use crate::sim::{Action, Done};

/// The open run, playback, the page's layout, and the ways to report something.
pub(crate) struct Context<'a> {
    pub(crate) run: &'a mut Option<Run>,
    pub(crate) playback: &'a mut Playback,
    pub(crate) page: &'a mut Page,
    pub(crate) notice: &'a mut Option<Notice>,
    pub(crate) effects: &'a mut Effects,
}

impl Context<'_> {
    /// Applies an action to the run. A refusal becomes the notice; success clears it.
    pub(crate) fn act(&mut self, action: Action) -> Option<Done> {
        let done = self.run.as_mut()?.act(action);
        *self.notice = done.as_ref().err().cloned().map(Notice::Refused);
        done.ok()
    }
}
