//! The released view of the playground's tools and its main button.

use crate::app::Session;
use crate::app::build::build;
use crate::app::view::navigation;
use crate::app::view::playground::{bar, next_message};
use crate::i18n::word;
use crate::protocol::msg::Msg;
use crate::protocol::page::{Dialog, NarrationPace, Topic};
use crate::protocol::view::playground::{PlaygroundView, ToolGroup};
use crate::protocol::view::steps::{StepButton, StepStatus, StepsView};

/// Builds the playground view. Returns `None` while a lesson occupies the text column.
pub(super) fn draw(
    session: &Session,
    steps: Option<&StepsView>,
    is_narrating: bool,
) -> Option<PlaygroundView> {
    let is_failover = session.navigation.topic == Topic::Failover;
    if is_failover && !session.screen().follows_run {
        return None;
    }
    let is_first_screen = bar(session).is_first_screen;
    let tour = visible_tour(session, steps, is_narrating);
    let is_first_tour = tour.is_some() && session.lab_tour().is_none();
    Some(build!(PlaygroundView {
        has_all_tools: !is_first_screen,
        hidden: if is_first_screen {
            vec![ToolGroup::Timeline, ToolGroup::Views]
        } else {
            Vec::new()
        },
        main: main_button(session, is_narrating, tour, is_first_tour)
            .filter(|_| has_main_button(session)),
        is_first_tour,
    }))
}

fn has_main_button(session: &Session) -> bool {
    let screen = session.screen();
    screen.follows_run && screen.has_text && session.shows_cluster() && session.drawing.is_none()
}

/// The tour, unless a chapter narrates something that the user did instead.
fn visible_tour<'a>(
    session: &Session,
    steps: Option<&'a StepsView>,
    is_narrating: bool,
) -> Option<&'a StepsView> {
    let is_copy = session.what_if.watching.is_some();
    let tour = steps.filter(|_| has_main_button(session) && !is_copy)?;
    let is_at_end = tour.steps.last().is_some_and(|step| step.stands != StepStatus::Later);
    (!is_narrating || tour.goes_on || is_at_end).then_some(tour)
}

fn main_button(
    session: &Session,
    is_narrating: bool,
    tour: Option<&StepsView>,
    is_first_tour: bool,
) -> Option<StepButton> {
    let button = |id: &str, msg: Msg| StepButton {
        label: word(session.page.lang, id),
        code: String::new(),
        msg,
        danger: false,
    };
    let next = next_message(session);
    if is_narrating {
        // Slots move at their own speed, which Next does not change.
        let is_moving =
            session.run.iter().any(|run| run.move_progress().is_some_and(|it| it.is_active()));
        let is_fast = session.playback.director.is_brisk() || is_moving;
        let waits = navigation::draw(session).pace == Some(NarrationPace::Step)
            && !session.playback.playing;
        return (tour.is_some() || waits || !is_fast).then(|| button("pace-next", next));
    }
    let tour = tour?;
    let Some(step) = tour.steps.iter().find(|step| step.stands == StepStatus::Current) else {
        let course = || button("steps-course", Msg::Dialog(Some(Dialog::Lessons)));
        return session.screen().has_site_links.then(course);
    };
    step.button.clone().or_else(|| is_first_tour.then(|| button("pace-next", next)))
}
