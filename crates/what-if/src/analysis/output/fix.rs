//! Formats a report's fix as sentences and as JSON.

mod warnings;

use super::case::{CaseJson, case_json, causes, empty_masters, reason};
use super::columns::Layout;
use super::headline::{exceeded, guessed_hosts};
use super::wrap::wrap;
use super::{case_title, list, seconds};
use crate::analysis::cause::Cause;
use crate::analysis::fix::state::Fix;
use crate::analysis::fix::{Setting, Step, can_add_host};
use crate::analysis::{Cluster, Error, Fault, FixState, Report, Scope, Tally};
use serde::Serialize;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use warnings::{exposed_lines, warnings};

/// The maximum number of cases or nodes that one sentence names.
const MAX_NAMED: usize = 6;

/// The localized description of a fix, or of why there is none.
#[derive(Clone, Debug, Default)]
pub struct FixText {
    /// The heading, which says whether there is a fix.
    pub title: String,
    /// Each step's action and its effect.
    pub steps: Vec<(String, String)>,
    /// The results of the verification, and the problems that remain.
    pub result: Vec<String>,
    /// The prerequisites and the risks, to be shown above the script.
    pub warnings: Vec<String>,
    /// The bash script. Empty until the fix is verified.
    pub script: String,
}

/// None while no case is fatal, or no fix is looked for.
pub fn describe(lang: Lang, report: &Report) -> Option<FixText> {
    let titled = |id, result| FixText { title: word(lang, id), result, ..FixText::default() };
    let fix = match &report.fix {
        FixState::Off | FixState::Wanted => return None,
        FixState::Planning => return Some(titled("what-if-fix-planning", Vec::new())),
        FixState::NotFound(error) => {
            let why = error.iter().map(|error| rejection(lang, error));
            return Some(titled("what-if-fix-none", why.chain(limits(lang, report)).collect()));
        }
        FixState::Found(fix) => fix,
    };
    let steps = steps_text(lang, &fix.report.cluster, &fix.plan.steps);
    if !fix.is_done() {
        let result = vec![word(lang, "what-if-fix-verifying")];
        return Some(FixText { steps, ..titled("what-if-fix", result) });
    }
    let title = if fix.report.passes() { "what-if-fix" } else { "what-if-fix-partial" };
    let (warnings, script) = (warnings(lang, fix), fix.plan.text.clone());
    Some(FixText { steps, warnings, script, ..titled(title, verification(lang, fix)) })
}

/// The sentence on why a fix was rejected. It omits the error's usual "no verdict" wording, since the report has its
/// verdict.
fn rejection(lang: Lang, error: &Error) -> String {
    let reason = match error {
        Error::Script(by_lang) | Error::InputMismatch(by_lang) | Error::NoWrites(by_lang) => {
            by_lang.get(lang as usize)
        }
        _ => None,
    };
    let reason = reason.cloned().unwrap_or_else(|| error.message(lang));
    text(lang, "what-if-fix-rejected", &[("reason", reason.into())])
}

fn verification(lang: Lang, Fix { plan, rehearsal, report, .. }: &Fix) -> Vec<String> {
    let all = Tally::sum(&report.tallies);
    let longest = |runs: &Tally| seconds(lang, runs.downtime().unwrap_or_default()[2]).into();
    let args = [
        ("total", report.cases.len().into()),
        ("longest", longest(&all)),
        ("downtime", longest(&rehearsal.undisturbed)),
        ("runs", rehearsal.undisturbed.runs().into()),
        ("cases", rehearsal.cases.len().into()),
    ];
    let is_exposed = rehearsal.runs.values().any(|runs| runs.is_exposed);
    let ids = [
        (!all.is_fatal(), "what-if-fix-verified"),
        (!guessed_hosts(&report.cluster).is_empty(), "what-if-fix-guessed"),
        (plan.steps.iter().any(|it| matches!(it, Step::Set { .. })), "what-if-fix-configured"),
        (true, "what-if-fix-rehearsed"),
        (rehearsal.has_failures && !is_exposed, "what-if-fix-not-exposed"),
    ];
    let mut result = if all.is_fatal() { remaining(lang, report) } else { Vec::new() };
    result.extend(ids.into_iter().filter(|it| it.0).map(|(_, id)| text(lang, id, &args)));
    let stuck = report.tallies.iter().filter(|tally| tally.has_stuck_client()).count();
    result.extend(
        (0 < stuck).then(|| text(lang, "what-if-fix-client-remains", &[("count", stuck.into())])),
    );
    let recovered = Tally::sum(report.tallies.iter().filter(|tally| !tally.is_fatal()));
    [result, exceeded(lang, report.thresholds, &recovered)].concat()
}

