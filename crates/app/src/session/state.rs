//! The [`Session`]: the state of every feature, grouped by subject.

use crate::Notice;
use crate::classroom::Classroom;
use crate::classroom::draft::ExerciseDraft;
use crate::controls::handler::OpenMenu;
use crate::controls::{
    diagnosis, failures, hashing, keys, nodes, partition_draft, pins, playground, slot_migration,
    slot_selection,
};
use crate::effects::Effects;
use crate::labs::editor::Editor;
use crate::labs::opening::Opening;
use crate::labs::sharing::embed_options;
use crate::labs::sharing::recording::SharedMoment;
use crate::labs::sharing::shared_run::SharedRun;
use crate::labs::store::LabStore;
use crate::labs::trash::Trash;
use crate::labs::undo::history::UndoHistory;
use crate::labs::undo::history::saved::UndoHistories;
use crate::labs::{pasted_cluster, storage, undo};
use crate::learning::challenges;
use crate::lessons::first_steps::TourState;
use crate::lessons::{Lessons, design, drill, input};
use crate::picture::navigation;
use crate::simulation::console::fallback_node;
use crate::simulation::console::input::PanelAutoOpen;
use crate::simulation::console::line_editor::LineEditor;
use crate::simulation::narration::current_story::NarrationState;
use crate::simulation::playback::state::Playback;
use crate::simulation::playback::zoom::TimelineZoom;
use crate::simulation::run::Run;
use crate::simulation::{application, console, replay};
use crate::tools::{builder, what_if};
use slotlab_client_tools::compose::Files;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Seed;
use slotlab_engine::sim::EntryId;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lab_store::RunRef;
use slotlab_ui_protocol::messages::why::Question;
use slotlab_ui_protocol::page::Page;

/// The complete state of the page. Messages update it, and views are computed from it.
#[derive(Debug)]
pub struct Session {
    // What every feature may use, through a `Context`.
    /// The simulation run on the stage, if any.
    pub run: Option<Run>,
    /// The playback state: whether simulated time advances, and how fast.
    pub playback: Playback,
    /// The page's open panels and dialog, its language and its theme.
    pub page: Page,
    /// The notice that explains why something did not work.
    pub notice: Option<Notice>,
    /// The requests to the browser since the last update.
    pub(crate) effects: Effects,

    // The playground.
    /// What observes the run: the timeline, the narration and the simulated application.
    pub simulation: SimulationState,
    /// The console.
    pub console: ConsoleState,
    /// The panels and menus with which the user changes the cluster.
    pub controls: ControlsState,
    /// The cluster builder and What if.
    pub(crate) tools: ToolsState,
    /// The open topic, view and tab.
    pub(crate) navigation: navigation::Navigation,

    // Labs: editing, saving and sharing them.
    /// The project's files in the editor, with their diagnostics.
    pub editor: Editor,
    /// The user's saved labs.
    pub labs: LabStore,
    /// The deleted labs.
    pub trash: Trash,
    /// The state of the browser's storage.
    pub(crate) storage: storage::Storage,
    /// The recording that is being replayed in order to open it, or the error from that.
    pub opening: Option<Opening>,
    /// Input that is on its way to becoming a lab.
    pub import: ImportState,
    /// Undo and Redo.
    pub undo: UndoState,
    /// The Share and Embed dialogs, and a run that someone else has shared.
    pub sharing: SharingState,
    /// The state of a page that an article embeds.
    pub embed: EmbedState,

    // Learning and teaching.
    /// The loaded lessons, the open lesson and the learner's progress.
    pub lessons: Lessons,
    /// The controls, forms and editors of the open lesson, and the tour, challenges and practice.
    pub learning: LearningState,
    /// The state of the teacher's dialog, including the students' hand-ins.
    pub classroom: Classroom,
    /// The exercise that a teacher is authoring, if any.
    pub exercise_draft: Option<ExerciseDraft>,

    // The page as a whole.
    /// Warnings that stay until they are dismissed.
    pub(crate) warnings: crate::warnings::Warnings,
    /// Whether parts of the engine's program have yet to be downloaded. Remedies are not tried until they arrive.
    pub is_program_partial: bool,
    /// Whether the learner chose the language explicitly.
    pub(crate) has_chosen_language: bool,
    /// The seed of new runs.
    pub(crate) seed: Seed,
}

/// What observes the run: the timeline, the narration and the simulated application.
#[derive(Debug, Default)]
pub struct SimulationState {
    /// The time range of the run that the timeline shows.
    pub zoom: TimelineZoom,
    /// The narrated incident whose card stays on the screen after its narration ends.
    pub narration: NarrationState,
    /// The simulated application's panel.
    pub(crate) application: application::ApplicationPanel,
    /// The replays of a failure with one change.
    pub(crate) replays: replay::Replays,
    /// The open "Why?" explanation, if any.
    pub(crate) why_question: Option<Question>,
    /// A message that is deferred until the timeline branch that it leads to has been replayed.
    pub(crate) deferred_message: Option<Message>,
    /// Whether playback is paused until the learner's first action.
    pub awaits_first_action: bool,
}

