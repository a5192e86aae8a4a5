//! The console's terminal tab: each typed line with its prompt and its output, rebuilt from the run's log.

use super::ansi_colors::{AnsiParser, push};
use super::external_clients::OutsideRequests;
use super::{MAX_LINES, container_names, container_progress, line, shell_output, tail_start};
use crate::Session;
use crate::simulation::console::shell::ShellReply;
use crate::simulation::console::shell::pipe_filters::Filter;
use crate::simulation::console::tips::{Tip, Tips};
use crate::simulation::explanation::view::surprise;
use crate::simulation::explanation::{command_before, typed_line};
use crate::simulation::requests::index::is_typed;
use crate::simulation::requests::{latest, text};
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_client_tools::cli::OutputPart;
use slotlab_client_tools::cli::args::ReplyFormat;
use slotlab_client_tools::cli::format::{as_received, format};
use slotlab_engine::sim::{Action, ClientId, Entry, EntryId, EntryKind, EntrySource};
use slotlab_engine::timeline::RecordedReply;
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::console::{ConsoleLine, TextStyle};
use slotlab_ui_protocol::view::tip::TIP_CLASS;

/// The maximum number of log entries that are read. One line may take many, such as the dots of a reshard.
const MAX_ENTRIES: usize = 3 * MAX_LINES;

/// The tab's last lines.
pub(super) fn lines(session: &Session, run: &Run) -> Vec<ConsoleLine> {
    let indexes = on_screen(session, run);
    let indexes = &indexes[tail_start(indexes.len(), MAX_ENTRIES)..];
    let mut lines = build_screen(&session.page, run, indexes, Some(&session.console.tips)).lines;
    lines.extend(tip(session, run).filter(|_| !lines.is_empty()));
    lines.extend(sent_request_lines(session, run).into_iter().flat_map(|it| it.lines));
    lines
}

/// The sentence below the reply to the last typed line, unless the screen was cleared after it.
pub(super) fn tip(session: &Session, run: &Run) -> Option<ConsoleLine> {
    let now = run.world().now();
    let (typed, _) =
        command_before(run, now).filter(|it| session.console.cleared_until < Some(it.0.id))?;
    let found_tip = session.console.tips.for_entry(typed).filter(|it| it.at <= now)?;
    Some(tip_line(&session.page, run, found_tip))
}

fn tip_line(page: &Page, run: &Run, tip: &Tip) -> ConsoleLine {
    line(run, tip.at, surprise::tip(page.lang, run, &tip.surprise), TIP_CLASS)
}

/// The request on the ring and its reply, if a lesson's `send` line has sent it. The reply is here before the drawing has ended.
pub(super) fn sent_request_lines(session: &Session, run: &Run) -> Option<Screen> {
    let request = session.navigation.requests.drawn(run).filter(|it| {
        is_typed(it) && !run.is_terminal(it.client) && !session.lessons.hides_cause()
    })?;
    // That line starts a cluster client. A typed line prints for itself, and a slot's move only asks one node.
    let is_button = |it: &Action| matches!(it, Action::RunJob { argv, .. } if argv.first().is_some_and(|it| it == "-c"));
    let cause = run.timeline().applied_actions().iter().rfind(|it| it.0 <= request.started_at)?;
    if run.busy().is_some() || !is_button(&cause.1) {
        return None;
    }
    let mut screen = Screen::default();
    let operations = [request].into_iter().chain(latest::wait_after(run.world(), request));
    for (operation, attempt) in operations.flat_map(|it| std::iter::repeat(it).zip(&it.attempts)) {
        let at = operation.started_at;
        let prompt = format!("{}> ", attempt.node.map(|it| run.name_of(it)).unwrap_or_default());
        screen.lines.push(ConsoleLine {
            prompt,
            ..line(run, at, text::command(&operation.command), "cmd")
        });
        let reply = attempt.reply().map(|it| {
            String::from_utf8_lossy(&format(it, ReplyFormat::Standard, false)).into_owned()
        });
        let printed = reply.or_else(|| text::response(attempt)).unwrap_or_default();
        screen.lines.extend(printed.lines().take(MAX_LINES).map(|it| line(run, at, it, class(it))));
    }
    (!screen.lines.is_empty()).then_some(screen)
}

/// The last typed line and its output.
pub(super) fn last(session: &Session, run: &Run) -> Screen {
    last_without(session, run, &[], MAX_ENTRIES)
}

/// The last typed line and its output without that of `programs`, from at most `max_entries` log entries.
pub(super) fn last_without(
    session: &Session,
    run: &Run,
    programs: &[ClientId],
    max_entries: usize,
) -> Screen {
    let indexes = on_screen(session, run);
    let typed = until(run.index().typed(), run.log().len()).last().copied().unwrap_or_default();
    let first = indexes.partition_point(|&log_index| log_index < typed);
    let first = first.max(indexes.len().saturating_sub(max_entries));
    let mut indexes = indexes[first..].to_vec();
    indexes.retain(|&log_index| {
        programs.iter().all(|&it| run.log()[log_index].source != EntrySource::Client(it))
    });
    build_screen(&session.page, run, &indexes, None)
}

