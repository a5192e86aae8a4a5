//! A client that keeps writing to one shard.

use super::application::MAX_INTERVAL;
use super::spec::ContainerIx;
use crate::primitives::Millis;
use serde::{Deserialize, Serialize};

/// The parameters of the writing client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Writer {
    /// The hash tag of its list, which decides the shard.
    pub tag: String,
    /// The servers that it tries, in turn.
    pub nodes: Vec<ContainerIx>,
    /// The time from one write to the next, unless the reply takes longer.
    pub interval: Millis,
    /// A write counts as acknowledged once `WAIT` has confirmed this many replicas.
    pub wait: u32,
    /// The arguments of `AUTH`; empty if there is no password.
    pub credentials: Vec<String>,
}

impl Writer {
    /// Whether it has a server to write to, and pauses between its writes.
    pub(super) fn is_valid(&self) -> bool {
        (Millis(1)..=MAX_INTERVAL).contains(&self.interval) && !self.nodes.is_empty()
    }
}
