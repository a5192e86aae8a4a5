//! Maps the chapters of a failure to the phases shown in the chapter row, each with a symbol and a word. All chapters
//! of an election form one phase.

use slotlab_engine::story::{ChapterKind, Fault};
use slotlab_ui_protocol::view::phase::StoryPhase;

/// The part that a chapter belongs to.
pub fn of(kind: ChapterKind, fault: Fault) -> StoryPhase {
    match kind {
        ChapterKind::Unresponsive if fault == Fault::CutOff => StoryPhase::CutOff,
        ChapterKind::Unresponsive => StoryPhase::Silence,
        ChapterKind::ManualFailover => StoryPhase::Handover,
        ChapterKind::Suspected => StoryPhase::Suspected,
        ChapterKind::MarkedFail => StoryPhase::Agreed,
        ChapterKind::VoteRequest | ChapterKind::Vote | ChapterKind::VoteDenied(_) => {
            StoryPhase::Votes
        }
        ChapterKind::Promoted => StoryPhase::Promoted,
        ChapterKind::ServedAgain => StoryPhase::Served,
        ChapterKind::Returned if fault == Fault::ManualFailover => StoryPhase::SteppedDown,
        ChapterKind::Returned => StoryPhase::Returned,
        ChapterKind::Migrated(_) => StoryPhase::Migrated,
    }
}
