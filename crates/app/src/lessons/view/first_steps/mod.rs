//! Builds the view of the first tour: the state of the keys, the next step, and the button that performs it.

mod lab_tours;

use slotlab_ui_protocol::view::button::Button;

use crate::Session;
use crate::controls::keys::{DEFAULT_PATTERN, actions};
use crate::lessons::first_steps::TourStep;
use crate::numbers::with_separators;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::Members;
use slotlab_client_tools::key_set::KeySet;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_engine::sim::Action;
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::view::rich::{self, Rich};
use slotlab_ui_protocol::view::steps::{Step, StepStatus, StepsView};
use std::cmp::Ordering;

const TITLES: [&str; 3] = ["step-add", "step-kill", "step-see"];

/// Builds the tour of the open lab. Returns `None` if it was closed or no step describes the run.
pub fn draw(session: &Session, members: &Members) -> Option<StepsView> {
    // Hide the tour beside a hand-in, where its steps would be mistaken for the student's.
    let run = session
        .run
        .as_ref()
        .filter(|_| session.learning.tour.is_shown && !session.shows_hand_in())?;
    // Hide it in a copy of a lesson's run too, since the user did not get there by following the tour.
    if session.lessons.screen.original(&session.labs).is_some() {
        return None;
    }
    let lab_tour = lab_tours::draw(session);
    if lab_tour.is_some() || session.learning.tour.is_dismissed {
        return lab_tour;
    }
    let (lang, step) = (session.page.lang, TourStep::of(run)?);
    let done_count = match step {
        TourStep::AddKeys | TourStep::Adding => 0,
        TourStep::Kill(_) => 1,
        TourStep::Watch(_) => 2,
        TourStep::Done { .. } => TITLES.len(),
    };
    let steps = TITLES.iter().enumerate().map(|(index, title)| {
        let (step_status, button) = match index.cmp(&done_count) {
            Ordering::Less => (StepStatus::Done, None),
            Ordering::Equal => (StepStatus::Current, button(lang, run, step)),
            Ordering::Greater => (StepStatus::Later, None),
        };
        Step { status: step_status, title: word(lang, title), description: String::new(), button }
    });
    let steps: Vec<Step> = steps.collect();
    Some(StepsView {
        description: status(session, run, members, step),
        is_new_result: 0 < done_count,
        position: step_label(lang, &steps),
        done: done_count == TITLES.len(),
        mentions_next_step: false,
        steps,
    })
}

/// Formats the position in the tour, such as `Step 2 of 3`.
pub(crate) fn step_label(lang: Lang, steps: &[Step]) -> String {
    let done = steps.iter().filter(|step| step.status == StepStatus::Done).count();
    let nth = (done + 1).min(steps.len());
    text(lang, "steps-nth", &[("nth", nth.into()), ("of", steps.len().into())])
}

fn status(session: &Session, run: &Run, members: &Members, step: TourStep) -> Rich {
    let census = run.key_census();
    let keys = census.total();
    let number = |count: u32| Arg::from(with_separators(count as usize));
    let name = |ix| Arg::from(run.name_of(ix));
    let (id, count, mut args) = match step {
        TourStep::AddKeys | TourStep::Adding if session.screen().is_framed => {
            let entries = members.0.iter().filter_map(|member| member.own_entry());
            let masters = entries.filter(|entry| !entry.slots.is_empty()).count();
            ("steps-intro", 0, vec![("masters", masters.into())])
        }
        TourStep::AddKeys | TourStep::Adding => ("steps-welcome", 0, Vec::new()),
        TourStep::Kill(master) => {
            ("steps-holds", census.node(master).dbsize.unwrap_or(0), vec![("master", name(master))])
        }
        TourStep::Watch(_) if 0 < keys.unavailable && has_rejecting_master(run) => {
            ("steps-rejected", keys.unavailable, Vec::new())
        }
        TourStep::Watch(_) => ("steps-unavailable", keys.unavailable, Vec::new()),
        TourStep::Done { master, successor } => {
            let id = if keys.lost == 0 { "steps-served" } else { "steps-lost" };
            let (master, successor) = (("master", name(master)), ("successor", name(successor)));
            (id, keys.served, vec![master, successor, ("lost", number(keys.lost))])
        }
    };
    args.extend([("count", u64::from(count).into()), ("number", number(count))]);
    rich::text(session.page.lang, id, &args)
}

/// Whether a running master rejects commands. That explains why more keys can be unavailable than the failed master
/// had.
fn has_rejecting_master(run: &Run) -> bool {
    let rejects = |it: SlotStatus| matches!(it, SlotStatus::Refused(_)) && !it.is_read_only();
    run.world().availability().spans.iter().any(|span| rejects(span.status))
}

fn button(lang: Lang, run: &Run, step: TourStep) -> Option<Button> {
    let (label, msg) = match step {
        TourStep::AddKeys => {
            let keys = KeySet::parse(DEFAULT_PATTERN).ok()?;
            let label = text(lang, "step-add-button", &[("count", u64::from(keys.count()).into())]);
            (label, Message::Act(actions::add_action(run, keys)))
        }
        TourStep::Adding => {
            (word(lang, "step-adding"), Message::Playback(PlaybackMessage::Continue))
        }
        TourStep::Kill(master) => {
            let label = text(lang, "step-kill-button", &[("master", run.name_of(master).into())]);
            (label, Message::Act(Action::KillProcess(master)))
        }
        TourStep::Watch(_) | TourStep::Done { .. } => return None,
    };
    Some(Button { is_destructive: matches!(step, TourStep::Kill(_)), ..Button::new(label, msg) })
}
