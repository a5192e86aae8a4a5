//! Builds the released `View` and `ExtraView`, each a subset of the fields of the view that the page uses.

use crate::app::picture::stage::view::label_layout::LabelLayout;
use crate::app::simulation::narration::view::outage;
use crate::app::view::frame::{self, Moment};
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

        /// Builds the view of `session`.
        pub fn of(session: &Session) -> View {
            let mut all = app::view::of(session);
            super::key_form::fill(session, all.inspector.as_mut());
            all.advice = all.advice.or_else(|| outage::advice(session));
            all.deeds = super::help::actions(session);
            all.map = super::lesson_list::draw(session);
            all.stage.tools = super::toolbar::of_session(session);
            if let Some(menu) = &mut all.menu {
                super::node_menu::arrange(session, menu);
            }
            View { $($name: all.$name,)* taken: all.taken }
        }
    };
}

crate::protocol::with_parts!(released_view);

macro_rules! released_extra {
    ($($name:ident: $part:ty),*) => {
        /// The parts of the page that the session's [`View`] has no field for.
        pub fn extra(session: &Session, _: &View) -> ExtraView {
            let (all, mut extra) = (app::view::of(session), ExtraView::default());
            $(extra.$name = all.$name;)*
            extra.course.outline = super::lesson_list::outline(session);
            extra
        }
    };
}

crate::protocol::with_extra_parts!(released_extra);

/// The parts of the view that change on every frame.
pub fn moment(session: &Session, view: &View) -> Moment {
    frame::draw(session, &view.stage, &view.taken, &view.timeline)
}
