//! The messages that the session handles: user actions, and events that the browser reports.

pub mod application;
pub mod author;
pub mod builder;
#[doc(hidden)]
pub(crate) mod card;
#[doc(hidden)]
pub(crate) mod challenges;
pub mod class;
#[doc(hidden)]
pub(crate) mod classes;
pub mod classroom;
pub mod console;
pub mod conversions;
pub mod course;
pub mod drill;
pub mod embedding;
#[doc(hidden)]
pub(crate) mod failures_panel;
pub mod feedback;
#[doc(hidden)]
pub mod figure;
pub mod hashing;
pub mod keys;
#[doc(hidden)]
pub(crate) mod keys_panel;
pub mod lab;
pub mod lab_store;
pub mod lesson;
#[doc(hidden)]
pub mod message;
#[doc(hidden)]
pub mod navigation;
#[doc(hidden)]
pub(crate) mod nodes_panel;
#[doc(hidden)]
pub mod outside_work;
mod page;
pub mod partition;
pub mod paste;
#[doc(hidden)]
pub(crate) mod pins;
#[doc(hidden)]
pub mod requests;
pub mod roster;
pub mod slot_selection;
pub mod speed;
pub mod storage;
#[doc(hidden)]
pub mod submitters;
#[doc(hidden)]
pub(crate) mod teacher_tab;
pub mod what_if;
pub mod why;
pub mod zoom;

use crate::effect::Effect;
use crate::i18n::Lang;
use crate::model::action::Action;
use crate::model::files::Upload;
use crate::model::history::BranchId;
use crate::model::recording_error::RecordingError;
use crate::model::spec::ContainerIx;
use crate::page::{
    ClaimStatus, ConsoleTab, Dialog, InspectorTab, NarrationPace, OpenTerm, Panel, Theme, Topic,
};
use crate::primitives::Time;
use crate::{pack, unpack};
use class::ClassMsg;
use classroom::ClassroomMsg;
use console::PromptKey;
use drill::DrillMsg;
use embedding::EmbedMsg;
use hashing::HashMsg;
use keys::KeysMsg;
use lab::FileChange;
use lab_store::LabStoreMsg;
use partition::PartitionMsg;
use paste::PasteMsg;
use serde::{Deserialize, Serialize};
use slot_selection::SlotsMsg;
use speed::PlaybackSpeed;
use zoom::Zoom;

