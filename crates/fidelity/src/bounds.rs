//! Tests that the simulation stays within the bounds of the fidelity reports, using fewer seeds.
//!
//! `cargo xtask fidelity` writes the full reports.

use crate::{bus, experiments, failover, logs, message_order, recorded};

#[test]
fn steady_clusters_send_as_much_as_real_ones() {
    if crate::recordings::skipped() {
        return;
    }
    for (scenario, seeds) in bus::STEADY.into_iter().zip([12, 12, 4]) {
        let (real, ours) = (bus::real(scenario), bus::simulated_rates(scenario, seeds));
        for (what, pick) in bus::RATES {
            let (real, ours) = (pick(&real), bus::mean(&ours, pick));
            let ratio = ours / real;
            assert!((0.95..=1.05).contains(&ratio), "{scenario}: {what} {ours:.2}, real {real:.2}");
        }
    }
}

/// The order depends on which node detects a failure first, which is random. Each real order must occur, and most must
/// be the usual one.
#[test]
fn things_happen_on_the_bus_in_the_real_order() {
    if crate::recordings::skipped() {
        return;
    }
    let mut usual = 0;
    for scenario in message_order::EVENTS {
        let real = message_order::real(scenario);
        let runs = (0..10).map(|seed| message_order::simulated_steps(scenario, seed));
        let same = runs.filter(|ours| message_order::same_order(&real, ours)).count();
        assert!(1 <= same, "{scenario}: never the order of {real:?}");
        usual += usize::from(8 <= same);
    }
    assert!(
        9 <= usual,
        "only {usual} of {} scenarios usually go as they really do",
        message_order::EVENTS.len()
    );
}

#[test]
fn failures_end_as_they_really_did() {
    if crate::recordings::skipped() {
        return;
    }
    let all = recorded::failovers();
    for (name, script) in experiments::EXPERIMENTS {
        let experiment = all.iter().find(|e| e["experiment"] == *name).expect("it was recorded");
        let (ours, _) = experiments::play(experiment, script, 1);
        assert!(experiments::is_recorded_outcome(experiment, &ours), "{name}: {ours:?}");
    }
}

/// Simulates the named experiments and calls `check` on the rows of the given quantities.
fn check_rows(
    names: &[&str],
    quantities: &[&str],
    seeds: u64,
    check: impl Fn(&str, &failover::Row),
) {
    let (all, runs) = (recorded::failovers(), recorded::runs());
    for (name, script) in
        experiments::EXPERIMENTS.iter().filter(|(name, _)| names.contains(&&name[..3]))
    {
        let experiment = all.iter().find(|e| e["experiment"] == *name).expect("it was recorded");
        let rows = failover::compare(experiment, &runs, script, seeds).rows;
        let told = rows.iter().filter(|row| quantities.contains(&row.quantity));
        assert!(told.map(|row| check(name, row)).count() != 0, "{name} has none of {quantities:?}");
    }
}

#[test]
fn a_failover_takes_as_long_as_a_real_one() {
    const TOLD: [&str; 6] = [
        "pfail_first",
        "fail_quorum",
        "election_started",
        "won",
        "state_ok_first_after_fail",
        "promotion_seen_by_all",
    ];
    if crate::recordings::skipped() {
        return;
    }
    check_rows(&["f01", "f02", "f03", "f04", "f05"], &TOLD, 60, |name, row| {
        let ratio = row.ratio.unwrap_or(f64::NAN);
        let quantity = row.quantity;
        assert!(
            (0.85..=1.15).contains(&ratio),
            "{name}: {quantity} is {ratio:.2} times the real one"
        );
    });
}

/// Covers experiments with enough runs and varying outcomes: which replica wins, whether a resumed master denies its
/// vote, and whether a candidate logs that it is waiting.
#[test]
fn outcomes_are_as_frequent_as_in_real_runs() {
    const TOLD: [&str; 6] = [
        "winner",
        "keys_of_A_at_end",
        "votes_granted_count",
        "votes_denied_count",
        "cant_failover_count",
        "elections_started_count",
    ];
    if crate::recordings::skipped() {
        return;
    }
    check_rows(&["f05", "f07", "f08", "f09", "f19", "f20", "f38"], &TOLD, 60, |name, row| {
        let failover::Row { quantity, real, simulated, p_value, .. } = row;
        assert!(
            0.01 <= *p_value,
            "{name}: {quantity} is {simulated}, really {real}; p = {p_value}"
        );
    });
}

#[test]
fn servers_log_what_real_ones_logged() {
    if crate::recordings::skipped() {
        return;
    }
    let differences = logs::differences(&recorded::logs(), |_| {});
    let known = recorded::log_differences();
    let explains = |(what, _): &(String, String), said: &String| said.contains(what.as_str());
    let unknown: Vec<&String> =
        differences.iter().filter(|said| !known.iter().any(|row| explains(row, said))).collect();
    assert!(unknown.is_empty(), "{unknown:#?}");
    let sure = known.iter().filter(|(_, why)| !why.starts_with("by chance"));
    let over: Vec<&(String, String)> =
        sure.filter(|row| !differences.iter().any(|said| explains(row, said))).collect();
    assert!(over.is_empty(), "these do not differ any more: {over:#?}");
}
