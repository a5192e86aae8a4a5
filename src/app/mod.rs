//! Layer 9, the session: all that the page knows, and the one function that changes it.
//!
//! Pure: a frame brings the time that passed on the wall; there is no clock and no browser here.
//! Whatever is done to the cluster is an [`Action`] in the run's history, so that spec, seed and
//! actions tell any moment again. Absent: how it looks.

pub(crate) mod classroom;
pub(crate) mod console;
pub(crate) mod controls;
pub mod effects;
pub(crate) mod labs;
pub(crate) mod lessons;
pub(crate) mod narration;
pub(crate) mod playback;
pub(crate) mod run;
pub(crate) mod session;
pub(crate) mod sharing;
pub(crate) mod stage;
pub(crate) mod storage;
pub(crate) mod undo;
pub(crate) mod view;
pub(crate) mod warnings;

use crate::compose::Files;
use crate::seam::article::Article;
use crate::seam::msg::Msg;
use crate::seam::page;
use crate::seam::page::{Dialog, Page, Panel};
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Done, EntryId, Group, Refusal};
use crate::timeline::LaneId;
use crate::words::Seed;
use classroom::Desk;
use classroom::draft::ExerciseDraft;
use console::input::Unfold;
use console::line_editor::Typing;
use console::{fallback_node, input};
use controls::{key_form, partition_draft, slot_migration, slot_selection};
use effects::Wish;
use labs::editor::{Change, Workbench};
use labs::ids::LabId;
use labs::opening::Opening;
use labs::store::Shelf;
use labs::trash::Bin;
use labs::{ids, pasted_cluster};
use lessons::first_steps::Steps;
use lessons::{Class, drill};
use narration::current_story::ToldStory;
use playback::state::Playback;
use playback::zoom::Lens;
use run::Run;
use sharing::embed_options;
use sharing::guest::Guest;
use sharing::recording::SharedMoment;
use std::collections::BTreeMap;
use undo::history::Past;

/// Why something did not work; shown until it is dismissed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Notice {
    /// The world refused an action.
    Refused(Refusal),
    /// The files describe nothing that can run.
    NothingToRun,
    /// The browser keeps nothing: it has no more room, or is not allowed to.
    NotKept {
        /// Whether it has no more room.
        full: bool,
    },
    /// The page stopped in the run that was open last; it is on the shelf.
    Stopped,
    /// No chapter of a story is in sight to go to.
    NothingAhead,
    /// A terminal printed without end, and was interrupted.
    Flood,
    /// The run is as long as the page can keep.
    Full,
    /// The article asks for a lab that there is not.
    NoSuchLab(String),
    /// What it wants played first does not work: why, in a sentence.
    Miscued(String),
}

/// The menu of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OpenMenu {
    /// Whose.
    pub node: ContainerIx,
    /// Whether time ran when it was opened.
    played: bool,
}

/// All that the page knows.
#[derive(Debug)]
pub struct Session {
    /// The files and what is to be said of them.
    pub bench: Workbench,
    /// What runs, if anything does.
    pub run: Option<Run>,
    /// Time.
    pub playback: Playback,
    /// Which part of the run the track shows.
    pub lens: Lens,
    /// Which story stays on the screen after it was told.
    pub card: ToldStory,
    /// The server that is looked at.
    pub selected: Option<ContainerIx>,
    /// The server that was chosen for the console.
    pub asked: Option<ContainerIx>,
    /// Whether the console follows redirections.
    pub follow: bool,
    /// Whom the console offers instead of a node that does not answer.
    detour: fallback_node::Detour,
    /// What is typed into the console.
    pub typing: Typing,
    /// Whether a long answer opens the console's panel.
    pub unfold: Unfold,
    /// The last entry that was wiped off the console's screen.
    pub wiped: Option<EntryId>,
    /// What of the page is open, its language and theme.
    pub page: Page,
    /// Lessons.
    pub class: Class,
    /// The hand-ins of a class.
    pub desk: Desk,
    /// An exercise that is being made.
    pub draft: Option<ExerciseDraft>,
    /// The first minute's steps.
    pub steps: Steps,
    /// The menu that is open.
    pub menu: Option<OpenMenu>,
    /// The line between nodes that is being drawn.
    pub drawing: Option<partition_draft::PartitionDraft>,
    /// What did not work.
    pub notice: Option<Notice>,
    /// The moment that is shared.
    pub share: Option<SharedMoment>,
    /// The cluster that is being pasted.
    pub pasted: Option<pasted_cluster::PasteDraft>,
    /// Files that came by their names alone: their compose file may follow.
    loose: Files,
    /// Warnings that stay until they are dismissed.
    pub(crate) warnings: warnings::Warnings,
    /// The recording that is being opened.
    pub opening: Option<Opening>,
    /// Whose run this is, if not the learner's own.
    pub guest: Option<Guest>,
    /// The same of the run that was open before a reload, until that is played again.
    kept_guest: Option<(ids::Spot, Guest)>,
    /// The article that shows the page, if one does.
    pub article: Option<Article>,
    /// The same, until what it wants to begin with is done.
    cue: Option<Article>,
    /// What was chosen for an article of one's own.
    pub embedding: Option<embed_options::Embedding>,
    /// My labs,
    pub shelf: Shelf,
    /// and those that were deleted.
    pub bin: Bin,
    /// What is saved in the browser.
    pub(crate) storage: storage::Storage,
    /// The form that writes keys.
    pub keys: key_form::KeysForm,
    /// Slots that were taken from the ring.
    pub hand: Option<slot_selection::Handful>,
    /// Slots on their way to another master.
    pub moving: Option<slot_migration::Moving>,
    /// The shard whose nodes are shown where each shard is one disc.
    pub unfolded: Option<ContainerIx>,
    /// What was done in the lab that is open, and can be taken back,
    pub past: Past,
    /// which lab that is,
    past_of: LabId,
    /// and what was done in others.
    pasts: BTreeMap<LabId, Past>,
    /// What leads to a lane that is not there yet.
    later: Option<Msg>,
    /// The question of a drill, while somebody practises.
    pub practice: Option<drill::Practice>,
    /// So many questions were asked in this visit.
    drilled: u64,
    /// Whether time waits for the learner's first act.
    pub waits: bool,
    /// Whether the learner chose the language.
    speaks: bool,
    wishes: Vec<Wish>,
    seed: Seed,
}

