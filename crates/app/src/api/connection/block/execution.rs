//! Executes one command of an article in a session: types it, answers its questions, and compares its output with the
//! article's.

use super::activity::Activity;
use super::join::has_join_since;
use super::{BlockCommand, BlockReply, is_fault};
use crate::Session;
use crate::api::connection::block::expected_log::{ExpectedLog, confirmed_exits};
use crate::article::compare::{self, CommandInfo};
use crate::article::plain_line;
use crate::article::skipped::unpacked_folder;
use crate::article::wait::{MAX_WAIT_S, is_change, sleep_us, without_comment};
use crate::session::block_command::{
    connection_error, enforce_log_limit, enter, is_stopped_with_its_client, is_unknown_node,
    lost_server, skip_narration, type_command, unconnected_server,
};
use crate::simulation::console::pasted_lines::{Command, Recipient};
use crate::simulation::console::queue::{Blocker, is_question, unfinished_work};
use crate::simulation::console::terminal::Foreground;
use crate::simulation::console::view;
use crate::simulation::run::Run;
use slotlab_common::i18n;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::ClientId;
use slotlab_ui_protocol::messages::console::PromptKey;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message};
use std::ops::Range;

/// The simulation step while a command runs. One more follows each command, so that its writes reach the replicas
/// before a fault in the next line.
const STEP: Millis = Millis(20);
const SLEEP_STEP: Millis = Millis(250);
/// A command that takes longer keeps running, and the next one starts.
const TIMEOUT: Millis = Millis::from_s(120);
const MAX_LOG_WAIT: Millis = Millis::from_s(60);
/// After a command that takes longer than this, the narration skips to its end.
const MAX_NARRATED: Millis = Millis::from_s(1);
/// How a terminal shows Ctrl-C.
const INTERRUPT: &str = "^C";
/// How a transcript's output begins when the command is meant to reach a stopped node.
const CONNECTION_ERRORS: [&str; 2] = ["Could not connect", "Error"];

#[derive(Debug)]
pub(super) struct Execution {
    command: BlockCommand,
    started: Time,
    deadline: Time,
    /// The length of the run's log before the command.
    log_start: usize,
    /// Whether it runs in the console. Otherwise it only waits for the deadline.
    is_typed: bool,
    /// The programs of earlier commands that are still running.
    background: Vec<ClientId>,
    /// The background clients whose output is left out, because a transcript shows a single terminal.
    hidden: Vec<ClientId>,
    /// The printed lines that are notes from the simulator.
    notes: Vec<String>,
    /// The index in the article's output after the last answered question.
    next_line: usize,
    expected_log: ExpectedLog,
    /// The error at a prompt that names no running server.
    refusal: Option<String>,
    reply: BlockReply,
}

pub(super) fn check_wait_limit(span_us: u64) -> Result<(), String> {
    if MAX_WAIT_S * 1_000_000 < span_us {
        return Err(format!("a line can wait for at most {MAX_WAIT_S} seconds"));
    }
    Ok(())
}

/// Advances the simulation to the end of `span`. Returns false if `budget` runs out first.
pub(super) fn wait_until(session: &mut Session, span: Range<Time>, budget: &mut u64) -> bool {
    while let Some(has_advanced) = advance(session, &span, SLEEP_STEP, budget) {
        if !has_advanced {
            return true;
        }
    }
    false
}

/// Advances the simulation by one step within `span`, and returns whether it could. `None` if `budget` is spent.
fn advance(
    session: &mut Session,
    span: &Range<Time>,
    step: Millis,
    budget: &mut u64,
) -> Option<bool> {
    // The reader may have rewound the run between two polls.
    let run =
        session.run.as_mut().filter(|run| span.contains(&run.world().now()) && !run.is_full());
    let Some(run) = run else { return Some(false) };
    *budget = budget.checked_sub(1)?;
    let events = run.world().events_handled();
    run.advance(span.end.min(run.world().now() + step), session.playback.wall_us);
    *budget = budget.saturating_sub(run.world().events_handled().saturating_sub(events));
    enforce_log_limit(session);
    Some(true)
}

/// If the article starts its own servers, a prompt without an address keeps targeting a server that has stopped.
/// The prompt `not connected>` does so in any article.
fn with_lost_server(command: &BlockCommand, run: &Run) -> BlockCommand {
    let mut command = command.clone();
    if command.refusals.stopped_node && command.target.is_empty() {
        command.target = lost_server(run, &command.text).unwrap_or_default();
    }
    if command.is_unconnected && command.target.is_empty() {
        let target = unconnected_server(run, &command.text);
        command.target = target.filter(|it| !is_unknown_node(run, it)).unwrap_or_default();
    }
    command
}

/// The connection error to print in place of running the command, if its prompt is refused.
fn refusal_at_prompt(command: &BlockCommand, run: &Run) -> Option<String> {
    let BlockCommand { target, text, refusals, is_other_host, .. } = command;
    let is_gone = is_stopped_with_its_client(run, target);
    connection_error(run, target, text, refusals.stopped_node || is_gone, *is_other_host)
        .filter(|_| refusals.unknown_node || is_gone)
}

