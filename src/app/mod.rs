//! The application: the state of the page ([`Session`]), grouped by feature.
//!
//! Each feature's folder holds its state and logic, and in `view/` the data that the page shows of it. A feature's
//! logic receives its own state and a [`Context`](context::Context). `session/` routes messages to the features and
//! holds the operations that involve several. There is no clock and no browser here: a frame message brings the
//! elapsed time, and whatever the browser has to do is returned as an effect.

pub(crate) mod address;
pub(crate) mod classroom;
mod context;
pub(crate) mod controls;
pub mod effects;
pub(crate) mod labs;
pub(crate) mod learning;
pub(crate) mod lessons;
pub(crate) mod links;
pub(crate) mod numbers;
pub(crate) mod picture;
pub(crate) mod session;
pub(crate) mod simulation;
pub(crate) mod tools;
pub(crate) mod view;
pub(crate) mod warnings;

use crate::app::controls::handler::OpenMenu;
use crate::app::effects::Effects;
use crate::app::labs::undo::history::saved::Histories;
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
use controls::{
    diagnosis, failures, hashing, key_form, keys, nodes, partition_draft, pins, playground,
    slot_migration, slot_selection,
};
use labs::editor::Workbench;
use labs::opening::Opening;
use labs::sharing::embed_options;
use labs::sharing::guest::Guest;
use labs::sharing::recording::SharedMoment;
use labs::store::LabStore;
use labs::trash::Trash;
use labs::undo::history::UndoHistory;
use labs::{pasted_cluster, storage, undo};
use learning::challenges;
use lessons::first_steps::Steps;
use lessons::{Lessons, design, drill, input};
use picture::navigation;
use simulation::console::fallback_node;
use simulation::console::input::PanelAutoOpen;
use simulation::console::line_editor::LineEditor;
use simulation::narration::current_story::NarrationState;
use simulation::playback::state::Playback;
use simulation::playback::zoom::TimelineZoom;
use simulation::run::Run;
use simulation::{application, console, ids, replay};
use tools::{builder, what_if};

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
    /// The time range of the run that the timeline shows.
    pub lens: TimelineZoom,
    /// The narrated incident whose card stays on the screen after its narration ends.
    pub card: NarrationState,
    /// The selected server.
    pub selected: Option<ContainerIx>,
    /// The server that was chosen for the console.
    pub asked: Option<ContainerIx>,
    /// Whether the console follows redirections.
    pub follow: bool,
    /// The node that the console last offered in place of one that does not answer.
    pub(crate) fallback_node: fallback_node::FallbackNode,
    /// The console's input line and its history.
    pub typing: LineEditor,
    /// Console commands that are queued until the previous command finishes.
    pub(crate) queue: console::queue::CommandQueue,
    /// Whether a long reply expands the console panel.
    pub unfold: PanelAutoOpen,
    /// The last log entry that was cleared from the console's screen.
    pub wiped: Option<EntryId>,
    /// What of the page is open, its language and theme.
    pub page: Page,
    pub(crate) navigation: navigation::Navigation,
    playground: playground::Playground,
    pub(crate) card_state: playground::CardState,
    pub(crate) keys_panel: keys::KeysPanel,
    pub(crate) pins: pins::Pins,
    pub(crate) nodes_panel: nodes::NodesPanel,
    pub(crate) failures_panel: failures::FailuresPanel,
    pub(crate) diagnosis: diagnosis::DiagnosisCard,
    /// Whether parts of the engine's program have yet to be downloaded. Remedies are not tried until they arrive.
    pub(crate) is_program_partial: bool,
    pub(crate) lesson_controls: lessons::controls::LessonControls,
    pub(crate) lesson_input: input::LessonInput,
    pub(crate) challenges: challenges::Challenges,
    pub(crate) design: design::DesignEditor,
    hashing: hashing::Hashing,
    pub(crate) builder: builder::Builder,
    pub(crate) what_if: what_if::WhatIf,
    application: application::ApplicationPanel,
    pub(crate) replays: replay::Replays,
    /// The "Why?" that is open.
    question: Option<Question>,
    /// The loaded lessons, the open lesson and the learner's progress.
    pub class: Lessons,
    /// The state of the teacher's dialog, including the students' hand-ins.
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
    /// Files that were uploaded without a compose file. They are added to the project if one is uploaded later.
    loose_files: Files,
    /// Warnings that stay until they are dismissed.
    pub(crate) warnings: warnings::Warnings,
    /// The recording that is being opened.
    pub opening: Option<Opening>,
    /// Whose run this is, if not the learner's own.
    pub guest: Option<Guest>,
    /// The `guest` of the run that was open before a reload, held until that run has been replayed.
    restored_guest: Option<(ids::RunRef, Guest)>,
    /// The options of the article that embeds the page, if it is embedded.
    pub article: Option<Article>,
    /// The embedding article's options, held until its initial lesson, script and start time have been applied.
    pending_article: Option<Article>,
    /// The options chosen in the dialog for embedding the page in one's own article.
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
    /// The slots that the user has picked up from the ring in order to move them.
    pub hand: Option<slot_selection::SlotSelection>,
    /// The slot migration in progress.
    pub moving: Option<slot_migration::SlotMigration>,
    /// The expanded shard, in the layout that draws each shard as one disc.
    pub unfolded: Option<ContainerIx>,
    /// The undo history of the open lab.
    pub past: UndoHistory,
    /// The undo histories of the other labs.
    histories: Histories,
    recorder: undo::page_steps::Recorder,
    /// A message that is deferred until the timeline branch that it leads to has been replayed.
    deferred_message: Option<Message>,
    /// The current practice question, while the learner is practicing.
    pub practice: Option<drill::Practice>,
    /// The number of practice questions asked since the page was loaded.
    practice_count: u64,
    /// Whether playback is paused until the learner's first action.
    pub waits: bool,
    /// Whether the learner chose the language explicitly.
    has_chosen_language: bool,
    effects: Effects,
    seed: Seed,
}
