//! Randomized consistency tests. A journey is a sequence of user steps; after each, the page must agree with what Redis
//! commands find in a copy of the world.
//!
//! `SLOTLAB_JOURNEYS=500` runs that many seeds, and `SLOTLAB_JOURNEYS=7..8` a range of them. A failure prints a
//! shortened journey for each kind of contradiction, which can be pasted into a test here.
//!
//! Not checked: durations, which nodes are called isolated, and, once a journey has used a control, anything but keys
//! and roles.

mod card;
mod client;
mod controls;
mod counts;
mod findings;
mod generate;
mod journey;
mod key_probe;
mod keys;
mod offers;
mod pins;
mod probe;
mod screen;
mod status;
mod step;
mod writes;

use crate::view;
use controls::Control::*;
use journey::{Journey, shorten};
use slotlab_engine::story::{Stories, StoryOutcome};
use slotlab_ui_protocol::view::failures_panel::FaultKind;
use slotlab_ui_protocol::view::keys_panel::TrafficMode;
use slotlab_ui_protocol::view::writes::WriteResult;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use step::Step::{self, *};

const DEFAULT_SEEDS: Range<u64> = 0..40;
/// Fewer, because a rebalance takes seconds to simulate.
const DEFAULT_DATA_SEEDS: Range<u64> = 0..12;
const DEFAULT_REMOVAL_SEEDS: Range<u64> = 0..6;
const DEFAULT_PRESS_SEEDS: Range<u64> = 0..24;

fn seeds(default: Range<u64>) -> Range<u64> {
    let Ok(text) = std::env::var("SLOTLAB_JOURNEYS") else {
        return default.start..crate::seeds::count(default.end);
    };
    let (first, end) = text.split_once("..").unwrap_or(("0", &text));
    first.parse().expect("a seed")..end.parse().expect("a seed")
}

#[track_caller]
fn check(steps: &[Step]) -> Journey {
    let journey = Journey::play(steps);
    assert!(journey.findings.first.is_empty(), "{steps:?}\n{}", journey.findings);
    journey
}

#[test]
fn a_new_server_does_not_make_the_card_deny_the_cluster() {
    check(&[Use(AddMaster), Wait(9700), Press("Add a node")]);
}

#[test]
fn a_new_server_gets_advice_after_an_earlier_change_of_the_layout() {
    let journey = check(&[Use(AddMaster), Wait(9700), Press("Add a node")]);
    assert_eq!(
        journey.tab.view().main_card.expect("a card").title,
        "A new server is not serving yet"
    );
}

#[test]
fn a_reload_keeps_the_pin_of_a_cut_off_master_in_the_course() {
    let course =
        [DoublePress("Learn it in an hour"), DoublePress("Skip for now"), Press("Previous step")];
    check(&[&course[..], &[Use(Inject(FaultKind::CutOff, 2)), Reload]].concat());
}

#[test]
fn what_if_works_after_the_tour() {
    let mut journey = check(&[Tour, Wait(1000), Tour, Summary, WhatIf]);
    assert!(journey.tab.world().node(journey.tab.node("7001")).is_none(), "the tour kills 7001");
    WhatIf.take(&mut journey.tab, 0);
    let report = crate::tools::what_if::cases(&mut journey.tab);
    assert!(report.details.concat().contains("7001 is already down"), "{:?}", report.details);
    assert!(report.groups.iter().flat_map(|group| &group.rows).any(|row| !row.verdict.is_empty()));
}

#[test]
fn writes_lost_on_the_minority_side_are_counted_alike_everywhere() {
    let steps = [KeepWriting(true), PartitionWithClient(1), Set("score"), Summary];
    let journey = check(&steps);
    assert!(view::summary(&journey.tab.session).is_some());
    for is_typed in [true, false] {
        assert!(
            journey
                .writes
                .iter()
                .any(|it| it.is_typed == is_typed && it.fates == [WriteResult::Lost])
        );
    }
    check(&[&steps[..], &[Heal, Wait(12_000)]].concat());
}

