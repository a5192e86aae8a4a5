//! Builds a node's cluster view at startup, from its `nodes.conf` or as a new node that knows no others.
//!
//! In Redis: `clusterInit`, `clusterLoadConfig`, `verifyClusterConfigWithData`. Spec: bus 9.

use super::check_schedule::PeerCheckSchedule;
use super::connections::BusConnections;
use super::counters::Counters;
use super::election::Election;
use super::manual::ManualFailover;
use super::parse_conf::FoundConf;
use super::peer_ix::PeerIx;
use super::pins::Identity;
use super::record::PeerRecord;
use super::roster::Roster;
use super::slots::SlotTable;
use super::stamp::Stamp;
use super::state::ClusterState;
use super::{BusContext, Cluster, Todo, conf, parse_conf};
use slotlab_common::model::message::Flags;
use slotlab_common::model::profile::Rules;
use slotlab_common::model::topology::{NodeLine, SlotDirection};
use slotlab_common::model::{Card, Cards, Config, Epoch, ServerEvent};
use slotlab_common::primitives::{Host, NodeId, Rng, Slot, SlotSet, Time};
use slotlab_context::io::{Effect, Outbox};
use slotlab_context::log::Level;
use std::collections::BTreeMap;
use std::sync::Arc;

impl Cluster {
    /// Builds the view from `nodes_conf`, or from `read` if the file is already parsed. Without a file, creates a lone
    /// master with the ID `preset`, or a random one.
    pub fn boot(
        now: Time,
        config: &Config,
        nodes_conf: Option<&str>,
        read: Option<FoundConf>,
        Identity { preset, pins }: Identity,
        rng: &mut Rng,
        out: &mut Outbox,
    ) -> Cluster {
        let (key, rules) = (rng.next_u64(), config.profile().rules());
        let id = preset.unwrap_or_else(|| NodeId::random(rng));
        let id = pins.as_ref().and_then(|it| it.id).unwrap_or(id);
        let text = nodes_conf.filter(|text| !text.is_empty());
        let (fresh, common) = (text.is_none(), read.as_ref().map(|found| found.conf.clone()));
        let mut cluster = match read.map(Ok).or_else(|| text.map(parse_conf::read)) {
            Some(Ok(found)) => {
                for name in &found.conf.skipped {
                    out.log.write(
                        Level::Warning,
                        format_args!("Skipping unknown cluster config variable '{name}'"),
                    );
                }
                Cluster::restore(now, &found, key, rules)
            }
            Some(Err(why)) if config.cluster_enabled => {
                why.terminate_server(out);
                Cluster::single_node(now, id, key, rules)
            }
            Some(Err(_)) | None => Cluster::single_node(now, id, key, rules),
        };
        cluster.pins = pins;
        if fresh && rules.shard_ids {
            cluster.set_shard(PeerIx::MYSELF, NodeId::random(rng));
        }
        if fresh && config.cluster_enabled {
            if rules.saves_own_ports {
                cluster.configure(config);
            }
            cluster.save_config();
        }
        let refused = out.effects.iter().any(|effect| matches!(effect, Effect::Exit { .. }));
        if config.cluster_enabled && !refused {
            let found =
                if fresh { "No cluster configuration found" } else { "Node configuration loaded" };
            out.log.write(Level::Notice, format_args!("{found}, I'm {}", cluster.myself()));
        }
        cluster.configure(config);
        if let Some(common) = common {
            cluster.number_in_file_order(&common, &mut out.cards);
        }
        cluster
    }

    /// Numbers the node cards in the order of a `nodes.conf` that all nodes share, so that no node needs its own lookup
    /// table (`directory`). Without a shared file, a card must be numbered when a packet first names it, because
    /// fingerprints include these numbers.
    fn number_in_file_order(&mut self, conf: &parse_conf::LoadedConf, cards: &mut Cards) {
        for card in conf.unique_cards() {
            if let Some(ix) = self.find(&card.node) {
                self.roster.number(ix, cards);
            }
        }
    }

    /// The view of a master that knows no other node and owns no slots.
    fn single_node(now: Time, id: NodeId, hash_key: u64, rules: &'static Rules) -> Cluster {
        let no_slots = Arc::new(SlotSet::EMPTY);
        let flags = Flags::MYSELF.with(Flags::MASTER);
        let me = PeerRecord::new(Arc::new(Card::named(id)), Stamp::from(now));
        Cluster {
            rules,
            extensions: Default::default(),
            meeting: Vec::new(),
            roster: Roster::new(flags, me, no_slots.clone(), hash_key),
            slots: SlotTable::new(no_slots),
            connections: BusConnections::default(),
            check_schedule: PeerCheckSchedule::default(),
            current_epoch: Epoch(0),
            last_vote_epoch: Epoch(0),
            state: ClusterState::AT_START,
            election: Election::default(),
            manual: ManualFailover::default(),
            counters: Counters::default(),
            dropped_packet_type: None,
            pins: None,
            blacklist: BTreeMap::new(),
            ticks: 0,
            pfail_count: 0,
            orphans: None,
            reports: BTreeMap::new(),
            suspected: BTreeMap::new(),
            voted: BTreeMap::new(),
            orphaned: BTreeMap::new(),
            file: conf::File::default(),
            todo: Todo::default(),
            sent_at_last_sleep: 0,
            shared_header: None,
        }
    }

