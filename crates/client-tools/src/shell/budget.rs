//! Limits on a script's work, output and nesting, so that no script can exhaust the memory or the stack.

use super::limit::Limit;
use crate::shell::replay_log::{ShellFlow, ShellStop};

/// A step is a command, a word or 64 bytes of text. A loop over all 16,384 slots gets 24 for each round.
pub(super) const MAX_STEPS: u64 = 400_000;
/// The steps of one text program or pattern.
pub(super) const MAX_WORK: u64 = 50_000;
pub(super) const TOO_MUCH_WORK: ShellStop = ShellStop::Exceeded(Limit::Work(MAX_WORK));
/// The additional steps that a typed line gets after each wait.
pub(super) const STEPS_PER_WAIT: u64 = 200;
/// The total step limit of a procedure. Between two waits, [`MAX_STEPS`] applies.
pub(super) const MAX_PROCEDURE_STEPS: u64 = 5_000_000;
/// A copy that replaces its original takes no more memory, so it is much cheaper than new text.
pub(super) const COPIED_BYTES_PER_STEP: usize = 16 << 10;
/// The longest text, in bytes.
pub(super) const MAX_TEXT_BYTES: usize = 3_200_000;
/// The most words of a brace expansion, and elements of an array that is filled by index.
const MAX_WORDS: usize = 100_000;
/// The limit on nested commands, programs and tests together. The page's stack is one megabyte.
pub(super) const MAX_NESTING: u32 = 150;
/// The maximum padding width in a text program, and the maximum size of a set of `tr`. More is not simulated.
pub(super) const MAX_PADDING: usize = 1000;
/// The most that `format!` accepts as a width or precision.
const MAX_COLUMNS: usize = 65_535;
/// The number of lines that `yes` prints. A pipe is filled before it is read, so `yes` must end, and no program prompts
/// more often than this.
pub(super) const YES_LINES: usize = 16;

/// Ends the script unless it is within the limit.
pub(super) fn check(is_within: bool, limit: Limit) -> ShellFlow<()> {
    if is_within { Ok(()) } else { Err(ShellStop::Exceeded(limit)) }
}

/// Ends the script if a text of this length is too long.
pub(super) fn check_bytes(bytes: usize) -> ShellFlow<()> {
    check(bytes <= MAX_TEXT_BYTES, Limit::Bytes(MAX_TEXT_BYTES))
}

pub(super) fn check_words(count: u64) -> ShellFlow<()> {
    check(count <= MAX_WORDS as u64, Limit::Words(MAX_WORDS))
}

pub(super) fn checked_width(width: usize) -> ShellFlow<usize> {
    check(width <= MAX_COLUMNS, Limit::Columns(MAX_COLUMNS)).map(|()| width)
}
