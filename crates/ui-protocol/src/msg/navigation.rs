//! Switching between views and panel tabs, and selecting something in a view.

use super::Msg;
use super::application::{ApplicationMsg, ReplayMsg};
use super::course::CourseMsg;
use super::feedback::FeedbackMsg;
use super::lesson::LessonMsg;
use super::requests::RequestsMsg;
use crate::page::{NarrationPace, StageKind};
use crate::view::navigation::SideTab;
use serde::{Deserialize, Serialize};

/// What the page's address names, and selections. Only a client or a replay changes the run.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum NavigationMsg {
    /// The page has started, with these pairs behind the `?` of its address and this stored pace.
    Start(Vec<(String, String)>, NarrationPace),
    /// The browser's Back or Forward has led to this lab, with these pairs behind the `?`.
    Return(super::shelf::LabId, Vec<(String, String)>),
    /// Undoes the last change of the lab, even if the topic or the view has changed since.
    UndoAction,
    /// Creates the missing configuration files as copies of an existing one, each with its own port.
    CopyConf,
    /// Opens, edits or exports feedback.
    Feedback(FeedbackMsg),
    /// Chooses the client library or its options.
    Application(ApplicationMsg),
    /// Opens or controls a replay.
    Replay(ReplayMsg),
    /// Shows all of the playground's tools, or only those in use.
    AllTools(bool),
    /// Something on the lesson screen.
    Lesson(LessonMsg),
    /// Answers the graded question with this index in the open part of a lesson.
    Answer(usize, String),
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
    /// Goes to a step of the course or of a lesson.
    Course(CourseMsg),
}

impl From<RequestsMsg> for Msg {
    fn from(msg: RequestsMsg) -> Msg {
        Msg::Navigate(NavigationMsg::Requests(msg))
    }
}

impl From<ApplicationMsg> for Msg {
    fn from(msg: ApplicationMsg) -> Msg {
        Msg::Navigate(NavigationMsg::Application(msg))
    }
}

impl From<ReplayMsg> for Msg {
    fn from(msg: ReplayMsg) -> Msg {
        Msg::Navigate(NavigationMsg::Replay(msg))
    }
}

impl From<CourseMsg> for Msg {
    fn from(msg: CourseMsg) -> Msg {
        Msg::Navigate(NavigationMsg::Course(msg))
    }
}

impl From<LessonMsg> for Msg {
    fn from(msg: LessonMsg) -> Msg {
        Msg::Navigate(NavigationMsg::Lesson(msg))
    }
}

impl From<FeedbackMsg> for Msg {
    fn from(msg: FeedbackMsg) -> Msg {
        Msg::Navigate(NavigationMsg::Feedback(msg))
    }
}
