//! The released forms of a `Request` and a [`Message`].
//!
//! Released view types and component properties hold a [`Msg`], so the messages that were released convert both ways.

use crate::msg::Msg;
use crate::msg::application::{ApplicationMsg, ReplayMsg};
use crate::msg::course::CourseMsg;
use crate::msg::feedback::FeedbackMsg;
use crate::msg::lesson::LessonMsg;
use crate::msg::message::{Message, Navigation};
use crate::msg::navigation::NavigationMsg;
use crate::msg::requests::RequestsMsg;

/// Converts between variants of the same name: first those of `Navigation`, then those of `Message`.
macro_rules! conversions {
    ($($navigation:ident $fields:tt),*; $($other:ident $(($($field:ident),*))?),*) => {
        impl From<Msg> for Message {
            fn from(msg: Msg) -> Message {
                let Msg::Navigate(msg) = msg else { return Message::Basic(msg) };
                match msg {
                    $(NavigationMsg::$navigation $fields => Message::Navigate(Navigation::$navigation $fields),)*
                    $(NavigationMsg::$other $(($($field),*))? => Message::$other $(($($field),*))?,)*
                }
            }
        }

        impl From<Navigation> for Msg {
            fn from(navigation: Navigation) -> Msg {
                Msg::Navigate(match navigation {
                    $(Navigation::$navigation $fields => NavigationMsg::$navigation $fields,)*
                })
            }
        }

        impl Message {
            /// The released form. A message that is newer than [`NavigationMsg`] has none.
            pub fn into_released(self) -> Option<Msg> {
                match self {
                    Message::Basic(msg) => Some(msg),
                    Message::Bar(_) | Message::Card(_) | Message::ToggleEmbedTab(_) | Message::Keys(_) | Message::Pins(_) | Message::Nodes(_) | Message::Failures(_) | Message::Diagnosis(_)
                    | Message::TeacherTab(_)
                    | Message::AcceptWork(_)
                    | Message::DraftAnswer(..)
                    | Message::Presentation(_)
                    | Message::Classes(_)
                    | Message::Submitters(_)
                    | Message::Figure(_)
                    | Message::EmbedForm(_)
                    | Message::LessonControls(_) | Message::LessonInput(_) | Message::Challenges(_) | Message::Design(_) => None,
                    Message::Navigate(navigation) => Some(navigation.into()),
                    $(Message::$other $(($($field),*))? => Some(Msg::Navigate(NavigationMsg::$other $(($($field),*))?)),)*
                }
            }
        }
    };
}

conversions! {
    Start(query, pace), Return(lab, query), View(view), AsText(is_text), Tab(tab), Slot(slot), Event(id), Requests(msg);
    UndoAction, CopyConf, Application(msg), Replay(msg), Lesson(msg), Answer(question, text),
    Course(msg), Feedback(msg)
}

/// [`Message::UndoAction`], for a released button.
pub const UNDO_ACTION: Msg = Msg::Navigate(NavigationMsg::UndoAction);
/// [`Message::CopyConf`], for a released button.
pub const COPY_CONF: Msg = Msg::Navigate(NavigationMsg::CopyConf);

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
