//! Computes the narration steps of failures and operations, each with its minimum time on screen.
//!
//! Each chapter of a story is one step, except that only the first few votes of an election get their own, which keeps
//! large elections watchable. Steps are sorted by time. `playback::auto_speed` decides when they are shown.

use super::operations::Operations;
use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::story::{Chapter, ChapterKind, Fault, Stories, Story};

/// How playback proceeds after a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pace {
    /// The packets sent at the step decide what happens next, so they are shown in flight.
    Packets,
    /// Nothing happens for a while.
    Waiting,
}

/// One narrated step of a failure or an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NarrationStep {
    /// The simulated time of the step.
    pub at: Time,
    /// How playback proceeds after it.
    pub pace: Pace,
    /// The minimum time on screen, in wall-clock microseconds.
    pub min_duration_us: u64,
    /// Whether it is the first step of its story.
    pub is_first: bool,
    /// The index of the story, and that of the chapter within it.
    pub chapter_index: (usize, usize),
}

/// The number of votes or refusals in an election that get a step. The remaining ones share the last.
const MAX_VOTE_STEPS: usize = 3;

/// The minimum time on screen for a chapter of an operation, in wall-clock microseconds.
const OPERATION_US: u64 = 1_500_000;

/// The steps of all failures and operations.
pub(crate) fn narration_steps(stories: &Stories, operations: &Operations) -> Vec<NarrationStep> {
    let mut steps: Vec<NarrationStep> = Vec::new();
    let mut told: Vec<(usize, &Story)> = stories.visible().collect();
    // Among stories that begin at the same time, the fault that the user caused comes last. That other nodes are
    // unreachable is only its consequence.
    told.arrange_by(|(_, story)| (story.began, story.fault != Fault::Unreachable));
    for (story, told) in told {
        let mut vote_count = 0;
        for (index, chapter) in told.chapters.iter().enumerate() {
            match chapter.kind {
                ChapterKind::Vote | ChapterKind::VoteDenied(_) => vote_count += 1,
                _ => vote_count = 0,
            }
            if vote_count <= MAX_VOTE_STEPS {
                steps.push(narration_step(chapter, (story, index)));
            }
        }
    }
    for (story, operation) in operations.all() {
        steps.extend(operation.chapters.iter().enumerate().map(|(nth, (at, _))| NarrationStep {
            at: *at,
            pace: Pace::Waiting,
            min_duration_us: OPERATION_US,
            is_first: nth == 0,
            chapter_index: (story, nth),
        }));
    }
    steps.arrange_by(|step| step.at);
    steps
}

/// The delay after a step at which its packets are shown in flight, in virtual microseconds.
const IN_FLIGHT_DELAY_US: u64 = 20;

/// The cursor time for showing the step at `index`: slightly after it, if its packets should be in flight.
pub(crate) fn cursor_for_step(steps: &[NarrationStep], index: usize) -> Time {
    let step = steps[index];
    let next = steps.get(index + 1).map_or(u64::MAX, |next| next.at.micros_since(step.at));
    match step.pace {
        Pace::Packets => step.at.plus_micros(IN_FLIGHT_DELAY_US.min(next / 2)),
        Pace::Waiting => step.at,
    }
}

/// The cursor time for showing what happened at `at`: that of the step at this time, if there is one.
pub(crate) fn cursor_for_time(steps: &[NarrationStep], at: Time) -> Time {
    steps.iter().rposition(|step| step.at == at).map_or(at, |index| cursor_for_step(steps, index))
}

fn narration_step(chapter: &Chapter, chapter_index: (usize, usize)) -> NarrationStep {
    let (pace, millis) = match chapter.kind {
        ChapterKind::Unresponsive | ChapterKind::ManualFailover => (Pace::Waiting, 1_800),
        ChapterKind::Suspected | ChapterKind::ServedAgain => (Pace::Waiting, 1_500),
        // This is often the last chapter, and has the most text to read.
        ChapterKind::Returned => (Pace::Waiting, 3_000),
        ChapterKind::Migrated(_) => (Pace::Waiting, 4_500),
        ChapterKind::MarkedFail | ChapterKind::Promoted => (Pace::Packets, 1_500),
        ChapterKind::VoteRequest => (Pace::Packets, 1_600),
        ChapterKind::Vote | ChapterKind::VoteDenied(_) => (Pace::Packets, 1_200),
    };
    let is_first = chapter_index.1 == 0;
    NarrationStep { at: chapter.at, pace, min_duration_us: millis * 1000, is_first, chapter_index }
}
