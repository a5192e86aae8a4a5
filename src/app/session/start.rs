//! What the page starts with, and how time passes on the wall.

use crate::app::Session;
use crate::app::classroom::Desk;
use crate::app::classroom::draft::ExerciseDraft;
use crate::app::console::fallback_node::Detour;
use crate::app::console::input::Unfold;
use crate::app::console::line_editor::Typing;
use crate::app::controls::key_form;
use crate::app::effects::{Kept, Visit, Wish};
use crate::app::labs::editor;
use crate::app::labs::editor::Workbench;
use crate::app::labs::ids::LabId;
use crate::app::labs::store::Shelf;
use crate::app::labs::trash::Bin;
use crate::app::lessons::Class;
use crate::app::lessons::first_steps::Steps;
use crate::app::narration::current_story::ToldStory;
use crate::app::playback::state::Playback;
use crate::app::playback::zoom::Lens;
use crate::app::run::pending_branches;
use crate::app::storage::Storage;
use crate::app::undo::history::Past;
use crate::compose::Files;
use crate::compose::labs::LABS;
use crate::seam::msg::speed::Tempo;
use crate::seam::page::Page;
use crate::words::Seed;
use std::collections::BTreeMap;

impl Session {
    /// A page with nothing on it.
    pub(crate) fn empty(page: Page, shelf: Shelf) -> Session {
        Session {
            bench: Workbench::new(Files::new()),
            run: None,
            playback: Playback::new(Tempo::Auto),
            lens: Lens::default(),
            card: ToldStory::default(),
            selected: None,
            asked: None,
            follow: true,
            detour: Detour::default(),
            typing: Typing::default(),
            unfold: Unfold::default(),
            wiped: None,
            page,
            class: Class::default(),
            desk: Desk::default(),
            draft: None,
            steps: Steps::default(),
            menu: None,
            drawing: None,
            notice: None,
            share: None,
            pasted: None,
            loose: Files::new(),
            warnings: Default::default(),
            opening: None,
            guest: None,
            kept_guest: None,
            article: None,
            cue: None,
            embedding: None,
            shelf,
            bin: Bin::default(),
            storage: Storage::default(),
            keys: key_form::KeysForm::default(),
            hand: None,
            moving: None,
            unfolded: None,
            past: Past::default(),
            past_of: LabId::default(),
            pasts: BTreeMap::new(),
            practice: None,
            drilled: 0,
            later: None,
            waits: false,
            speaks: false,
            wishes: Vec::new(),
            seed: Seed(editor::SEED),
        }
    }

    /// These files, booted and playing from their first moment.
    pub fn new(bench: Workbench, page: Page) -> Session {
        let mut session = Session::empty(page, Shelf::default());
        session.new_lab(bench.files().clone());
        session.boot();
        session
    }

    /// What the page starts with: what is in its address; else what was open before; else a first visit, to
    /// a cluster that is whole and waits. In an article: what its author chose.
    pub fn start(kept: &Kept, page: Page) -> Session {
        if let Some(article) = &kept.article {
            return Session::in_article(article, kept, page);
        }
        let mut session = Session::empty(page, Shelf::new(kept));
        session.storage = Storage::new(&kept.always, kept.luck);
        session.desk = Desk::of(kept);
        session.draft = ExerciseDraft::of(kept);
        session.load_records(&BTreeMap::new());
        session.resume_desk();
        session.class.recall(kept);
        session.speaks = kept.always.contains_key("lang");
        let tempo = kept.always.get("speed").map(|kept| Tempo::of_kept(kept));
        session.playback.tempo = tempo.unwrap_or_default();
        let last = session.last_open(kept);
        match (&kept.link, last) {
            (Some(link), _) => session.open_recording(link),
            (None, Some(spot)) => session.go_to(spot),
            (None, None) => {}
        }
        session.play_at_once();
        if session.run.is_none() && session.opening.is_none() {
            let notice = session.notice.take();
            session.begin(&LABS[0]);
            session.notice = notice;
        }
        let open = last.filter(|_| session.is_opening()).unwrap_or(session.shelf.open());
        if kept.link.is_none() && kept.lab != Some(open.lab.0) {
            session.wish(Wish::Address(Visit::Same, open.lab.0));
        }
        session
    }

    /// Whether time stands still, though nobody paused it: something is open that one reads or answers first.
    pub fn is_held(&self) -> bool {
        self.menu.is_some() || self.page.dialog.is_some() || self.shelf.listed || self.playback.held
    }

    /// Whether time stands still because somebody paused it, and goes on only when they play it.
    pub fn is_paused(&self) -> bool {
        let waits =
            self.waits || self.menu.is_some() || self.drawing.is_some() || self.hand.is_some();
        !self.playback.playing && !waits
    }

    /// Time passes on the wall. While a recording is opened only that goes on.
    pub(crate) fn pass(&mut self, elapsed: u64) {
        self.shelf.pass(elapsed);
        self.past.pass(self.shelf.date(), self.is_paused(), self.page.is_tight());
        if self.opening.is_some() {
            return self.play_on(elapsed);
        }
        self.catch_up(pending_branches::PIECE);
        self.grade_on();
        if self.shelf.is_due() {
            self.keep_open();
        }
        self.spend(elapsed);
        if self.is_held() { self.playback.wall += elapsed } else { self.frame(elapsed) }
    }
}
