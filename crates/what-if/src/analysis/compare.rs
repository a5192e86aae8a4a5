//! Compares several values of one setting by running each with the same seeds, the same fault and the same pause of a
//! master.

use super::job::{Analysis, Job, JobResult, Output, Work, total_time};
use super::settings::SERVER;
use super::settings::client::{
    CLIENT, CLIENT_OPTION, cluster_clients, is_client_setting, option_setting,
};
use super::settings::{
    LATENCY, NODE_TIMEOUT, REPLICAS, WAIT, WRITE_RATE, parse_micros, parse_number,
};
use super::trial::{self, Outcome};
use super::{Case, Cluster, Error, Fault, Scope, Tally};
use slotlab_client_tools::client::{ClientConfig, Preset};
use slotlab_common::model::Profile;

use slotlab_common::primitives::Millis;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::timeline::Recording;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

const MAX_VALUES: usize = 8;
const MAX_REPLICAS: u64 = 4;
const DEFAULT_PAUSE: &str = "4 s";

/// The cluster with one value of the setting.
#[derive(Debug)]
enum Variant {
    /// Waiting for a job that gives each master this many replicas.
    Unbuilt(usize),
    Building,
    Ready(Arc<Cluster>),
    Failed(Error),
}

/// One value and its runs.
#[derive(Debug)]
pub struct Row {
    pub(crate) value: String,
    /// Whether the cluster has this value now.
    pub is_current: bool,
    /// By seed: the outcome of the fault, and that of the pause.
    pub runs: BTreeMap<u64, [Outcome; 2]>,
    variant: Variant,
    next_seed: u64,
}

impl Row {
    /// Why this value cannot be tried.
    pub fn error(&self) -> Option<&Error> {
        if let Variant::Failed(error) = &self.variant { Some(error) } else { None }
    }

    pub(crate) fn client(&self) -> Option<&ClientConfig> {
        if let Variant::Ready(cluster) = &self.variant { cluster.client.as_ref() } else { None }
    }

    /// The runs of the fault.
    pub fn tally(&self) -> Tally {
        self.tally_of(0)
    }

    pub(crate) fn pause_tally(&self) -> Tally {
        self.tally_of(1)
    }

    /// The runs of one of the two cases: 0 is the fault, and 1 the pause.
    fn tally_of(&self, case: usize) -> Tally {
        let mut tally = Tally::default();
        self.runs.iter().for_each(|(seed, outcomes)| _ = tally.add(*seed, outcomes[case].clone()));
        tally
    }

    /// In how many runs the pause caused a failover.
    pub(crate) fn needless_failovers(&self) -> usize {
        self.runs.values().filter(|[_, paused]| 0 < paused.promotions).count()
    }
}

/// An [`Analysis`] that compares several values of one setting.
///
/// For each value and seed it makes two runs. One injects a failure and measures downtime and lost
/// writes. The other pauses a master, to see whether that causes an unnecessary failover.
#[derive(Debug)]
pub struct Comparison {
    /// The cluster before the compared setting is changed.
    pub cluster: Arc<Cluster>,
    /// The name of the compared setting, such as `cluster-node-timeout`.
    pub setting: String,
    /// The fault, and the pause of a master.
    pub cases: [Case; 2],
    /// The results, one row for each value of the setting.
    pub rows: Vec<Row>,
    pub(crate) seeds: Range<u64>,
}