    /// Updates this node's own entry from its configuration: announced address, ports, names and the `nofailover` flag.
    pub fn configure(&mut self, config: &Config) {
        let announced =
            |announced: u16, bound_port: u16| if announced == 0 { bound_port } else { announced };
        let card = self.roster.card_mut(PeerIx::MYSELF);
        card.port = announced(config.announce_port, config.port);
        card.bus_port = announced(config.announce_bus_port, config.bus_port());
        if let Some(ip) = config.announce_ip.as_deref().and_then(Host::read) {
            card.ip = Some(ip);
        }
        let hostname = config.announce_hostname.as_deref().map(Arc::from);
        self.roster.set_hostname(PeerIx::MYSELF, hostname);
        if self.rules.shard_ids {
            // A comma would end the name in nodes.conf.
            let name = config
                .get("cluster-announce-human-nodename")
                .filter(|name| !name.is_empty() && !name.contains([',', ' ']));
            self.extensions.edit(PeerIx::MYSELF).name = name.map(Arc::from);
        }
        let bits = self.roster.bits_mut(PeerIx::MYSELF);
        bits.remove(Flags::NOFAILOVER);
        if config.replica_no_failover {
            bits.insert(Flags::NOFAILOVER);
        }
    }

    fn restore(now: Time, found: &FoundConf, hash_key: u64, rules: &'static Rules) -> Cluster {
        let FoundConf { conf, me } = found;
        let lines = &conf.topology.nodes;
        let mut cluster = Cluster::single_node(now, *me, hash_key, rules);
        let others = conf.unique_cards().filter(|card| card.node != *me);
        let record = |card: &Arc<Card>| PeerRecord::new(card.clone(), Stamp::from(now));
        cluster.roster.add_all(others.map(record));
        for (line, card) in lines.iter().zip(&conf.cards) {
            cluster.restore_peer(now, line, card, line.id == *me);
        }
        for line in lines {
            cluster.restore_master(now, line);
        }
        for (line, claim) in lines.iter().zip(&conf.claims) {
            let owner = cluster.find_or_add_peer(now, line.id);
            cluster.slots.restore(&mut cluster.roster, claim, owner);
        }
        let open = conf.topology.node(*me).into_iter().flat_map(|line| &line.open_slots);
        for open in open {
            let peer = cluster.find_or_add_peer(now, open.peer);
            match open.direction {
                SlotDirection::Migrating => cluster.slots.migrating.insert(open.slot, peer),
                SlotDirection::Importing => cluster.slots.importing.insert(open.slot, peer),
            };
        }
        cluster.last_vote_epoch = conf.last_vote_epoch;
        let epochs = cluster.peers().map(|(_, peer)| peer.config_epoch());
        cluster.current_epoch = epochs.fold(conf.current_epoch, Ord::max);
        cluster.save_config();
        cluster
    }

    /// Restores a node's entry from its line. A shared file has no `myself` flag, so if `is_me`, that flag is added and
    /// the failure flags are cleared.
    fn restore_peer(&mut self, now: Time, line: &NodeLine, card: &Arc<Card>, is_me: bool) {
        let ix = self.find_or_add_peer(now, line.id);
        let stamp = |time: u64| if time == 0 { Stamp::NEVER } else { Stamp::from(now) };
        let failure_flags = Flags::FAIL.with(Flags::PFAIL).with(Flags::NOADDR);
        let flags = if is_me && !line.flags.has(Flags::MYSELF) {
            line.flags.without(failure_flags).with(Flags::MYSELF)
        } else {
            line.flags
        };
        self.roster.bits_mut(ix).set_flags(flags);
        match line.address.hostname.as_deref() {
            Some(text) if self.rules.shard_ids => _ = self.read_extensions(ix, text),
            Some(name) => self.roster.set_hostname(ix, Some(Arc::from(name))),
            None => {}
        }
        self.roster.record_mut(ix).card = card.clone();
        let is_replica = flags.has(Flags::REPLICA);
        self.roster.set_config_epoch(ix, if is_replica { Epoch(0) } else { line.config_epoch });
        self.roster.set_ping_sent(ix, stamp(line.ping_sent));
        self.roster.set_pong_received(ix, stamp(line.pong_received));
        if flags.has(Flags::FAIL) {
            self.roster.set_fail_time(ix, Stamp::from(now));
        }
    }

    fn restore_master(&mut self, now: Time, line: &NodeLine) {
        if let Some(master) = line.master {
            let (replica, master) =
                (self.find_or_add_peer(now, line.id), self.find_or_add_peer(now, master));
            self.attach_replica(replica, master);
        }
    }

    /// The index of a node that the file names, which is added if it is not known yet.
    fn find_or_add_peer(&mut self, now: Time, id: NodeId) -> PeerIx {
        self.find(&id).unwrap_or_else(|| {
            let card = Arc::new(Card::named(id));
            self.add_peer(Flags::default(), PeerRecord::new(card, Stamp::from(now)))
        })
    }

    /// Reconciles a master's loaded keys with its slots: it claims unassigned slots that have keys, and marks those of
    /// other nodes as importing.
    pub fn verify_config_with_data(&mut self, cx: &mut BusContext<'_>) {
        for slot in Slot::all() {
            let is_expected =
                self.owner(slot) == Some(PeerIx::MYSELF) || self.importing(slot).is_some();
            if is_expected || !cx.others.has_keys_in(slot) {
                continue;
            }
            match self.owner(slot) {
                None => {
                    cx.out.record_event(ServerEvent::SlotAdopted { slot });
                    self.slots.bind(&mut self.roster, slot, PeerIx::MYSELF);
                }
                Some(owner) => {
                    cx.out.record_event(ServerEvent::SlotHeldForOther {
                        slot,
                        owner: self.peer(owner).id(),
                    });
                    self.slots.importing.insert(slot, owner);
                }
            }
            self.save_and_update_state();
        }
    }
}
