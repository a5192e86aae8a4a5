//! The order on the terminal: the answer, then the remarks on the input that it has not made itself.

use super::args::{Format, WhatIfOptions};
use crate::notes::Note;
use crate::terminal;
use slotlab::compose::Severity;
use slotlab::internal::report::Layout;
use slotlab::say::text;

/// The height of a terminal, which the output of a pass does not exceed.
const SCREEN_LINES: usize = 24;

pub(super) fn layout(options: &WhatIfOptions) -> Layout {
    Layout { lang: options.lang, columns: terminal::columns(), is_verbose: options.verbose }
}

/// Whether the result is printed as text, and not only its headline.
pub(super) fn is_full_text(options: &WhatIfOptions) -> bool {
    options.format == Format::Text && !options.quiet
}

/// Prints the text that `within` makes for a number of lines, and the remarks for which there is room.
pub(super) fn answer(options: &WhatIfOptions, within: impl Fn(usize) -> String) {
    let rest =
        |count: usize| text(options.lang, "what-if-more.remarks", &[("count", count.into())]);
    let height = |text: &str| terminal::wrapped(text).lines().count();
    let mut notes = options.notes.take();
    notes.retain(|note| options.verbose || note.severity < Severity::Hint);
    let reserved =
        if notes.is_empty() { 0 } else { height(&format!("slotlab: {}", rest(notes.len()))) };
    let mut room = SCREEN_LINES.saturating_sub(terminal::warned_lines() + reserved);
    let answer = within(room);
    terminal::print_verbatim(&answer);
    let is_short = answer.lines().count() <= room;
    room = room.saturating_sub(answer.lines().count());
    let mut omitted = 0;
    for note in unsaid(notes, &answer) {
        let lines = height(&note.line());
        // An error in the input may be why the cluster fails.
        if options.verbose || lines <= room || !is_short && note.severity == Severity::Error {
            room = room.saturating_sub(lines);
            eprint!("{}", terminal::wrapped(&note.line()));
        } else {
            omitted += 1;
        }
    }
    if 0 < omitted {
        terminal::warn(&rest(omitted));
    }
}

/// Prints the headline of `--quiet` or `--csv`, and the remarks.
pub(super) fn headline(options: &WhatIfOptions, headline: &str) {
    match options.format {
        Format::Json => return,
        Format::Csv => eprint!("{}", terminal::wrapped(headline)),
        Format::Text | Format::Svg => terminal::print(headline),
    }
    remarks(options, headline);
}

/// Prints the remarks that are still held back, except those in the text that was `said`.
pub(super) fn remarks(options: &WhatIfOptions, said: &str) {
    let has_hints = options.verbose || options.format != Format::Text;
    for note in unsaid(options.notes.take(), said) {
        if has_hints || note.severity < Severity::Hint {
            eprint!("{}", terminal::wrapped(&note.line()));
        }
    }
}

/// The most severe first.
fn unsaid(mut notes: Vec<Note>, said: &str) -> Vec<Note> {
    let unwrapped = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let said = unwrapped(said);
    notes.retain(|note| !said.contains(&unwrapped(&note.text)));
    notes.sort_by_key(|note| note.severity);
    notes
}
