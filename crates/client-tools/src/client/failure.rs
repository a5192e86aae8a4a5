//! The reasons why an attempt to run a command fails, and each client library's error messages for them.

use super::address::NodeAddress;
use slotlab_common::primitives::{Millis, Slot};

/// Why a try failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Failure {
    /// No connection, with the system's error message.
    Connect(String),
    ConnectTimeout,
    Closed,
    Reset,
    ReadTimeout(Millis),
    /// The call's own timeout, after the command was sent.
    CallTimeout(Millis),
    /// The call's own timeout, while the command was not sent.
    QueueTimeout(Millis),
    /// The node is disconnected, and commands are not queued.
    Offline,
    /// A reload removed the node from the slot map.
    Removed,
    /// The slot map has no master for the slot.
    Uncovered(Slot),
    /// A server's error reply.
    Reply(String),
}

/// A library's error messages, as templates for [`Messages::describe`].
#[derive(Clone, Copy, Debug)]
pub(super) struct Messages {
    pub(super) connect: &'static str,
    pub(super) connect_timeout: &'static str,
    pub(super) closed: &'static str,
    pub(super) reset: &'static str,
    pub(super) read_timeout: &'static str,
    pub(super) call_timeout: &'static str,
    pub(super) queue_timeout: &'static str,
    pub(super) offline: &'static str,
    pub(super) removed: &'static str,
    pub(super) uncovered: &'static str,
    pub(super) reply: &'static str,
    /// Error replies that have a message of their own, by error code.
    pub(super) replies: &'static [(&'static str, &'static str)],
    /// In this and the following templates, `{last}` is the message of the last failure.
    pub(super) no_retries: &'static str,
    pub(super) no_redirects: &'static str,
    pub(super) deadline: &'static str,
    /// The slot map could not be loaded. Without a message, the command goes to a seed node.
    pub(super) no_map: Option<&'static str>,
}

/// Linux's number and Node.js's code for each connection error.
const SYSTEM_ERRORS: [(&str, &str, &str); 4] = [
    ("Connection refused", "111", "ECONNREFUSED"),
    ("No route to host", "113", "EHOSTUNREACH"),
    ("Connection timed out", "110", "ETIMEDOUT"),
    ("Name or service not known", "-2", "ENOTFOUND"),
];

impl Messages {
    /// The messages of the operating system and the server.
    pub(super) const PLAIN: Messages = Messages {
        connect: "{error}",
        connect_timeout: "Connection timed out",
        closed: "Server closed the connection",
        reset: "Connection reset by peer",
        read_timeout: "Read timed out",
        call_timeout: "Command timed out",
        queue_timeout: "Command timed out",
        offline: "Not connected",
        removed: "Connection closed",
        uncovered: "No node serves slot {slot}",
        reply: "{error}",
        replies: &[],
        no_retries: "{last}",
        no_redirects: "{last}",
        deadline: "{last}",
        no_map: None,
    };

    #[inline(never)]
    pub(super) fn describe(&self, failure: &Failure, node: Option<&NodeAddress>) -> String {
        let text = match failure {
            Failure::Connect(error) => {
                let known = SYSTEM_ERRORS.into_iter().find(|(text, ..)| text == error);
                let (_, errno, code) = known.unwrap_or_default();
                let text = self.connect.replace("{errno}", errno).replace("{code}", code);
                text.replace("{error}", error).replace("{lowercase}", &error.to_ascii_lowercase())
            }
            Failure::ConnectTimeout => self.connect_timeout.into(),
            Failure::Closed => self.closed.into(),
            Failure::Reset => self.reset.into(),
            Failure::ReadTimeout(timeout) => with_timeout(self.read_timeout, *timeout),
            Failure::CallTimeout(timeout) => with_timeout(self.call_timeout, *timeout),
            Failure::QueueTimeout(timeout) => with_timeout(self.queue_timeout, *timeout),
            Failure::Offline => self.offline.into(),
            Failure::Removed => self.removed.into(),
            Failure::Uncovered(slot) => self.uncovered.replace("{slot}", &slot.to_string()),
            Failure::Reply(error) => {
                let (code, detail) = error.split_once(' ').unwrap_or((error, ""));
                return match self.replies.iter().find(|(known, _)| *known == code) {
                    Some((_, template)) => template.replace("{detail}", detail),
                    None => self.reply.replace("{error}", error),
                };
            }
        };
        let Some(node) = node else { return text };
        text.replace("{port}", &node.port().to_string()).replace("{host}", &node.host())
    }
}

fn with_timeout(template: &str, Millis(ms): Millis) -> String {
    let duration = match ms {
        _ if ms.is_multiple_of(60_000) => format!("{} minute(s)", ms / 60_000),
        _ if ms.is_multiple_of(1000) => format!("{} second(s)", ms / 1000),
        _ => format!("{ms} millisecond(s)"),
    };
    template.replace("{ms}", &ms.to_string()).replace("{duration}", &duration)
}
