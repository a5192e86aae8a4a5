//! The requests and messages that the page sends to the backend.

use super::application::{ApplicationMessage, ReplayMessage};
use super::author::AuthorMessage;
use super::builder::{BuildMessage, HostMessage};
use super::card::CardMessage;
use super::challenges::ChallengesMessage;
use super::classes::ClassesMessage;
use super::classroom::ClassroomMessage;
use super::course::CourseMessage;
use super::drill::DrillMessage;
use super::failures_panel::FailuresMessage;
use super::feedback::FeedbackMessage;
use super::figure::FigureMessage;
use super::hashing::HashMessage;
use super::keys_panel::KeysMessage;
use super::lab_store::LabStoreMessage;
use super::nodes_panel::NodesMessage;
use super::outside_work::AcceptWork;
use super::partition::PartitionMessage;
use super::pins::PinsMessage;
use super::requests::RequestsMessage;
use super::slot_selection::SlotsMessage;
use super::storage::StorageMessage;
use super::submitters::SubmittersMessage;
use super::teacher_tab::TeacherTab;
use super::what_if::WhatIfMessage;
use super::why::Question;
use super::{
    BrowserMessage, ConsoleMessage, Navigation, OperationMessage, PageMessage, PlaybackMessage,
    ProjectMessage, SelectionMessage, ShareMessage, UndoMessage,
};
use crate::messages::lesson_screen::LessonScreenMessage;
use crate::messages::lessons::LessonsMessage;
use crate::page::Topic;
use crate::view::bar::BarMessage;
use crate::view::design::DesignMessage;
use crate::view::diagnosis::DiagnosisMessage;
use crate::view::lesson_controls::LessonControlsMessage;
use crate::view::lesson_input::LessonInputMessage;
use crate::view::presentation::PresentationMessage;
use crate::wire_format::impl_wire_format;
use crate::{pack, unpack};
use serde::{Deserialize, Serialize};
use slotlab_common::model::action::Action;

/// An input of the backend, after its `Hello`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Request {
    /// A message for the session.
    Message(Message),
    /// A key was pressed on a node.
    NodeKey {
        /// The node's name.
        node: String,
        /// The key, as the browser names it.
        key: String,
    },
    /// The embedding article opened its channel.
    ConnectArticle,
    /// The article sent this JSON.
    Article(String),
    /// The article sent this `load` request, whose zip has these entries.
    ArticleWithZip(String, Vec<slotlab_common::model::files::Upload>),
}

impl_wire_format!(Request);

