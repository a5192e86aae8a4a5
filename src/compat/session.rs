//! The state of the page, and the messages that change it.

pub use crate::app::controls::handler::OpenMenu;
pub use crate::app::{Notice, Session};
pub use slotlab_protocol::msg::{self, Msg, speed};
pub use slotlab_protocol::{article, page};

#[doc(hidden)]
pub use crate::app::{
    classroom::gradebook, console::input as console, console::line_editor as typing,
    controls::key_form as keys, controls::operations as controls, controls::partition as cut,
    controls::partition_draft as partition, controls::slot_migration as moving,
    controls::slot_selection as handful, effects as effect, labs::config_sync as spread,
    labs::editor as lab, labs::ids as spot, labs::incoming_files as arrival, labs::opening as open,
    labs::pasted_cluster as paste, labs::store as lab_store, labs::trash, lessons::drill,
    lessons::first_steps as steps, lessons::lab_tours as lesson, narration::current_story as card,
    playback::auto_speed as director, playback::state as playback, playback::zoom as lens,
    run::bootstrap as beginning, run::host_access as reach, run::log_importance as weight,
    run::log_index as index, run::placement as seats, run::replay, run::story_steps as beat,
    session::start, sharing::embed_options as embedding, sharing::guest,
    storage::lab_format as kept_lab, storage::open_lab as keeping, undo::history as undo,
    undo::user_action as action,
};

#[doc(hidden)]
pub mod class {
    pub use crate::app::classroom::{
        draft as author, grading as grade, grading_job as pile, results as marks,
        teacher_storage as drawer,
    };
    pub use crate::app::lessons::{
        Attended, Begin, Class, ClassMsg, Given, LessonProgress, LessonVisit, PartPhase, Presented,
        Progress, Seeing, When,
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
    pub use crate::app::run::{GHOST_US, LOUD_GHOST_US, Run};
}

#[doc(hidden)]
pub mod shell {
    pub use crate::app::console::shell::{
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
    pub use crate::app::run::forecast::*;
}

#[doc(hidden)]
pub mod share {
    pub use self::SharedMoment as Share;
    pub use super::guest::Guest;
    pub use super::open::Opening;
    pub use crate::app::sharing::recording::*;
}

#[doc(hidden)]
pub mod terminal {
    pub use super::typing::Typing;
    pub use crate::app::console::terminal::*;
}
