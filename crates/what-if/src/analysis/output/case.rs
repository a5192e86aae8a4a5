//! Formats one failure case and its runs as sentences, JSON and CSV.

use super::client::{self, ClientJson};
use super::{Spread, optional};
use crate::analysis::cause::Cause;
use crate::analysis::trial::Outcome;
use crate::analysis::{Case, Cluster, Fault, Scope, Tally, Verdict};
use serde::Serialize;
use slotlab_common::i18n::{Arg, Lang, text, word};
use std::collections::BTreeMap;

pub(super) const CSV_HEAD: &str = "fault scope target verdict cause runs_up runs_failed_over runs_down \
    downtime_min_ms downtime_median_ms downtime_max_ms lost_writes_min lost_writes_max \
    runs_lost_data data_lost slots_down disk";

/// The heading of the table that a case is in.
pub(crate) fn group(lang: Lang, case: &Case) -> String {
    let id = match (case.fault, case.scope) {
        (_, Scope::Pair) => "what-if-group-pairs",
        (Fault::Lose, _) => "what-if-group-lose",
        (Fault::Isolate, _) => "what-if-group-isolate",
        (Fault::Crash, _) => "what-if-group-crash",
        (Fault::Pause(_) | Fault::Freeze, _) => "what-if-group-freeze",
        (Fault::NewAddress { keeps_disk: true }, _) => "what-if-group-new-address",
        (Fault::NewAddress { keeps_disk: false }, _) => "what-if-group-new-address-no-disk",
    };
    word(lang, id)
}

/// The roles of a case's nodes, such as `1 master, 1 replica`.
pub(crate) fn roles(lang: Lang, cluster: &Cluster, case: &Case) -> String {
    let nodes =
        if case.scope == Scope::Container { case.affected(cluster) } else { case.nodes.clone() };
    let members = || nodes.iter().filter_map(|ix| cluster.member(*ix));
    let counts = [
        ("what-if-masters", members().filter(|member| member.has_slots()).count()),
        ("what-if-replicas", members().filter(|member| member.master.is_some()).count()),
        (
            "what-if-spares",
            members().filter(|member| !member.has_slots() && member.master.is_none()).count(),
        ),
    ];
    let role = |(id, count): (&str, usize)| match case.scope {
        Scope::Node => word(lang, &format!("{id}.role")),
        _ => text(lang, id, &[("count", count.into())]),
    };
    counts.into_iter().filter(|(_, count)| 0 < *count).map(role).collect::<Vec<_>>().join(", ")
}

pub(crate) fn verdict(lang: Lang, verdict: Verdict) -> String {
    let id = match verdict {
        Verdict::StaysUp => "what-if-stays-up",
        Verdict::FailsOver => "what-if-fails-over",
        Verdict::StaysDown => "what-if-stays-down",
        Verdict::Mixed => "what-if-mixed",
        Verdict::LosesData => "what-if-loses-data",
        Verdict::Unknown => "what-if-unknown",
    };
    word(lang, id)
}

/// The verdict of one run. A recovery without a promotion is not called a failover.
pub(super) fn run_verdict(lang: Lang, run: &Outcome) -> String {
    match Verdict::of(run) {
        Verdict::FailsOver if run.promotions == 0 => word(lang, "what-if-recovers"),
        other => verdict(lang, other),
    }
}

pub(crate) fn tally_verdict(lang: Lang, tally: &Tally) -> String {
    match tally.worst() {
        Some((_, worst)) if tally.verdict() != Verdict::Mixed => run_verdict(lang, worst),
        _ => verdict(lang, tally.verdict()),
    }
}

pub(super) fn causes(tally: &Tally) -> &[Cause] {
    tally.worst().map_or(&[], |(_, outcome)| &outcome.causes)
}

