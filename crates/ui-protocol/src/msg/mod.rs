//! All that can be told to the session: what the learner did, and what the browser reported.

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
pub mod course;
pub mod drill;
pub mod embedding;
#[doc(hidden)]
pub(crate) mod failures_panel;
pub mod feedback;
pub mod hashing;
pub mod keys;
#[doc(hidden)]
pub(crate) mod keys_panel;
pub mod lab;
pub mod lab_store;
pub mod lesson;
#[doc(hidden)]
pub(crate) mod message;
#[doc(hidden)]
pub mod navigation;
#[doc(hidden)]
pub(crate) mod nodes_panel;
#[doc(hidden)]
pub(crate) mod outside_work;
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
pub(crate) mod submitters;
#[doc(hidden)]
pub(crate) mod teacher_tab;
pub mod what_if;
pub mod why;
pub mod zoom;

use crate::effect::Effect;
use crate::page::{
    ClaimStatus, ConsoleTab, Dialog, InspectorTab, NarrationPace, OpenTerm, Panel, Theme, Topic,
};
use crate::say::Lang;
use crate::shapes::action::Action;
use crate::shapes::files::Upload;
use crate::shapes::history::BranchId;
use crate::shapes::recording_error::RecordingError;
use crate::shapes::spec::ContainerIx;
use crate::words::Time;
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

