//! What the engine needs to start a node with pins. No part of the API.

use crate::context::io::Outbox;
use crate::shapes::Config;
use crate::words::{Rng, Time};
use crate::{Cluster, FoundConf};

pub use crate::pins::{Identity, NodePins};

/// As [`Cluster::boot`], with pins.
pub fn boot(
    now: Time,
    config: &Config,
    nodes_conf: Option<&str>,
    read: Option<FoundConf>,
    identity: Identity,
    rng: &mut Rng,
    out: &mut Outbox,
) -> Cluster {
    Cluster::boot_as(now, config, nodes_conf, read, identity, rng, out)
}
