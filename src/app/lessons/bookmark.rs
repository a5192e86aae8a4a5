//! Where somebody is in a lesson's run. It is kept with that run, so that a reload loses nothing of a part.
//!
//! Invariant: a bookmark counts only in the run and for the checks that it was made with, as a step of undo does.
//! Otherwise the part begins anew (`attend`). So does one on the wall, where nobody's work is at stake.

use super::{Attended, PartPhase};
use crate::app::Session;
use crate::shapes::spec::ContainerIx;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Bookmark {
    /// Of the lesson: the page may have a newer one by now.
    digest: String,
    at: Attended,
    /// Whom the prompt asks, where no terminal was opened yet.
    asked: Option<ContainerIx>,
}

impl Session {
    pub(crate) fn set_bookmark(&mut self) {
        let Some((lesson, at)) = self.class.lesson().filter(|(_, at)| at.presented.is_none())
        else {
            return;
        };
        if let Some(visit) = self.shelf.get_mut(at.lab).and_then(|lab| lab.lesson.as_mut()) {
            visit.bookmark = Some(Box::new(Bookmark {
                digest: lesson.digest.clone(),
                at: at.clone(),
                asked: self.asked,
            }));
        }
    }

    /// Goes on there; None if there is none that counts.
    pub(crate) fn open_at_bookmark(&mut self) -> Option<()> {
        let Bookmark { digest, at, asked } = *self.visit()?.bookmark.clone()?;
        let run = self.run.as_ref().filter(|run| run.life() == at.life)?;
        self.class.find(&at.id).filter(|lesson| lesson.digest == digest)?;
        // Earlier parts began in other lanes: it is looked again when they are there.
        if run.owes() == 0 {
            self.playback.playing = matches!(at.stage, PartPhase::Watch(_));
            self.waits = matches!(at.stage, PartPhase::Work | PartPhase::Solved);
            self.asked = asked;
            self.class.at = Some(Attended { lab: self.shelf.open().lab, ..at });
        }
        Some(())
    }
}