/// The cases that are still fatal, and their [`limits`].
fn remaining(lang: Lang, report: &Report) -> Vec<String> {
    let cluster = &report.cluster;
    let failing = || report.cases().filter(|(_, tally)| tally.is_fatal());
    let name =
        |(case, tally)| format!("{} ({})", case_title(lang, case), reason(lang, cluster, tally));
    let mut names: Vec<String> = failing().take(MAX_NAMED).map(name).collect();
    names.extend((MAX_NAMED < failing().count()).then(|| "…".into()));
    let args = [
        ("count", failing().count().into()),
        ("total", report.cases.len().into()),
        ("cases", names.join("; ").into()),
    ];
    [vec![text(lang, "what-if-fix-remains", &args)], limits(lang, report)].concat()
}

/// Sentences about the fatal cases that no step can fix.
fn limits(lang: Lang, report: &Report) -> Vec<String> {
    let cluster = &report.cluster;
    let failing = || report.cases().filter(|(_, tally)| tally.is_fatal());
    let has_scope = |scope| failing().any(|(case, _)| case.scope == scope);
    let new_addresses_fail = |keeps_disk| {
        let kind = (Fault::NewAddress { keeps_disk }, Scope::Cluster);
        failing().any(|(case, _)| (case.fault, case.scope) == kind)
    };
    let mut causes = failing().flat_map(|(_, tally)| causes(tally));
    let limits = [
        (cluster.masters().count() < 3, "what-if-fix-few-masters"),
        (has_scope(Scope::Host) && !can_add_host(cluster), "what-if-fix-one-machine"),
        (has_scope(Scope::Pair), "what-if-fix-pairs"),
        (new_addresses_fail(true), "what-if-fix-new-addresses"),
        (new_addresses_fail(false), "what-if-fix-no-disks"),
        (causes.any(|it| matches!(it, Cause::SnapshotVersion(_))), "what-if-fix-versions"),
    ];
    let empty = empty_masters(lang, cluster).filter(|_| cluster.masters().count() < 3);
    limits
        .into_iter()
        .filter(|(applies, _)| *applies)
        .map(|(_, id)| word(lang, id))
        .chain(empty)
        .collect()
}

fn still_fails(tally: &Tally) -> bool {
    tally.is_fatal() || tally.has_unrecovered_client()
}

fn names(lang: Lang, cluster: &Cluster, nodes: &[ContainerIx]) -> String {
    list(lang, &nodes.iter().map(|ix| cluster.name(*ix).into()).collect::<Vec<_>>(), MAX_NAMED)
}

/// Each step's action and its effect. `fixed` is the cluster after the steps.
pub(crate) fn steps_text(lang: Lang, fixed: &Cluster, steps: &[Step]) -> Vec<(String, String)> {
    steps.iter().map(|step| step_text(lang, fixed, step)).collect()
}

fn step_text(lang: Lang, fixed: &Cluster, step: &Step) -> (String, String) {
    let mut args = vec![("node", names(lang, fixed, step.nodes()).into())];
    args.extend(step.master().map(|ix| ("master", fixed.name(ix).into())));
    let (action_id, effect) = match step {
        Step::Set { setting, .. } => {
            args.push(("setting", setting.label().into()));
            let effect = match setting {
                Setting::AllowFailover => "what-if-step-may-take-over",
                Setting::MasterAuth => "what-if-step-can-sync",
                Setting::AppendOnly => "what-if-step-keeps-data",
            };
            ("what-if-step-set", effect)
        }
        Step::CloseSlots { .. } => ("what-if-step-close-slots", "what-if-step-closes-slots"),
        Step::Meet { peer, .. } => {
            args.push(("peer", fixed.name(*peer).into()));
            ("what-if-step-meet", "what-if-step-meets")
        }
        Step::Add { host, .. } => {
            args.extend([("host", host.name.as_str().into()), ("zone", host.zone.as_str().into())]);
            let action_id = match (host.servers.is_empty(), host.zone.is_empty()) {
                (false, _) => "what-if-step-add-node",
                (true, true) => "what-if-step-add",
                (true, false) => "what-if-step-add-in-zone",
            };
            (action_id, "what-if-step-replicates")
        }
        Step::Failover { .. } => ("what-if-step-promote", "what-if-step-promotes"),
        Step::Replicate { .. } | Step::Remove { .. } => {
            ("what-if-step-move", "what-if-step-replicates")
        }
    };
    (text(lang, action_id, &args), text(lang, effect, &args))
}

/// The fix as plain text. The script is shown only if the layout is verbose. Its warnings are also shown if the script
/// `is_saved`.
pub(super) fn to_text(layout: Layout, report: &Report, is_saved: bool, max_lines: usize) -> String {
    let Layout { lang, columns, is_verbose } = layout;
    let Some(fix) = describe(lang, report) else { return String::new() };
    if !is_verbose && !is_saved {
        return short_text(layout, &fix, max_lines);
    }
    let mut lines = [vec![fix.title], numbered(&fix.steps, true), fix.result].concat();
    if !fix.warnings.is_empty() {
        lines.push(format!("\n{}", word(lang, "what-if-fix-read-first")));
        lines.extend(fix.warnings.iter().map(|warning| format!("- {warning}")));
    }
    if !fix.script.is_empty() && is_verbose {
        lines.push(format!("\n{}\n", word(lang, "what-if-fix-how-to-run")));
    }
    wrap(&format!("\n{}\n", lines.join("\n")), columns) + if is_verbose { &fix.script } else { "" }
}

