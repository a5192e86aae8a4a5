//! Runs the fault directives of `slotlab serve` that are typed into the console, such as `SLOTLAB KILL 7001`.

use super::command::directive_of;
use super::{LineEffect, LineResult, ShellReply, reply_only};
use crate::simulation::run::Run;
use slotlab_client_tools::cli::Note;
use slotlab_engine::script::ScriptRequest;

/// The actions of a fault. Other directives show or wait for something, which the page does with its views.
pub(super) fn answer(run: &Run, line: &str) -> Option<LineResult> {
    Some(match run.directive(&directive_of(line)?) {
        Ok(ScriptRequest::Apply(actions)) => {
            LineResult { reply: ShellReply::Text(String::new()), effect: LineEffect::Act(actions) }
        }
        Ok(ScriptRequest::WaitForPacket(_) | ScriptRequest::Output(_)) => {
            reply_only(ShellReply::Text(Note::not_simulated(line.trim()).plain_line()))
        }
        Err(error) => reply_only(ShellReply::Text(format!("(error) ERR {}\n", error.trim_end()))),
    })
}
