//! A line between nodes: how it is drawn, and what it does to packets.

use crate::shapes::action::Verdict;
use crate::shapes::spec::ContainerIx;
use serde::{Deserialize, Serialize};

/// What the learner does with lines.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum PartitionMsg {
    /// Begin one, or leave it.
    Draw,
    /// The same with a key: whoever draws so goes on from a node.
    Key,
    /// Put a node behind it, or take it back.
    Mark(ContainerIx),
    /// The same with a whole shard, by one of its nodes.
    Shard(ContainerIx),
    /// The same with the master that answers for a slot.
    Slot(u16),
    /// These are behind it: it was drawn around them.
    Around(Vec<ContainerIx>),
    /// From whom it parts two nodes; of the line that is there, if none is being drawn.
    Scope(Scope),
    /// Which ways it stops, likewise.
    Way(CutDirection),
    /// Sets the effect on packets of the line being drawn, or else of the existing one.
    Harm(PartitionEffect),
    /// Finishes the line and applies the partition.
    Cut,
    /// Take it away.
    Heal,
    /// Take it away and draw it anew, with the same nodes behind it.
    Move,
}

/// From whom a line parts those behind it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Scope {
    /// From everybody else.
    #[default]
    Others,
    /// Two servers from each other, and from nobody else.
    Pair,
}

/// Which ways a line stops, seen from the nodes behind it; of a pair: from the first to the second is out.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum CutDirection {
    /// Out and in.
    #[default]
    Both,
    /// Only what they send.
    Out,
    /// Only what is sent to them.
    In,
}

impl CutDirection {
    /// The way between two nodes: `7001 → 7004`.
    pub fn between(self, one: &str, other: &str) -> String {
        match self {
            CutDirection::Both => format!("{one} ↔ {other}"),
            CutDirection::Out => format!("{one} → {other}"),
            CutDirection::In => format!("{other} → {one}"),
        }
    }
}

/// What a line does to packets.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum PartitionEffect {
    /// Nothing gets through.
    #[default]
    Stop,
    /// Everything is slow.
    Slow,
    /// Much is lost, and sent again.
    Lose,
}

#[doc(hidden)]
pub use self::PartitionEffect as Harm;

impl PartitionEffect {
    /// All of them.
    pub const ALL: [PartitionEffect; 3] =
        [PartitionEffect::Stop, PartitionEffect::Slow, PartitionEffect::Lose];

    /// As a rule of the network has it.
    pub const fn verdict(self) -> Verdict {
        match self {
            PartitionEffect::Stop => Verdict::Drop,
            PartitionEffect::Slow => Verdict::Slow(300_000),
            PartitionEffect::Lose => Verdict::Lossy(300),
        }
    }
}
