//! Builds the comparison of the original and the replay on one time axis, which starts at the fault.

pub(crate) mod choices;

use super::compare_options;
use super::comparison::{Comparison, RunResult};
use crate::Session;
use crate::simulation::application::view::wording;
use crate::simulation::narration::view::log_sentence;
use crate::simulation::run::Run;
use crate::simulation::run::incident::{ApplicationImpact, Downtime, cluster_downtime};
use choices::Choices;
use slotlab_common::i18n::{Lang, moment, text, word};
use slotlab_common::primitives::Time;
use slotlab_engine::sim::Action;
use slotlab_engine::story::{Fault, StoryOutcome};
use slotlab_ui_protocol::messages::application::ReplayMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::replay::{ComparedRun, DowntimeRow, ReplayView};
use slotlab_ui_protocol::view::writes::WriteFlag;

const MAX_NAMED: usize = 8;
const MAX_TICKS: u64 = 6;
/// Errors that are closer than this fraction of the axis are one mark.
const MARK_GAP: f64 = 0.01;

#[inline(never)]
pub(crate) fn draw(session: &Session, comparison: &Comparison) -> Option<ReplayView> {
    let (lang, original) = (session.page.lang, session.original_run()?);
    let (incident, change, span) = (comparison.incident, &comparison.change, comparison.span());
    let choices = Choices { lang, original, incident, change };
    let has_application = incident.application(original).is_some();
    let run = |(index, setting): (usize, String)| {
        let result = comparison.results.as_ref().map(|results| &results[index]);
        let rows = result.map(|result| Rows { lang, run: original, result, span }.all());
        ComparedRun {
            name: word(lang, ["replay-original", "replay-replay"][index]),
            setting,
            is_staged: index == usize::from(comparison.is_staged),
            rows: rows.unwrap_or_else(|| pending_rows(lang, has_application)),
        }
    };
    let action = |id, msg: ReplayMessage| Button::new(word(lang, id), msg);
    let mut actions = vec![action("replay-keep", ReplayMessage::ContinueInReplay)];
    if session.screen().has_site_links && compare_options(original, incident, change).is_some() {
        actions.push(action("replay-compare", ReplayMessage::Compare));
    }
    let fault = [
        ("node", original.name_of(incident.node).into()),
        ("fault", fault_name(incident.fault).into()),
    ];
    let now = session.run.as_ref()?.world().now();
    Some(ReplayView {
        kinds: choices.kinds(),
        values: choices.values(),
        fault: text(lang, "replay-fault", &fault),
        runs: choices.settings().into_iter().enumerate().map(run).collect(),
        is_computing: comparison.is_computing(),
        ticks: ticks(lang, span),
        playhead: position(comparison.staged_incident().at, span, now),
        notes: notes(lang, original, comparison),
        actions,
    })
}

fn fault_name(fault: Fault) -> &'static str {
    match fault {
        Fault::Died => "killed",
        Fault::Stopped => "stopped",
        Fault::Paused => "frozen",
        Fault::CutOff => "isolated",
        Fault::ManualFailover => "manual",
        Fault::Unreachable | Fault::Unresponsive => "unreachable",
    }
}

/// Where `at` lies on an axis of `span` microseconds from `start`, as a fraction from 0 to 1.
fn position(start: Time, span: u64, at: Time) -> f64 {
    (at.0.saturating_sub(start.0) as f64 / span as f64).min(1.0)
}

fn ticks(lang: Lang, span: u64) -> Vec<(f64, String)> {
    let steps = [1, 2, 5, 10, 20].map(|seconds| seconds * 1_000_000);
    let step = steps.into_iter().find(|step| span / step <= MAX_TICKS).unwrap_or(span);
    let tick = |at: u64| (at as f64 / span as f64, wording::whole_seconds(lang, at));
    (0..=span / step).map(|nth| tick(nth * step)).collect()
}

/// Placeholder rows that keep the layout stable while the results are computed.
fn pending_rows(lang: Lang, has_application: bool) -> Vec<DowntimeRow> {
    let labels = ["replay-cluster"].into_iter().chain(has_application.then_some("application"));
    labels
        .map(|id| DowntimeRow {
            label: word(lang, id),
            downtime: "…".into(),
            ..DowntimeRow::default()
        })
        .collect()
}

