//! Re-exports the session state, and the messages that change it, under their released paths.

pub use crate::app::controls::handler::OpenMenu;
pub use crate::app::{Notice, Session};
pub use slotlab_protocol::msg::{self, Msg, speed};
pub use slotlab_protocol::{article, page};

#[doc(hidden)]
pub use crate::app::{
    classroom::gradebook,
    controls::{
        key_form as keys, operations as controls, partition_draft as partition,
        slot_migration as moving, slot_selection as handful,
    },
    effects as effect,
    labs::sharing::{embed_options as embedding, guest},
    labs::storage::{lab_format as kept_lab, open_lab as keeping},
    labs::undo::{history as undo, user_action as action},
    labs::{
        config_sync as spread, editor as lab, incoming_files as arrival, opening as open,
        pasted_cluster as paste, store as lab_store, trash,
    },
    lessons::{drill, first_steps as steps, lab_tours as lesson},
    session::start,
    simulation::console::{input as console, line_editor as typing},
    simulation::narration::current_story as card,
    simulation::playback::{auto_speed as director, state as playback, zoom as lens},
    simulation::run::{
        bootstrap as beginning, host_access as reach, log_importance as weight, log_index as index,
        placement as seats, replay, story_steps as beat,
    },
    simulation::{ids as spot, partition as cut},
};

#[doc(hidden)]
pub mod class {
    pub use crate::app::classroom::{
        draft as author, grading as grade, grading_job as pile, results as marks,
        teacher_storage as drawer,
    };
    #[doc(hidden)]
    pub use crate::app::lessons::Attended;
    #[doc(hidden)]
    pub use crate::app::lessons::Class;
    #[doc(hidden)]
    pub use crate::app::lessons::Given;
    #[doc(hidden)]
    pub use crate::app::lessons::Seeing;
    pub use crate::app::lessons::{
        ActiveLesson, Begin, ClassMsg, LessonProgress, LessonVisit, Lessons, PartPhase,
        PredictionRun, Presented, Progress, StudentAttempt, When,
    };
}

#[doc(hidden)]
pub mod classroom {
    pub use self::{Classroom as Desk, ClassroomMsg as DeskMsg};
    pub use crate::app::classroom::{
        Classroom, ClassroomMsg, ExerciseEditorMsg, GradebookMsg, HandOutMsg,
    };
}

#[doc(hidden)]
pub mod run {
    #[doc(hidden)]
    pub use crate::app::simulation::run::LOUD_GHOST_US;
    pub use crate::app::simulation::run::{GHOST_US, IMPORTANT_GHOST_US, Run};
}

#[doc(hidden)]
pub mod shell {
    pub use crate::app::simulation::console::shell::{
        INTERRUPT, LineEffect, LineResult, ShellReply, address, answer, availability as silence,
        command, complete, container_commands as errand, direct::docker_call, filtered,
        is_following, notes::localize, pipe_filters as filter, place, prompt, suggest, tables,
        template, usage,
    };
}

// The rest adds names from the first release.
#[doc(hidden)]
pub use self::{
    OpenMenu as Menu, action as deed, classroom as desk, effect as wish, lab_store as shelf,
    trash as bin,
};

#[doc(hidden)]
pub mod forecast {
    pub use self::FutureRole as Part;
    pub use crate::app::simulation::run::forecast::*;
}

#[doc(hidden)]
pub mod share {
    pub use self::SharedMoment as Share;
    pub use super::guest::Guest;
    pub use super::open::Opening;
    pub use crate::app::labs::sharing::recording::*;
}

#[doc(hidden)]
pub mod terminal {
    pub use super::typing::LineEditor;
    #[doc(hidden)]
    pub use super::typing::Typing;
    pub use crate::app::simulation::console::terminal::*;
}
