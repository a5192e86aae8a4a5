//! One case and its runs as sentences and as JSON.

use crate::say::{Arg, Lang, text, word};
use crate::what_if::cause::Cause;
use crate::what_if::{Case, Cluster, Fault, Scope, Tally, Verdict};
use serde::Serialize;
use std::collections::BTreeMap;

pub(super) const RUN_VERDICTS: [Verdict; 3] =
    [Verdict::StaysUp, Verdict::FailsOver, Verdict::StaysDown];

/// The heading of the table that a case is in.
pub(crate) fn group(lang: Lang, case: &Case) -> String {
    let id = match (case.fault, case.scope) {
        (_, Scope::Pair) => "what-if-group-pairs",
        (Fault::Lose, _) => "what-if-group-lose",
        _ => "what-if-group-isolate",
    };
    word(lang, id)
}

/// `1 master, 1 replica`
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
    };
    word(lang, id)
}

pub(super) fn causes(tally: &Tally) -> &[Cause] {
    tally.worst().map_or(&[], |(_, outcome)| &outcome.causes)
}

/// The id of a cause's label, whose attribute `why` explains it, and the arguments of that.
fn cause_text(cluster: &Cluster, cause: &Cause) -> (&'static str, Vec<(&'static str, Arg)>) {
    let master = |ix| vec![("master", cluster.name(ix).into())];
    match *cause {
        Cause::SharedNetwork(count) => ("what-if-shared-network", vec![("count", count.into())]),
        Cause::NoMajority { left, masters } => (
            "what-if-no-majority",
            vec![
                ("left", left.into()),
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
    }
}

/// What stands beside the verdict: the split of runs that disagree, and the first cause.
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
    let cause = causes(tally).first().map(|cause| word(lang, cause_text(cluster, cause).0));
    RUN_VERDICTS.into_iter().filter_map(part).chain(cause).collect::<Vec<_>>().join(", ")
}

/// Why the worst run of a case ends as it does.
pub(crate) fn explanation(lang: Lang, cluster: &Cluster, case: &Case, tally: &Tally) -> String {
    let Some((_, worst)) = tally.worst() else { return String::new() };
    let is_split = !case.unreachable(cluster).is_empty();
    let why = |cause: &Cause| {
        let (id, args) = cause_text(cluster, cause);
        let attribute = match cause {
            Cause::NoMajority { .. } | Cause::NoReplica(_) if is_split => "why-unreachable",
            Cause::NoElection if 0 < worst.promotions => "why-promoted",
            _ => "why",
        };
        text(lang, &format!("{id}.{attribute}"), &args)
    };
    let mut sentences: Vec<String> = worst.causes.iter().map(why).collect();
    match Verdict::of(worst) {
        Verdict::StaysUp => sentences.push(word(lang, "what-if-stays-up.why")),
        Verdict::FailsOver if worst.promotions == 0 => {
            sentences.push(word(lang, "what-if-recovers"))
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
        Verdict::StaysDown | Verdict::Mixed => {}
    }
    if tally.lost_writes().is_some_and(|(_, max)| 0 < max) {
        sentences.push(word(
            lang,
            if case.fault == Fault::Isolate {
                "what-if-lost-in-minority"
            } else {
                "what-if-lost-in-flight"
            },
        ));
    }
    sentences.join(" ")
}

#[derive(Serialize)]
struct Spread {
    min: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    median: Option<u64>,
    max: u64,
}

#[derive(Serialize)]
pub(super) struct CaseJson<'a> {
    fault: &'static str,
    scope: &'static str,
    target: &'a str,
    verdict: &'static str,
    cause: Option<&'static str>,
    causes: Vec<&'static str>,
    nodes: Vec<&'a str>,
    runs: BTreeMap<&'static str, u64>,
    downtime_ms: Option<Spread>,
    lost_writes: Option<Spread>,
    worst_seed: Option<u64>,
}

pub(super) fn case_json<'a>(cluster: &'a Cluster, case: &'a Case, tally: &Tally) -> CaseJson<'a> {
    CaseJson {
        fault: case.fault.name(),
        scope: case.scope.name(),
        target: &case.target,
        verdict: tally.verdict().name(),
        cause: causes(tally).first().map(Cause::name),
        causes: causes(tally).iter().map(Cause::name).collect(),
        nodes: case.nodes.iter().map(|ix| cluster.name(*ix)).collect(),
        runs: RUN_VERDICTS.map(|verdict| (verdict.name(), tally.count(verdict))).into(),
        downtime_ms: tally.downtime().map(|[min, median, max]| Spread {
            min: min.0,
            median: Some(median.0),
            max: max.0,
        }),
        lost_writes: tally.lost_writes().map(|(min, max)| Spread {
            min: min.into(),
            median: None,
            max: max.into(),
        }),
        worst_seed: tally.worst().map(|(seed, _)| *seed),
    }
}
