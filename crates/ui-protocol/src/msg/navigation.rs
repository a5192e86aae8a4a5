//! The released form of several messages. `compat` converts it.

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
