//! The way on when the node behind the prompt does not answer.
//!
//! Whom the page offers once it goes on offering, for as long as that node answers: a button must not lead
//! elsewhere under a finger. It does once, when somebody has taken over the key that was asked for. Nothing is asked
//! again by itself; the line that nobody answered is typed at the new prompt, and whoever wants the answer presses Enter.
//!
//! Where no panel shows the dead connection, the prompt goes on by itself to who took over, as a client of a cluster
//! does: all who tried the page typed their next line there, and took the error for the loss of their key.

use super::shell::availability;
use super::shell::availability::asks;
use super::shell::suggest::Suggestion;
use super::terminal::Foreground;
use crate::app::Session;
use crate::app::effects::Wish;
use crate::app::run::Run;
use crate::app::run::log_index::until;
use crate::shapes::spec::ContainerIx;
use crate::sim::Action;
use crate::story::StoryOutcome;
use crate::words::Time;

/// The way on that was offered last.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Detour {
    /// Around whom, and to whom.
    way: Option<(ContainerIx, ContainerIx)>,
    /// How long the log was when it was looked for,
    heard: usize,
    /// and which moment it was.
    at: Time,
}

impl Detour {
    /// Whom the learner was offered instead of a silent node, if that one still answers.
    pub(crate) fn around(self, run: &Run, silent: ContainerIx) -> Option<ContainerIx> {
        let (_, to) = self.way.filter(|(from, _)| *from == silent)?;
        let answers = run.servers().contains(&to) && availability::why_fresh(run, to).is_none();
        answers.then_some(to)
    }
}

impl Session {
    /// Remembers what is offered now. Between two entries of the log nobody falls silent.
    pub(crate) fn keep_detour(&mut self, is_frame: bool) {
        let heard = self.run.as_ref().map_or(0, |run| run.log().len());
        if is_frame && heard == self.detour.heard {
            return;
        }
        // In the past others had the slots.
        let at = self.run.as_ref().map_or(Time::default(), |run| run.world().now());
        if at < self.detour.at {
            self.detour = Detour::default();
        }
        let way = match self.offer() {
            Some(Suggestion::GoOn { silent, to, .. }) => Some((silent, to)),
            Some(Suggestion::Line(_)) | None => None,
        };
        self.detour = Detour { way, heard, at };
    }
    /// Who took over from the node behind a prompt since somebody typed there. Where the panel shows the dead connection
    /// the prompt stays, and in a lesson: what is asked there is about a certain node.
    pub(crate) fn heir(&self, run: &Run, front: Foreground) -> Option<ContainerIx> {
        let silent = match front {
            Foreground::Cli(client) if run.is_at_prompt(client) => asks(run, client)?,
            Foreground::Fresh(node) => node,
            Foreground::Cli(_) | Foreground::Shell(_) => return None,
        };
        if self.page.open.console || self.class.at.is_some() {
            return None;
        }
        let story = run.stories().all().rev().find(|story| story.of == silent)?;
        let StoryOutcome::TookOver { by, at } = story.outcome else { return None };
        let log = run.log();
        let typed = until(run.index().typed(), log.len()).last().map(|&place| log[place].at);
        let is_new = at <= run.world().now() && typed.is_none_or(|typed| typed < at);
        (is_new && availability::why_fresh(run, by).is_none()).then_some(by)
    }
    /// Takes the way.
    pub(crate) fn go_on(&mut self, to: ContainerIx, line: Option<String>) {
        self.stop_waiting();
        self.asked = Some(to);
        self.typing.set(line.unwrap_or_default());
        // Some type it anew without a look.
        self.wish(Wish::Select("cli"));
    }
    /// Ctrl-C for whoever waits in vain: one keyboard is one program's.
    pub(crate) fn stop_waiting(&mut self) {
        if let (Some(Foreground::Cli(client)), true) = (self.foreground(), self.is_busy()) {
            self.act(Action::Interrupt(client));
        }
    }
}