/// The log indexes of the terminal's entries since the screen was last cleared.
fn on_screen<'a>(session: &Session, run: &'a Run) -> &'a [usize] {
    let log = run.log();
    let indexes = until(run.index().terminals(), log.len());
    let last_cleared = session.console.cleared_until.unwrap_or(EntryId(0));
    &indexes[indexes.partition_point(|&log_index| log[log_index].id <= last_cleared)..]
}

fn build_screen(page: &Page, run: &Run, indexes: &[usize], tips: Option<&Tips>) -> Screen {
    let log = run.log();
    let mut screen = Screen::default();
    let since = indexes.first().map(|&log_index| log[log_index].id);
    let replies = run.timeline().external_replies();
    let mut replies = replies.iter().skip_while(|reply| Some(reply.after) < since).peekable();
    let mut pending_tip = None;
    for &log_index in indexes {
        while let Some(reply) = replies.next_if(|reply| reply.after < log[log_index].id) {
            screen.show_answer(run, reply);
        }
        if typed_line(&log[log_index]).is_some() {
            let new_tip = tips.and_then(|it| it.for_entry(&log[log_index]));
            if let Some(previous) =
                std::mem::replace(&mut pending_tip, new_tip).filter(|_| !screen.is_line_open)
            {
                screen.end_pipe();
                screen.lines.push(tip_line(page, run, previous));
            }
        }
        screen.show(page, run, log_index);
    }
    replies.for_each(|reply| screen.show_answer(run, reply));
    screen.end_pipe();
    screen
}

/// The content of a terminal screen, built up entry by entry.
#[derive(Default)]
pub(super) struct Screen {
    pub(super) lines: Vec<ConsoleLine>,
    /// Whether the last line is unterminated, such as a question or continuing output.
    pub(super) is_line_open: bool,
    /// The colour that was set last. It applies until it is reset, even lines later.
    parser: AnsiParser,
    outside: OutsideRequests,
    /// The interactive client whose line or reply was shown last.
    foreground: Option<ClientId>,
    /// The index of the first line that is piped, and the filters that apply from there on.
    pub(super) pipe: Option<(usize, Vec<Filter>)>,
    /// Whether `clear` is ignored, as in a transcript.
    pub(super) ignores_clear: bool,
}

impl Screen {
    pub(super) fn show(&mut self, page: &Page, run: &Run, log_index: usize) {
        let entry = &run.log()[log_index];
        match &entry.kind {
            EntryKind::Action(Action::Type { line: typed, client }) => {
                self.end_pipe();
                self.foreground = Some(*client);
                let open_question =
                    self.lines.pop_if(|_| self.is_line_open).map(|question| question.text());
                let prompt = open_question.unwrap_or_else(|| run.prompt(entry).to_owned());
                self.typed(run, entry, prompt, typed);
            }
            EntryKind::Action(Action::Shell { line: typed, .. }) => {
                self.end_pipe();
                self.typed(run, entry, run.prompt(entry).to_owned(), &typed.replace('\u{3}', "^C"));
                self.reply(page, run, log_index);
            }
            EntryKind::Action(Action::OpenClient { argv, .. }) => {
                self.typed(run, entry, "$ ".to_owned(), &format!("redis-cli {}", argv.join(" ")));
            }
            EntryKind::Output(output) => {
                self.repeat_command(run, log_index);
                for part in output.parts() {
                    match part {
                        OutputPart::Text(text) => self.show_text(run, entry, &text),
                        OutputPart::Note(note) => {
                            self.lines.push(line(run, entry.at, note.localize(page.lang), "say"));
                            self.is_line_open = false;
                        }
                    }
                }
            }
            EntryKind::Action(Action::Bytes { client, bytes }) => {
                let to = run.dialed(*client).map(|to| to.to_string()).unwrap_or_default();
                for command in self.outside.feed(*client, bytes) {
                    self.typed(run, entry, format!("{to} #{}> ", client.0), &command);
                }
            }
            EntryKind::Action(_)
            | EntryKind::KeysAdded { .. }
            | EntryKind::Server(_)
            | EntryKind::Logged(_)
            | EntryKind::Container(_)
            | EntryKind::Reply(_)
            | EntryKind::NoReply(_)
            | EntryKind::Ended(_)
            | EntryKind::Load(_)
            | EntryKind::Write(_) => {}
        }
    }

    fn show_text(&mut self, run: &Run, entry: &Entry, text: &str) {
        // The escape sequence that `clear` prints.
        if text.contains("\u{1b}[2J") && !self.ignores_clear {
            self.lines.clear();
        }
        for piece in text.split_inclusive('\n') {
            for part in self.parser.read(piece) {
                self.print(run, entry, &part.text, part.style);
            }
        }
    }

