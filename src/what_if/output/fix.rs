//! A report's fix as sentences and as JSON.

use super::case::{CaseJson, case_json, reason};
use super::{case_title, seconds};
use crate::say::{Lang, text, word};
use crate::shapes::spec::ContainerIx;
use crate::what_if::fix::{Step, can_add_host};
use crate::what_if::{Analysis, Cluster, FixState, Report, Scope};
use serde::Serialize;

/// So many of the cases that remain are named.
const MAX_NAMED: usize = 6;

/// A fix, or the lack of one.
pub(crate) struct FixText {
    pub(crate) title: String,
    /// What to do, and what it does.
    pub(crate) steps: Vec<(String, String)>,
    /// What the second report showed, and what remains.
    pub(crate) result: Vec<String>,
}

/// None while nothing stays down, or no fix is looked for.
pub(crate) fn describe(lang: Lang, report: &Report) -> Option<FixText> {
    let without_steps =
        |id, result| Some(FixText { title: word(lang, id), steps: Vec::new(), result });
    match &report.fix {
        FixState::Off | FixState::Wanted => None,
        FixState::Planning => without_steps("what-if-fix-planning", Vec::new()),
        FixState::NotFound(error) => {
            let why = error.iter().map(|error| error.message(lang));
            without_steps("what-if-fix-none", why.chain(remaining(lang, report)).collect())
        }
        FixState::Found(steps, fixed) => {
            let steps = steps_text(lang, &fixed.cluster, steps);
            let (title, result) = match fixed.is_done() {
                false => ("what-if-fix", vec![word(lang, "what-if-fix-verifying")]),
                true if fixed.can_stay_down() => ("what-if-fix-partial", remaining(lang, fixed)),
                true => ("what-if-fix", vec![verified(lang, fixed)]),
            };
            Some(FixText { title: word(lang, title), steps, result })
        }
    }
}

fn verified(lang: Lang, fixed: &Report) -> String {
    let longest = fixed
        .tallies
        .iter()
        .filter_map(|tally| tally.downtime())
        .map(|[.., max]| max)
        .max()
        .unwrap_or_default();
    text(
        lang,
        "what-if-fix-verified",
        &[("total", fixed.cases.len().into()), ("longest", seconds(lang, longest).into())],
    )
}

/// The cases that can stay down, and what no step can change about them.
fn remaining(lang: Lang, report: &Report) -> Vec<String> {
    let cluster = &report.cluster;
    let failing = || report.cases().filter(|(_, tally)| tally.can_stay_down());
    let name =
        |(case, tally)| format!("{} ({})", case_title(lang, case), reason(lang, cluster, tally));
    let mut names: Vec<String> = failing().take(MAX_NAMED).map(name).collect();
    names.extend((MAX_NAMED < failing().count()).then(|| "…".into()));
    let args = [
        ("count", failing().count().into()),
        ("total", report.cases.len().into()),
        ("cases", names.join("; ").into()),
    ];
    let only_pairs = failing().all(|(case, _)| case.scope == Scope::Pair);
    let limits = [
        (cluster.masters().count() < 3, "what-if-fix-few-masters"),
        (!only_pairs && !can_add_host(cluster), "what-if-fix-one-machine"),
        (failing().any(|(case, _)| case.scope == Scope::Pair), "what-if-fix-pairs"),
    ];
    let limits = limits.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| word(lang, id));
    [text(lang, "what-if-fix-remains", &args)].into_iter().chain(limits).collect()
}

fn command(fixed: &Cluster, step: &Step) -> String {
    let id = |ix: &ContainerIx| {
        fixed.member(*ix).map(|member| member.id.to_string()).unwrap_or_default()
    };
    match step {
        Step::Failover { .. } => "CLUSTER FAILOVER".into(),
        Step::Replicate { master, .. } | Step::Add { master, .. } => {
            format!("CLUSTER REPLICATE {}", id(master))
        }
        Step::Remove { node } => format!("CLUSTER FORGET {}", id(node)),
    }
}

