//! How much a script may do, make and nest, so that none fills the memory or the stack.

use super::tape::{ShellFlow, ShellStop};

/// A script may do so much, in commands and in pieces of text.
pub(super) const MOST: u64 = 50_000;
/// A typed line may do this much more for each wait.
pub(super) const STEPS_PER_WAIT: u64 = 200;
/// A procedure may do this much between two waits.
pub(super) const PROCEDURE_STEPS_PER_WAIT: u64 = 4 * MOST;
/// A procedure may do this much in all.
pub(super) const MAX_PROCEDURE_STEPS: u64 = 100 * MOST;
/// The longest text that it can pay for. What multiplies a text stops when that is longer, and its bill ends the script.
pub(super) const LONGEST: usize = MOST as usize * 64;
/// So many commands, programs and tests may be open, of whatever kind: the page's stack is one megabyte.
pub(super) const MOST_OPEN: u32 = 150;
/// Nothing is padded to more letters.
pub(super) const WIDEST: usize = 1000;

/// Ends the script before a text of so many bytes is made that it could not pay for.
pub(super) fn afford(bytes: usize) -> ShellFlow<()> {
    if bytes < LONGEST { Ok(()) } else { Err(ShellStop::Spent) }
}
