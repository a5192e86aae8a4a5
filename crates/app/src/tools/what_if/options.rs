//! The options of the topic as texts, under their names in the page's address, and the analyses that they describe.

use super::error::TaskError;
use crate::simulation::run::Run;
use slotlab_client_tools::client::ClientConfig;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::view::navigation::what_if_option;
use slotlab_what_if::analysis::SearchFault;
use slotlab_what_if::analysis::size::is_large_cluster;
use slotlab_what_if::analysis::{
    Analysis, CLIENT, CLIENT_OPTION, Cluster, Comparison, Goal, Host, LATENCY, NODE_TIMEOUT,
    RUNS_PER_SEED, Rehearsal, Report, Script, Search, Thresholds, WAIT, WRITE_RATE, option_setting,
    parse_directives, parse_number,
};
use std::collections::BTreeMap;

const MAX_SEEDS: u64 = 200;
const MAX_SEARCH_RUNS: u64 = 100_000;
pub(super) const DEFAULT_SEARCH_RUNS: u64 = 500;
const DEFAULT_REHEARSAL_SEEDS: u64 = 5;
/// The options whose values have several lines. Every tool depends on them.
const MULTILINE: [&str; 3] = ["conf", "host", "zone"];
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
    Rehearse,
}

impl Tool {
    pub(super) const ALL: [Tool; 4] = [Tool::Report, Tool::Compare, Tool::Search, Tool::Rehearse];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Tool::Report => "report",
            Tool::Compare => "compare",
            Tool::Search => "search",
            Tool::Rehearse => "rehearse",
        }
    }

    /// The options that only this tool reads.
    const fn own_options(self) -> &'static [&'static str] {
        match self {
            Tool::Report => &["seeds", "pairs", "also", "fix", "max-downtime", "max-lost-writes"],
            Tool::Compare => &["seeds", "vary", "directive", "values", "case", "pause"],
            Tool::Search => &["goal", "check", "faults", "runs"],
            Tool::Rehearse => {
                &["seeds", "example", "file", "no-failures", "max-downtime", "max-lost-writes"]
            }
        }
    }
}

/// The analysis of one tool.
#[derive(Debug)]
pub(super) enum ToolAnalysis {
    Report(Report),
    Compare(Comparison),
    Search(Search),
    Rehearse(Box<Rehearsal>),
}

impl ToolAnalysis {
    pub(super) fn get(&self) -> &dyn Analysis {
        match self {
            ToolAnalysis::Report(it) => it,
            ToolAnalysis::Compare(it) => it,
            ToolAnalysis::Search(it) => it,
            ToolAnalysis::Rehearse(it) => &**it,
        }
    }

    pub(super) fn get_mut(&mut self) -> &mut dyn Analysis {
        match self {
            ToolAnalysis::Report(it) => it,
            ToolAnalysis::Compare(it) => it,
            ToolAnalysis::Search(it) => it,
            ToolAnalysis::Rehearse(it) => &mut **it,
        }
    }
}

/// The options that are not empty.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Options(BTreeMap<&'static str, String>);

