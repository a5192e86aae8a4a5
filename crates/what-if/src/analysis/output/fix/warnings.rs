//! The warnings that the user must read before running a fix: the steps during which a failure is fatal, and the
//! prerequisites.

use super::{MAX_NAMED, names};
use crate::analysis::fix::state::Fix;
use crate::analysis::fix::{Launch, NewNode, Setting, Step};
use crate::analysis::output::case::{cause_label, causes};
use crate::analysis::output::case_title;
use crate::analysis::output::wrap::COMMAND_INDENT;
use crate::analysis::rehearsal::run::Moment;
use crate::analysis::{Cluster, Rehearsal, Tally};
use slotlab_common::i18n::{Lang, text, word};
use std::collections::BTreeMap;

/// The fatal runs of each case, by the top-level line during which it is injected; None for after the script.
fn exposures(rehearsal: &Rehearsal) -> BTreeMap<Option<u32>, BTreeMap<usize, Tally>> {
    let mut by_line: BTreeMap<_, BTreeMap<_, Tally>> = BTreeMap::new();
    for ((moment, case), runs) in rehearsal.runs.iter().filter(|(_, runs)| runs.is_exposed) {
        let line = match moment {
            Moment::At(line) => Some(line.caller.unwrap_or(line.number)),
            Moment::Before | Moment::After => None,
        };
        by_line.entry(line).or_default().entry(*case).or_default().merge(&runs.tally);
    }
    by_line
}

pub(super) fn exposed_lines(rehearsal: &Rehearsal) -> Vec<u32> {
    exposures(rehearsal).into_keys().flatten().collect()
}

fn exposure(
    lang: Lang,
    rehearsal: &Rehearsal,
    line: Option<u32>,
    cases: &BTreeMap<usize, Tally>,
) -> String {
    let sentence = |(case, tally): (&usize, &Tally)| {
        let cause =
            causes(tally).first().map(|it| cause_label(lang, rehearsal.cluster_with_names(), it));
        let args = [
            ("case", case_title(lang, &rehearsal.cases[*case]).into()),
            ("cause", cause.unwrap_or_default().into()),
        ];
        let id =
            if tally.can_lose_data() { "what-if-fix-risk-data" } else { "what-if-fix-risk-down" };
        text(lang, id, &args)
    };
    let (losing, down): (Vec<_>, Vec<_>) = cases.iter().partition(|it| it.1.can_lose_data());
    let mut sentences: Vec<String> =
        losing.into_iter().chain(down).take(MAX_NAMED).map(sentence).collect();
    sentences.extend((MAX_NAMED < cases.len()).then(|| "…".into()));
    let mut args = vec![("risks", sentences.join(" ").into())];
    let Some(line) = line else { return text(lang, "what-if-fix-exposed-after", &args) };
    args.extend([("line", line.to_string().into()), ("text", rehearsal.script.line(line).into())]);
    text(lang, "what-if-fix-exposed", &args)
}

fn how_to_start(lang: Lang, fixed: &Cluster, node: &NewNode) -> String {
    let id = match (node.launch, &node.ip) {
        (Launch::Process, _) => "what-if-fix-starts-process",
        (Launch::Container, _) => "what-if-fix-starts-container",
        (Launch::Manual, Some(_)) => "what-if-fix-start-at",
        (Launch::Manual, None) => "what-if-fix-start-on",
    };
    let args = [
        ("node", fixed.name(node.ix).into()),
        ("model", fixed.name(node.template).into()),
        ("host", node.host.name.as_str().into()),
        ("address", node.address().unwrap_or_default().into()),
        ("port", node.port.to_string().into()),
        ("variable", node.variable.as_str().into()),
    ];
    let command = (node.launch == Launch::Manual).then(|| {
        format!(
            "\n{COMMAND_INDENT}redis-server redis.conf --port {} --dir NEW_DIRECTORY",
            node.port
        )
    });
    text(lang, id, &args) + &command.unwrap_or_default()
}

pub(super) fn warnings(lang: Lang, Fix { plan, rehearsal, report, .. }: &Fix) -> Vec<String> {
    let fixed = &*report.cluster;
    let about = |id, nodes: &[_]| {
        (!nodes.is_empty()).then(|| text(lang, id, &[("nodes", names(lang, fixed, nodes).into())]))
    };
    let mut all = Vec::from_iter(about("what-if-fix-sole-replica", &plan.orphaned));
    all.extend(
        exposures(rehearsal).iter().map(|(line, cases)| exposure(lang, rehearsal, *line, cases)),
    );
    all.extend((!rehearsal.has_failures).then(|| word(lang, "what-if-fix-exposure-unknown")));
    all.extend(plan.new_nodes.iter().map(|node| how_to_start(lang, fixed, node)));
    for variable in plan.variables.iter().filter(|it| it.default.is_none()) {
        if plan.new_nodes.iter().all(|node| node.ix != variable.node || node.ip.is_some()) {
            let args = [
                ("node", fixed.name(variable.node).into()),
                ("variable", variable.name.as_str().into()),
            ];
            all.push(text(lang, "what-if-fix-give-address", &args));
        }
    }
    for step in &plan.steps {
        if let Step::Set { setting, .. } = step {
            all.push(text(lang, "what-if-fix-persist", &[("setting", setting.label().into())]));
            all.extend(
                (*setting == Setting::AppendOnly).then(|| word(lang, "what-if-fix-persist-aof")),
            );
        }
    }
    if plan.steps.iter().any(|it| matches!(it, Step::Replicate { .. } | Step::Add { .. })) {
        all.push(word(lang, "what-if-fix-stopped-sync"));
    }
    all.extend(about(
        "what-if-fix-stopped-migration",
        &Vec::from_iter(plan.pinned.iter().copied()),
    ));
    all
}
