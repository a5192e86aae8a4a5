//! Tracks the console's foreground program in a run: which program receives input, at which prompt each line was typed,
//! and what the shell replied.
//!
//! All of this is derived from the run's actions and their times, so a replayed run gets the same result. The line that
//! is still being typed is not part of a run.

use super::shell;
use super::shell::{LineEffect, ShellReply, address};
use super::terminal::{Foreground, Terminal, announces_container_name, command, initial_prompt};
use crate::simulation::run::Run;
use slotlab_common::model::action::ScriptMode;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{
    Action, ActionResult, AwaitedInput, ClientId, Entry, EntryId, EntryKind, Place,
};

/// The effect of an action on the console's foreground program.
pub(crate) enum ForegroundChange {
    None,
    Typed(ClientId, String),
    Shell(String, Box<shell::LineResult>),
    /// A `redis-cli` starts: its node and whether it has `-c`, if the node is known, and whether it is interactive.
    Opened(Option<(ContainerIx, bool)>, bool),
    /// A script starts for the preceding shell line. The flag is true if the line ends with `&`.
    Script(bool),
}

impl Run {
    /// The interactive `redis-cli` for `node` that exists at the cursor, if any.
    pub fn terminal(&self, node: ContainerIx, follow: bool) -> Option<ClientId> {
        let terminals = &self.branch_data().terminals;
        terminals.find(self.world(), node, follow).map(|terminal| terminal.client)
    }
    /// The foreground program at the cursor; `None` if none has been started yet.
    pub fn foreground(&self) -> Option<Foreground> {
        let log = self.log();
        let index = self.index();
        let has_exited = |client| index.exit_code(client, log.len()) == Some(0);
        self.branch_data().terminals.foreground(self.world(), log.last()?.id, has_exited)
    }
    /// Whether the user has started this client in the console.
    pub(crate) fn is_terminal(&self, client: ClientId) -> bool {
        self.branch_data().terminals.get(client).is_some()
    }
    /// The most recently started console program that is running and not waiting for input.
    pub fn busy(&self) -> Option<ClientId> {
        let busy = self.world().clients().filter(|view| {
            let is_terminal = self.branch_data().terminals.get(view.id).is_some();
            is_terminal && view.is_program && view.prompt.is_none()
        });
        busy.last().map(|view| view.id)
    }
    /// The shell's reply to the line in this log entry.
    pub fn reply(&self, typed: &Entry) -> Option<&ShellReply> {
        self.branch_data().reply(typed.id)
    }
    /// The prompt at which the learner typed the line of this entry.
    pub fn prompt(&self, typed: &Entry) -> &str {
        self.branch_data().prompt(typed.id)
    }
    /// Whether a terminal waits for a line.
    pub fn is_at_prompt(&self, client: ClientId) -> bool {
        let mut clients = self.world().clients();
        clients.find(|view| view.id == client).is_none_or(|view| view.prompt.is_some())
    }
    /// Whether a terminal waits for a command, not for the answer to a question.
    pub(crate) fn is_at_command(&self, client: ClientId) -> bool {
        self.awaits(client, AwaitedInput::Command)
    }
    /// Whether a terminal waits for this kind of input.
    pub(crate) fn awaits(&self, client: ClientId, input: AwaitedInput) -> bool {
        self.world().clients().any(|view| view.id == client && view.awaits == Some(input))
    }

    /// The place and the arguments for starting a new `redis-cli` for a node. If the user has entered a container
    /// because the host cannot resolve the servers' names, it runs in the node's container.
    pub(crate) fn cli_invocation(&self, node: ContainerIx, follow: bool) -> (Place, Vec<String>) {
        let spec = self.world().spec();
        let (at, mut argv) = command(spec, node, follow);
        let is_inside = |(_, action): &(_, Action)| {
            matches!(
                action,
                Action::OpenClient { at: Place::Container(_), .. }
                    | Action::Script { at: Place::Container(_), mode: ScriptMode::Terminal, .. }
            )
        };
        let runs_in_container = announces_container_name(spec, node)
            && self.timeline().applied_actions().iter().any(is_inside);
        let Some(port) = address::port(spec, node).filter(|_| runs_in_container) else {
            return (at, argv);
        };
        argv.pop();
        argv.push(port.to_string());
        (Place::Container(node), argv)
    }
    /// The password of a server, if the learner has entered it before, so that a prompt that the page moves stays
    /// logged in.
    pub(crate) fn given_password(&self, node: ContainerIx) -> Option<&str> {
        let password = self.world().node(node)?.config().requirepass.as_ref()?;
        let has_password = |(_, action): &(_, Action)| match action {
            Action::OpenClient { argv, .. } => argv
                .windows(2)
                .any(|pair| ["-a", "--pass"].contains(&&*pair[0]) && pair[1] == *password),
            Action::Type { line, .. } => {
                line.to_lowercase().starts_with("auth ") && line.contains(password)
            }
            _ => false,
        };
        self.timeline().applied_actions().iter().any(has_password).then_some(password)
    }

