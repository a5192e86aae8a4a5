//! Formats the results for the chosen client library as sentences, table cells, JSON and CSV. All are empty if no
//! library is chosen.

use super::{Spread, count_range, exact_seconds, optional, seconds, time_range};
use crate::analysis::advice::Advice;
use crate::analysis::application::{ClientCause, MAP_AGE, RECOVERY_LIMIT, interval};
use crate::analysis::{Cluster, Tally};
use serde::Serialize;
use slotlab_client_tools::client::config::{changed_options, requested_name};
use slotlab_client_tools::client::presets::measured::Measurement;
use slotlab_client_tools::client::snippet::notes::{notes, unmeasured_note};
use slotlab_client_tools::client::{ClientConfig, OptionKind, OptionValue};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::Millis;
use std::collections::BTreeMap;

const CSV_HEAD: &str = "client_downtime_min_ms client_downtime_median_ms client_downtime_max_ms \
    client_runs_not_recovered client_cause duplicated_writes_max failed_but_applied_writes_max";

/// The library's name with its changed options, such as `Lettuce 6.8 (RedisURI.timeout=1s)`.
pub(crate) fn label(client: &ClientConfig) -> String {
    let title = client.preset().title();
    let details: Vec<_> =
        requested_name(client).into_iter().chain(changed_options(client)).collect();
    match &details[..] {
        [] => title.to_owned(),
        details => format!("{title} ({})", details.join(", ")),
    }
}

/// `NAME=VALUE` for each option in which `client` differs from `base`.
fn assignments(client: &ClientConfig, base: &ClientConfig) -> Vec<String> {
    let changed = client.preset().options.iter().filter(|it| client.value(it) != base.value(it));
    changed.map(|option| format!("{}={}", option.name, client.value(option))).collect()
}

pub(super) fn title(cluster: &Cluster) -> &'static str {
    cluster.client.as_ref().map_or("", |client| client.preset().title())
}

/// The median and the range of the client's downtime, or a statement that it does not recover.
pub fn downtime(lang: Lang, tally: &Tally) -> String {
    let args = [("count", tally.client.unrecovered_runs().into()), ("runs", tally.runs().into())];
    match tally.client_downtime() {
        Some(range) => time_range(lang, range),
        None if !tally.has_unrecovered_client() => String::new(),
        None if tally.client_cause() == Some(ClientCause::Unknown) => word(lang, "what-if-unknown"),
        None if tally.client.unrecovered_runs() < tally.runs() => {
            text(lang, "what-if-client-stuck.sometimes", &args)
        }
        None => word(lang, "what-if-client-stuck"),
    }
}

pub(super) fn cause_label(lang: Lang, tally: &Tally) -> String {
    let cause = tally.client_cause().filter(|_| !tally.can_stay_down());
    cause.map(|it| word(lang, &["what-if-client-cause", it.name()].join("."))).unwrap_or_default()
}

/// The cause, and the writes that were applied twice or although they failed.
pub fn diagnostics(lang: Lang, tally: &Tally) -> String {
    let counts = [
        ("what-if-duplicated", tally.duplicated_writes()),
        ("what-if-failed-but-applied", tally.failed_but_applied_writes()),
    ];
    let counts = counts.into_iter().filter_map(|(id, range)| {
        Some(text(lang, id, &[("count", count_range(range.filter(|it| 0 < it.1)?).into())]))
    });
    let cause = Some(cause_label(lang, tally)).filter(|it| !it.is_empty());
    cause.into_iter().chain(counts).collect::<Vec<_>>().join(", ")
}

/// [`downtime`] with [`diagnostics`].
pub(super) fn cell(lang: Lang, tally: &Tally) -> String {
    format!("{}: {}", downtime(lang, tally), diagnostics(lang, tally))
        .trim_end_matches(": ")
        .to_owned()
}

fn last_error(tally: &Tally) -> Option<&str> {
    tally.worst()?.1.client.as_ref()?.error.as_deref()
}

/// Why the client does not recover with the cluster, and what its caller sees.
pub(super) fn explanation(lang: Lang, tally: &Tally) -> Vec<String> {
    let args = [("time", exact_seconds(lang, RECOVERY_LIMIT).into())];
    let why =
        |cause: ClientCause| text(lang, &["what-if-client-why", cause.name()].join("."), &args);
    let error = |error: &str| text(lang, "what-if-client-error", &[("error", error.into())]);
    let sentences = tally.client_cause().map(why).into_iter().chain(last_error(tally).map(error));
    sentences.filter(|_| !tally.can_stay_down()).collect()
}

