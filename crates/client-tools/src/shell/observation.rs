//! Information about a running script beyond its output: its position, its errors, and the features that were not
//! simulated.

use crate::cli::OutputPart;

/// A place in a procedure's text.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Position {
    /// The line, from 1. Inside a function it is a line of that function.
    pub line: u32,
    /// The top-level line that called the function.
    pub caller: Option<u32>,
}

/// The state of a script when it last stopped. Redirections hide none of it.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Observation {
    /// Where it stopped.
    pub position: Position,
    /// Where it last wrote or removed a file.
    pub last_write: Position,
    /// Whether it tests the exit status of the program that it waits for.
    pub is_tested: bool,
    /// When `timeout` ends that program, in microseconds since the script began.
    pub deadline_us: Option<u64>,
    /// The first thing that it refused, skipped or only approximated.
    pub unsupported: Option<(Position, String)>,
    /// The untested errors of the shell's own programs since the stop before, by line.
    pub errors: Vec<(u32, OutputPart)>,
    /// Whether it tried to remove or move an RDB or AOF file, which the shell does not see.
    pub(crate) skipped_data_removal: bool,
    /// The first pattern for `rm`, `mv` or `find` that would match such a file, and its line.
    pub(crate) data_pattern: Option<(u32, String)>,
}