impl Session {
    /// The next state.
    pub fn update(&mut self, msg: Msg) {
        let (before, is_frame) = (self.mark(&msg), matches!(msg, Msg::Frame { .. }));
        // It was an answer to the last press; the next one is about something else.
        if before.is_some() && self.notice == Some(Notice::NothingAhead) {
            self.notice = None;
        }
        let seeks = matches!(msg, Msg::Seek(_));
        self.take(msg);
        self.curb(seeks);
        self.unfold();
        self.note(before);
        self.take_cue();
        if let Some(run) = &self.run {
            self.playback.director.check(run.beats());
        }
        self.steps.look(self.run.as_ref());
        self.look_at_class();
        self.sync_desk();
        self.keep_detour(is_frame);
    }

    #[expect(clippy::too_many_lines, reason = "a table: one line says what a message does")]
    fn take(&mut self, msg: Msg) {
        if self.must_wait(&msg) {
            return;
        }
        if let Some(step) = self.on_the_line(&msg) {
            return self.partition(step);
        }
        match msg {
            Msg::Frame { elapsed } => {
                self.pass(elapsed);
                self.go_on_moving();
            }
            Msg::TogglePlay => {
                self.waits = false;
                self.playback.playing = !self.playback.playing;
            }
            Msg::Next
            | Msg::Back
            | Msg::Chapter(..)
            | Msg::Event(_)
            | Msg::Watch(_)
            | Msg::Hold(_)
            | Msg::Zoom(_)
            | Msg::Start
            | Msg::Now
            | Msg::Seek(_)
            | Msg::Nudge(_)
            | Msg::Tempo(_)
            | Msg::Faster(_) => self.travel(msg),
            Msg::CloseCard => self.card.close(),
            Msg::Card(story) => self.open_card(story),
            Msg::Copy(text) => self.wish(Wish::Copy(text)),
            Msg::Lane(lane) => self.switch(lane),
            Msg::Boot => self.boot(),
            Msg::Files(Change::Take(files)) if self.page.dialog == Some(Dialog::Desk) => {
                self.put_files(&files);
            }
            Msg::Files(change) => self.change(change),
            Msg::Shelf(ask) => self.ask(ask),
            Msg::Leave => self.keep_open(),
            Msg::Window => self.open_whole(),
            Msg::Elsewhere { key, value } => self.hear_elsewhere(&key, value.as_deref()),
            Msg::Storage(msg) => self.on_storage(msg),
            Msg::NotKept { wish, full } => self.not_kept(&wish, full),
            Msg::OpenFile(file) => self.bench.open(&file),
            Msg::ShowRemark { file, line } => self.bench.show(&file, line),
            Msg::Edit { file, text } => self.write(&file, text),
            Msg::OpenLab(name) => self.open_lab(&name),
            Msg::Open(text) => self.open_recording(&text),
            Msg::Paste(text) => self.paste(&text),
            Msg::PasteInPrompt { text, before } => self.paste_in_prompt(&text, before),
            Msg::Cluster(step) => self.paste_cluster(step),
            Msg::Fail(flaw) => self.opening = Some(Opening::Failed(flaw)),
            Msg::CloseOpening => self.close_opening(),
            Msg::Dialog(dialog) => self.show(dialog),
            Msg::Embed(pick) => self.embedding.iter_mut().for_each(|own| own.pick(pick.clone())),
            // It changes nothing here: another session plays it (`view::reel`).
            Msg::Shoot { .. } => {}
            Msg::Save => self.save(),
            Msg::Export => self.export(),
            Msg::Transcript => self.wish(Wish::Transcript),
            Msg::Undo => self.undo(),
            Msg::Redo => self.redo(),
            Msg::Act(action) => {
                self.act(action);
            }
            Msg::AddServer
            | Msg::LoseDisk(_)
            | Msg::Application(_)
            | Msg::MoveSlots { .. }
            | Msg::Keys(_) => self.control(msg),
            Msg::Slots(step) => self.handle_slots(step),
            Msg::Isolate(ix) => self.isolate(ix),
            Msg::Select(ix) => self.select(ix),
            Msg::Enter(ix) => self.take(Msg::Pick(ix)),
            Msg::EnterShard(ix) => self.take(Msg::Unfold(Some(ix))),
            // Who has the Node panel open has all that the card offers there.
            Msg::Pick(ix) if self.page.open.has(page::Panel::Node) => self.select(ix),
            Msg::Pick(ix) => self.open_menu(ix),
            Msg::Unfold(shard) => {
                (self.unfolded, self.selected) = (shard, shard.or(self.selected));
            }
            Msg::Deselect => self.selected = None,
            Msg::Menu(ix) => self.open_menu(ix),
            Msg::CloseMenu => self.close_menu(),
            Msg::OpenTerminal(ix) => self.talk_to(ix),
            Msg::Prompt => self.wish(Wish::Focus("cli")),
            Msg::Nodes => self.wish(Wish::Nodes),
            Msg::Partition(step) => self.partition(step),
            Msg::Input(line) => self.typing.set(line),
            Msg::Submit => self.submit(),
            Msg::Steps(shown) => self.steps.shown = shown,
            Msg::Class(step) => self.learn(step),
            Msg::Desk(step) => self.at_desk(step),
            Msg::Drill(step) => self.practise(step),
            Msg::Author(draw) => self.draw_up(draw),
            Msg::Say(line) => self.say(&line),
            Msg::Press(press) => self.press(press),
            Msg::WatchBoot => self.watch_boot(),
            Msg::Follow(follow) => {
                (self.asked, self.follow) = (self.asked(), follow);
            }
            Msg::Dismiss => self.dismiss_warnings(),
            Msg::Uploads(uploads) => self.take_uploads(uploads),
            Msg::Greeted => self.guest.iter_mut().for_each(|guest| guest.greets = false),
            Msg::Lang(lang) => {
                self.speaks = true;
                self.page.lang = lang;
                self.bench.speak(lang);
                self.keep("lang", lang.tag());
                self.wish(Wish::Dress);
            }
            Msg::Theme(theme) => {
                self.page.theme = theme;
                self.keep("theme", theme.name());
                self.wish(Wish::Dress);
            }
            Msg::Panel(Panel::Console) => self.fold(),
            Msg::ConsoleHeight(height) => {
                self.page.resize_console(height);
                self.keep(input::HEIGHT, format!("{:.0}", self.page.console_height));
            }
            Msg::Console(tab) => self.show_tab(tab),
            Msg::LogsOf(_)
            | Msg::Inspector(_)
            | Msg::Panel(_)
            | Msg::Show(_)
            | Msg::LedgerWords(_)
            | Msg::LedgerState(_)
            | Msg::Explain(_)
            | Msg::CloseTerm(_)
            | Msg::Resized { .. } => self.page.update(msg),
        }
    }

