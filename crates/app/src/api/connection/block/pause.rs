//! Finds how long an article's author waited before a command, which a transcript does not show.
//!
//! The command is tried at later and later times until its output matches the article's. After a stated wait the output
//! is ignored, and the search only waits for replicas to synchronize before a failover. Invariant: only copies of the
//! session are changed.

use super::execution::{Execution, wait_until};
use super::{BlockCommand, BlockReply};
use crate::Session;
use crate::article::compare::CommandInfo;
use crate::article::wait::Timing;
use crate::labs::store::LabStore;
use crate::simulation::run::Run;
use slotlab_common::primitives::{Millis, Time};

const MAX_PAUSE: Millis = Millis::from_s(60);
/// Up to this pause the command is tried every second, and after it every five seconds.
const SHORT_PAUSE: Millis = Millis::from_s(20);
/// The limit on the simulation events of all tries together.
const MAX_EVENTS: u64 = 3_000_000;
/// The limit on the output lines of all tries together.
const MAX_LINES: usize = 20_000;
/// Beyond this length, every ten bytes of a line count as another line.
const LONG_LINE_BYTES: usize = 1000;
/// Commands with these words succeed at once, but no failover follows unless the replicas have synchronized before.
const FAILOVER_CAUSES: &str = "stop,kill,pkill,pause,shutdown,failover,segfault";

#[derive(Debug, Default)]
pub(super) struct Pause {
    pub(super) length: Millis,
    /// The command's output after this pause, without its final `head` or `tail`.
    pub(super) untruncated: Vec<String>,
}

/// The score of a try, lower being better: its numbers of unshown errors and changed lines, and whether it interrupts a
/// synchronization.
type Score = ((usize, usize), bool);

#[derive(Debug)]
pub(super) struct PauseSearch {
    /// A copy of the session in which only time passes. Each try starts from a copy of it.
    idle_session: Session,
    /// The run of the last try, which the next copy reuses.
    spare_run: Option<Run>,
    started: Time,
    pause: Pause,
    trial: Option<(Session, Execution)>,
    /// The command without its final `head` or `tail`, which is tried before the command itself.
    untruncated_command: Option<BlockCommand>,
    has_untruncated: bool,
    causes_failover: bool,
    best: Option<(Score, Pause)>,
    events: u64,
    lines: usize,
}

impl PauseSearch {
    pub(super) fn new(command: &BlockCommand, session: &mut Session, started: Time) -> PauseSearch {
        let info = CommandInfo { text: command.text.clone(), ..CommandInfo::default() };
        let untruncated_command = info.without_truncation().map(|(text, _)| BlockCommand {
            text: format!("{text}| cat"),
            output: Vec::new(),
            ..command.clone()
        });
        let mut spare_runs = std::mem::take(&mut session.embed.spare_runs);
        PauseSearch {
            idle_session: copy(session, spare_runs.pop()),
            spare_run: spare_runs.pop(),
            started,
            pause: Pause::default(),
            trial: None,
            untruncated_command,
            has_untruncated: false,
            causes_failover: info.has_word(FAILOVER_CAUSES),
            best: None,
            events: 0,
            lines: 0,
        }
    }

    /// The shortest pause after which the output matches the article's, or else comes closest. `None` if `budget` is
    /// spent.
    pub(super) fn poll(&mut self, command: &BlockCommand, budget: &mut u64) -> Option<Pause> {
        loop {
            let before = *budget;
            let is_done = self.step(command, budget);
            self.events += before - *budget;
            if is_done? {
                return Some(self.best.take().map(|(_, pause)| pause).unwrap_or_default());
            }
        }
    }

    /// Leaves the copies of the run in `session`, for the next search.
    pub(super) fn leave_copies(&mut self, session: &mut Session) {
        session
            .embed
            .spare_runs
            .extend(self.spare_run.take().into_iter().chain(self.idle_session.run.take()));
    }

    /// Does one step of the search, and returns whether it has ended.
    fn step(&mut self, command: &BlockCommand, budget: &mut u64) -> Option<bool> {
        let untruncated_trial = self.untruncated_command.as_ref().filter(|_| !self.has_untruncated);
        let Some((session, execution)) = &mut self.trial else {
            if !wait_until(
                &mut self.idle_session,
                self.started..self.started + self.pause.length,
                budget,
            ) {
                return None;
            }
            let mut session = copy(&self.idle_session, self.spare_run.take());
            let execution = Execution::start(untruncated_trial.unwrap_or(command), &mut session);
            self.trial = execution.ok().map(|it| (session, it));
            return Some(self.trial.is_none());
        };
        let reply = execution.poll(session, &self.pause.untruncated, budget)?;
        // A pause must not make a wrong value match by letting its key expire.
        let run = session.run.as_ref().filter(|_| !reply.comparison.is_match());
        let expiry = run.and_then(|it| execution.next_expiry(it, reply.failed));
        let expiry = expiry.filter(|it| match command.timing {
            Timing::Stated(_) => false,
            Timing::Searched { expiry_limit } => {
                self.started + expiry_limit.min(Millis(2 * MAX_PAUSE.0)) <= *it
            }
        });
        self.spare_run = session.run.take();
        (self.trial, self.has_untruncated) = (None, untruncated_trial.is_some());
        let excess = |line: &String| line.len().saturating_sub(LONG_LINE_BYTES) / 10;
        self.lines += reply.lines.len()
            + reply.lines.iter().chain(&command.output).map(excess).sum::<usize>();
        if self.has_untruncated {
            self.pause.untruncated = reply.lines;
            return Some(false);
        }
        let is_last =
            self.record(&if command.has_stated_time() { BlockReply::default() } else { reply });
        Some(is_last || expiry.is_some_and(|it| it <= self.started + self.pause.length))
    }

    /// Keeps the best try, and returns whether it was the last.
    fn record(&mut self, reply: &BlockReply) -> bool {
        let is_early = self.causes_failover
            && self.idle_session.run.as_ref().is_some_and(|run| run.world().is_syncing());
        let (score, length) = ((reply.comparison.distance(), is_early), self.pause.length);
        let step = if length < SHORT_PAUSE { 1000 } else { 5000 };
        // A command that hangs makes each try last until its timeout.
        let hangs =
            reply.timed_out || reply.lacks_log || reply.is_running && reply.lines.is_empty();
        let next = Millis(length.0 + if hangs { MAX_PAUSE.0 / 2 } else { step });
        let pause =
            std::mem::replace(&mut self.pause, Pause { length: next, untruncated: Vec::new() });
        if self.best.as_ref().is_none_or(|(best, _)| score < *best) {
            self.best = Some((score, pause));
        }
        score == ((0, 0), false)
            || MAX_PAUSE < next
            || MAX_EVENTS < self.events
            || MAX_LINES < self.lines
    }
}

/// Copies the parts of the session that affect the result of a command.
fn copy(session: &Session, spare: Option<Run>) -> Session {
    let mut copy = Session::empty(session.page.clone(), LabStore::default());
    copy.run = session.run.as_ref().map(|run| match spare {
        Some(spare) => run.duplicate_reusing(spare),
        None => run.duplicate(),
    });
    (copy.editor, copy.embed.article) = (session.editor.clone(), session.embed.article.clone());
    (copy.console.node, copy.console.follows_redirects, copy.console.fallback_node) =
        (session.console.node, session.console.follows_redirects, session.console.fallback_node);
    copy.playback.pause();
    copy
}
