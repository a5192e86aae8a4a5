//! Beats: the moments at which a story goes on, and how long each stands on the screen.
//!
//! A beat is a chapter of a story. Where many masters vote the first answers have a beat each and the
//! others share one, so that an election lasts no longer than one can watch. Invariant: beats are in
//! the order of time. Absent: when they come on the screen (`playback::auto_speed`).

use super::operations::Operations;
use crate::story::{Chapter, ChapterKind, Fault, Stories, Story};
use crate::words::Time;
use crate::words::order::Arrange;

/// How time passes after a beat.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pace {
    /// Packets that it sent decide how the story goes on: they are seen flying.
    Packets,
    /// Nothing happens for a while.
    Waiting,
}

/// A moment at which a story goes on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Beat {
    /// When.
    pub at: Time,
    /// How time passes after it.
    pub pace: Pace,
    /// The least time that it is on the screen, in wall microseconds.
    pub stands: u64,
    /// A story begins with it.
    pub begins: bool,
    /// Which story, and which of its chapters.
    pub of: (usize, usize),
}

/// The number of votes or refusals in an election that get a beat. The remaining ones share the last.
const MAX_VOTE_BEATS: usize = 3;

/// The least time of a chapter of an operation, in wall microseconds.
const OPERATION_US: u64 = 1_500_000;

/// The beats of all failures and operations.
pub(crate) fn beats(stories: &Stories, operations: &Operations) -> Vec<Beat> {
    let mut beats: Vec<Beat> = Vec::new();
    let mut told: Vec<(usize, &Story)> = stories.told().collect();
    // Of what begins in one moment the fault comes last, which is what a person did: that others are out
    // of reach follows from it.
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

/// From where a beat is looked at: its packets are on their way then.
pub fn view_of(beats: &[Beat], place: usize) -> Time {
    let beat = beats[place];
    let next = beats.get(place + 1).map_or(u64::MAX, |next| next.at.micros_since(beat.at));
    match beat.pace {
        Pace::Packets => beat.at.plus_micros(IN_FLIGHT_DELAY_US.min(next / 2)),
        Pace::Waiting => beat.at,
    }
}

/// From where one looks at what began at a moment: as at its beat, if it has one.
pub fn view_at(beats: &[Beat], at: Time) -> Time {
    beats.iter().rposition(|beat| beat.at == at).map_or(at, |place| view_of(beats, place))
}

fn beat(chapter: &Chapter, of: (usize, usize)) -> Beat {
    let (pace, millis) = match chapter.kind {
        ChapterKind::Silence | ChapterKind::Handover => (Pace::Waiting, 1_800),
        ChapterKind::Suspected | ChapterKind::ServedAgain => (Pace::Waiting, 1_500),
        // Often the last thing that is told, and the longest to read.
        ChapterKind::Returned => (Pace::Waiting, 3_000),
        ChapterKind::Migrated(_) => (Pace::Waiting, 4_500),
        ChapterKind::Agreed | ChapterKind::Promoted => (Pace::Packets, 1_500),
        ChapterKind::Asks => (Pace::Packets, 1_600),
        ChapterKind::Vote | ChapterKind::Refusal(_) => (Pace::Packets, 1_200),
    };
    let begins = of.1 == 0;
    Beat { at: chapter.at, pace, stands: millis * 1000, begins, of }
}
