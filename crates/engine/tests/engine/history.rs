//! Tests the history of client operations against what clients can actually read. This file has the shared test
//! cluster.

mod entries;
mod key_census;
mod operations;
mod survival;

use slotlab_common::model::{Config, ContainerIx, Profile};
use slotlab_common::primitives::{Millis, Reply, Seed, Time};
use slotlab_engine::sim::history::Operation;
use slotlab_engine::sim::{Action, Entry, Place, PlaceSet, World};

/// The master of `score` (slot 5176), another master, and the first one's replica.
const MASTER: ContainerIx = ContainerIx(0);
const OTHER: ContainerIx = ContainerIx(1);
const REPLICA: ContainerIx = ContainerIx(3);

/// Three masters and three replicas on ports 7001 to 7006, without persistence.
struct Lab {
    world: World,
    log: Vec<Entry>,
}

impl Lab {
    fn new() -> Lab {
        Lab::of(Profile::default(), 1, false)
    }
    fn of(profile: Profile, seed: u64, appendonly: bool) -> Lab {
        let config = Config {
            cluster_enabled: true,
            cluster_node_timeout: Millis(2000),
            repl_diskless_sync_delay: 0,
            appendonly,
            ..Config::default().with_profile(profile)
        };
        let world = World::ready(Time::from_unix_s(1_726_896_960), 3, 3, &config, Seed(seed));
        let mut lab = Lab { world, log: Vec::new() };
        lab.wait(5000);
        lab
    }
    fn wait(&mut self, ms: u64) {
        self.world.run_until(self.world.now() + Millis(ms), &mut self.log);
    }
    fn act(&mut self, action: &Action) {
        self.world.apply(action, &mut self.log).expect("it is possible");
    }
    fn isolate(&mut self, node: ContainerIx) {
        self.act(&Action::partition(PlaceSet::of([node]), PlaceSet::all_but([node]), true));
    }
    /// Sends commands on one direct connection to a node, and returns the last reply.
    fn call(&mut self, node: ContainerIx, lines: &[&str]) -> Option<Reply> {
        let (client, mut reply) = (self.world.open(node), None);
        for line in lines {
            reply = self.world.call_logged(client, *line, &mut self.log);
        }
        self.world.close_direct(client);
        reply
    }
    /// Starts `redis-cli` on the host, and gives it 100 ms.
    fn cli(&mut self, arguments: &str) {
        let argv = arguments.split(' ').map(str::to_owned).collect();
        self.act(&Action::RunJob { at: Place::Host, argv, stdin: None });
        self.wait(100);
    }
    fn id(&self, node: ContainerIx) -> String {
        self.world.node_id(node).expect("it has run").to_string()
    }
    fn last_write(&self) -> &Operation {
        self.world.history().writes().next_back().expect("there is a write")
    }
    fn lost(&self) -> Vec<String> {
        let mut lost: Vec<String> = self.world.history().lost_writes().map(text).collect();
        lost.sort();
        lost
    }
}

fn text(operation: &Operation) -> String {
    operation.command.iter().map(|word| String::from_utf8_lossy(word)).collect::<Vec<_>>().join(" ")
}
