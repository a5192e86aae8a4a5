//! View data for the console: the prompt at the bottom of the page with the last reply above it, and the panel that
//! opens over it with tabs for the terminal, the log and the output of `docker compose`.
//!
//! Each tab shows only its last lines, which it finds through the run's log index. Old lines are dropped in batches, so
//! that the visible ones do not move with every new line.

mod ansi_colors;
mod compose_tab;
mod container_names;
mod container_progress;
mod external_clients;
mod log_tab;
mod prompt_row;
mod shell_output;
mod terminal_tab;
pub mod transcript;

pub(crate) use ansi_colors::strip_ansi;
pub(crate) use prompt_row::bytes_note;
pub use transcript::transcript;

use super::shell::suggest::exec_line_for_unreachable;
use crate::Session;
use crate::simulation::run::Run;
use slotlab_common::i18n::seconds;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::ClientId;
use slotlab_ui_protocol::page::ConsoleTab;
use slotlab_ui_protocol::view::console::{Console, ConsoleLine, StyledSpan, TextStyle};

/// The maximum number of lines that a tab shows.
const MAX_LINES: usize = 2000;
/// The number of old lines that are dropped at once, so that the others do not move with each new one.
const STEP: usize = 500;

/// The index from which at most the last `max_count` of `len` items are kept, rounded up to a multiple of `STEP`.
fn tail_start(len: usize, max_count: usize) -> usize {
    len.saturating_sub(max_count).next_multiple_of(STEP).min(len)
}

/// The console of a session.
pub fn draw(session: &Session) -> Console {
    let run = session.run.as_ref();
    let lines = run.map(|run| match session.page.console {
        ConsoleTab::Cli => terminal_tab::lines(session, run),
        ConsoleTab::Log => log_tab::lines(session.page.lang, run),
        ConsoleTab::Compose => compose_tab::lines(session, run),
    });
    let target = session.console_target();
    let choice = |(position, &ix): (usize, &ContainerIx)| {
        (
            ix,
            run.map(|run| run.shown_name(position).to_owned()).unwrap_or_default(),
            target == Some(ix),
        )
    };
    let servers = run.map(|run| run.shown_servers()).unwrap_or_default();
    let page = &session.page;
    Console {
        open: page.open.console || session.lessons.hides_cause(),
        height: page.shown_console_height(),
        max_height: page.max_console_height(),
        tab: session.page.console,
        lines: tail(lines.unwrap_or_default()),
        prompt: prompt_row::draw(session),
        access_commands: run.map(|run| exec_lines(session, run)).unwrap_or_default(),
        choices: servers.iter().enumerate().map(choice).collect(),
        services: run.map(|run| compose_tab::services(session, run)).unwrap_or_default(),
        follows_redirects: session.console.follows_redirects,
    }
}

fn exec_lines(session: &Session, run: &Run) -> Vec<String> {
    run.shown_servers()
        .iter()
        .filter_map(|&ix| exec_line_for_unreachable(run, ix, session.console.follows_redirects))
        .collect()
}

/// The output of the last typed line; `None` until its prompt is back.
pub fn finished_output(session: &Session) -> Option<Vec<String>> {
    (!prompt_row::draw(session).busy).then(|| partial_output(session))
}

/// The output of the last typed line up to now.
pub fn partial_output(session: &Session) -> Vec<String> {
    let lines = session.run.iter().flat_map(|run| output(terminal_tab::last(session, run)));
    lines.map(|line| line.text()).collect()
}

/// The output of the last typed line without a length limit, and without the output of `programs`.
pub(crate) fn partial_output_without(session: &Session, programs: &[ClientId]) -> Vec<ConsoleLine> {
    let Some(run) = &session.run else { return Vec::new() };
    output(terminal_tab::last_without(session, run, programs, usize::MAX))
}

/// The lines after the command itself.
fn output(screen: terminal_tab::Screen) -> Vec<ConsoleLine> {
    screen.lines.into_iter().skip_while(|line| line.class == "cmd").collect()
}

/// A console line without a prompt.
fn line(run: &Run, at: Time, text: impl Into<String>, class: &'static str) -> ConsoleLine {
    let time = seconds(run.zero(), at);
    let spans = vec![StyledSpan { text: text.into(), style: TextStyle::Plain }];
    ConsoleLine { time, prompt: String::new(), spans, class, at }
}

/// Keeps the last lines, and clears each timestamp that repeats the one above.
fn tail(mut lines: Vec<ConsoleLine>) -> Vec<ConsoleLine> {
    lines.drain(..tail_start(lines.len(), MAX_LINES));
    for n in (1..lines.len()).rev() {
        if lines[n].time == lines[n - 1].time {
            lines[n].time.clear();
        }
    }
    lines
}
