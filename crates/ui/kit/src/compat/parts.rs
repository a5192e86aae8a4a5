//! The parts of the view as released components take them: in their properties, and from a context.

pub use crate::internal::{ContextParts as ExtraParts, use_context_parts as use_extra_parts};

use crate::internal;
use crate::shared::Shared;
use slotlab_protocol::article::Article;
use slotlab_protocol::internal::bar::{BarView, Tabs};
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
    };
}

slotlab_protocol::with_parts!(parts);

impl internal::Parts {
    /// Joins the two released forms.
    pub fn from_released(parts: Parts, extra: ExtraParts) -> internal::Parts {
        let lesson = parts.class.is_some().then_some(&*extra.lesson);
        let screen = Shared::new(screen_options(parts.outline.article.as_ref(), lesson));
        let node_menu = Shared::new((*parts.menu).as_ref().map(Into::into));
        let is_first_screen = extra.playground.iter().any(|it| !it.hidden.is_empty());
        let bar = Shared::new(BarView { is_first_screen, ..BarView::default() });
        macro_rules! join {
            ($($part:ident),*; $($other:ident),*; $($missing:ident),*) => {
                internal::Parts {
                    screen,
                    node_menu,
                    bar,
                    $($part: parts.$part,)*
                    $($other: extra.$other,)*
                    $($missing: Shared::default(),)*
                }
            };
        }
        join! {
            outline, keymap, transport, top, stage, caption, timeline, inspector, nodes, console,
            shelf, partition, class, drill, offer, hand_in, desk, author, undo, term, hashing,
            key_list, navigation, diagram, builder, what_if, explanation, hints, notice, share,
            embed, pasted, opening, guest, rail, reel, moment, packets, traffic;
            application, lesson, course, hand_out, roster, offers, feedback, replay,
            flagged_writes, diagnosis, lesson_controls, lesson_input, challenges, learn, design,
            pins, teacher, classes, scorm, data, action_marks, embed_tabs, partition_commands,
            node_drag, embed_form;
            keys_panel, nodes_panel, failures_panel, main_card, presentation, reel_data, figure,
            grade_changes
        }
    }
}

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
