//! Formats the output that the console's shell produces itself: container logs, the help, and hints for unknown
//! commands.

use super::ansi_colors::plain;
use super::{ConsoleLine, MAX_LINES, line};
use crate::app::simulation::console::shell::command::{DockerTool, Logs, Unknown};
use crate::app::simulation::console::shell::pipe_filters::Filter;
use crate::app::simulation::console::shell::usage::TABLE;
use crate::app::simulation::console::shell::{ShellReply, suggest};
use crate::app::simulation::console::terminal::command as start;
use crate::app::simulation::run::Run;
use crate::app::simulation::run::log_index::{DockerOutput, until};
use crate::compose::print;
use crate::i18n::{Lang, text, word};

/// The containers' log lines up to the command at log index `place`. If it follows the logs, also those until the next
/// line is typed.
pub(super) fn logs(run: &Run, place: usize, logs: &Logs, filters: &[Filter]) -> Vec<ConsoleLine> {
    let log = run.log();
    let typed = until(run.index().typed(), log.len());
    let next = typed.iter().find(|&&other| place < other).copied();
    let end = if logs.follow { next.unwrap_or(log.len()) } else { place };
    let printed = run.index().printed();
    let of = |from: usize, to: usize| {
        let [from, to] = [from, to].map(|at| printed.partition_point(|own| own.place < at));
        printed[from..to].iter().filter(|own| logs.of.contains(&own.of))
    };
    let most = logs.tail.unwrap_or(MAX_LINES);
    let mut before: Vec<_> = of(0, place).rev().take(most).collect();
    before.reverse();
    let after = of(place, end.max(place));
    let width = logs.of.iter().map(|&ix| run.container_name(ix).len()).max().unwrap_or(0);
    let shown = before.into_iter().chain(after).filter_map(|own| {
        let DockerOutput::Line(text) = &own.says else { return None };
        let name = match logs.by {
            DockerTool::Compose => print::log_line(run.container_name(own.of), width, ""),
            DockerTool::Docker => String::new(),
        };
        Some(name + &plain(text))
    });
    let at = log[place].at;
    let shown = filters.iter().fold(shown.collect(), |lines, filter| filter.pass(lines));
    shown.into_iter().map(|text| line(run, at, text, "out")).collect()
}

/// The translated lines of a reply: the help, or the hint for a command that is not available.
pub(super) fn translated_lines(lang: Lang, run: &Run, reply: &ShellReply) -> Vec<String> {
    match reply {
        ShellReply::Help => help(lang),
        ShellReply::NoDocker => vec![word(lang, "shell-no-docker")],
        ShellReply::Unknown(unknown) => {
            let (first, what) = match unknown {
                Unknown::Program(name) => (format!("{name}: command not found"), "shell-there-is"),
                Unknown::Redis(command) => {
                    let name = command.split(' ').next().unwrap_or_default();
                    let how = suggest::default_server(run)
                        .map(|node| start(run.world().spec(), node, true).1);
                    let line = format!("redis-cli {} {command}", how.unwrap_or_default().join(" "));
                    let instead = text(lang, "shell-is-redis", &[("line", line.into())]);
                    return vec![format!("{name}: command not found"), instead];
                }
                Unknown::Docker(line) => (
                    text(lang, "shell-not-here", &[("line", line.as_str().into())]),
                    "shell-there-is",
                ),
            };
            vec![first, word(lang, what)]
        }
        _ => Vec::new(),
    }
}

fn help(lang: Lang) -> Vec<String> {
    let rows = TABLE.iter().filter_map(|own| {
        let usage = format!("{} {}", own.name, own.arguments);
        Some((usage.trim_end().to_owned(), word(lang, own.says?)))
    });
    let rows: Vec<(String, String)> = rows.collect();
    let width = rows.iter().map(|(usage, _)| usage.len()).max().unwrap_or(0);
    let rows = rows.into_iter().map(|(usage, says)| format!("{usage:width$}  {says}"));
    std::iter::once(word(lang, "shell-help")).chain(rows).collect()
}
