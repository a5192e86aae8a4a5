//! Formats the output that the console's shell produces itself: container logs, the help, and hints for unknown
//! commands.

use super::ansi_colors::strip_ansi;
use super::{MAX_LINES, line};
use crate::simulation::console::shell::command::Unknown;
use crate::simulation::console::shell::pipe_filters::Filter;
use crate::simulation::console::shell::usage::TABLE;
use crate::simulation::console::shell::{ShellReply, suggest};
use crate::simulation::console::terminal;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::{DockerOutput, until};
use slotlab_client_tools::compose::print;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_engine::sim::Place;
use slotlab_engine::sim::terminal::docker::args::DockerTool;
use slotlab_engine::sim::terminal::docker::command::Logs;
use slotlab_ui_protocol::view::console::ConsoleLine;

/// The containers' log lines up to the command at `log_index`. If it follows the logs, also those until the next
/// line is typed.
pub(super) fn logs(
    run: &Run,
    log_index: usize,
    logs: &Logs,
    filters: &[Filter],
) -> Vec<ConsoleLine> {
    let log = run.log();
    let typed = until(run.index().typed(), log.len());
    let next = typed.iter().find(|&&other| log_index < other).copied();
    let end = if logs.follow { next.unwrap_or(log.len()) } else { log_index };
    let printed = run.index().printed();
    let containers = &logs.containers;
    let between = |from: usize, to: usize| {
        let [from, to] =
            [from, to].map(|at| printed.partition_point(|output| output.position < at));
        printed[from..to].iter().filter(|output| containers.contains(&output.container))
    };
    let limit = logs.tail.unwrap_or(MAX_LINES);
    let mut before: Vec<_> = between(0, log_index).rev().take(limit).collect();
    before.reverse();
    let after = between(log_index, end.max(log_index));
    let width = containers.iter().map(|&ix| run.container_name(ix).len()).max().unwrap_or(0);
    let shown = before.into_iter().chain(after).filter_map(|output| {
        let (container, DockerOutput::Line(text)) = (output.container, &output.output) else {
            return None;
        };
        let name = match logs.tool {
            DockerTool::Compose => print::log_line(run.container_name(container), width, ""),
            DockerTool::Docker => String::new(),
        };
        Some(name + &strip_ansi(text))
    });
    let at = log[log_index].at;
    let shown = filters.iter().fold(shown.collect(), |lines, filter| filter.apply(lines));
    shown.into_iter().map(|text| line(run, at, text, "out")).collect()
}

/// The translated lines of a reply: the help, or the hint for a command that is not available.
pub(super) fn translated_lines(lang: Lang, run: &Run, reply: &ShellReply) -> Vec<String> {
    match reply {
        ShellReply::Help => help(lang),
        ShellReply::NoDocker => vec![word(lang, "shell-no-docker")],
        ShellReply::Unknown(unknown) => {
            let (first, hint_id) = match unknown {
                Unknown::Program(name) => (format!("{name}: command not found"), "shell-there-is"),
                Unknown::Redis(command) => {
                    let name = command.split(' ').next().unwrap_or_default();
                    let server = suggest::default_server(run);
                    let cli = match server.map(|it| terminal::command(run.world().spec(), it, true))
                    {
                        // The host has no port that leads to it.
                        Some((Place::Container(ix), args)) => {
                            format!(
                                "docker exec {} redis-cli {}",
                                run.container_name(ix),
                                args.join(" ")
                            )
                        }
                        other => {
                            format!("redis-cli {}", other.unzip().1.unwrap_or_default().join(" "))
                        }
                    };
                    let line = format!("{cli} {command}");
                    let instead = text(lang, "shell-is-redis", &[("line", line.into())]);
                    return vec![format!("{name}: command not found"), instead];
                }
                Unknown::Docker(line) => (
                    text(lang, "shell-not-here", &[("line", line.as_str().into())]),
                    "shell-there-is",
                ),
            };
            vec![first, word(lang, hint_id)]
        }
        _ => Vec::new(),
    }
}

fn help(lang: Lang) -> Vec<String> {
    let rows = TABLE.iter().filter_map(|command| {
        let usage = format!("{} {}", command.name, command.arguments);
        Some((usage.trim_end().to_owned(), word(lang, command.description?)))
    });
    let rows: Vec<(String, String)> = rows.collect();
    let width = rows.iter().map(|(usage, _)| usage.len()).max().unwrap_or(0);
    let rows =
        rows.into_iter().map(|(usage, description)| format!("{usage:width$}  {description}"));
    std::iter::once(word(lang, "shell-help")).chain(rows).collect()
}
