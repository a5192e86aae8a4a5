//! The simulated servers on which the recorded command scenes run: a six-node cluster, two spares, a server without
//! cluster mode and one with `DEBUG` enabled.

use serde_json::Value;
use slotlab_common::model::Profile;
use slotlab_common::model::config::{Allowed, Config};
use slotlab_common::model::spec::{ContainerIx, Program, Spec};
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Millis, NodeId, Reply, Seed, Time};
use slotlab_engine::sim::{Action, ClientId, World};
use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddrV4};

/// The approximate start time of the recorded servers. `AGE` is their uptime in the first scene with a cluster, just
/// after the masters had sent their ten-second replication ping.
const START: Time = Time::from_unix_s(1_795_385_438);
const AGE: Millis = Millis(11_000);

/// A world with the servers of a scene and its open connections.
pub(crate) struct SceneCluster {
    world: World,
    nodes: BTreeMap<String, ContainerIx>,
    addresses: BTreeMap<ContainerIx, String>,
    connections: BTreeMap<(String, String), ClientId>,
    /// Every id that a node has had, and the node's address.
    ids: BTreeMap<NodeId, String>,
}

impl SceneCluster {
    /// Builds what the scene's `layout` says.
    pub(crate) fn build(scene: &Value, profile: Profile) -> SceneCluster {
        let layout = &scene["layout"];
        let mut names: Vec<(String, String)> = Vec::new();
        for group in ["masters", "replicas", "spare"] {
            for (name, at) in layout[group].as_object().into_iter().flatten() {
                let address = at.as_str().or(at["addr"].as_str()).expect("an address");
                names.push((name.clone(), address.to_owned()));
            }
        }
        for name in ["ALONE", "DBG"] {
            names.push((name.to_owned(), layout[name].as_str().expect("an address").to_owned()));
        }
        let mut cluster = SceneCluster::start(scene, &names, profile);
        if profile != Profile::default() {
            // As the recorder of the later versions does.
            cluster.sleep(Millis(11_000));
        }
        cluster.join(layout);
        cluster.age(scene["scene"].as_str().unwrap_or_default(), &keys(&layout["masters"]));
        cluster
    }

    /// Reproduces the effect of earlier scenes, which were all recorded on the same processes. After scene 05 the
    /// masters had a non-zero replication offset, except M1 once scene 15 had killed and restarted it.
    fn age(&mut self, scene: &str, masters: &[String]) {
        if scene < "06" {
            return;
        }
        for name in masters.iter().filter(|name| scene < "16" || *name != "M1") {
            self.order(name, "FLUSHALL");
        }
        self.sleep(Millis(2000));
    }

    fn start(scene: &Value, names: &[(String, String)], profile: Profile) -> SceneCluster {
        let common = Config {
            cluster_enabled: true,
            cluster_node_timeout: Millis(2000),
            save: Vec::new(),
            repl_diskless_sync_delay: 0,
            ..Config::default()
        };
        let at: Vec<(Ipv4Addr, u16)> = names
            .iter()
            .map(|(_, address)| address.parse::<SocketAddrV4>().expect("an address"))
            .map(|address| (*address.ip(), address.port()))
            .collect();
        let mut spec = Spec::loopback(START, &common.with_profile(profile), &at);
        for ((name, address), container) in names.iter().zip(&mut spec.containers) {
            let Program::Server(server) = &mut container.program else { continue };
            let id = scene["ids"][address].as_str();
            server.node_id = id.map(|id| id.parse().expect("40 digits"));
            server.config.cluster_enabled = name != "ALONE";
            if name == "DBG" {
                server.config.enable_debug_command = Allowed::Yes;
            }
        }
        let ix = |at: usize| ContainerIx(at as u16);
        let mut world = World::new(&spec, Seed(1));
        world.run_until(START + AGE, &mut ());
        SceneCluster {
            world,
            nodes: names.iter().enumerate().map(|(at, n)| (n.0.clone(), ix(at))).collect(),
            addresses: names.iter().enumerate().map(|(at, n)| (ix(at), n.1.clone())).collect(),
            connections: BTreeMap::new(),
            ids: BTreeMap::new(),
        }
    }

    /// Forms the cluster like the recorder's `build_cluster`: slots, epochs, MEET to the first node, REPLICATE.
    fn join(&mut self, layout: &Value) {
        let masters: Vec<String> = keys(&layout["masters"]);
        let replicas: Vec<String> = keys(&layout["replicas"]);
        let mut first = 0;
        for (at, name) in masters.iter().enumerate() {
            let share = 16_384.0 / masters.len() as f64;
            let last = (share * (at + 1) as f64 - 1.0).round_ties_even() as u32;
            self.order(name, &format!("CLUSTER ADDSLOTSRANGE {first} {last}"));
            first = last + 1;
        }
        let (ip, port) = self.address(&masters[0]).split_once(':').map(owned).expect("ip:port");
        for (epoch, name) in masters.iter().chain(&replicas).enumerate() {
            self.order(name, &format!("CLUSTER SET-CONFIG-EPOCH {}", epoch + 1));
        }
        for name in masters.iter().chain(&replicas).skip(1) {
            self.order(name, &format!("CLUSTER MEET {ip} {port}"));
        }
        let (all, copies) = (masters.len() + replicas.len(), replicas.len());
        self.wait_for("everybody knows everybody", |cluster, name| {
            let view = cluster.ask(name, "CLUSTER NODES");
            view.lines().count() == all && !view.contains("handshake")
        });
        for name in &replicas {
            let master = layout["replicas"][name]["of"].as_str().expect("a master");
            let id = self.world.node_id(self.nodes[master]).expect("it runs");
            self.order(name, &format!("CLUSTER REPLICATE {id}"));
        }
        self.wait_for("all agree and replicas are in sync", |cluster, name| {
            let view = cluster.ask(name, "CLUSTER NODES");
            let state = cluster.ask(name, "CLUSTER INFO");
            let link = cluster.ask(name, "INFO replication");
            view.matches("slave").count() == copies
                && state.contains("cluster_state:ok")
                && !link.contains("master_link_status:down")
        });
        self.sleep(Millis(1500));
    }

