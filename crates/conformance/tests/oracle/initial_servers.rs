//! Reconstructs the state of the servers before a recorded command, either as scripted stand-ins or in the engine.
//!
//! Part of the state is recorded (`cluster_nodes_before`). The rest is inferred from the command's error: that a server
//! has a key, requires a password, or is not in cluster mode.

use crate::recording::{arguments, text};
use crate::support::engine::{Engine, ServerSpec, recorded_config};
use crate::support::scripted::{Kind, Scripted};
use crate::support::transcript::unescape;
use serde_json::Value;
use slotlab_common::model::{Config, Topology};
use slotlab_common::primitives::{Millis, NodeId, Rng, Seed, SlotSet, Time};
use std::collections::BTreeMap;

/// How long before the command the servers are started.
const PREPARATION: Millis = Millis::from_s(15);
/// How long nodes need to know each other, or a one-node cluster to become ok.
const SETTLED: Millis = Millis::from_s(4);

/// The initial state of one server.
#[derive(Clone, Debug)]
struct InitialServer {
    address: String,
    id: NodeId,
    kind: Kind,
    password: Option<String>,
    has_key: bool,
    slots: SlotSet,
    epoch: u64,
    /// The addresses of the nodes that it knows.
    knows: Vec<String>,
}

/// The initial state of all servers.
#[derive(Clone, Debug, Default)]
pub(crate) struct InitialServers(Vec<InitialServer>);

impl InitialServer {
    fn new(address: &str, id: NodeId) -> InitialServer {
        InitialServer {
            address: address.to_owned(),
            id,
            kind: Kind::Node,
            password: None,
            has_key: false,
            slots: SlotSet::EMPTY,
            epoch: 0,
            knows: Vec::new(),
        }
    }
    fn config(&self) -> Config {
        Config {
            cluster_enabled: self.kind != Kind::Standalone,
            requirepass: self.password.clone(),
            masterauth: self.password.clone(),
            ..recorded_config()
        }
    }
}

impl InitialServers {
    /// Empty nodes with these ids.
    pub(crate) fn fresh(ids: &BTreeMap<String, NodeId>) -> InitialServers {
        InitialServers(ids.iter().map(|(address, id)| InitialServer::new(address, *id)).collect())
    }

    /// Infers the servers' state from a recorded error or special case.
    pub(crate) fn of(recording: &Value) -> InitialServers {
        let screen = unescape(text(recording, "tty_output_esc"));
        let said = format!(
            "{}{}{}",
            text(recording, "stdout"),
            text(recording, "stderr"),
            String::from_utf8_lossy(&screen)
        );
        let known = ids_said(&said);
        let views = recording["cluster_nodes_before"].as_object().cloned().unwrap_or_default();
        let named = arguments(recording).into_iter().filter(|word| word.contains(':'));
        let met = views.values().filter_map(Value::as_str).flat_map(addresses_in);
        let mut addresses: Vec<String> =
            named.map(|word| plain(&word)).chain(views.keys().cloned()).chain(met).collect();
        addresses.sort();
        addresses.dedup();
        addresses.retain(|address| {
            let port = address.rsplit_once(':').map_or("", |(_, port)| port);
            let refused = format!("Could not connect to Redis at {address}: ");
            port.parse::<u16>().is_ok() && !said.contains(&refused)
        });
        let mut rng = Rng::new(Seed(7), 0);
        let existing = |address: &String| {
            let id = known.get(address).copied().unwrap_or_else(|| NodeId::random(&mut rng));
            let view = views.get(address).and_then(Value::as_str).unwrap_or("");
            let password = password(recording, address, &said);
            with_recorded_state(
                InitialServer { password, ..InitialServer::new(address, id) },
                view,
                &said,
            )
        };
        InitialServers(addresses.iter().map(existing).collect())
    }

    /// The servers as scripted stand-ins, which answer without a simulation.
    pub(crate) fn scripted(&self) -> Scripted {
        let mut cluster = Scripted::default();
        for existing in &self.0 {
            let server = cluster.add(&existing.address, existing.id);
            server.kind = existing.kind;
            server.has_key = existing.has_key;
            server.slots = existing.slots.clone();
            server.epoch = existing.epoch;
            server.strangers = existing.knows.len();
        }
        cluster
    }

