//! Remembers which node the console offers as a fallback when the prompt's node does not answer.
//!
//! The offered node stays the same for as long as it answers, so that the button's target does not change just as it is
//! pressed. It changes only when another node takes over the key that was asked for. Nothing is retried automatically:
//! the unanswered line is put into the new prompt, and the user presses Enter to send it.
//!
//! If no panel shows the dead connection, the prompt moves to the new master by itself, as a cluster client does.
//! Otherwise users type their next line at the dead node, and mistake the error for the loss of their key.

use super::shell::availability;
use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;

/// The fallback that was offered last.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct FallbackNode {
    /// The node that does not answer, and the node that is offered instead.
    pub(super) nodes: Option<(ContainerIx, ContainerIx)>,
    /// The length of the log when the fallback was last computed.
    pub(super) log_len: usize,
    /// The simulated time at which the fallback was last computed.
    pub(super) at: Time,
}

impl FallbackNode {
    /// The node that was offered instead of `silent`, if it still answers.
    pub(crate) fn fallback_for(self, run: &Run, silent: ContainerIx) -> Option<ContainerIx> {
        let (_, to) = self.nodes.filter(|(from, _)| *from == silent)?;
        let is_answering = run.shown_servers().contains(&to)
            && availability::silence_reason_for_new_cli(run, to).is_none();
        is_answering.then_some(to)
    }
}
