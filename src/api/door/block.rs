//! Runs one command of an article's code block to its end, for the page and for `slotlab test`.
//!
//! The command advances the simulated clock itself, in fixed steps, so neither the playback speed nor the frame rate
//! affects its output.

use crate::app::Session;
use crate::app::console::failure::{failures, has_note};
use crate::app::console::pasted_lines::{Command, Reader};
use crate::app::console::queue::{Blocker, is_question, unfinished_work};
use crate::app::console::shell::command::is_for_a_shell;
use crate::app::console::terminal::Foreground;
use crate::app::console::{input::Press, view};
use crate::app::run::Run;
use crate::app::session::block_command::{
    enforce_log_limit, enter, is_redis, is_unknown_node, skip_narration, type_command,
};
use crate::protocol::msg::Msg;
use crate::sim::ClientId;
use crate::teach::{LessonLine, loose_line};
use crate::words::{Millis, Time};
use serde::{Deserialize, Serialize};

/// One more step follows each command, so that its writes reach the replicas before a fault in the next line.
const STEP: Millis = Millis(20);
const SLEEP_STEP: Millis = Millis(250);
/// A command that takes longer keeps running, and the next one starts.
const TIMEOUT: Millis = Millis::from_s(120);
const MAX_SLEEP_S: u64 = 600;
/// The narration skips to the end of a longer command.
const MAX_NARRATED: Millis = Millis::from_s(1);
/// After so many events the page gets a frame.
const EVENTS_PER_POLL: u64 = 300_000;
/// How a terminal shows Ctrl-C.
const INTERRUPT: &str = "^C";
/// How a transcript's output begins when the command is meant to reach a stopped node.
const CONNECTION_ERRORS: [&str; 2] = ["Could not connect", "Error"];

/// A command as `embed/parts/block-reader.js` has read it.
#[derive(Debug, Deserialize)]
pub(super) struct BlockCommand {
    text: String,
    /// What its prompt names: `shell`, a node's `host:port` or port, or nothing.
    target: String,
    /// The article's output, which includes what was typed in answer to questions.
    output: Vec<String>,
    /// Whether it goes to its prompt's node even if that is stopped. Readers stop nodes, and published articles keep one
    /// prompt across a failover, so the page does not ask for this.
    #[serde(default)]
    strict: bool,
}

/// The reply to a command's request.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct BlockReply {
    id: u64,
    lines: Vec<String>,
    /// Whether the command goes on.
    open: bool,
    /// Also if the simulator has printed a note of its own.
    failed: bool,
    /// Whether its prompt names no node, so that another one got it.
    unknown_node: bool,
}

/// A command that has started.
#[derive(Debug)]
pub(super) struct RunningCommand {
    started: Time,
    deadline: Time,
    /// The length of the log before it.
    log_start: usize,
    unknown_node: bool,
    /// Whether it runs in the console. Otherwise it only waits for the deadline.
    is_typed: bool,
    was_playing: bool,
    /// The programs of earlier commands that are still running.
    background: Vec<ClientId>,
    /// Those whose output is left out, because a transcript shows a single terminal.
    hidden: Vec<ClientId>,
    printed: Vec<String>,
    /// The article's output after the last answered question.
    transcript: std::vec::IntoIter<String>,
}

impl BlockCommand {
    /// Starts the command. The error says why it cannot run.
    #[inline(never)]
    pub(super) fn start(self, session: &mut Session) -> Result<RunningCommand, String> {
        let run = session.run.as_ref().ok_or("nothing runs")?;
        let (world, log_start) = (run.world(), run.log().len());
        let unknown_node = is_unknown_node(run, &self.target);
        let running = world.clients().filter(|view| view.is_program && view.prompt.is_none());
        let (started, background) = (world.now(), running.map(|view| view.id).collect::<Vec<_>>());
        let hidden = if self.target.is_empty() { Vec::new() } else { background.clone() };
        let (deadline, is_typed, printed) = match sleep_us(&self.text) {
            Some(span) if MAX_SLEEP_S * 1_000_000 < span => {
                return Err(format!("a line can wait for at most {MAX_SLEEP_S} seconds"));
            }
            Some(span) => (started.plus_micros(span), false, Vec::new()),
            None if is_fault(&self.text) => {
                (started + STEP, false, super::fault_output(without_comment(&self.text), session)?)
            }
            None => {
                let first = self.output.first().map_or("", |line| line.trim_start());
                let expects_error = CONNECTION_ERRORS.iter().any(|it| first.starts_with(it));
                if expects_error && self.target.is_empty() {
                    enter(session, Command { text: self.text, reader: Reader::Any });
                } else {
                    type_command(session, self.text, &self.target, self.strict || expects_error);
                }
                (started + TIMEOUT, true, Vec::new())
            }
        };
        let (was_playing, transcript) = (session.playback.playing, self.output.into_iter());
        session.playback.pause();
        Ok(RunningCommand {
            started,
            deadline,
            log_start,
            unknown_node,
            is_typed,
            was_playing,
            background,
            hidden,
            printed,
            transcript,
        })
    }
}