    /// Computes an action's effect on the foreground program. Call it before the action is applied.
    pub(crate) fn foreground_change(&self, action: &Action) -> ForegroundChange {
        match action {
            Action::Type { client, .. } => {
                ForegroundChange::Typed(*client, self.prompt_of(*client))
            }
            Action::Shell { at, line } => {
                // If a script action follows, it replaces this reply.
                let mut answer = shell::evaluate_direct(self, line, *at);
                if matches!(answer.effect, LineEffect::Enter(_) | LineEffect::Leave) {
                    answer.effect = shell::evaluate(self, line, *at).effect;
                }
                ForegroundChange::Shell(shell::current_prompt(self.world(), *at), Box::new(answer))
            }
            Action::Script { line, .. } if self.was_typed() => {
                ForegroundChange::Script(line.trim_end().ends_with('&'))
            }
            Action::OpenClient { at, argv } => ForegroundChange::Opened(
                cli_target(self, *at, argv),
                slotlab_client_tools::cli::args::reads_commands(argv),
            ),
            // A job that the user did not type does not affect the foreground.
            Action::RunJob { at, argv, .. } if self.was_typed() => {
                ForegroundChange::Opened(cli_target(self, *at, argv), false)
            }
            _ => ForegroundChange::None,
        }
    }
    /// Whether the last log entry is a shell line, in which case the current action results from it.
    fn was_typed(&self) -> bool {
        let last = self.log().last().map(|entry| &entry.kind);
        matches!(last, Some(EntryKind::Action(Action::Shell { .. })))
    }
    pub(crate) fn record_foreground_change(
        &mut self,
        change: ForegroundChange,
        result: ActionResult,
    ) {
        let data = self.branch_data_mut();
        match change {
            ForegroundChange::Script(is_background) => {
                data.record_reply(EntryId(result.entry.0 - 1), ShellReply::Program(Vec::new()));
                if let Some(client) = result.client {
                    data.terminals.open_script(result.entry, client, is_background);
                }
            }
            ForegroundChange::None | ForegroundChange::Opened(None, _) => {}
            ForegroundChange::Typed(client, prompt) => {
                data.terminals.typed(result.entry, client);
                data.record_prompt(result.entry, Some(client), prompt);
            }
            ForegroundChange::Shell(prompt, line_result) => {
                match line_result.effect {
                    LineEffect::Enter(ix) => data.terminals.enter(result.entry, ix),
                    LineEffect::Leave => data.terminals.leave(result.entry),
                    LineEffect::Nothing | LineEffect::Act(_) => {}
                }
                data.record_prompt(result.entry, None, prompt);
                data.record_reply(result.entry, line_result.reply);
            }
            ForegroundChange::Opened(Some((node, follows_redirects)), is_interactive) => {
                let open = |client| Terminal { client, node, follows_redirects, is_interactive };
                if let Some(terminal) = result.client.map(open) {
                    data.terminals.open(result.entry, terminal);
                }
            }
        }
    }
    /// The prompt at which a line is typed. If the terminal shows none yet, because it is connecting or busy, its
    /// previous prompt is used. A single command has none.
    fn prompt_of(&self, client: ClientId) -> String {
        let shown = self.world().clients().find(|view| view.id == client);
        let shown =
            shown.and_then(|view| view.prompt).or_else(|| self.branch_data().last_prompt(client));
        let initial = || {
            let terminal =
                self.branch_data().terminals.get(client).filter(|it| it.is_interactive)?;
            Some(initial_prompt(&self.cli_invocation(terminal.node, terminal.follows_redirects).1))
        };
        shown.map(str::to_owned).or_else(initial).unwrap_or_default()
    }
}

/// The node that a `redis-cli` with these arguments connects to, and whether it follows redirections.
pub(crate) fn cli_target(run: &Run, place: Place, argv: &[String]) -> Option<(ContainerIx, bool)> {
    let follow = argv.iter().any(|word| word == "-c");
    let value = |name: &str| {
        let at = argv.iter().position(|word| word == name)?;
        argv.get(at + 1).map(String::as_str)
    };
    let port = value("-p").map_or(Some(6379), |port| port.parse().ok());
    let host = value("-h").unwrap_or("127.0.0.1");
    let spec = run.world().spec();
    let node = port.and_then(|port| address::server_at(spec, place, host, port));
    let local_server = match place {
        Place::Host => None,
        Place::Container(ix) => run.shown_servers().contains(&ix).then_some(ix),
    };
    Some((node.or(local_server).or(run.shown_servers().first().copied())?, follow))
}
