//! The state that a `redis-cli` session keeps between its phases.

use super::args::{Options, ReplyFormat};
use super::connection::CliConnection;
use super::key_stats::KeyStats;
use bytes::Bytes;
use slotlab_common::primitives::Time;
use std::sync::Arc;

/// The settings of a session, which do not change while it runs.
#[derive(Clone, PartialEq, Debug)]
pub struct Setup {
    /// The command line.
    pub options: Options,
    /// How replies are written.
    pub format: ReplyFormat,
    /// Whether commands come from standard input, a terminal or not.
    pub interactive: bool,
    pub(super) stdin_tty: bool,
}

/// The next phase of a session.
#[derive(Clone, Debug)]
pub enum CliPhase {
    /// Connects, before anything else.
    Begin,
    /// Waits for a line.
    Prompt,
    /// Sends a command.
    Send(PendingCommand),
    /// Prints pushed messages until it is interrupted.
    Listen(PendingCommand),
    /// Finishes a command.
    Done {
        /// Whether it was carried out.
        ok: bool,
        /// When it was typed.
        typed_at: Time,
    },
}

/// The state of a session between two phases.
#[derive(Clone, Debug)]
pub struct SessionState {
    /// The command line and the terminal.
    pub setup: Arc<Setup>,
    /// The connection to the current node.
    pub connection: CliConnection,
    /// Whether SHUTDOWN was sent: a closed connection is then no error.
    pub shutdown_sent: bool,
    pub(super) phase: CliPhase,
    pub(super) bulk: Option<BulkProgress>,
}

/// The progress of `--scan`, `--pipe`, `--bigkeys` or `--hotkeys`.
#[derive(Clone, Debug)]
pub(super) enum BulkProgress {
    Scan { cursor: Bytes },
    Pipe { input: Bytes, replies: u64, errors: u64 },
    KeyStats(Arc<KeyStats>),
}

/// A command that is being run, with its remaining repetitions.
#[derive(Clone, PartialEq, Debug)]
pub struct PendingCommand {
    pub(super) words: Vec<Vec<u8>>,
    /// The total number of repetitions; negative means for ever. A redirection restarts the count.
    pub(super) repeat: i64,
    pub(super) remaining: i64,
    pub(super) typed_at: Time,
    pub(super) redirected: Option<Redirected>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Redirected {
    Moved,
    Ask,
}