fn type_at_prompt(command: &BlockCommand, session: &mut Session) {
    let first = command.output.iter().map(|it| it.trim()).find(|it| !it.is_empty()).unwrap_or("");
    let expects_error = CONNECTION_ERRORS.iter().any(|it| first.starts_with(it));
    let (text, target) = (command.text.clone(), command.target.as_str());
    // The console stays connected to a node that has been failed over only while its panel is open.
    let was_open = session.page.open.console;
    session.page.open.console |= expects_error || !matches!(target, "" | "shell");
    if expects_error && target.is_empty() {
        enter(session, Command { text, recipient: Recipient::Any });
    } else {
        type_command(session, text, target, command.ignores_redirects);
    }
    session.page.open.console = was_open;
}

/// Sends Ctrl-C.
pub(in crate::api::connection) fn interrupt(session: &mut Session) {
    session.console.line_editor.set(String::new());
    session.update(ConsoleMessage::Press(PromptKey::Interrupt));
}

/// Skips a command: creates the folder that it would have unpacked, and returns the note for the reader.
fn skip(command: &BlockCommand, session: &mut Session) -> Vec<String> {
    if let Some(folder) = unpacked_folder(&command.text) {
        type_command(session, format!("mkdir -p {folder}/src"), "shell", false);
    }
    command.skip_reason.iter().map(|id| i18n::word(session.page.lang, id)).collect()
}

impl Execution {
    /// Starts the command, or returns the reason why it cannot run.
    pub(super) fn start(
        command: &BlockCommand,
        session: &mut Session,
    ) -> Result<Execution, String> {
        let run = session.run.as_ref().ok_or("nothing runs")?;
        let command = with_lost_server(command, run);
        let (world, log_start) = (run.world(), run.log().len());
        let unknown_node = !command.refusals.unknown_node && is_unknown_node(run, &command.target);
        let mut refusal = None;
        let running = world.clients().filter(|view| view.is_program && view.prompt.is_none());
        let (started, background) = (world.now(), running.map(|view| view.id).collect::<Vec<_>>());
        let hidden = if command.target.is_empty() { Vec::new() } else { background.clone() };
        let (deadline, is_typed, printed) = match sleep_us(&command.text) {
            Some(span) => {
                check_wait_limit(span)?;
                (started.plus_micros(span), false, Vec::new())
            }
            None if command.skip_reason.is_some() => {
                (started + STEP, false, skip(&command, session))
            }
            None if is_fault(run, &command.text) => (
                started + STEP,
                false,
                super::super::fault_output(without_comment(&command.text), session)?,
            ),
            None => {
                refusal = refusal_at_prompt(&command, run);
                if let Some(error) = &refusal {
                    (started + STEP, false, vec![error.clone()])
                } else {
                    type_at_prompt(&command, session);
                    (started + TIMEOUT, true, Vec::new())
                }
            }
        };
        Ok(Execution {
            started,
            deadline,
            log_start,
            is_typed,
            background,
            hidden,
            notes: Vec::new(),
            next_line: 0,
            refusal,
            expected_log: ExpectedLog::new(&command.text, &command.output, log_start),
            reply: BlockReply { lines: printed, unknown_node, ..BlockReply::default() },
            command,
        })
    }

    /// Continues the command and returns its result, or `None` if `budget` runs out first.
    pub(super) fn poll(
        &mut self,
        session: &mut Session,
        untruncated_lines: &[String],
        budget: &mut u64,
    ) -> Option<BlockReply> {
        let step = if self.is_typed { STEP } else { SLEEP_STEP };
        loop {
            let was_idle = self.is_idle(session);
            if !advance(session, &(self.started..self.deadline), step, budget)?
                || was_idle
                    && self.is_idle(session)
                    && !self.answer_question(session)
                    && !self.awaits_log(session)
            {
                break;
            }
        }
        let is_interrupted = self.is_typed && self.last_line() == INTERRUPT;
        self.reply.timed_out = self.is_typed
            && !is_interrupted
            && session.run.as_ref().is_some_and(|run| self.deadline <= run.world().now());
        if self.is_typed {
            self.take_output(session);
        }
        self.reply.lines.extend(is_interrupted.then(|| INTERRUPT.to_owned()));
        if self.command.skip_reason.is_none() {
            self.compare(session, untruncated_lines);
        }
        if is_interrupted {
            interrupt(session);
        }
        if session.run.as_ref().is_some_and(|run| self.started + MAX_NARRATED < run.world().now()) {
            skip_narration(session);
        }
        session.update(Message::Frame { elapsed: 0 });
        self.reply.is_running = session.is_busy();
        Some(std::mem::take(&mut self.reply))
    }

    pub(super) fn next_expiry(&self, run: &Run, failed: bool) -> Option<Time> {
        self.activity(run).next_expiry(&self.command.text, failed)
    }

    fn activity<'a>(&'a self, run: &'a Run) -> Activity<'a> {
        let start = if self.is_typed { self.log_start } else { run.log().len() };
        Activity {
            run,
            log: run.log().get(start..).unwrap_or_default(),
            background: &self.background,
        }
    }

