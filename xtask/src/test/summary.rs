//! The report at the end of a test run.

use std::collections::BTreeMap;
use std::time::Duration;

use super::slow;
use super::tally::{RecordedCases, Tally};
use super::tier::Tier;

const SLOWEST_SHOWN: usize = 20;

/// The result of one part.
pub(super) struct Outcome {
    pub(super) part: &'static str,
    pub(super) tally: Tally,
    pub(super) elapsed: Duration,
    pub(super) cpu: Duration,
}

/// The report, and whether the run has passed. In CI a skipped test counts as failed.
pub(super) fn of(outcomes: &[Outcome], tier: Tier, is_ci: bool) -> (String, bool) {
    let total: Tally = outcomes.iter().map(|outcome| outcome.tally.clone()).sum();
    let failed = total.failed + if is_ci { total.skipped.len() } else { 0 };
    let mut lines = [slowest_tests(outcomes), parts(outcomes)].concat();
    lines.extend(recorded_cases(total.cases));
    lines.extend(total.failed_tests.iter().map(|name| format!("Failed: {name}")));
    lines.extend(skipped_tests(&total));
    if tier == Tier::Quick {
        lines.push(format!(
            "Left out: {} slow session tests ({}), the unit, engine and command-line tests, the API check,\n\
             lints, real servers, wasm and browsers. `cargo xtask test --all` runs them.",
            total.slow,
            slow::FILE
        ));
    }
    lines.push(format!("{} passed, {failed} failed", total.passed));
    (lines.join("\n"), failed == 0)
}

fn slowest_tests(outcomes: &[Outcome]) -> Vec<String> {
    let mut tests = Vec::new();
    for Outcome { part, tally, .. } in outcomes {
        tests.extend(tally.durations.iter().map(|(seconds, name)| (*seconds, part, name)));
    }
    if tests.is_empty() {
        return Vec::new();
    }
    tests.sort_by(|a, b| b.0.total_cmp(&a.0));
    let mut lines = vec!["Slowest tests, by elapsed time:".to_owned()];
    for (seconds, part, name) in tests.into_iter().take(SLOWEST_SHOWN) {
        lines.push(format!("{seconds:7.1} s  {part}: {name}"));
    }
    lines.push(String::new());
    lines
}

fn parts(outcomes: &[Outcome]) -> Vec<String> {
    let mut lines = vec![format!("{:12}{:>7}{:>11}  Result", "Part", "CPU s", "Elapsed s")];
    for Outcome { part, tally, elapsed, cpu } in outcomes {
        let (cpu, elapsed) = (cpu.as_secs_f64(), elapsed.as_secs_f64());
        lines.push(format!("{part:12}{cpu:7.0}{elapsed:11.0}  {}", result(tally)));
    }
    let cpu: Duration = outcomes.iter().map(|outcome| outcome.cpu).sum();
    lines.push(format!("{:12}{:7.0}\n", "Total", cpu.as_secs_f64()));
    if !cfg!(target_os = "linux") && outcomes.iter().any(|outcome| outcome.part == "page") {
        lines.push("On this system, the CPU times omit the browsers.\n".to_owned());
    }
    lines
}

fn result(tally: &Tally) -> String {
    let counts = [
        (tally.passed, "passed"),
        (tally.failed, "failed"),
        (tally.skipped.len(), "skipped"),
        (tally.inapplicable, "for another server version"),
    ];
    let counts = counts.iter().filter(|(count, _)| 0 < *count);
    let mut texts = Vec::from_iter(counts.map(|(count, word)| format!("{count} {word}")));
    texts.extend(tally.is_incomplete.then(|| "a program ended without its counts".into()));
    if texts.is_empty() { "ok".into() } else { texts.join(", ") }
}

fn recorded_cases(cases: RecordedCases) -> Option<String> {
    let RecordedCases { matching, known_differences, wrong } = cases;
    let all = matching + known_differences + wrong;
    (0 < all).then(|| {
        format!(
            "Recorded cases: {matching} of {all} match, {known_differences} are known differences, \
             {wrong} are wrong."
        )
    })
}

fn skipped_tests(total: &Tally) -> Vec<String> {
    let mut counts = BTreeMap::<&str, usize>::new();
    total.skipped.iter().for_each(|reason| *counts.entry(reason).or_default() += 1);
    counts.iter().map(|(reason, count)| format!("{count} skipped: {reason}")).collect()
}

#[cfg(test)]
mod tests {
    use super::{Duration, Outcome, Tally, Tier};

    fn summary(output: &str, tier: Tier, is_ci: bool) -> (String, bool) {
        let (elapsed, cpu) = (Duration::from_secs(5), Duration::from_secs(9));
        let tally = Tally { slow: 4, ..Tally::of_cargo(true, output) };
        super::of(&[Outcome { part: "native", tally, elapsed, cpu }], tier, is_ci)
    }

    #[test]
    fn recorded_cases_are_counted_apart_from_tests() {
        let output = "test a ... ok <0.310s>\nTIME 2.0 b: c\n# 2 passed, 0 failed\n\
            recorded cases: 90 match, 9 differ as listed, 1 wrong\n";
        let expected = "Slowest tests, by elapsed time:
    2.0 s  native: b: c
    0.3 s  native: a

Part          CPU s  Elapsed s  Result
native            9          5  2 passed, 1 failed
Total             9

Recorded cases: 90 of 100 match, 9 are known differences, 1 are wrong.
2 passed, 1 failed";
        assert_eq!(summary(output, Tier::All, false), (expected.into(), false));
    }

    #[test]
    fn failed_tests_are_named_with_their_panics() {
        let output = "test a::b ... FAILED <0.310s>\ntest c ... ok\nfailures:\ntest printed ... FAILED\n\
            thread 'a::b' (7) panicked at a.rs:1:2:\nit is wrong\n\nfailures:\n\
            test result: FAILED. 1 passed; 1 failed\n";
        let (text, _) = summary(output, Tier::All, true);
        let end = "\n\nFailed: a::b\n  thread 'a::b' (7) panicked at a.rs:1:2:\n  it is wrong\n\
            1 passed, 1 failed";
        assert!(text.ends_with(end), "{text}");
    }

    #[test]
    fn the_default_tier_names_what_it_left_out() {
        let (text, _) = summary("# 2 passed, 0 failed", Tier::Quick, false);
        assert!(
            text.contains("Left out: 4 slow") && text.ends_with("\n2 passed, 0 failed"),
            "{text}"
        );
    }

    #[test]
    fn a_skipped_test_is_not_a_passed_one_and_fails_in_ci() {
        let output = "SKIPPED live::a: no Redis\nSKIPPED b: no Redis\nINAPPLICABLE c: for 7.0\n\
            test result: ok. 4 passed; 0 failed; 0 ignored\n";
        for (is_ci, failed) in [(false, 0), (true, 2)] {
            let (text, has_passed) = summary(output, Tier::All, is_ci);
            let end = format!("2 skipped: no Redis\n1 passed, {failed} failed");
            assert!(text.contains("1 passed, 2 skipped, 1 for another server version"), "{text}");
            assert!(text.ends_with(&end) && has_passed != is_ci, "{text}");
        }
    }
}
