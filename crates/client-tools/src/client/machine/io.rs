//! The inputs and outputs of the client state machine.

use crate::cli::io::LinkId;
use crate::client::address::NodeAddress;
use slotlab_common::primitives::{Argv, Millis, Reply, Time};

/// A call, numbered by its client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct CallId(pub(super) u32);

/// An event that a client reacts to.
#[derive(Clone, Debug)]
pub enum ClientInput {
    /// A connection is open.
    Connected(LinkId),
    /// A connection could not be opened, with the system's error message.
    ConnectFailed(LinkId, String),
    /// A reply arrived.
    Reply(LinkId, Reply),
    /// The server closed a connection.
    Closed(LinkId),
    /// A connection was reset.
    Reset(LinkId),
    /// The timer with this number is due.
    Timer(u32),
}

/// An output of the client: a network or timer request, or an event for the history.
#[derive(Clone, Debug)]
pub enum ClientEffect {
    /// Opens a connection. A number is used again only after its connection has ended.
    Connect(LinkId, NodeAddress),
    /// Sends a command.
    Send(LinkId, Argv, SendPurpose),
    /// Closes a connection, which may have ended already.
    Close(LinkId),
    /// Starts the timer with this number, which is never 0. Timers need not be cancelled.
    Timer(u32, Millis),
    /// The address that was looked up for a call's first try.
    Routed(CallId, NodeAddress),
    /// A try failed before its command reached the network.
    NotSent {
        /// The call.
        call: CallId,
        /// The node.
        address: NodeAddress,
        /// When the client began to connect.
        since: Time,
        /// The connection error; `None` if it wrote to a connection that was closed.
        error: Option<String>,
    },
}

/// Why a command is sent.
#[derive(Clone, Copy, Debug)]
pub enum SendPurpose {
    /// It is a try of a call.
    Call(CallId),
    /// It is an `ASKING` or `WAIT` that accompanies a call.
    Auxiliary,
    /// A handshake, or loading the slot map.
    Internal,
}

/// How a call ended for its caller.
#[derive(Clone, Debug)]
pub(crate) enum CallResult {
    Ok {
        reply: Reply,
        moved_redirects: u32,
        ask_redirects: u32,
    },
    /// The command was not applied.
    Rejected(String),
    /// The command may have been applied. There is no error if `WAIT` found too few replicas.
    Unknown(Option<String>),
}

/// Counts of a client's redirections, retries and connection failures.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct RetryStats {
    /// The number of `MOVED` replies.
    pub moved_redirects: u32,
    /// The number of `ASK` replies.
    pub ask_redirects: u32,
    /// The number of temporary errors, such as `TRYAGAIN`, `CLUSTERDOWN` and `LOADING`.
    pub temporary_errors: u32,
    /// The number of connections that were refused or closed.
    pub connection_errors: u32,
}
