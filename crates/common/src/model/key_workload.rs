//! The parameters of the clients that add keys and send requests for them.

use super::spec::ContainerIx;
use serde::{Deserialize, Serialize};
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
    /// The set as one line, which `KeySet::from_line` reads.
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
    /// The set, cut to a length that fits into a sentence.
    pub fn short_text(&self) -> String {
        const MAX_CHARS: usize = 60;
        match self.keys.char_indices().nth(MAX_CHARS) {
            Some((end, _)) => format!("{}…", &self.keys[..end]),
            None => self.keys.clone(),
        }
    }
}
