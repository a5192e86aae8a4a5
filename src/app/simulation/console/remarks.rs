//! Finds the remark below a surprising reply, and keeps it when the next line is typed.
//!
//! A remark depends on the cluster at the time of its reply, so it cannot be found again from a later moment.

use super::shell::ShellReply;
use crate::app::simulation::explanation::command_before;
use crate::app::simulation::explanation::surprise::Surprise;
use crate::app::simulation::run::Run;
use crate::app::simulation::run::log_index::{DockerOutput, until};
use crate::primitives::Time;
use crate::sim::{Entry, EntryId, What};

/// The number of remarks that are kept.
const MAX_KEPT: usize = 100;
/// How many of a line's last pieces of output are searched for an error.
const MAX_SEARCHED: usize = 40;

#[derive(Clone, Debug)]
pub(crate) struct Remark {
    /// The log entry of the typed line. Another branch may use the same id for another line.
    pub(crate) typed: EntryId,
    pub(crate) line: String,
    /// When the reply ended.
    pub(crate) at: Time,
    pub(crate) surprise: Surprise,
}

impl Remark {
    /// `None` unless the reply to the last typed line is surprising.
    pub(crate) fn of_last_line(run: &Run) -> Option<Remark> {
        let (log, (typed, line)) = (run.log(), command_before(run, run.world().now())?);
        let entries = until(run.index().terminals(), log.len()).iter().rev().map(|it| &log[*it]);
        let (mut at, mut printed) = (typed.at, printed_by_shell(run, typed));
        for entry in entries.take_while(|it| typed.id < it.id).take(MAX_SEARCHED) {
            let What::Output(output) = &entry.what else { continue };
            let text = String::from_utf8_lossy(&output.bytes);
            printed.extend(text.lines().rev().take(MAX_SEARCHED).map(str::to_owned));
            at = at.max(entry.at);
        }
        let surprise = Surprise::of(run, (typed, line), &printed)?;
        Some(Remark { typed: typed.id, line: line.into(), at, surprise })
    }
}

/// The last lines that the shell has printed without a program, which may be those of containers' logs.
fn printed_by_shell(run: &Run, typed: &Entry) -> Vec<String> {
    match run.reply(typed) {
        Some(ShellReply::Text(text)) => {
            text.lines().rev().take(MAX_SEARCHED).map(str::to_owned).collect()
        }
        Some(ShellReply::Logs(logs, filters)) if filters.is_empty() => {
            let all = run.index().printed().iter().rev();
            let own = all.filter(|it| it.place < run.log().len() && logs.of.contains(&it.of));
            let lines = own.filter_map(|it| match &it.says {
                DockerOutput::Line(text) => Some(text.clone()),
                DockerOutput::Exited(_) | DockerOutput::Refused(_) => None,
            });
            lines.take(MAX_SEARCHED.min(logs.tail.unwrap_or(MAX_SEARCHED))).collect()
        }
        _ => Vec::new(),
    }
}

/// The remarks on the lines before the last one.
#[derive(Debug, Default)]
pub(crate) struct Remarks(Vec<Remark>);

impl Remarks {
    /// Runs before a line is typed.
    pub(super) fn keep_last(&mut self, run: &Run) {
        let Some((typed, _)) = command_before(run, run.world().now()) else { return };
        self.0.retain(|it| it.typed != typed.id);
        self.0.extend(Remark::of_last_line(run));
        self.0.drain(..self.0.len().saturating_sub(MAX_KEPT));
    }

    pub(crate) fn all(&self) -> &[Remark] {
        &self.0
    }
}
