//! What the page starts with: a first visit, the last lab, a link, or what an article asks for.

use crate::app::application::ApplicationPanel;
use crate::app::builder::Builder;
use crate::app::builder::address::{StepsRequest, has_layout};
use crate::app::challenges::Challenges;
use crate::app::classroom::Classroom;
use crate::app::classroom::draft::ExerciseDraft;
use crate::app::console::fallback_node::Detour;
use crate::app::console::input::Unfold;
use crate::app::console::line_editor::Typing;
use crate::app::controls::key_form;
use crate::app::effects::{Effect, Effects, Kept, Visit};
use crate::app::hashing::Hashing;
use crate::app::keys::KeysPanel;
use crate::app::keys::actions::progress;
use crate::app::keys::address::KeysRequest;
use crate::app::labs::editor;
use crate::app::labs::editor::Workbench;
use crate::app::labs::ids::{LabId, Spot};
use crate::app::labs::server_version;
use crate::app::labs::store::LabStore;
use crate::app::labs::trash::Trash;
use crate::app::lessons::first_steps::Steps;
use crate::app::lessons::{Class, ClassMsg};
use crate::app::narration::current_story::ToldStory;
use crate::app::narration::seen::SeenChapters;
use crate::app::navigation::address::{self, RING_WITH_TEXT};
use crate::app::playback::state::Playback;
use crate::app::playback::zoom::Lens;
use crate::app::sharing::article_script;
use crate::app::sharing::article_script::{ANSWER_US, CALM_US, REPLAY};
use crate::app::storage::open_lab::Open;
use crate::app::storage::{Storage, last_moment};
use crate::app::undo::history::Past;
use crate::app::undo::history::saved::Histories;
use crate::app::what_if::WhatIf;
use crate::app::{Notice, Session};
use crate::compose::labs::LABS;
use crate::compose::server_choice::{self, ServerChoice};
use crate::compose::{Files, labs};
use crate::protocol::article::Article;
use crate::protocol::msg::Msg;
use crate::protocol::msg::builder::CreateStepsMsg;
use crate::protocol::msg::hashing::HashMsg;
use crate::protocol::msg::lab::EMPTY_LAB;
use crate::protocol::msg::speed::Tempo;
use crate::protocol::page::{NarrationPace, Page, StageKind, Topic};
use crate::say::text;
use crate::teach::LessonLine;
use crate::words::{Seed, Time, from_json};
use std::collections::BTreeMap;

