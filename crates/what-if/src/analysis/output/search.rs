//! Formats the result of a fault search as a list of timed steps, as plain text and as JSON.

use super::{AssumptionsJson, assumptions_json, client, exact_seconds, json, seconds, settings};
use crate::analysis::search::run::{Finding, Hit};
use crate::analysis::search::schedule::{Event, SearchFault};
use crate::analysis::{Analysis, Cluster, Goal, Search};
use serde::Serialize;
use slotlab_client_tools::client::presets::measured::Measurement;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Millis;
use std::ops::Range;

/// The localized title of a search's result: whether the goal was reached, and the number of runs.
pub fn headline(lang: Lang, search: &Search) -> String {
    let id = match &search.hit {
        None => "what-if-not-found",
        Some(hit) if hit.schedule.iter().all(|(_, event)| matches!(event, Event::Write { .. })) => {
            "what-if-found-without-fault"
        }
        Some(_) => "what-if-found",
    };
    text(lang, id, &[("runs", search.progress().0.into())])
}

/// A note on what the result does and does not show.
pub fn intro(lang: Lang, search: &Search) -> String {
    let id = match (&search.goal, &search.cluster.client) {
        _ if search.has_hit() => "what-if-found.note",
        (Goal::DuplicateWrite, None) => "what-if-no-resend.default",
        (Goal::DuplicateWrite, Some(client)) if !client.policy().resends() => {
            if Measurement::Duplicates.is_missing(client) {
                "what-if-no-resend.unmeasured"
            } else {
                "what-if-no-resend"
            }
        }
        _ => "what-if-not-found.note",
    };
    [vec![word(lang, id)], client_notes(lang, search)].concat().join(" ")
}

fn client_notes(lang: Lang, search: &Search) -> Vec<String> {
    search.cluster.client.iter().flat_map(|it| client::option_notes(lang, it)).collect()
}

/// A goal's localized name. A goal that is a lesson check is returned unchanged.
pub fn goal_label(lang: Lang, name: &str) -> String {
    match name {
        Goal::LOST_WRITE => word(lang, "what-if-goal-lost-write"),
        Goal::TWO_MASTERS => word(lang, "what-if-goal-two-masters"),
        Goal::DUPLICATE_WRITE => word(lang, "what-if-goal-duplicate-write"),
        check => check.into(),
    }
}

/// An event's name, its nodes and its duration.
fn parts(event: &Event) -> (&'static str, &[ContainerIx], Option<Millis>) {
    use std::slice::from_ref;
    match event {
        Event::Write { master, is_beside: false } => ("write", from_ref(master), None),
        Event::Write { master, is_beside: true } => ("write-beside", from_ref(master), None),
        Event::Kill(ix) => (SearchFault::Kill.name(), from_ref(ix), None),
        Event::Restart(ix, span) => (SearchFault::Restart.name(), from_ref(ix), Some(*span)),
        Event::Pause(ix, span) => (SearchFault::Pause.name(), from_ref(ix), Some(*span)),
        Event::Partition(nodes, span) => (SearchFault::Partition.name(), nodes, Some(*span)),
        Event::Disconnect(ix) => (SearchFault::Disconnect.name(), from_ref(ix), None),
        Event::Failover(ix) => (SearchFault::Failover.name(), from_ref(ix), None),
    }
}

fn event_text(lang: Lang, cluster: &Cluster, event: &Event) -> String {
    let (name, nodes, span) = parts(event);
    let with_role = |ix: &ContainerIx| match cluster.member(*ix).and_then(|member| member.master) {
        Some(master) => text(
            lang,
            "what-if-replica-of",
            &[("node", cluster.name(*ix).into()), ("master", cluster.name(master).into())],
        ),
        None => cluster.name(*ix).to_owned(),
    };
    let args = [
        ("nodes", nodes.iter().map(with_role).collect::<Vec<_>>().join(", ").into()),
        ("time", exact_seconds(lang, span.unwrap_or_default()).into()),
    ];
    let sentence = text(lang, &["what-if-event", name].join("."), &args);
    match event {
        Event::Write { .. } if 0 < cluster.wait_replicas => {
            format!(
                "{sentence} {}",
                text(
                    lang,
                    "what-if-event-wait",
                    &[("count", u64::from(cluster.wait_replicas).into())]
                )
            )
        }
        _ => sentence,
    }
}

