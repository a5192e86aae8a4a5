//! Read-only queries on the console: which program and node the prompt sends commands to, and what it suggests.

use crate::simulation::console::fallback_node::FallbackNode;
use crate::simulation::console::line_editor::LineEditor;
use crate::simulation::console::shell::availability::connected_server;
use crate::simulation::console::shell::command::{is_shell_command, starts_redis_cli};
use crate::simulation::console::shell::suggest::Suggestion;
use crate::simulation::console::shell::{availability, suggest};
use crate::simulation::console::terminal::Foreground;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, ClientId, EntryKind, Place};
use slotlab_engine::story::StoryOutcome;
use slotlab_ui_protocol::page::Page;

/// A read-only view of the console's state.
#[derive(Clone, Copy)]
pub(crate) struct Prompt<'a> {
    pub(crate) run: &'a Option<Run>,
    pub(crate) page: &'a Page,
    /// The server that the user chose last. A redirect may have moved the prompt on.
    pub(crate) console_node: Option<ContainerIx>,
    pub(crate) follows_redirects: bool,
    pub(crate) fallback_node: FallbackNode,
    pub(crate) line_editor: &'a LineEditor,
    pub(crate) in_lesson: bool,
    /// Whether the console may only show what a real one would.
    pub(crate) hides_cause: bool,
}

