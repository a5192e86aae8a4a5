//! Tests that the what-if search finds the known ways to lose a write without being given them.

use crate::layout::Layout;
use crate::what_if::{SPREAD, assert_replays};
use serde_json::Value;
use slotlab_common::i18n::Lang;
use slotlab_what_if::analysis::{Analysis, Runner, Search};

const ALL_FAULTS: &str = "kill,restart,pause,partition,failover";
const PERSISTENT: (&str, &str) = ("appendonly", "yes");

fn new(layout: &str, settings: &[(&str, &str)], goal: &str, faults: &str, seeds: u64) -> Search {
    Search::new(Layout::parse(layout).cluster(&[], settings), 0..seeds, goal, faults)
        .expect("a search")
}

/// Runs a search, checks that its result's recording replays, and returns the result's steps.
fn find(layout: &str, settings: &[(&str, &str)], goal: &str, faults: &str) -> Vec<Value> {
    let mut search = new(layout, settings, goal, faults, 100);
    search.run();
    assert_replays(&search.recording().expect("a hit"));
    serde_json::from_str::<Value>(&search.to_json(None)).expect("JSON")["steps"]
        .as_array()
        .expect("steps")
        .clone()
}

fn actions(steps: &[Value]) -> Vec<&str> {
    let mut actions: Vec<&str> = steps.iter().filter_map(|step| step["action"].as_str()).collect();
    actions.sort_unstable();
    actions
}

#[test]
fn it_finds_the_write_lost_in_a_minority_partition() {
    let steps = find(SPREAD, &[PERSISTENT], "lost-write", "kill,pause,partition");
    assert_eq!(actions(&steps), ["partition", "write-beside"], "{steps:?}");
}

#[test]
fn it_finds_the_master_that_restarts_empty() {
    let steps = find(SPREAD, &[("save", "")], "lost-write", "kill,restart,pause");
    assert!(matches!(actions(&steps)[..], ["restart", "write" | "write-beside"]), "{steps:?}");
    assert_eq!(steps[0]["nodes"], steps[1]["nodes"], "the master that was written to restarts");
}

#[test]
fn it_finds_a_loss_despite_wait_with_two_replicas() {
    let layout = "m0 r1 r2 | m1 r0 r2 | m2 r0 r1";
    let steps =
        find(layout, &[PERSISTENT, ("wait", "1")], "lost-write", "kill,restart,pause,partition");
    let partition = steps.iter().find(|step| step["action"] == "partition").expect("a partition");
    assert_eq!(
        partition["nodes"].as_array().map(Vec::len),
        Some(2),
        "the master and one replica: {steps:?}"
    );
}

#[test]
fn it_finds_two_masters_and_any_lesson_check() {
    assert!(actions(&find(SPREAD, &[], "two-masters", "partition")).contains(&"partition"));
    assert_eq!(actions(&find(SPREAD, &[], "promotions >= 2", "kill")), ["kill", "kill"]);
}

#[test]
fn no_hit_is_never_called_safe() {
    let mut search = new(SPREAD, &[PERSISTENT], "two-masters", "kill", 2);
    search.run();
    let text = search.to_text(Lang::En, None);
    assert!(!search.has_hit() && search.recording().is_none());
    assert!(
        text.starts_with("Not found in 20 runs\nThis does not show that it cannot happen."),
        "{text}"
    );
}

#[test]
fn the_hit_does_not_depend_on_the_order_of_the_outputs() {
    let [mut forward, mut backward] =
        [(); 2].map(|()| new(SPREAD, &[], "lost-write", ALL_FAULTS, 6));
    forward.run();
    while !backward.is_done() {
        let jobs: Vec<_> = std::iter::from_fn(|| backward.next_job()).collect();
        jobs.iter().rev().for_each(|job| backward.accept(Runner::default().run(job)));
    }
    assert!(forward.has_hit());
    assert_eq!(forward.to_json(None), backward.to_json(None));
}
