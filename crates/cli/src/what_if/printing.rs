//! Prints an analysis's output in order: first the result, and then the notes on the input that the result does not
//! already contain.

use super::args::{Format, WhatIfOptions};
use crate::notes::Note;
use crate::terminal;
use slotlab_client_tools::compose::Severity;
use slotlab_common::i18n::text;
use slotlab_what_if::analysis::output::columns::Layout;
use slotlab_what_if::analysis::output::headline::Headline;

/// The assumed height of a terminal. The default output fits in it, not counting its commands.
const SCREEN_LINES: usize = 24;

/// The kind of result that a text report shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ResultKind {
    Pass,
    Failure,
    /// Errors in the input, which are printed to standard error.
    InputErrors,
}

impl ResultKind {
    pub(super) const fn of(has_passed: bool) -> ResultKind {
        if has_passed { ResultKind::Pass } else { ResultKind::Failure }
    }
}

pub(super) fn layout(options: &WhatIfOptions) -> Layout {
    Layout { lang: options.lang, columns: terminal::columns(), is_verbose: options.verbose }
}

/// Whether the result is printed as text, and not only its headline.
pub(super) fn is_full_text(options: &WhatIfOptions) -> bool {
    options.format == Format::Text && !options.quiet
}

/// How many lines of the screen are left.
pub(super) fn lines_left() -> usize {
    SCREEN_LINES.saturating_sub(terminal::printed_lines())
}

/// Prints the text that `render` produces for the number of lines available. The notes are printed in full with
/// `--verbose`, or after a pass that leaves room for them. Otherwise only their number is printed.
pub(super) fn print_result(
    options: &WhatIfOptions,
    kind: ResultKind,
    render: impl Fn(usize) -> String,
) {
    let omitted_text =
        |count: usize| text(options.lang, "what-if-more.remarks", &[("count", count.into())]);
    let height = |text: &str| terminal::wrapped(text).lines().count();
    let mut notes = options.notes.take();
    notes.retain(|note| options.verbose || note.severity < Severity::Hint);
    let reserved = if notes.is_empty() {
        0
    } else {
        height(&format!("slotlab: {}", omitted_text(notes.len())))
    };
    let result_text = render(lines_left().saturating_sub(reserved));
    match kind {
        ResultKind::InputErrors => terminal::print_to_stderr(&result_text),
        ResultKind::Pass | ResultKind::Failure => terminal::print_verbatim(&result_text),
    }
    let mut omitted = 0;
    for note in not_yet_printed(notes, &result_text) {
        if options.verbose
            || kind == ResultKind::Pass && height(&note.line()) + reserved <= lines_left()
        {
            terminal::print_to_stderr(&note.line());
        } else {
            omitted += 1;
        }
    }
    if 0 < omitted {
        terminal::warn(&omitted_text(omitted));
    }
}

/// Prints the headline of `--quiet` or `--csv`, and the notes.
pub(super) fn print_headline(options: &WhatIfOptions, headline: &Headline) {
    let full_text = headline.to_text();
    match options.format {
        Format::Json => return,
        Format::Csv => terminal::log(terminal::wrapped(&full_text)),
        Format::Text | Format::Svg => terminal::print(&headline.title),
    }
    print_notes(options, &full_text);
}

/// Prints the notes that are still held back, except those that `printed`, the text printed so far, already contains.
pub(super) fn print_notes(options: &WhatIfOptions, printed: &str) {
    let has_hints = options.verbose || options.format != Format::Text;
    for note in not_yet_printed(options.notes.take(), printed) {
        let is_shown = match note.severity {
            Severity::Error => true,
            Severity::Warning => !options.quiet,
            Severity::Hint => has_hints && !options.quiet,
        };
        if is_shown {
            terminal::log(terminal::wrapped(&note.line()));
        }
    }
}

/// The notes whose text is not already in `printed`, the most severe first.
fn not_yet_printed(mut notes: Vec<Note>, printed: &str) -> Vec<Note> {
    let unwrapped = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let printed = unwrapped(printed);
    notes.retain(|note| !printed.contains(&unwrapped(&note.text)));
    notes.sort_by_key(|note| note.severity);
    notes
}