impl RunningCommand {
    /// Does a bounded amount of work, and returns the reply to request `id` once the command has ended.
    #[inline(never)]
    pub(super) fn poll(&mut self, id: u64, session: &mut Session) -> Option<BlockReply> {
        let mut budget = EVENTS_PER_POLL;
        while let Some(run) = &mut session.run {
            let (now, events) = (run.world().now(), run.world().events_handled());
            // The reader may have rewound the run between two polls.
            if !(self.started..self.deadline).contains(&now) || run.is_full() {
                break;
            }
            let (was_idle, step) =
                (self.is_idle(run), if self.is_typed { STEP } else { SLEEP_STEP });
            run.advance(self.deadline.min(now + step), session.playback.wall);
            let has_ended = was_idle && self.is_idle(run);
            let handled = run.world().events_handled().saturating_sub(events);
            enforce_log_limit(session);
            if has_ended && !self.answer_question(session) {
                break;
            }
            budget = budget.checked_sub(handled + 1)?;
        }
        let failed = session.run.as_ref().is_some_and(|run| {
            !failures(run, self.log_start).is_empty() || has_note(run, self.log_start)
        });
        let (lines, unknown_node) = (self.finish(session), self.unknown_node);
        Some(BlockReply { id, lines, open: session.is_busy(), failed, unknown_node })
    }

    fn is_idle(&self, run: &Run) -> bool {
        let is_earlier = |blocker| {
            blocker == Blocker::Program
                && matches!(run.foreground(), Some(Foreground::Cli(it)) if self.background.contains(&it))
        };
        self.is_typed && unfinished_work(run, true).is_none_or(is_earlier)
    }

    /// Types the article's answer to the question on the screen, if there are both.
    fn answer_question(&mut self, session: &mut Session) -> bool {
        if !session.run.as_ref().is_some_and(is_question) {
            return false;
        }
        let mut lines = view::so_far_without(session, &self.hidden);
        let Some(question) = lines.pop().filter(|it| !it.trim().is_empty()) else { return false };
        let answer_in =
            |line: String| Some(line.trim().strip_prefix(question.trim())?.trim().to_owned());
        let Some(answer) = self.transcript.find_map(answer_in).filter(|it| !it.is_empty()) else {
            return false;
        };
        self.printed.extend(lines);
        self.printed.push(question + &answer);
        enter(session, Command { text: answer, reader: Reader::Any });
        true
    }

    fn finish(&mut self, session: &mut Session) -> Vec<String> {
        if self.is_typed {
            self.printed.extend(view::so_far_without(session, &self.hidden));
            if self.transcript.next_back().is_some_and(|line| line.trim() == INTERRUPT) {
                session.typing.set(String::new());
                session.update(Msg::Press(Press::Interrupt));
                self.printed.push(INTERRUPT.to_owned());
            }
        }
        if session.run.as_ref().is_some_and(|run| self.started + MAX_NARRATED < run.world().now()) {
            skip_narration(session);
        }
        session.update(Msg::Frame { elapsed: 0 });
        session.playback.play_if(self.was_playing);
        std::mem::take(&mut self.printed)
    }
}

fn without_comment(text: &str) -> &str {
    text.split_once(" #").map_or(text, |(command, _)| command.trim_end())
}

/// The duration of `sleep 15`, of its Windows forms, or of `wait 15 s`.
pub(crate) fn sleep_us(text: &str) -> Option<u64> {
    let text = without_comment(text).to_ascii_lowercase();
    let wait = match text.split_whitespace().collect::<Vec<_>>()[..] {
        ["sleep", minutes] if minutes.ends_with('m') => format!("wait {minutes}"),
        ["sleep" | "start-sleep", seconds]
        | ["sleep" | "start-sleep", "-s" | "-seconds", seconds]
        | ["timeout", "/t", seconds]
        | ["timeout", "/t", seconds, "/nobreak"] => {
            format!("wait {} s", seconds.trim_end_matches('s'))
        }
        _ => text,
    };
    if let LessonLine::Wait(span) = loose_line(&wait) { Some(span) } else { None }
}

/// `kill` is also a shell command, but there are no process ids to give it.
fn is_fault(text: &str) -> bool {
    let name = text.split_whitespace().next().unwrap_or_default();
    let is_directive = crate::script::DIRECTIVES.iter().any(|it| it.name == name && it.is_live());
    name == "kill" || is_directive && name != "help" && !is_redis(name) && !is_for_a_shell(text)
}