#[test]
fn a_client_on_the_majority_side_is_told_of_no_lost_writes() {
    let journey = check(&[KeepWriting(true), Partition(1), Summary]);
    assert!(view::summary(&journey.tab.session).is_some());
    assert!(journey.writes.iter().all(|write| write.fates != [WriteResult::Lost]));
}

#[test]
fn a_master_that_returns_just_after_fail_is_reported_as_replaced() {
    let before = [Push("c"), Wait(1800), PartitionWithClient(1), Push("b")];
    let journey = check(&[&before[..], &[Next, Next, Heal, Wait(3200), Summary]].concat());
    let summary = view::summary(&journey.tab.session).expect("a summary");
    assert_eq!(summary.title, "7004 was promoted to replace 7001");
}

#[test]
fn a_replacement_is_reported_without_full_coverage_too() {
    let line =
        "redis-cli --cluster call 127.0.0.1:7001 config set cluster-require-full-coverage no";
    let mut replaced = Vec::new();
    // At PFAIL, and at FAIL.
    for chapters in [2, 3] {
        let (before, after) = ([Type(line), Wait(1800), Pause(1)], [Resume(1), Wait(8000)]);
        let tab = check(&[&before[..], &vec![Next; chapters], &after].concat()).tab;
        let mut stories = Stories::default();
        stories.read_branch(tab.session.run.as_ref().expect("it runs").timeline());
        let is_replica = tab.world().node(tab.node("7001")).expect("a node").cluster().is_replica();
        match (&stories.all().last().expect("a failure").outcome, is_replica) {
            (StoryOutcome::TookOver { .. }, true) | (StoryOutcome::Recovered { .. }, false) => {}
            other => panic!("resumed after {chapters} chapters: {other:?}"),
        }
        replaced.push(is_replica);
    }
    assert_eq!(replaced, [false, true]);
}

#[test]
fn client_libraries_and_replays_are_counted_alike_everywhere() {
    for client in
        ["lettuce:6.8 RedisURI.timeout=1s", "jedis", "redis-py:5", "ioredis:6", "go-redis"]
    {
        for fault in [KillProcess(2), Pause(2)] {
            let journey = check(&[
                Client(client),
                Wait(1000),
                fault,
                Summary,
                Wait(8000),
                Replay("node-timeout:2000"),
            ]);
            assert!(journey.tab.view().replay.is_some_and(|it| it.runs[1].is_staged));
        }
    }
    check(&[Set("c"), KillProcess(2), Summary, Client("go-redis"), Wait(3000), Undo, Redo]);
}

#[test]
fn a_starting_container_counts_as_down() {
    check(&[Lab("three-hosts"), KillProcess(1), KillProcess(2), Summary, Start(2)]);
}

#[test]
fn a_resumed_node_is_not_shown_as_paused() {
    let journey = check(&[Pause(5), Summary, Resume(5)]);
    assert!(journey.tab.view().stage.discs.iter().all(|disc| !disc.aria_label.contains("frozen")));
}

#[test]
fn deleted_and_expired_keys_are_not_drawn_as_lost() {
    let fill = [Lab("three-masters"), Use(AddKeys("{b}:1..5")), Wait(500)];
    let remove = [Use(Delete("{b}:1")), Use(Expire(550)), Wait(1000), LoseDisk(1), Wait(3000)];
    let mut tab = check(&[&fill[..], &remove].concat()).tab;
    let totals = tab.view().data.totals;
    assert_eq!((totals.lost, totals.total()), (4, 4));
    Rewind(3200).take(&mut tab, 0);
    assert_eq!(tab.view().data.totals.served, 4);
}

