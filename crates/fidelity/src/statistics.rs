//! Exact statistical tests of whether two samples come from the same distribution. They need no randomness.
//!
//! Each returns a p-value: the share of all ways to split the pooled values into two samples that differ at least as
//! much as the observed ones. Continuous values use the Kolmogorov-Smirnov test with ties. Outcomes and small counts
//! use Fisher's exact test for any number of categories. The Benjamini-Hochberg procedure then decides which of many
//! p-values are significant.

use std::collections::BTreeMap;

/// Differences below this are treated as rounding errors.
const EPSILON: f64 = 1e-9;

/// The p-value of the exact two-sample Kolmogorov-Smirnov test.
pub(crate) fn kolmogorov_smirnov(one: &[f64], other: &[f64]) -> f64 {
    let mut pooled: Vec<(f64, bool)> = one.iter().map(|&value| (value, true)).collect();
    pooled.extend(other.iter().map(|&value| (value, false)));
    pooled.sort_by(|a, b| a.0.total_cmp(&b.0));
    let (m, n) = (one.len(), other.len());
    // The distributions can be compared only between distinct pooled values, not within a tie.
    let ends: Vec<bool> = (0..=pooled.len())
        .map(|k| k == pooled.len() || k == 0 || pooled[k - 1].0 < pooled[k].0)
        .collect();
    let apart = |i: usize, j: usize| (i as f64 / m as f64 - j as f64 / n as f64).abs();
    let (mut i, mut seen) = (0, 0.0_f64);
    for (k, (_, is_one)) in pooled.iter().enumerate() {
        i += usize::from(*is_one);
        if ends[k + 1] {
            seen = seen.max(apart(i, k + 1 - i));
        }
    }
    // Compute the share of splits with a smaller distance, by counting lattice paths.
    let mut closer = vec![0.0; n + 1];
    for i in 0..=m {
        for j in 0..=n {
            let total = (i + j) as f64;
            let before = match (i, j) {
                (0, 0) => 1.0,
                (0, _) => closer[j - 1],
                (_, 0) => closer[0],
                _ => (closer[j] * i as f64 + closer[j - 1] * j as f64) / total,
            };
            let too_far = ends[i + j] && seen - EPSILON <= apart(i, j) && 0.0 < seen;
            closer[j] = if too_far { 0.0 } else { before };
        }
    }
    if seen == 0.0 { 1.0 } else { (1.0 - closer[n]).clamp(0.0, 1.0) }
}

/// The p-value of Fisher's exact test for two samples, each given as a count per category.
pub(crate) fn fisher_exact<K: Ord>(one: &BTreeMap<K, usize>, other: &BTreeMap<K, usize>) -> f64 {
    let mut kinds: BTreeMap<&K, (usize, usize)> = BTreeMap::new();
    one.iter().for_each(|(kind, n)| kinds.entry(kind).or_default().0 += n);
    other.iter().for_each(|(kind, n)| kinds.entry(kind).or_default().1 += n);
    let columns: Vec<(usize, usize)> = kinds.into_values().collect();
    let drawn: usize = columns.iter().map(|column| column.0).sum();
    let totals: Vec<usize> = columns.iter().map(|column| column.0 + column.1).collect();
    let logs = LogFactorials::up_to(totals.iter().sum());
    let all = logs.choose(totals.iter().sum(), drawn);
    let ways = |(n, k): (&usize, usize)| logs.choose(*n, k);
    let seen: f64 = totals.iter().zip(columns.iter().map(|c| c.0)).map(ways).sum();
    let mut rarer = 0.0;
    for_each_split(&totals, drawn, 0.0, &logs, &mut |split| {
        if split <= seen + EPSILON {
            rarer += (split - all).exp();
        }
    });
    rarer.min(1.0)
}

/// Calls `visit` for each way to draw `left` items from categories of sizes `totals`, with the logarithm of its number
/// of combinations.
fn for_each_split(
    totals: &[usize],
    left: usize,
    so_far: f64,
    logs: &LogFactorials,
    visit: &mut impl FnMut(f64),
) {
    match totals {
        [] => {}
        [last] if left <= *last => visit(so_far + logs.choose(*last, left)),
        [_] => {}
        [first, rest @ ..] => (0..=left.min(*first)).for_each(|taken| {
            for_each_split(rest, left - taken, so_far + logs.choose(*first, taken), logs, visit);
        }),
    }
}

struct LogFactorials(Vec<f64>);

impl LogFactorials {
    fn up_to(most: usize) -> LogFactorials {
        let mut sum = 0.0;
        let logs = (1..=most).map(|n| {
            sum += (n as f64).ln();
            sum
        });
        LogFactorials(std::iter::once(0.0).chain(logs).collect())
    }
    fn choose(&self, n: usize, k: usize) -> f64 {
        self.0[n] - self.0[k] - self.0[n - k]
    }
}

/// The largest p-value that is significant at the false discovery rate `mistaken` (Benjamini-Hochberg), or -1 if none
/// is.
pub(crate) fn significance_threshold(p_values: &[f64], mistaken: f64) -> f64 {
    let mut sorted = p_values.to_vec();
    sorted.sort_by(f64::total_cmp);
    let fits = |&(k, p): &(usize, &f64)| *p <= mistaken * (k + 1) as f64 / p_values.len() as f64;
    sorted.iter().enumerate().rfind(fits).map_or(-1.0, |(_, p)| *p)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn near(p: f64, expected: f64) {
        assert!((p - expected).abs() < 1e-6, "{p}, not {expected}");
    }

    #[test]
    fn three_of_three_below_three_of_three_happen_twice_in_twenty() {
        near(kolmogorov_smirnov(&[1.0, 2.0, 3.0], &[4.0, 5.0, 6.0]), 0.1);
    }

    #[test]
    fn equal_values_tell_nothing() {
        near(kolmogorov_smirnov(&[2.0, 2.0], &[2.0, 2.0, 2.0]), 1.0);
    }

    #[test]
    fn ties_are_dealt_out_too() {
        // Of ten splits, only the observed one has both fives in the first sample.
        near(kolmogorov_smirnov(&[5.0, 5.0], &[1.0, 1.0, 1.0]), 0.1);
    }

    #[test]
    fn fishers_tea_example_has_its_known_p_value() {
        let said = |milk, tea| BTreeMap::from([("milk", milk), ("tea", tea)]);
        near(fisher_exact(&said(3, 1), &said(1, 3)), 34.0 / 70.0);
        near(fisher_exact(&said(4, 0), &said(0, 4)), 2.0 / 70.0);
    }

    #[test]
    fn three_kinds_are_as_good_as_two() {
        let split = |a, b, c| BTreeMap::from([('a', a), ('b', b), ('c', c)]);
        // There are 6! / (3! 3!) = 20 splits. Eight give {1,1,1}; the other twelve are as extreme as {2,1,0}.
        near(fisher_exact(&split(2, 1, 0), &split(0, 1, 2)), 12.0 / 20.0);
    }

    #[test]
    fn one_small_p_value_of_many_is_believed_only_if_it_is_very_small() {
        near(significance_threshold(&[0.04, 0.5, 0.9, 0.3], 0.05), -1.0);
        near(significance_threshold(&[0.01, 0.5, 0.9, 0.3], 0.05), 0.01);
        near(significance_threshold(&[0.001, 0.02, 0.02, 0.9], 0.05), 0.02);
    }
}
