//! Builds the tables of a report or a rehearsal. Cases with equal results share a row, and the worst come first.

use super::case::{causes, explanation, reason, roles, tally_verdict};
use super::{case_title, downtime, list, scope, target_name};
use crate::analysis::application::ClientCause;
use crate::analysis::cause::Cause;
use crate::analysis::{Case, Cluster, Placement, Scope, Tally, Thresholds, Verdict};
use slotlab_common::i18n::{Lang, word};
use slotlab_common::primitives::order::Arrange;
use std::cmp::Reverse;

/// The maximum number of targets that a passing row names.
const MAX_TARGETS: usize = 3;

/// A group of the results of a report or a rehearsal under one heading, with localized text.
pub struct Table {
    /// The heading, which names the kind of failure or the moment in a rehearsed script.
    pub title: String,
    /// One for each case, or for each group of cases with the same result.
    pub rows: Vec<Row>,
}

/// One case, or several with the same result.
pub struct Row {
    /// The index of its worst case, for the `recording` of its analysis.
    pub index: usize,
    /// The localized noun for what fails, such as a host or a zone.
    pub scope: String,
    /// The roles of the affected nodes, as localized text.
    pub roles: String,
    /// The names of the nodes, hosts or zones whose cases the row covers.
    pub targets: Vec<String>,
    /// The runs of all those cases, added up.
    pub tally: Tally,
    /// Whether it stays down, loses data, exceeds a limit or leaves the client stuck.
    pub fails: bool,
    /// The result in a few localized words.
    pub verdict: String,
    /// The cause of the result and any exceeded limit, in a few words; may be empty.
    pub reason: String,
    /// How long slots were not served, as localized text.
    pub downtime: String,
    /// A longer account of the result, in full sentences.
    pub explanation: String,
    /// The title of its worst case.
    case: String,
    /// Whether the row is redundant: its targets are guessed hosts with one node each, and those nodes have a row with
    /// the same result.
    pub(super) repeats_nodes: bool,
}

/// A case with its index and its runs.
pub(super) type Entry<'a> = (usize, &'a Case, &'a Tally);

/// The context that is needed to build rows.
#[derive(Clone, Copy)]
pub(super) struct RowBuilder<'a> {
    pub(super) lang: Lang,
    pub(super) cluster: &'a Cluster,
    pub(super) thresholds: Thresholds,
}

impl RowBuilder<'_> {
    /// A row for each set of entries that have the same kind of fault, the same causes and the same `key`.
    pub(super) fn rows(
        self,
        entries: &[Entry<'_>],
        key: &dyn Fn(&Entry<'_>) -> String,
    ) -> Vec<Row> {
        let mut groups: Vec<(_, Vec<Entry<'_>>)> = Vec::new();
        for entry @ (_, case, tally) in entries {
            let key = (case.fault, case.scope, self.result(tally), key(entry));
            match groups.iter_mut().rfind(|(known, _)| *known == key) {
                Some((_, group)) => group.push(*entry),
                None => groups.push((key, vec![*entry])),
            }
        }
        let row = |(_, group): &(_, Vec<Entry<'_>>)| Row {
            repeats_nodes: group.iter().all(|entry| self.repeats_node(entry, entries)),
            ..self.of_group(group)
        };
        let mut rows: Vec<Row> = groups.iter().map(row).collect();
        rows.arrange_by(|row| Reverse(row.severity()));
        rows
    }

    /// The parts of a result that must be equal for cases to share a row.
    fn result(self, tally: &Tally) -> (Vec<&'static str>, bool, Option<ClientCause>, bool) {
        let causes: Vec<_> = causes(tally).iter().map(Cause::name).collect();
        let stays_up = tally.verdict() == Verdict::StaysUp;
        (causes, stays_up, tally.client_cause(), self.thresholds.is_exceeded(tally))
    }

    fn repeats_node(self, (_, host_case, host_tally): &Entry<'_>, entries: &[Entry<'_>]) -> bool {
        let mut guessed = self.cluster.hosts.iter().filter(|it| it.placement != Placement::Known);
        let result = |it: &Tally| (self.result(it), it.slow_client_downtime().is_some());
        let is_same = |(_, case, tally): &Entry<'_>| {
            (case.scope, case.fault, &case.nodes)
                == (Scope::Node, host_case.fault, &host_case.nodes)
                && result(tally) == result(host_tally)
        };
        host_case.scope == Scope::Host
            && guessed.any(|it| it.name == host_case.target)
            && entries.iter().any(is_same)
    }

    fn of_group(self, group: &[Entry<'_>]) -> Row {
        let (mut sum, mut worst, mut targets) = (Tally::default(), group[0], Vec::new());
        for entry @ (_, case, tally) in group {
            worst = if sum.merge(tally) { *entry } else { worst };
            if !targets.contains(&case.target) {
                targets.push(target_name(self.lang, case));
            }
        }
        let (index, case, _) = worst;
        Row {
            index,
            scope: scope(self.lang, case.scope),
            roles: roles(self.lang, self.cluster, case),
            targets,
            explanation: explanation(self.lang, self.cluster, case, &sum),
            case: case_title(self.lang, case),
            ..self.of_tally(sum)
        }
    }

    /// A row without a case.
    pub(super) fn of_tally(self, tally: Tally) -> Row {
        let RowBuilder { lang, cluster, thresholds } = self;
        let is_over = !tally.is_fatal() && thresholds.is_exceeded(&tally);
        let limit = if is_over { word(lang, "what-if-over-limit") } else { String::new() };
        Row {
            index: 0,
            scope: String::new(),
            roles: String::new(),
            targets: Vec::new(),
            fails: tally.is_fatal() || is_over || tally.has_unrecovered_client(),
            verdict: tally_verdict(lang, &tally),
            reason: joined(&[&reason(lang, cluster, &tally), &limit], ", "),
            downtime: downtime(lang, &tally),
            explanation: String::new(),
            case: String::new(),
            repeats_nodes: false,
            tally,
        }
    }
}

impl Row {
    /// The sort key: loses data, stays down, fails, has downtime, has runs.
    pub(super) fn severity(&self) -> [bool; 5] {
        let tally = &self.tally;
        let has_downtime = tally.count(Verdict::StaysUp) < tally.runs();
        [tally.can_lose_data(), tally.can_stay_down(), self.fails, has_downtime, 0 < tally.runs()]
    }

    /// Its targets; all of them if it fails.
    pub(crate) fn target_list(&self, lang: Lang) -> String {
        list(lang, &self.targets, if self.fails { usize::MAX } else { MAX_TARGETS })
    }
}

/// Joins the parts that are not empty.
pub(super) fn joined(parts: &[&str], separator: &str) -> String {
    parts.iter().copied().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(separator)
}

/// Why the fatal rows are fatal. A row without a new cause is left out.
pub(super) fn causes_text(tables: &[Table]) -> Vec<String> {
    let (mut explained, mut sentences) = (Vec::new(), Vec::new());
    let rows = tables.iter().flat_map(|table| &table.rows);
    for row in rows.filter(|row| row.tally.is_fatal() && !row.repeats_nodes) {
        let kinds = causes(&row.tally).iter().map(std::mem::discriminant);
        if kinds.clone().any(|kind| !explained.contains(&kind)) {
            sentences.push(joined(&[&row.case, &row.explanation], ": "));
            explained.extend(kinds);
        }
    }
    sentences
}
