//! The hidden tools, and the one button that leads through a tour and the narration.

use crate::app::Session;
use crate::app::lessons::view::first_steps::has_own_tour;
use crate::app::run::Run;
use crate::app::view::View;
use crate::app::view::build::build;
use crate::protocol::msg::Msg;
use crate::protocol::page::{Dialog, Topic};
use crate::protocol::view::playground::{PlaygroundView, ToolGroup};
use crate::protocol::view::steps::{StepButton, StepStatus, StepsView};
use crate::say::word;

/// None in an article, whose author chooses the controls, and in a lesson.
pub(crate) fn draw(session: &Session, view: &View) -> Option<PlaygroundView> {
    let is_failover = session.navigation.topic == Topic::Failover;
    if session.article.is_some() || is_failover && session.class.at.is_some() {
        return None;
    }
    // Diagnostics are read in the panel Files.
    let is_hidden = |group: &ToolGroup| {
        session.tools.hides(*group) && !(*group == ToolGroup::Panels && view.outline.warns)
    };
    let has_button = is_failover && session.drawing.is_none() && !session.shows_application();
    let tour = visible_tour(view).filter(|_| has_button);
    let is_first_tour = tour.is_some() && !has_own_tour(session);
    Some(build!(PlaygroundView {
        has_all_tools: session.tools.shows_all,
        hidden: ToolGroup::ALL.iter().copied().filter(is_hidden).collect(),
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
