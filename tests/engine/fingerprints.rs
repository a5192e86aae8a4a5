//! Links and hand-ins carry the fingerprint of their moment, so a faster engine must come to the same.

use slotlab::script::fingerprint;
use slotlab::shapes::Config;
use slotlab::sim::{Action, Entry, World};
use slotlab::words::{Millis, Seed, Time};

/// That of the next moment in which a packet is in the air.
fn with_a_packet(world: &mut World) -> String {
    let (end, mut log) = (world.now() + Millis(2000), Vec::<Entry>::new());
    while world.packets().is_empty() {
        assert!(world.step_event(end, &mut log), "somebody pings");
    }
    format!("{:016x}", fingerprint(world, &[]))
}

/// The figures are those of the first release, commit 1f724b2.
#[test]
fn moments_with_gossip_in_the_air_are_those_of_the_first_release() {
    let timeout = Millis(2000);
    let config =
        Config { cluster_enabled: true, cluster_node_timeout: timeout, ..Config::default() };
    let mut world = World::ready(Time::from_unix_s(1_726_896_968), 3, 3, &config, Seed(7));
    let victim = world.find("7001").expect("it is there");
    let mut seen = Vec::new();
    // The second is long enough for the victim's last pong to leave the bits.
    for (seconds, next) in
        [(9, Action::Kill(victim)), (700, Action::Start(victim)), (9, Action::Heal)]
    {
        world.run_until(world.now() + Millis::from_s(seconds), &mut ());
        seen.push(with_a_packet(&mut world));
        let _ = world.apply(&next, &mut ());
    }
    assert_eq!(seen, ["4c8acabc8ecd2c19", "938a97d8752b4ce3", "b1365951846fd0c2"]);
}