impl Prompt<'_> {
    /// Whether the foreground program is busy and does not read input.
    pub(crate) fn is_busy(self) -> bool {
        let (Some(run), Some(Foreground::Cli(client))) = (&self.run, self.foreground()) else {
            return false;
        };
        !run.is_at_prompt(client)
    }

    /// The foreground program: that of the server chosen last, or else the one last used in the run.
    pub(crate) fn foreground(self) -> Option<Foreground> {
        let run = self.run.as_ref()?;
        if let Some(node) = self.console_node.filter(|ix| run.shown_servers().contains(ix)) {
            // Do not reuse a terminal that was redirected to another node, or that is waiting for a reply.
            let is_ready = |&client: &_| {
                connected_server(run, client) == Some(node) && run.is_at_prompt(client)
            };
            let terminal_client = run.terminal(node, self.follows_redirects).filter(is_ready);
            return Some(terminal_client.map_or(Foreground::NewCli(node), Foreground::Cli));
        }
        // A lab that began empty is used from the shell.
        let default_node =
            || suggest::default_server(run).filter(|_| !run.initial_spec().containers.is_empty());
        let program = run
            .foreground()
            .filter(|program| !is_removed(run, *program))
            .or_else(|| default_node().map(Foreground::NewCli))
            .unwrap_or(Foreground::Shell(Place::Host));
        Some(self.promoted_successor(run, program).map_or(program, Foreground::NewCli))
    }

    /// The node that the prompt sends commands to.
    pub(crate) fn target(self) -> Option<ContainerIx> {
        let run = self.run.as_ref()?;
        match self.foreground()? {
            Foreground::NewCli(node) => Some(node),
            Foreground::Cli(client) => connected_server(run, client),
            Foreground::Shell(Place::Container(ix)) => Some(ix),
            Foreground::Shell(Place::Host) => None,
        }
    }

    /// The suggestion that the prompt shows while its input is empty.
    pub(crate) fn suggestion(self) -> Option<Suggestion> {
        let run = self.run.as_ref().filter(|_| !self.hides_cause)?;
        match suggest::suggestion(run, self.foreground()?, self.follows_redirects) {
            Some(Suggestion::Fallback { silent, reason, since, to, line }) => {
                let preferred = suggest::last_key_owner(run)
                    .or_else(|| self.fallback_node.fallback_for(run, silent));
                let to = preferred.unwrap_or(to);
                Some(Suggestion::Fallback { silent, reason, since, to, line })
            }
            // In a lesson, a suggested command would be unrelated to the task, or give away its answer.
            _ if self.in_lesson && self.is_at_command() && !suggest::was_connection_closed(run) => {
                None
            }
            line => {
                let may_suggest_fix = !self.in_lesson && self.is_at_command();
                let fix = if may_suggest_fix { suggest::fix(run) } else { None };
                match fix.map(Suggestion::Line).or(line)? {
                    Suggestion::Line(line)
                        if starts_redis_cli(&line) && self.started_cli().is_some() =>
                    {
                        Some(Suggestion::Line("exit".into()))
                    }
                    other => Some(other),
                }
            }
        }
    }

    /// The `redis-cli` at the prompt, if a shell line has started it. Unlike the console's own, it passes no other
    /// `redis-cli` on to the shell.
    pub(super) fn started_cli(self) -> Option<ClientId> {
        let (Some(run), Some(Foreground::Cli(client))) = (&self.run, self.foreground()) else {
            return None;
        };
        let (log, opened) = (run.log(), run.branch_data().terminals.opened_at(client)?);
        let before = log[..log.partition_point(|it| it.id < opened)].last()?;
        let is_typed = matches!(before.kind, EntryKind::Action(Action::Shell { .. }));
        (is_typed && run.is_at_command(client)).then_some(client)
    }

    /// Whether typed input goes to a Redis node rather than a shell.
    pub(crate) fn types_to_redis(self) -> bool {
        let is_shell = matches!(self.foreground(), Some(Foreground::Shell(_)));
        !is_shell && !is_shell_command(&self.line_editor.line)
    }

    /// Whether a new line would be a command, not an answer to a program's question.
    pub(super) fn is_at_command(self) -> bool {
        match (&self.run, self.foreground()) {
            (Some(run), Some(Foreground::Cli(client))) => run.is_at_command(client),
            (_, program) => program.is_some(),
        }
    }

    /// A healthy node to use instead, if the prompt's node is down or reports that the cluster is down.
    pub(super) fn healthy_alternative(self) -> Option<ContainerIx> {
        let run = self.run.as_ref()?;
        let target = match self.foreground()? {
            Foreground::Cli(client) => connected_server(run, client)?,
            Foreground::NewCli(node) => node,
            Foreground::Shell(_) => return None,
        };
        let is_healthy = |ix: &ContainerIx| {
            let node = run.world().node(*ix);
            node.is_some_and(|node| node.cluster().state_ok())
        };
        let is_usable = |ix: &&ContainerIx| {
            is_healthy(ix) && availability::silence_reason_for_new_cli(run, **ix).is_none()
        };
        if is_healthy(&target) {
            return None;
        }
        run.shown_servers().iter().find(is_usable).copied()
    }

    /// The node that has taken over from the prompt's node since the last line was typed. `None` if the open panel
    /// shows the dead connection, and in a lesson, whose questions are about a specific node.
    fn promoted_successor(self, run: &Run, program: Foreground) -> Option<ContainerIx> {
        let silent = match program {
            // The user deliberately put this terminal behind a partition.
            Foreground::Cli(client) if is_cut_off(run, client) => return None,
            Foreground::Cli(client) if run.is_at_prompt(client) => connected_server(run, client)?,
            Foreground::NewCli(node) => node,
            Foreground::Cli(_) | Foreground::Shell(_) => return None,
        };
        if self.page.open.console || self.in_lesson {
            return None;
        }
        let story = run.stories().all().rev().find(|story| story.node == silent)?;
        let StoryOutcome::TookOver { by, at } = story.outcome else { return None };
        let log = run.log();
        let typed =
            until(run.index().typed(), log.len()).last().map(|&log_index| log[log_index].at);
        let is_new = at <= run.world().now() && typed.is_none_or(|typed| typed < at);
        (is_new && availability::silence_reason_for_new_cli(run, by).is_none()).then_some(by)
    }
}

/// Whether an idle prompt talks to a removed server, or is a shell in its container.
fn is_removed(run: &Run, program: Foreground) -> bool {
    match program {
        Foreground::Cli(client) => {
            run.is_at_prompt(client)
                && connected_server(run, client).is_some_and(|ix| run.is_removed(ix))
        }
        Foreground::NewCli(ix) | Foreground::Shell(Place::Container(ix)) => run.is_removed(ix),
        Foreground::Shell(Place::Host) => false,
    }
}

fn is_cut_off(run: &Run, client: ClientId) -> bool {
    let place = run.places.get(&client);
    matches!(place, Some(Place::Container(ix)) if run.world().availability().cut_off.contains(ix))
}
