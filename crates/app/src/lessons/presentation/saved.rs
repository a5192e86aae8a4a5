//! The stored form of a presentation. Field and variant names are part of the format.
//!
//! Each tab stores its presentation in its open lab. The most recent one is also stored for the whole browser.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::view::presentation::Countdown;
use std::collections::BTreeMap;

pub(crate) const KEY: &str = "presentation";
const VERSION: u32 = 1;

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct SavedPresentation {
    version: u32,
    pub(crate) source: Source,
    /// The checksum of the deck. After its slides have changed, the indexes below mean nothing.
    #[serde(rename = "outline")]
    pub(crate) deck_checksum: u64,
    pub(crate) slide: usize,
    pub(crate) cursor: Cursor,
    /// Where each slide was left, so that Back reveals nothing that was skipped.
    #[serde(default)]
    pub(crate) left_at: BTreeMap<usize, Cursor>,
    /// Whether this is the last slide.
    #[serde(default)]
    pub(crate) is_finished: bool,
    pub(crate) votes: Vec<(Ballot, u32)>,
    /// The countdown timers, by slide index.
    pub(crate) timers: BTreeMap<usize, Countdown>,
}

/// What is presented. Links are stored from their `#` on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Source {
    /// The id of a course file.
    Class(String),
    /// An assignment. Each exercise has its own link, because the students' link may lack the solutions.
    Assignment {
        title: String,
        exercises: Vec<String>,
        link: String,
    },
    Exercise(String),
}

/// The place within a step, in the order in which Next reaches them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Cursor {
    Vote(Round),
    Work {
        hints: usize,
        lines: usize,
        answers: usize,
    },
    Watching,
    /// The number of reveals that were shown.
    Result(usize),
    FollowUp(Round),
    Answered,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Round {
    #[default]
    First,
    Discussion,
    Second,
}

/// One choice in one vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Ballot {
    pub(crate) slide: usize,
    pub(crate) is_follow_up: bool,
    pub(crate) round: Round,
    pub(crate) choice: usize,
}

impl Cursor {
    pub(crate) const START: Cursor = Cursor::Vote(Round::First);
}

impl Round {
    pub(super) fn next(self) -> Option<Round> {
        [Round::Discussion, Round::Second].into_iter().find(|it| self < *it)
    }

    pub(super) fn previous(self) -> Option<Round> {
        [Round::Discussion, Round::First].into_iter().find(|it| *it < self)
    }
}

impl SavedPresentation {
    pub(crate) fn new(source: Source, deck_checksum: u64) -> SavedPresentation {
        let (left_at, votes, timers) = Default::default();
        SavedPresentation {
            version: VERSION,
            source,
            deck_checksum,
            slide: 0,
            cursor: Cursor::START,
            left_at,
            is_finished: false,
            votes,
            timers,
        }
    }

    pub(crate) fn restore(browser: &BrowserState) -> Option<SavedPresentation> {
        SavedPresentation::read(browser.local_storage.get(KEY)?)
    }

    #[inline(never)]
    fn read(text: &str) -> Option<SavedPresentation> {
        from_json::<SavedPresentation>(text).ok().filter(|it| it.version == VERSION)
    }

    /// Whether to store this as the browser's last presentation. One on its opening slide is not, so that it can still
    /// offer to continue the previous one.
    pub(crate) fn should_save(&self) -> bool {
        0 < self.slide && !matches!(self.source, Source::Exercise(_))
    }

    pub(crate) fn vote_count(&self, ballot: Ballot) -> u32 {
        self.votes.iter().find(|it| it.0 == ballot).map_or(0, |it| it.1)
    }
}
