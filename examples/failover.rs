//! Boot a cluster, kill a master, read the log: `cargo run --example failover`.

use slotlab::script::line;
use slotlab::shapes::Config;
use slotlab::sim::{Action, Entry, World};
use slotlab::words::{Millis, Seed, Time};

fn main() {
    // Three masters with a replica each. The same seed tells the same story, to the microsecond.
    let config =
        Config { cluster_enabled: true, cluster_node_timeout: Millis(2000), ..Config::default() };
    let mut world = World::ready(Time::from_unix_s(1_726_896_960), 3, 3, &config, Seed(7));
    // A replica that never had its master's data would not stand for election.
    world.run_until(world.now() + Millis::from_s(10), &mut ());

    let mut log: Vec<Entry> = Vec::new();
    let master = world.find("7001").expect("servers are named after their ports");
    world.apply(&Action::Kill(master), &mut log).expect("it runs");
    world.run_until(world.now() + Millis::from_s(6), &mut log);

    // The others are lines of the servers' own logs, as `docker compose logs` shows them.
    for entry in log.iter().filter(|entry| entry.logged().is_none()) {
        println!("{}", line(&world, entry));
    }
}
