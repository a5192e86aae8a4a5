//! What every feature may use besides its own state.

use crate::app::Notice;
use crate::app::effects::Effects;
use crate::app::playback::state::Playback;
use crate::app::run::Run;
use crate::protocol::page::Page;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Done, Place};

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

    /// `redis-cli -c ... < lines`, on the host.
    pub(crate) fn pipe(&mut self, node: ContainerIx, lines: String) {
        let Some(run) = &self.run else { return };
        let at = run.world().door_from(Place::Host, node);
        let argv = ["-c", "-h", &at.ip().to_string(), "-p", &at.port().to_string()];
        let argv = argv.map(str::to_owned).into();
        self.act(Action::RunJob { at: Place::Host, argv, stdin: Some(lines) });
    }
}
