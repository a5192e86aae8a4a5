//! The options of the topic as texts, under their names in the page's address, and the analyses that they describe.

use crate::seam::view::navigation::WHAT_IF_NAMES;
use crate::what_if::{
    Analysis, Cluster, Comparison, Error, FaultKind, Goal, LATENCY, NODE_TIMEOUT, RUNS_PER_SEED,
    Report, Search, WAIT, WRITE_RATE, parse_directives, parse_number,
};
use std::collections::BTreeMap;

const MAX_SEEDS: u64 = 200;
const MAX_SEARCH_RUNS: u64 = 100_000;
pub(super) const DEFAULT_SEARCH_RUNS: u64 = 500;
/// A longer text is cut, in characters.
const MAX_LENGTH: usize = 1000;
/// The value of `vary` and of `goal` that stands for the text in `directive` or `check`.
pub(super) const OTHER: &str = "other";
/// The value of `faults` while none is allowed.
pub(super) const NO_FAULTS: &str = "none";

/// The options that every tool depends on, each with the setting that it assumes.
pub(super) const ASSUMPTIONS: [(&str, &str); 4] =
    [("node-timeout", NODE_TIMEOUT), ("latency", LATENCY), ("rate", WRITE_RATE), ("wait", WAIT)];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Tool {
    Report,
    Compare,
    Search,
}

impl Tool {
    pub(super) const ALL: [Tool; 3] = [Tool::Report, Tool::Compare, Tool::Search];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Tool::Report => "report",
            Tool::Compare => "compare",
            Tool::Search => "search",
        }
    }

    /// The options that only this tool reads.
    const fn own_options(self) -> &'static [&'static str] {
        match self {
            Tool::Report => &["seeds", "pairs"],
            Tool::Compare => &["seeds", "vary", "directive", "values", "case", "pause"],
            Tool::Search => &["goal", "check", "faults", "runs"],
        }
    }
}

/// What a tool works on.
#[derive(Debug)]
pub(super) enum ToolAnalysis {
    Report(Report),
    Compare(Comparison),
    Search(Search),
}

impl ToolAnalysis {
    pub(super) fn get(&self) -> &dyn Analysis {
        match self {
            ToolAnalysis::Report(it) => it,
            ToolAnalysis::Compare(it) => it,
            ToolAnalysis::Search(it) => it,
        }
    }

    pub(super) fn get_mut(&mut self) -> &mut dyn Analysis {
        match self {
            ToolAnalysis::Report(it) => it,
            ToolAnalysis::Compare(it) => it,
            ToolAnalysis::Search(it) => it,
        }
    }
}

/// The options that are not empty.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Options(BTreeMap<&'static str, String>);

impl Options {
    pub(super) fn of_pairs(pairs: &[(String, String)]) -> Options {
        let mut options = Options::default();
        pairs.iter().for_each(|(name, value)| options.set(name, value));
        options
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn get(&self, name: &str) -> &str {
        self.0.get(name).map_or("", String::as_str)
    }

    /// Its value, or the default while it is empty.
    pub(super) fn get_or<'a>(&'a self, name: &str, default: &'a str) -> &'a str {
        Some(self.get(name).trim()).filter(|value| !value.is_empty()).unwrap_or(default)
    }

    pub(super) fn set(&mut self, name: &str, value: &str) {
        match WHAT_IF_NAMES.into_iter().find(|known| *known == name) {
            Some(name) if value.is_empty() => _ = self.0.remove(name),
            Some(name) => _ = self.0.insert(name, value.chars().take(MAX_LENGTH).collect()),
            None => {}
        }
    }

    pub(super) fn pairs(&self) -> Vec<(&'static str, String)> {
        self.0.iter().map(|(name, value)| (*name, value.clone())).collect()
    }

    pub(crate) fn tool(&self) -> Tool {
        Tool::ALL.into_iter().find(|tool| tool.name() == self.get("tool")).unwrap_or(Tool::Report)
    }

    /// Those that the open tool's results depend on.
    pub(super) fn relevant(&self) -> Options {
        let is_shared = |name: &str| {
            ["tool", "conf"].contains(&name) || ASSUMPTIONS.iter().any(|(it, _)| *it == name)
        };
        let mut relevant = self.clone();
        relevant.0.retain(|name, _| is_shared(name) || self.tool().own_options().contains(name));
        relevant
    }

    /// The setting that is compared.
    pub(super) fn setting(&self) -> &str {
        match self.get_or("vary", NODE_TIMEOUT) {
            OTHER => self.get_or("directive", DEFAULT_DIRECTIVE),
            setting => setting,
        }
    }

    /// The names of the faults that a search may use.
    pub(super) fn faults(&self) -> Vec<&str> {
        match self.get("faults") {
            // A forced failover is an operator's choice, and would often be the first hit.
            "" => FaultKind::ALL
                .into_iter()
                .filter(|kind| *kind != FaultKind::Failover)
                .map(FaultKind::name)
                .collect(),
            NO_FAULTS => Vec::new(),
            names => names.split(',').collect(),
        }
    }

    /// The cluster with the assumed settings.
    pub(super) fn assume(&self, mut cluster: Cluster) -> Result<Cluster, Error> {
        let fields =
            ASSUMPTIONS.into_iter().map(|(name, setting)| (setting, self.get(name).trim()));
        for (setting, value) in
            fields.filter(|(_, value)| !value.is_empty()).chain(parse_directives(self.get("conf")))
        {
            cluster.assume(setting, value)?;
        }
        Ok(cluster)
    }

    /// The open tool's analysis of a cluster.
    pub(super) fn analysis(&self, cluster: Cluster) -> Result<ToolAnalysis, Error> {
        let cluster = self.assume(cluster)?;
        let number = |name, default: u64, range| {
            parse_number(name, self.get_or(name, &default.to_string()), range)
        };
        let seeds = number("seeds", default_seeds(&cluster), 1..=MAX_SEEDS);
        Ok(match self.tool() {
            Tool::Report => ToolAnalysis::Report(
                Report::new(cluster, 0..seeds?, !self.get("pairs").is_empty())?.with_fix(),
            ),
            Tool::Compare => {
                let [values, case, pause] = ["values", "case", "pause"].map(|name| self.get(name));
                ToolAnalysis::Compare(Comparison::new(
                    cluster,
                    0..seeds?,
                    self.setting(),
                    values,
                    case,
                    pause,
                )?)
            }
            Tool::Search => {
                let runs = number("runs", DEFAULT_SEARCH_RUNS, RUNS_PER_SEED..=MAX_SEARCH_RUNS)?;
                let goal = match self.get_or("goal", Goal::LOST_WRITE) {
                    OTHER => self.get_or("check", DEFAULT_CHECK),
                    goal => goal,
                };
                ToolAnalysis::Search(Search::new(
                    cluster,
                    0..runs / RUNS_PER_SEED,
                    goal,
                    &self.faults().join(","),
                )?)
            }
        })
    }
}

pub(super) const DEFAULT_DIRECTIVE: &str = "cluster-replica-no-failover";
pub(super) const DEFAULT_CHECK: &str = "promotions >= 2";

/// A larger cluster has more cases, and each run takes longer.
pub(super) fn default_seeds(cluster: &Cluster) -> u64 {
    match cluster.members.len() {
        ..=12 => 20,
        13..=30 => 5,
        _ => 3,
    }
}
