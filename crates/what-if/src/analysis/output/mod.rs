//! Formats analysis results as sentences and tables for the page and the command line, and as JSON, CSV and SVG. This
//! file has the shared helpers.

pub mod case;
pub mod client;
pub mod columns;
pub mod compare;
pub mod fix;
pub mod headline;
pub mod rehearsal;
pub mod report;
pub mod search;
pub mod table;
pub mod terminal;
pub mod wrap;

use super::cause::Cause;
use super::settings::millis;
use super::{Case, Cluster, Fault, Scope, Tally};

use serde::Serialize;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::Profile;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, Slot};
use std::time::Duration;

/// A duration in seconds with one decimal, such as `7.5`.
fn tenths(span: Millis) -> String {
    let tenths = (span.0 + 50) / 100;
    format!("{}.{}", tenths / 10, tenths % 10)
}

/// A measured time: `7.5 s`. A short one is not rounded to zero.
pub fn seconds(lang: Lang, span: Millis) -> String {
    if (1..50).contains(&span.0) {
        return exact_seconds(lang, span);
    }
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

/// The median and the range. Runs without downtime count only if there are no others.
pub fn downtime(lang: Lang, tally: &Tally) -> String {
    match tally.outage().or(tally.downtime()) {
        None if tally.runs() == 0 => word(lang, "what-if-unknown"),
        None => word(lang, "what-if-until-repaired"),
        Some(range) => time_range(lang, range),
    }
}

fn time_range(lang: Lang, [min, median, max]: [Millis; 3]) -> String {
    match max {
        Millis(0) => word(lang, "what-if-no-downtime"),
        _ if tenths(min) == tenths(max) => seconds(lang, median),
        _ => format!("{} ({}–{})", seconds(lang, median), tenths(min), tenths(max)),
    }
}

fn count_range((min, max): (u32, u32)) -> String {
    if min == max { min.to_string() } else { format!("{min}–{max}") }
}

/// The range of lost writes as localized text, or a word if stored data is lost or the number is unknown.
pub fn lost_writes(lang: Lang, tally: &Tally) -> String {
    match tally.lost_writes() {
        _ if case::causes(tally).contains(&Cause::KeysMissing) => {
            word(lang, "what-if-existing-data")
        }
        _ if tally.can_lose_data() => word(lang, "what-if-all-data"),
        Some((_, 0)) if tally.has_unknown_loss || tally.can_stay_down() => {
            word(lang, "what-if-unknown")
        }
        None => word(lang, "what-if-unknown"),
        Some(range) => count_range(range),
    }
}

/// The share of the slots that are down. It is rounded to neither 0% nor 100%.
pub fn slots_down(lang: Lang, tally: &Tally) -> String {
    let (down, total) = (tally.slots_down, u32::from(Slot::COUNT));
    match (down * 100 + total / 2) / total {
        _ if down == 0 && tally.downtime() != Some([Millis(0); 3]) => word(lang, "what-if-unknown"),
        0 | 100 if down % total != 0 => format!("{down}/{total}"),
        percent => format!("{percent}%"),
    }
}

/// Joins at most `max` names, as in `a, b and 3 more`.
pub fn list(lang: Lang, names: &[String], max: usize) -> String {
    let shown = names[..names.len().min(max)].join(", ");
    match names.len().saturating_sub(max) {
        0 => shown,
        more => text(lang, "what-if-and-more", &[("names", shown.into()), ("count", more.into())]),
    }
}

fn profiles(cluster: &Cluster) -> Vec<Profile> {
    let mut all: Vec<Profile> = cluster.configs().map(|config| config.profile()).collect();
    all.arrange(Ord::cmp);
    all.dedup();
    all
}

/// The simulated versions.
fn servers(cluster: &Cluster) -> String {
    profiles(cluster).iter().map(Profile::to_string).collect::<Vec<_>>().join(", ")
}

/// The localized noun for what a case affects, such as a host or a zone.
pub fn scope(lang: Lang, scope: Scope) -> String {
    let id = match scope {
        Scope::Host => "what-if-host",
        Scope::Zone => "what-if-zone",
        Scope::Node => "what-if-node",
        Scope::Pair | Scope::Cluster => "what-if-pair",
        Scope::Container => "what-if-container",
    };
    word(lang, id)
}

fn target_name(lang: Lang, case: &Case) -> String {
    if case.scope == Scope::Cluster {
        word(lang, "what-if-every-node")
    } else {
        case.target.clone()
    }
}

/// The title of a case, such as `If host-1 fails`.
pub fn case_title(lang: Lang, case: &Case) -> String {
    let target = ("target", target_name(lang, case).into());
    match case.fault {
        Fault::Lose if case.scope == Scope::Container => {
            text(lang, "what-if-case-container", &[target])
        }
        Fault::Lose => text(lang, "what-if-case-lose", &[target]),
        Fault::Isolate => text(lang, "what-if-case-isolate", &[target]),
        Fault::Crash => text(lang, "what-if-case-crash", &[target]),
        Fault::Freeze => text(lang, "what-if-case-freeze", &[target]),
        Fault::NewAddress { keeps_disk: true } => text(lang, "what-if-case-new-address", &[target]),
        Fault::NewAddress { keeps_disk: false } => {
            text(lang, "what-if-case-new-address-no-disk", &[target])
        }
        Fault::Pause(span) => {
            text(lang, "what-if-case-pause", &[target, ("time", exact_seconds(lang, span).into())])
        }
    }
}

/// The settings that matter most, and those that were assumed.
pub fn settings(lang: Lang, cluster: &Cluster) -> String {
    let args = [
        ("server", servers(cluster).into()),
        ("timeout", exact_seconds(lang, cluster.node_timeout()).into()),
        ("latency", millis(cluster.spec.latency.base_us).into()),
        ("rate", cluster.write_rate.into()),
    ];
    let wait = (0 < cluster.wait_replicas).then(|| format!("WAIT {}", cluster.wait_replicas));
    let assumed: Vec<String> = cluster.assumed.iter().cloned().chain(wait).collect();
    let assumed = (!assumed.is_empty())
        .then(|| text(lang, "what-if-assumed", &[("settings", assumed.join("; ").into())]));
    let client = cluster
        .client
        .iter()
        .map(|it| text(lang, "what-if-settings-client", &[("client", client::label(it).into())]));
    [text(lang, "what-if-settings", &args)]
        .into_iter()
        .chain(client)
        .chain(assumed)
        .collect::<Vec<_>>()
        .join(" ")
}

/// The sentences that state the assumptions behind every result.
pub fn assumptions(lang: Lang, cluster: &Cluster) -> Vec<String> {
    let has_zones = cluster.hosts.iter().any(|host| !host.zone.is_empty());
    let ids = [
        "what-if-assume-copy",
        "what-if-assume-clients",
        "what-if-assume-faults",
        "what-if-assume-terms",
    ];
    let ids = ids.into_iter().chain((!has_zones).then_some("what-if-assume-no-zones"));
    let ids = ids.chain(cluster.is_uneven().then_some("what-if-assume-no-migration"));
    let ignored = (!cluster.ignored.is_empty()).then(|| {
        text(lang, "what-if-assume-ignored", &[("names", cluster.ignored.join(", ").into())])
    });
    let library = cluster.client.is_some().then(|| client::assumption(lang, cluster));
    ids.map(|id| word(lang, id)).chain(library).chain(ignored).collect()
}

/// The section on settings and assumptions that ends a text report.
fn assumptions_text(lang: Lang, cluster: &Cluster, extra: &[String]) -> String {
    let lines = [settings(lang, cluster)]
        .into_iter()
        .chain(extra.to_vec())
        .chain(assumptions(lang, cluster));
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
    ignored_directives: &'a [String],
    servers: Vec<&'static str>,
    guessed_hosts: Vec<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    client: Option<client::ConfigJson>,
}

fn assumptions_json(cluster: &Cluster) -> AssumptionsJson<'_> {
    AssumptionsJson {
        node_timeout_ms: cluster.node_timeout().0,
        latency_us: cluster.spec.latency.base_us,
        writes_per_second: cluster.write_rate,
        wait: cluster.wait_replicas,
        directives: &cluster.assumed,
        ignored_directives: &cluster.ignored,
        servers: profiles(cluster).into_iter().map(Profile::name).collect(),
        guessed_hosts: headline::guessed_hosts(cluster),
        client: cluster.client.as_ref().map(client::config_json),
    }
}

#[derive(Serialize)]
struct Spread {
    min: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    median: Option<u64>,
    max: u64,
}

impl Spread {
    fn of_times([min, median, max]: [Millis; 3]) -> Spread {
        Spread { min: min.0, median: Some(median.0), max: max.0 }
    }

    fn of_counts((min, max): (u32, u32)) -> Spread {
        Spread { min: min.into(), median: None, max: max.into() }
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