/// The message id of a cause's label, and the arguments for the message's `why` attribute, which explains the cause.
fn cause_text(cluster: &Cluster, cause: &Cause) -> (&'static str, Vec<(&'static str, Arg)>) {
    let master = |ix| vec![("master", cluster.name(ix).into())];
    match *cause {
        Cause::SharedNetwork(count) => ("what-if-shared-network", vec![("count", count.into())]),
        Cause::NoMajority { remaining, masters } => (
            "what-if-no-majority",
            vec![
                ("left", remaining.into()),
                ("masters", masters.into()),
                ("needed", (masters / 2 + 1).into()),
            ],
        ),
        Cause::ClientsCutOff => ("what-if-clients-cut-off", Vec::new()),
        Cause::NoReplica(ix) => ("what-if-no-replica", master(ix)),
        Cause::StaleReplica(ix) => ("what-if-stale-replica", master(ix)),
        Cause::FailoverDisabled(ix) => ("what-if-failover-disabled", master(ix)),
        Cause::TooFewReplicas(ix) => ("what-if-too-few-replicas", master(ix)),
        Cause::NoElection => ("what-if-no-election", Vec::new()),
        Cause::ReplicaAuth(ix) => ("what-if-replica-password", master(ix)),
        Cause::SnapshotVersion(ix) => ("what-if-snapshot-version", master(ix)),
        Cause::WaitUnsatisfied(ix) => ("what-if-wait-unsatisfied", master(ix)),
        Cause::NoAddress(node, peer) => (
            "what-if-no-address",
            vec![("node", cluster.name(node).into()), ("peer", cluster.name(peer).into())],
        ),
        Cause::NotDetected(ix) => ("what-if-not-detected", master(ix)),
        Cause::OpenSlot(slot) => ("what-if-open-slot", vec![("slot", slot.to_string().into())]),
        Cause::AddressesChanged => ("what-if-addresses-changed", Vec::new()),
        Cause::DiskLost => ("what-if-disk-lost", Vec::new()),
        Cause::UnassignedSlots => ("what-if-unassigned-slots", Vec::new()),
        Cause::WritesPaused => ("what-if-writes-paused", Vec::new()),
        Cause::WritesRejected(ix, ref error) => (
            "what-if-writes-rejected",
            vec![("master", cluster.name(ix).into()), ("error", error.as_str().into())],
        ),
        Cause::RestartedEmpty => ("what-if-restarted-empty", Vec::new()),
        Cause::UnsyncedReplica => ("what-if-unsynced-replica", Vec::new()),
        Cause::KeysMissing => ("what-if-keys-missing", Vec::new()),
    }
}

pub(super) fn cause_label(lang: Lang, cluster: &Cluster, cause: &Cause) -> String {
    word(lang, cause_text(cluster, cause).0)
}

/// The text beside the verdict: the number of runs with each verdict if they disagree, and the first cause.
pub(crate) fn reason(lang: Lang, cluster: &Cluster, tally: &Tally) -> String {
    let part = |it: Verdict| {
        let args = [
            ("verdict", verdict(lang, it).into()),
            ("count", tally.count(it).into()),
            ("runs", tally.runs().into()),
        ];
        (tally.verdict() == Verdict::Mixed && 0 < tally.count(it))
            .then(|| text(lang, "what-if-split", &args))
    };
    let cause = causes(tally).first().map(|cause| cause_label(lang, cluster, cause));
    Verdict::OF_RUNS.into_iter().filter_map(part).chain(cause).collect::<Vec<_>>().join(", ")
}

/// A sentence for each cause of a run. `is_split` says that the lost nodes still run.
pub(super) fn cause_sentences(
    lang: Lang,
    cluster: &Cluster,
    worst: &Outcome,
    is_split: bool,
) -> Vec<String> {
    let sentence = |cause: &Cause| {
        let (id, args) = cause_text(cluster, cause);
        let attribute = match cause {
            Cause::NoMajority { .. } | Cause::NoReplica(_) if is_split => "why-unreachable",
            Cause::NoElection if 0 < worst.promotions => "why-promoted",
            _ => "why",
        };
        text(lang, &format!("{id}.{attribute}"), &args)
    };
    let lacks_majority = worst.causes.iter().any(|it| matches!(it, Cause::NoMajority { .. }));
    worst
        .causes
        .iter()
        .map(sentence)
        .chain(empty_masters(lang, cluster).filter(|_| lacks_majority))
        .collect()
}

/// Names the masters that a count of masters leaves out, because they have no vote.
pub(super) fn empty_masters(lang: Lang, cluster: &Cluster) -> Option<String> {
    let empty = cluster.members.iter().filter(|it| it.master.is_none() && !it.has_slots());
    let names: Vec<&str> = empty.map(|it| it.name.as_str()).collect();
    let args = [("count", names.len().into()), ("nodes", names.join(", ").into())];
    (!names.is_empty()).then(|| text(lang, "what-if-empty-masters", &args))
}

