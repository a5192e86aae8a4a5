//! Creates worlds with an already formed cluster, by giving every server a `nodes.conf`.
//!
//! It is for tests and benchmarks that are not about joining, which takes minutes for a thousand nodes.

use crate::sim::World;
use slotlab_common::model::message::{Epoch, Flags};
use slotlab_common::model::spec::Program;
use slotlab_common::model::topology::{Address, NodeLine, Topology};
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{NodeId, Rng, Seed, Slot, SlotSet, Time};
use std::net::Ipv4Addr;

/// The RNG stream for the node IDs of a ready cluster.
const IDS_STREAM: u64 = 3;
/// Up to this many servers each get their own `nodes.conf` and connect to each other normally. For more, connecting
/// would take a minute and the files 130 MB of a recording, so they share one file and start with their links
/// established (see `link_restore`).
const MAX_SEPARATE_CONFS: u16 = 400;

impl World {
    /// Creates a cluster that is already formed, on `127.0.0.1` with ports from 7001.
    ///
    /// The first `masters` servers share the slots evenly. `replicas` is the total number of
    /// replicas, which are assigned to the masters in turn. Each server is named after its port and
    /// uses `config`, which must have `cluster_enabled` set.
    ///
    /// **This is not how `redis-cli --cluster create` allocates slots or assigns replicas.** The
    /// second of three masters gets 5461-10921 here, and 5461-10922 in Redis. For Redis's layout,
    /// use `slotlab::Cluster::builder` and `into_world`.
    ///
    /// The servers start as time advances from `start`, each with a `nodes.conf` that describes the
    /// cluster. Run until [`World::is_settled`] before injecting faults: a replica cannot be
    /// elected before its first synchronization.
    ///
    /// # Panics
    /// If there are replicas but no masters.
    pub fn ready(start: Time, masters: u16, replicas: u16, config: &Config, seed: Seed) -> World {
        World::ready_at(7001, start, masters, replicas, config, seed)
    }

    /// Like [`World::ready`], with ports from `first_port`.
    ///
    /// The last port must be at most 55535, because each cluster bus port is 10000 higher.
    pub fn ready_at(
        first_port: u16,
        start: Time,
        masters: u16,
        replicas: u16,
        config: &Config,
        seed: Seed,
    ) -> World {
        let first_slot_of = |n: u16| u32::from(Slot::COUNT) * u32::from(n) / u32::from(masters);
        let ranges: Vec<_> =
            (0..masters).map(|n| (first_slot_of(n), first_slot_of(n + 1) - 1)).collect();
        let count = masters + replicas;
        let addresses: Vec<_> = (0..count).map(|n| (Ipv4Addr::LOCALHOST, first_port + n)).collect();
        let mut spec = Spec::loopback(start, config, &addresses);
        let mut rng = Rng::new(seed, IDS_STREAM);
        let ids: Vec<NodeId> = (0..count).map(|_| NodeId::random(&mut rng)).collect();
        for (n, container) in spec.containers.iter_mut().enumerate() {
            container.service = (usize::from(first_port) + n).to_string();
            if let Program::Server(server) = &mut container.program {
                server.node_id = Some(ids[n]);
            }
        }
        let line = |n| line(&ids, &ranges, first_port, n);
        let lines: Vec<NodeLine> = (0..count).map(line).collect();
        let conf =
            |nodes| format!("{}vars currentEpoch {masters} lastVoteEpoch 0\n", Topology { nodes });
        if MAX_SEPARATE_CONFS < count {
            spec.shared_nodes_conf = Some(conf(lines).into());
            return World::new(&spec, seed);
        }
        for (n, container) in spec.containers.iter_mut().enumerate() {
            let Program::Server(server) = &mut container.program else { continue };
            let mut own_view = lines.clone();
            own_view[n].flags = own_view[n].flags.with(Flags::MYSELF);
            server.nodes_conf = Some(conf(own_view));
        }
        World::new(&spec, seed)
    }
}

/// The `nodes.conf` line of server `n`. The first `ranges.len()` servers are the masters.
fn line(ids: &[NodeId], ranges: &[(u32, u32)], first_port: u16, n: u16) -> NodeLine {
    let masters = ranges.len() as u16;
    let is_master = n < masters;
    let slots = || {
        let (first, last) = ranges[usize::from(n)];
        (first as u16..=last as u16).filter_map(Slot::new).collect()
    };
    let port = first_port + n;
    NodeLine {
        id: ids[usize::from(n)],
        address: Address {
            ip: Ipv4Addr::LOCALHOST.to_string(),
            port,
            bus_port: port + 10_000,
            hostname: None,
        },
        flags: if is_master { Flags::MASTER } else { Flags::REPLICA },
        master: (!is_master).then(|| ids[usize::from(n % masters)]),
        ping_sent: 0,
        pong_received: 0,
        config_epoch: if is_master { Epoch(u64::from(n) + 1) } else { Epoch(0) },
        connected: true,
        slots: if is_master { slots() } else { SlotSet::EMPTY },
        open_slots: Vec::new(),
    }
}
