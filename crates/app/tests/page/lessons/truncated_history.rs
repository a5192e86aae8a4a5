//! A check does not hold if its result depends on operations that the history has dropped.

use slotlab_common::model::{Config, ContainerIx};
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::sim::World;
use slotlab_what_if::checks::{CheckContext, Expression};

#[test]
fn only_what_the_remaining_operations_prove_holds() {
    let config = Config { cluster_enabled: true, ..Config::default() };
    let since = Time::from_unix_s(1_700_000_000);
    let mut world = World::ready(since, 3, 0, &config, Seed(1));
    world.set_history_limit(100_000);
    world.run_until(since + Millis::from_s(10), &mut ());
    let client = world.open(ContainerIx(0));
    world.call(client, "MGET a b");
    while world.history().dropped() == 0 {
        world.call(client, "SET score 1");
    }
    let name = &|_| String::new();
    let seen = CheckContext {
        world: &world,
        log: &[],
        service_history: &[],
        since,
        now: world.now(),
        name,
    };
    for (check, expected) in [
        ("never CROSSSLOT", false),
        ("lost_writes == 0", false),
        ("not lost_writes > 0", false),
        ("1 > refused_writes", false),
        ("answered OK and never CROSSSLOT", false),
        ("answered OK or never CROSSSLOT", true),
        ("keys_together == 1", true),
    ] {
        assert_eq!(Expression::read(check, 1).expect(check).holds(&seen), expected, "{check}");
    }
}
