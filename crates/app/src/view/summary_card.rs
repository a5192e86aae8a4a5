//! Builds the summary card of a failure: which replica took over and why, or why none did, and the resulting downtime
//! and losses. Clicking a number seeks to its moment and keeps the card open. The headline always describes the moment
//! on the screen.

use crate::Session;
use crate::picture::stage::view::last_command::{
    known_keys, lost_a_write_to, pinned_keys, writes_since,
};
use crate::simulation::application::view::outcomes;
use crate::simulation::narration::current_story::NarrationItem;
use crate::simulation::narration::view::chapter_text::{
    StoryProgress, help_button, story_progress,
};
use crate::simulation::narration::view::narrator::with_narrator;
use crate::simulation::narration::view::operation::{self, plain_row};
use crate::simulation::narration::view::outage;
use crate::simulation::run::Run;
use crate::simulation::run::story_steps::cursor_for_time;
use slotlab_common::i18n::{Arg, Lang, seconds, text, word};
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::story::narrator::Narrator;
use slotlab_engine::story::{Fault, Metric, Story, StoryMeasurement, StoryOutcome};
use slotlab_ui_protocol::view::story_card::{FigureRow, StoryCard};

/// Builds the summary card, if one is open.
pub fn draw(session: &Session) -> Option<StoryCard> {
    let NarrationItem::Card(story_index) = session.side_card()? else { return None };
    of(session, story_index)
}

/// The summary of the failure or operation with this index.
pub(crate) fn of(session: &Session, story_index: usize) -> Option<StoryCard> {
    let run = session.run.as_ref()?;
    let Some(progress) = story_progress(run, story_index) else {
        let card = operation::summary(session.page.lang, run, story_index)?;
        return Some(StoryCard { restore_button: outage::remedy(session, run), ..card });
    };
    with_narrator(session, run, |narrator| {
        // After a seek back, keep the whole story's numbers, since they also serve to seek forward again.
        let (title, story) = match &progress {
            StoryProgress::Chapter(story_so_far, chapter) => (
                narrator.chapter(story_so_far, chapter).title,
                run.stories().all().nth(story_index)?,
            ),
            StoryProgress::Ended(story_so_far) => (narrator.title(story_so_far), story_so_far),
        };
        // After a seek back, count ongoing durations up to the end of the simulated time, like the other numbers.
        let until = match &progress {
            StoryProgress::Chapter(..) => run.timeline().horizon(),
            StoryProgress::Ended(_) => narrator.now,
        };
        let mut metrics = story.measurements(until);
        // Omit the detection time if the story begins with the first suspicion.
        metrics.retain(|measured| measured.metric != Metric::DetectionTime || 0 < measured.value);
        let mut rows: Vec<FigureRow> = metrics
            .iter()
            .map(|measured| row(session.page.lang, run, narrator, story, measured))
            .collect();
        mark_increments(&mut rows, &metrics);
        rows.extend(loss_unknown(session.page.lang, &metrics));
        let mut application = outcomes::summary_rows(narrator.lang, run, story)
            .into_iter()
            .map(|(label, value)| plain_row(label, value));
        let is_count = |it: &StoryMeasurement| {
            matches!(it.metric, Metric::Refused | Metric::Unanswered | Metric::Lost)
        };
        let after_downtimes = metrics.iter().position(is_count).unwrap_or(metrics.len());
        rows.splice(after_downtimes..after_downtimes, application.next());
        rows.extend(application);
        rows.extend(keys_kept(session.page.lang, run, story, narrator.now));
        Some(StoryCard {
            story: story_index,
            title,
            began: narrator.opening(story),
            rows,
            reason: narrator.reason(story),
            returned: narrator.return_sentence(story),
            stuck_reason: outage::status(narrator, run)
                .unwrap_or_else(|| outage::aborted_sentence(narrator, story)),
            restore_button: help_button(session, run, story),
            plain_text: outage::summary(&Narrator { now: until, ..*narrator }, run, story)
                + &outcomes::summary_text(narrator.lang, run, story),
            key: key_in(run, story),
        })
    })
}

