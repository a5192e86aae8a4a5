//! The simulated side of the differential test: four nodes whose clock follows the real one.

use super::clients::ClientIdentity;
use super::grammar::{CONNECTIONS, MASTERS, NODES};
use super::socket::Traffic;
use super::value::{Value, read};
use slotlab_common::model::config::{Allowed, Config};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Argv, Millis, NodeId, Seed, Time};
use slotlab_engine::sim::{ClientId, DialState, World};
use std::collections::VecDeque;
use std::time::{SystemTime, UNIX_EPOCH};

/// The startup time after which all nodes know each other and the replica is synchronized.
const BOOT: Millis = Millis(40_000);
/// How long a command of the test itself may take.
const WAIT_TIMEOUT: Millis = Millis(20_000);

/// The nodes, and connections to them.
#[derive(Clone)]
pub(crate) struct SimulatedCluster {
    world: World,
    lines: Vec<Connection>,
    control: Vec<ClientId>,
    traffic: [Traffic; NODES],
}

#[derive(Clone)]
struct Connection {
    client: ClientId,
    heard: VecDeque<Value>,
    gone: bool,
}

/// The machine's wall clock time.
pub(crate) fn wall() -> Time {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).expect("it is after 1970");
    Time(since.as_micros() as u64)
}

impl SimulatedCluster {
    /// Starts the nodes on consecutive ports, far enough in the past that they are ready now.
    pub(crate) fn start(first_port: u16) -> SimulatedCluster {
        let config = Config {
            cluster_enabled: true,
            save: Vec::new(),
            repl_diskless_sync_delay: 0,
            enable_debug_command: Allowed::Yes,
            ..Config::default()
        }
        .with_profile(crate::support::programs::profile());
        let start = Time(wall().0 - BOOT.0 * 1000);
        let replicas = NODES as u16 - MASTERS;
        let world = World::ready_at(first_port, start, MASTERS, replicas, &config, Seed(3));
        let traffic = Default::default();
        let mut ours = SimulatedCluster { world, lines: Vec::new(), control: Vec::new(), traffic };
        ours.follow();
        ours.control = ours.open(1);
        ours
    }
    /// Replaces all connections with new ones.
    pub(crate) fn reconnect(&mut self) {
        let old = self.lines.drain(..).map(|line| line.client);
        for client in old.chain(std::mem::take(&mut self.control)).collect::<Vec<_>>() {
            self.world.close_direct(client);
        }
        let fresh = |client| Connection { client, heard: VecDeque::new(), gone: false };
        self.lines = self.open(CONNECTIONS).into_iter().map(fresh).collect();
        self.control = self.open(1);
    }
    /// Replaces one connection with a new one.
    pub(crate) fn reopen(&mut self, line: usize) {
        self.world.close_direct(self.lines[line].client);
        let client = self.world.open(ContainerIx((line / CONNECTIONS) as u16));
        self.lines[line] = Connection { client, heard: VecDeque::new(), gone: false };
    }
    /// Advances the simulation to the wall clock time, and returns how far ahead of it the simulation is.
    pub(crate) fn follow(&mut self) -> Millis {
        let wall = wall();
        if self.world.now() < wall {
            self.world.run_until(wall, &mut ());
        }
        Millis(self.world.now().0.saturating_sub(wall.0) / 1000)
    }
    /// Runs the simulation for `ms`.
    pub(crate) fn rest(&mut self, ms: Millis) {
        let until = self.world.now() + ms;
        self.world.run_until(until, &mut ());
    }
    /// Sends a command on a test connection, and waits until something arrives on it.
    pub(crate) fn ask(&mut self, line: usize, argv: &Argv, timeout: Millis) {
        self.traffic[line / CONNECTIONS].sent += argv.encoded_len();
        self.world.send(self.lines[line].client, argv.clone());
        self.wait_for(line, timeout);
    }
    /// Waits until something arrives on a connection.
    pub(crate) fn wait_for(&mut self, line: usize, timeout: Millis) {
        let deadline = self.world.now() + timeout;
        loop {
            self.listen(line);
            let heard = !self.lines[line].heard.is_empty();
            if heard || !self.world.step_event(deadline, &mut ()) {
                return;
            }
        }
    }
    /// Takes all values received on a connection so far.
    pub(crate) fn take(&mut self, line: usize) -> VecDeque<Value> {
        self.listen(line);
        std::mem::take(&mut self.lines[line].heard)
    }
    /// Sends a command on a control connection, separate from the test connections, and returns the reply.
    pub(crate) fn control(&mut self, node: usize, argv: &Argv) -> Value {
        let client = self.control[node];
        self.traffic[node].sent += argv.encoded_len();
        self.world.send(client, argv.clone());
        let deadline = self.world.now() + WAIT_TIMEOUT;
        loop {
            if let Some((reply, protocol)) = self.world.receive_reply(client) {
                let bytes = reply.encode(protocol);
                self.traffic[node].received += bytes.len() as u64;
                return whole(&bytes);
            }
            if !self.world.step_event(deadline, &mut ()) {
                return Value::Closed;
            }
        }
    }
    /// A connection's ID and address as the server sees them.
    pub(crate) fn handle(&mut self, line: usize) -> ClientIdentity {
        self.ask(line, &Argv::from("CLIENT INFO"), WAIT_TIMEOUT);
        ClientIdentity::of(&self.take(line).pop_front().unwrap_or(Value::Closed))
    }
    /// The bytes that the test has sent to a node and received from it.
    pub(crate) fn traffic(&self, node: usize) -> Traffic {
        self.traffic[node]
    }
    /// The ids of the nodes.
    pub(crate) fn ids(&self) -> Vec<NodeId> {
        (0..NODES as u16).filter_map(|n| self.world.node_id(ContainerIx(n))).collect()
    }
    /// The text of a `nodes.conf` with a node's current view.
    pub(crate) fn conf(&mut self, node: usize) -> String {
        let reply = self.control(node, &Argv::from("CLUSTER NODES"));
        let mut lines = String::from_utf8_lossy(reply.text().expect("a text")).into_owned();
        // Later versions that load a file without shard ids lose track of their shards, and SPUBLISH crashes them.
        for (other, id) in self
            .ids()
            .into_iter()
            .enumerate()
            .filter(|_| crate::support::programs::profile().rules().shard_ids)
        {
            let shard = self.control(other, &Argv::from("CLUSTER MYSHARDID"));
            let shard = String::from_utf8_lossy(shard.text().expect("an id")).into_owned();
            let own =
                lines.lines().find(|line| line.starts_with(&id.to_string())).expect("its line");
            let address = own.split(' ').nth(1).expect("its address").to_owned();
            lines = lines.replace(&address, &format!("{address},,tls-port=0,shard-id={shard}"));
        }
        format!("{lines}vars currentEpoch {MASTERS} lastVoteEpoch 0\n")
    }

    fn open(&mut self, each: usize) -> Vec<ClientId> {
        let nodes = (0..NODES as u16).map(ContainerIx);
        let all = nodes.flat_map(|ix| (0..each).map(move |_| ix));
        all.map(|ix| self.world.open(ix)).collect()
    }
    fn listen(&mut self, line: usize) {
        let connection = &mut self.lines[line];
        while let Some((reply, protocol)) = self.world.receive_reply(connection.client) {
            let bytes = reply.encode(protocol);
            self.traffic[line / CONNECTIONS].received += bytes.len() as u64;
            connection.heard.push_back(whole(&bytes));
        }
        if self.world.dial_state(connection.client) == DialState::Closed && !connection.gone {
            connection.gone = true;
            connection.heard.push_back(Value::Closed);
        }
    }
}

fn whole(bytes: &[u8]) -> Value {
    let read = read(bytes);
    let (value, _) =
        read.filter(|(_, len)| *len == bytes.len()).expect("our own answers are whole");
    value
}