/// The sentences under a headline: each cause once, the longest recovery, and the writes that went wrong.
pub(super) fn summary(lang: Lang, cluster: &Cluster, tallies: &[&Tally]) -> Vec<String> {
    let Some(client) = &cluster.client else { return Vec::new() };
    let (mut sentences, mut causes) = (Vec::new(), Vec::new());
    for tally in tallies.iter().filter(|it| it.has_stuck_client() && it.client_cause().is_some()) {
        if !causes.contains(&tally.client_cause()) {
            causes.push(tally.client_cause());
            sentences.push(explanation(lang, tally).join(" "));
        }
    }
    let longest = longest_downtime(tallies);
    sentences.extend(longest.filter(|it| 0 < it.0).map(|longest| {
        let args = [("client", title(cluster).into()), ("time", seconds(lang, longest).into())];
        text(lang, "what-if-client-cost", &args)
    }));
    sentences.extend(wrong_writes(lang, &Tally::sum(tallies.iter().copied())));
    sentences.extend(option_notes(lang, client));
    sentences
}

pub(super) fn wrong_writes(lang: Lang, runs: &Tally) -> Vec<String> {
    let counts = [
        ("what-if-duplicated.summary", runs.duplicated_writes()),
        ("what-if-failed-but-applied.summary", runs.failed_but_applied_writes()),
    ];
    let sentence = |(id, range): (_, Option<(u32, u32)>)| {
        let (_, max) = range.filter(|(_, max)| 0 < *max)?;
        Some(text(lang, id, &[("count", u64::from(max).into())]))
    };
    counts.into_iter().filter_map(sentence).collect()
}

/// The options that help, or that none was found.
pub(super) fn advice(lang: Lang, cluster: &Cluster, advice: &Advice) -> String {
    let Some((confirmed, current)) = advice.confirmed().zip(cluster.client.as_ref()) else {
        return word(
            lang,
            if advice.is_done() { "what-if-advice-none" } else { "what-if-advice-running" },
        );
    };
    let args = [
        ("options", assignments(confirmed.client, current).join(", ").into()),
        ("count", confirmed.recovered.into()),
        ("total", confirmed.cases.into()),
        ("time", seconds(lang, confirmed.runs.client_downtime().unwrap_or_default()[2]).into()),
    ];
    let mut sentences = vec![text(lang, "what-if-advice", &args)];
    sentences.extend(confirmed.exceeded_limit.map(|limit| {
        text(lang, "what-if-advice.over-limit", &[("time", exact_seconds(lang, limit).into())])
    }));
    sentences.push(word(lang, "what-if-advice.caveat"));
    let [old, new] = [current, confirmed.client].map(|it| it.value_of(OptionKind::SocketTimeout));
    if old != new && confirmed.client.policy().resends() {
        sentences.push(word(lang, "what-if-advice.duplicates"));
    }
    sentences.extend(unmeasured_note(lang, confirmed.client));
    sentences.join(" ")
}

/// A title, followed by the client's downtime if it recovers much later than the cluster.
pub(super) fn with_slow_client<'a>(
    lang: Lang,
    cluster: &Cluster,
    verdict: String,
    tallies: impl Iterator<Item = &'a Tally>,
) -> String {
    let runs = Vec::from_iter(tallies);
    if runs.iter().all(|it| it.slow_client_downtime().is_none()) {
        return verdict;
    }
    let longest = longest_downtime(&runs).unwrap_or_default();
    let args = [("client", title(cluster).into()), ("time", seconds(lang, longest).into())];
    format!("{verdict}. {}", text(lang, "what-if-client-slow", &args))
}

fn longest_downtime(tallies: &[&Tally]) -> Option<Millis> {
    tallies.iter().filter_map(|it| Some(it.client_downtime()?[2])).max()
}

/// Notes on how the real library may behave differently if it is given exactly these option values.
pub(super) fn option_notes(lang: Lang, client: &ClientConfig) -> Vec<String> {
    notes(lang, client).into_iter().chain(deadline_note(lang, client)).collect()
}

