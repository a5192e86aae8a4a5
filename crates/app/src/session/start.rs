//! Creates the session at page load: for a first visit, the last open lab, a link or an embedding article.

use super::state::ConsoleState;
use crate::address::{self, RING_WITH_TEXT};
use crate::classroom::Classroom;
use crate::classroom::draft::ExerciseDraft;
use crate::controls::hashing::Hashing;
use crate::controls::keys::KeysPanel;
use crate::controls::keys::address::KeysRequest;
use crate::controls::pins::Pins;
use crate::effects::Effects;
use crate::labs::editor;
use crate::labs::editor::Editor;
use crate::labs::sharing::embed_draft::EmbedDraft;
use crate::labs::storage::open_lab::OpenLab;
use crate::labs::storage::{Storage, last_moment};
use crate::labs::store::LabStore;
use crate::labs::trash::Trash;
use crate::learning::challenges::Challenges;
use crate::lessons::Lessons;
use crate::lessons::first_steps::TourState;
use crate::simulation::application::ApplicationPanel;
use crate::simulation::narration::seen::SeenChapters;
use crate::simulation::playback::state::Playback;
use crate::simulation::server_version;
use crate::tools::builder::Builder;
use crate::tools::builder::address::{StepsRequest, has_layout};
use crate::tools::what_if::WhatIf;
use crate::{Notice, Session};
use slotlab_client_tools::compose::labs::LABS;
use slotlab_client_tools::compose::server_choice::{self, ServerChoice};
use slotlab_client_tools::compose::{Files, labs};
use slotlab_common::i18n::text;
use slotlab_common::primitives::{Seed, from_json};
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::{BrowserState, Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::messages::lab::EMPTY_LAB;
use slotlab_ui_protocol::messages::lab_store::{LabId, RunRef};
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{Message, Navigation};
use slotlab_ui_protocol::page::{NarrationPace, Page, StageKind, Topic};
use slotlab_ui_protocol::view::figure::STILL_SIZES;
use std::collections::BTreeMap;

impl Session {
    /// A session without a lab or a run.
    pub(crate) fn empty(page: Page, labs: LabStore) -> Session {
        Session {
            run: None,
            playback: Playback::new(PlaybackSpeed::Auto),
            page,
            notice: None,
            effects: Effects::default(),
            simulation: Default::default(),
            console: ConsoleState { follows_redirects: true, ..Default::default() },
            controls: Default::default(),
            tools: Default::default(),
            navigation: Default::default(),
            editor: Editor::new(Files::new()),
            labs,
            trash: Trash::default(),
            storage: Storage::default(),
            opening: None,
            import: Default::default(),
            undo: Default::default(),
            sharing: Default::default(),
            embed: Default::default(),
            lessons: Lessons::default(),
            learning: Default::default(),
            classroom: Classroom::default(),
            exercise_draft: None,
            warnings: Default::default(),
            is_program_partial: false,
            has_chosen_language: false,
            seed: Seed(editor::SEED),
        }
    }

    /// Creates a session that boots the workbench's files and plays from the start.
    pub fn new(editor: Editor, page: Page) -> Session {
        let mut session = Session::empty(page, LabStore::default());
        session.new_lab(editor.files().clone());
        session.boot();
        session
    }

    /// Creates the session at page load. It opens the link in the address, else the lab that was open last, else the
    /// default lab with its cluster formed and playback waiting. An embed opens what its author chose.
    pub fn start(stored: &BrowserState, page: Page) -> Session {
        if let Some(article) = &stored.article {
            return Session::in_article(article, stored, page);
        }
        let mut session = Session::empty(page, LabStore::new(stored));
        session.storage = Storage::new(&stored.local_storage, stored.tab_id);
        super::bar::restore(&mut session, stored);
        session.controls.keys = KeysPanel::restore(stored);
        session.controls.pins = Pins::restore(stored);
        session.sharing.embed_draft = EmbedDraft::restore(stored);
        session.learning.challenges = Challenges::restore(stored);
        session.learning.tour = TourState::restore(stored);
        session.playback.seen_chapters = SeenChapters::restore(stored);
        session.controls.hashing = Hashing::restore(stored);
        session.tools.builder = Builder::restore(stored);
        session.tools.what_if = WhatIf::restore(stored);
        session.simulation.application = ApplicationPanel::restore(stored);
        session.classroom = Classroom::of(stored);
        session.exercise_draft = ExerciseDraft::of(stored);
        session.load_records(&BTreeMap::new());
        session.resume_classroom();
        session.lessons.restore(stored);
        session.has_chosen_language = stored.local_storage.contains_key("lang");
        let speed =
            stored.local_storage.get("speed").map(|stored| PlaybackSpeed::from_stored(stored));
        session.playback.speed = speed.unwrap_or_default();
        let last = session.last_open(stored);
        match (&stored.link, last) {
            (Some(link), _) => session.open_recording(link),
            (None, Some(run_to_open)) => session.go_to(run_to_open),
            (None, None) => {}
        }
        session.replay_immediately();
        if session.run.is_none() && session.opening.is_none() {
            let notice = session.notice.take();
            session.begin_built_in_lab(&LABS[0]);
            session.notice = notice;
        }
        let open = last.filter(|_| session.is_opening()).unwrap_or(session.labs.open());
        if stored.link.is_none() && stored.lab != Some(open.lab.0) {
            session.effects.push(Effect::UpdateHistory(HistoryUpdate::Replace, open.lab.0));
        }
        session
    }

    /// Opens the lab and the screen that the page's address names.
    pub(super) fn apply_address(&mut self, pairs: &[(String, String)], pace: NarrationPace) {
        self.playback.pace = pace;
        let value = |name: &str| address::value(pairs, name);
        let is_embedded = self.embed.article.is_some();
        // The builder's layout has its own server version.
        let shows_lab = value("topic") != Some(Topic::Build.name())
            || is_embedded && StepsRequest::read(pairs).is_some_and(|it| it.is_of_lab());
        let server = value("server").filter(|_| shows_lab);
        let has_keys = matches!(KeysRequest::read(pairs, self.page.lang), Ok(Some(_)));
        let lab = value("lab").filter(|it| !is_embedded && !it.is_empty());
        if let Some(name) = lab.filter(|it| *it != EMPTY_LAB && labs::find(it).is_none()) {
            self.navigation.needs_update = true;
            self.notice = Some(Notice::NoSuchLab(name.chars().take(40).collect()));
        } else if has_keys
            || super::figure::repeats_script(self, pairs)
            || lab.or(server).or(value("seed")).is_some()
        {
            self.start_on(lab, server, value("seed"));
        }
        if is_embedded {
            self.navigation.embed_address = pairs.to_vec();
            super::bar::limit_tabs(self, value("tabs").unwrap_or_default());
        }
        if !is_embedded || value("src").is_none() {
            self.open_screen(pairs);
        }
        if is_embedded {
            super::figure::apply_address(self, pairs);
        }
        self.navigation.overrides_bookmark = self.navigation.was_requested && !is_embedded;
    }

    /// Opens the topic, the step and the view that an address names.
    pub(super) fn open_screen(&mut self, pairs: &[(String, String)]) {
        let value = |name: &str| address::value(pairs, name);
        let topic = Topic::ALL.iter().copied().find(|topic| Some(topic.name()) == value("topic"));
        self.navigation.topic = topic.unwrap_or(self.navigation.topic);
        match (topic, value("key")) {
            (Some(Topic::Hash), Some(key)) => {
                self.route(Message::Hash(HashMessage::Show(key.into())))
            }
            (Some(Topic::Build), _) => {
                if has_layout(pairs) || value("server").is_some() {
                    self.tools.builder = Builder::of_pairs(pairs);
                }
                self.tools.builder.requested_steps = StepsRequest::read(pairs);
            }
            (Some(Topic::WhatIf), _) => self.tools.what_if.apply_address(pairs),
            _ => self.simulation.application.apply_address(pairs),
        }
        if let Some(keys) = value("keys").filter(|it| topic == Some(Topic::Hash) && !it.is_empty())
            && let Err(error) = self.controls.hashing.show_keys(keys, value("key"), self.page.lang)
        {
            self.notice = Some(Notice::InvalidOption(error));
        }
        crate::learning::flow::course_steps::apply_address(self, pairs);
        let needs_keys = self.embed.article.as_ref().is_some_and(super::keys::needs_keys);
        match KeysRequest::read(pairs, self.page.lang) {
            // The script of a link may have run before the address is read.
            Ok(Some(_)) if needs_keys && self.is_from_link() && value("src").is_none() => {
                let error = text(self.page.lang, "address-keys-in-run", &[]);
                self.notice = Some(Notice::InvalidOption(error));
            }
            Ok(request) => self.controls.keys.requested = request,
            Err(error) => self.notice = Some(Notice::InvalidOption(error)),
        }
        super::pins::apply_address(self, pairs);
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
            let description = text(self.page.lang, "address-unknown", &[("name", name.into())]);
            self.notice = Some(Notice::InvalidOption(description));
        }
    }

    /// Starts an article's lab, or else a new built-in one, with the server version and seed from the address. Links
    /// and lessons keep their own.
    fn start_on(&mut self, lab: Option<&str>, server: Option<&str>, seed: Option<&str>) {
        let Ok(seed) = seed.map_or(Ok(editor::SEED), str::parse) else {
            self.notice =
                Some(Notice::InvalidOption(text(self.page.lang, "address-bad-seed", &[])));
            return;
        };
        let Ok(profile) = server.map(str::parse).transpose() else {
            self.navigation.needs_update = true;
            let name = server.unwrap_or_default();
            self.notice =
                Some(Notice::InvalidOption(server_version::unknown(self.page.lang, name)));
            return;
        };
        let article = self.embed.article.clone().unwrap_or_default();
        if self.is_from_link() || !article.lesson.is_empty() {
            return;
        }
        (self.navigation.requested_server, self.seed) = (profile, Seed(seed));
        let lab = lab.unwrap_or(&article.lab);
        if self.embed.article.is_some() {
            super::embed_source::discard_initial_lab(self);
        }
        self.opening = None;
        if lab == EMPTY_LAB {
            self.begin_empty(profile.map_or(ServerChoice::Image, ServerChoice::Fixed));
        } else {
            self.leave_run();
            self.new_lab(labs::find(lab).unwrap_or(&LABS[0]).files_in(self.page.lang));
            if let Some(profile) = profile {
                self.editor.replace_files(server_choice::switch(self.editor.files(), profile));
            }
            self.start_formed_cluster(self.labs.open());
        }
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Replace, self.labs.open().lab.0));
        self.embed.pending_article = self.embed.article.clone();
    }

    fn is_from_link(&self) -> bool {
        self.sharing.shared_run.is_some()
            || self.opening.is_some() && self.opening_run_ref().is_none()
    }

    /// The run to reopen: the one that this tab had open, or else the latest of any tab. A run in which the page
    /// crashed or hung is not reopened automatically.
    fn last_open(&mut self, stored: &BrowserState) -> Option<RunRef> {
        let has_flag = |key: &str| stored.session_storage.contains_key(key);
        let has_crashed = has_flag("trial") || has_flag(super::opening::REPLAYING_KEY);
        for key in ["trial", super::opening::REPLAYING_KEY, "fresh"]
            .into_iter()
            .filter(|key| has_flag(key))
        {
            self.effects.push(Effect::SetTabValue { key: key.into(), value: None });
        }
        let open: Option<OpenLab> =
            stored.session_storage.get("open").and_then(|it| from_json(it).ok());
        let (mut run_to_open, tab_run) = (None, open.as_ref().map(|open| open.run_ref));
        if let Some(OpenLab { run_ref: open, lab, shared_run }) = open {
            self.sharing.restored_shared_run = shared_run.map(|shared_run| (open, shared_run));
            if let Some(lab) = lab {
                self.labs.put(open.lab, Some(lab));
            }
            // The browser's history entry names its lab, which takes precedence.
            run_to_open =
                Some(open).filter(|open| stored.lab.is_none_or(|lab| LabId(lab) == open.lab));
        }
        last_moment::restore(&mut self.labs, stored);
        if let Some(previous_run) = tab_run.filter(|_| !has_crashed && !has_flag("fresh")) {
            // The address may lead to another lab.
            self.labs.save_snapshot(previous_run.lab, &mut self.effects);
        }
        let of_history_entry = || self.labs.last_run(LabId(stored.lab?));
        let exists = |run_to_open: &RunRef| self.labs.get(run_to_open.lab).is_some();
        let run_to_open = run_to_open
            .filter(exists)
            .or_else(of_history_entry)
            .or(tab_run.filter(exists))
            .or_else(|| self.labs.latest_run())?;
        if has_crashed {
            self.notice = Some(Notice::Crashed);
            self.labs.mark_crashed(run_to_open);
            self.persist_lab(run_to_open.lab);
        }
        (!has_crashed && !has_flag("fresh")).then_some(run_to_open)
    }

    /// Creates the session of an embed: the moment in its link, or else a formed cluster with playback waiting.
    fn in_article(article: &Article, stored: &BrowserState, page: Page) -> Session {
        let empty_state =
            BrowserState { date: stored.date, tab_id: stored.tab_id, ..BrowserState::default() };
        let mut session = Session::empty(page, LabStore::new(&empty_state));
        session.has_chosen_language = article.lang.is_some();
        session.embed.article = Some(article.clone());
        session.load_embed_work(stored);
        session.learning.tour.is_shown = article.shows_steps;
        if let Some(link) = &stored.link {
            session.open_recording(link);
            session.replay_immediately();
        }
        let needs_lab = session.run.is_none() && session.opening.is_none();
        if needs_lab && article.lab == EMPTY_LAB {
            session.begin_empty(ServerChoice::Image);
        } else if needs_lab {
            let built_in = labs::find(&article.lab);
            session.begin_built_in_lab(built_in.unwrap_or(&LABS[0]));
            if built_in.is_none() && !article.lab.is_empty() {
                session.notice = Some(Notice::NoSuchLab(article.lab.clone()));
            }
        }
        session.embed.pending_article = Some(article.clone());
        session.apply_pending_options();
        session.sync_lessons();
        session
    }

    /// The session that a reader of `article` would see, with the run of `link`. `None` if it takes too long to
    /// prepare.
    pub(crate) fn for_reader(
        &self,
        article: &Article,
        link: Option<&str>,
        stage: (f64, f64),
    ) -> Option<Session> {
        self.for_address(article, link, stage, None)
    }

    /// The session of a figure with these options, once it is ready for its first press.
    pub(crate) fn for_figure(
        &self,
        options: &[(&str, String)],
        link: Option<&str>,
    ) -> Option<Session> {
        let flags = [("embed", String::new()), ("figure", String::new())];
        let pairs =
            flags.iter().chain(options).map(|(name, value)| ((*name).into(), value.clone()));
        let pairs: Vec<_> = pairs.collect();
        self.for_address(&Article::read(&pairs)?, link, STILL_SIZES[0], Some(pairs))
    }

    fn for_address(
        &self,
        article: &Article,
        link: Option<&str>,
        stage_size: (f64, f64),
        address: Option<Vec<(String, String)>>,
    ) -> Option<Session> {
        const MAX_PIECES: usize = 200;
        let stored = BrowserState { link: link.map(str::to_owned), ..BrowserState::default() };
        let mut session = Session::in_article(
            article,
            &stored,
            Page { stage_size, lang: self.page.lang, ..Page::default() },
        );
        session.lessons.loaded_library.clone_from(&self.lessons.loaded_library);
        if let Some(pairs) = address {
            session.page.lang = article.lang.unwrap_or(session.page.lang);
            session.update(Message::Navigate(Navigation::Start(pairs, NarrationPace::default())));
        }
        for _ in 0..MAX_PIECES {
            if session.embed.pending_article.is_none() && !session.is_preparing_article() {
                return Some(session);
            }
            session.update(Message::Frame { elapsed: 0 });
        }
        None
    }
}