/// The console.
#[derive(Debug, Default)]
pub struct ConsoleState {
    /// The server that the user chose to send console commands to.
    pub node: Option<ContainerIx>,
    /// Whether the console follows redirections.
    pub follows_redirects: bool,
    /// The node that the console last offered in place of one that does not answer.
    pub(crate) fallback_node: fallback_node::FallbackNode,
    /// The console's input line and its history.
    pub line_editor: LineEditor,
    /// Console commands that are queued until the previous command finishes.
    pub(crate) queue: console::queue::CommandQueue,
    /// Whether a long reply expands the console panel.
    pub panel_auto_open: PanelAutoOpen,
    /// The last log entry that was cleared from the console's screen.
    pub cleared_until: Option<EntryId>,
    /// The tips on surprising replies.
    pub(crate) tips: console::tips::Tips,
}

/// The panels and menus with which the user changes the cluster.
#[derive(Debug, Default)]
pub struct ControlsState {
    /// The selected server.
    pub selected: Option<ContainerIx>,
    /// The key whose value the inspector shows.
    pub open_key: Option<String>,
    /// The state of the first screen.
    pub(crate) playground: playground::Playground,
    /// Which part of the card is open.
    pub(crate) card: playground::CardState,
    /// The Keys panel.
    pub(crate) keys: keys::KeysPanel,
    /// The pinned keys.
    pub(crate) pins: pins::Pins,
    /// The Nodes panel.
    pub(crate) nodes: nodes::NodesPanel,
    /// The Failures panel.
    pub(crate) failures: failures::FailuresPanel,
    /// The card "Why is it down?".
    pub(crate) diagnosis: diagnosis::DiagnosisCard,
    /// The steps of hashing a key.
    pub(crate) hashing: hashing::Hashing,
    /// The open node menu, if any.
    pub menu: Option<OpenMenu>,
    /// The network partition that the user is drawing as a line between nodes.
    pub partition_draft: Option<partition_draft::PartitionDraft>,
    /// The slots that the user has picked up from the ring in order to move them.
    pub slot_selection: Option<slot_selection::SlotSelection>,
    /// The slot migration in progress.
    pub migration: Option<slot_migration::SlotMigration>,
    /// The expanded shard, in the layout that draws each shard as one disc.
    pub expanded_shard: Option<ContainerIx>,
}

/// The cluster builder and What if.
#[derive(Debug, Default)]
pub(crate) struct ToolsState {
    /// The cluster builder.
    pub(crate) builder: builder::Builder,
    /// The analyses of What if.
    pub(crate) what_if: what_if::WhatIf,
}

/// Input that is on its way to becoming a lab.
#[derive(Debug, Default)]
pub struct ImportState {
    /// The draft in the dialog for pasting an existing cluster.
    pub pasted: Option<pasted_cluster::PasteDraft>,
    /// Files that were uploaded without a compose file. They are added to the project if one is uploaded later.
    pub(crate) loose_files: Files,
}

/// Undo and Redo.
#[derive(Debug, Default)]
pub struct UndoState {
    /// The undo history of the open lab.
    pub history: UndoHistory,
    /// The undo histories of the other labs.
    pub(crate) other_labs: UndoHistories,
    /// Records changes of the page as undo steps.
    pub(crate) recorder: undo::page_steps::Recorder,
}

/// The Share and Embed dialogs, and a run that someone else has shared.
#[derive(Debug, Default)]
pub struct SharingState {
    /// The moment of the run that the Share dialog offers as a link.
    pub moment: Option<SharedMoment>,
    /// The origin of the run, if it is not the learner's own, such as a shared link.
    pub shared_run: Option<SharedRun>,
    /// The `guest` of the run that was open before a reload, held until that run has been replayed.
    pub(crate) restored_shared_run: Option<(RunRef, SharedRun)>,
    /// The options chosen in the dialog for embedding the page in one's own article.
    pub embedding: Option<embed_options::Embedding>,
    /// The figure that the Embed dialog is composing.
    pub(crate) embed_draft: crate::labs::sharing::embed_draft::EmbedDraft,
}

/// The state of a page that an article embeds.
#[derive(Debug, Default)]
pub struct EmbedState {
    /// The options of the article that embeds the page, if it is embedded.
    pub article: Option<Article>,
    /// The embedding article's options, held until its initial lesson, script and start time have been applied.
    pub(crate) pending_article: Option<Article>,
    /// What an embed keeps for a reload.
    pub(crate) frame: super::embed_work::FrameState,
    /// Set if this embed is a figure.
    pub(crate) figure: Option<crate::labs::sharing::figure::Figure>,
    /// The copies of the run on which the last command of a block was tried. The next copies reuse them.
    pub(crate) spare_runs: Vec<Run>,
}

/// The controls, forms and editors of the open lesson, and the tour, challenges and practice.
#[derive(Debug, Default)]
pub struct LearningState {
    /// The open part's controls.
    pub(crate) controls: crate::lessons::controls::LessonControls,
    /// The open part's form.
    pub(crate) input: input::LessonInput,
    /// The list of challenges and their results.
    pub(crate) challenges: challenges::Challenges,
    /// The open part's design editor.
    pub(crate) design: design::DesignEditor,
    /// The steps of the introductory tour.
    pub tour: TourState,
    /// The current practice question, while the learner is practicing.
    pub practice: Option<drill::Practice>,
    /// The number of practice questions asked since the page was loaded.
    pub(crate) practice_count: u64,
}
