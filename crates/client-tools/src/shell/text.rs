//! Programs that work on text, as GNU's do in a UTF-8 locale.
//!
//! Invariant: an option or a construct that is not implemented makes the whole call "not simulated", and then nothing
//! is printed. A carriage return and a missing last newline are kept wherever the real program keeps them.

pub(super) mod args;
mod columns;
mod expr;
mod files;
pub(super) mod format;
mod grep;
mod seq;
mod sort;
pub(super) mod tool;
mod tr;

use super::budget::{MAX_WORK, YES_LINES};
use super::limit::Limit;
use super::regex::WORK_PER_STEP;
use super::run::Shell;
use super::state::OutputTarget;
use super::{awk, sed};
use crate::shell::replay_log::{ShellFlow, Syscall};
use tool::{Tool, ToolError};

impl Shell<'_> {
    /// The exit code of a program that works on text; `None` if the call is not simulated.
    pub(super) fn text_tool(&mut self, name: &str, words: &[String]) -> ShellFlow<Option<i32>> {
        let run = match name {
            "awk" | "gawk" | "mawk" => awk::awk,
            "cat" => files::cat,
            "column" => columns::column,
            "cut" => columns::cut,
            "envsubst" => files::envsubst,
            "expr" => expr::expr,
            "grep" | "egrep" | "fgrep" => grep::grep,
            "head" | "tail" => files::head_or_tail,
            "nl" => columns::nl,
            "paste" => columns::paste,
            "rev" | "tac" => files::reverse,
            "sed" => sed::sed,
            "seq" => seq::seq,
            "sort" => sort::sort,
            "tee" => files::tee,
            "tr" => tr::tr,
            "uniq" => sort::uniq,
            "wc" => files::wc,
            "yes" => files::yes,
            _ => return Ok(None),
        };
        let budget = MAX_WORK as usize * WORK_PER_STEP;
        let had_endless_input = self.state.has_endless_input();
        let mut tool = Tool::new(&mut self.state, name, budget);
        let result = run(&mut tool, words);
        let Tool { printed, status, work_left, never_ends, .. } = tool;
        self.charge_steps((budget - work_left) / WORK_PER_STEP)?;
        match result {
            Ok(()) | Err(ToolError::Fatal) => {}
            Err(ToolError::NotSimulated) => return Ok(None),
            Err(ToolError::Stop(stop)) => return Err(stop),
        }
        for (is_error, text) in printed {
            if is_error { self.print_error(&text) } else { self.print_stdout(&text) }?;
        }
        let is_cut_short = match name {
            "yes" => !matches!(self.state.stdout, OutputTarget::Captured(_)),
            "head" => false,
            _ => had_endless_input && self.state.input.is_empty(),
        };
        if is_cut_short {
            self.report_limit(Limit::YesLines(YES_LINES));
        }
        if never_ends {
            self.syscall(Syscall::BlockForever)?;
        }
        Ok(Some(status))
    }
}
