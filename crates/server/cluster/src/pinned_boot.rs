//! Lets the engine start a node with pins, which are fixed outcomes for its random choices.

use crate::context::io::Outbox;
use crate::model::Config;
use crate::primitives::{Rng, Time};
use crate::{Cluster, FoundConf};

pub use crate::pins::{Identity, NodePins};

/// Like [`Cluster::boot`], but `identity` can fix the node's ID and other random choices.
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
