//! Builds the row below the timeline that shows each client write at the time it was sent, with its outcome.
//!
//! Invariant: where writes are too close to tell apart, the worst outcome is shown. The row appears once an application
//! writes.

use crate::Session;
use crate::simulation::application::view::wording;
use crate::simulation::run::Run;
use crate::simulation::run::incident::{count_flags, has_flag};
use crate::simulation::run::log_index::until;
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_engine::sim::access::lacks_writes;
use slotlab_engine::sim::history::{Operation, Outcome};
use slotlab_ui_protocol::view::timeline::TimelineView;
use slotlab_ui_protocol::view::writes::{FlaggedWrites, WriteResult, WritesRow};

/// The outcome of a write. `None` while the client waits, or if it was stopped before sending.
fn result_of(write: &Operation) -> Option<WriteResult> {
    Some(match write.outcome {
        Outcome::Acknowledged if write.lost_at().is_some() => WriteResult::Lost,
        Outcome::Acknowledged if write.was_redirected() => WriteResult::Redirected,
        Outcome::Acknowledged => WriteResult::Acknowledged,
        Outcome::Rejected => WriteResult::Refused,
        Outcome::Unknown => WriteResult::Unanswered,
        _ => return None,
    })
}

/// Writes closer than this are one tick, in pixels.
const MIN_TICK_DISTANCE: f64 = 6.0;

/// The writes of a run up to its cursor.
pub(super) fn draw(view: &TimelineView, session: &Session, run: &Run) -> WritesRow {
    if until(run.index().writes(), run.log().len()).is_empty()
        && count_flags(&run.application_calls(), run.world().now()).is_empty()
    {
        return WritesRow::default();
    }
    let history = run.world().history();
    let mut ticks: Vec<(f64, WriteResult)> = Vec::new();
    let mut counts = [0u64; WriteResult::ALL.len()];
    for write in history.writes() {
        let Some(result) = result_of(write) else { continue };
        counts[result as usize] += 1;
        if view.shows(write.started_at) {
            add(&mut ticks, view.x(write.started_at), result);
        }
    }
    let mut legend = legend(session.page.lang, counts);
    if lacks_writes(history) {
        legend.iter_mut().for_each(|(_, count)| count.insert_str(0, "≥ "));
    }
    WritesRow { ticks, legend }
}

/// The applications' writes that are waiting, were applied twice, or failed but were applied.
pub(crate) fn flagged(view: &TimelineView, lang: Lang, run: &Run) -> FlaggedWrites {
    let (calls, now) = (run.application_calls(), run.world().now());
    let at_least = if 0 < run.world().history().dropped() { "≥ " } else { "" };
    let mut flagged = FlaggedWrites::default();
    for (flag, count) in count_flags(&calls, now) {
        let shown = calls.clone().filter(|it| has_flag(it, flag, now) && view.shows(it.started_at));
        flagged.ticks.extend(shown.map(|call| (view.x(call.started_at), flag)));
        let count = wording::flag(lang, "application-flag-count", (flag, count));
        flagged.legend.push((flag, format!("{at_least}{count}")));
    }
    flagged.ticks.dedup_by(|next, kept| next.1 == kept.1 && next.0 - kept.0 < MIN_TICK_DISTANCE);
    flagged
}

/// Adds a tick, or merges it into a recent one nearby, which then shows the worse result.
fn add(ticks: &mut Vec<(f64, WriteResult)>, x: f64, result: WriteResult) {
    let mut near = ticks.iter_mut().rev().take(64);
    match near.find(|(other, _)| (x - *other).abs() < MIN_TICK_DISTANCE) {
        Some((_, known)) => *known = result.max(*known),
        None => ticks.push((x, result)),
    }
}

/// Builds the legend. Redirected and unanswered writes are listed only if there were some. The others are always
/// listed, so that the layout does not shift.
fn legend(lang: Lang, counts: [u64; WriteResult::ALL.len()]) -> Vec<(WriteResult, String)> {
    let listed = WriteResult::ALL.into_iter().zip(counts);
    let is_rare = |result| matches!(result, WriteResult::Redirected | WriteResult::Unanswered);
    let listed = listed.filter(|(result, count)| !is_rare(*result) || 0 < *count);
    listed
        .map(|(result, count)| (result, text(lang, result.id(), &[("count", Arg::from(count))])))
        .collect()
}
