//! The application: the state of the page ([`Session`]), grouped into subjects and, within them, into features.
//!
//! Read the subjects in this order, since each imports only earlier ones: `simulation`, `controls`, `tools`, `labs`,
//! `lessons`, `picture`, `classroom`, `learning`, and last `session` and `view`. `tests/tidy/app.rs` checks this and
//! lists the one exception.
//!
//! Each feature's folder holds its state and logic, and in `view/` the data that the page shows of it. A feature's
//! logic receives its own state and a `Context`. `session/` routes messages to the features. It and
//! `learning/flow/` hold the operations that involve several. There is no clock and no browser here: a frame message
//! brings the elapsed time, and whatever the browser has to do is returned as an effect.

pub(crate) mod address;
pub mod api;
pub mod article;
pub mod backend;
pub mod classroom;
mod context;
pub mod controls;
pub mod effects;
pub mod formats;
pub mod inspect;
pub mod labs;
pub(crate) mod learning;
pub mod lessons;
pub(crate) mod links;
pub(crate) mod numbers;
pub mod picture;
pub mod session;
pub mod simulation;
pub mod text_width;
pub mod tools;
pub mod verify;
pub mod view;
pub(crate) mod warnings;

use crate::controls::handler::OpenMenu;
use crate::effects::Effects;
use crate::labs::undo::history::saved::UndoHistories;
use slotlab_client_tools::compose::Files;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Seed;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::why::Question;
use slotlab_ui_protocol::page::Page;
use slotlab_engine::sim::{EntryId, Refusal};
use classroom::Classroom;
use classroom::draft::ExerciseDraft;
use controls::{
    diagnosis, failures, hashing, keys, nodes, partition_draft, pins, playground, slot_migration,
    slot_selection,
};
use labs::editor::Editor;
use labs::opening::Opening;
use labs::sharing::embed_options;
use labs::sharing::guest::SharedRun;
use labs::sharing::recording::SharedMoment;
use labs::store::LabStore;
use labs::trash::Trash;
use labs::undo::history::UndoHistory;
use labs::{pasted_cluster, storage, undo};
use learning::challenges;
use lessons::first_steps::TourState;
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

/// A message that explains why something did not work. It is shown until the user dismisses it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Notice {
    /// The simulation rejected an action.
    Refused(Refusal),
    /// The project's files describe no cluster that can be started.
    NothingToRun,
    /// The browser cannot save anything, because its storage is full or blocked.
    SaveFailed {
        /// True if the storage is full, false if it is blocked.
        is_full: bool,
    },
    /// The page crashed or hung in the run that was open last. The run is still in the lab store.
    Crashed,
    /// There is no further chapter of the narration to skip to.
    NoNextChapter,
    /// A terminal was interrupted because it printed output endlessly.
    OutputFlood,
    /// The run has reached the maximum length that the page can hold.
    RunFull,
    /// The embedding article asks for a lab with this name, which does not exist.
    NoSuchLab(String),
    /// A translated message, such as the error in an address option or in an embed's script.
    InvalidOption(String),
}

impl Notice {
    /// Whether the notice only concerns the last button press, so that the next press dismisses it.
    pub(crate) fn is_refusal(&self) -> bool {
        matches!(self, Notice::Refused(_) | Notice::NoNextChapter)
    }
}

