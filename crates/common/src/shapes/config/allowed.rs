//! `enable-debug-command` and its like: who may use what is dangerous.
//!
//! In Redis: `allowProtectedAction`, `islocalClient` (networking.c).

use super::setting::ConfigValue;
use serde::{Deserialize, Serialize};
use std::net::IpAddr;

/// Which clients may run a protected command: the value of `enable-debug-command`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(from = "Written", into = "Written")]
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

/// As recordings have it: there was a time without `local`.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum Written {
    Plain(bool),
    Word(String),
}

impl From<Written> for Allowed {
    fn from(written: Written) -> Allowed {
        let mut allowed = Allowed::No;
        match written {
            Written::Plain(true) => allowed = Allowed::Yes,
            Written::Plain(false) => {}
            Written::Word(word) => allowed.write(&word),
        }
        allowed
    }
}

impl From<Allowed> for Written {
    fn from(allowed: Allowed) -> Written {
        match allowed {
            Allowed::No => Written::Plain(false),
            Allowed::Yes => Written::Plain(true),
            Allowed::Local => Written::Word(allowed.read()),
        }
    }
}
