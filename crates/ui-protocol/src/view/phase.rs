//! The phases of a failure and its failover, each with its symbol.

use serde::{Deserialize, Serialize};
use slotlab_common::i18n::{Lang, word};

/// A phase of a failure. Its symbol is that of the state or packet that it stands for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum StoryPhase {
    /// The node stops answering: a filled red circle with a cross.
    Silence,
    /// The network cuts the node off from the others: a cut line.
    CutOff,
    /// A replica is asked to take over: two arrows.
    Handover,
    /// PFAIL: amber dashed ring.
    Suspected,
    /// FAIL: red octagon.
    Agreed,
    /// A request for votes, and the masters' replies: a diamond.
    Votes,
    /// A new master: crown.
    Promoted,
    /// Clients are answered again: circle with a tick.
    Served,
    /// The server is back: circle with an arrow.
    Returned,
    /// The master that handed over is a replica: circle with an arrow down.
    SteppedDown,
    /// A replica has come from another master: circle with an arrow to the side.
    Migrated,
}

impl StoryPhase {
    /// Its translated name.
    pub fn name(self, lang: Lang) -> String {
        word(
            lang,
            match self {
                StoryPhase::Silence => "part-silence",
                StoryPhase::CutOff => "part-cut-off",
                StoryPhase::Handover => "part-handover",
                StoryPhase::Suspected => "part-suspected",
                StoryPhase::Agreed => "part-agreed",
                StoryPhase::Votes => "part-votes",
                StoryPhase::Promoted => "part-promoted",
                StoryPhase::Served => "part-served",
                StoryPhase::Returned => "part-returned",
                StoryPhase::SteppedDown => "part-stepped-down",
                StoryPhase::Migrated => "part-migrated",
            },
        )
    }
    /// Its priority when there is room for only one mark. 0 is the most important.
    pub fn rank(self) -> u8 {
        match self {
            StoryPhase::Silence | StoryPhase::CutOff | StoryPhase::Handover => 0,
            StoryPhase::Served => 1,
            StoryPhase::Agreed => 2,
            StoryPhase::Promoted => 3,
            StoryPhase::Returned | StoryPhase::SteppedDown | StoryPhase::Migrated => 4,
            StoryPhase::Suspected => 5,
            StoryPhase::Votes => 6,
        }
    }
}
