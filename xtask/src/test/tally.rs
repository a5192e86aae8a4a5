//! Parses the test counts and durations that test programs print.

use std::iter::Sum;

/// The start of the last line of Rust's test harness.
const HARNESS_RESULT: &str = "test result: ";
/// How much of a failed test's panic is repeated at the end of the run.
const PANIC_LINES: usize = 4;
const PANIC_COLUMNS: usize = 200;

/// The results of one or more test programs.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Tally {
    /// Tests that passed. Lints, builds and recorded cases are not tests.
    pub(super) passed: usize,
    /// Everything that failed: tests, lints, builds and recorded cases.
    pub(super) failed: usize,
    /// The name of each Rust test that failed, followed by the first lines of its panic.
    pub(super) failed_tests: Vec<String>,
    /// For each skipped test, what is missing and how to get it.
    pub(super) skipped: Vec<String>,
    /// Tests that do not apply to the chosen server version.
    pub(super) inapplicable: usize,
    /// Tests that the default tier left out because they are slow.
    pub(super) slow: usize,
    /// Whether a program ended without its counts.
    pub(super) is_incomplete: bool,
    pub(super) cases: RecordedCases,
    /// The seconds that each test took, and its name.
    pub(super) durations: Vec<(f64, String)>,
}

/// How the recordings of real servers compare with the engine.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct RecordedCases {
    pub(super) matching: usize,
    pub(super) known_differences: usize,
    pub(super) wrong: usize,
}

impl Tally {
    /// A lint or a build.
    pub(super) fn of_check(succeeded: bool) -> Tally {
        Tally { failed: (!succeeded).into(), ..Tally::default() }
    }

    /// Reads a test program's output. A skipped test has a line `SKIPPED name: reason`. A program that ended badly
    /// without a failed test did not compile or died, and counts as one failure.
    pub(super) fn of_program(succeeded: bool, output: &str) -> Tally {
        let counts = own_lines(output).filter_map(|it| test_counts(it).or_else(|| case_counts(it)));
        let mut tally: Tally = counts.sum();
        let skips = output.lines().filter_map(|it| it.strip_prefix("SKIPPED ")?.split_once(": "));
        tally.skipped = skips.map(|(_, reason)| reason.to_owned()).collect();
        tally.failed_tests =
            own_lines(output).filter_map(|line| failed_test(line, output)).collect();
        tally.durations = output.lines().filter_map(duration).collect();
        if !succeeded && tally.failed == 0 {
            (tally.failed, tally.is_incomplete) = (1, true);
        }
        tally
    }

    /// Like `of_program`, for Rust's test harness. That counts a test which returns early as passed, so skipped tests
    /// are subtracted.
    pub(super) fn of_cargo(succeeded: bool, output: &str) -> Tally {
        let mut tally = Tally::of_program(succeeded, output);
        let inapplicable = output.lines().filter(|line| line.starts_with("INAPPLICABLE ")).count();
        let passed = tally.passed.saturating_sub(tally.skipped.len() + inapplicable);
        for line in output.lines().filter(|line| line.starts_with(HARNESS_RESULT)) {
            let [passed, failed, ignored, filtered] =
                [" passed", " failed", " ignored", " filtered"]
                    .map(|word| number_before(line, word).unwrap_or(0));
            tally.skipped.extend(vec!["marked as ignored".to_owned(); ignored]);
            if passed + failed + ignored == 0 && 0 < filtered {
                tally.skipped.push("a filter matches no test".into());
            }
        }
        Tally { passed, inapplicable, ..tally }
    }
}

impl Sum for Tally {
    fn sum<I: Iterator<Item = Tally>>(tallies: I) -> Tally {
        tallies.fold(Tally::default(), |mut sum, next| {
            sum.passed += next.passed;
            sum.failed += next.failed;
            sum.failed_tests.extend(next.failed_tests);
            sum.skipped.extend(next.skipped);
            sum.inapplicable += next.inapplicable;
            sum.is_incomplete |= next.is_incomplete;
            sum.slow += next.slow;
            sum.cases.matching += next.cases.matching;
            sum.cases.known_differences += next.cases.known_differences;
            sum.cases.wrong += next.cases.wrong;
            sum.durations.extend(next.durations);
            sum
        })
    }
}