/// Why the worst run of a case ends as it does.
pub fn explanation(lang: Lang, cluster: &Cluster, case: &Case, tally: &Tally) -> String {
    let Some((_, worst)) = tally.worst() else { return String::new() };
    let mut sentences =
        cause_sentences(lang, cluster, worst, !case.unreachable(cluster).is_empty());
    match Verdict::of(worst) {
        Verdict::StaysUp => sentences.push(word(lang, "what-if-stays-up.why")),
        Verdict::FailsOver if worst.promotions == 0 => {
            let id = if case.fault.is_permanent() {
                "what-if-recovers.why"
            } else {
                "what-if-recovers.why-restart"
            };
            sentences.push(word(lang, id))
        }
        Verdict::FailsOver => {
            sentences.push(word(lang, "what-if-fails-over.why"));
            let timeout = cluster.node_timeout().0;
            if worst.downtime.is_some_and(|it| (timeout..2 * timeout).contains(&it.0)) {
                sentences.push(word(lang, "what-if-mostly-timeout"));
            }
        }
        Verdict::StaysDown
            if 0 < worst.promotions && !worst.causes.contains(&Cause::NoElection) =>
        {
            sentences.push(word(lang, "what-if-promoted-in-vain"))
        }
        Verdict::StaysDown | Verdict::LosesData | Verdict::Mixed | Verdict::Unknown => {}
    }
    if case.fault == (Fault::NewAddress { keeps_disk: false }) && !tally.is_fatal() {
        sentences.push(word(lang, "what-if-does-not-rejoin"));
    }
    if tally.lost_writes().is_some_and(|(_, max)| 0 < max) && !worst.has_lost_data {
        sentences.push(word(
            lang,
            if case.fault == Fault::Isolate {
                "what-if-lost-in-minority"
            } else if worst.promotions == 0 {
                "what-if-lost-unsaved"
            } else {
                "what-if-lost-in-flight"
            },
        ));
    }
    sentences.extend(client::explanation(lang, tally));
    sentences.join(" ")
}

#[derive(Serialize)]
pub(super) struct CaseJson<'a> {
    fault: &'static str,
    scope: &'static str,
    target: &'a str,
    nodes: Vec<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    disk: Option<&'static str>,
    #[serde(flatten)]
    tally: TallyJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) shares_runs_with: Option<String>,
}

#[derive(Serialize)]
pub(super) struct TallyJson {
    verdict: &'static str,
    cause: Option<&'static str>,
    causes: Vec<&'static str>,
    runs: BTreeMap<&'static str, u64>,
    downtime_ms: Option<Spread>,
    lost_writes: Option<Spread>,
    data_lost: Option<bool>,
    slots_down: Option<u32>,
    worst_seed: Option<u64>,
    #[serde(flatten)]
    client: Option<ClientJson>,
}

pub(super) fn case_json<'a>(cluster: &'a Cluster, case: &'a Case, tally: &Tally) -> CaseJson<'a> {
    CaseJson {
        fault: case.fault.name(),
        scope: case.scope.name(),
        target: &case.target,
        nodes: case.nodes.iter().map(|ix| cluster.name(*ix)).collect(),
        disk: disk(case),
        tally: tally_json(tally),
        shares_runs_with: None,
    }
}

const fn disk(case: &Case) -> Option<&'static str> {
    match case.fault {
        Fault::NewAddress { keeps_disk } => Some(if keeps_disk { "kept" } else { "lost" }),
        _ => None,
    }
}

/// Whether data was lost. `None` (unknown) if the cluster stays down and no loss was seen.
fn data_lost(tally: &Tally) -> Option<bool> {
    Some(tally.can_lose_data())
        .filter(|is_lost| *is_lost || 0 < tally.runs() && !tally.can_stay_down())
}

/// The cells under [`CSV_HEAD`].
pub(super) fn csv_cells(case: Option<&Case>, tally: &Tally) -> Vec<String> {
    let names = case.map_or([""; 3], |case| [case.fault.name(), case.scope.name(), &case.target]);
    let result = [tally.verdict().name(), causes(tally).first().map_or("", Cause::name)];
    let [up, failed_over, down, lost_data] = Verdict::OF_RUNS.map(|it| tally.count(it).to_string());
    let (min, max) = tally.lost_writes().unzip();
    let mut cells: Vec<String> = names.into_iter().chain(result).map(String::from).collect();
    cells.extend([up, failed_over, down]);
    cells.extend([0, 1, 2].map(|nth| optional(tally.downtime().map(|spread| spread[nth].0))));
    cells.extend([optional(min), optional(max), lost_data, optional(data_lost(tally))]);
    cells.extend([tally.slots_down.to_string(), optional(case.and_then(disk))]);
    cells.extend(client::csv_cells(tally));
    cells
}

pub(super) fn tally_json(tally: &Tally) -> TallyJson {
    TallyJson {
        data_lost: data_lost(tally),
        slots_down: tally.worst().map(|_| tally.slots_down),
        verdict: tally.verdict().name(),
        cause: causes(tally).first().map(Cause::name),
        causes: causes(tally).iter().map(Cause::name).collect(),
        runs: Verdict::OF_RUNS.map(|verdict| (verdict.name(), tally.count(verdict))).into(),
        downtime_ms: tally.downtime().map(Spread::of_times),
        lost_writes: tally.lost_writes().map(Spread::of_counts),
        client: client::tally_json(tally),
        worst_seed: tally.worst().map(|(seed, _)| *seed),
    }
}
