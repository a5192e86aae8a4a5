//! Checks that seeking in a timeline gives exactly the state that a straight run reaches.

use slotlab_common::model::{Config, ContainerIx};
use slotlab_common::primitives::{Millis, Rng, Seed, Time};
use slotlab_engine::script::fingerprint;
use slotlab_engine::sim::{Action, ContainerState, Place, World};
use slotlab_engine::timeline::Timeline;

const START: Time = Time::from_unix_s(1_726_896_960);

fn origin(seed: u64) -> World {
    let mut config = Config { cluster_enabled: true, ..Config::default() };
    config.cluster_node_timeout = Millis(1000);
    World::ready(START, 3, 2, &config, Seed(seed))
}

/// The state hash at time `to` of a straight run without seeking.
fn direct(actions: &[(Time, Action)], to: Time, seed: u64) -> u64 {
    let mut world = origin(seed);
    let mut log = Vec::new();
    for (at, action) in actions {
        world.run_until(*at, &mut log);
        world.apply(action, &mut log).expect("it was possible");
    }
    world.run_until(to, &mut log);
    fingerprint(&world, &log)
}

/// Seeks at random, sometimes applies an action, and compares each state with a straight run.
pub(crate) fn run(seed: u64) {
    let mut rng = Rng::new(Seed(seed), 99);
    let mut timeline = Timeline::new(origin(seed));
    for _ in 0..25 {
        let to = START.plus_micros(rng.below(12_000_000));
        match rng.below(8) {
            0 => drop(timeline.next_event(|_| true)),
            1 => drop(timeline.previous_event(|_| true)),
            2 => {
                let branches = timeline.branch_views().count() as u64;
                timeline.switch(slotlab_engine::timeline::BranchId(rng.below(branches) as usize));
            }
            3 | 4 => act(&mut timeline, &mut rng),
            _ => timeline.seek(to),
        }
        let here = fingerprint(timeline.world(), timeline.log());
        let straight = direct(timeline.applied_actions(), timeline.now(), seed);
        assert_eq!(here, straight, "seed {seed} at {:?}", timeline.now());
    }
}

fn act(timeline: &mut Timeline, rng: &mut Rng) {
    let ix = ContainerIx(rng.below(5) as u16);
    let key = format!("key:{}", rng.below(9));
    let action = match (rng.below(3), timeline.world().state(ix)) {
        (0, ContainerState::Running) => Action::Kill(ix),
        (1, ContainerState::Running) => Action::Pause(ix),
        (_, ContainerState::Paused) => Action::Resume(ix),
        (_, ContainerState::Exited(_)) => Action::Start(ix),
        _ => {
            let argv = ["-p", "7001", "-c", "SET", &key, "x"].map(str::to_owned).into();
            Action::RunJob { at: Place::Host, argv, stdin: None }
        }
    };
    timeline.act(action).expect("it is possible");
}