impl Session {
    /// A page with nothing on it.
    #[expect(clippy::too_many_lines, reason = "a table: one line for each field")]
    pub(crate) fn empty(page: Page, lab_store: LabStore) -> Session {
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
            queue: Default::default(),
            unfold: Unfold::default(),
            wiped: None,
            page,
            navigation: Default::default(),
            playground: Default::default(),
            card_state: Default::default(),
            keys_panel: Default::default(),
            pins: Default::default(),
            nodes_panel: Default::default(),
            failures_panel: Default::default(),
            diagnosis: Default::default(),
            lesson_controls: Default::default(),
            lesson_input: Default::default(),
            challenges: Default::default(),
            design: Default::default(),
            hashing: Hashing::default(),
            builder: Builder::default(),
            what_if: WhatIf::default(),
            application: Default::default(),
            replays: Default::default(),
            question: None,
            class: Class::default(),
            desk: Classroom::default(),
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
            omitted_embed_tabs: Default::default(),
            shelf: lab_store,
            bin: Trash::default(),
            storage: Storage::default(),
            keys: key_form::KeysForm::default(),
            hand: None,
            moving: None,
            unfolded: None,
            past: Past::default(),
            recorder: Default::default(),
            histories: Histories::default(),
            practice: None,
            drilled: 0,
            later: None,
            waits: false,
            speaks: false,
            effects: Effects::default(),
            seed: Seed(editor::SEED),
        }
    }

    /// These files, booted and playing from their first moment.
    pub fn new(bench: Workbench, page: Page) -> Session {
        let mut session = Session::empty(page, LabStore::default());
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
        let mut session = Session::empty(page, LabStore::new(kept));
        session.storage = Storage::new(&kept.always, kept.luck);
        super::bar::restore(&mut session, kept);
        session.keys_panel = KeysPanel::restore(kept);
        session.challenges = Challenges::restore(kept);
        session.steps = Steps::restore(kept);
        session.playback.seen = SeenChapters::restore(kept);
        session.hashing = Hashing::restore(kept);
        session.builder = Builder::restore(kept);
        session.what_if = WhatIf::restore(kept);
        session.application = ApplicationPanel::restore(kept);
        session.desk = Classroom::of(kept);
        session.draft = ExerciseDraft::of(kept);
        session.load_records(&BTreeMap::new());
        session.resume_classroom();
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
            session.effects.push(Effect::Address(Visit::Same, open.lab.0));
        }
        session
    }

    /// Opens the lab and the screen that the page's address names.
    pub(super) fn follow_address(&mut self, pairs: &[(String, String)], pace: NarrationPace) {
        self.playback.pace = pace;
        let value = |name: &str| address::value(pairs, name);
        let is_embedded = self.article.is_some();
        // The builder's layout has a version of its own.
        let shows_lab = value("topic") != Some(Topic::Build.name())
            || is_embedded && StepsRequest::read(pairs).is_some_and(|it| it.is_of_lab());
        let server = value("server").filter(|_| shows_lab);
        let has_keys = matches!(KeysRequest::read(pairs, self.page.lang), Ok(Some(_)));
        let lab = value("lab").filter(|it| !is_embedded && !it.is_empty());
        if let Some(name) = lab.filter(|it| *it != EMPTY_LAB && labs::find(it).is_none()) {
            self.navigation.needs_update = true;
            self.notice = Some(Notice::NoSuchLab(name.chars().take(40).collect()));
        } else if has_keys || lab.or(server).or(value("seed")).is_some() {
            self.start_on(lab, server, value("seed"));
        }
        if is_embedded {
            self.navigation.embed_address = pairs.to_vec();
            super::bar::limit_tabs(self, value("tabs").unwrap_or_default());
        }
        if !is_embedded || value("src").is_none() {
            self.open_screen(pairs);
        }
        self.navigation.overrides_bookmark = self.navigation.was_requested && !is_embedded;
    }

    /// Opens the topic, the step and the view that an address names.
    pub(super) fn open_screen(&mut self, pairs: &[(String, String)]) {
        let value = |name: &str| address::value(pairs, name);
        let topic = Topic::ALL.iter().copied().find(|topic| Some(topic.name()) == value("topic"));
        self.navigation.topic = topic.unwrap_or(self.navigation.topic);
        match (topic, value("key")) {
            (Some(Topic::Hash), Some(key)) => self.take(Msg::Hash(HashMsg::Show(key.into()))),
            (Some(Topic::Build), _) => {
                if has_layout(pairs) || value("server").is_some() {
                    self.builder = Builder::of_pairs(pairs);
                }
                self.builder.requested_steps = StepsRequest::read(pairs);
            }
            (Some(Topic::WhatIf), _) => self.what_if.follow_address(pairs),
            _ => self.application.follow_address(pairs),
        }
        if let Some(keys) = value("keys").filter(|it| topic == Some(Topic::Hash) && !it.is_empty())
            && let Err(error) = self.hashing.show_keys(keys, value("key"), self.page.lang)
        {
            self.notice = Some(Notice::Miscued(error));
        }
        super::course_steps::follow_address(self, pairs);
        let needs_keys = self.article.as_ref().is_some_and(super::keys::needs_keys);
        match KeysRequest::read(pairs, self.page.lang) {
            // The script of a link may have run before the address is read.
            Ok(Some(_)) if needs_keys && self.is_from_link() && value("src").is_none() => {
                let error = text(self.page.lang, "address-keys-in-run", &[]);
                self.notice = Some(Notice::Miscued(error));
            }
            Ok(request) => self.keys_panel.requested = request,
            Err(error) => self.notice = Some(Notice::Miscued(error)),
        }
        super::pins::follow_address(self, pairs);
        let view = match value("view") {
            Some(RING_WITH_TEXT) => Some(StageKind::Ring),
            name => name.and_then(StageKind::named),
        };
        view.into_iter().for_each(|view| self.navigation.set_view(view));
        // In an article, `view=ring` means the ring without the explanations.
        self.navigation.was_requested =
            topic.is_some() || view.is_some_and(|it| it != StageKind::Ring);
        let unknown =
            [value("topic").filter(|_| topic.is_none()), value("view").filter(|_| view.is_none())];
        if let Some(name) = unknown.into_iter().flatten().find(|name| !name.is_empty()) {
            self.navigation.needs_update = true;
            let name: String = name.chars().take(40).collect();
            let says = text(self.page.lang, "address-unknown", &[("name", name.into())]);
            self.notice = Some(Notice::Miscued(says));
        }
    }

    /// Starts an article's lab, or else a new built-in one, with the version and the seed that the address names. A link
    /// and a lesson have their own.
    fn start_on(&mut self, lab: Option<&str>, server: Option<&str>, seed: Option<&str>) {
        let Ok(seed) = seed.map_or(Ok(editor::SEED), str::parse) else {
            self.notice = Some(Notice::Miscued(text(self.page.lang, "address-bad-seed", &[])));
            return;
        };
        let Ok(profile) = server.map(str::parse).transpose() else {
            self.navigation.needs_update = true;
            let name = server.unwrap_or_default();
            self.notice = Some(Notice::Miscued(server_version::unknown(self.page.lang, name)));
            return;
        };
        let article = self.article.clone().unwrap_or_default();
        if self.is_from_link() || !article.lesson.is_empty() {
            return;
        }
        (self.navigation.requested_server, self.seed) = (profile, Seed(seed));
        let lab = lab.unwrap_or(&article.lab);
        if self.article.is_some() {
            super::embed_source::discard_initial_lab(self);
        }
        self.opening = None;
        if lab == EMPTY_LAB {
            self.begin_empty(profile.map_or(ServerChoice::Image, ServerChoice::Fixed));
        } else {
            self.leave();
            self.new_lab(labs::find(lab).unwrap_or(&LABS[0]).files_in(self.page.lang));
            if let Some(profile) = profile {
                self.bench.replace_files(server_choice::switch(self.bench.files(), profile));
            }
            self.start_whole(self.shelf.open());
        }
        self.effects.push(Effect::Address(Visit::Same, self.shelf.open().lab.0));
        self.cue = self.article.clone();
    }

    fn is_from_link(&self) -> bool {
        self.guest.is_some() || self.opening.is_some() && self.opening_spot().is_none()
    }

    /// What this window had open; else the lab that was open last, anywhere. A run in which the page stopped
    /// is not opened by itself again.
    fn last_open(&mut self, kept: &Kept) -> Option<Spot> {
        let noted = |key: &str| kept.noted.contains_key(key);
        for key in ["trial", "fresh"].into_iter().filter(|key| noted(key)) {
            self.effects.push(Effect::Note { key: key.into(), value: None });
        }
        let open: Option<Open> = kept.noted.get("open").and_then(|it| from_json(it).ok());
        let (mut spot, noted_spot) = (None, open.as_ref().map(|open| open.spot));
        if let Some(Open { spot: open, lab, guest }) = open {
            self.kept_guest = guest.map(|guest| (open, guest));
            if let Some(lab) = lab {
                self.shelf.put(open.lab, Some(lab));
            }
            // A step of the browser's history knows its lab.
            spot = Some(open).filter(|open| kept.lab.is_none_or(|lab| LabId(lab) == open.lab));
        }
        last_moment::restore(&mut self.shelf, kept);
        if let Some(left) = noted_spot.filter(|_| !noted("trial") && !noted("fresh")) {
            // The address may lead to another lab.
            self.shelf.save_snapshot(left.lab, &mut self.effects);
        }
        let of_step = || self.shelf.last_run(LabId(kept.lab?));
        let known = |spot: &Spot| self.shelf.get(spot.lab).is_some();
        let spot = spot
            .filter(known)
            .or_else(of_step)
            .or(noted_spot.filter(known))
            .or_else(|| self.shelf.latest())?;
        if noted("trial") {
            self.notice = Some(Notice::Stopped);
            self.shelf.stop(spot);
            self.keep_lab(spot.lab);
        }
        (!noted("trial") && !noted("fresh")).then_some(spot)
    }

    /// The page in an article: a cluster that is whole and waits, or the moment in the address.
    fn in_article(article: &Article, kept: &Kept, page: Page) -> Session {
        let nothing = Kept { date: kept.date, luck: kept.luck, ..Kept::default() };
        let mut session = Session::empty(page, LabStore::new(&nothing));
        session.speaks = article.lang.is_some();
        session.article = Some(article.clone());
        session.steps.shown = article.steps;
        if let Some(link) = &kept.link {
            session.open_recording(link);
            session.play_at_once();
        }
        let needs_lab = session.run.is_none() && session.opening.is_none();
        if needs_lab && article.lab == EMPTY_LAB {
            session.begin_empty(ServerChoice::Image);
        } else if needs_lab {
            let project = labs::find(&article.lab);
            session.begin(project.unwrap_or(&LABS[0]));
            if project.is_none() && !article.lab.is_empty() {
                session.notice = Some(Notice::NoSuchLab(article.lab.clone()));
            }
        }
        session.cue = Some(article.clone());
        session.take_cue();
        session.look_at_class();
        session
    }

    /// What the reader of `article` comes to, with the run of `link` if it has one; None if that takes long to play.
    pub fn for_reader(
        &self,
        article: &Article,
        link: Option<&str>,
        stage: (f64, f64),
    ) -> Option<Session> {
        const MAX_PIECES: usize = 200;
        let kept = Kept { link: link.map(str::to_owned), ..Kept::default() };
        let mut session = Session::in_article(
            article,
            &kept,
            Page { stage, lang: self.page.lang, ..Page::default() },
        );
        session.class.book.clone_from(&self.class.book);
        for _ in 0..MAX_PIECES {
            if session.cue.is_none() {
                return Some(session);
            }
            session.update(Msg::Frame { elapsed: 0 });
        }
        None
    }

    /// Does what the address asks for and has had to wait for its run.
    pub(super) fn take_cue(&mut self) {
        super::keys::follow_address(self);
        self.prepare_article();
        let is_ready = self.opening.is_none() && self.cue.is_none();
        let Some(request) = self.builder.requested_steps.take_if(|_| is_ready) else { return };
        self.navigation.open(Topic::Build);
        if request.is_of_lab() {
            self.recorder.create_steps = Some(CreateStepsMsg::OfLab(String::new()));
        }
        if let Err(why) = self.builder.open_requested(&request, self.run.as_ref(), self.page.lang) {
            self.notice = Some(Notice::Miscued(why));
        }
    }

    /// Whether an embed's `script` or `at` waits for keys that are being written.
    pub(crate) fn awaits_keys(&self) -> bool {
        self.cue.as_ref().is_some_and(super::keys::needs_keys)
            && self.run.as_ref().and_then(progress).is_some_and(|it| it.is_running())
    }

    fn prepare_article(&mut self) {
        let has_book = !self.class.library().is_empty() || self.class.failed;
        let is_ready = self.opening.is_none() && !self.awaits_keys();
        let can = |cue: &mut Article| is_ready && (cue.lesson.is_empty() || has_book);
        let Some(cue) = self.cue.take_if(can) else { return };
        let done = match cue.lesson.as_str() {
            "" => self.play_script(&cue.script).and_then(|()| self.stand_at(&cue.at)),
            lesson => self.open_lesson(lesson),
        };
        self.page.show_panels(&cue.panels);
        if let Err(why) = done {
            self.notice = Some(Notice::Miscued(why));
        }
    }

    fn open_lesson(&mut self, name: &str) -> Result<(), String> {
        if self.class.named(name).is_none() {
            let all: Vec<&str> = self.class.library().iter().map(|own| own.id.as_str()).collect();
            let args = [("name", name.into()), ("all", all.join(", ").into())];
            return Err(text(self.page.lang, "cue-no-lesson", &args));
        }
        self.learn(ClassMsg::Enter(name.to_owned()));
        Ok(())
    }

    fn play_script(&mut self, script: &str) -> Result<(), String> {
        let lang = self.page.lang;
        let lines = article_script::lines(script, lang)?;
        for (line, nth) in lines.iter().zip(1usize..) {
            if let Some(why) = self.perform(line) {
                return Err(text(lang, "cue-line", &[("nth", nth.into()), ("why", why.into())]));
            }
            if matches!(line, LessonLine::Type(_)) {
                self.perform(&LessonLine::Wait(ANSWER_US));
            }
        }
        if let Some(now) =
            self.run.as_ref().filter(|_| !lines.is_empty()).map(|run| run.world().now())
        {
            // What the last line began is what the reader came to see.
            self.transport().seek(now);
            self.playback.play();
            self.waits = false;
        }
        Ok(())
    }

    /// Plays the run from a moment before its first failure, as if for the first time, and without the idle time
    /// at its end.
    pub(super) fn replay(&mut self) {
        let Some(run) = &mut self.run else { return };
        let (beats, acts) = (run.all_beats(), run.timeline().actions());
        let first =
            beats.first().map_or(run.zero(), |beat| Time(beat.at.0.saturating_sub(CALM_US)));
        let last = beats.last().map(|beat| beat.at).max(acts.last().map(|(at, _)| *at));
        run.seek(last.unwrap_or(first).plus_micros(ANSWER_US));
        run.again(&run.mark());
        run.look();
        let first = first.max(run.zero());
        self.transport().seek(first);
        self.card.again();
        self.playback.play();
        (self.waits, self.steps.shown) = (false, false);
    }

    fn stand_at(&mut self, at: &str) -> Result<(), String> {
        if at == REPLAY {
            self.replay();
            return Ok(());
        }
        let Some(run) = self.run.as_mut().filter(|_| !at.is_empty()) else { return Ok(()) };
        let moment = run.zero().plus_micros(article_script::moment(at, self.page.lang)?);
        run.seek(moment);
        self.transport().seek(moment);
        // How it ends is not told before it is seen.
        self.card.again();
        self.waits = true;
        Ok(())
    }
}
