//! The log entry for one write of an application.

use slotlab_common::primitives::{Slot, Time};

/// One write of an application and its outcome.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Write {
    /// The write's sequence number, from 1, which is also the value written.
    pub sequence: u32,
    /// The key.
    pub key: String,
    /// The key's hash slot.
    pub slot: Slot,
    /// The time at which the application began the write.
    pub sent_at: Time,
    /// The outcome.
    pub outcome: WriteOutcome,
}

/// The outcome of a [`Write`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WriteOutcome {
    /// The write was acknowledged without a redirection.
    Acknowledged,
    /// The write was acknowledged after one or more redirections.
    Redirected {
        /// The number of `MOVED` replies.
        moved_redirects: u32,
        /// The number of `ASK` replies.
        ask_redirects: u32,
    },
    /// The write failed with this error reply or connection error, such as `CLUSTERDOWN ...`.
    Refused(String),
    /// No reply came, or `WAIT` did not confirm the write. It may have been applied.
    NoAnswer,
    /// The write was acknowledged and later lost. An earlier log entry reported its success.
    Lost,
}