    /// The servers in the engine, brought to their state by commands, with the clock at `at`.
    pub(crate) fn engine(&self, at: Time) -> Engine {
        let planned = |existing: &InitialServer| ServerSpec {
            address: existing.address.clone(),
            id: existing.id,
            config: existing.config(),
        };
        let servers: Vec<ServerSpec> = self.0.iter().map(planned).collect();
        let mut engine = Engine::boot(&servers, at - PREPARATION);
        for existing in &self.0 {
            prepare(&mut engine, existing);
        }
        for existing in self.0.iter().filter(|existing| existing.has_key) {
            engine.send(&existing.address, "CLUSTER ADDSLOTSRANGE 0 16383");
        }
        engine.wait(SETTLED);
        for existing in self.0.iter().filter(|existing| existing.has_key) {
            engine.send(&existing.address, "SET key value");
            engine.send(&existing.address, "CLUSTER DELSLOTSRANGE 0 16383");
        }
        engine.wait_until(at);
        engine
    }
}

fn prepare(engine: &mut Engine, existing: &InitialServer) {
    for (first, last) in existing.slots.ranges() {
        engine.send(&existing.address, &format!("CLUSTER ADDSLOTSRANGE {first} {last}"));
    }
    if existing.epoch > 0 {
        engine.send(&existing.address, &format!("CLUSTER SET-CONFIG-EPOCH {}", existing.epoch));
    }
    for other in &existing.knows {
        engine.send(&existing.address, &format!("CLUSTER MEET {}", other.replace(':', " ")));
    }
}

/// A server's password: the one on the command line, unless the recorded error implies otherwise.
fn password(recording: &Value, address: &str, said: &str) -> Option<String> {
    let argv = arguments(recording);
    let given = argv.iter().position(|word| ["-a", "--pass"].contains(&word.as_str()));
    let given = given.and_then(|at| argv.get(at + 1)).cloned();
    let replied = format!("Node {address} replied with error:\n");
    match said.split_once(&replied).map(|(_, error)| error) {
        Some(error) if error.starts_with("WRONGPASS") => Some("another".to_owned()),
        Some(error) if error.contains("without any password configured") => None,
        _ if said.contains(&format!("[ERR] Node {address} NOAUTH")) => Some("secret".to_owned()),
        _ => given,
    }
}

/// Completes a server's state from its recorded `CLUSTER NODES` and the recorded errors.
fn with_recorded_state(mut existing: InitialServer, view: &str, said: &str) -> InitialServer {
    let error = |words: &str| said.contains(&format!("[ERR] Node {} {words}", existing.address));
    if error("is not configured as a cluster node") {
        existing.kind = Kind::Standalone;
    }
    if existing.password.is_some() {
        existing.kind = Kind::Locked;
    }
    existing.knows = addresses_in(view).filter(|known| *known != existing.address).collect();
    // "is not empty" means that it knows other nodes or has a key, and only the former is recorded.
    existing.has_key = error("is not empty") && existing.knows.is_empty();
    if let Some(own) = view.lines().find(|line| line.contains("myself")) {
        // The recording has a name in place of the id.
        let (_, rest) = own.split_once(' ').unwrap_or(("", own));
        let line = format!("{} {rest}", NodeId::ZERO);
        let topology: Topology = line.parse().expect("a recorded CLUSTER NODES line");
        existing.slots = topology.nodes[0].slots.clone();
        existing.epoch = topology.nodes[0].config_epoch.0;
    }
    existing
}

/// The addresses of the nodes in a view whose address is known.
fn addresses_in(view: &str) -> impl Iterator<Item = String> {
    let addresses = view.lines().filter_map(|line| line.split(' ').nth(1)?.split('@').next());
    addresses.filter(|address| !address.starts_with(':')).map(str::to_owned)
}

/// Reduces `host:port@bus port` to `host:port`, with `localhost` resolved.
fn plain(word: &str) -> String {
    let address = word.split('@').next().unwrap_or(word);
    address.replace("localhost", "127.0.0.1")
}

/// The node IDs in the `M:` and `S:` blocks of redis-cli's output, by address.
fn ids_said(said: &str) -> BTreeMap<String, NodeId> {
    let block = |line: &str| {
        let line = line.strip_prefix("\x1b[0m").unwrap_or(line).trim_end();
        let (id, address) =
            line.strip_prefix("M: ").or(line.strip_prefix("S: "))?.split_once(' ')?;
        Some((plain(address), id.parse().ok()?))
    };
    said.lines().filter_map(block).collect()
}
