//! The application: the state of the page ([`Session`]), grouped by feature.
//!
//! Each feature's folder holds its state and logic, and in `view/` the data that the page shows of it. A feature's
//! logic receives its own state and a [`Context`](context::Context). `session/` routes messages to the features and
//! holds the operations that involve several. There is no clock and no browser here: a frame message brings the
//! elapsed time, and whatever the browser has to do is returned as an effect.

pub(crate) mod application;
pub(crate) mod builder;
pub(crate) mod card;
pub(crate) mod challenges;
pub(crate) mod classroom;
pub(crate) mod console;
mod context;
pub(crate) mod controls;
pub(crate) mod design;
pub(crate) mod diagnosis;
pub(crate) mod diagrams;
pub mod effects;
pub(crate) mod explanation;
pub(crate) mod failures;
pub(crate) mod hashing;
pub(crate) mod keys;
pub(crate) mod labs;
pub(crate) mod lesson_controls;
pub(crate) mod lesson_input;
pub(crate) mod lessons;
pub(crate) mod narration;
pub(crate) mod navigation;
pub(crate) mod nodes;
pub(crate) mod numbers;
pub(crate) mod pins;
pub(crate) mod playback;
pub(crate) mod playground;
pub(crate) mod replay;
pub(crate) mod requests;
pub(crate) mod run;
pub(crate) mod session;
pub(crate) mod sharing;
pub(crate) mod stage;
pub(crate) mod storage;
pub(crate) mod undo;
pub(crate) mod view;
pub(crate) mod warnings;
pub(crate) mod what_if;

use crate::app::controls::handler::OpenMenu;
use crate::app::effects::Effects;
use crate::app::undo::history::saved::Histories;
use crate::compose::Files;
use crate::protocol::article::Article;
use crate::protocol::internal::Message;
use crate::protocol::internal::bar::Tabs;
use crate::protocol::msg::why::Question;
use crate::protocol::page::Page;
use crate::shapes::spec::ContainerIx;
use crate::sim::{EntryId, Refusal};
use crate::words::Seed;
use classroom::Classroom;
use classroom::draft::ExerciseDraft;
use console::fallback_node;
use console::input::Unfold;
use console::line_editor::Typing;
use controls::{key_form, partition_draft, slot_migration, slot_selection};
use labs::editor::Workbench;
use labs::opening::Opening;
use labs::store::LabStore;
use labs::trash::Trash;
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
    /// The page stopped in the run that was open last; it is in the lab store.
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

impl Notice {
    /// Whether it only answers the last press, so that the next one ends it.
    pub(crate) fn is_refusal(&self) -> bool {
        matches!(self, Notice::Refused(_) | Notice::NothingAhead)
    }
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
    pub(crate) detour: fallback_node::Detour,
    /// What is typed into the console.
    pub typing: Typing,
    /// Commands that wait for the one before them.
    pub(crate) queue: console::queue::CommandQueue,
    /// Whether a long answer opens the console's panel.
    pub unfold: Unfold,
    /// The last entry that was wiped off the console's screen.
    pub wiped: Option<EntryId>,
    /// What of the page is open, its language and theme.
    pub page: Page,
    pub(crate) navigation: navigation::Navigation,
    playground: playground::Playground,
    pub(crate) card_state: card::CardState,
    pub(crate) keys_panel: keys::KeysPanel,
    pub(crate) pins: pins::Pins,
    pub(crate) nodes_panel: nodes::NodesPanel,
    pub(crate) failures_panel: failures::FailuresPanel,
    pub(crate) diagnosis: diagnosis::DiagnosisCard,
    pub(crate) lesson_controls: lesson_controls::LessonControls,
    pub(crate) lesson_input: lesson_input::LessonInput,
    pub(crate) challenges: challenges::Challenges,
    pub(crate) design: design::DesignEditor,
    hashing: hashing::Hashing,
    pub(crate) builder: builder::Builder,
    pub(crate) what_if: what_if::WhatIf,
    application: application::ApplicationPanel,
    pub(crate) replays: replay::Replays,
    /// The "Why?" that is open.
    question: Option<Question>,
    /// Lessons.
    pub class: Class,
    /// The hand-ins of a class.
    pub desk: Classroom,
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
    /// The tabs that such an article leaves out.
    pub(crate) omitted_embed_tabs: Tabs,
    /// My labs,
    pub shelf: LabStore,
    /// and those that were deleted.
    pub bin: Trash,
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
    /// and the same for the other labs.
    histories: Histories,
    recorder: undo::page_steps::Recorder,
    /// What leads to a branch that is not there yet.
    later: Option<Message>,
    /// The question of a drill, while somebody practises.
    pub practice: Option<drill::Practice>,
    /// So many questions were asked in this visit.
    drilled: u64,
    /// Whether time waits for the learner's first act.
    pub waits: bool,
    /// Whether the learner chose the language.
    speaks: bool,
    effects: Effects,
    seed: Seed,
}
