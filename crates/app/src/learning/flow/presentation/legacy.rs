//! Reads a presentation that was saved without its slides: as one lesson's part and one round of votes.

use super::present_lesson;
use crate::Session;
use crate::lessons::LessonVisit;
use crate::lessons::presentation::Presentation;
use crate::lessons::presentation::saved::{Ballot, Round};

pub(super) fn restore(session: &mut Session, visit: &LessonVisit) -> bool {
    let (Some(lesson), Some(part)) =
        (session.lessons.named(&visit.id).cloned(), visit.presented_part)
    else {
        return false;
    };
    if !present_lesson(session, &lesson, part) {
        return false;
    }
    let Some(Presentation { deck, saved }) = session.lessons.presentation.as_deref_mut() else {
        return false;
    };
    for &((part, choice), hands) in &visit.legacy_votes {
        saved.votes.extend(deck.step_of(0, part).map(|slide| {
            (Ballot { slide, is_follow_up: false, round: Round::First, choice }, hands)
        }));
    }
    true
}
