//! Adding key sets, and traffic on the keys that exist.

mod adding;
mod key_sets;
mod requests;
mod session;

use slotlab_client_tools::key_set::KeySet;
use slotlab_client_tools::workload::keys::adding::AddProgress;
use slotlab_client_tools::workload::keys::spec;
use slotlab_common::model::key_workload::{Access, SetTraffic, Traffic};
use slotlab_common::model::{Config, ContainerIx};
use slotlab_common::primitives::{Millis, Reply, Seed, Time};
use slotlab_engine::sim::client::application::keys::{add_progress, is_adding_keys};
use slotlab_engine::sim::{Action, Entry, Place, World};

fn access() -> Access {
    Access { seeds: (0..3).map(ContainerIx).collect(), credentials: Vec::new(), is_cluster: true }
}

pub(crate) fn add(text: &str) -> Action {
    spec::add_keys(Place::Host, &KeySet::parse(text).expect(text), access())
}

fn traffic(hot_key: Option<&str>, reads_from_replicas: bool) -> Action {
    let traffic = Some(Traffic { hot_key: hot_key.map(Into::into), reads_from_replicas });
    SetTraffic { traffic, access: access() }.action(Place::Host)
}

/// Three masters, and their replicas in the same order.
struct Lab {
    world: World,
    log: Vec<Entry>,
}

impl Lab {
    fn new() -> Lab {
        let config = Config {
            cluster_enabled: true,
            cluster_node_timeout: Millis(5000),
            repl_diskless_sync_delay: 0,
            ..Config::default()
        };
        Lab::of(&config)
    }
    fn of(config: &Config) -> Lab {
        let mut world = World::ready(Time::from_unix_s(1_726_896_960), 3, 3, config, Seed(1));
        world.run_until(world.now() + Millis(5000), &mut ());
        Lab { world, log: Vec::new() }
    }
    fn wait(&mut self, ms: u64) {
        self.world.run_until(self.world.now() + Millis(ms), &mut self.log);
    }
    fn act(&mut self, action: Action, ms: u64) {
        self.world.apply(&action, &mut self.log).expect("it is possible");
        self.wait(ms);
    }
    fn add(&mut self, text: &str) -> AddProgress {
        self.act(add(text), 4500);
        assert!(!is_adding_keys(&self.world));
        self.progress()
    }
    fn progress(&self) -> AddProgress {
        add_progress(&self.world).expect("keys were added").clone()
    }
    fn call(&mut self, node: u16, line: &str) -> Reply {
        let client = self.world.open(ContainerIx(node));
        self.world.call(client, line).expect("it replies")
    }
}

fn sizes(world: &World) -> Vec<usize> {
    world.nodes().map(|(_, node)| node.keyspace().len()).collect()
}