fn row(
    lang: Lang,
    run: &Run,
    narrator: &Narrator<'_>,
    story: &Story,
    measured: &StoryMeasurement,
) -> FigureRow {
    let (id, is_time) = match measured.metric {
        Metric::DetectionTime => ("card-noticed", true),
        Metric::AgreementTime => ("card-agreed", true),
        Metric::ElectionTime if story.voters().is_empty() => ("card-took-over", true),
        Metric::ElectionTime => ("card-voted", true),
        Metric::SlotDowntime if story.is_coordinated() => ("card-waited", true),
        Metric::SlotDowntime => ("card-without-service", true),
        Metric::ClusterDowntime => ("card-all-refused", true),
        Metric::Refused => ("card-refused", false),
        Metric::Unanswered => ("card-unanswered", false),
        Metric::Lost => ("card-lost", false),
    };
    let value = match measured.value {
        value if is_time => narrator.duration(value),
        value if story.has_partial_counts() => format!("≥ {value}"),
        value => value.to_string(),
    };
    let args = narrator.common_args(story);
    let shows_moment = matches!(
        measured.metric,
        Metric::DetectionTime | Metric::AgreementTime | Metric::ElectionTime
    );
    let moment = measured.at.filter(|_| shows_moment).map(|at| seconds(run.zero(), at));
    let at = measured
        .at
        .filter(|_| 0 < measured.value)
        .map(|at| cursor_for_time(run.all_narration_steps(), at));
    let is_current = at == Some(narrator.now);
    let reason_id = duration_reason(story, measured.metric).filter(|_| is_current);
    FigureRow {
        label: text(lang, id, &args),
        value,
        at,
        moment: moment.unwrap_or_default(),
        is_current,
        explanation: reason_id.map(|id| text(lang, id, &args)).unwrap_or_default(),
    }
}

/// The message ID of the sentence that explains why a phase takes as long as it does. In Redis: `clusterCron` (a PING
/// at the latest when nothing was received for half the node timeout) and `clusterHandleSlaveFailover` (the delay
/// before votes are requested).
fn duration_reason(story: &Story, kind: Metric) -> Option<&'static str> {
    match kind {
        _ if story.fault == Fault::ManualFailover => None,
        Metric::DetectionTime => Some("card-why-noticed"),
        Metric::AgreementTime => Some("card-why-agreed"),
        Metric::ElectionTime if !story.voters().is_empty() => Some("card-why-voted"),
        Metric::SlotDowntime if matches!(story.outcome, StoryOutcome::Stuck { .. }) => None,
        Metric::SlotDowntime => Some("card-why-outage"),
        Metric::ClusterDowntime if story.requires_full_coverage => Some("card-why-all"),
        _ => None,
    }
}

/// Prefixes the durations of the phases after the first with `+`, since each adds to the one before.
fn mark_increments(rows: &mut [FigureRow], metrics: &[StoryMeasurement]) {
    let steps = [Metric::AgreementTime, Metric::ElectionTime];
    for (row, measured) in rows.iter_mut().zip(metrics) {
        if steps.contains(&measured.metric) {
            row.value.insert(0, '+');
        }
    }
}

/// Stands in for the count of lost writes while no node has taken the slots.
fn loss_unknown(lang: Lang, metrics: &[StoryMeasurement]) -> Option<FigureRow> {
    let has = |kind| metrics.iter().any(|measured| measured.metric == kind);
    (has(Metric::Refused) && !has(Metric::Lost))
        .then(|| plain_row(word(lang, "card-lost"), word(lang, "card-lost-unknown")))
}

/// The row that says how many of the learner's keys survived, once their slots are served again.
fn keys_kept(lang: Lang, run: &Run, story: &Story, now: Time) -> Option<FigureRow> {
    let is_served = story.outage.is_none_or(|outage| outage.to.is_some_and(|to| to <= now));
    let known: Vec<String> = keys_in(known_keys(run, story.began), story).collect();
    if !is_served || writes_since(run, story.began, &known) {
        return None;
    }
    let found: Vec<String> = keys_in(pinned_keys(run, story.began), story).collect();
    // A key that was deleted or has expired is neither there nor lost.
    let is_lost = |key: &&String| !found.contains(key) && lost_a_write_to(run, key, story.began);
    let all = found.len() + known.iter().filter(is_lost).count();
    let args = [("found", Arg::from(found.len())), ("all", all.into())];
    let [label, value] = ["card-keys", "card-keys-found"].map(|id| text(lang, id, &args));
    (0 < all).then(|| plain_row(label, value))
}

/// The learner's most recent key in the story's slots.
fn key_in(run: &Run, story: &Story) -> Option<String> {
    keys_in(known_keys(run, story.began), story).next()
}

fn keys_in(keys: Vec<(String, u16)>, story: &Story) -> impl Iterator<Item = String> {
    let is_story_slot = |slot: u16| {
        let slot = Slot::new(slot);
        let contains_slot =
            |(first, last): &(Slot, Slot)| slot.is_some_and(|s| *first <= s && s <= *last);
        story.slots.iter().any(contains_slot)
    };
    keys.into_iter().filter(move |(_, slot)| is_story_slot(*slot)).map(|(key, _)| key)
}
