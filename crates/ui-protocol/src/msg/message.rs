//! The requests and messages that the page sends to the backend.

use super::card::CardMessage;
use super::challenges::ChallengesMessage;
use super::classes::ClassesMsg;
use super::failures_panel::FailuresMessage;
use super::keys_panel::KeysMessage;
use super::nodes_panel::NodesMessage;
use super::outside_work::AcceptWork;
use super::pins::PinsMessage;
use super::submitters::SubmittersMessage;
use super::teacher_tab::TeacherTab;
use crate::msg::Msg;
use crate::msg::application::{ApplicationMsg, ReplayMsg};
use crate::msg::course::CourseMsg;
use crate::msg::feedback::FeedbackMsg;
use crate::msg::figure::{EmbedFormMessage, FigureMessage};
use crate::msg::lab_store::LabId;
use crate::msg::lesson::LessonMsg;
use crate::msg::requests::RequestsMsg;
use crate::page::{NarrationPace, StageKind};
use crate::view::bar::{BarMessage, ControlTab};
use crate::view::design::DesignMessage;
use crate::view::diagnosis::DiagnosisMessage;
use crate::view::lesson_controls::LessonControlsMessage;
use crate::view::lesson_input::LessonInputMessage;
use crate::view::navigation::SideTab;
use crate::view::presentation::PresentationMessage;
use crate::wire_format::{WireFormat, impl_wire_format};
use serde::{Deserialize, Serialize};

/// An input of the backend, after its `Hello`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Request {
    /// A message for the session.
    Message(Message),
    /// A key was pressed on the node with this name.
    NodeKey { node: String, key: String },
    /// The embedding article opened its channel.
    ConnectArticle,
    /// The article sent this JSON.
    Article(String),
}

impl_wire_format!(Request);

/// Everything that the user does or the browser reports. A new feature adds a variant here.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Message {
    /// A released message that needs no conversion. Build it with `Message::from`.
    Basic(Msg),
    /// Changes the address, the view or a selection.
    Navigate(Navigation),
    /// Undoes the last change of the lab, even if the topic or the view has changed since.
    UndoAction,
    /// Creates the missing configuration files as copies of an existing one, each with its own port.
    CopyConf,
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
    /// Leaves a tab out of the embed that is being prepared, or puts it back.
    ToggleEmbedTab(ControlTab),
    /// Chooses the client library or its options.
    Application(ApplicationMsg),
    /// Opens or controls a replay.
    Replay(ReplayMsg),
    /// A control of a lesson's step.
    Lesson(LessonMsg),
    /// Answers the graded question with this index in the open step of a lesson.
    Answer(usize, String),
    /// Changes the answer to that question without submitting it.
    DraftAnswer(usize, String),
    /// Goes to a step of the course or of a lesson.
    Course(CourseMsg),
    /// Opens, edits or exports feedback.
    Feedback(FeedbackMsg),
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
    Classes(ClassesMsg),
    /// The teacher assigns a hand-in to a student.
    Submitters(SubmittersMessage),
    /// A control of a figure.
    Figure(FigureMessage),
    /// A control of the embed dialog that concerns figures.
    EmbedForm(EmbedFormMessage),
}

/// Following the page's address, switching views and tabs, and selecting something in a view.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Navigation {
    /// The page has started, with these query parameters and this stored pace.
    Start(Vec<(String, String)>, NarrationPace),
    /// The browser's Back or Forward has led to this lab, with these query parameters.
    Return(LabId, Vec<(String, String)>),
    /// Shows another view.
    View(StageKind),
    /// Shows the view as tables, or as a picture again.
    AsText(bool),
    /// Brings a tab of the side panel to the front.
    Tab(SideTab),
    /// Selects a slot in the view Slots.
    Slot(u16),
    /// Selects a log entry in the view Sequence, by its id, to highlight its causes.
    Event(Option<u64>),
    /// Selects something in the view Requests.
    Requests(RequestsMsg),
}

#[cfg(test)]
mod tests {
    use super::{Message, Msg, Request, WireFormat};

    /// `xtask/src/build/split/timing.mjs` writes these bytes.
    #[test]
    fn a_frame_is_three_zeros_and_a_varint() {
        let frame = Request::Message(Message::Basic(Msg::Frame { elapsed: 300 }));
        assert_eq!(frame.to_bytes(), [0, 0, 0, 172, 2]);
    }
}
