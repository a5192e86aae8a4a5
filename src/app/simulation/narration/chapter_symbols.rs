//! Maps the chapters of a failure to the phases shown in the chapter row, each with a symbol and a word. All chapters
//! of an election form one phase.

pub use slotlab_protocol::view::part::StoryPart;

use crate::story::{ChapterKind, Fault, Story};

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
        ChapterKind::Returned if fault == Fault::Handover => StoryPart::SteppedDown,
        ChapterKind::Returned => StoryPart::Returned,
        ChapterKind::Migrated(_) => StoryPart::Migrated,
    }
}

/// The parts that a failure has if all goes well, in order.
pub(crate) fn usual(story: &Story) -> &'static [StoryPart] {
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
        // A failed replica causes no election.
        Fault::CutOff if story.slots.is_empty() => &CUT_OFF[..3],
        Fault::CutOff => &CUT_OFF,
        _ if story.slots.is_empty() => &MASTER[..3],
        _ => &MASTER,
    }
}
