//! The value of `enable-debug-command` and similar directives, which decide which clients may run a protected command.
//!
//! In Redis: `allowProtectedAction`, `islocalClient` (networking.c).

use super::setting::ConfigValue;
use serde::{Deserialize, Serialize};
use std::net::IpAddr;

/// Which clients may run a protected command: the value of `enable-debug-command`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(from = "SerializedAllowed", into = "SerializedAllowed")]
pub enum Allowed {
    /// No client.
    #[default]
    No,
    /// Every client.
    Yes,
    /// Clients that connect from 127.0.0.1 or `::1`.
    Local,
}

impl Allowed {
    /// Whether a client that connects from `peer` is allowed.
    pub fn includes(self, peer: IpAddr) -> bool {
        match self {
            Allowed::No => false,
            Allowed::Yes => true,
            Allowed::Local => ["127.0.0.1", "::1"].contains(&peer.to_string().as_str()),
        }
    }
}

impl ConfigValue for Allowed {
    fn read(&self) -> String {
        match self {
            Allowed::No => "no",
            Allowed::Yes => "yes",
            Allowed::Local => "local",
        }
        .into()
    }
    fn write(&mut self, text: &str) {
        *self = match text {
            "yes" => Allowed::Yes,
            "local" => Allowed::Local,
            _ => Allowed::No,
        };
    }
}

/// The serialized form: a boolean for `yes` and `no`, as in older recordings, or the word `local`.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum SerializedAllowed {
    Plain(bool),
    Word(String),
}

impl From<SerializedAllowed> for Allowed {
    fn from(written: SerializedAllowed) -> Allowed {
        let mut allowed = Allowed::No;
        match written {
            SerializedAllowed::Plain(true) => allowed = Allowed::Yes,
            SerializedAllowed::Plain(false) => {}
            SerializedAllowed::Word(word) => allowed.write(&word),
        }
        allowed
    }
}

impl From<Allowed> for SerializedAllowed {
    fn from(allowed: Allowed) -> SerializedAllowed {
        match allowed {
            Allowed::No => SerializedAllowed::Plain(false),
            Allowed::Yes => SerializedAllowed::Plain(true),
            Allowed::Local => SerializedAllowed::Word(allowed.read()),
        }
    }
}
