//! Prints an analysis's output in order: first the result, and then the remarks on the input that the result does not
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

/// Prints the text that `within` produces for the number of lines available. The remarks are printed in full with
/// `--verbose`, or after a pass that leaves room for them. Otherwise only their number is printed.
pub(super) fn print_result(
    options: &WhatIfOptions,
    kind: ResultKind,
    within: impl Fn(usize) -> String,
) {
    let rest =
        |count: usize| text(options.lang, "what-if-more.remarks", &[("count", count.into())]);
    let height = |text: &str| terminal::wrapped(text).lines().count();
    let mut notes = options.notes.take();
    notes.retain(|note| options.verbose || note.severity < Severity::Hint);
    let reserved =
        if notes.is_empty() { 0 } else { height(&format!("slotlab: {}", rest(notes.len()))) };
    let answer = within(lines_left().saturating_sub(reserved));
    match kind {
        ResultKind::InputErrors => terminal::print_to_stderr(&answer),
        ResultKind::Pass | ResultKind::Failure => terminal::print_verbatim(&answer),
    }
    let mut omitted = 0;
    for note in not_yet_printed(notes, &answer) {
        if options.verbose
            || kind == ResultKind::Pass && height(&note.line()) + reserved <= lines_left()
        {
            terminal::print_to_stderr(&note.line());
        } else {
            omitted += 1;
        }
    }
    if 0 < omitted {
        terminal::warn(&rest(omitted));
    }
}

/// Prints the headline of `--quiet` or `--csv`, and the remarks.
pub(super) fn print_headline(options: &WhatIfOptions, headline: &Headline) {
    let all = headline.to_text();
    match options.format {
        Format::Json => return,
        Format::Csv => terminal::log(terminal::wrapped(&all)),
        Format::Text | Format::Svg => terminal::print(&headline.title),
    }
    print_notes(options, &all);
}

/// Prints the remarks that are still held back, except those that `said`, the text printed so far, already contains.
pub(super) fn print_notes(options: &WhatIfOptions, said: &str) {
    let has_hints = options.verbose || options.format != Format::Text;
    for note in not_yet_printed(options.notes.take(), said) {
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

/// The notes whose text is not already in `said`, the most severe first.
fn not_yet_printed(mut notes: Vec<Note>, said: &str) -> Vec<Note> {
    let unwrapped = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let said = unwrapped(said);
    notes.retain(|note| !said.contains(&unwrapped(&note.text)));
    notes.sort_by_key(|note| note.severity);
    notes
}
