//! Pins: the random outcomes that a transcript shows, such as node IDs and replica pairs, fixed so that a run
//! reproduces them.
//!
//! They are stored as an action, because a spec cannot describe servers that start later.
//!
//! Invariant: a pin only chooses among outcomes that real servers, `redis-cli` or Docker could have had.

pub mod server_name;

use crate::primitives::NodeId;
use serde::{Deserialize, Serialize};
use server_name::ServerName;
use std::net::Ipv4Addr;

/// The outcomes that a transcript fixes. Each list is in transcript order.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Pins {
    /// The ids of servers, and the resets and removals between them.
    pub ids: Vec<(ServerName, IdEvent)>,
    /// Each replica with its master, before or after a failover.
    pub pairs: Vec<(NodeId, NodeId)>,
    /// The nodes that become masters, in that order.
    pub masters: Vec<NodeId>,
    /// The arguments after `--cluster`, with the addresses of nodes in the order that breaks that command's ties.
    pub orders: Vec<(Vec<String>, Vec<String>)>,
    /// The addresses that Docker assigned.
    pub addresses: AddressPins,
    /// The author's machine.
    pub host: Option<ArticleHost>,
}

/// The addresses of containers in a transcript.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct AddressPins {
    /// An address in the first network that is created.
    pub network: Option<Ipv4Addr>,
    /// The addresses whose server is known.
    pub named: Vec<(ServerName, Ipv4Addr)>,
    /// The addresses of all cluster members, ascending.
    pub members: Vec<Ipv4Addr>,
}

/// The machine on which an article was written. The shell's special behaviour for articles applies only to runs that
/// have one, so that the output of stored runs does not change.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ArticleHost {
    /// Its address in the local network.
    pub address: Option<Ipv4Addr>,
    /// The port and process id of each server that the article lists.
    pub pids: Vec<(u16, u32)>,
}

/// An event in a transcript that concerns a server's node ID.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum IdEvent {
    /// It has this id.
    Shown(NodeId),
    /// It has this ID after files or containers were removed. It may have had other IDs in between that are not shown.
    ShownAfterRemoval(NodeId),
    /// `CLUSTER RESET HARD`.
    Reset,
    /// Its container is removed, which keeps the files in a volume.
    ContainerRemoved,
    /// Its `nodes.conf` is removed.
    FilesRemoved,
}

impl IdEvent {
    /// The id that is shown.
    pub fn id(self) -> Option<NodeId> {
        match self {
            Self::Shown(id) | Self::ShownAfterRemoval(id) => Some(id),
            Self::Reset | Self::ContainerRemoved | Self::FilesRemoved => None,
        }
    }
}
