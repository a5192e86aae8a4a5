//! Formats a diagnosis as localized sentences, using the caller's names for nodes.

use super::{Cause, Diagnosis, Evidence, SelfRecovery, Statement};
use slotlab_client_tools::paste::stored_gaps::gap_note;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;

/// Maximum number of findings, nodes or slot ranges in a list. The rest is shown as a count.
const MAX_LISTED: usize = 6;

/// Writes the parts of a diagnosis as plain text.
#[derive(Clone, Copy)]
pub struct DiagnosisFormatter<'a> {
    /// The language of the text.
    pub lang: Lang,
    /// Returns the display name of a server.
    pub name: &'a dyn Fn(ContainerIx) -> String,
}

impl DiagnosisFormatter<'_> {
    /// The short title of a cause, such as `No majority`.
    pub fn title(&self, cause: &Cause) -> String {
        word(self.lang, &format!("{}.title", cause.message()))
    }

    /// Describes a cause in one or two sentences.
    pub fn cause(&self, cause: &Cause) -> String {
        let (node, others) = cause.parts();
        let mut args = self.args(node, others);
        match cause {
            Cause::NoMajority { lost, masters } => args.extend([
                ("masters", (*masters).into()),
                ("needed", (masters / 2 + 1).into()),
                ("left", masters.saturating_sub(lost.len()).into()),
            ]),
            Cause::TooFewReplicas { needed, .. } => {
                args.push(("needed", u64::from(*needed).into()))
            }
            Cause::UncoveredSlots { ranges } => {
                let range = |(first, last): &(Slot, Slot)| {
                    if first == last { first.to_string() } else { format!("{first}–{last}") }
                };
                let slots: usize =
                    ranges.iter().map(|(first, last)| last.index() - first.index() + 1).sum();
                let list = self.list(ranges.iter().map(range).collect());
                args.extend([("slots", slots.into()), ("ranges", list.into())]);
            }
            Cause::OpenSlot { slot, stops_target, .. } => {
                args.push(("slot", slot.index().into()));
                if *stops_target {
                    return text(self.lang, "diagnosis-open-slot.stops-target", &args);
                }
            }
            Cause::Partition { is_one_way, .. } => {
                args.push(("ways", (2 - u64::from(*is_one_way)).into()))
            }
            Cause::WrongAddress { announced, .. } => {
                args.push(("address", announced.as_str().into()))
            }
            Cause::Gap { gap, detail } => return gap_note(*gap, detail.clone()).message(self.lang),
            _ => {}
        }
        text(self.lang, cause.message(), &args)
    }

    /// Formats one piece of evidence, such as `7003 suspects 7001 and 7002 (fail?).`
    pub fn evidence(&self, evidence: &Evidence) -> String {
        let as_slice = std::slice::from_ref;
        let (id, peers, value): (_, &[ContainerIx], _) = match &evidence.statement {
            Statement::Suspects(peers) => ("evidence-suspects", peers, None),
            Statement::MarksFailed(peers) => ("evidence-marks-failed", peers, None),
            Statement::HasNoAddress(peers) => ("evidence-no-address", peers, None),
            Statement::ListsAt(peer, at) => ("evidence-lists-at", as_slice(peer), Some(at.clone())),
            Statement::ListsNoReplica(master) => ("evidence-no-replica", as_slice(master), None),
            Statement::NoFailover => ("evidence-no-failover", &[], None),
            Statement::Migrating(slot) => ("evidence-migrating", &[], Some(slot.to_string())),
            Statement::Importing(slot) => ("evidence-importing", &[], Some(slot.to_string())),
            Statement::ListsSlots(count) => ("evidence-lists-slots", &[], Some(count.to_string())),
            Statement::Reports(field) => ("evidence-reports", &[], Some(field.clone())),
            Statement::StateFail => field("cluster_state", &"fail"),
            Statement::SlotsAssigned(count) => field("cluster_slots_assigned", count),
            Statement::LinkDown => field("master_link_status", &"down"),
            Statement::NeverSynced => field("master_link_down_since_seconds", &-1),
            Statement::GoodReplicas(count) => field("min_slaves_good_slaves", count),
        };
        let mut args = self.args(Some(evidence.node), peers);
        args.push(("value", value.unwrap_or_default().into()));
        text(self.lang, id, &args)
    }

    /// The sentence that says whether waiting helps, such as `Waiting does not help.`
    pub fn self_recovery(&self, recovery: SelfRecovery) -> String {
        text(self.lang, "diagnosis-waiting", &[("helps", recovery.name().into())])
    }

    /// Each cause with its evidence indented, then whether waiting helps. Empty for a healthy cluster.
    pub fn lines(&self, diagnosis: &Diagnosis) -> Vec<String> {
        let mut lines = Vec::new();
        for finding in diagnosis.findings.iter().take(MAX_LISTED) {
            lines.push(self.cause(&finding.cause));
            for line in finding.evidence.iter().map(|it| format!("  {}", self.evidence(it))) {
                if !lines.contains(&line) {
                    lines.push(line);
                }
            }
        }
        if let more @ 1.. = diagnosis.findings.len().saturating_sub(MAX_LISTED) {
            lines.push(text(self.lang, "diagnosis-more-findings", &[("count", more.into())]));
        }
        if !diagnosis.is_healthy() {
            lines.push(self.self_recovery(diagnosis.self_recovery));
        }
        lines
    }

    /// Formats node names as a list, such as `7001 and 7002`.
    pub fn names(&self, nodes: &[ContainerIx]) -> String {
        self.list(nodes.iter().map(|ix| (self.name)(*ix)).collect())
    }

    fn list(&self, items: Vec<String>) -> String {
        let (id, count, first, last) = match &items[..] {
            [] | [_] => return items.concat(),
            [first @ .., last] if items.len() <= MAX_LISTED => {
                ("story-and", items.len(), first, last.as_str())
            }
            _ => ("diagnosis-and-more", items.len() - MAX_LISTED / 2, &items[..MAX_LISTED / 2], ""),
        };
        let args =
            [("count", count.into()), ("first", first.join(", ").into()), ("last", last.into())];
        text(self.lang, id, &args)
    }

    fn args(&self, node: Option<ContainerIx>, others: &[ContainerIx]) -> Vec<(&'static str, Arg)> {
        let names = |nodes: &[ContainerIx]| match nodes {
            [] => word(self.lang, "diagnosis-former-node").into(),
            _ => self.names(nodes).into(),
        };
        vec![
            ("node", names(node.as_slice())),
            ("nodes", names(others)),
            ("count", others.len().into()),
        ]
    }
}

/// The message, peers and value for a field of `INFO` or `CLUSTER INFO`.
fn field(
    name: &str,
    value: &dyn std::fmt::Display,
) -> (&'static str, &'static [ContainerIx], Option<String>) {
    ("evidence-reports", &[], Some(format!("{name}:{value}")))
}
