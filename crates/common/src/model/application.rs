//! An application that writes through a client library, as plain data.
//!
//! Absent: the libraries themselves. `client::ClientConfig` gives a [`ClientChoice`] its behaviour.

use super::bulk_limits::MAX_KEY_BYTES;
use super::spec::ContainerIx;
use super::workload::Application;
use crate::primitives::{Millis, Seed};
use serde::{Deserialize, Serialize};

/// The longest pause between two writes.
pub(super) const MAX_INTERVAL: Millis = Millis::from_s(3600);
/// The maximum number of addresses that a client is given.
pub const MAX_SEEDS: usize = 1000;

/// The client through which an application writes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ClientChoice {
    /// Slotlab's own client.
    BuiltIn {
        /// The timeout for connecting, and for each reply.
        timeout: Millis,
    },
    /// A library's preset and options, as the user writes them: `lettuce:6.8 RedisURI.timeout=1s`.
    Library(String),
}

/// What an application writes. The value of a write is its sequence number, from 1.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum WorkloadKind {
    /// `RPUSH` to several lists in turn.
    Lists {
        /// The number of lists.
        keys: u32,
        /// The seed that picks the first list.
        seed: Seed,
    },
    /// `RPUSH` to this key.
    Push(String),
    /// `SET` of this key.
    Set(String),
    /// `INCR` of this key.
    Incr(String),
}

impl WorkloadKind {
    /// The key, if there is only one.
    pub fn key(&self) -> Option<&str> {
        match self {
            WorkloadKind::Lists { .. } => None,
            WorkloadKind::Push(key) | WorkloadKind::Set(key) | WorkloadKind::Incr(key) => Some(key),
        }
    }
}

/// An application that makes one call at a time, and never repeats a failed call itself.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ApplicationSpec {
    /// The client library and its options.
    pub client: ClientChoice,
    /// The servers whose addresses it is given. A client without cluster support uses the first.
    pub seeds: Vec<ContainerIx>,
    /// What it writes.
    pub workload: WorkloadKind,
    /// The number of calls after which it stays idle; `None` to keep writing.
    pub count: Option<u32>,
    /// The pause after each call, from 1 ms to one hour.
    pub interval: Millis,
    /// A write counts as acknowledged once `WAIT` has confirmed this many replicas.
    pub wait: u32,
    /// The arguments of `AUTH`; empty if there is no password.
    pub credentials: Vec<String>,
}

impl ApplicationSpec {
    /// An application that keeps writing to 12 lists, with a pause of 250 ms.
    pub fn new(client: impl Into<ClientChoice>, seeds: Vec<ContainerIx>) -> ApplicationSpec {
        let defaults = ApplicationSpec::built_in(&Application::default(), seeds);
        ApplicationSpec { client: client.into(), ..defaults }
    }

    /// An application that keeps writing to lists with Slotlab's own client.
    pub fn built_in(application: &Application, seeds: Vec<ContainerIx>) -> ApplicationSpec {
        ApplicationSpec {
            client: ClientChoice::BuiltIn { timeout: application.timeout },
            seeds,
            workload: WorkloadKind::Lists { keys: application.keys, seed: application.seed },
            count: None,
            interval: application.interval,
            wait: 0,
            credentials: Vec::new(),
        }
    }

    /// The argument from which [`ApplicationSpec::built_in`] makes this application, if there is one.
    pub(super) fn as_built_in(&self) -> Option<Application> {
        let WorkloadKind::Lists { keys, seed } = self.workload else { return None };
        let ClientChoice::BuiltIn { timeout } = self.client else { return None };
        let is_plain = self.count.is_none() && self.wait == 0 && self.credentials.is_empty();
        is_plain.then_some(Application { interval: self.interval, keys, timeout, seed })
    }

    /// Fails if a number is outside its limits.
    pub(super) fn check(&self) -> Result<(), String> {
        if !(Millis(1)..=MAX_INTERVAL).contains(&self.interval) {
            Err(format!("the interval must be from 1 ms to {MAX_INTERVAL}"))
        } else if !(1..=MAX_SEEDS).contains(&self.seeds.len()) {
            Err(format!("an application has 1 to {MAX_SEEDS} seed nodes"))
        } else if matches!(self.workload, WorkloadKind::Lists { keys: 0, .. }) {
            Err("a workload has at least one list".into())
        } else if self.workload.key().is_some_and(|key| MAX_KEY_BYTES < key.len()) {
            Err(format!("the key has more than {MAX_KEY_BYTES} bytes"))
        } else {
            Ok(())
        }
    }
}
