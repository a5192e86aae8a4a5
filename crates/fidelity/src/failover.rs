//! Simulates a failure experiment with many seeds, and compares its timings, counts and outcomes with the recorded
//! runs.

use super::experiments::{self, Outcome};
use super::measures::{COUNTS, TIMES};
use super::numbers::{Sample, format_p};
use super::recorded;
use super::statistics;
use serde_json::Value;
use std::collections::BTreeMap;

/// Times within this many milliseconds count as equal, given the resolution of the logs and the network.
pub(crate) const CLOSE_MS: f64 = 5.0;
/// A count with more values than this is compared like a time.
const MAX_DISTINCT_VALUES: usize = 8;

/// How close the simulated median of a quantity is to the real one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Closeness {
    /// Within 10%.
    WithinTenPercent,
    /// A time that differs by more than 10%, but by at most 5 ms.
    WithinFiveMs,
    /// Further away.
    Far,
    /// An outcome, or a quantity that only one side has.
    NoMedian,
}

impl Closeness {
    /// The text in the report's "Within 10%" column.
    pub(crate) fn label(self) -> &'static str {
        match self {
            Closeness::WithinTenPercent => "yes",
            Closeness::WithinFiveMs => "5 ms",
            Closeness::Far => "no",
            Closeness::NoMedian => "-",
        }
    }
}

/// The comparison of one quantity or outcome between real and simulated runs.
pub(crate) struct Row {
    /// Its name in the recordings.
    pub(crate) quantity: &'static str,
    /// The recorded values, formatted for the report.
    pub(crate) real: String,
    /// The simulated values, formatted for the report.
    pub(crate) simulated: String,
    /// Our median divided by the real one.
    pub(crate) ratio: Option<f64>,
    /// How near the medians are.
    pub(crate) closeness: Closeness,
    /// Whether the ranges overlap or, for an outcome, whether any value occurs on both sides.
    pub(crate) overlap: bool,
    /// The p-value for the hypothesis that both samples have the same distribution.
    pub(crate) p_value: f64,
}

/// An experiment played with many seeds.
pub(crate) struct Comparison {
    /// What was compared.
    pub(crate) rows: Vec<Row>,
    /// How the runs ended.
    pub(crate) outcomes: BTreeMap<Outcome, usize>,
}

/// Simulates one experiment with many seeds, which no other experiment uses.
pub(crate) fn compare(experiment: &Value, runs: &Value, script: &str, seeds: u64) -> Comparison {
    let name = experiment["experiment"].as_str().unwrap_or_default();
    let number: u64 = name[1..3].parse().expect("experiments are numbered");
    let mut samples: BTreeMap<&str, Sample> = BTreeMap::new();
    let mut outcomes: BTreeMap<Outcome, usize> = BTreeMap::new();
    for seed in 0..seeds {
        let (outcome, measures) = experiments::play(experiment, script, number * 1000 + seed);
        *outcomes.entry(outcome).or_default() += 1;
        for (quantity, value) in measures {
            samples.entry(quantity).or_default().add(value);
        }
    }
    let runs = &runs[name];
    let all = [runs["runs"].as_u64().unwrap_or(0) as usize, seeds as usize];
    let nothing = Sample::default();
    let row = |quantity: &'static str| {
        let mut real = recorded::sample(runs, quantity);
        let mut ours = samples.get(quantity).unwrap_or(&nothing).clone();
        if COUNTS.contains(&quantity) && quantity != "epoch_new_master" {
            real.0.resize(all[0], 0.0);
            ours.0.resize(all[1], 0.0);
        }
        row(quantity, &real, &ours, all)
    };
    let of_outcome = [
        outcome("winner", experiment, &outcomes, |outcome| &outcome.winner),
        outcome("keys_of_A_at_end", experiment, &outcomes, |outcome| &outcome.key),
    ];
    let rows = TIMES.into_iter().chain(COUNTS).filter_map(row);
    let rows = of_outcome.into_iter().flatten().chain(rows).collect();
    Comparison { rows, outcomes }
}

