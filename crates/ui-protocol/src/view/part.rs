//! The phases of a failure and its failover, each with its symbol.

use slotlab_common::i18n::{Lang, word};
use serde::{Deserialize, Serialize};

/// A phase of a failure. Its symbol is that of the state or packet that it stands for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum StoryPart {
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

impl StoryPart {
    /// Its translated name.
    pub fn name(self, lang: Lang) -> String {
        word(
            lang,
            match self {
                StoryPart::Silence => "part-silence",
                StoryPart::CutOff => "part-cut-off",
                StoryPart::Handover => "part-handover",
                StoryPart::Suspected => "part-suspected",
                StoryPart::Agreed => "part-agreed",
                StoryPart::Votes => "part-votes",
                StoryPart::Promoted => "part-promoted",
                StoryPart::Served => "part-served",
                StoryPart::Returned => "part-returned",
                StoryPart::SteppedDown => "part-stepped-down",
                StoryPart::Migrated => "part-migrated",
            },
        )
    }
    /// Its priority when there is room for only one mark. 0 is the most important.
    pub fn rank(self) -> u8 {
        match self {
            StoryPart::Silence | StoryPart::CutOff | StoryPart::Handover => 0,
            StoryPart::Served => 1,
            StoryPart::Agreed => 2,
            StoryPart::Promoted => 3,
            StoryPart::Returned | StoryPart::SteppedDown | StoryPart::Migrated => 4,
            StoryPart::Suspected => 5,
            StoryPart::Votes => 6,
        }
    }
}