/// The longest text that fits. It omits the later results first, then the steps' effects, and then the later steps.
fn short_text(Layout { lang, columns, .. }: Layout, fix: &FixText, max_lines: usize) -> String {
    let compose = |steps: usize, has_effects: bool, results: usize| {
        let mut lines = numbered(&fix.steps[..steps], has_effects);
        if let more @ 1.. = fix.steps.len() - steps {
            lines.push(text(lang, "what-if-more.steps", &[("count", more.into())]));
        }
        lines.extend(fix.result.iter().take(results).cloned());
        if !fix.script.is_empty() {
            lines.push(text(
                lang,
                "what-if-fix-on-request",
                &[("count", fix.warnings.len().into())],
            ));
        }
        wrap(&format!("\n{}\n{}\n", fix.title, lines.join("\n")), columns)
    };
    let all = fix.steps.len();
    let with_effects = (1..=fix.result.len()).rev().map(|results| compose(all, true, results));
    let mut texts = with_effects.chain((0..=all).rev().map(|steps| compose(steps, false, 1)));
    texts.find(|it| it.lines().count() <= max_lines).unwrap_or_else(|| compose(0, false, 0))
}

fn numbered(steps: &[(String, String)], has_effects: bool) -> Vec<String> {
    let line = |(number, (action, effect)): (u32, &(String, String))| {
        if has_effects {
            format!("{number}. {action}\n   {effect}")
        } else {
            format!("{number}. {action}")
        }
    };
    (1..).zip(steps).map(line).collect()
}

#[derive(Serialize)]
struct StepJson<'a> {
    action: &'static str,
    node: &'a str,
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
    /// Whether no case stays down or loses data after the steps.
    complete: bool,
    /// The ids of the cases that still do.
    remaining: Vec<String>,
    /// The cases of the report after the steps. Empty if there are no steps.
    after: Vec<CaseJson<'a>>,
    script: Option<&'a str>,
    notes: Vec<String>,
    warnings: Vec<String>,
    /// The script lines during which a failure is fatal. `None` unless failures during the script were tried.
    exposed_lines: Option<Vec<u32>>,
}

pub(super) fn to_json(report: &Report) -> Option<FixJson<'_>> {
    let (steps, final_report) = match &report.fix {
        FixState::Found(fix) if fix.is_done() => (fix.plan.steps.as_slice(), &fix.report),
        FixState::NotFound(_) => (&[][..], report),
        _ => return None,
    };
    let FixText { result, warnings, .. } = describe(Lang::En, report)?;
    let after = final_report.cases().filter(|_| !steps.is_empty());
    let nodes = steps.iter().flat_map(|step| step.nodes().iter().map(move |ix| (step, *ix)));
    let rehearsal = report.fix.found().map(|fix| &fix.rehearsal).filter(|it| it.has_failures);
    Some(FixJson {
        steps: nodes.map(|(step, node)| step_json(&final_report.cluster, step, node)).collect(),
        complete: !final_report.tallies.iter().any(still_fails),
        remaining: final_report
            .cases()
            .filter(|it| still_fails(it.1))
            .map(|(case, _)| case.id())
            .collect(),
        after: after.map(|(case, tally)| case_json(&final_report.cluster, case, tally)).collect(),
        script: report.fix_script(),
        notes: result,
        warnings,
        exposed_lines: rehearsal.map(exposed_lines),
    })
}

fn step_json<'a>(fixed: &'a Cluster, step: &'a Step, node: ContainerIx) -> StepJson<'a> {
    let id = |ix: &ContainerIx| fixed.member(*ix).map(|it| it.id.to_string()).unwrap_or_default();
    let replicate = |master| format!("CLUSTER REPLICATE {}", id(master));
    let (action, command) = match step {
        Step::Set { setting, .. } => ("set", format!("CONFIG SET {}", setting.arguments())),
        Step::CloseSlots { .. } => ("close-slots", "redis-cli --cluster fix".into()),
        Step::Meet { .. } => ("meet", "CLUSTER MEET".into()),
        Step::Failover { .. } => ("failover", "CLUSTER FAILOVER".into()),
        Step::Replicate { master, .. } => ("replicate", replicate(master)),
        Step::Add { master, host, .. } if host.servers.is_empty() => {
            ("add-host", replicate(master))
        }
        Step::Add { master, .. } => ("add-node", replicate(master)),
        Step::Remove { node } => ("remove", format!("CLUSTER FORGET {}", id(node))),
    };
    let host = if let Step::Add { host, .. } = step { Some(host) } else { None };
    StepJson {
        action,
        node: fixed.name(node),
        master: step.master().map(|ix| fixed.name(ix)),
        command,
        host: host.map(|host| host.name.as_str()),
        zone: host.map(|host| host.zone.as_str()).filter(|zone| !zone.is_empty()),
    }
}
