//! The parts of a failure, each with its symbol.

use crate::say::{Lang, word};
use serde::{Deserialize, Serialize};

/// A part; its symbol is that of the state or packet it stands for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum StoryPart {
    /// Nobody answers: filled red circle with a cross.
    Silence,
    /// The network keeps it from the others: a cut line.
    CutOff,
    /// A replica is asked to take over: two arrows.
    Handover,
    /// PFAIL: amber dashed ring.
    Suspected,
    /// FAIL: red octagon.
    Agreed,
    /// A request for votes, and what the masters say: diamond.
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
    /// Its word.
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
    /// How much it tells where there is room for one mark only; 0 is the most.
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
