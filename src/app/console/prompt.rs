//! Where the prompt leads, and what it suggests.

use crate::app::console::fallback_node::Detour;
use crate::app::console::line_editor::Typing;
use crate::app::console::shell::availability::asks;
use crate::app::console::shell::command::is_for_a_shell;
use crate::app::console::shell::suggest::Suggestion;
use crate::app::console::shell::{availability, suggest};
use crate::app::console::terminal::Foreground;
use crate::app::run::Run;
use crate::app::run::log_index::until;
use crate::protocol::page::Page;
use crate::shapes::spec::ContainerIx;
use crate::sim::{ClientId, Place};
use crate::story::StoryOutcome;

/// The console's state, for reading.
#[derive(Clone, Copy)]
pub(crate) struct Prompt<'a> {
    pub(crate) run: &'a Option<Run>,
    pub(crate) page: &'a Page,
    pub(crate) asked: Option<ContainerIx>,
    pub(crate) follow: bool,
    pub(crate) detour: Detour,
    pub(crate) typing: &'a Typing,
    pub(crate) in_lesson: bool,
}

impl Prompt<'_> {
    /// Whether whoever has the keyboard reads nothing now.
    pub(crate) fn is_busy(self) -> bool {
        let (Some(run), Some(Foreground::Cli(client))) = (&self.run, self.foreground()) else {
            return false;
        };
        !run.is_at_prompt(client)
    }

    /// Who has the keyboard: the server that was chosen last, or whoever had it in the run.
    pub(crate) fn foreground(self) -> Option<Foreground> {
        let run = self.run.as_ref()?;
        if let Some(node) = self.asked.filter(|ix| run.shown_servers().contains(ix)) {
            // A terminal that followed a redirection is another node's now; one that waits is of no use.
            let asks = |&client: &_| asks(run, client) == Some(node) && run.is_at_prompt(client);
            let own = run.terminal(node, self.follow).filter(asks);
            return Some(own.map_or(Foreground::Fresh(node), Foreground::Cli));
        }
        // A lab that began empty is used from the shell.
        let home = || suggest::home(run).filter(|_| !run.built().containers.is_empty());
        let front = run
            .foreground()
            .filter(|front| !is_removed(run, *front))
            .or_else(|| home().map(Foreground::Fresh))
            .unwrap_or(Foreground::Shell(Place::Host));
        Some(self.heir(run, front).map_or(front, Foreground::Fresh))
    }

    /// The node that the prompt leads to.
    pub(crate) fn asked(self) -> Option<ContainerIx> {
        let run = self.run.as_ref()?;
        match self.foreground()? {
            Foreground::Fresh(node) => Some(node),
            Foreground::Cli(client) => asks(run, client),
            Foreground::Shell(Place::Container(ix)) => Some(ix),
            Foreground::Shell(Place::Host) => None,
        }
    }

    /// What the prompt suggests while nothing is typed.
    pub(crate) fn offer(self) -> Option<Suggestion> {
        let run = self.run.as_ref()?;
        match suggest::offer(run, self.foreground()?, self.follow) {
            Some(Suggestion::GoOn { silent, why, since, to, line }) => {
                let known = suggest::keeper(run).or_else(|| self.detour.around(run, silent));
                let to = known.unwrap_or(to);
                Some(Suggestion::GoOn { silent, why, since, to, line })
            }
            // In a lesson, a suggested command would be unrelated to the task, or its answer.
            _ if self.in_lesson && self.is_at_command() && !suggest::found_it_closed(run) => None,
            line => {
                let may = !self.in_lesson && self.is_at_command();
                let fix = if may { suggest::fix(run) } else { None };
                fix.map(Suggestion::Line).or(line)
            }
        }
    }

    /// Whether what is typed is for the node, not for a shell.
    pub(crate) fn types_to_redis(self) -> bool {
        let shell = matches!(self.foreground(), Some(Foreground::Shell(_)));
        !shell && !is_for_a_shell(&self.typing.line)
    }

    /// Whether a new line would be a command, not an answer.
    pub(super) fn is_at_command(self) -> bool {
        match (&self.run, self.foreground()) {
            (Some(run), Some(Foreground::Cli(client))) => run.is_at_command(client),
            (_, front) => front.is_some(),
        }
    }

    /// Whom to ask instead of a server that refuses because it is cut off, while others serve.
    pub(super) fn sound_instead(self) -> Option<ContainerIx> {
        let run = self.run.as_ref()?;
        let asked = match self.foreground()? {
            Foreground::Cli(client) => asks(run, client)?,
            Foreground::Fresh(node) => node,
            Foreground::Shell(_) => return None,
        };
        let is_sound = |ix: &ContainerIx| {
            let node = run.world().node(*ix);
            node.is_some_and(|node| node.cluster().state_ok())
        };
        let answers =
            |ix: &&ContainerIx| is_sound(ix) && availability::why_fresh(run, **ix).is_none();
        if is_sound(&asked) {
            return None;
        }
        run.shown_servers().iter().find(answers).copied()
    }

    /// Who took over from the node behind a prompt since somebody typed there. Where the panel shows the dead connection
    /// the prompt stays, and in a lesson: what is asked there is about a certain node.
    fn heir(self, run: &Run, front: Foreground) -> Option<ContainerIx> {
        let silent = match front {
            // The user put it behind a partition.
            Foreground::Cli(client) if is_cut_off(run, client) => return None,
            Foreground::Cli(client) if run.is_at_prompt(client) => asks(run, client)?,
            Foreground::Fresh(node) => node,
            Foreground::Cli(_) | Foreground::Shell(_) => return None,
        };
        if self.page.open.console || self.in_lesson {
            return None;
        }
        let story = run.stories().all().rev().find(|story| story.of == silent)?;
        let StoryOutcome::TookOver { by, at } = story.outcome else { return None };
        let log = run.log();
        let typed = until(run.index().typed(), log.len()).last().map(|&place| log[place].at);
        let is_new = at <= run.world().now() && typed.is_none_or(|typed| typed < at);
        (is_new && availability::why_fresh(run, by).is_none()).then_some(by)
    }
}

/// Whether an idle prompt talks to a removed server, or is a shell in its container.
fn is_removed(run: &Run, front: Foreground) -> bool {
    match front {
        Foreground::Cli(client) => {
            run.is_at_prompt(client) && asks(run, client).is_some_and(|ix| run.is_removed(ix))
        }
        Foreground::Fresh(ix) | Foreground::Shell(Place::Container(ix)) => run.is_removed(ix),
        Foreground::Shell(Place::Host) => false,
    }
}

fn is_cut_off(run: &Run, client: ClientId) -> bool {
    let place = run.places.get(&client);
    matches!(place, Some(Place::Container(ix)) if run.world().service().cut_off.contains(ix))
}
