//! Maps the chapters of a failure to the phases shown in the chapter row, each with a symbol and a word. All chapters
//! of an election form one phase.

pub use slotlab_ui_protocol::view::part::StoryPart;

use slotlab_engine::story::{ChapterKind, Fault};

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
