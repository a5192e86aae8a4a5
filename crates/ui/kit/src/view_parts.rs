//! Holds the page's copy of the view as separately shared parts, each kept until the engine sends a new one.

use crate::shared::Shared;
use slotlab_protocol::update::ViewChanges;
use slotlab_protocol::view;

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

/// The parts that components read from a context.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ContextParts {
    pub application: Shared<Option<view::application::ApplicationView>>,
    pub lesson: Shared<view::lesson::LessonScreenView>,
    pub course: Shared<view::course::CourseView>,
    pub hand_out: Shared<view::classroom::HandOutView>,
    pub roster: Shared<view::roster::RosterView>,
    pub offers: Shared<view::application::ApplicationOffers>,
    pub feedback: Shared<view::feedback::FeedbackView>,
    pub replay: Shared<Option<view::replay::ReplayView>>,
    pub flagged_writes: Shared<view::writes::FlaggedWrites>,
    pub action_marks: Shared<Vec<view::action_marks::ActionMark>>,
    pub embed_tabs: Shared<Vec<view::button::Button>>,
    pub embed_form: Shared<view::figure::EmbedFormView>,
    pub partition_commands: Shared<Vec<String>>,
    pub node_drag: Shared<view::nodes_panel::NodeDragView>,
    pub diagnosis: Shared<Option<view::diagnosis::DiagnosisView>>,
    pub lesson_controls: Shared<Option<view::lesson_controls::LessonControlsView>>,
    pub lesson_input: Shared<Option<view::lesson_input::LessonInputView>>,
    pub learn: Shared<Option<view::learn::LearnView>>,
    pub challenges: Shared<Option<view::challenges::ChallengesView>>,
    pub design: Shared<Option<view::design::DesignView>>,
    pub teacher: Shared<Option<view::teacher::TeacherView>>,
    pub scorm: Shared<view::scorm_package::ScormView>,
    pub classes: Shared<Option<view::classes::ClassesView>>,
    pub pins: Shared<Option<view::pins::PinsView>>,
    pub screen: Shared<view::screen::ScreenOptions>,
    pub data: Shared<view::data::DataView>,
}

impl Parts {
    pub fn context(&self) -> ContextParts {
        ContextParts {
            application: self.application.clone(),
            lesson: self.lesson.clone(),
            course: self.course.clone(),
            hand_out: self.hand_out.clone(),
            roster: self.roster.clone(),
            offers: self.offers.clone(),
            feedback: self.feedback.clone(),
            replay: self.replay.clone(),
            flagged_writes: self.flagged_writes.clone(),
            action_marks: self.action_marks.clone(),
            embed_tabs: self.embed_tabs.clone(),
            embed_form: self.embed_form.clone(),
            partition_commands: self.partition_commands.clone(),
            node_drag: self.node_drag.clone(),
            diagnosis: self.diagnosis.clone(),
            lesson_controls: self.lesson_controls.clone(),
            lesson_input: self.lesson_input.clone(),
            learn: self.learn.clone(),
            challenges: self.challenges.clone(),
            design: self.design.clone(),
            teacher: self.teacher.clone(),
            scorm: self.scorm.clone(),
            classes: self.classes.clone(),
            pins: self.pins.clone(),
            screen: self.screen.clone(),
            data: self.data.clone(),
        }
    }
}

/// The parts from the context, or their defaults if nothing provides them.
#[yew::hook]
pub fn use_context_parts() -> ContextParts {
    yew::use_context::<ContextParts>().unwrap_or_default()
}
