//! The actions that add keys and set the traffic. They are stored as jobs, with their parameters as JSON.

use crate::client::spec::MAX_SEEDS;
use crate::key_set::{
    KeySet, KeySetErrorKind, MAX_BULK_BYTES, MAX_BULK_KEYS, MAX_KEY_BYTES, display_name,
};
use crate::model::ContainerIx;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::net::{Ipv4Addr, SocketAddrV4};

/// How a workload connects to the servers.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Access {
    /// The servers whose addresses it is given.
    pub seeds: Vec<ContainerIx>,
    /// The arguments of `AUTH`; empty if there is no password.
    pub credentials: Vec<String>,
    /// Without cluster mode, every request goes to the first seed.
    pub is_cluster: bool,
}

/// Writes each key of a set that does not exist yet.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct AddKeys {
    /// The set as one line. It is an argument of its own, so that decoding an action never parses a long list.
    #[serde(skip)]
    pub keys: String,
    /// The number of keys.
    pub count: u32,
    /// How it connects.
    pub access: Access,
}

/// Starts, replaces or stops the traffic.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SetTraffic {
    /// `None` stops it.
    pub traffic: Option<Traffic>,
    /// How it connects.
    pub access: Access,
}

/// Requests for the keys that exist.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Traffic {
    /// The key that gets half of all requests. The others are spread evenly.
    pub hot_key: Option<Vec<u8>>,
    /// Whether reads go to all nodes of a shard in turn.
    pub reads_from_replicas: bool,
}

impl Access {
    pub(crate) fn check(&self) -> Result<(), String> {
        if MAX_SEEDS < self.seeds.len() {
            return Err(format!("a workload has at most {MAX_SEEDS} seed nodes"));
        }
        Ok(())
    }

    /// The options with which redis-cli connects in the same way, to the seed at this address.
    pub fn cli_options(&self, address: SocketAddrV4) -> Vec<String> {
        let (host, port) = (address.ip().to_string(), address.port().to_string());
        let mut options = Vec::from_iter(self.is_cluster.then_some("-c"));
        if *address.ip() != Ipv4Addr::LOCALHOST {
            options.extend(["-h", &host]);
        }
        options.extend(["-p", &port]);
        if let [user, _] = &self.credentials[..] {
            options.extend(["--user", user]);
        }
        if let Some(password) = self.credentials.last() {
            options.extend(["--no-auth-warning", "-a", password]);
        }
        options.into_iter().map(str::to_owned).collect()
    }
}

impl AddKeys {
    /// Its keys, or what is wrong with them.
    pub fn key_set(&self) -> Result<KeySet, String> {
        match KeySet::from_line(&self.keys) {
            Ok(keys) if keys.count() == self.count => Ok(keys),
            Ok(keys) => Err(format!("the key set has {} keys, not {}", keys.count(), self.count)),
            Err(error) => Err(format!("key set, column {}: {}", error.column, cause(error.kind))),
        }
    }

    /// The set, cut to a length that fits into a sentence.
    pub fn short_text(&self) -> String {
        const MAX_CHARS: usize = 60;
        match self.keys.char_indices().nth(MAX_CHARS) {
            Some((end, _)) => format!("{}…", &self.keys[..end]),
            None => self.keys.clone(),
        }
    }
}

fn cause(kind: KeySetErrorKind) -> String {
    match kind {
        KeySetErrorKind::Empty => "there is no key".into(),
        KeySetErrorKind::UnbalancedQuote => "a quoted name must end with its quote".into(),
        KeySetErrorKind::IncompleteRange => "a range needs a number on each side".into(),
        KeySetErrorKind::ReversedRange => "a range must begin with the smaller number".into(),
        KeySetErrorKind::SeveralRanges => "a pattern has only one range".into(),
        KeySetErrorKind::NumberTooLarge => "a number is too large".into(),
        KeySetErrorKind::NameTooLong => format!("a name has at most {MAX_KEY_BYTES} bytes"),
        KeySetErrorKind::TooManyKeys => format!("a set has at most {MAX_BULK_KEYS} keys"),
        KeySetErrorKind::TooManyBytes => format!("the names have at most {MAX_BULK_BYTES} bytes"),
    }
}

impl SetTraffic {
    pub(crate) fn check(&self) -> Result<(), String> {
        let hot_key = self.traffic.as_ref().and_then(|it| it.hot_key.as_ref());
        if hot_key.is_some_and(|key| MAX_KEY_BYTES < key.len()) {
            return Err(format!("a hot key has at most {MAX_KEY_BYTES} bytes"));
        }
        self.access.check()
    }
}

impl fmt::Display for SetTraffic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(traffic) = &self.traffic else { return f.write_str("traffic off") };
        match &traffic.hot_key {
            Some(key) => write!(f, "traffic with the hot key {}", display_name(key))?,
            None => f.write_str("even traffic")?,
        }
        f.write_str(if traffic.reads_from_replicas { ", reading from replicas" } else { "" })
    }
}
