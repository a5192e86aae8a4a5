//! Reads a presentation that was saved without its slides: as one lesson's part and one round of votes.

use super::present_lesson;
use crate::Session;
use crate::lessons::LessonVisit;
use crate::lessons::presentation::Presentation;
use crate::lessons::presentation::saved::{Ballot, Round};

/// Presents the visit's lesson again, with its votes. False if it cannot be presented.
pub(super) fn restore(session: &mut Session, visit: &LessonVisit) -> bool {
    let (Some(lesson), Some(part_index)) =
        (session.lessons.named(&visit.id).cloned(), visit.presented_part)
    else {
        return false;
    };
    if !present_lesson(session, &lesson, part_index) {
        return false;
    }
    let Some(Presentation { deck, saved }) = session.lessons.presentation.as_deref_mut() else {
        return false;
    };
    for &((part_index, choice), vote_count) in &visit.legacy_votes {
        saved.votes.extend(deck.step_of(0, part_index).map(|slide| {
            (Ballot { slide, is_follow_up: false, round: Round::First, choice }, vote_count)
        }));
    }
    true
}
