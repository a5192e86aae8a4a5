//! The parts of a failure as one sees them at a glance: a symbol and a word each. Votes are one.

use crate::say::{Lang, word};
use crate::story::{ChapterKind, Fault, Story};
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
}

impl StoryPart {
    /// The part that a chapter belongs to.
    pub fn of(kind: ChapterKind, fault: Fault) -> StoryPart {
        match kind {
            ChapterKind::Silence if fault == Fault::CutOff => StoryPart::CutOff,
            ChapterKind::Silence => StoryPart::Silence,
            ChapterKind::Handover => StoryPart::Handover,
            ChapterKind::Suspected => StoryPart::Suspected,
            ChapterKind::Agreed => StoryPart::Agreed,
            ChapterKind::Asks | ChapterKind::Vote | ChapterKind::Refusal(_) => StoryPart::Votes,
            ChapterKind::Promoted => StoryPart::Promoted,
            ChapterKind::ServedAgain => StoryPart::Served,
            ChapterKind::Returned => StoryPart::Returned,
        }
    }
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
            },
        )
    }
    /// How much it tells where there is room for one mark only; 0 is the most.
    pub(super) fn rank(self) -> u8 {
        match self {
            StoryPart::Silence | StoryPart::CutOff | StoryPart::Handover => 0,
            StoryPart::Served => 1,
            StoryPart::Agreed => 2,
            StoryPart::Promoted => 3,
            StoryPart::Returned => 4,
            StoryPart::Suspected => 5,
            StoryPart::Votes => 6,
        }
    }
}

/// The parts that a failure has if all goes well, in order.
pub(super) fn usual(story: &Story) -> &'static [StoryPart] {
    const MASTER: [StoryPart; 6] = [
        StoryPart::Silence,
        StoryPart::Suspected,
        StoryPart::Agreed,
        StoryPart::Votes,
        StoryPart::Promoted,
        StoryPart::Served,
    ];
    const CUT_OFF: [StoryPart; 6] = [
        StoryPart::CutOff,
        StoryPart::Suspected,
        StoryPart::Agreed,
        StoryPart::Votes,
        StoryPart::Promoted,
        StoryPart::Served,
    ];
    match story.fault {
        Fault::Handover => {
            &[StoryPart::Handover, StoryPart::Votes, StoryPart::Promoted, StoryPart::Served]
        }
        Fault::Unreached => &[],
        // Nobody has to take a replica's place.
        Fault::CutOff if story.slots.is_empty() => &CUT_OFF[..3],
        Fault::CutOff => &CUT_OFF,
        _ if story.slots.is_empty() => &MASTER[..3],
        _ => &MASTER,
    }
}
