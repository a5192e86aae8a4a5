//! The bar, and the one button that leads through a tour and the narration.

use crate::app::Session;
use crate::app::lessons::view::first_steps::has_own_tour;
use crate::app::run::Run;
use crate::app::view::View;
use crate::app::view::build::build;
use crate::protocol::internal::bar::{BarView, ControlTab};
use crate::protocol::msg::Msg;
use crate::protocol::page::{Dialog, Page, Topic};
use crate::protocol::view::playground::{PlaygroundView, ToolGroup};
use crate::protocol::view::steps::{StepButton, StepStatus, StepsView};
use crate::say::word;

/// None in an article, whose author chooses the controls, and in a lesson.
pub(crate) fn draw(session: &Session, view: &View) -> Option<PlaygroundView> {
    let is_failover = session.navigation.topic == Topic::Failover;
    if session.article.is_some() || is_failover && session.class.at.is_some() {
        return None;
    }
    let is_first_screen = session.playground.is_first_screen && has_bar(session);
    let has_button = is_failover && session.drawing.is_none() && !session.shows_application();
    let tour = visible_tour(view).filter(|_| has_button);
    let is_first_tour = tour.is_some() && !has_own_tour(session);
    Some(build!(PlaygroundView {
        has_all_tools: !is_first_screen,
        hidden: if is_first_screen {
            vec![ToolGroup::Timeline, ToolGroup::Views]
        } else {
            Vec::new()
        },
        main: main_button(session, view, tour, is_first_tour).filter(|_| has_button),
        is_first_tour,
    }))
}

/// The tour, unless the text is about something that the user did instead.
fn visible_tour(view: &View) -> Option<&StepsView> {
    let tour = view.steps.as_ref()?;
    let is_at_end = tour.steps.last().is_some_and(|step| step.stands != StepStatus::Later);
    let is_visible = if view.telling.is_some() || view.card.is_some() {
        tour.goes_on || is_at_end
    } else if view.partition.is_some() {
        tour.goes_on
    } else {
        view.advice.is_none()
    };
    is_visible.then_some(tour)
}

fn main_button(
    session: &Session,
    view: &View,
    tour: Option<&StepsView>,
    is_first_tour: bool,
) -> Option<StepButton> {
    let button = |id: &str, msg: Msg| StepButton {
        label: word(view.outline.lang, id),
        code: String::new(),
        msg,
        danger: false,
    };
    // At a fixed speed the chapters do not wait, so Next skips to the following one. After the last, time has to run.
    let skips = view.navigation.pace.is_none() && session.run.iter().any(has_open_failure);
    let next = if skips { Msg::Next } else { Msg::Continue };
    if view.telling.is_some() {
        return Some(button("pace-next", next));
    }
    let tour = tour?;
    let Some(step) = tour.steps.iter().find(|step| step.stands == StepStatus::Current) else {
        return Some(button("steps-course", Msg::Dialog(Some(Dialog::Lessons))));
    };
    step.button.clone().or_else(|| is_first_tour.then(|| button("pace-next", next)))
}

fn has_open_failure(run: &Run) -> bool {
    let mut stories = run.stories().all().filter_map(|story| story.until(run.world().now()));
    stories.any(|story| story.settled().is_none())
}

pub(crate) fn bar(session: &Session) -> BarView {
    let open = Some(session.navigation.tab).filter(|tab| shows_tab(session, *tab));
    BarView { is_visible: has_bar(session), open }
}

/// An article's author and a lesson choose their own controls.
pub(crate) fn has_bar(session: &Session) -> bool {
    session.article.is_none() && session.class.at.is_none()
}

/// Whether this tab's panel is in the column.
pub(crate) fn shows_tab(session: &Session, tab: ControlTab) -> bool {
    has_bar(session)
        && (session.navigation.topic, session.navigation.tab) == (Topic::Failover, tab)
        && !session.shows_application()
}

/// The console's height in pixels. In the column it takes nothing from the stage, so it starts higher.
pub(crate) fn console_height(session: &Session) -> f64 {
    const IN_COLUMN: f64 = 360.0;
    let page = &session.page;
    let is_default = (page.console_height - Page::default().console_height).abs() < 0.5;
    if has_bar(session) && is_default {
        page.most_console().min(IN_COLUMN)
    } else {
        page.shown_console()
    }
}
