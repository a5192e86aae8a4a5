//! Computes beats: the narrated steps of failures and operations, each with its minimum time on screen.
//!
//! Each chapter of a story is one beat, except that only the first few votes of an election get their own, which keeps
//! large elections watchable. Beats are sorted by time. `playback::auto_speed` decides when they are shown.

use super::operations::Operations;
use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::story::{Chapter, ChapterKind, Fault, Stories, Story};

/// How playback proceeds after a beat.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pace {
    /// The packets sent at the beat decide what happens next, so they are shown in flight.
    Packets,
    /// Nothing happens for a while.
    Waiting,
}

/// One narrated step of a failure or an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Beat {
    /// The simulated time of the step.
    pub at: Time,
    /// How playback proceeds after it.
    pub pace: Pace,
    /// The minimum time on screen, in wall-clock microseconds.
    pub stands: u64,
    /// Whether it is the first beat of its story.
    pub begins: bool,
    /// The index of the story, and that of the chapter within it.
    pub of: (usize, usize),
}

/// The number of votes or refusals in an election that get a beat. The remaining ones share the last.
const MAX_VOTE_BEATS: usize = 3;

/// The minimum time on screen for a chapter of an operation, in wall-clock microseconds.
const OPERATION_US: u64 = 1_500_000;

/// The beats of all failures and operations.
pub(crate) fn beats(stories: &Stories, operations: &Operations) -> Vec<Beat> {
    let mut beats: Vec<Beat> = Vec::new();
    let mut told: Vec<(usize, &Story)> = stories.told().collect();
    // Among stories that begin at the same time, the fault that the user caused comes last. That other nodes are
    // unreachable is only its consequence.
    told.arrange_by(|(_, story)| (story.began, story.fault != Fault::Unreached));
    for (story, told) in told {
        let mut answers = 0;
        for (place, chapter) in told.chapters.iter().enumerate() {
            match chapter.kind {
                ChapterKind::Vote | ChapterKind::Refusal(_) => answers += 1,
                _ => answers = 0,
            }
            if answers <= MAX_VOTE_BEATS {
                beats.push(beat(chapter, (story, place)));
            }
        }
    }
    for (story, operation) in operations.all() {
        beats.extend(operation.chapters.iter().enumerate().map(|(nth, (at, _))| Beat {
            at: *at,
            pace: Pace::Waiting,
            stands: OPERATION_US,
            begins: nth == 0,
            of: (story, nth),
        }));
    }
    beats.arrange_by(|beat| beat.at);
    beats
}

/// The delay after a beat at which its packets are shown in flight, in virtual microseconds.
const IN_FLIGHT_DELAY_US: u64 = 20;

/// The cursor time for showing the beat at index `place`: slightly after it, if its packets should be in flight.
pub(crate) fn view_of(beats: &[Beat], place: usize) -> Time {
    let beat = beats[place];
    let next = beats.get(place + 1).map_or(u64::MAX, |next| next.at.micros_since(beat.at));
    match beat.pace {
        Pace::Packets => beat.at.plus_micros(IN_FLIGHT_DELAY_US.min(next / 2)),
        Pace::Waiting => beat.at,
    }
}

/// The cursor time for showing what happened at `at`: that of the beat at this time, if there is one.
pub(crate) fn view_at(beats: &[Beat], at: Time) -> Time {
    beats.iter().rposition(|beat| beat.at == at).map_or(at, |place| view_of(beats, place))
}

fn beat(chapter: &Chapter, of: (usize, usize)) -> Beat {
    let (pace, millis) = match chapter.kind {
        ChapterKind::Silence | ChapterKind::Handover => (Pace::Waiting, 1_800),
        ChapterKind::Suspected | ChapterKind::ServedAgain => (Pace::Waiting, 1_500),
        // This is often the last chapter, and has the most text to read.
        ChapterKind::Returned => (Pace::Waiting, 3_000),
        ChapterKind::Migrated(_) => (Pace::Waiting, 4_500),
        ChapterKind::Agreed | ChapterKind::Promoted => (Pace::Packets, 1_500),
        ChapterKind::Asks => (Pace::Packets, 1_600),
        ChapterKind::Vote | ChapterKind::Refusal(_) => (Pace::Packets, 1_200),
    };
    let begins = of.1 == 0;
    Beat { at: chapter.at, pace, stands: millis * 1000, begins, of }
}
