//! Paste: from what somebody copied out of a terminal to the cluster that it tells of.
//!
//! [`read`] is total: whatever the text, it answers with what could be understood and with [`PasteNote`]s about the
//! rest. It takes `CLUSTER NODES`, `nodes.conf`, `CLUSTER SLOTS`, `CLUSTER SHARDS` (as a terminal, a pipe or JSON
//! shows them) and what `redis-cli --cluster check` and `create` print, of any version, with prompts, time stamps
//! and other lines between. [`lab::project`] makes a project of it that starts where the text stands.
//!
//! Text becomes words (`words`) or values (`values`), these a [`PastedView`] (`nodes`, `check`, `shards`, `slots`).
//! Absent: anything that runs; what cannot be known from a text is named in a note.

mod check;
mod conf;
mod homes;
pub mod lab;
mod nodes;
mod note;
mod quarrel;
mod shards;
mod slots;
mod summary;
mod values;
mod words;

pub use note::PasteNote;
pub use quarrel::quarrels;
pub use summary::Summary;
#[doc(hidden)]
pub use words::without_colours;

use crate::shapes::message::{Epoch, Flags};
use crate::shapes::topology::{Address, NodeLine, Topology};
use crate::words::{NodeId, SlotSet};

/// The most bytes that are read.
pub const LARGEST: usize = 5 << 20;
/// The most nodes of all views together that are kept.
const MOST_NODES: usize = 100_000;

/// What a text is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PasteSource {
    /// `CLUSTER NODES` or `nodes.conf`: all that a node knows.
    Nodes,
    /// `CLUSTER SHARDS`.
    Shards,
    /// `CLUSTER SLOTS`.
    Slots,
    /// What `redis-cli --cluster` prints of a cluster.
    Check,
}

/// A cluster as one node, or one command, sees it.
#[derive(Clone, PartialEq, Debug)]
pub struct PastedView {
    /// What was read.
    pub source: PasteSource,
    /// Its first line in the text, from 1.
    pub line: u32,
    /// Every node, as far as it is told.
    pub known: Topology,
    /// The cluster's epoch, if it is told.
    pub current_epoch: Option<Epoch>,
    /// The epoch of the node's last vote, if it is told.
    pub last_vote_epoch: Option<Epoch>,
}

impl PastedView {
    fn new(source: PasteSource, line: u32) -> PastedView {
        let known = Topology::default();
        PastedView { source, line, known, current_epoch: None, last_vote_epoch: None }
    }
    /// The node that tells, if it says so.
    pub fn teller(&self) -> Option<&NodeLine> {
        self.known.myself()
    }
    /// The highest epoch that is told.
    fn epoch(&self) -> Epoch {
        let highest = self.known.nodes.iter().map(|node| node.config_epoch).max();
        highest.max(self.current_epoch).unwrap_or_default()
    }
}

/// What a text tells.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Pasted {
    /// The cluster, once for each node that tells of it.
    pub views: Vec<PastedView>,
    /// What could not be read.
    pub notes: Vec<PasteNote>,
}

impl Pasted {
    /// The view that knows most: the one with the highest epoch, and of those the one with most nodes.
    pub fn best(&self) -> Option<&PastedView> {
        let rank = |view: &&PastedView| (view.epoch(), view.known.nodes.len());
        self.views.iter().rev().max_by_key(rank)
    }
    /// Further views of the same cluster.
    pub fn join(&mut self, other: Pasted) {
        self.views.extend(other.views);
        self.notes.extend(other.notes);
    }
}

/// Reads a text.
pub fn read(text: &str) -> Pasted {
    let mut notes = Vec::new();
    let end = (0..=text.len().min(LARGEST)).rev().find(|&end| text.is_char_boundary(end));
    let read = &text[..end.unwrap_or(0)];
    if read.len() < text.len() {
        let line = read.lines().count() as u32;
        notes.push(PasteNote::new(line, "paste-too-long", [("most", (LARGEST >> 20).to_string())]));
    }
    let text = words::without_colours(read);
    let found = nodes::read(&text, &mut notes);
    let found = if found.is_empty() { check::read(&text, &mut notes) } else { found };
    let found = if found.is_empty() {
        let values = values::of(&text);
        let shards = shards::read(&values);
        if shards.is_empty() { slots::read(&values) } else { shards }
    } else {
        found
    };
    Pasted { views: found, notes }
}

/// An address whose bus port nobody tells.
fn address(ip: &str, port: u16) -> Address {
    Address { ip: ip.to_owned(), port, bus_port: port.saturating_add(10_000), hostname: None }
}

/// A node of which no more is known.
fn plain(id: NodeId, address: Address, flags: Flags) -> NodeLine {
    NodeLine {
        id,
        address,
        flags,
        master: None,
        ping_sent: 0,
        pong_received: 0,
        config_epoch: Epoch(0),
        connected: true,
        slots: SlotSet::EMPTY,
        open: Vec::new(),
    }
}