/// A note for Jedis, which derives an unset retry deadline from the timeout and the number of attempts. The simulated
/// client does not.
fn deadline_note(lang: Lang, client: &ClientConfig) -> Option<String> {
    let timeout = client.value_of(OptionKind::SocketTimeout)?.duration()?;
    let attempts = client.value_of(OptionKind::MaxAttempts)?.count()?;
    let derived = OptionValue::Duration(Millis(timeout.0 * u64::from(attempts)));
    let simulated = client.value_of(OptionKind::RetryDeadline)?;
    let is_set = client.changed().iter().any(|(it, _)| it.kind == OptionKind::RetryDeadline);
    let args =
        [("simulated", simulated.to_string().into()), ("derived", derived.to_string().into())];
    (!is_set && derived != simulated).then(|| text(lang, "what-if-option-deadline", &args))
}

/// How the applications write, and how their downtime is measured.
pub(super) fn assumption(lang: Lang, cluster: &Cluster) -> String {
    let args = [
        ("interval", interval(cluster).0.into()),
        ("age", exact_seconds(lang, MAP_AGE).into()),
        ("limit", exact_seconds(lang, RECOVERY_LIMIT).into()),
    ];
    text(lang, "what-if-assume-library", &args)
}

#[derive(Serialize)]
pub(super) struct ConfigJson {
    name: &'static str,
    /// The options that differ from the library's defaults.
    options: BTreeMap<&'static str, String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    requested: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unmeasured: Vec<&'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
}

pub(super) fn config_json(client: &ClientConfig) -> ConfigJson {
    let options = client.changed().into_iter().map(|(it, value)| (it.name, value.to_string()));
    let measurements =
        [(Measurement::Recovery, "recovery"), (Measurement::Duplicates, "duplicates")];
    let missing = measurements.into_iter().filter(|(it, _)| it.is_missing(client));
    ConfigJson {
        name: client.preset().name(),
        options: options.collect(),
        requested: requested_name(client),
        unmeasured: missing.map(|(_, name)| name).collect(),
        notes: option_notes(Lang::En, client),
    }
}

#[derive(Serialize)]
pub(super) struct AdviceJson {
    #[serde(flatten)]
    client: ConfigJson,
    cases: usize,
    recovered: usize,
    client_downtime_ms: Option<Spread>,
}

pub(super) fn advice_json(advice: &Advice) -> Option<AdviceJson> {
    advice.confirmed().map(|confirmed| AdviceJson {
        client: config_json(confirmed.client),
        cases: confirmed.cases,
        recovered: confirmed.recovered,
        client_downtime_ms: confirmed.runs.client_downtime().map(Spread::of_times),
    })
}

#[derive(Serialize)]
pub(super) struct ClientJson {
    client_downtime_ms: Option<Spread>,
    client_runs: BTreeMap<&'static str, u64>,
    client_cause: Option<&'static str>,
    client_error: Option<String>,
    duplicated_writes: Option<Spread>,
    failed_but_applied_writes: Option<Spread>,
}

pub(super) fn tally_json(tally: &Tally) -> Option<ClientJson> {
    let failed = tally.client.unrecovered_runs();
    tally.has_client().then(|| ClientJson {
        client_downtime_ms: tally.client_downtime().map(Spread::of_times),
        client_runs: [("recovered", tally.runs() - failed), ("not-recovered", failed)].into(),
        client_cause: tally.client_cause().map(ClientCause::name),
        client_error: last_error(tally).map(String::from),
        duplicated_writes: tally.duplicated_writes().map(Spread::of_counts),
        failed_but_applied_writes: tally.failed_but_applied_writes().map(Spread::of_counts),
    })
}

pub(super) fn csv_head(cluster: &Cluster) -> impl Iterator<Item = &'static str> {
    CSV_HEAD.split(' ').filter(|_| cluster.client.is_some())
}

pub(super) fn csv_cells(tally: &Tally) -> impl Iterator<Item = String> {
    let times = [0, 1, 2].map(|nth| optional(tally.client_downtime().map(|spread| spread[nth].0)));
    let others = [
        tally.client.unrecovered_runs().to_string(),
        optional(tally.client_cause().map(ClientCause::name)),
        optional(tally.duplicated_writes().map(|(_, max)| max)),
        optional(tally.failed_but_applied_writes().map(|(_, max)| max)),
    ];
    times.into_iter().chain(others).filter(|_| tally.has_client())
}