/// Leaves out the captured output of failed Rust tests, which may have counts of its own.
fn own_lines(output: &str) -> impl Iterator<Item = &str> {
    let mut is_captured = false;
    output.lines().filter(move |line| {
        is_captured = *line == "failures:" || is_captured && !line.starts_with(HARNESS_RESULT);
        !is_captured
    })
}

/// Reads `test result: ok. 5 passed; 0 failed; ...`, `# 5 passed, 0 failed` and `transcripts: 5 passed, 0 failed`.
fn test_counts(line: &str) -> Option<Tally> {
    let prefixes = [HARNESS_RESULT, "# ", "transcripts: "];
    let counts = prefixes.iter().find_map(|prefix| line.strip_prefix(prefix))?;
    let (passed, failed) = (number_before(counts, " passed")?, number_before(counts, " failed")?);
    Some(Tally { passed, failed, ..Tally::default() })
}

/// Reads `recorded cases: 5 match, 1 differ as listed, 0 wrong`.
fn case_counts(line: &str) -> Option<Tally> {
    let counts = line.strip_prefix("recorded cases: ")?;
    let cases = RecordedCases {
        matching: number_before(counts, " match")?,
        known_differences: number_before(counts, " differ")?,
        wrong: number_before(counts, " wrong")?,
    };
    Some(Tally { failed: cases.wrong, cases, ..Tally::default() })
}

/// Reads `test name ... FAILED` of Rust's test harness, and finds that test's panic in `output`.
fn failed_test(line: &str, output: &str) -> Option<String> {
    let (name, _) = line.strip_prefix("test ")?.split_once(" ... FAILED")?;
    let start = format!("thread '{name}' ");
    let panic = output.lines().skip_while(|it| !it.starts_with(&start));
    let shown = panic.take_while(|it| !it.is_empty()).take(PANIC_LINES);
    Some(shown.fold(name.to_owned(), |text, line| format!("{text}\n  {line:.PANIC_COLUMNS$}")))
}

/// Reads `TIME 1.5 name`, and `test name ... ok <1.500s>` of Rust's test harness.
fn duration(line: &str) -> Option<(f64, String)> {
    let (seconds, name) = match line.strip_prefix("TIME ") {
        Some(rest) => rest.split_once(' ')?,
        None => {
            let (name, result) = line.strip_prefix("test ")?.split_once(" ... ")?;
            (result.strip_suffix("s>")?.split_once('<')?.1, name)
        }
    };
    Some((seconds.parse().ok()?, name.to_owned()))
}

fn number_before(line: &str, word: &str) -> Option<usize> {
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
            transcripts: 20 passed, 0 failed\narticle.md: 7 passed, 2 failed\n";
        let tally = Tally::of_program(false, output);
        assert_eq!((tally.passed, tally.failed), (27, 3));
    }

    #[test]
    fn a_program_that_died_is_a_failure() {
        let tally = Tally::of_program(false, "error[E0308]");
        assert!(tally.failed == 1 && tally.is_incomplete);
    }

    #[test]
    fn counts_that_a_failed_test_prints_are_not_added() {
        let output = "failures:\n# 7 passed, 2 failed\ntest result: FAILED. 1 passed; 1 failed\n";
        let tally = Tally::of_cargo(false, output);
        assert_eq!((tally.passed, tally.failed), (1, 1));
    }

    #[test]
    fn ignored_tests_and_an_empty_selection_are_skipped() {
        let output = "test result: ok. 1 passed; 0 failed; 2 ignored; 0 filtered out\n\
            test result: ok. 0 passed; 0 failed; 0 ignored; 9 filtered out\n";
        let tally = Tally::of_cargo(true, output);
        assert_eq!((tally.passed, tally.skipped.len()), (1, 3));
    }
}
