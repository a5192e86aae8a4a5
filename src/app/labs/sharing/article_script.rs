//! What an article wants to have happened before its reader comes: a script, a moment, a lesson.
//!
//! It is done once, as soon as the run is there. What does not work is said on the page, where its author sees it.

use crate::internal::duration;
use crate::say::{Lang, text};
use crate::teach::LessonLine;
use crate::words::Millis;

/// An address can ask for no more lines, and for no more virtual microseconds, than these.
const MAX_LINES: usize = 100;
const LONGEST_US: u64 = 600_000_000;
/// So long a line that is typed has for its answer, in virtual microseconds.
pub(crate) const ANSWER_US: u64 = 20_000;

/// How long before a failure its replay begins, in virtual microseconds.
pub(crate) const REPLAY_LEAD_IN_US: u64 = 2_000_000;
/// The value of the `at` option that asks for a replay instead of a time.
pub(crate) const REPLAY: &str = "replay";

/// The lines of a script, or why it is too long.
pub(crate) fn lines(script: &str, lang: Lang) -> Result<Vec<LessonLine>, String> {
    let lines = script.split([';', '\n']).map(str::trim).filter(|line| !line.is_empty());
    let lines: Vec<LessonLine> = lines.map(crate::teach::loose_line).collect();
    let waits = lines.iter().map(|line| if let LessonLine::Wait(span) = line { *span } else { 0 });
    if MAX_LINES < lines.len() || LONGEST_US < waits.fold(0, u64::saturating_add) {
        let args = [("lines", MAX_LINES.into()), ("seconds", (LONGEST_US / 1_000_000).into())];
        return Err(text(lang, "cue-too-long", &args));
    }
    Ok(lines)
}

/// A moment in seconds as microseconds, or why it is none.
pub(crate) fn moment(at: &str, lang: Lang) -> Result<u64, String> {
    let micros = duration::parse_micros(at, Some(Millis::from_s(1)));
    let Some(micros) = micros.filter(|it| *it <= LONGEST_US) else {
        let args = [("at", at.into()), ("seconds", (LONGEST_US / 1_000_000).into())];
        return Err(text(lang, "cue-moment", &args));
    };
    Ok(micros)
}