fn finding_text(lang: Lang, search: &Search, finding: &Finding) -> String {
    let name = |ix: ContainerIx| Arg::from(search.cluster.name(ix));
    match *finding {
        Finding::LostWrites(count) => {
            text(lang, "what-if-finding-lost", &[("count", u64::from(count).into())])
        }
        Finding::LostData(count) => {
            let writes = finding_text(lang, search, &Finding::LostWrites(count));
            format!("{writes} {}", word(lang, "what-if-finding-data"))
        }
        Finding::TwoMasters { slot, nodes: [old, new] } => text(
            lang,
            "what-if-finding-two-masters",
            &[("slot", u64::from(slot).into()), ("old", name(old)), ("new", name(new))],
        ),
        Finding::Duplicates(count) => {
            text(lang, "what-if-finding-duplicates", &[("count", u64::from(count).into())])
        }
        Finding::CheckHolds => {
            text(lang, "what-if-finding-check", &[("check", search.goal.name().into())])
        }
    }
}

/// The time and description of each step, followed by those of the finding that the steps lead to.
pub fn story(lang: Lang, search: &Search) -> Vec<(String, String)> {
    let Some(Hit { schedule, finding }) = &search.hit else { return Vec::new() };
    let steps = schedule
        .iter()
        .map(|(at, event)| (seconds(lang, *at), event_text(lang, &search.cluster, event)));
    steps
        .chain(
            finding
                .iter()
                .map(|(at, finding)| (seconds(lang, *at), finding_text(lang, search, finding))),
        )
        .collect()
}

#[derive(Serialize)]
struct StepJson<'a> {
    at_ms: u64,
    action: &'static str,
    nodes: Vec<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    duration_ms: Option<u64>,
}

#[derive(Serialize)]
struct SearchJson<'a> {
    goal: &'a str,
    found: bool,
    runs: u64,
    seed: Option<u64>,
    steps: Vec<StepJson<'a>>,
    result: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<String>,
    link: Option<&'a str>,
    faults: Vec<&'static str>,
    seeds: &'a Range<u64>,
    assumptions: AssumptionsJson<'a>,
}

impl Search {
    /// The result in one line, with any notes about its client.
    pub fn headline(&self, lang: Lang) -> String {
        let notes = client_notes(lang, self).join(" ");
        let separator = if notes.is_empty() { "" } else { ". " };
        format!("{}{separator}{notes}\n", headline(lang, self))
    }

    /// The result as plain text, with the steps that reach the goal. `link` is an optional URL of
    /// the replay, which is printed at the end.
    pub fn to_text(&self, lang: Lang, link: Option<&str>) -> String {
        let steps: String =
            story(lang, self).iter().map(|(at, step)| format!("{at:>9}  {step}\n")).collect();
        let link = link
            .map(|link| format!("\n{}: {link}\n", word(lang, "what-if-watch")))
            .unwrap_or_default();
        let gap = if steps.is_empty() { "" } else { "\n" };
        format!(
            "{}\n{}\n{}\n{gap}{steps}{link}",
            headline(lang, self),
            intro(lang, self),
            settings(lang, &self.cluster)
        )
    }

    /// The result as one line of JSON. `link` is an optional URL of the replay to include.
    pub fn to_json(&self, link: Option<&str>) -> String {
        let step = |(at, event): &(Millis, Event)| {
            let (action, nodes, span) = parts(event);
            let nodes = nodes.iter().map(|ix| self.cluster.name(*ix)).collect();
            StepJson { at_ms: at.0, action, nodes, duration_ms: span.map(|span| span.0) }
        };
        let finding = self.hit.as_ref().and_then(|hit| hit.finding.as_ref());
        json(&SearchJson {
            goal: self.goal.name(),
            found: self.has_hit(),
            runs: self.progress().0,
            seed: self.seed(),
            steps: self.hit.iter().flat_map(|hit| &hit.schedule).map(step).collect(),
            result: finding.map(|(_, finding)| finding_text(Lang::En, self, finding)),
            note: (self.goal == Goal::DuplicateWrite).then(|| intro(Lang::En, self)),
            link,
            faults: self.kinds.iter().map(|kind| kind.name()).collect(),
            seeds: &self.seeds,
            assumptions: assumptions_json(&self.cluster),
        })
    }
}
