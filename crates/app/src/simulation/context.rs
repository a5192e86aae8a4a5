//! The shared state that every feature may use besides its own: the run, playback, the page and effects.

use crate::Notice;
use crate::effects::Effects;
use crate::simulation::playback::state::Playback;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::login_options;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, ActionResult, ClientId, Place};
use slotlab_ui_protocol::page::Page;

/// Borrows of the open run, playback, the page's layout, the notice and the effect queue.
pub(crate) struct Context<'a> {
    pub(crate) run: &'a mut Option<Run>,
    pub(crate) playback: &'a mut Playback,
    pub(crate) page: &'a mut Page,
    pub(crate) notice: &'a mut Option<Notice>,
    pub(crate) effects: &'a mut Effects,
}

impl Context<'_> {
    /// Applies an action to the run. A refusal becomes the notice; success clears it.
    pub(crate) fn act(&mut self, action: Action) -> Option<ActionResult> {
        let result = self.run.as_mut()?.act(action);
        *self.notice = result.as_ref().err().cloned().map(Notice::Refused);
        result.ok()
    }

    /// Runs `redis-cli -c` on the host against `node`, with `lines` as its standard input.
    pub(crate) fn pipe(&mut self, node: ContainerIx, lines: String) -> Option<ClientId> {
        let world = self.run.as_ref()?.world();
        let at = world.entry_address(Place::Host, node);
        let (ip, port) = (at.ip().to_string(), at.port().to_string());
        let mut argv = ["-c", "-h", &ip, "-p", &port].map(str::to_owned).to_vec();
        argv.extend(login_options(world, node));
        self.act(Action::RunJob { at: Place::Host, argv, stdin: Some(lines) })?.client
    }
}
