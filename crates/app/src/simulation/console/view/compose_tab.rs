//! The console's Compose tab: the output of `docker compose up -d` and then `docker compose logs -f`, up to the cursor.
//!
//! It looks like a terminal in which the second command was typed as soon as the first had ended. [`ComposeUp`] and the
//! log index determine what has happened; the text comes from [`print`] and from the servers' own logs.

use super::ansi_colors::strip_ansi;
use super::{MAX_LINES, line};
use crate::Session;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::{DockerLine, DockerOutput, until};
use slotlab_client_tools::compose::print::{self, COLUMNS, RowProgress};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::docker::ComposeUp;
use slotlab_ui_protocol::view::console::ConsoleLine;

/// The shell's prompt.
const SHELL: &str = "$ ";

/// The tab's last lines.
pub(super) fn lines(session: &Session, run: &Run) -> Vec<ConsoleLine> {
    let (spec, now) = (run.world().spec(), run.world().now());
    let log = run.log();
    if session.sharing.shared_run.is_some() && spec.is_host_only() {
        // Servers of `slotlab serve --nodes`, on one machine's loopback: there is no Docker.
        let printed = run.index().printed().iter().filter(|line| line.position < log.len());
        let width = longest_name(spec);
        return printed.map(|it| docker_line(run, it, width, log[it.position].at)).collect();
    }
    // Use the initial spec, because a server that was added later was not started by this command.
    let initial = run.initial_spec();
    let mut up = ComposeUp::new(initial);
    for &log_index in until(run.index().up_steps(), log.len()) {
        up.handle_entry(initial, &log[log_index]);
    }
    let mut lines = command_lines(run, run.start(), "docker compose up -d");
    lines.extend(run.warnings().iter().map(|text| line(run, run.start(), text, "out")));
    lines.extend(table(run, &up, columns(session.page.stage_size.0)));
    let Some(up_ended_at) = up.ended_at().filter(|&up_ended_at| up_ended_at <= now) else {
        return lines;
    };
    lines.extend(up.error().map(|why| line(run, up_ended_at, why, "bad")));
    let log_filter = session.page.log_container.and_then(|ix| Some((ix, spec.container(ix)?)));
    let service = log_filter.map_or(String::new(), |(_, it)| format!(" {}", it.service));
    lines.extend(command_lines(run, up_ended_at, &format!("docker compose logs -f{service}")));
    let printed = run.index().printed();
    let printed = &printed[..printed.partition_point(|line| line.position < log.len())];
    let matching =
        printed.iter().rev().filter(|line| log_filter.is_none_or(|(ix, _)| line.container == ix));
    let last: Vec<&DockerLine> = matching.take(MAX_LINES).collect();
    let width = longest_name(spec);
    // Lines that were logged before `logs -f` started appear when it starts.
    let at = |printed: &DockerLine| log[printed.position].at.max(up_ended_at);
    lines.extend(last.into_iter().rev().map(|it| docker_line(run, it, width, at(it))));
    lines
}

/// The services by which the logs can be filtered; none without Docker.
pub(super) fn services(session: &Session, run: &Run) -> Vec<(ContainerIx, String, bool)> {
    let spec = run.world().spec();
    if spec.is_host_only() {
        return Vec::new();
    }
    let is_selected = |ix| session.page.log_container == Some(ix);
    let all = run.world().container_ixs();
    all.filter_map(|ix| Some((ix, spec.container(ix)?.service.clone(), is_selected(ix)))).collect()
}

fn command_lines(run: &Run, at: Time, command: &str) -> Vec<ConsoleLine> {
    vec![ConsoleLine { prompt: SHELL.into(), ..line(run, at, command, "cmd") }]
}

/// The progress table of `docker compose up`, with the failed rows marked.
fn table(run: &Run, up: &ComposeUp, columns: usize) -> Vec<ConsoleLine> {
    let rows = up.rows(run.initial_spec(), run.world().now());
    let failed = rows.iter().map(|row| row.progress == RowProgress::Failed);
    let failed: Vec<bool> = std::iter::once(false).chain(failed).collect();
    let text = print::up(&rows, columns).into_iter().zip(failed);
    text.map(|(text, failed)| line(run, run.start(), text, if failed { "bad" } else { "out" }))
        .collect()
}

fn docker_line(run: &Run, printed: &DockerLine, width: usize, at: Time) -> ConsoleLine {
    let name = run.container_name(printed.container);
    match &printed.output {
        DockerOutput::Line(text) => {
            let (text, prompt) = (strip_ansi(text), print::log_line(name, width, ""));
            ConsoleLine { prompt, ..line(run, at, text, "out") }
        }
        DockerOutput::Exited(code) => line(run, at, print::exited(name, *code), "out"),
        DockerOutput::Refused(why) => line(run, at, why.as_str(), "bad"),
    }
}

/// The length of the longest container name, to which the others are padded.
fn longest_name(spec: &Spec) -> usize {
    spec.containers.iter().map(|container| container.name.len()).max().unwrap_or(0)
}

/// The number of text columns in a console that is `width` pixels wide. Compose fits its table to its terminal.
pub(super) fn columns(width: f64) -> usize {
    /// The width of one character in the console, in pixels.
    const LETTER: f64 = 7.3;
    /// The pixels beside the text: the timestamp, and the margin on the right.
    const BESIDE: f64 = 72.0 + 8.0 + 16.0 + 12.0;
    (((width - BESIDE) / LETTER) as usize).min(COLUMNS)
}
