//! The released form of several messages. `compat` converts it.

use super::Msg;
use super::application::{ApplicationMsg, ReplayMsg};
use super::course::CourseMsg;
use super::feedback::FeedbackMsg;
use super::lesson::LessonMsg;
use super::requests::RequestsMsg;
use crate::page::{NarrationPace, StageKind};
use crate::view::navigation::SideTab;
use serde::{Deserialize, Serialize};

/// Navigation, and the released messages that [`Msg`] has no variant for. It gets no more variants.
#[doc(hidden)]
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum NavigationMsg {
    Start(Vec<(String, String)>, NarrationPace),
    Return(crate::msg::lab_store::LabId, Vec<(String, String)>),
    UndoAction,
    CopyConf,
    Feedback(FeedbackMsg),
    Application(ApplicationMsg),
    Replay(ReplayMsg),
    AllTools(bool),
    Lesson(LessonMsg),
    Answer(usize, String),
    View(StageKind),
    AsText(bool),
    Tab(SideTab),
    Slot(u16),
    Event(Option<u64>),
    Requests(RequestsMsg),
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