fn notes(lang: Lang, run: &Run, comparison: &Comparison) -> Vec<String> {
    let mut notes =
        Vec::from_iter(skipped_note(lang, run, &comparison.script.skipped, comparison.delay));
    if !comparison.unchanged.is_empty() {
        let names = list(comparison.unchanged.iter().map(|ix| run.name_of(*ix)));
        notes.push(text(lang, "replay-unchanged", &[("list", names.into())]));
    }
    notes
}

/// Names the actions that could not be repeated. Their times are `delay` later than in `run`.
pub(crate) fn skipped_note(
    lang: Lang,
    run: &Run,
    skipped: &[(Time, Action)],
    delay: u64,
) -> Option<String> {
    let name = |(at, action): &(Time, Action)| {
        let name = log_sentence::of_action(lang, run, action);
        let name = name.unwrap_or_else(|| word(lang, "replay-client-action"));
        format!("{name} ({})", moment(lang, run.zero().plus_micros(delay), *at))
    };
    let args = [("count", skipped.len().into()), ("list", list(skipped.iter().map(name)).into())];
    (!skipped.is_empty()).then(|| text(lang, "replay-skipped", &args))
}

fn list(names: impl ExactSizeIterator<Item = String>) -> String {
    let more = (MAX_NAMED < names.len()).then(|| "…".to_owned());
    names.take(MAX_NAMED).chain(more).collect::<Vec<_>>().join(", ")
}

struct Rows<'a> {
    lang: Lang,
    run: &'a Run,
    result: &'a RunResult,
    span: u64,
}

impl Rows<'_> {
    fn all(&self) -> Vec<DowntimeRow> {
        let application = self.result.application.iter().map(|impact| self.application(impact));
        [self.cluster()].into_iter().chain(application).collect()
    }

    fn x(&self, at: Time) -> f64 {
        position(self.result.fault_at, self.span, at)
    }

    fn row(
        &self,
        label: &str,
        downtime: Downtime,
        outages: &[(Time, Option<Time>)],
    ) -> DowntimeRow {
        let bar = |(from, to): &(Time, Option<Time>)| {
            (self.x(*from), self.x(to.unwrap_or(self.result.end)))
        };
        DowntimeRow {
            label: word(self.lang, label),
            outages: outages.iter().map(bar).collect(),
            is_ongoing: matches!(downtime, Downtime::Ongoing(_)),
            downtime: wording::downtime(self.lang, downtime),
            ..DowntimeRow::default()
        }
    }

    fn cluster(&self) -> DowntimeRow {
        let story = self.result.story.as_ref();
        let outage = story.and_then(|story| story.outage).map(|it| (it.from, it.to));
        let downtime = cluster_downtime(story, self.result.end);
        let mut row = self.row("replay-cluster", downtime, outage.as_slice());
        let mut parts = vec![match story.map(|story| &story.outcome) {
            Some(StoryOutcome::TookOver { by, .. }) => {
                text(self.lang, "replay-takes-over", &[("node", self.run.name_of(*by).into())])
            }
            _ => word(self.lang, "replay-no-failover"),
        }];
        let lost = story.map(|story| story.writes.lost.len()).filter(|count| 0 < *count);
        parts.extend(lost.map(|count| text(self.lang, "replay-lost", &[("count", count.into())])));
        row.outcome = parts.join(", ");
        row
    }

    fn application(&self, impact: &ApplicationImpact) -> DowntimeRow {
        let id = match impact.downtime {
            Downtime::Ended(0) => "replay-unaffected",
            Downtime::Ended(_) => "replay-writes-again",
            Downtime::Ongoing(_) if impact.waits_for.is_some() => "replay-waiting",
            Downtime::Ongoing(_) => "replay-failing",
            Downtime::Unknown => "application-unknown",
        };
        let node = impact.waits_for.map(|ix| self.run.name_of(ix)).unwrap_or_default();
        let mut parts = vec![text(self.lang, id, &[("node", node.into())])];
        if !impact.errors.is_empty() {
            parts.push(text(self.lang, "replay-errors", &[("count", impact.errors.len().into())]));
        }
        let flags = impact.flags.iter().filter(|(flag, _)| *flag != WriteFlag::Waiting);
        parts.extend(flags.map(|it| wording::flag(self.lang, "application-flag-count", *it)));
        let mut row = self.row("application", impact.downtime, &impact.outages);
        row.outcome = parts.join(", ");
        row.errors = impact.errors.iter().map(|at| self.x(*at)).collect();
        row.errors.dedup_by(|next, kept| *next - *kept < MARK_GAP);
        row
    }
}
