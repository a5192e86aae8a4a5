//! Applications that write through a simulated client library.

mod behaviour;
mod config;
mod measured;

use slotlab_client_tools::client::{ClientState, Preset};
use slotlab_common::model::{Config, ContainerIx, Profile};
use slotlab_common::primitives::{Millis, Reply, Seed, Time};
use slotlab_engine::script::{ScriptRequest, live};
use slotlab_engine::sim::World;
use slotlab_engine::sim::history::{ClientKind, Operation};

/// 7002, the master of the key `c` (slot 7365), and its replica 7005.
const MASTER: ContainerIx = ContainerIx(1);
const REPLICA: ContainerIx = ContainerIx(4);

/// Three masters and three replicas.
#[derive(Clone)]
struct Lab {
    world: World,
}

impl Lab {
    fn new(node_timeout: u64) -> Lab {
        Lab::of(Profile::default(), node_timeout, 1, &[])
    }
    fn of(profile: Profile, node_timeout: u64, seed: u64, settings: &[(&str, &str)]) -> Lab {
        let mut config = Config {
            cluster_enabled: true,
            cluster_node_timeout: Millis(node_timeout),
            repl_diskless_sync_delay: 0,
            ..Config::default().with_profile(profile)
        };
        for (name, value) in settings {
            config.apply(name, &[*value]).expect("it is valid");
        }
        let world = World::ready(Time::from_unix_s(1_726_896_960), 3, 3, &config, Seed(seed));
        let mut lab = Lab { world };
        lab.wait(5000);
        lab
    }
    /// A copy in which a client has pushed to `c` for three seconds.
    fn with(&self, client: &str) -> Lab {
        let mut lab = self.clone();
        lab.act(&format!("application push c every 100ms client {client}"), 3000);
        lab
    }
    fn wait(&mut self, ms: u64) {
        self.world.run_until(self.world.now() + Millis(ms), &mut ());
    }
    /// Applies a directive, waits, and returns the time of the directive.
    fn act(&mut self, directive: &str, ms: u64) -> Time {
        let (request, at) = (live(&self.world, directive), self.world.now());
        let Ok(ScriptRequest::Apply(actions)) = request else { panic!("{directive}: {request:?}") };
        for action in actions {
            self.world.apply(&action, &mut ()).expect(directive);
        }
        self.wait(ms);
        at
    }
    fn call(&mut self, node: ContainerIx, line: &str) -> Reply {
        let client = self.world.open(node);
        self.world.call(client, line).expect("it replies")
    }
    /// The master executes a write, and closes the connection before it replies.
    fn close_before_reply(&mut self) -> Time {
        let killer = self.world.open(MASTER);
        self.world.call(killer, "PING");
        let at = self.act("pause 7002", 400);
        self.world.send(killer, "CLIENT KILL TYPE normal");
        self.wait(200);
        self.act("resume 7002", 1000);
        at
    }
    /// Runs until the application has recovered, for at most `limit` ms after the fault.
    fn downtime(&mut self, fault: Time, limit: u64) -> Option<u64> {
        loop {
            self.wait(1000);
            let downtime = self.world.application_downtime(None, fault, None);
            if downtime.is_some() || fault + Millis(limit) <= self.world.now() {
                return downtime.map(|it| it.0);
            }
        }
    }
    fn calls(&self) -> impl DoubleEndedIterator<Item = &Operation> {
        self.world.history().writes().filter(|it| it.kind == ClientKind::Application)
    }
    fn count(&self, is_counted: fn(&Operation) -> bool) -> usize {
        self.calls().filter(|it| is_counted(it)).count()
    }
    fn errors(&self) -> Vec<&str> {
        self.calls().filter_map(Operation::caller_error).collect()
    }
    fn state(&self) -> ClientState {
        self.world.applications().next().expect("it runs")
    }
}

fn libraries() -> impl Iterator<Item = &'static str> {
    Preset::ALL.iter().filter(|it| it.measured_version.is_some()).map(Preset::name)
}