    /// Does `action`; a refusal is kept for the learner to read.
    fn act(&mut self, action: Action) -> Option<Done> {
        let done = self.run.as_mut()?.act(action);
        self.done(done)
    }

    fn done(&mut self, done: Result<Done, Refusal>) -> Option<Done> {
        match done {
            Ok(done) => {
                self.notice = None;
                Some(done)
            }
            Err(refusal) => {
                self.notice = Some(Notice::Refused(refusal));
                None
            }
        }
    }

    fn switch(&mut self, lane: LaneId) {
        let Some(run) = &mut self.run else { return };
        let (from, life) = (run.timeline().current_lane(), run.life());
        if from != lane && run.switch(lane) {
            self.playback.playing = false;
            self.switched(lane, from, life);
            self.look_around();
        }
    }

    fn isolate(&mut self, ix: ContainerIx) {
        let Some(run) = &self.run else { return };
        let cut = Action::partition(Group::of([ix]), Group::all_but([ix]), true);
        // A line that slows it down, or stops one way only, is no isolation yet.
        let there = run.world().rules().find(|rule| cut == Action::Rule((*rule).clone())).cloned();
        self.act(there.map_or(cut, Action::Lift));
    }

    fn select(&mut self, ix: ContainerIx) {
        self.selected = Some(ix);
    }

    fn open_menu(&mut self, ix: ContainerIx) {
        self.close_menu();
        self.put_down();
        self.selected = Some(ix);
        self.menu = Some(OpenMenu { node: ix, played: self.playback.playing });
        self.playback.playing = false;
    }

    fn close_menu(&mut self) {
        if let Some(menu) = self.menu.take() {
            self.playback.playing |= menu.played;
        }
    }
}
