//! The released narration of the current chapter. The page shows a card instead.

#[doc(hidden)]
pub use slotlab_protocol::view::narration::Help;
#[doc(hidden)]
pub use slotlab_protocol::view::narration::Telling;
pub use slotlab_protocol::view::narration::{Narration, RecoveryButton, Vote, Voter};

use super::chapter_row::{self, Chapters};
use crate::app::Session;
use crate::app::simulation::narration::current_story::NarrationItem;
use crate::app::simulation::narration::view::narrator::with_teller;
use crate::app::simulation::narration::view::{chapter_text, operation, outage};
use crate::i18n::{Arg, text};

/// Builds the narration, if a chapter is on the screen.
pub fn draw(session: &Session) -> Option<Narration> {
    let NarrationItem::Chapter(index, nth) = session.side_card()? else { return None };
    let (run, lang) = (session.run.as_ref()?, session.page.lang);
    let (title, says) = chapter_text::current(session)?;
    let place = place_of(session, &chapter_row::draw(session));
    if let Some(it) = run.operations().get(index) {
        let is_last = it.chapters.get(nth)?.1.is_last();
        let stuck =
            is_last.then(|| operation::warning(lang, run, it)).flatten().unwrap_or_default();
        let help = outage::remedy(session, run);
        return Some(Narration { place, title, says, stuck, help, voters: Vec::new() });
    }
    let story = run.stories().all().nth(index)?.until(run.world().now())?;
    let kind = story.chapters.get(nth)?.kind;
    let (stuck, voters) = with_teller(session, run, |teller| {
        let stuck = outage::cause(lang, run).unwrap_or_else(|| outage::aborted(teller, &story));
        (stuck, chapter_text::voters_in(teller, &story, kind))
    });
    let help = chapter_text::help(session, run, &story);
    Some(Narration { place, title, says, stuck, help, voters })
}

fn place_of(session: &Session, chapters: &Chapters) -> String {
    let Some(here) = chapters.boxes.iter().position(|one| one.is_current) else {
        return String::new();
    };
    let nth = ("nth", Arg::from(here + 1));
    match chapters.usual {
        Some(of) if here < of => text(session.page.lang, "chapter-of", &[nth, ("of", of.into())]),
        _ => text(session.page.lang, "chapter-nth", &[nth]),
    }
}
