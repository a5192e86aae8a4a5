//! Formats the application's downtime and problem writes, such as those applied twice, for a failure's summary and for
//! the log.

use super::wording;
use crate::simulation::run::Run;
use crate::simulation::run::incident::{Downtime, Incident, LONG_WAIT};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::Time;
use slotlab_engine::sim::history::Operation;
use slotlab_engine::story::Story;

/// The label and value of each row, the downtime first. Empty without an application.
pub(crate) fn summary_rows(lang: Lang, run: &Run, story: &Story) -> Vec<(String, String)> {
    let Some(impact) = Incident::of(run, story).impact(run) else { return Vec::new() };
    let downtime = (word(lang, "application-downtime"), wording::downtime(lang, impact.downtime));
    let at_least = if story.has_partial_counts() { "≥ " } else { "" };
    let flags = impact.flags.iter();
    let flags = flags.map(|it| {
        (wording::flag(lang, "application-flag-row", *it), format!("{at_least}{}", it.1))
    });
    [downtime].into_iter().chain(flags).collect()
}

/// The application's downtime and flagged writes as sentences, each preceded by a space. They contain no running
/// counter, which a screen reader would announce again and again.
pub(crate) fn summary_text(lang: Lang, run: &Run, story: &Story) -> String {
    let Some(impact) = Incident::of(run, story).impact(run) else { return String::new() };
    let downtime = match impact.downtime {
        Downtime::Ended(micros) => text(
            lang,
            "application-was-down",
            &[("span", wording::measured_time(lang, micros).into())],
        ),
        Downtime::Ongoing(_) => word(lang, "application-is-down"),
        Downtime::Unknown => word(lang, "application-not-measured"),
    };
    let flags = impact.flags.iter().map(|it| wording::flag(lang, "application-flag-note", *it));
    [String::new(), downtime].into_iter().chain(flags).collect::<Vec<_>>().join(" ")
}

/// At most `max` lines about the latest calls that waited, or were applied unexpectedly.
pub(crate) fn log_lines(lang: Lang, run: &Run, max: usize) -> Vec<(Time, String)> {
    let now = run.world().now();
    let calls = run.application_calls().rev();
    let events = calls.flat_map(|call| events(call, now).map(move |event| (call, event)));
    let line = |(call, (at, id)): (&Operation, (Time, &str))| {
        let words: Vec<_> = call.command.iter().map(|it| String::from_utf8_lossy(it)).collect();
        (at, text(lang, id, &[("command", words.join(" ").into())]))
    };
    events.take(max).map(line).collect()
}

/// The time and message ID of each notable event of a call: a long wait, applied twice, failed but applied.
fn events(call: &Operation, now: Time) -> impl Iterator<Item = (Time, &'static str)> {
    let applied = call.attempts.iter().filter_map(|it| Some(it.applied.as_ref()?.at)).max();
    let waited = Some(call.started_at + LONG_WAIT).filter(|at| *at < call.ended_at.unwrap_or(now));
    let failed = applied.max(call.ended_at).filter(|_| call.is_failed_but_applied());
    [
        waited.zip(Some("application-log-waiting")),
        applied.filter(|_| call.is_duplicated()).zip(Some("application-log-twice")),
        failed.zip(Some("application-log-applied")),
    ]
    .into_iter()
    .flatten()
}