#[test]
fn only_the_keys_of_the_latest_migration_are_drawn_as_moved() {
    let mut steps = vec![Use(AddKeys("{b}:1..3")), Wait(500), Use(OpenSlot(2)), Wait(500)];
    // The first slot of 7003 has no key.
    let reshard = "redis-cli --cluster reshard 127.0.0.1:7001 --cluster-slots 1 --cluster-yes \
        --cluster-from $(redis-cli -p 7003 cluster myid) --cluster-to $(redis-cli -p 7001 cluster myid)";
    for (step, moved) in [
        (Use(MoveNextKey), 1),
        (Use(FinishMove), 3),
        (Use(AddKeys("{b}:4..6")), 3),
        (Type(reshard), 0),
        (Rewind(5000), 3),
    ] {
        steps.extend([step, Wait(2000)]);
        let ring = check(&steps).tab.view().data.ring.expect("a ring");
        assert_eq!(ring.columns.iter().map(|it| it.moved).sum::<u64>(), moved, "{step:?}");
    }
}

#[test]
fn what_if_may_refuse_a_network_that_loses_packets() {
    check(&[Lossy(1), WhatIf]);
}

#[test]
fn keys_are_drawn_truly_when_a_frozen_master_resumes() {
    let fill = [Use(AddKeys("{b}:1..3")), Use(Traffic(TrafficMode::Even, false))];
    let freeze = [Use(Inject(FaultKind::Freeze, 1)), Wait(1900), Resume(1), Wait(1000)];
    check(&[&fill[..], &freeze].concat());
}

#[test]
fn random_journeys_show_no_contradiction() {
    let (mut summaries, mut losses) = (0, 0);
    let seeds = seeds(DEFAULT_SEEDS);
    play_seeds(seeds.clone(), generate::journey, |journey| {
        summaries += usize::from(journey.has_shown_summary);
        losses += usize::from(!journey.ever_lost.is_empty());
    });
    println!("journeys with a summary: {summaries}, with a lost write: {losses}");
    assert!(seeds != DEFAULT_SEEDS || 10 <= summaries && 3 <= losses, "too little happens");
}

#[test]
fn random_journeys_draw_the_keys_that_commands_find() {
    let mut marks: BTreeSet<&str> = BTreeSet::new();
    let seeds = seeds(DEFAULT_DATA_SEEDS);
    play_seeds(seeds.clone(), generate::data_journey, |journey| marks.extend(&journey.keys.marks));
    let expected = BTreeSet::from(["served", "moved", "unavailable", "lost"]);
    assert!(
        seeds != DEFAULT_DATA_SEEDS || marks.is_superset(&expected),
        "only {marks:?} were drawn"
    );
}

#[test]
fn random_journeys_with_removals_show_true_roles() {
    let (mut removals, seeds) = (0, seeds(DEFAULT_REMOVAL_SEEDS));
    play_seeds(seeds.clone(), generate::removal_journey, |it| {
        removals += u64::from(it.has_hidden_node)
    });
    assert!(
        seeds != DEFAULT_REMOVAL_SEEDS || seeds.end <= 2 * removals,
        "only {removals} removed a node"
    );
}

#[test]
fn random_presses_leave_the_screen_true() {
    play_seeds(seeds(DEFAULT_PRESS_SEEDS), generate::press_journey, |_| {});
}

fn play_seeds(
    seeds: Range<u64>,
    generate: fn(u64) -> Vec<Step>,
    mut inspect: impl FnMut(&Journey),
) {
    let mut failures: BTreeMap<&str, Vec<(usize, u64)>> = BTreeMap::new();
    for seed in seeds {
        let steps = generate(seed);
        let journey = std::panic::catch_unwind(|| Journey::play_and_share(&steps));
        let journey = journey.unwrap_or_else(|_| panic!("seed {seed} panics: {steps:?}"));
        inspect(&journey);
        for (kind, (step, message)) in journey.findings.first {
            // Shortening can take minutes.
            println!("seed {seed}, step {step}: {kind}: {message}");
            failures.entry(kind).or_default().push((step, seed));
        }
    }
    for (kind, found) in &failures {
        let &(length, seed) = found.iter().min().expect("at least one");
        let steps = shorten(&generate(seed)[..length], kind);
        let (_, message) = &Journey::play_and_share(&steps).findings.first[kind];
        println!("{kind} (seed {seed}, {} in all): {message}\n    {steps:?}", found.len());
    }
    assert!(failures.is_empty(), "the page contradicts the cluster; the journeys are above");
}
