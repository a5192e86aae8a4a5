//! Formats a run as text for a bug report or an email: the typed commands and their replies, the actions of buttons,
//! and the resulting events.
//!
//! It combines the terminal and the log from the start of the run to the cursor, and ignores `clear`. The text is in a
//! fenced code block, so that Markdown renderers leave it unchanged.

use super::line;
use super::terminal_tab::Screen;
use crate::simulation::narration::view::log_sentence;
use crate::simulation::run::Run;
use crate::simulation::run::log_importance::{Importance, importance};
use crate::simulation::run::log_index::until;
use slotlab_client_tools::cli::OutputPart;
use slotlab_client_tools::cli::args::ReplyFormat;
use slotlab_client_tools::cli::format::format;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::{Reply, Time};
use slotlab_engine::sim::{Action, ClientId, Entry, EntryKind, EntrySource};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::console::ConsoleLine;
use std::collections::BTreeSet;
use std::fmt::Write;

/// The maximum number of piped input lines that are shown for a program.
const MAX_PIPED: usize = 20;
/// The prefix of Slotlab's own sentences, which distinguishes them from replies.
const NOTE_PREFIX: &str = "· ";

/// The transcript of the run up to the cursor.
pub fn transcript(lang: Lang, run: &Run) -> String {
    let mut writer = TranscriptWriter::default();
    writer.screen.ignores_clear = true;
    let page = Page { lang, ..Page::default() };
    let log = run.log();
    let mut terminals = until(run.index().terminals(), log.len()).iter().peekable();
    let mut answers = run.timeline().external_replies().iter().peekable();
    for (log_index, entry) in log.iter().enumerate() {
        while let Some(answer) = answers.next_if(|answer| answer.after < entry.id) {
            writer.screen.show_answer(run, answer);
        }
        match terminals.next_if(|it| **it == log_index) {
            Some(_) => writer.screen.show(&page, run, log_index),
            None => writer.add_untyped_commands(lang, run, entry),
        }
        writer.note(lang, run, entry);
    }
    answers.for_each(|answer| writer.screen.show_answer(run, answer));
    writer.screen.end_pipe();
    writer.screen.lines.append(&mut writer.notes);
    let versions: Vec<String> =
        run.world().spec().profiles().iter().map(ToString::to_string).collect();
    let title = text(
        lang,
        "transcript-title",
        &[("count", run.shown_servers().len().into()), ("version", versions.join(", ").into())],
    );
    let body = if writer.screen.lines.is_empty() {
        word(lang, "transcript-none") + "\n"
    } else {
        fenced(&writer.screen.lines)
    };
    format!("{title}\n\n{body}")
}

/// The state of a transcript while it is written, entry by entry.
#[derive(Default)]
struct TranscriptWriter {
    screen: Screen,
    /// The time of the last typed shell line. Actions at that time result from it.
    last_typed_at: Option<Time>,
    /// The clients seen so far; `button_clients` has those among them that a button started.
    known_clients: BTreeSet<ClientId>,
    button_clients: BTreeSet<ClientId>,
    /// Whether the next new client was started by a button.
    expects_button_client: bool,
    /// Event sentences that are held back while a program is in the middle of a line.
    notes: Vec<ConsoleLine>,
}

