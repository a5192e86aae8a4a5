//! Property tests: runs with random faults from a seed, checked against invariants.
//!
//! A run that breaks an invariant prints itself as directives that can be pasted into a transcript.
//! `SLOTLAB_SEEDS=100000` tries more than the default thousand seeds, and `PROPERTY_FIND="asks for votes"` finds a run
//! whose log contains that text.

mod availability;
mod chaos;
mod rules;
mod seeking;
mod workload;

use crate::support::seeds;
use slotlab_common::model::Profile;
use workload::Disruption;

#[test]
fn invariants_hold_under_faults_and_a_healed_cluster_converges() {
    let threads = std::thread::available_parallelism().map_or(2, usize::from) as u64;
    let broken: Vec<String> = std::thread::scope(|scope| {
        let share =
            |n: u64| move || (n..seeds::count(1200)).step_by(threads as usize).find_map(chaos::run);
        let workers: Vec<_> = (0..threads).map(|n| scope.spawn(share(n))).collect();
        workers.into_iter().filter_map(|w| w.join().expect("no run panics")).collect()
    });
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn seeking_gives_the_same_state_as_playing() {
    for seed in 0..seeds::count(40).min(400) {
        seeking::run(seed);
    }
}

#[test]
fn no_acknowledged_write_is_lost_by_manual_failovers_or_by_reshards() {
    let broken: Vec<String> = (0..seeds::count(60))
        .filter_map(|n| workload::run(Profile::default(), n, Disruption::FailoversOrReshards))
        .collect();
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn no_acknowledged_write_is_lost_by_kills_that_replicas_were_ready_for() {
    let broken: Vec<String> = (0..seeds::count(60))
        .filter_map(|n| workload::run(Profile::default(), n, Disruption::Kills))
        .collect();
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn the_later_versions_keep_the_rules_and_converge() {
    for &profile in &Profile::ALL[1..] {
        let chaos = (0..seeds::count(100)).filter_map(|n| chaos::run_on(profile, n));
        let load = |disruption| {
            (0..seeds::count(10)).filter_map(move |n| workload::run(profile, n, disruption))
        };
        let broken: Vec<String> = chaos
            .chain(load(Disruption::FailoversOrReshards))
            .chain(load(Disruption::Kills))
            .take(3)
            .collect();
        assert!(broken.is_empty(), "{profile}: {}", broken.join("\n"));
    }
}

#[test]
fn no_acknowledged_write_is_lost_by_atomic_migrations() {
    for profile in [Profile::Redis88, Profile::Valkey91] {
        let broken =
            (0..seeds::count(30)).find_map(|n| workload::run(profile, n, Disruption::Migrations));
        assert!(broken.is_none(), "{profile}: {}", broken.unwrap_or_default());
    }
}

#[test]
fn a_cluster_converges_with_a_replica_of_a_replica() {
    assert_eq!(chaos::run(2207), None);
}