    /// Repeats a command above its reply if the reply arrives after a line was typed into another terminal.
    fn repeat_command(&mut self, run: &Run, log_index: usize) {
        let (log, EntrySource::Client(client)) = (run.log(), run.log()[log_index].source) else {
            return;
        };
        if self.foreground == Some(client) {
            return;
        }
        let typed = until(run.index().typed(), log_index);
        let typed_entry =
            typed.iter().rev().map(|&at| &log[at]).find_map(|entry| match &entry.kind {
                EntryKind::Action(Action::Type { client: typed_to, line })
                    if *typed_to == client =>
                {
                    Some((entry, line))
                }
                _ => None,
            });
        let Some((typed_entry, line)) = typed_entry else { return };
        self.foreground = Some(client);
        if typed.last().is_some_and(|&last| log[last].id != typed_entry.id) {
            self.typed(run, &log[log_index], run.prompt(typed_entry).to_owned(), line);
        }
    }

    pub(super) fn typed(&mut self, run: &Run, entry: &Entry, prompt: String, typed: &str) {
        // A command of several lines has the shell's second prompt before the later ones.
        let prompts = std::iter::once(prompt).chain(std::iter::repeat("> ".to_owned()));
        let lines = typed.split('\n').zip(prompts);
        self.lines.extend(
            lines
                .map(|(typed, prompt)| ConsoleLine { prompt, ..line(run, entry.at, typed, "cmd") }),
        );
        self.is_line_open = false;
    }

    /// Shows the shell's reply to the line at `log_index`.
    fn reply(&mut self, page: &Page, run: &Run, log_index: usize) {
        let entry = &run.log()[log_index];
        let (lang, from) = (page.lang, self.lines.len());
        match run.reply(entry) {
            None => {}
            Some(ShellReply::Program(filters)) if filters.is_empty() => {}
            Some(ShellReply::Program(filters)) => {
                self.pipe = Some((self.lines.len(), filters.clone()));
            }
            Some(ShellReply::Text(text)) => {
                let lines = text.lines().map(|text| line(run, entry.at, text, class(text)));
                self.lines.extend(lines);
            }
            Some(ShellReply::Clear) if self.ignores_clear => {}
            Some(ShellReply::Clear) => self.lines.clear(),
            Some(ShellReply::Plan(plan)) => {
                self.lines.extend(container_progress::lines(page, run, log_index, plan))
            }
            Some(ShellReply::Logs(logs, filters)) => {
                self.lines.extend(shell_output::logs(run, log_index, logs, filters));
            }
            Some(reply @ (ShellReply::Help | ShellReply::Unknown(_) | ShellReply::NoDocker)) => {
                let description = shell_output::translated_lines(lang, run, reply).into_iter();
                self.lines.extend(description.map(|text| line(run, entry.at, text, "out")));
            }
        }
        let name_hint =
            container_names::names(lang, run, self.lines.get(from..).unwrap_or_default());
        self.lines.extend(name_hint.map(|text| line(run, entry.at, text, "say")));
    }

    pub(super) fn show_answer(&mut self, run: &Run, answer: &RecordedReply) {
        let reply = as_received(answer.reply.clone(), answer.protocol);
        let text = format(&reply, ReplyFormat::Standard, false);
        for text in String::from_utf8_lossy(&text).lines().take(MAX_LINES) {
            let prompt = format!("#{} ", answer.to.0);
            self.lines.push(ConsoleLine { prompt, ..line(run, answer.at, text, class(text)) });
        }
        self.is_line_open = false;
    }

    /// Prints a text of one colour.
    fn print(&mut self, run: &Run, entry: &Entry, text: &str, style: TextStyle) {
        for part in text.split_inclusive('\n') {
            if !self.is_line_open {
                let empty = line(run, entry.at, "", class(part));
                self.lines.push(ConsoleLine { time: String::new(), spans: Vec::new(), ..empty });
            }
            if let Some(last) = self.lines.last_mut() {
                push(&mut last.spans, part.trim_end_matches('\n'), style);
            }
            self.is_line_open = !part.ends_with('\n');
        }
    }

    /// Passes the lines that a program has printed so far through its pipe's filters.
    pub(super) fn end_pipe(&mut self) {
        let Some((from, filters)) = self.pipe.take() else { return };
        let Some(first) = self.lines.get(from).cloned() else { return };
        let texts = self.lines.drain(from..).map(|line| line.text()).collect();
        let filtered = filters.iter().fold(texts, |texts: Vec<String>, filter| filter.apply(texts));
        self.lines.extend(filtered.into_iter().map(|text| first.with_text(text)));
        self.is_line_open = false;
    }
}

/// The CSS class for a line of a program's output: `bad` for errors, otherwise `out`.
pub(super) fn class(text: &str) -> &'static str {
    const BAD: [&str; 6] =
        ["(error)", "Error:", "Could not connect", "[ERR]", "Error response", "no such service"];
    if BAD.iter().any(|start| text.starts_with(start)) { "bad" } else { "out" }
}
