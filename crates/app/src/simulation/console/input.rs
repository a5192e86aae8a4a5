//! Handles console input: special keys, and sending a typed line to a `redis-cli` or the shell.
//!
//! `Foreground` determines which program gets the line, and `shell` interprets shell lines. While playback is paused,
//! a command advances the simulation just until its reply arrives. The console is drawn in `view`.

use super::shell;
use super::shell::command::{is_shell_command, starts_redis_cli};
use super::shell::suggest::Suggestion;
use super::shell::{LineEffect, ShellReply, complete, suggest};
use super::terminal::Foreground;
use crate::Notice;
use crate::simulation::client_side;
use crate::simulation::console::fallback_node::FallbackNode;
use crate::simulation::console::line_editor::LineEditor;
use crate::simulation::console::prompt::Prompt;
use crate::simulation::console::queue::CommandQueue;
use crate::simulation::console::tips::Tips;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_client_tools::compose::Files;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::{Action, ClientId, EntryId, EntryKind, Place};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::console::PromptKey;
use slotlab_ui_protocol::page::{ConsoleTab, Panel};

/// The number of lines that fit above the prompt, including the typed one.
pub(crate) const LINES_ABOVE_PROMPT: usize = 3;

/// The smallest window width and height, in pixels, at which the panel opens automatically.
const MIN_WINDOW_FOR_PANEL: (f64, f64) = (900.0, 700.0);

/// Whether a long reply opens the console panel automatically.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum PanelAutoOpen {
    /// No reply is awaited. A button's command does not open the panel, because the user is watching the stage.
    #[default]
    Idle,
    /// The reply to the line that was just typed opens the panel if it is long.
    Armed,
    /// A long reply has opened the panel.
    Opened,
    /// The learner closed the panel after it opened, so it does not open automatically again.
    Disabled,
}

/// The most simulated time that a command may take while playback is paused.
const WAIT_TIMEOUT: Millis = Millis(100);

/// Handles what is typed and pressed in the console.
pub(crate) struct ConsoleHandler<'a> {
    pub(crate) console_node: &'a mut Option<ContainerIx>,
    pub(crate) follows_redirects: bool,
    pub(crate) fallback_node: &'a mut FallbackNode,
    pub(crate) line_editor: &'a mut LineEditor,
    pub(crate) queue: &'a mut CommandQueue,
    /// The project as the editor has it.
    pub(crate) files: &'a Files,
    pub(crate) panel_auto_open: &'a mut PanelAutoOpen,
    pub(crate) cleared_until: &'a mut Option<EntryId>,
    pub(crate) tips: &'a mut Tips,
    pub(crate) in_lesson: bool,
    pub(crate) hides_cause: bool,
    pub(crate) cx: Context<'a>,
}

