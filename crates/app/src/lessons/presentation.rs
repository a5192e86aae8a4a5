//! State of presentation mode: the deck of slides, the position in it, and the class's votes.
//!
//! Nothing that is presented counts as the teacher's progress. Only the position is saved, not the run: a reload
//! repeats the presses of Next that lead there (`learning::flow::presentation`).

pub(crate) mod deck;
pub(crate) mod press;
pub(crate) mod saved;

use super::Lessons;
use deck::{Deck, Slide, SlideKind};
use saved::{Ballot, Cursor, Round, SavedPresentation};
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::view::presentation::{Countdown, TimerAction};
use std::collections::BTreeMap;

const MAX_VOTES: u32 = 999;
/// A timer that is left within this many milliseconds was opened by accident, and is reset.
const TIMER_GRACE_MS: u64 = 10_000;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Presentation {
    pub(crate) deck: Deck,
    pub(crate) saved: SavedPresentation,
}

/// The presentation state of the open part: what has been revealed to the class so far.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Presented {
    /// The first votes on this lesson's predictions, by part and choice. Derived, for [`Presented::votes`].
    votes: BTreeMap<(usize, usize), u32>,
    /// How many parts of the result and its explanation were shown.
    pub reveals_shown: usize,
    /// Whether the follow-up question was put to the class.
    pub is_follow_up_asked: bool,
    /// How many lines of the solution were run.
    pub lines_run: usize,
    pub(crate) round: Round,
    /// When the solution's next line is due. Time stops there, so a long explanation cannot spoil the solution.
    pub(crate) next_line_at: Option<Time>,
}

impl Presented {
    /// How many voted for this choice in the first vote.
    pub fn votes(&self, part: usize, choice: usize) -> u32 {
        self.votes.get(&(part, choice)).copied().unwrap_or(0)
    }
}

impl Presentation {
    pub(crate) fn slide(&self) -> &Slide {
        &self.deck.slides[self.saved.slide]
    }

    pub(crate) fn is_at_step(&self) -> bool {
        self.slide().kind == SlideKind::Step
    }

    /// Records the number of votes for a choice in the open round.
    pub(crate) fn set_votes(&mut self, choice: usize, count: u32) {
        let (is_follow_up, round) = match self.saved.cursor {
            Cursor::Vote(round) => (false, round),
            Cursor::FollowUp(round) => (true, round),
            Cursor::Work { .. } | Cursor::Watching | Cursor::Result(_) | Cursor::Answered => return,
        };
        if round != Round::Discussion && self.is_at_step() {
            let ballot = Ballot { slide: self.saved.slide, is_follow_up, round, choice };
            self.saved.votes.retain(|it| it.0 != ballot);
            self.saved.votes.push((ballot, count.min(MAX_VOTES)));
        }
    }

    pub(crate) fn change_timer(&mut self, slide: usize, action: TimerAction, now_ms: u64) {
        let Some(&SlideKind::YourTurn { minutes, .. }) =
            self.deck.slides.get(slide).map(|it| &it.kind)
        else {
            return;
        };
        let Some(timer) = self.saved.timers.get_mut(&slide) else {
            return;
        };
        let fresh_timer = Countdown::of_minutes(minutes);
        let is_unused =
            fresh_timer.left_ms(now_ms).abs_diff(timer.left_ms(now_ms)) < TIMER_GRACE_MS;
        *timer = if action == TimerAction::Leave && is_unused {
            fresh_timer
        } else {
            timer.after(action, now_ms)
        };
    }

    fn first_votes(&self) -> BTreeMap<(usize, usize), u32> {
        let mut votes = BTreeMap::new();
        for (ballot, count) in
            self.saved.votes.iter().filter(|(it, _)| it.round == Round::First && !it.is_follow_up)
        {
            let slide =
                self.deck.slides.get(ballot.slide).filter(|it| it.lesson == self.slide().lesson);
            votes.extend(slide.map(|it| ((it.part, ballot.choice), *count)));
        }
        votes
    }
}

impl Lessons {
    /// What a class has seen, if the lesson is being presented.
    pub fn presented(&self) -> Option<&Presented> {
        self.active.as_ref()?.presented.as_ref()
    }

    pub(crate) fn presented_mut(&mut self) -> Option<&mut Presented> {
        self.active.as_mut()?.presented.as_mut()
    }

    pub(crate) fn derive_votes(&mut self) {
        if let Some(votes) = self.presentation.as_ref().map(|it| it.first_votes())
            && let Some(presented) = self.presented_mut()
        {
            presented.votes = votes;
        }
    }

    /// Opens the follow-up question. A class can be asked it again.
    pub(crate) fn open_follow_up(&mut self) {
        self.screen.is_follow_up_open = true;
        if let Some(at) = &mut self.active
            && let Some(presented) = &mut at.presented
        {
            (presented.is_follow_up_asked, presented.round, at.follow_up_answer) =
                (true, Round::First, None);
        }
    }
}