/// Everything that the user does or the browser reports, with one variant for each feature.
#[derive(Debug, Serialize, Deserialize)]
pub enum Message {
    /// A new frame is drawn.
    Frame {
        /// The wall-clock time since the last one, in microseconds.
        elapsed: u64,
    },
    /// Playing, pausing and moving through simulated time.
    Playback(PlaybackMessage),
    /// Undo and Redo.
    Undo(UndoMessage),
    /// Editing, replacing and starting the lab's files.
    Project(ProjectMessage),
    /// Events of the window and its storage.
    Browser(BrowserMessage),
    /// Sharing a run, and opening a shared one.
    Share(ShareMessage),
    /// Changes of the cluster that the session translates into actions.
    Operation(OperationMessage),
    /// Selecting a node and opening its menu.
    Selection(SelectionMessage),
    /// Typing into the console and arranging it.
    Console(ConsoleMessage),
    /// The page's panels, dialogs, notices and preferences.
    Page(PageMessage),
    /// An operation on the user's saved labs.
    LabStore(LabStoreMessage),
    /// An operation on saved data.
    Storage(StorageMessage),
    /// Apply this action to the simulation.
    Act(Action),
    /// Select slots on the ring, move them to another master, or cancel.
    Slots(SlotsMessage),
    /// Switches the topic; the cluster, the time and the selection stay.
    Topic(Topic),
    /// An action in the topic "Hash a key".
    Hash(HashMessage),
    /// An action in the topic "Build a cluster".
    Build(BuildMessage),
    /// An action in the topic "What if".
    WhatIf(WhatIfMessage),
    /// An action on a host of the preview or of the open lab.
    Host(HostMessage),
    /// Opens an explanation, or closes it.
    Why(Option<Question>),
    /// Draw, change or heal a network partition.
    Partition(PartitionMessage),
    /// Enter, move through or leave a lesson.
    Lessons(LessonsMessage),
    /// A teacher's action on an exercise or its hand-ins.
    Classroom(ClassroomMessage),
    /// An action in the practice drills.
    Drill(DrillMessage),
    /// An action in the editor that turns a moment into an exercise.
    Author(AuthorMessage),
    /// Changes the address, the view or a selection.
    Navigate(Navigation),
    /// A control of the bar.
    Bar(BarMessage),
    /// A control of the card.
    Card(CardMessage),
    /// A control of the panel Keys.
    Keys(KeysMessage),
    /// A control of the strip of pinned keys.
    Pins(PinsMessage),
    /// A control of the panel Nodes.
    Nodes(NodesMessage),
    /// A control of the panel Failures.
    Failures(FailuresMessage),
    /// Chooses the client library or its options.
    Application(ApplicationMessage),
    /// Opens or controls a replay.
    Replay(ReplayMessage),
    /// A control of a lesson's step.
    LessonScreen(LessonScreenMessage),
    /// Answers the graded question with this index in the open step of a lesson.
    Answer(usize, String),
    /// Changes the answer to that question without submitting it.
    DraftAnswer(usize, String),
    /// Goes to a step of the course or of a lesson.
    Course(CourseMessage),
    /// Opens, edits or exports feedback.
    Feedback(FeedbackMessage),
    /// A control of the card "Why is it down?".
    Diagnosis(DiagnosisMessage),
    /// A message of the design editor.
    Design(DesignMessage),
    /// A message of the list of challenges.
    Challenges(ChallengesMessage),
    /// A message of a lesson's input form.
    LessonInput(LessonInputMessage),
    /// A message of the playground's controls in a lesson.
    LessonControls(LessonControlsMessage),
    /// Opens a tab of the teacher's dialog.
    TeacherTab(TeacherTab),
    /// Accepts or declines work that was done outside an assignment.
    AcceptWork(AcceptWork),
    /// Starts or controls a presentation.
    Presentation(PresentationMessage),
    /// The teacher's classes.
    Classes(ClassesMessage),
    /// The teacher assigns a hand-in to a student.
    Submitters(SubmittersMessage),
    /// A control of a figure.
    Figure(FigureMessage),
}

/// Clones through serialization, for which both programs have the code anyway. Derived, this and `eq` would add 14 KB
/// to each crate that uses them.
impl Clone for Message {
    #[inline(never)]
    fn clone(&self) -> Message {
        unpack(&pack(self))
    }
}

impl PartialEq for Message {
    #[inline(never)]
    fn eq(&self, other: &Message) -> bool {
        pack(self) == pack(other)
    }
}

macro_rules! impl_from {
    ($($variant:ident($feature:ty)),* $(,)?) => {$(
        impl From<$feature> for Message {
            fn from(message: $feature) -> Message {
                Message::$variant(message)
            }
        }
    )*};
}

impl_from! {
    Playback(PlaybackMessage),
    Undo(UndoMessage),
    Project(ProjectMessage),
    Browser(BrowserMessage),
    Share(ShareMessage),
    Operation(OperationMessage),
    Selection(SelectionMessage),
    Console(ConsoleMessage),
    Page(PageMessage),
    Navigate(Navigation),
    Application(ApplicationMessage),
    Replay(ReplayMessage),
    Course(CourseMessage),
    LessonScreen(LessonScreenMessage),
    Feedback(FeedbackMessage),
}

impl From<RequestsMessage> for Message {
    fn from(message: RequestsMessage) -> Message {
        Message::Navigate(Navigation::Requests(message))
    }
}

#[cfg(test)]
mod tests {
    use super::{Message, Request};
    use crate::WireFormat;

    /// `xtask/src/build/split/timing.mjs` and `tests/browser/clock.mjs` write these bytes.
    #[test]
    fn a_frame_is_two_zeros_and_a_varint() {
        let frame = Request::Message(Message::Frame { elapsed: 300 });
        assert_eq!(frame.to_bytes(), [0, 0, 172, 2]);
    }
}