impl Comparison {
    /// Prepares a comparison. The strings have the same syntax as on the command line.
    ///
    /// | Argument | Meaning | Example | If empty |
    /// |---|---|---|---|
    /// | `setting` | A name that [`Cluster::assume`] accepts, or `replicas` (per master, 0 to 4) | `"cluster-node-timeout"` | An error |
    /// | `values` | One to eight values, separated by commas | `"2000, 5000"` | The current value, and typical ones for common settings |
    /// | `case` | The [`Case::id`] of any case but a pair | `"lose:node:7001"` | The first master is isolated |
    /// | `pause` | How long a master is paused, from 1 ms to 600 s; milliseconds if there is no unit | `"500"`, `"2 s"` | 4 s |
    ///
    /// The paused master is the first one that `case` targets, or else the cluster's first master.
    ///
    /// # Errors
    /// If an argument is invalid, or the node timeout is not between 1 ms and 600 s.
    pub fn new(
        mut cluster: Cluster,
        seeds: Range<u64>,
        setting: &str,
        values: &str,
        case: &str,
        pause: &str,
    ) -> Result<Comparison, Error> {
        let setting = setting_name(&cluster, setting)?;
        cluster.keep_layout()?;
        let values = if values.trim().is_empty() {
            default_values(&cluster, &setting)
        } else {
            values.into()
        };
        let values: Vec<&str> =
            values.split(',').map(str::trim).filter(|value| !value.is_empty()).collect();
        let max = if setting == CLIENT { Preset::ALL.len() } else { MAX_VALUES };
        if !(1..=max).contains(&values.len()) {
            return Err(Error::ValueCount(max));
        }
        let rows: Vec<Row> = values
            .into_iter()
            .map(|value| row(&cluster, &setting, value, seeds.start))
            .collect::<Result<_, _>>()?;
        let assumed = cluster.client.iter().filter(|_| setting != CLIENT);
        cluster.check_client_options(
            &rows.iter().filter_map(Row::client).chain(assumed).collect::<Vec<_>>(),
        )?;
        let case = Case::find(&cluster, case)?;
        let pause = parse_micros(
            "pause",
            if pause.trim().is_empty() { DEFAULT_PAUSE } else { pause },
            1..=600_000,
        )?;
        let masters = || cluster.masters();
        let master = masters()
            .find(|it| case.nodes.contains(&it.ix))
            .or(masters().next())
            .ok_or(Error::NoCluster)?;
        let fault = Fault::Pause(Millis(pause / 1000));
        let pause_case = Case::new(fault, Scope::Node, &master.name, vec![master.ix]);
        Ok(Comparison {
            cluster: Arc::new(cluster),
            setting,
            cases: [case, pause_case],
            rows,
            seeds,
        })
    }

    /// The run of a row's fault or pause with this seed, for replay.
    pub fn recording(&self, row: usize, seed: u64, is_pause: bool) -> Option<Recording> {
        let Variant::Ready(cluster) = &self.rows.get(row)?.variant else { return None };
        Some(trial::record(cluster, &self.cases[usize::from(is_pause)], seed))
    }

    /// Whether any value has runs.
    pub fn has_runs(&self) -> bool {
        self.rows.iter().any(|row| !row.runs.is_empty())
    }

    /// Whether a client library has not recovered from the fault or the pause in any run.
    pub fn has_unrecovered_client(&self) -> bool {
        self.rows
            .iter()
            .any(|row| row.tally().has_unrecovered_client() || row.pause_tally().has_stuck_client())
    }

    /// Whether the runs simulate a client library: the cluster has one, or libraries are compared.
    pub fn has_client(&self) -> bool {
        self.cluster.client.is_some() || self.setting == CLIENT
    }

    fn seed_count(&self) -> u64 {
        self.seeds.end.saturating_sub(self.seeds.start)
    }
}

/// The canonical name of a setting. A client option takes precedence over a directive with the same name.
fn setting_name(cluster: &Cluster, text: &str) -> Result<String, Error> {
    let name = text.trim().to_ascii_lowercase();
    let has_client = cluster.client.is_some();
    if [LATENCY, WRITE_RATE, WAIT, REPLICAS, SERVER, CLIENT].contains(&&*name)
        || name == CLIENT_OPTION && has_client
    {
        return Ok(name);
    }
    match cluster.client_option(&name) {
        Ok(option) => Ok(option_setting(option)),
        Err(_) if cluster.has_directive(&name) => Ok(name),
        Err(error) if has_client || is_client_setting(&name) => Err(error),
        Err(_) => Err(Error::UnknownSetting(name)),
    }
}

