//! `SLOTLAB KILL 7001`: the faults of `slotlab serve`, typed into the console.

use super::{LineEffect, LineResult, ShellReply, says};
use crate::app::run::Run;
use crate::script::{DIRECTIVES, ScriptRequest};
use crate::shell::not_simulated;

/// The directive after `SLOTLAB`, if the line has one.
pub(super) fn parse(line: &str) -> Option<String> {
    let (first, rest) = line.trim().split_once(' ')?;
    let rest = first.eq_ignore_ascii_case("slotlab").then(|| rest.trim_start())?;
    let (name, args) = rest.split_once(' ').unwrap_or((rest, ""));
    let known = DIRECTIVES.iter().find(|it| it.is_live() && it.name.eq_ignore_ascii_case(name))?;
    Some(format!("{} {args}", known.name))
}

/// The actions of a fault. Other directives show or wait for something, which the page does with its views.
pub(super) fn answer(run: &Run, line: &str) -> Option<LineResult> {
    Some(match run.directive(&parse(line)?) {
        Ok(ScriptRequest::Act(actions)) => {
            LineResult { reply: ShellReply::Text(String::new()), then: LineEffect::Act(actions) }
        }
        Ok(ScriptRequest::Catch(_) | ScriptRequest::Said(_)) => {
            says(ShellReply::Text(not_simulated(line.trim())))
        }
        Err(error) => says(ShellReply::Text(format!("(error) ERR {}\n", error.trim_end()))),
    })
}
