//! Finds the tip below a surprising reply, and keeps it.
//!
//! A tip depends on the cluster at the time of its reply, so it cannot be found again from a later moment.

use super::shell::ShellReply;
use crate::simulation::explanation::surprise::Surprise;
use crate::simulation::explanation::{command_before, typed_line};
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_client_tools::cli::KnownError;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::{Entry, EntryId, EntryKind};

/// The number of typed lines whose tips are kept.
const MAX_TIPS: usize = 500;
/// How many of a line's last pieces of output are asked for their error.
const MAX_SEARCHED: usize = 40;

#[derive(Clone, Debug)]
pub(crate) struct Tip {
    pub(crate) line: String,
    /// When the reply ended.
    pub(crate) at: Time,
    pub(crate) surprise: Surprise,
}

impl Tip {
    /// `None` unless the reply to the last typed line is surprising.
    fn of_last_line(run: &Run, (typed, line): (&Entry, &str), has_ended: bool) -> Option<Tip> {
        let log = run.log();
        let entries = until(run.index().terminals(), log.len()).iter().rev().map(|it| &log[*it]);
        let (mut at, mut errors) = (typed.at, logged_errors(run, typed));
        for entry in entries.take_while(|it| typed.id < it.id).take(MAX_SEARCHED) {
            let EntryKind::Output(output) = &entry.kind else { continue };
            errors.extend(output.error);
            at = at.max(entry.at);
        }
        let surprise = Surprise::of(run, (typed, line), &errors, has_ended)?;
        Some(Tip { line: line.into(), at, surprise })
    }
}

/// The errors in the containers' logs that the console shows without a program.
fn logged_errors(run: &Run, typed: &Entry) -> Vec<KnownError> {
    match run.reply(typed) {
        Some(ShellReply::Logs(logs, filters)) if filters.is_empty() && logs.tail != Some(0) => {
            run.world().logged_errors(&logs.containers).collect()
        }
        _ => Vec::new(),
    }
}

/// A typed line whose reply has been judged.
#[derive(Debug)]
struct CheckedLine {
    /// Its log entry and its text. Another branch may use the same id for another line.
    typed: (EntryId, Time, String),
    tip: Option<Tip>,
}

#[derive(Debug, Default)]
pub(crate) struct Tips(Vec<CheckedLine>);

impl Tips {
    /// Judges the last typed line, unless that is done. One without a tip is judged again until `has_ended`.
    pub(super) fn sync(&mut self, run: &Run, has_ended: bool) {
        let last = command_before(run, run.world().now());
        let Some((entry, line)) = last.filter(|it| self.find(it.0).is_none()) else { return };
        let tip = Tip::of_last_line(run, (entry, line), has_ended);
        if has_ended || tip.is_some() {
            self.0.push(CheckedLine { typed: (entry.id, entry.at, line.into()), tip });
            self.0.drain(..self.0.len().saturating_sub(MAX_TIPS));
        }
    }

    fn find(&self, entry: &Entry) -> Option<&CheckedLine> {
        let wanted = (entry.id, entry.at, typed_line(entry)?);
        self.0
            .iter()
            .rfind(|CheckedLine { typed: (id, at, line), .. }| (*id, *at, &line[..]) == wanted)
    }

    /// The tip for the line that was typed in this entry.
    pub(crate) fn for_entry(&self, entry: &Entry) -> Option<&Tip> {
        self.find(entry)?.tip.as_ref()
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = &Tip> {
        self.0.iter().filter_map(|it| it.tip.as_ref())
    }
}
