//! Results as sentences and tables for the page and the command line, and as JSON, CSV and SVG.

pub(crate) mod case;
pub(crate) mod compare;
pub(crate) mod fix;
pub(crate) mod plot;
pub(crate) mod report;
pub(crate) mod search;

use super::settings::millis;
use super::{Case, Cluster, Fault, Scope, Tally};
use crate::say::{Lang, text, word};
use crate::words::Millis;
use serde::Serialize;
use std::time::Duration;

/// `7.5`
fn tenths(span: Millis) -> String {
    let tenths = (span.0 + 50) / 100;
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// A measured time: `7.5 s`.
pub(crate) fn seconds(lang: Lang, span: Millis) -> String {
    text(lang, "story-seconds", &[("n", tenths(span).into())])
}

/// A time that was set: `2 s`, `0.25 s`.
fn exact_seconds(lang: Lang, span: Millis) -> String {
    text(lang, "story-seconds", &[("n", millis(span.0).into())])
}

/// An estimate: `about 3 minutes`.
pub fn estimate(lang: Lang, time: Duration) -> String {
    match time.as_secs() {
        seconds @ ..100 => text(lang, "what-if-about-seconds", &[("count", seconds.max(1).into())]),
        seconds @ ..6000 => {
            text(lang, "what-if-about-minutes", &[("count", ((seconds + 30) / 60).into())])
        }
        seconds => {
            text(lang, "what-if-about-hours", &[("count", ((seconds + 1800) / 3600).into())])
        }
    }
}

/// The median and the range.
pub(crate) fn downtime(lang: Lang, tally: &Tally) -> String {
    match tally.downtime() {
        None => word(lang, "what-if-until-repaired"),
        Some([.., Millis(0)]) => word(lang, "what-if-no-downtime"),
        Some([min, median, max]) if tenths(min) == tenths(max) => seconds(lang, median),
        Some([min, median, max]) => {
            format!("{} ({}–{})", seconds(lang, median), tenths(min), tenths(max))
        }
    }
}

pub(crate) fn lost_writes(lang: Lang, tally: &Tally) -> String {
    match tally.lost_writes() {
        None => word(lang, "what-if-unknown"),
        Some((min, max)) if min == max => min.to_string(),
        Some((min, max)) => format!("{min}–{max}"),
    }
}

pub(crate) fn scope(lang: Lang, scope: Scope) -> String {
    let id = match scope {
        Scope::Host => "what-if-host",
        Scope::Zone => "what-if-zone",
        Scope::Node => "what-if-node",
        Scope::Pair => "what-if-pair",
        Scope::Container => "what-if-container",
    };
    word(lang, id)
}

/// `If host-1 fails`
pub(crate) fn case_title(lang: Lang, case: &Case) -> String {
    let target = ("target", case.target.as_str().into());
    match case.fault {
        Fault::Lose if case.scope == Scope::Container => {
            text(lang, "what-if-case-container", &[target])
        }
        Fault::Lose => text(lang, "what-if-case-lose", &[target]),
        Fault::Isolate => text(lang, "what-if-case-isolate", &[target]),
        Fault::Pause(span) => {
            text(lang, "what-if-case-pause", &[target, ("time", exact_seconds(lang, span).into())])
        }
    }
}

/// The settings that matter most, and those that were assumed.
pub(crate) fn settings(lang: Lang, cluster: &Cluster) -> String {
    let args = [
        ("timeout", exact_seconds(lang, cluster.node_timeout()).into()),
        ("latency", millis(cluster.spec.latency.base_us).into()),
        ("rate", cluster.write_rate.into()),
    ];
    let wait = (0 < cluster.wait).then(|| format!("WAIT {}", cluster.wait));
    let assumed: Vec<String> = cluster.assumed.iter().cloned().chain(wait).collect();
    let assumed = (!assumed.is_empty())
        .then(|| text(lang, "what-if-assumed", &[("settings", assumed.join("; ").into())]));
    [text(lang, "what-if-settings", &args)].into_iter().chain(assumed).collect::<Vec<_>>().join(" ")
}

/// What every result rests on.
pub(crate) fn assumptions(lang: Lang, cluster: &Cluster) -> Vec<String> {
    let has_zones = cluster.hosts.iter().any(|host| !host.zone.is_empty());
    let ids = [
        "what-if-assume-pasted",
        "what-if-assume-copy",
        "what-if-assume-clients",
        "what-if-assume-faults",
        "what-if-assume-terms",
    ];
    let ids = ids.into_iter().chain((!has_zones).then_some("what-if-assume-no-zones"));
    ids.map(|id| word(lang, id)).collect()
}

/// The end of a text report.
fn assumptions_text(lang: Lang, cluster: &Cluster) -> String {
    let lines = [settings(lang, cluster)].into_iter().chain(assumptions(lang, cluster));
    format!(
        "\n{}\n{}",
        word(lang, "what-if-assumptions"),
        lines.map(|line| format!("- {line}\n")).collect::<String>()
    )
}

#[derive(Serialize)]
struct AssumptionsJson<'a> {
    node_timeout_ms: u64,
    latency_us: u64,
    writes_per_second: u64,
    wait: u32,
    directives: &'a [String],
}

fn assumptions_json(cluster: &Cluster) -> AssumptionsJson<'_> {
    AssumptionsJson {
        node_timeout_ms: cluster.node_timeout().0,
        latency_us: cluster.spec.latency.base_us,
        writes_per_second: cluster.write_rate,
        wait: cluster.wait,
        directives: &cluster.assumed,
    }
}

/// One line of JSON.
fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default() + "\n"
}

/// A cell of a CSV file that is empty if there is no value.
fn optional(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}