/// The complete state of the page. Messages update it, and views are computed from it.
#[derive(Debug)]
pub struct Session {
    /// The project's files in the editor, with their diagnostics.
    pub editor: Editor,
    /// The simulation run on the stage, if any.
    pub run: Option<Run>,
    /// The playback state: whether simulated time advances, and how fast.
    pub playback: Playback,
    /// The time range of the run that the timeline shows.
    pub simulation.zoom: TimelineZoom,
    /// The narrated incident whose card stays on the screen after its narration ends.
    pub simulation.narration: NarrationState,
    /// The selected server.
    pub controls.selected: Option<ContainerIx>,
    /// The key whose value the inspector shows.
    pub controls.open_key: Option<String>,
    /// The server that the user chose to send console commands to.
    pub console.node: Option<ContainerIx>,
    /// Whether the console follows redirections.
    pub console.follows_redirects: bool,
    /// The node that the console last offered in place of one that does not answer.
    pub(crate) console.fallback_node: fallback_node::FallbackNode,
    /// The console's input line and its history.
    pub console.line_editor: LineEditor,
    /// Console commands that are queued until the previous command finishes.
    pub(crate) console.queue: console::queue::CommandQueue,
    /// Whether a long reply expands the console panel.
    pub console.panel_auto_open: PanelAutoOpen,
    /// The last log entry that was cleared from the console's screen.
    pub console.cleared_until: Option<EntryId>,
    pub(crate) console.tips: console::remarks::Tips,
    /// The page's open panels and dialog, its language and its theme.
    pub page: Page,
    pub(crate) navigation: navigation::Navigation,
    controls.playground: playground::Playground,
    pub(crate) controls.card: playground::CardState,
    pub(crate) controls.keys: keys::KeysPanel,
    pub(crate) controls.pins: pins::Pins,
    pub(crate) controls.nodes: nodes::NodesPanel,
    pub(crate) controls.failures: failures::FailuresPanel,
    pub(crate) controls.diagnosis: diagnosis::DiagnosisCard,
    /// Whether parts of the engine's program have yet to be downloaded. Remedies are not tried until they arrive.
    pub is_program_partial: bool,
    pub(crate) learning.controls: lessons::controls::LessonControls,
    pub(crate) learning.input: input::LessonInput,
    pub(crate) learning.challenges: challenges::Challenges,
    pub(crate) learning.design: design::DesignEditor,
    controls.hashing: hashing::Hashing,
    pub(crate) tools.builder: builder::Builder,
    pub(crate) tools.what_if: what_if::WhatIf,
    simulation.application: application::ApplicationPanel,
    pub(crate) simulation.replays: replay::Replays,
    /// The open "Why?" explanation, if any.
    simulation.why_question: Option<Question>,
    /// The loaded lessons, the open lesson and the learner's progress.
    pub lessons: Lessons,
    /// The state of the teacher's dialog, including the students' hand-ins.
    pub classroom: Classroom,
    /// The exercise that a teacher is authoring, if any.
    pub exercise_draft: Option<ExerciseDraft>,
    /// The steps of the introductory tour.
    pub learning.tour: TourState,
    /// The open node menu, if any.
    pub controls.menu: Option<OpenMenu>,
    /// The network partition that the user is drawing as a line between nodes.
    pub controls.partition_draft: Option<partition_draft::PartitionDraft>,
    /// The notice that explains why something did not work.
    pub notice: Option<Notice>,
    /// The moment of the run that the Share dialog offers as a link.
    pub sharing.moment: Option<SharedMoment>,
    /// The draft in the dialog for pasting an existing cluster.
    pub import.pasted: Option<pasted_cluster::PasteDraft>,
    /// Files that were uploaded without a compose file. They are added to the project if one is uploaded later.
    import.loose_files: Files,
    /// Warnings that stay until they are dismissed.
    pub(crate) warnings: warnings::Warnings,
    /// The recording that is being replayed in order to open it, or the error from that.
    pub opening: Option<Opening>,
    /// The origin of the run, if it is not the learner's own, such as a shared link.
    pub sharing.shared_run: Option<SharedRun>,
    /// The `guest` of the run that was open before a reload, held until that run has been replayed.
    sharing.restored_shared_run: Option<(ids::RunRef, SharedRun)>,
    /// The options of the article that embeds the page, if it is embedded.
    pub embed.article: Option<Article>,
    /// The embedding article's options, held until its initial lesson, script and start time have been applied.
    embed.pending_article: Option<Article>,
    /// What an embed keeps for a reload.
    pub(crate) embed.frame: session::embed_work::FrameState,
    /// The options chosen in the dialog for embedding the page in one's own article.
    pub sharing.embedding: Option<embed_options::Embedding>,
    pub(crate) sharing.embed_draft: labs::sharing::embed_draft::EmbedDraft,
    /// Set if this embed is a figure.
    pub(crate) embed.figure: Option<labs::sharing::figure::Figure>,
    /// The user's saved labs.
    pub labs: LabStore,
    /// The deleted labs.
    pub trash: Trash,
    /// The state of the browser's storage.
    pub(crate) storage: storage::Storage,
    /// The slots that the user has picked up from the ring in order to move them.
    pub controls.slot_selection: Option<slot_selection::SlotSelection>,
    /// The slot migration in progress.
    pub controls.migration: Option<slot_migration::SlotMigration>,
    /// The expanded shard, in the layout that draws each shard as one disc.
    pub controls.expanded_shard: Option<ContainerIx>,
    /// The undo history of the open lab.
    pub undo.history: UndoHistory,
    /// The undo histories of the other labs.
    undo.other_labs: UndoHistories,
    undo.recorder: undo::page_steps::Recorder,
    /// A message that is deferred until the timeline branch that it leads to has been replayed.
    simulation.deferred_message: Option<Message>,
    /// The current practice question, while the learner is practicing.
    pub learning.practice: Option<drill::Practice>,
    /// The number of practice questions asked since the page was loaded.
    learning.practice_count: u64,
    /// Whether playback is paused until the learner's first action.
    pub simulation.awaits_first_action: bool,
    /// Whether the learner chose the language explicitly.
    has_chosen_language: bool,
    effects: Effects,
    seed: Seed,
}