    fn wait_for(&mut self, what: &str, done: impl Fn(&mut SceneCluster, &str) -> bool) {
        let names: Vec<String> =
            self.nodes.keys().filter(|n| n.starts_with(['M', 'R'])).cloned().collect();
        for _ in 0..600 {
            if names.iter().all(|name| done(self, name)) {
                return;
            }
            self.sleep(Millis(50));
        }
        panic!("half a minute is over before {what}");
    }

    fn order(&mut self, node: &str, line: &str) {
        let reply = self.call(node, "stage", Argv::from(line));
        assert_eq!(reply.map(|r| r.0), Some(Reply::OK), "{node}: {line}");
    }

    fn ask(&mut self, node: &str, line: &str) -> String {
        match self.call(node, "stage", Argv::from(line)) {
            Some((Reply::Bulk(text) | Reply::Verbatim(text), _)) => {
                String::from_utf8_lossy(&text).into_owned()
            }
            other => panic!("{node}: {line}: {other:?}"),
        }
    }

    /// A node's address, such as `127.0.0.1:7001`.
    pub(crate) fn address(&self, node: &str) -> &str {
        &self.addresses[&self.nodes[node]]
    }

    /// Lets time pass.
    pub(crate) fn sleep(&mut self, span: Millis) {
        let until = self.world.now() + span;
        self.world.run_until(until, &mut ());
    }

    /// Kills a node with SIGKILL.
    pub(crate) fn kill(&mut self, node: &str) {
        let action = Action::Crash(self.nodes[node]);
        self.world.apply(&action, &mut ()).expect("it runs");
    }

    /// Sends a command on one of a node's named connections and waits for the answer.
    pub(crate) fn call(&mut self, node: &str, conn: &str, argv: Argv) -> Option<(Reply, Protocol)> {
        let client = self.connection(node, conn);
        self.world.send(client, argv);
        self.receive(node, conn)
    }

    /// Waits for the next message on a connection.
    pub(crate) fn receive(&mut self, node: &str, conn: &str) -> Option<(Reply, Protocol)> {
        let client = self.connection(node, conn);
        let deadline = self.world.now() + Millis(10_000);
        loop {
            if let Some(heard) = self.world.receive_reply(client) {
                return Some(heard);
            }
            if !self.world.step_event(deadline, &mut ()) {
                return None;
            }
        }
    }

    fn connection(&mut self, node: &str, conn: &str) -> ClientId {
        let key = (node.to_owned(), conn.to_owned());
        if let Some(client) = self.connections.get(&key) {
            return *client;
        }
        let client = self.world.open(self.nodes[node]);
        self.connections.insert(key, client);
        client
    }

    /// Remembers each node's current ID for [`SceneCluster::normalise`].
    fn learn_ids(&mut self) {
        for (ix, address) in &self.addresses {
            if let Some(id) = self.world.node_id(*ix) {
                self.ids.insert(id, address.clone());
            }
        }
    }

    /// A recorded word with `<id:IP:PORT>` replaced by the id that the node has here.
    pub(crate) fn localise(&mut self, word: &str) -> String {
        self.learn_ids();
        let mut text = word.to_owned();
        for (ix, address) in &self.addresses {
            if let Some(id) = self.world.node_id(*ix) {
                text = text.replace(&format!("<id:{address}>"), &id.to_string());
            }
        }
        text
    }

    /// An answer as the recordings normalise it: ids replaced by `<id:IP:PORT>`.
    pub(crate) fn normalise(&mut self, bytes: &[u8]) -> Vec<u8> {
        self.learn_ids();
        let mut bytes = bytes.to_vec();
        for (id, address) in &self.ids {
            let (id, name) = (id.to_string(), format!("<id:{address}>"));
            while let Some(at) = bytes.windows(40).position(|window| window == id.as_bytes()) {
                bytes.splice(at..at + 40, name.bytes());
            }
        }
        bytes
    }
}

fn keys(object: &Value) -> Vec<String> {
    object.as_object().into_iter().flatten().map(|(key, _)| key.clone()).collect()
}

fn owned((a, b): (&str, &str)) -> (String, String) {
    (a.to_owned(), b.to_owned())
}