/// The node that a step changes, and the master that it concerns.
fn nodes(step: &Step) -> (Option<ContainerIx>, Option<ContainerIx>) {
    match step {
        Step::Failover { node, master } | Step::Replicate { node, master } => {
            (Some(*node), Some(*master))
        }
        Step::Add { host, master } => {
            (host.iter().flat_map(|host| host.servers.first()).next().copied(), Some(*master))
        }
        Step::Remove { node } => (Some(*node), None),
    }
}

/// What to do in each step, and what it does. `fixed` is the cluster after them.
pub(crate) fn steps_text(lang: Lang, fixed: &Cluster, steps: &[Step]) -> Vec<(String, String)> {
    steps.iter().map(|step| step_text(lang, fixed, step)).collect()
}

fn step_text(lang: Lang, fixed: &Cluster, step: &Step) -> (String, String) {
    let (node, master) = nodes(step);
    let name = |ix: Option<ContainerIx>| ix.map_or("", |ix| fixed.name(ix));
    let mut args = vec![
        ("node", name(node).into()),
        ("master", name(master).into()),
        ("command", command(fixed, step).into()),
    ];
    let (what, effect) = match step {
        Step::Add { host: Some(host), .. } => {
            args.extend([("host", host.name.as_str().into()), ("zone", host.zone.as_str().into())]);
            (
                if host.zone.is_empty() { "what-if-step-add" } else { "what-if-step-add-in-zone" },
                "what-if-step-joins",
            )
        }
        Step::Failover { .. } => ("what-if-step-run", "what-if-step-promotes"),
        _ => ("what-if-step-run", "what-if-step-replicates"),
    };
    (text(lang, what, &args), text(lang, effect, &args))
}

pub(super) fn to_text(lang: Lang, report: &Report) -> String {
    let Some(fix) = describe(lang, report) else { return String::new() };
    let steps = (1..)
        .zip(&fix.steps)
        .map(|(nth, (what, effect)): (usize, _)| format!("{nth}. {what}\n   {effect}\n"));
    format!("\n{}\n{}{}\n", fix.title, steps.collect::<String>(), fix.result.join("\n"))
}

#[derive(Serialize)]
struct StepJson<'a> {
    action: &'static str,
    node: Option<&'a str>,
    master: Option<&'a str>,
    command: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    host: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    zone: Option<&'a str>,
}

#[derive(Serialize)]
pub(super) struct FixJson<'a> {
    steps: Vec<StepJson<'a>>,
    /// Whether no case stays down after the steps.
    complete: bool,
    /// The ids of the cases that can stay down after them.
    remaining: Vec<String>,
    /// The report after them; empty if there are no steps.
    after: Vec<CaseJson<'a>>,
}

pub(super) fn to_json(report: &Report) -> Option<FixJson<'_>> {
    let (steps, last) = match &report.fix {
        FixState::Found(steps, fixed) => (steps.as_slice(), &**fixed),
        FixState::NotFound(_) => (&[][..], report),
        _ => return None,
    };
    let after = last.cases().filter(|_| !steps.is_empty());
    Some(FixJson {
        steps: steps.iter().map(|step| step_json(&last.cluster, step)).collect(),
        complete: !last.can_stay_down(),
        remaining: last
            .cases()
            .filter(|(_, tally)| tally.can_stay_down())
            .map(|(case, _)| case.id())
            .collect(),
        after: after.map(|(case, tally)| case_json(&last.cluster, case, tally)).collect(),
    })
}

fn step_json<'a>(fixed: &'a Cluster, step: &'a Step) -> StepJson<'a> {
    let (node, master) = nodes(step);
    let (action, host) = match step {
        Step::Failover { .. } => ("failover", None),
        Step::Replicate { .. } => ("replicate", None),
        Step::Add { host, .. } => ("add-host", host.as_ref()),
        Step::Remove { .. } => ("remove", None),
    };
    StepJson {
        action,
        node: node.map(|ix| fixed.name(ix)),
        master: master.map(|ix| fixed.name(ix)),
        command: command(fixed, step),
        host: host.map(|host| host.name.as_str()),
        zone: host.map(|host| host.zone.as_str()).filter(|zone| !zone.is_empty()),
    }
}