    /// Determines whether the command failed, and how its output differs from the article's.
    fn compare(&mut self, session: &Session, untruncated_lines: &[String]) {
        let Some(run) = &session.run else { return };
        let log = run.log().get(self.log_start..).unwrap_or_default();
        self.reply.has_join = has_join_since(run.world(), log, self.started);
        self.reply.lacks_log = self.expected_log.is_pending(run);
        let plain = |lines: &[String]| lines.iter().map(|it| plain_line(it)).collect::<Vec<_>>();
        let (printed, text) = (plain(&self.reply.lines), without_comment(&self.command.text));
        let mut info = self.activity(run).source(text, &printed, session.page.lang);
        info.errors.extend(self.refusal.clone());
        info.server_logs = self.expected_log.server_logs(run);
        info.notes.extend(plain(&self.notes));
        (info.untruncated, info.is_excerpt) = (plain(untruncated_lines), self.command.is_excerpt);
        let is_own =
            matches!(run.foreground(), Some(Foreground::Cli(it)) if !self.background.contains(&it));
        info.is_running = self.reply.timed_out || self.is_typed && is_own && session.is_busy();
        info.is_v1_table = self.command.is_v1_table;
        let mut known_edits = self.expected_log.edits(run);
        if info.has_word("up,logs") {
            known_edits.extend(confirmed_exits(run, &self.command.output));
        }
        self.reply.comparison =
            compare::compare(&info, &self.command.output, &printed, known_edits);
        self.reply.failed = !info.errors.is_empty() && !self.reply.comparison.is_unchecked;
        self.reply.hangs = info.is_running && !info.is_endless() && !self.shows_waiting(&info);
    }

    /// Whether the article's output may be that of a command that has not ended.
    fn shows_waiting(&self, info: &CommandInfo) -> bool {
        let is_text =
            |it: &&String| it.contains(char::is_alphanumeric) && !compare::is_omission(it);
        self.command.output.iter().rfind(is_text).is_some_and(|last| {
            !info.has_word("create") || last.contains("Waiting for") || last.contains(INTERRUPT)
        })
    }

    fn awaits_log(&mut self, session: &Session) -> bool {
        let run = session.run.as_ref().filter(|it| it.world().now() < self.started + MAX_LOG_WAIT);
        run.is_some_and(|it| self.expected_log.is_pending(it))
            && (!self.command.has_stated_time() || is_change(&self.command.text))
    }

    fn is_idle(&self, session: &Session) -> bool {
        let Some(run) = &session.run else { return true };
        let is_earlier = |blocker| {
            blocker == Blocker::Program
                && matches!(run.foreground(), Some(Foreground::Cli(it)) if self.background.contains(&it))
        };
        self.is_typed && unfinished_work(run, true).is_none_or(is_earlier)
    }

    fn last_line(&self) -> &str {
        self.command.output.last().map_or("", |line| line.trim())
    }

    fn take_output(&mut self, session: &Session) {
        for line in view::partial_output_without(session, &self.hidden) {
            self.notes.extend((line.class == "say").then(|| line.text()));
            self.reply.lines.push(line.text());
        }
    }

    /// If the command is asking a question and there is an answer, types it and returns `true`.
    fn answer_question(&mut self, session: &mut Session) -> bool {
        if !session.run.as_ref().is_some_and(is_question) {
            return false;
        }
        let question =
            view::partial_output_without(session, &self.hidden).pop().map(|line| line.text());
        let Some(question) = question.filter(|it| !it.trim().is_empty()) else { return false };
        let Some(answer) = self.answer_to(question.trim()) else { return false };
        self.take_output(session);
        let answer = compare::expand_ids(&answer, &compare::ids_in(self.reply.lines.iter()));
        self.reply.lines.pop();
        self.reply.lines.push(format!("{question}{answer}"));
        self.reply.answered.push(question + &answer);
        enter(session, Command { text: answer, recipient: Recipient::Any });
        true
    }

    /// The article's answer to `question`. A confirmation defaults to `yes`, which many articles give only in their
    /// prose.
    fn answer_to(&mut self, question: &str) -> Option<String> {
        let mut lines = self.command.output.iter().enumerate().skip(self.next_line);
        let shown = lines.find_map(|(at, line)| {
            // Leave out the question itself, because `Source node #1` would look like a comment.
            let rest = format!("?{}", line.trim().strip_prefix(question)?);
            Some((at, compare::without_trailing_comment(&rest)[1..].trim().to_owned()))
        });
        if let Some((at, answer)) = shown.filter(|(_, answer)| !answer.is_empty()) {
            self.next_line = at + 1;
            return Some(answer);
        }
        if !self.command.needs_answers || self.last_line() == INTERRUPT {
            return None;
        }
        if compare::is_confirmation(question) {
            self.reply.assumed_yes = true;
            return Some("yes".to_owned());
        }
        self.reply.unanswered = (self.last_line() != question).then(|| question.to_owned());
        None
    }
}
