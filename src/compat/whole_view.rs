//! Builds the released `View` and `ExtraView` from the page's view, and computes the parts that the page does not draw.

use super::{chapter_row, inspector, lesson_list, narration, node_actions, node_menu};
use crate::app::lessons::view::first_steps;
use crate::app::lessons::view::lesson_panel::screen::omits_narration;
use crate::app::picture::stage::view::label_layout::LabelLayout;
use crate::app::simulation::run::view::server_state::Members;
use crate::app::view::frame::{self, Moment};
use crate::app::view::summary_card;
use crate::app::{self, Session};
use crate::protocol::{ExtraView, view};

macro_rules! released_view {
    ($($name:ident: $part:ty),*; $($separate:ident: $other:ty),*) => {
        /// The page, except what changes with every frame (`Moment`) or only with an edit (`FilesPanelView`).
        #[derive(Clone, PartialEq, Debug)]
        pub struct View {
            $(#[doc = "See its type."] pub $name: $part,)*
            /// The areas of the stage that packet labels avoid.
            pub taken: LabelLayout,
        }
    };
}

crate::protocol::with_parts!(released_view);

/// Builds the view of `session`.
pub fn of(session: &Session) -> View {
    convert(session, app::view::of(session))
}

pub(super) fn convert(session: &Session, mut all: app::view::View) -> View {
    let members = session.run.as_ref().map(Members::of).unwrap_or_default();
    let discs = if all.diagram.is_some() { &[] } else { &all.stage.discs[..] };
    let menu = node_menu::draw(session, &members, discs);
    all.inspector = inspector::draw(session, &members, &all.stage.discs);
    all.stage.tools = super::toolbar::of_session(session);
    macro_rules! with_drawn_parts {
        ($($name:ident),*) => {
            View {
                $($name: all.$name,)*
                menu,
                steps: first_steps::draw(session, &members),
                advice: node_actions::advice(session, &members)
                    .or_else(|| node_actions::outage_advice(session)),
                telling: narration::draw(session).filter(|_| !omits_narration(session)),
                card: summary_card::draw(session),
                chapters: chapter_row::draw(session),
                map: lesson_list::draw(session),
                deeds: super::help::actions(session),
            }
        };
    }
    with_drawn_parts! {
        outline, keymap, transport, top, stage, caption, timeline, inspector, nodes, console, shelf,
        partition, class, drill, offer, hand_in, desk, author, undo, term, hashing, key_list,
        navigation, diagram, builder, what_if, explanation, hints, notice, share, embed, pasted,
        opening, guest, taken
    }
}

/// The parts of the page that the session's [`View`] has no field for.
pub fn extra(session: &Session, view: &View) -> ExtraView {
    let (all, mut extra) = (app::view::of(session), ExtraView::default());
    macro_rules! take {
        ($($name:ident),*) => { $(extra.$name = all.$name;)* };
    }
    take!(application, lesson, course, hand_out, roster, offers, feedback, replay, flagged_writes);
    extra.course.outline = lesson_list::outline(session);
    extra.playground =
        super::playground::draw(session, view.steps.as_ref(), view.telling.is_some());
    extra
}

/// The parts of the view that change on every frame.
pub fn moment(session: &Session, view: &View) -> Moment {
    let moment = frame::draw(session, &view.stage, &view.taken, &view.timeline);
    Moment { bar: chapter_row::bar(session), ..moment }
}
