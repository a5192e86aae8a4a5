//! Pins: the random outcomes that a transcript shows, such as node IDs and replica pairs, fixed so that a run
//! reproduces them.
//!
//! They are stored as an action, because a spec cannot describe servers that start later.
//!
//! Invariant: a pin only chooses among outcomes that real servers, `redis-cli` or Docker could have had.

mod addresses;
mod server_name;

pub use addresses::{AddressPins, default_pool};
pub use server_name::ServerName;

use crate::cli::pins::CreatePins;
pub use crate::cli::pins::OTHER_NODES;
use crate::model::Spec;
use crate::primitives::NodeId;
use serde::{Deserialize, Serialize};
use std::net::Ipv4Addr;
use std::sync::Arc;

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

/// The pins from a spec and a transcript that apply to a `redis-cli` with these arguments.
pub fn for_cli(spec: &Spec, transcript: Option<&Arc<Pins>>, argv: &[String]) -> CreatePins {
    let pins = CreatePins::of(spec);
    match transcript {
        Some(transcript) => pins.with_transcript(&transcript.pairs, order(transcript, argv)),
        None => pins,
    }
}

/// The node order of the most similar pinned command. Arguments can differ, because the shell expands them.
#[inline(never)]
fn order<'a>(pins: &'a Pins, argv: &[String]) -> &'a [String] {
    let subcommand = argv.iter().skip_while(|it| *it != "--cluster").nth(1);
    let distance = |words: &[String]| {
        words.iter().filter(|it| !argv.contains(it)).count()
            + argv.iter().filter(|it| !words.contains(it)).count()
    };
    let candidates = pins.orders.iter().filter(|(words, _)| words.first() == subcommand);
    candidates.min_by_key(|(words, _)| distance(words)).map_or(&[], |(_, order)| order)
}