/// What the learner did, or the browser reported.
#[derive(Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum Msg {
    /// The screen is drawn again; so much wall time passed, in microseconds.
    Frame {
        elapsed: u64,
    },
    /// Play or pause.
    TogglePlay,
    /// To the next chapter of a story.
    Next,
    /// To the beginning of this chapter, or to the chapter before.
    Back,
    /// To a chapter that was seen: which story, and which of its chapters.
    Chapter(usize, usize),
    /// To the next entry of the log, or to the one before.
    Event(bool),
    /// Play a story again from its beginning.
    Watch(usize),
    /// The card of this story takes the place of the one that is open.
    Card(usize),
    /// The card of the last story was read.
    CloseCard,
    /// Put a text on the clipboard.
    Copy(String),
    /// Something is read that holds time, or is closed again.
    Hold(bool),
    /// The track shows another part of the run.
    Zoom(Zoom),
    /// To where what was seen ends, and on from there.
    Now,
    /// To the first moment.
    Start,
    /// To a moment.
    Seek(Time),
    /// To another branch of history, at this moment.
    Lane(BranchId),
    /// So many virtual microseconds on or back.
    Nudge(i64),
    /// Set the playback speed, or Auto.
    Tempo(PlaybackSpeed),
    /// Go one speed step faster (true) or slower (false).
    Faster(bool),

    /// Build what the files say and start it.
    Boot,
    /// Show a file in the editor.
    OpenFile(String),
    /// Show a line of a file.
    ShowRemark {
        file: String,
        line: u32,
    },
    /// A file has another text.
    Edit {
        file: String,
        text: String,
    },
    /// Take the files of the ready lab with this name, and boot it.
    OpenLab(String),
    /// Do something to the project's files.
    Files(FileChange),
    /// An operation on the user's saved labs.
    Shelf(LabStoreMsg),

    /// Take back what was done last.
    Undo,
    /// Do again what was taken back.
    Redo,
    /// The page is left, or nobody sees it: what is not kept yet is kept now.
    Leave,
    /// Open this moment in a window of its own.
    Window,
    /// Another window kept a text under this key, or forgot it.
    Elsewhere {
        key: String,
        value: Option<String>,
    },
    /// Something about saved data.
    Storage(storage::StorageMsg),
    /// The browser did not keep this: it is full, or may not keep anything.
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
    /// A cluster is pasted into its dialog, and opened.
    Cluster(PasteMsg),
    /// What is being opened cannot be.
    Fail(RecordingError),
    /// Open it no further; or: what is wrong with it was read.
    CloseOpening,
    /// Change an option in the embed dialog.
    Embed(EmbedMsg),
    /// Render this moment for a picture, or the last failure as an animation if `moves` is set.
    Shoot {
        moves: bool,
    },
    /// Keep this moment as a file.
    Save,
    /// Keep this lab as a folder for real containers.
    Export,
    /// Put the run on the clipboard, as one reads it.
    Transcript,

    /// Do this to the world.
    Act(Action),
    /// A fresh server beside the others.
    AddServer,
    /// A server loses its files and starts again with nothing.
    LoseDisk(ContainerIx),
    /// Whether an application keeps writing.
    Application(bool),
    /// Another master gets these slots, step by step.
    MoveSlots {
        first: u16,
        last: u16,
        to: ContainerIx,
    },
    /// Slots are taken from the ring, and given to another master or left.
    Slots(SlotsMsg),
    /// What the learner does with keys.
    Keys(KeysMsg),
    /// Switches the topic; the cluster, the time and the selection stay.
    Topic(Topic),
    /// Something in the topic "Hash a key".
    Hash(HashMsg),
    /// Something in the topic "Build a cluster".
    Build(builder::BuildMsg),
    /// Something in the topic "What if".
    WhatIf(what_if::WhatIfMsg),
    /// Something about a host of the preview or of the open lab.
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
    /// Cut a container off from everybody, or let it back.
    Isolate(ContainerIx),
    /// Look at a server: exactly at this one.
    Select(ContainerIx),
    /// A node was clicked, tapped, or chosen with Space: it is selected, and its card opens. While a line is
    /// drawn it goes behind the line.
    Pick(ContainerIx),
    /// Enter on a node: as [`Msg::Pick`], but a line that is drawn is finished.
    Enter(ContainerIx),
    /// Enter on a disc that stands for a shard: as [`Msg::Unfold`], but a line that is drawn is finished if the
    /// shard is behind it.
    EnterShard(ContainerIx),
    /// Show the nodes of a shard that is drawn as one disc, or all shards as one again.
    Unfold(Option<ContainerIx>),
    /// Look at none.
    Deselect,
    /// Open the menu of a server; time stands still meanwhile.
    Menu(ContainerIx),
    CloseMenu,
    /// Talk to a server.
    OpenTerminal(ContainerIx),
    /// The cursor goes into the prompt.
    Prompt,
    /// The focus goes to a node.
    Nodes,
    /// Draw a line between nodes, change it, heal it.
    Partition(PartitionMsg),

    /// The line in the console.
    Input(String),
    /// Enter. On an empty line it does nothing.
    Submit,
    /// Types a line into the console and submits it, as a button does for whoever does not.
    Say(String),
    /// A special key was pressed in the prompt.
    Press(PromptKey),
    /// Whether the console follows redirections.
    Follow(bool),

    /// How high the console's panel shall be, in pixels.
    ConsoleHeight(f64),
    /// To the first moment, to see how the containers start.
    WatchBoot,
    /// Whose lines `docker compose logs` shows.
    LogsOf(Option<ContainerIx>),
    Console(ConsoleTab),
    Inspector(InspectorTab),
    /// Open a panel, or close it.
    Panel(Panel),
    /// Open a panel.
    Show(Panel),
    Dialog(Option<Dialog>),
    /// What the reader of the ledger looks for.
    LedgerWords(String),
    LedgerState(Option<ClaimStatus>),
    /// Open the explanation of a glossary term.
    Explain(OpenTerm),
    /// Close the explanation of the glossary term at this position.
    CloseTerm(u32),
    Dismiss,
    /// It was read that this is somebody else's lab.
    Greeted,
    /// Lessons: going to one, through it, and back.
    Class(ClassMsg),
    /// What a teacher does with an exercise and its hand-ins.
    Desk(ClassroomMsg),
    /// What somebody does with drills.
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

/// By its bytes, for which both programs have the code anyway. Derived, this and `eq` are 14 KB in each package that
/// uses them.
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

#[doc(hidden)]
pub use self::{classroom as desk, lab_store as shelf};

#[doc(hidden)]
pub use self::slot_selection as handful;

#[doc(hidden)]
pub use self::zoom as lens;