/// Compares one quantity; `None` if neither side has it. `all` holds the number of real and simulated runs.
pub(crate) fn row(
    quantity: &'static str,
    real: &Sample,
    ours: &Sample,
    all: [usize; 2],
) -> Option<Row> {
    let [real_spread, our_spread] = [real.spread(), ours.spread()];
    let is_time = TIMES.contains(&quantity);
    if [real_spread, our_spread].iter().flatten().all(|spread| !is_time && spread.max == 0.0) {
        return None;
    }
    let say = |sample: &Sample, all: usize| match sample.spread() {
        None => "never".to_owned(),
        Some(_) if !is_time && value_counts(sample).len() <= MAX_DISTINCT_VALUES => {
            format_counts(&value_counts(sample))
        }
        Some(spread) if sample.len() == all => spread.to_string(),
        Some(spread) => format!("{spread} (in {})", sample.len()),
    };
    let (near, overlap, ratio) = match (real_spread, our_spread) {
        (Some(real), Some(ours)) => {
            let slack = if is_time { CLOSE_MS } else { 0.0 };
            let apart = (ours.median - real.median).abs();
            let near = match apart {
                apart if apart <= real.median.abs() * 0.1 => Closeness::WithinTenPercent,
                apart if apart <= slack => Closeness::WithinFiveMs,
                _ => Closeness::Far,
            };
            let overlap = real.min <= ours.max && ours.min <= real.max;
            let ratio = (real.median != 0.0).then(|| ours.median / real.median);
            (near, overlap, ratio)
        }
        // An event that occurs in only some runs may be absent from a small sample.
        _ => (Closeness::NoMedian, real.len() < all[0] && ours.len() < all[1], None),
    };
    let p = p_value(real, ours, all, is_time);
    let (real, ours) = (say(real, all[0]), say(ours, all[1]));
    Some(Row { quantity, real, simulated: ours, ratio, closeness: near, overlap, p_value: p })
}

/// The p-value for a quantity. If some runs lack it, its frequency is tested too, and the smaller p-value is doubled.
fn p_value(real: &Sample, ours: &Sample, all: [usize; 2], is_time: bool) -> f64 {
    let had = |sample: &Sample, all: usize| {
        BTreeMap::from([(true, sample.len()), (false, all - sample.len())])
    };
    let values = match (real.len(), ours.len()) {
        (0, _) | (_, 0) => 1.0,
        _ if is_time => statistics::kolmogorov_smirnov(&real.0, &ours.0),
        _ => same_counts(real, ours),
    };
    if [real.len(), ours.len()] == all {
        return values;
    }
    let occurs = statistics::fisher_exact(&had(real, all[0]), &had(ours, all[1]));
    (2.0 * values.min(occurs)).min(1.0)
}

fn same_counts(real: &Sample, ours: &Sample) -> f64 {
    let (real_kinds, our_kinds) = (value_counts(real), value_counts(ours));
    if our_kinds.len() <= MAX_DISTINCT_VALUES {
        statistics::fisher_exact(&real_kinds, &our_kinds)
    } else {
        statistics::kolmogorov_smirnov(&real.0, &ours.0)
    }
}

/// The number of runs with each value.
fn value_counts(sample: &Sample) -> BTreeMap<i64, usize> {
    let mut kinds: BTreeMap<i64, usize> = BTreeMap::new();
    sample.0.iter().for_each(|value| *kinds.entry(*value as i64).or_default() += 1);
    kinds
}

fn format_counts<K: std::fmt::Display>(kinds: &BTreeMap<K, usize>) -> String {
    let kinds: Vec<String> = kinds.iter().map(|(kind, n)| format!("{kind} x{n}")).collect();
    kinds.join(", ")
}

/// Compares the outcome `what`; `None` if it was not recorded.
fn outcome(
    what: &'static str,
    experiment: &Value,
    outcomes: &BTreeMap<Outcome, usize>,
    pick: fn(&Outcome) -> &String,
) -> Option<Row> {
    let real = experiments::recorded_outcomes(experiment, what);
    let mut simulated: BTreeMap<String, usize> = BTreeMap::new();
    outcomes
        .iter()
        .for_each(|(outcome, n)| *simulated.entry(pick(outcome).clone()).or_default() += n);
    if real.is_empty() {
        return None;
    }
    let p_value = statistics::fisher_exact(&real, &simulated);
    let overlap = real.keys().any(|kind| simulated.contains_key(kind));
    let (real, simulated) = (format_counts(&real), format_counts(&simulated));
    Some(Row {
        quantity: what,
        real,
        simulated,
        ratio: None,
        closeness: Closeness::NoMedian,
        overlap,
        p_value,
    })
}

impl Row {
    /// Formats the row for a Markdown table. A p-value at or below `believed` is significant and shown in bold.
    pub(crate) fn cells(&self, believed: f64) -> String {
        let ratio = self.ratio.map_or("-".to_owned(), |ratio| format!("{ratio:.2}"));
        let overlap = if self.overlap { "yes" } else { "**no**" };
        let p = if self.p_value <= believed {
            format!("**{}**", format_p(self.p_value))
        } else {
            format_p(self.p_value)
        };
        let Row { quantity, real, simulated, closeness, .. } = self;
        format!(
            "| {quantity} | {real} | {simulated} | {ratio} | {} | {overlap} | {p} |",
            closeness.label()
        )
    }
}
