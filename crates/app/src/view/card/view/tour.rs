//! Builds the card of a guided tour. Another card replaces it when the user does something that the tour did not ask
//! for.

use super::results::{add_course_offer, add_keys_button};
use super::source::{Draft, Source, action};
use crate::controls::keys::actions;
use crate::lessons::first_steps::TourStep;
use crate::lessons::view::first_steps;
use crate::view::card::subject::Status;
use crate::view::playground::next_message;
use slotlab_common::i18n::word;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{ActionStyle, Block, CardAction, CardKind};
use slotlab_ui_protocol::view::steps::{Step, StepStatus, StepsView};

/// The tour's card, if it applies. `latest` is the card that would be shown without the tour.
pub(super) fn draw(source: &Source<'_>, latest: &Draft) -> Option<Draft> {
    let session = source.session;
    let tour = &first_steps::draw(session, source.members)?;
    if !session.screen().has_text || session.tools.what_if.watching.is_some() {
        return None;
    }
    let current = tour.steps.iter().find(|it| it.status == StepStatus::Current);
    let mut draft = match session.lab_tour() {
        Some(_) => of_lab(source, tour, current, latest),
        None => first_tour(source, tour, current, latest),
    }
    .or_else(|| session.controls.card.is_tour_requested.then(|| step(source, tour, current)))?;
    draft.card.is_tour = true;
    if !tour.done {
        draft.card.label.clone_from(&tour.position);
        // Offer the course here, because a learner who left the tour for the course comes back to this card.
        let has_offer = draft.card.actions.iter().any(|it| it.style == ActionStyle::Course);
        if !has_offer && session.lessons.progress.course_position().is_some() {
            add_course_offer(source, &mut draft);
        }
        return Some(draft);
    }
    // The last chapter is still being read.
    if draft.card.kind == CardKind::Chapter {
        return Some(draft);
    }
    if draft.card.kind != CardKind::TourStep {
        draft.card.label = word(source.lang, "steps-finished");
    }
    if session.screen().has_site_links {
        lead_to_course(source, &mut draft);
    }
    Some(draft)
}

/// Offers the course beside a disabled Next, so that one press too many does nothing. The card's other actions move
/// into Details.
fn lead_to_course(source: &Source<'_>, draft: &mut Draft) {
    let next = source.button("pace-next", next_message(source.session));
    let course =
        source.button("steps-course", Message::Page(PageMessage::Dialog(Some(Dialog::Lessons))));
    draft.more_actions.extend(draft.card.actions.drain(..).map(|it| it.button));
    draft.add(next.disabled(word(source.lang, "steps-finished")), ActionStyle::Main);
    draft.add(Button { is_on: true, ..course }, ActionStyle::Course);
}

/// The card of the introductory tour: add keys, kill a master, and watch. It is not shown in a shared run.
fn first_tour(
    source: &Source<'_>,
    tour: &StepsView,
    current: Option<&Step>,
    latest: &Draft,
) -> Option<Draft> {
    let run = source.session.sharing.shared_run.is_none().then_some(source.run)?;
    let is_failure = latest.story.is_some_and(|it| run.operations().get(it).is_none());
    let has_failed_writes = actions::progress(run).is_some_and(|it| !it.failed.is_empty());
    match (TourStep::of(run)?, latest.card.kind) {
        (TourStep::Watch(_), CardKind::Chapter)
        | (TourStep::Done { .. }, CardKind::Chapter | CardKind::Summary) => {
            is_failure.then(|| latest.clone())
        }
        // The new master is serving, but some other nodes have not learned of it yet.
        (TourStep::Watch(_), CardKind::Summary) if is_failure => {
            let next = source.button("pace-next", next_message(source.session));
            let mut draft = latest.clone();
            draft.card.actions.insert(0, action(next, ActionStyle::Main));
            Some(draft)
        }
        (TourStep::Watch(_) | TourStep::Done { .. }, _) => None,
        (_, CardKind::Start) => Some(step(source, tour, current)),
        // The tour goes on below the request's title and hops.
        (_, CardKind::Request) => {
            let mut draft = step(source, tour, current);
            draft.card.title.clone_from(&latest.card.title);
            draft.card.block.clone_from(&latest.card.block);
            draft.aria_label =
                latest.aria_label.clone().map(|[title, _]| [title, draft.card.text.to_text()]);
            draft.paragraphs.push(latest.card.text.clone());
            Some(draft)
        }
        (_, CardKind::Keys) if !has_failed_writes => {
            let mut draft = step(source, tour, current);
            draft.card.title.clone_from(&latest.card.title);
            draft.paragraphs.push(latest.card.text.clone());
            Some(draft)
        }
        _ => None,
    }
}

/// The card of a built-in lab's tour, whose steps continue through failures and outages.
fn of_lab(
    source: &Source<'_>,
    tour: &StepsView,
    current: Option<&Step>,
    latest: &Draft,
) -> Option<Draft> {
    let is_failure = latest.story.is_some_and(|it| source.run.operations().get(it).is_none());
    let is_expected = match latest.card.kind {
        CardKind::Start => true,
        CardKind::Request => !tour.done,
        CardKind::Change => tour.mentions_next_step,
        CardKind::Summary if tour.done => latest.status != Status::Ended,
        CardKind::Chapter | CardKind::Summary => tour.mentions_next_step && is_failure,
        _ => false,
    };
    if latest.status == Status::Running {
        return (is_expected && !tour.done).then(|| latest.clone());
    }
    is_expected.then(|| Draft { story: latest.story, ..step(source, tour, current) })
}

fn step(source: &Source<'_>, tour: &StepsView, current: Option<&Step>) -> Draft {
    let title = current.map_or_else(|| word(source.lang, "steps-finished"), |it| it.title.clone());
    let mut draft = Draft::new(CardKind::TourStep, title, tour.description.clone());
    let Some(current) = current else { return draft };
    draft.card.block =
        (!current.description.is_empty()).then(|| Block::Paragraph(current.description.clone()));
    if source.session.lab_tour().is_none() && TourStep::of(source.run) == Some(TourStep::AddKeys) {
        add_keys_button(source).into_iter().for_each(|it| draft.add(it, ActionStyle::Main));
    } else {
        draft.card.actions.extend(current.button.clone().map(step_action));
    }
    if !tour.is_new_result {
        add_course_offer(source, &mut draft);
    }
    draft
}

fn step_action(mut button: Button) -> CardAction {
    let style = if button.is_destructive { ActionStyle::Danger } else { ActionStyle::Main };
    let code = button.commands.pop().unwrap_or_default();
    CardAction { button, style, code }
}