impl Options {
    pub(super) fn of_pairs(pairs: &[(String, String)]) -> Options {
        let mut options = Options::default();
        for (name, value) in pairs {
            match options.get(name) {
                earlier if name == CLIENT_OPTION && !earlier.is_empty() => {
                    let both = format!("{earlier},{value}");
                    options.set(name, &both);
                }
                _ => options.set(name, value),
            }
        }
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

    /// The entries of a list with commas.
    pub(super) fn list(&self, name: &str) -> Vec<&str> {
        self.get(name).split(',').map(str::trim).filter(|entry| !entry.is_empty()).collect()
    }

    /// The lines that are not blank.
    pub(super) fn lines(&self, name: &str) -> Vec<String> {
        let lines = self.get(name).trim_start_matches('\u{feff}').lines().map(str::trim);
        lines.filter(|line| !line.is_empty()).map(String::from).collect()
    }

    pub(super) fn set(&mut self, name: &str, value: &str) {
        match what_if_option(name) {
            Some(name) if value.is_empty() => _ = self.0.remove(name),
            Some(name) => _ = self.0.insert(name, value.into()),
            None => {}
        }
    }

    pub(super) fn pairs(&self) -> Vec<(&'static str, String)> {
        self.0.iter().map(|(name, value)| (*name, value.clone())).collect()
    }

    pub(crate) fn tool(&self) -> Tool {
        Tool::ALL.into_iter().find(|tool| tool.name() == self.get("tool")).unwrap_or(Tool::Report)
    }

    /// The options that the open tool's results depend on.
    pub(super) fn relevant(&self) -> Options {
        let is_shared = |name: &str| {
            ["tool", "omitted", CLIENT, CLIENT_OPTION].contains(&name)
                || MULTILINE.contains(&name)
                || ASSUMPTIONS.iter().any(|(it, _)| *it == name)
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

    /// The chosen client library with those of its options that are valid.
    pub(super) fn client(&self) -> Option<ClientConfig> {
        let mut client = ClientConfig::parse(self.0.get(CLIENT)?).ok()?;
        // Invalid options are skipped here; the analysis reports them.
        self.list(CLIENT_OPTION).into_iter().for_each(|option| _ = client.assign(option));
        Some(client)
    }

    /// Removes the options of the chosen client library, before another is chosen.
    pub(super) fn clear_client_options(&mut self) {
        let options = self.client().map_or(&[][..], |client| client.preset().options);
        if options.iter().any(|option| option_setting(option) == self.get("vary")) {
            self.set("vary", "");
            self.set("values", "");
        }
        self.set(CLIENT_OPTION, "");
    }

    /// The names of the faults that a search may use.
    pub(super) fn faults(&self) -> Vec<&str> {
        match self.get("faults") {
            "" => Search::default_faults(self.get("goal")).split(',').collect(),
            NO_FAULTS => Vec::new(),
            names => names.split(',').map(SearchFault::own_name).collect(),
        }
    }

    /// The assumed settings. A field of its own overrides a line of a pasted `redis.conf`.
    fn settings(&self) -> Vec<(String, String)> {
        let fields =
            ASSUMPTIONS.into_iter().map(|(name, setting)| (setting, self.get(name).trim()));
        let mut all = parse_directives(self.get("conf"));
        all.extend(fields.filter(|(_, value)| !value.is_empty()));
        all.extend(Some((CLIENT, self.get(CLIENT).trim())).filter(|(_, name)| !name.is_empty()));
        all.extend(self.list(CLIENT_OPTION).into_iter().map(|option| (CLIENT_OPTION, option)));
        all.into_iter().map(|(name, value)| (name.into(), value.into())).collect()
    }

    /// The run's hosts with the declared ones.
    pub(super) fn hosts(&self, run: &Run) -> Result<Vec<Host>, TaskError> {
        let (spec, hosts, zones) = (run.world().spec(), self.lines("host"), self.lines("zone"));
        let declare = |lang| Host::declare(run.hosts(), spec, &hosts, &zones, lang);
        let message = |lang| declare(lang).err().unwrap_or_default();
        declare(Lang::En).map_err(|_| TaskError::Hosts(Lang::ALL.map(message).into()))
    }

    /// The run's cluster with the declared hosts and the assumed settings.
    pub(super) fn capture(&self, run: &Run) -> Result<Cluster, TaskError> {
        Ok(Cluster::capture_with(run.world(), &self.hosts(run)?, &self.settings())?)
    }

    /// A larger cluster has more cases, and each run takes longer.
    pub(super) fn default_seeds(&self, cluster: &Cluster) -> u64 {
        match cluster.members.len() {
            _ if self.tool() == Tool::Rehearse => DEFAULT_REHEARSAL_SEEDS,
            ..=12 => 20,
            13..=30 => 5,
            _ => 3,
        }
    }

    /// The open tool's analysis of a run. Only a rehearsal reads `script` and `files`.
    pub(super) fn analysis(
        &self,
        run: &Run,
        script: &str,
        files: &Files,
    ) -> Result<ToolAnalysis, TaskError> {
        let cluster = self.capture(run)?;
        let limits = Thresholds::parse(self.get("max-downtime"), self.get("max-lost-writes"));
        let number = |name, default: u64, range| {
            parse_number(name, self.get_or(name, &default.to_string()), range)
        };
        let seeds = number("seeds", self.default_seeds(&cluster), 1..=MAX_SEEDS);
        Ok(match self.tool() {
            Tool::Report => {
                let has_fix = !is_large_cluster(&cluster) || !self.get("fix").is_empty();
                let report = Report::new(cluster, 0..seeds?, !self.get("pairs").is_empty())?
                    .with_faults(self.get("also"))?
                    .with_thresholds(limits?);
                ToolAnalysis::Report(if has_fix { report.with_fix() } else { report })
            }
            Tool::Rehearse => {
                let script = Script::new(script, files).map_err(TaskError::Script)?;
                let rehearsal =
                    Rehearsal::new(cluster, 0..seeds?, script)?.with_thresholds(limits?);
                let has_failures = self.get("no-failures").is_empty();
                ToolAnalysis::Rehearse(Box::new(if has_failures {
                    rehearsal
                } else {
                    rehearsal.without_failures()
                }))
            }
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
