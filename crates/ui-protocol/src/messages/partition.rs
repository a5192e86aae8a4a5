//! The messages for drawing, changing and healing a network partition, which the user draws as a line between nodes.

use serde::{Deserialize, Serialize};
use slotlab_common::model::action::RuleEffect;
use slotlab_common::model::spec::ContainerIx;

/// An action on a partition line.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum PartitionMessage {
    /// Starts or cancels drawing a line.
    Draw,
    /// Like `Draw`, but from the keyboard, so the focus moves to a node.
    DrawWithKeyboard,
    /// Puts a node behind the line, or takes it back.
    Mark(ContainerIx),
    /// Like `Mark`, for the whole shard of this node.
    MarkShard(ContainerIx),
    /// Like `Mark`, for the master that serves this slot.
    MarkSlotOwner(u16),
    /// The line was drawn around these nodes, which puts them behind it.
    MarkEnclosed(Vec<ContainerIx>),
    /// Sets the scope of the line being drawn, or else of the existing one.
    Scope(Scope),
    /// Sets the blocked directions of the line being drawn, or else of the existing one.
    Direction(CutDirection),
    /// Sets the effect on packets of the line being drawn, or else of the existing one.
    Effect(PartitionEffect),
    /// Finishes the line and applies the partition.
    Apply,
    /// Removes the partition.
    Heal,
    /// Removes the partition and starts drawing it again, with the same nodes behind it.
    Redraw,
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
    Block,
    /// Packets are delayed.
    Delay,
    /// Many packets are lost and retransmitted.
    PacketLoss,
}

impl PartitionEffect {
    /// All of them.
    pub const ALL: [PartitionEffect; 3] =
        [PartitionEffect::Block, PartitionEffect::Delay, PartitionEffect::PacketLoss];

    /// The verdict of the corresponding network rule.
    pub const fn verdict(self) -> RuleEffect {
        match self {
            PartitionEffect::Block => RuleEffect::Drop,
            PartitionEffect::Delay => RuleEffect::Slow(300_000),
            PartitionEffect::PacketLoss => RuleEffect::Lossy(300),
        }
    }
}