/// The usual values of a setting, and the present one.
pub fn default_values(cluster: &Cluster, setting: &str) -> String {
    let current = cluster.setting(setting);
    let choices = cluster.client_option(setting).map_or(&[][..], |option| option.choices);
    let choices: Vec<String> = choices.iter().map(ToString::to_string).collect();
    let mut values: Vec<&str> = match setting {
        NODE_TIMEOUT => vec!["2000", "5000", "15000"],
        SERVER => Profile::ALL.iter().map(|profile| profile.name()).collect(),
        CLIENT => return cluster_clients().collect::<Vec<_>>().join(", "),
        REPLICAS => vec!["0", "1", "2"],
        LATENCY => vec!["0", "20", "100"],
        WAIT | "min-replicas-to-write" => vec!["0", "1"],
        _ if matches!(current.as_deref(), Some("yes" | "no")) => vec!["no", "yes"],
        _ => choices.iter().map(String::as_str).collect(),
    };
    values.extend(current.as_deref().filter(|current| !values.contains(current)));
    values.arrange_by(|value| parse_micros("", value, 0..=u64::from(u32::MAX)).ok());
    values.join(", ")
}

fn row(cluster: &Cluster, setting: &str, value: &str, first_seed: u64) -> Result<Row, Error> {
    let (value, variant) = if setting == REPLICAS {
        let count = parse_number(setting, value, 0..=MAX_REPLICAS)?;
        cluster.check_timeout()?;
        (count.to_string(), Variant::Unbuilt(count as usize))
    } else {
        let mut variant = cluster.clone();
        variant.assume(setting, value)?;
        variant.check_timeout()?;
        (
            variant.setting(setting).unwrap_or_else(|| value.into()),
            Variant::Ready(Arc::new(variant)),
        )
    };
    let is_current = cluster.setting(setting).as_ref() == Some(&value);
    Ok(Row { value, is_current, runs: BTreeMap::new(), variant, next_seed: first_seed })
}

impl Analysis for Comparison {
    fn next_job(&mut self) -> Option<Job> {
        let has_job = |row: &Row| {
            matches!(row.variant, Variant::Unbuilt(_) | Variant::Ready(_))
                && row.next_seed < self.seeds.end
        };
        let (index, row) = self
            .rows
            .iter_mut()
            .enumerate()
            .filter(|(_, row)| has_job(row))
            .min_by_key(|(_, row)| row.next_seed)?;
        match &row.variant {
            &Variant::Unbuilt(count) => {
                row.variant = Variant::Building;
                Some(Job {
                    cluster: self.cluster.clone(),
                    seed: 0,
                    index,
                    work: Work::Replicas(count),
                })
            }
            Variant::Ready(cluster) => {
                row.next_seed += 1;
                Some(Job {
                    cluster: cluster.clone(),
                    seed: row.next_seed - 1,
                    index,
                    work: Work::Cases(self.cases.to_vec()),
                })
            }
            Variant::Building | Variant::Failed(_) => None,
        }
    }

    fn accept(&mut self, output: Output) {
        let Some(row) = self.rows.get_mut(output.index).filter(|row| row.error().is_none()) else {
            return;
        };
        match output.result {
            Ok(JobResult::Outcomes(outcomes)) => row
                .runs
                .extend(<[Outcome; 2]>::try_from(outcomes).ok().map(|both| (output.seed, both))),
            Ok(JobResult::Changed(Some(changed))) => {
                row.variant = Variant::Ready(Arc::new(changed.cluster))
            }
            Ok(_) => {}
            Err(error) => (row.variant, row.runs) = (Variant::Failed(error), BTreeMap::new()),
        }
    }

    fn is_done(&self) -> bool {
        self.rows
            .iter()
            .all(|row| row.error().is_some() || row.runs.len() as u64 == self.seed_count())
    }

    /// Always `None`. [`Comparison::notes`] reports the values that could not be tried.
    fn error(&self) -> Option<&Error> {
        None
    }

    fn progress(&self) -> (u64, u64) {
        let rows = || self.rows.iter().filter(|row| row.error().is_none());
        (
            rows().map(|row| 2 * row.runs.len() as u64).sum(),
            2 * rows().count() as u64 * self.seed_count(),
        )
    }

    fn estimate(&self) -> Duration {
        let time = |row: &Row| {
            let cluster =
                if let Variant::Ready(cluster) = &row.variant { cluster } else { &self.cluster };
            // Two runs, and a copy that takes as long to start.
            total_time(cluster, 4 * self.seed_count())
        };
        self.rows.iter().map(time).sum()
    }
}
