//! Holds the page's copy of the view as separately shared parts, each kept until the engine sends a new one.

use crate::shared::Shared;
use slotlab_protocol::internal::{self, ViewChanges};
use slotlab_protocol::{ExtraChanges, view};

macro_rules! define_parts {
    ($($($name:ident: $part:ty),*);*) => {
        /// The parts.
        #[derive(Clone, PartialEq, Debug)]
        pub struct Parts {
            $($(pub $name: Shared<$part>,)*)*
        }

        impl Parts {
            /// The parts of an engine's first update; `None` if one is missing.
            pub fn new(changes: &ViewChanges) -> Option<Parts> {
                Some(Parts { $($($name: Shared::new(changes.$name.open()?),)*)* })
            }
            /// Replaces the parts that changed, and returns whether any did.
            pub fn renew(&mut self, changes: &ViewChanges) -> bool {
                $($(self.$name.renew(changes.$name.open()))|*)|*
            }
        }
    };
}

slotlab_protocol::with_view_parts!(define_parts);

macro_rules! context_parts {
    ($($name:ident: $part:ty),*) => {
        context_parts! {
            $($name: $part),*;
            action_marks: Vec<internal::action_marks::ActionMark>,
            embed_tabs: Vec<internal::button::Button>,
            embed_form: internal::figure::EmbedFormView,
            partition_commands: Vec<String>,
            node_drag: internal::nodes::NodeDragView,
            diagnosis: Option<internal::diagnosis::DiagnosisView>,
            lesson_controls: Option<internal::lesson_controls::LessonControlsView>,
            lesson_input: Option<internal::lesson_input::LessonInputView>,
            learn: Option<internal::learn::LearnView>,
            challenges: Option<internal::challenges::ChallengesView>,
            design: Option<internal::design::DesignView>,
            teacher: Option<internal::teacher::TeacherView>,
            scorm: internal::scorm::ScormView,
            classes: Option<internal::classes::ClassesView>,
            pins: Option<internal::pins::PinsView>,
            screen: internal::screen::ScreenOptions,
            data: internal::data::DataView;
            application, lesson, course, hand_out, roster, offers, feedback, replay,
            flagged_writes
        }
    };
    ($($name:ident: $part:ty),*; $($working:ident: $other:ty),*; $($drawn:ident),*) => {
        /// The parts that released properties have no field for. See `use_context_parts`.
        #[derive(Clone, PartialEq, Debug, Default)]
        #[non_exhaustive]
        pub struct ContextParts {
            $(#[doc = "As in [`ExtraChanges`]."] pub $name: Shared<$part>,)*
            $(#[doc(hidden)] pub $working: Shared<$other>,)*
        }

        impl ContextParts {
            /// Replaces the parts that changed, and returns whether any did.
            pub fn renew(&mut self, changes: &ExtraChanges) -> bool {
                $(self.$name.renew(changes.$name.open()))|*
            }
        }

        impl Parts {
            /// The context for released components.
            pub fn context(&self) -> ContextParts {
                ContextParts {
                    $($drawn: self.$drawn.clone(),)*
                    $($working: self.$working.clone(),)*
                    playground: Shared::default(),
                }
            }
        }
    };
}

slotlab_protocol::with_extra_parts!(context_parts);

/// The parts from the context, or their defaults if nothing provides them.
#[yew::hook]
pub fn use_context_parts() -> ContextParts {
    yew::use_context::<ContextParts>().unwrap_or_default()
}
