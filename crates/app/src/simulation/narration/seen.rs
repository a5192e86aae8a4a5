//! Remembers which kinds of chapter this browser has already shown in slow motion. The playground plays those quickly
//! from then on.

use crate::effects::Effects;
use crate::simulation::run::Run;
use crate::simulation::run::operations::Phase;
use crate::simulation::run::story_steps::NarrationStep;
use slotlab_engine::story::{ChapterKind, Fault};
use slotlab_ui_protocol::effect::BrowserState;
use std::collections::BTreeSet;

/// The storage key. Its value is a list of chapter names, separated by spaces.
const STORAGE_KEY: &str = "narrated";

#[derive(Debug, Default)]
pub(crate) struct SeenChapters {
    /// False in lessons and articles, which narrate every time.
    pub(crate) is_enabled: bool,
    names: BTreeSet<String>,
    is_unsaved: bool,
}

impl SeenChapters {
    pub(crate) fn restore(browser: &BrowserState) -> SeenChapters {
        let stored = browser.local_storage.get(STORAGE_KEY).map_or("", String::as_str);
        let names = stored.split_whitespace().map(str::to_owned).collect();
        SeenChapters { names, ..SeenChapters::default() }
    }

    /// Notes that a narration step is on the screen. True if a chapter of its kind was narrated before.
    pub(crate) fn note_repeat(&mut self, run: &Run, step: NarrationStep) -> bool {
        let Some(name) = name(run, step).filter(|_| self.is_enabled) else { return false };
        let is_new = self.names.insert(name.to_owned());
        self.is_unsaved |= is_new;
        !is_new
    }

    pub(crate) fn store(&mut self, effects: &mut Effects) {
        if std::mem::take(&mut self.is_unsaved) {
            effects.persist(STORAGE_KEY, Vec::from_iter(self.names.iter().cloned()).join(" "));
        }
    }
}

/// The stored name of a step's kind of chapter. None for the end of an operation, which its summary replaces at once.
fn name(
    run: &Run,
    NarrationStep { chapter_index: (story, nth), .. }: NarrationStep,
) -> Option<&'static str> {
    if let Some(operation) = run.operations().get(story) {
        return match operation.chapters.get(nth)?.1 {
            Phase::Handshake => Some("handshake"),
            Phase::Known => Some("gossip"),
            Phase::SlotsOpen => Some("slots-open"),
            Phase::NewOwner => Some("new-owner"),
            Phase::JoinedAsMaster
            | Phase::JoinedAsReplica(_)
            | Phase::JoinFailed
            | Phase::Moved
            | Phase::MoveUnconfirmed
            | Phase::MoveStopped => None,
        };
    }
    let story = run.stories().all().nth(story)?;
    Some(match story.chapters.get(nth)?.kind {
        ChapterKind::Unresponsive if story.slots.is_empty() => "replica-down",
        ChapterKind::Unresponsive => match story.fault {
            Fault::Died | Fault::Stopped | Fault::ManualFailover => "master-down",
            Fault::Paused => "frozen",
            Fault::CutOff | Fault::Unreachable | Fault::Unresponsive => "unreachable",
        },
        ChapterKind::ManualFailover if story.is_forced => "forced-failover",
        ChapterKind::ManualFailover => "manual-failover",
        ChapterKind::Suspected if story.slots.is_empty() => "replica-pfail",
        ChapterKind::Suspected => "pfail",
        ChapterKind::MarkedFail if story.slots.is_empty() => "replica-fail",
        ChapterKind::MarkedFail => "fail",
        ChapterKind::VoteRequest => "election",
        ChapterKind::Vote => "vote",
        ChapterKind::VoteDenied(_) => "vote-denied",
        ChapterKind::Promoted if story.elections.is_empty() => "takeover",
        ChapterKind::Promoted => "promotion",
        ChapterKind::ServedAgain => "served",
        ChapterKind::Returned => "returned",
        ChapterKind::Migrated(_) => "replica-migration",
    })
}
