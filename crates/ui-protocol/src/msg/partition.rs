//! The messages for drawing, changing and healing a network partition, which the user draws as a line between nodes.

use slotlab_common::model::action::Verdict;
use slotlab_common::model::spec::ContainerIx;
use serde::{Deserialize, Serialize};

/// An action on a partition line.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum PartitionMsg {
    /// Starts or cancels drawing a line.
    Draw,
    /// Like `Draw`, but from the keyboard, so the focus moves to a node.
    Key,
    /// Puts a node behind the line, or takes it back.
    Mark(ContainerIx),
    /// Like `Mark`, for the whole shard of this node.
    Shard(ContainerIx),
    /// Like `Mark`, for the master that serves this slot.
    Slot(u16),
    /// The line was drawn around these nodes, which puts them behind it.
    Around(Vec<ContainerIx>),
    /// Sets the scope of the line being drawn, or else of the existing one.
    Scope(Scope),
    /// Sets the blocked directions of the line being drawn, or else of the existing one.
    Way(CutDirection),
    /// Sets the effect on packets of the line being drawn, or else of the existing one.
    Harm(PartitionEffect),
    /// Finishes the line and applies the partition.
    Cut,
    /// Removes the partition.
    Heal,
    /// Removes the partition and starts drawing it again, with the same nodes behind it.
    Move,
}

/// Which nodes a partition separates.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Scope {
    /// The nodes behind the line from all others.
    #[default]
    Others,
    /// Two servers from each other only.
    Pair,
}

/// The directions that a partition blocks, as seen from the nodes behind the line. For a pair, `Out` is from the first
/// node to the second.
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
    /// The direction between two nodes as text, such as `7001 → 7004`.
    pub fn between(self, one: &str, other: &str) -> String {
        match self {
            CutDirection::Both => format!("{one} ↔ {other}"),
            CutDirection::Out => format!("{one} → {other}"),
            CutDirection::In => format!("{other} → {one}"),
        }
    }
}

/// The effect of a partition on packets.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum PartitionEffect {
    /// Nothing gets through.
    #[default]
    Stop,
    /// Packets are delayed.
    Slow,
    /// Many packets are lost and retransmitted.
    Lose,
}

impl PartitionEffect {
    /// All of them.
    pub const ALL: [PartitionEffect; 3] =
        [PartitionEffect::Stop, PartitionEffect::Slow, PartitionEffect::Lose];

    /// The verdict of the corresponding network rule.
    pub const fn verdict(self) -> Verdict {
        match self {
            PartitionEffect::Stop => Verdict::Drop,
            PartitionEffect::Slow => Verdict::Slow(300_000),
            PartitionEffect::Lose => Verdict::Lossy(300),
        }
    }
}
