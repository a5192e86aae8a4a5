//! A cluster that somebody pastes: what is recognised in the text while it is typed, and the lab that it becomes.

pub use slotlab_seam::msg::paste::PasteMsg;

use super::opening::{Opening, Whose};
use crate::app::Session;
use crate::app::effects::{Visit, Wish};
use crate::app::run::Run;
use crate::app::undo::history::Transition;
use crate::app::undo::user_action::Deed;
use crate::compose::{self, Files};
use crate::paste::lab::{self, PastedProject};
use crate::paste::{self, PasteNote, Pasted, Summary};
use crate::say::word;
use crate::seam::page::Dialog;
use crate::sim::World;
use crate::timeline::Recording;
use crate::words::Millis;
use std::rc::Rc;

/// So many servers come up while one waits for the next picture.
const MOST_AT_ONCE: usize = 100;
/// By then masters that came back serve, and replicas have their data: a second to connect, five of
/// `repl-diskless-sync-delay`, and one until the master looks at its clock.
const SETTLED: Millis = Millis(7500);

/// The text in the dialog, as far as it was understood.
#[derive(Clone, PartialEq, Debug)]
pub struct PasteDraft {
    /// The text that the dialog began with.
    pub given: Rc<str>,
    /// What was recognised.
    pub summary: Option<Summary>,
    /// What could not be read.
    pub notes: Vec<PasteNote>,
    /// Where several views disagree.
    pub quarrels: Vec<PasteNote>,
    /// What it becomes.
    pub project: PastedProject,
}

impl PasteDraft {
    fn new(given: &str, pasted: &Pasted, session: &Session) -> PasteDraft {
        PasteDraft {
            given: given.into(),
            summary: Summary::of(pasted),
            notes: pasted.notes.clone(),
            quarrels: paste::quarrels(pasted),
            project: lab::project(pasted, session.page.lang),
        }
    }
}

impl Session {
    /// Opens the dialog with a text in it.
    pub(crate) fn offer_cluster(&mut self, text: &str) {
        self.show(Some(Dialog::Paste));
        self.pasted = Some(PasteDraft::new(text, &paste::read(text), self));
    }

    pub(crate) fn paste_cluster(&mut self, step: PasteMsg) {
        match step {
            PasteMsg::Text(text) => {
                let given = self.pasted.as_ref().map(|draft| draft.given.clone());
                let draft = PasteDraft::new("", &paste::read(&text), self);
                self.pasted = Some(PasteDraft { given: given.unwrap_or_default(), ..draft });
            }
            PasteMsg::Open => self.open_cluster(),
        }
    }

    /// The cluster as a new lab of the learner's. Many servers take a while to come up: they are played in pieces, as a
    /// recording is, while what is open stays on the page.
    fn open_cluster(&mut self) {
        let Some(files) = self.pasted.take().and_then(|draft| draft.project.files) else { return };
        self.show(None);
        let spec = compose::read(&files).spec;
        match spec.filter(|spec| MOST_AT_ONCE < spec.servers().count()) {
            Some(spec) => {
                let at = (World::made_within(&spec).0 + SETTLED.0) * 1000;
                let recording = Recording { at, zero: at, ..Recording::new(spec, self.seed) };
                self.opening = Some(Opening::playing(recording, Whose::Pasted(files)));
            }
            None => self.have_cluster(files, None),
        }
    }

    /// Time waits where its servers have come up.
    pub(crate) fn have_cluster(&mut self, files: Files, run: Option<Run>) {
        let before = self.leave();
        self.new_lab(files);
        let spot = self.shelf.open();
        self.shelf.christen(spot.lab, word(self.page.lang, "paste-lab"));
        match run {
            Some(run) => {
                self.enter(spot, run);
                self.waits = true;
            }
            None => self.start_whole(spot),
        }
        if let Some(before) = before {
            self.did(Deed::Opened, Transition::Spot(before));
        }
        self.wish(Wish::Address(Visit::Step, spot.lab.0));
    }
}