impl ConsoleHandler<'_> {
    pub(super) fn prompt(&self) -> Prompt<'_> {
        Prompt {
            run: self.cx.run,
            page: self.cx.page,
            console_node: *self.console_node,
            follows_redirects: self.follows_redirects,
            fallback_node: *self.fallback_node,
            line_editor: self.line_editor,
            in_lesson: self.in_lesson,
            hides_cause: self.hides_cause,
        }
    }

    pub(crate) fn press(&mut self, press: PromptKey) {
        match press {
            PromptKey::AcceptSuggestion => self.accept_suggestion(),
            PromptKey::Older => self.line_editor.older(),
            PromptKey::Newer => self.line_editor.newer(),
            PromptKey::Complete => self.complete(),
            PromptKey::Interrupt => self.interrupt(),
            PromptKey::EndOfInput => self.end_of_input(),
            PromptKey::Clear => self.clear_screen(),
            PromptKey::Search => self.line_editor.search(),
            PromptKey::AcceptMatch => self.line_editor.end_search(true),
            PromptKey::CancelSearch => self.line_editor.end_search(false),
        }
    }

    /// Handles Enter. An empty line runs nothing, because the user has not typed the suggestion shown there. It can
    /// look typed, though, so the first Enter fills it in and the second runs it. A program's question is never
    /// answered this way, so that "yes" is not sent by accident.
    ///
    /// A line runs at the moment that is on the screen, even after a rewind.
    pub(crate) fn submit(&mut self) {
        let is_blank = self.line_editor.line.trim().is_empty() && !self.line_editor.is_searching();
        let (line, was_pasted) =
            (self.line_editor.take(), std::mem::take(&mut self.queue.was_pasted));
        let is_typed_cli =
            self.queue.len() == 0 && self.queue.unfinished.is_none() && starts_redis_cli(&line);
        // An incident's buttons type such lines for the shell.
        let goes_to_node = is_typed_cli && !line.contains('\n') && !self.hides_cause;
        if let Some(client) = self.prompt().started_cli().filter(|_| goes_to_node) {
            self.type_to(client, line);
            self.await_reply(PanelAutoOpen::Armed);
        } else if !is_blank || self.queue.unfinished.is_some() {
            self.enqueue(&line);
        } else if let Some(Suggestion::Line(line)) =
            self.prompt().suggestion().filter(|_| !was_pasted && self.prompt().is_at_command())
        {
            if self.cx.run.as_ref().is_some_and(suggest::was_connection_closed) {
                // The user typed this line and it was lost with the connection, so run it at once.
                self.run_line(&line);
            } else {
                self.line_editor.set(line);
            }
        }
    }

    /// Accepts the suggestion: fills in a suggested line without running it, or switches to the fallback node.
    fn accept_suggestion(&mut self) {
        match self.prompt().suggestion() {
            Some(Suggestion::Line(line)) => self.line_editor.set(line),
            Some(Suggestion::Fallback { to, line, .. }) => self.switch_to_fallback(to, line),
            None => {}
        }
    }

    /// Types and submits a line on behalf of a button. If the prompt's node is down, a node that answers gets it.
    pub(crate) fn run_line(&mut self, line: &str) {
        if self.hides_cause {
            self.stop_waiting();
        } else if let Some(Suggestion::Fallback { to, .. }) = self.prompt().suggestion() {
            self.stop_waiting();
            *self.console_node = Some(to);
        } else if self.prompt().is_busy() {
            // Leave the busy program running, and use another redis-cli.
            *self.console_node = self.cx.run.as_ref().and_then(suggest::default_server);
        } else if let Some(healthy) = self.prompt().healthy_alternative() {
            *self.console_node = Some(healthy);
        }
        self.line_editor.set(String::new());
        self.line_editor.remember(line);
        self.send_to_foreground(line.to_owned());
        self.await_reply(PanelAutoOpen::Idle);
    }

    /// Sends a line to the foreground program, or to the shell if it is a shell command.
    pub(super) fn send_to_foreground(&mut self, line: String) {
        let Some(program) = self.prompt().foreground() else { return };
        let client = match program {
            Foreground::Cli(client) if self.takes_any_line(client, &line) => Some(client),
            _ if is_shell_command(&line) => return self.send_to_shell(program, line),
            Foreground::Shell(_) => return self.send_to_shell(program, line),
            Foreground::Cli(client) => Some(client),
            Foreground::NewCli(node) => self.connect(node),
        };
        if let Some(client) = client {
            self.type_to(client, line);
        }
    }

    pub(super) fn type_to(&mut self, client: ClientId, line: String) {
        *self.console_node = None;
        self.find_tip();
        self.cx.act(Action::Type { client, line });
        self.wait_for_prompt(client);
    }

    /// Runs after every message, and before each line of a pasted text.
    pub(crate) fn find_tip(&mut self) {
        let has_ended = !self.prompt().is_busy();
        if let Some(run) = self.cx.run.as_ref().filter(|_| !self.hides_cause) {
            self.tips.sync(run, has_ended);
        }
    }

    /// Whether a program gets a line that looks like a shell command: it is a shell itself, or has asked for "yes".
    fn takes_any_line(&self, client: ClientId, line: &str) -> bool {
        let view = self
            .cx
            .run
            .as_ref()
            .and_then(|run| run.world().clients().find(|view| view.id == client));
        let is_shell = self.cx.run.as_ref().is_some_and(|run| run.world().is_script(client));
        view.is_some_and(|view| match view.prompt {
            Some(prompt) => {
                line.trim() == "yes" || is_shell && view.address.is_none() && !prompt.is_empty()
            }
            None => false,
        })
    }

    /// Runs a shell line: records it in the run, then applies the actions that it results in.
    pub(super) fn send_to_shell(&mut self, program: Foreground, line: String) {
        self.find_tip();
        self.copy_changed_configs(&line);
        self.copy_image_tags(&line);
        let Some(run) = &self.cx.run else { return };
        let at = shell::place(run, program, &line);
        let LineEffect::Act(actions) = shell::evaluate(run, &line, at).effect else {
            *self.console_node = None;
            self.cx.act(Action::Shell { at, line });
            return;
        };
        let is_script = actions.iter().any(|it| matches!(it, Action::Script { .. }));
        let mut first_actions =
            if is_script { run.world().file_updates(self.files, &line, at) } else { Vec::new() };
        first_actions.push(Action::Shell { at, line });
        *self.console_node = None;
        for action in first_actions.into_iter().chain(actions) {
            if let Some(client) = self.cx.act(action).and_then(|result| result.client) {
                self.wait_for_prompt(client);
            }
        }
    }

    /// Lets a `redis-cli` that was just started connect.
    pub(crate) fn await_prompt(&mut self) {
        if let Some(Foreground::Cli(client)) = self.prompt().foreground() {
            self.wait_for_prompt(client);
        }
    }

    fn wait_for_prompt(&mut self, client: ClientId) {
        if self.cx.playback.playing {
            return;
        }
        let wall_us = self.cx.playback.wall_us;
        let Some(run) = &mut self.cx.run else { return };
        let end = run.world().now() + WAIT_TIMEOUT;
        while run.world().now() < end && !run.is_at_prompt(client) {
            run.advance(run.world().now().plus_micros(100), wall_us);
        }
        // Even this short wait can include a whole election, so bring the narration up to date.
        self.cx.playback.sync_after_reply(run, self.cx.page.lang);
    }

    /// Opens the panel if the last reply does not fit above the prompt.
    pub(crate) fn open_panel_for_long_reply(&mut self) {
        let window = self.cx.page.window_size;
        let fits = MIN_WINDOW_FOR_PANEL.0 <= window.0 && MIN_WINDOW_FOR_PANEL.1 <= window.1;
        let Some(run) = self.cx.run.as_ref().filter(|_| fits && !self.cx.page.open.console) else {
            return;
        };
        // In a lesson the panel would cover the text and the questions.
        if *self.panel_auto_open == PanelAutoOpen::Armed && !self.in_lesson && has_long_reply(run) {
            *self.panel_auto_open = PanelAutoOpen::Opened;
            self.cx.page.show_console(ConsoleTab::Cli);
        }
    }

    pub(super) fn await_reply(&mut self, auto_open: PanelAutoOpen) {
        if *self.panel_auto_open != PanelAutoOpen::Disabled {
            *self.panel_auto_open = auto_open;
        }
    }

    /// Opens or closes the panel at the learner's request.
    pub(crate) fn toggle_panel(&mut self) {
        if self.cx.page.open.console && *self.panel_auto_open == PanelAutoOpen::Opened {
            *self.panel_auto_open = PanelAutoOpen::Disabled;
        }
        self.cx.page.toggle(Panel::Console);
    }

    /// Starts `redis-cli` for a node. If it would run in a container that is down, Docker's error is shown instead.
    fn connect(&mut self, node: ContainerIx) -> Option<ClientId> {
        let run = self.cx.run.as_ref()?;
        let (at, mut argv) = run.cli_invocation(node, self.follows_redirects);
        let bind_ips = run.world().node(node).map_or(&[][..], |it| &it.config().bind[..]);
        if at != Place::Host
            && let [ip] = bind_ips
            && !ip.is_loopback()
            && !ip.is_unspecified()
        {
            argv.extend(["-h".to_owned(), ip.to_string()]);
        }
        if let Some(password) = run.given_password(node) {
            argv.extend(["--no-auth-warning", "-a", password].map(str::to_owned));
        }
        if at != Place::Host && run.world().node(node).is_none() {
            let name = run.container_name(node);
            let line = format!("docker exec -it {name} redis-cli {}", argv.join(" "));
            self.send_to_shell(Foreground::Shell(Place::Host), line);
            return None;
        }
        self.cx.act(Action::OpenClient { at, argv })?.client
    }

    pub(crate) fn open(&mut self, node: ContainerIx) {
        if let Some(client) = self.connect(node) {
            *self.console_node = None;
            self.wait_for_prompt(client);
        }
    }

    /// Handles Ctrl-C: clears the input line, or if that is empty, interrupts the running program.
    fn interrupt(&mut self) {
        if !self.line_editor.line.is_empty() || self.line_editor.is_searching() {
            return self.line_editor.end_search(false);
        }
        if std::mem::take(self.queue).unfinished.is_some() {
            return;
        }
        let asking_client = match self.prompt().foreground() {
            Some(Foreground::Cli(client)) => Some(client),
            Some(Foreground::NewCli(_) | Foreground::Shell(_)) | None => None,
        };
        let Some(run) = &self.cx.run else { return };
        let asking_client = asking_client.filter(|&client| !run.is_at_command(client));
        if let Some(client) = asking_client.or_else(|| run.busy()) {
            self.end_with_ctrl_c(client);
        } else if self.is_following() {
            // It also ends `docker compose logs -f`.
            let (at, line) = (Place::Host, shell::INTERRUPT.to_owned());
            self.cx.act(Action::Shell { at, line });
        }
    }

    fn end_with_ctrl_c(&mut self, client: ClientId) {
        let before = self.prompt().target();
        self.cx.act(Action::Interrupt(client));
        self.wait_for_prompt(client);
        // redis-cli has exited, so start the next one at the node where the prompt was. It may have followed a
        // redirection since it started, and an earlier redis-cli may be connected to another node.
        if !matches!(self.prompt().foreground(), Some(Foreground::Shell(_))) {
            *self.console_node = before;
        }
    }

    fn is_following(&self) -> bool {
        self.cx.run.as_ref().is_some_and(shell::is_following)
    }

    /// Handles Ctrl-D on an empty line: the foreground program exits, and the previous one gets the input.
    fn end_of_input(&mut self) {
        match self.prompt().foreground().filter(|_| self.line_editor.line.is_empty()) {
            Some(Foreground::Cli(_) | Foreground::Shell(Place::Container(_))) => {
                self.send_to_foreground("exit".into())
            }
            // No redis-cli is running yet, so start one and exit it to reach the shell.
            Some(Foreground::NewCli(node)) => {
                self.open(node);
                self.send_to_foreground("exit".into());
            }
            Some(Foreground::Shell(Place::Host)) | None => {}
        }
    }

    /// Handles Tab: fills in the suggestion on an empty line, and otherwise completes the line.
    fn complete(&mut self) {
        if let (true, Some(Suggestion::Line(line))) =
            (self.line_editor.line.is_empty(), self.prompt().suggestion())
        {
            return self.line_editor.set(line);
        }
        let is_redis = self.prompt().types_to_redis();
        let Some(run) = &self.cx.run else { return };
        self.line_editor.complete(|line| {
            if self.hides_cause && is_redis {
                // The names of keys could tell the cause.
                complete::commands(line)
            } else {
                complete::lines(run, line, is_redis)
            }
        });
    }

    /// Handles Ctrl-L: clears the screen.
    fn clear_screen(&mut self) {
        *self.cleared_until =
            self.cx.run.as_ref().and_then(|run| run.log().last()).map(|entry| entry.id);
    }

    /// Rewinds to the start of the run and plays it, showing the output of Docker Compose.
    pub(crate) fn watch_boot(&mut self) {
        self.cx.page.show_console(ConsoleTab::Compose);
        if let Some(run) = &mut self.cx.run {
            run.seek(run.start());
            self.cx.playback.play();
        }
    }

    /// Opens a tab of the panel. The terminal tab also focuses the prompt, except in a narrow window, where a phone's
    /// keyboard would cover the panel.
    pub(crate) fn show_tab(&mut self, tab: ConsoleTab) {
        self.cx.page.show_console(tab);
        if tab == ConsoleTab::Cli && MIN_WINDOW_FOR_PANEL.0 <= self.cx.page.window_size.0 {
            self.cx.effects.push(Effect::Focus("cli"));
        }
    }

    /// Points the console at a node and focuses the prompt.
    pub(crate) fn select_node(&mut self, node: ContainerIx) {
        let program = self.prompt().foreground();
        *self.console_node = Some(node);
        // Leaving a partition's far side is part of the run.
        if self.cx.run.iter().any(|run| client_side::node_beside(run, program).is_some()) {
            self.open(node);
        }
        self.cx.effects.push(Effect::Focus("cli"));
    }

    /// Updates the remembered fallback node. Frames without a new log entry are skipped, because no node can have
    /// stopped answering.
    pub(crate) fn update_fallback_node(&mut self, is_frame: bool) {
        let log_len = self.cx.run.as_ref().map_or(0, |run| run.log().len());
        if is_frame && log_len == self.fallback_node.log_len {
            return;
        }
        // Forget the fallback after a rewind, because other nodes may have owned the slots then.
        let at = self.cx.run.as_ref().map_or(Time::default(), |run| run.world().now());
        if at < self.fallback_node.at {
            *self.fallback_node = FallbackNode::default();
        }
        let nodes = match self.prompt().suggestion() {
            Some(Suggestion::Fallback { silent, to, .. }) => Some((silent, to)),
            Some(Suggestion::Line(_)) | None => None,
        };
        *self.fallback_node = FallbackNode { nodes, log_len, at };
    }

    /// Switches the prompt to the fallback node `to`, with the unanswered line filled in.
    fn switch_to_fallback(&mut self, to: ContainerIx, line: Option<String>) {
        self.stop_waiting();
        *self.console_node = Some(to);
        self.line_editor.set(line.unwrap_or_default());
        // Select the line, so that a user who retypes it without looking replaces it.
        self.cx.effects.push(Effect::Select("cli"));
    }

    /// Interrupts the foreground program if it is waiting for a reply, because only one program can have the input.
    fn stop_waiting(&mut self) {
        if let (Some(Foreground::Cli(client)), true) =
            (self.prompt().foreground(), self.prompt().is_busy())
        {
            self.cx.act(Action::Interrupt(client));
        }
    }

    /// Pauses a run that has reached its size limit and interrupts programs that print endlessly, with a notice.
    /// `is_seek` is true after a seek.
    pub(crate) fn enforce_limits(&mut self, is_seek: bool) {
        let has_moved = is_seek || self.cx.playback.playing;
        if has_moved && self.cx.run.as_ref().is_some_and(Run::is_full) {
            self.cx.playback.pause();
            *self.cx.notice = Some(Notice::RunFull);
        }
        for client in self.cx.run.as_ref().map(Run::flooding_terminals).unwrap_or_default() {
            self.end_with_ctrl_c(client);
            *self.cx.notice = Some(Notice::OutputFlood);
        }
    }
}

/// Whether the output of the last typed line does not fit above the prompt.
fn has_long_reply(run: &Run) -> bool {
    let log = run.log();
    let Some(&typed) = until(run.index().typed(), log.len()).last() else { return false };
    let reply_lines = run.reply(&log[typed]).map_or(0, |reply| match reply {
        ShellReply::Text(text) => text.lines().count(),
        ShellReply::Plan(plan) => plan.steps.len() + 1,
        ShellReply::Logs(..) | ShellReply::Help => LINES_ABOVE_PROMPT,
        ShellReply::Program(_)
        | ShellReply::Clear
        | ShellReply::Unknown(_)
        | ShellReply::NoDocker => 0,
    });
    let terminal_entries = until(run.index().terminals(), log.len());
    let after =
        &terminal_entries[terminal_entries.partition_point(|&log_index| log_index <= typed)..];
    let mut lines = 1 + reply_lines;
    for &log_index in after {
        if let EntryKind::Output(output) = &log[log_index].kind {
            lines += output.notes.len() + output.bytes.iter().filter(|&&it| it == b'\n').count();
        }
        if LINES_ABOVE_PROMPT < lines {
            break;
        }
    }
    LINES_ABOVE_PROMPT < lines
}
