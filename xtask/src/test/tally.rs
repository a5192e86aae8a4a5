//! Counts of passed, failed and skipped tests.

use std::collections::BTreeMap;
use std::fmt;
use std::iter::Sum;

/// The results of tests or checks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Tally {
    pub(super) passed: usize,
    pub(super) failed: usize,
    /// For each skipped test, what is missing and how to get it.
    skipped: Vec<String>,
}

impl Tally {
    /// One check.
    pub(super) fn of_check(passed: bool) -> Tally {
        Tally { passed: passed.into(), failed: (!passed).into(), skipped: Vec::new() }
    }

    /// Reads a test program's output. A skipped test has a line `SKIPPED name: reason`. A program that ended badly
    /// without a failed test did not compile or died, and counts as one failure.
    pub(super) fn of_program(succeeded: bool, output: &str) -> Tally {
        let mut tally: Tally = output.lines().filter_map(of_line).sum();
        let skips = output.lines().filter_map(|it| it.strip_prefix("SKIPPED ")?.split_once(": "));
        tally.skipped = skips.map(|(_, reason)| reason.to_owned()).collect();
        if !succeeded && tally.failed == 0 {
            tally.failed = 1;
        }
        tally
    }

    /// The same for Rust's test harness, which counts a test that returns early as passed.
    pub(super) fn of_cargo(succeeded: bool, output: &str) -> Tally {
        let tally = Tally::of_program(succeeded, output);
        Tally { passed: tally.passed.saturating_sub(tally.skipped.len()), ..tally }
    }

    /// How many tests were skipped for each reason.
    pub(super) fn skip_reasons(&self) -> BTreeMap<&str, usize> {
        let mut counts = BTreeMap::new();
        self.skipped.iter().for_each(|reason| *counts.entry(reason.as_str()).or_default() += 1);
        counts
    }

    /// Counts every skipped test as failed.
    pub(super) fn fail_skipped(&mut self) {
        self.failed += std::mem::take(&mut self.skipped).len();
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} passed, {} failed", self.passed, self.failed)?;
        match self.skipped.len() {
            0 => Ok(()),
            skipped => write!(out, ", {skipped} skipped"),
        }
    }
}

impl Sum for Tally {
    fn sum<I: Iterator<Item = Tally>>(tallies: I) -> Tally {
        tallies.fold(Tally::default(), |sum, next| Tally {
            passed: sum.passed + next.passed,
            failed: sum.failed + next.failed,
            skipped: [sum.skipped, next.skipped].concat(),
        })
    }
}

/// Reads `test result: ok. 5 passed; 0 failed; ...`, `# 5 passed, 0 failed` and `transcripts: 5 passed,
/// 0 failed`: a name, then the counts.
fn of_line(line: &str) -> Option<Tally> {
    let (_, result) = line.split_once(": ").or_else(|| line.split_once("# "))?;
    Some(Tally {
        passed: before(result, " passed")?,
        failed: before(result, " failed")?,
        skipped: Vec::new(),
    })
}

fn before(line: &str, word: &str) -> Option<usize> {
    let (left, _) = line.split_once(word)?;
    left.rsplit(' ').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::Tally;

    #[test]
    fn the_results_of_all_test_binaries_are_added() {
        let output = "running 2 tests\ntest a ... ok\n\
            test result: ok. 2 passed; 0 failed; 0 ignored; 0 measured; 0 filtered out\n\
            test result: FAILED. 1 passed; 3 failed; 0 ignored\n# 4 passed, 0 failed\n\
            transcripts: 20 passed, 0 failed\n";
        assert_eq!(Tally::of_program(false, output).to_string(), "27 passed, 3 failed");
    }

    #[test]
    fn a_program_that_died_is_a_failure() {
        assert_eq!(Tally::of_program(false, "error[E0308]"), Tally::of_check(false));
    }

    #[test]
    fn a_skipped_test_is_not_a_passed_one_and_fails_in_ci() {
        let output = "SKIPPED live::a: no Redis; run: brew install redis\n\
            SKIPPED b: no Redis; run: brew install redis\n\
            test result: ok. 3 passed; 0 failed; 0 ignored\n";
        let mut tally = Tally::of_cargo(true, output);
        assert_eq!(tally.to_string(), "1 passed, 0 failed, 2 skipped");
        assert_eq!(tally.skip_reasons(), [("no Redis; run: brew install redis", 2)].into());
        tally.fail_skipped();
        assert_eq!(tally.to_string(), "1 passed, 2 failed");
    }
}
