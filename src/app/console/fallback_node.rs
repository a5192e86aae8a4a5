//! The way on when the node behind the prompt does not answer.
//!
//! Whom the page offers once it goes on offering, for as long as that node answers: a button must not lead
//! elsewhere under a finger. It does once, when somebody has taken over the key that was asked for. Nothing is asked
//! again by itself; the line that nobody answered is typed at the new prompt, and whoever wants the answer presses Enter.
//!
//! Where no panel shows the dead connection, the prompt goes on by itself to who took over, as a client of a cluster
//! does: all who tried the page typed their next line there, and took the error for the loss of their key.

use super::shell::availability;
use crate::app::run::Run;
use crate::shapes::spec::ContainerIx;
use crate::words::Time;

/// The way on that was offered last.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Detour {
    /// Around whom, and to whom.
    pub(super) way: Option<(ContainerIx, ContainerIx)>,
    /// How long the log was when it was looked for,
    pub(super) heard: usize,
    /// and which moment it was.
    pub(super) at: Time,
}

impl Detour {
    /// Whom the learner was offered instead of a silent node, if that one still answers.
    pub(crate) fn around(self, run: &Run, silent: ContainerIx) -> Option<ContainerIx> {
        let (_, to) = self.way.filter(|(from, _)| *from == silent)?;
        let answers =
            run.shown_servers().contains(&to) && availability::why_fresh(run, to).is_none();
        answers.then_some(to)
    }
}