/// A user action or a browser event.
#[derive(Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum Msg {
    /// A new frame is drawn. `elapsed` is the wall-clock time since the last one, in microseconds.
    Frame {
        elapsed: u64,
    },
    /// Play or pause.
    TogglePlay,
    /// Go to the next chapter of a failure's story.
    Next,
    /// Go to the beginning of this chapter, or to the previous one.
    Back,
    /// Go to a chapter that has already been simulated: the story's index, then the chapter's.
    Chapter(usize, usize),
    /// Go to the next log entry (true) or the previous one (false).
    Event(bool),
    /// Play a story again from its beginning.
    Watch(usize),
    /// Put a text on the clipboard.
    Copy(String),
    /// Pause time while the user reads something (true), or release it again (false).
    Hold(bool),
    /// Zoom or pan the timeline.
    Zoom(Zoom),
    /// Go to the latest simulated moment, and continue from there.
    Now,
    /// Go to the first moment.
    Start,
    /// Go to this moment.
    Seek(Time),
    /// Switch to another branch of the timeline, at the same moment.
    Lane(BranchId),
    /// Move forwards or backwards by this many virtual microseconds.
    Nudge(i64),
    /// Set the playback speed, or Auto.
    Tempo(PlaybackSpeed),
    /// Go one speed step faster (true) or slower (false).
    Faster(bool),

    /// Start the lab from its files.
    Boot,
    /// Show a file in the editor.
    OpenFile(String),
    /// Show a line of a file.
    ShowRemark {
        file: String,
        line: u32,
    },
    /// The text of a file was edited.
    Edit {
        file: String,
        text: String,
    },
    /// Open and start the built-in lab with this name.
    OpenLab(String),
    /// Do something to the project's files.
    Files(FileChange),
    /// An operation on the user's saved labs.
    Shelf(LabStoreMsg),

    /// Undo the last action.
    Undo,
    /// Redo the last undone action.
    Redo,
    /// The page is being closed or hidden, so unsaved data must be saved now.
    Leave,
    /// Open this moment in a window of its own.
    Window,
    /// Another window stored or removed the value under this key.
    Elsewhere {
        key: String,
        value: Option<String>,
    },
    /// An operation on saved data.
    Storage(storage::StorageMsg),
    /// The browser refused the storage effect `wish`, because its storage is `full` or else forbidden.
    NotKept {
        wish: Effect,
        full: bool,
    },

    /// Open a recording: the text of a link or of a file.
    Open(String),
    /// A text was pasted onto the page. It is opened if it is a run or a project.
    Paste(String),
    /// A text was pasted into the prompt, which had another line `before`. It is taken out again if it is a cluster.
    PasteInPrompt {
        text: String,
        before: String,
    },
    /// An action in the dialog for pasting a cluster.
    Cluster(PasteMsg),
    /// Opening a recording failed with this error.
    Fail(RecordingError),
    /// Cancel opening a recording, or dismiss its error.
    CloseOpening,
    /// Change an option in the embed dialog.
    Embed(EmbedMsg),
    /// Render this moment for a picture, or the last failure as an animation if `moves` is set.
    Shoot {
        moves: bool,
    },
    /// Download this moment as a recording file.
    Save,
    /// Download this lab as a project for real containers.
    Export,
    /// Copy a readable transcript of the run to the clipboard.
    Transcript,

    /// Apply this action to the simulation.
    Act(Action),
    /// Add a new server to the running lab.
    AddServer,
    /// A server loses its files and starts again with nothing.
    LoseDisk(ContainerIx),
    /// Start or stop the application that keeps writing.
    Application(bool),
    /// Migrate these slots to another master, step by step.
    MoveSlots {
        first: u16,
        last: u16,
        to: ContainerIx,
    },
    /// Select slots on the ring, move them to another master, or cancel.
    Slots(SlotsMsg),
    /// An action on the keys of a node.
    Keys(KeysMsg),
    /// Switches the topic; the cluster, the time and the selection stay.
    Topic(Topic),
    /// An action in the topic "Hash a key".
    Hash(HashMsg),
    /// An action in the topic "Build a cluster".
    Build(builder::BuildMsg),
    /// An action in the topic "What if".
    WhatIf(what_if::WhatIfMsg),
    /// An action on a host of the preview or of the open lab.
    Host(builder::HostMsg),
    /// Another view, panel tab or selection in a view.
    Navigate(navigation::NavigationMsg),
    /// Opens an explanation, or closes it.
    Why(Option<why::Question>),
    /// Goes on from the chapter on the screen to the next one.
    Continue,
    /// Chooses how long chapters stay on the screen, and plays.
    Pace(NarrationPace),
    /// Moves the client behind the partition, or back.
    ClientBehind(bool),
    /// Moves a node's slots to the other masters, then removes it from the cluster.
    Drain(ContainerIx),
    /// Starts the lab again on the server version with this name, or sets the version in the builder.
    Server(String),
    /// Cut a container off from the network, or reconnect it.
    Isolate(ContainerIx),
    /// Select exactly this server.
    Select(ContainerIx),
    /// A node was clicked, tapped or chosen with Space: select it and open its card. While a partition line is being
    /// drawn, put the node behind the line instead.
    Pick(ContainerIx),
    /// Enter on a node: as [`Msg::Pick`], but a line that is drawn is finished.
    Enter(ContainerIx),
    /// Enter on a disc that stands for a shard: as [`Msg::Unfold`], but a line that is drawn is finished if the
    /// shard is behind it.
    EnterShard(ContainerIx),
    /// Show the nodes of a shard that is drawn as one disc, or all shards as one again.
    Unfold(Option<ContainerIx>),
    /// Clear the selection.
    Deselect,
    /// Open the menu of a server. Time is paused meanwhile.
    Menu(ContainerIx),
    CloseMenu,
    /// Open a terminal that is connected to this server.
    OpenTerminal(ContainerIx),
    /// Focus the prompt.
    Prompt,
    /// Focus a node.
    Nodes,
    /// Draw, change or heal a network partition.
    Partition(PartitionMsg),

    /// The text in the console's prompt has changed.
    Input(String),
    /// Submit the prompt's line. An empty line does nothing.
    Submit,
    /// Type a line into the console and submit it, on behalf of a button.
    Say(String),
    /// A special key was pressed in the prompt.
    Press(PromptKey),
    /// Whether the console follows redirections.
    Follow(bool),

    /// Set the height of the console panel, in pixels.
    ConsoleHeight(f64),
    /// Go to the first moment, to watch the containers start.
    WatchBoot,
    /// Choose the container whose lines `docker compose logs` shows; `None` for all.
    LogsOf(Option<ContainerIx>),
    Console(ConsoleTab),
    Inspector(InspectorTab),
    /// Open a panel, or close it.
    Panel(Panel),
    /// Open a panel.
    Show(Panel),
    Dialog(Option<Dialog>),
    /// Set the search words of the ledger of claims.
    LedgerWords(String),
    LedgerState(Option<ClaimStatus>),
    /// Open the explanation of a glossary term.
    Explain(OpenTerm),
    /// Close the explanation of the glossary term at this position.
    CloseTerm(u32),
    Dismiss,
    /// Dismiss the notice that another person shared this lab.
    Greeted,
    /// Enter, move through or leave a lesson.
    Class(ClassMsg),
    /// A teacher's action on an exercise or its hand-ins.
    Desk(ClassroomMsg),
    /// An action in the practice drills.
    Drill(DrillMsg),
    /// An action in the editor that turns a moment into an exercise.
    Author(author::AuthorMsg),
    /// Show the first steps, or close them.
    Steps(bool),
    Lang(Lang),
    Theme(Theme),
    /// The sizes of the window and the stage, and the timeline's width, in pixels.
    Resized {
        window: (f64, f64),
        stage: (f64, f64),
        track: f64,
    },
    /// Files were chosen or dropped, readable or not.
    Uploads(Vec<Upload>),
}

/// Clones through serialization, for which both programs have the code anyway. Derived, this and `eq` would add 14 KB
/// to each crate that uses them.
impl Clone for Msg {
    #[inline(never)]
    fn clone(&self) -> Msg {
        unpack(&pack(self))
    }
}

impl PartialEq for Msg {
    #[inline(never)]
    fn eq(&self, other: &Msg) -> bool {
        pack(self) == pack(other)
    }
}