impl TranscriptWriter {
    /// Adds what the terminal does not show: commands that were not typed, and their replies.
    fn add_untyped_commands(&mut self, lang: Lang, run: &Run, entry: &Entry) {
        if let EntrySource::Client(client) = entry.source
            && self.known_clients.insert(client)
            && std::mem::take(&mut self.expects_button_client)
        {
            self.button_clients.insert(client);
        }
        let mut add_lines = |text: &str, class| {
            let lines = text.lines().map(|text| line(run, entry.at, text, class));
            self.screen.lines.extend(lines);
        };
        match (&entry.kind, entry.source) {
            (EntryKind::Action(Action::Script { line, .. }), _)
                if self.last_typed_at != Some(entry.at) =>
            {
                self.expects_button_client = true;
                add_lines(&format!("$ {line}"), "cmd");
            }
            (EntryKind::Action(Action::RunJob { argv, stdin, .. }), _)
                if self.last_typed_at != Some(entry.at) =>
            {
                self.expects_button_client = true;
                add_lines(&piped(argv, stdin.as_deref()), "cmd");
            }
            (EntryKind::Action(Action::Command { node, argv }), _) => {
                add_lines(&format!("{}> {}", run.name_of(*node), argv.join(" ")), "cmd");
            }
            (EntryKind::Output(output), EntrySource::Client(client))
                if self.button_clients.contains(&client) =>
            {
                for part in output.parts() {
                    match part {
                        OutputPart::Text(text) => add_lines(&text, "out"),
                        OutputPart::Note(note) => add_lines(&note.localize(lang), "say"),
                    }
                }
            }
            (EntryKind::Reply(reply), _) => add_lines(&format_reply(reply), "out"),
            (EntryKind::NoReply(why), _) => add_lines(why, "out"),
            (EntryKind::Ended(_), EntrySource::Client(client))
                if run.index().exit_code(client, run.log().len()).is_some() =>
            {
                self.screen.end_pipe();
            }
            // `Screen::show` prints what was typed, and `note` the important events.
            (EntryKind::Action(_) | EntryKind::Output(_) | EntryKind::Ended(_), _)
            | (EntryKind::KeysAdded { .. } | EntryKind::Server(_) | EntryKind::Container(_), _)
            | (EntryKind::Logged(_) | EntryKind::Load(_) | EntryKind::Write(_), _) => {}
        }
    }

    /// Adds a sentence for an important event, at a point where it breaks no line.
    fn note(&mut self, lang: Lang, run: &Run, entry: &Entry) {
        let is_from_typed_line = match &entry.kind {
            EntryKind::Action(Action::Shell { .. }) => {
                self.last_typed_at = Some(entry.at);
                true
            }
            EntryKind::Action(_) => self.last_typed_at == Some(entry.at),
            _ => false,
        };
        let is_important = Importance::Major <= importance(entry) && !is_from_typed_line;
        if let Some(description) =
            is_important.then(|| log_sentence::of(lang, run, entry)).flatten()
        {
            self.notes.push(ConsoleLine {
                prompt: NOTE_PREFIX.into(),
                ..line(run, entry.at, description, "say")
            });
        }
        if !self.screen.is_line_open && self.screen.pipe.is_none() {
            self.screen.lines.append(&mut self.notes);
        }
    }
}

fn format_reply(reply: &Reply) -> String {
    String::from_utf8_lossy(&format(reply, ReplyFormat::Standard, false)).into_owned()
}

/// Formats a `redis-cli` call as it would be typed, with its piped input as a here-document.
fn piped(argv: &[String], stdin: Option<&str>) -> String {
    let mut typed = format!("$ redis-cli {}", argv.join(" "));
    let Some(stdin) = stdin else { return typed };
    typed += " <<END";
    for line in stdin.lines().take(MAX_PIPED) {
        let _infallible = write!(typed, "\n{line}");
    }
    let more = stdin.lines().count().saturating_sub(MAX_PIPED);
    if more != 0 {
        let _infallible = write!(typed, "\n… {more}");
    }
    typed + "\nEND"
}

/// Formats lines with their timestamps in a code fence that is longer than any run of backticks in them.
fn fenced(lines: &[ConsoleLine]) -> String {
    let width = lines.iter().map(|line| line.time.len()).max().unwrap_or_default();
    let (mut text, mut previous_time) = (String::new(), "");
    for line in lines {
        let time = if line.time == previous_time { "" } else { line.time.as_str() };
        if !line.time.is_empty() {
            previous_time = &line.time;
        }
        let row = format!("{time:>width$}  {}{}", line.prompt, line.text());
        text += row.trim_end();
        text.push('\n');
    }
    let max_backticks = text.split(|letter| letter != '`').map(str::len).max().unwrap_or_default();
    let fence = "`".repeat(3.max(max_backticks + 1));
    format!("{fence}text\n{text}{fence}\n")
}
