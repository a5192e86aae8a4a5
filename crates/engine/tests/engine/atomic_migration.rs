//! Tests interrupting the handover of an atomic slot migration, which is too brief for a recorded scene to interrupt.

use slotlab_common::model::{Config, ContainerIx, Profile};
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::sim::{Action, World};

const SOURCE: ContainerIx = ContainerIx(0);
const TARGET: ContainerIx = ContainerIx(1);

#[test]
fn a_source_resumes_writes_after_ten_seconds_without_a_claim() {
    for (profile, node, state, error) in [
        (
            Profile::Redis88,
            TARGET,
            "stream-eof",
            "Write pause timeout during slot handoff: destination did not take ownership within 10000 ms.",
        ),
        (
            Profile::Valkey91,
            SOURCE,
            "failover-granted",
            "Unpaused before migration completed (migration may have succeeded with lost writes)",
        ),
    ] {
        let config = Config {
            cluster_enabled: true,
            cluster_node_timeout: Millis(60_000),
            ..Config::default()
        };
        let mut world = World::ready(
            Time::from_unix_s(1_726_896_960),
            3,
            0,
            &config.with_profile(profile),
            Seed(1),
        );
        let mut log = Vec::new();
        world.run_until(world.now() + Millis(3000), &mut log);
        let line = match profile {
            Profile::Redis88 => "CLUSTER MIGRATION IMPORT 0 9".into(),
            _ => format!(
                "CLUSTER MIGRATESLOTS SLOTSRANGE 0 9 NODE {}",
                world.node_id(TARGET).expect("an id")
            ),
        };
        let argv = line.split(' ').map(str::to_owned).collect();
        world.apply(&Action::Command { node, argv }, &mut log).expect("it is sent");
        let job = |world: &World| world.node(SOURCE)?.slot_migrations().first().cloned();
        let deadline = world.now() + Millis(2000);
        while job(&world).is_none_or(|job| job.state.word() != state) {
            assert!(world.step_event(deadline, &mut log), "{profile} does not reach {state}");
        }
        world.apply(&Action::Pause(TARGET), &mut log).expect("it pauses");
        world.run_until(world.now() + Millis(9500), &mut log);
        assert!(job(&world).is_some_and(|job| job.paused_since.is_some()), "{profile}");
        world.run_until(world.now() + Millis(1000), &mut log);
        let job = job(&world).expect("it is listed");
        assert_eq!((job.state.word(), job.paused_since), ("failed", None), "{profile}");
        assert!(job.error.contains(error), "{profile}: {}", job.error);
    }
}
