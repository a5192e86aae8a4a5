//! The parts of the view as released components take them: in their properties, and from a context.

pub use crate::internal::{ContextParts as ExtraParts, use_context_parts as use_extra_parts};

use crate::internal;
use crate::shared::Shared;
use slotlab_protocol::article::Article;
use slotlab_protocol::internal::bar::Tabs;
use slotlab_protocol::internal::screen::ScreenOptions;
use slotlab_protocol::view::lesson::LessonScreenView;
use slotlab_protocol::{Changes, view};

macro_rules! parts {
    ($($($name:ident: $part:ty),*);*) => {
        /// The parts.
        #[derive(Clone, PartialEq, Debug)]
        pub struct Parts {
            $($(#[doc = "As in [`Changes`]."] pub $name: Shared<$part>,)*)*
        }

        impl Parts {
            /// The parts of an engine's first response; `None` if one is missing.
            pub fn new(changes: &Changes) -> Option<Parts> {
                Some(Parts { $($($name: Shared::new(changes.$name.open()?),)*)* })
            }
            /// Replaces the parts that changed, and returns whether any did.
            pub fn renew(&mut self, changes: &Changes) -> bool {
                $($(self.$name.renew(changes.$name.open()))|*)|*
            }
        }

        impl internal::Parts {
            /// Joins the two released forms.
            pub fn from_released(parts: Parts, extra: ExtraParts) -> internal::Parts {
                let lesson = parts.class.is_some().then_some(&*extra.lesson);
                let options = screen_options(parts.outline.article.as_ref(), lesson);
                internal::Parts {
                    screen: Shared::new(options),
                    node_menu: extra.node_menu,
                    $($($name: parts.$name,)*)*
                    application: extra.application,
                    playground: extra.playground,
                    lesson: extra.lesson,
                    course: extra.course,
                    hand_out: extra.hand_out,
                    roster: extra.roster,
                    offers: extra.offers,
                    feedback: extra.feedback,
                    keys_panel: Shared::default(),
                    nodes_panel: Shared::default(),
                    failures_panel: Shared::default(),
                    diagnosis: extra.diagnosis,
                    lesson_controls: extra.lesson_controls,
                    lesson_input: extra.lesson_input,
                    challenges: extra.challenges,
                    learn: extra.learn,
                    design: extra.design,
                    pins: extra.pins,
                    main_card: Shared::default(),
                    teacher: extra.teacher,
                    classes: extra.classes,
                    presentation: Shared::default(),
                    scorm: extra.scorm,
                    bar: Shared::default(),
                    data: extra.data,
                    action_marks: extra.action_marks,
                    embed_tabs: extra.embed_tabs,
                    partition_commands: extra.partition_commands,
                    node_drag: extra.node_drag,
                    reel_data: Shared::default(),
                    replay: extra.replay,
                    flagged_writes: extra.flagged_writes,
                }
            }
        }
    };
}

slotlab_protocol::with_parts!(parts);

/// The released parts have no panels, so the screen has no tabs.
fn screen_options(article: Option<&Article>, lesson: Option<&LessonScreenView>) -> ScreenOptions {
    let mut options = ScreenOptions::new(article);
    (options.tabs, options.whole_tabs) = (Tabs::default(), Tabs::default());
    if let Some(lesson) = lesson {
        (options.follows_run, options.has_status) = (false, false);
        options.has_timeline &= lesson.has_timeline;
        options.has_prompt &= lesson.has_prompt;
        (options.has_files, options.has_log) = (lesson.has_files, lesson.has_all_controls);
        (options.has_node_menu, options.has_slot_handles) = (lesson.has_nodes, lesson.has_slots);
    }
    options
}
