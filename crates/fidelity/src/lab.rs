//! A simulated cluster for experiments, built as the recorded ones were: with `CLUSTER` commands instead of redis-cli.

use super::recorded::Member;
use slotlab_common::model::message::MessageKind;
use slotlab_common::model::spec::{ContainerIx, Latency, RandomDelay};
use slotlab_common::model::{Config, ServerEvent, Spec};
use slotlab_common::primitives::{Millis, NodeId, Reply, Rng, Seed, Time};
use slotlab_engine::node::Node;
use slotlab_engine::node::log::Line;
use slotlab_engine::sim::{Action, Entry, EntryKind, EntrySource, Log, PacketEvent, Place, World};
use std::collections::BTreeMap;

/// A packet of the bus that was sent.
#[derive(Clone, Debug)]
pub(crate) struct SentPacket {
    /// When it was sent.
    pub(crate) at: Time,
    /// The sender.
    pub(crate) from: ContainerIx,
    /// The message type.
    pub(crate) kind: MessageKind,
    /// How many nodes it gossips about.
    pub(crate) gossip: u16,
    /// Whether it answers a ping or a MEET.
    pub(crate) is_reply: bool,
}

/// Collects the facts, log lines and replies of a run, and optionally its bus packets.
#[derive(Default)]
pub(crate) struct EventCollector {
    /// The facts that the nodes reported, with their time and node.
    pub(crate) events: Vec<(Time, ContainerIx, ServerEvent)>,
    /// Lines of the servers' logs.
    pub(crate) logged: Vec<(Time, ContainerIx, Line)>,
    /// Replies to commands.
    replies: Vec<Reply>,
    /// The packets sent while `on` was true.
    pub(crate) packets: Vec<SentPacket>,
    /// Whether packets are remembered.
    pub(crate) records_packets: bool,
    /// The number of delivered pings that are not answered yet, by sender and receiver.
    unanswered_pings: BTreeMap<(ContainerIx, ContainerIx), u32>,
}

impl Log for EventCollector {
    fn entry(&mut self, entry: Entry) {
        match (entry.source, entry.kind.clone()) {
            (EntrySource::Container(ix), EntryKind::Server(fact)) => {
                self.events.push((entry.at, ix, fact))
            }
            (EntrySource::Container(ix), EntryKind::Logged(line)) => {
                self.logged.push((entry.at, ix, line))
            }
            (_, EntryKind::Reply(reply)) => self.replies.push(reply),
            _ => {}
        }
    }
    fn wants_packets(&self) -> bool {
        self.records_packets
    }
    fn packet(&mut self, at: Time, event: PacketEvent<'_>) {
        let (note, message, sent) = match event {
            PacketEvent::Sent(note, Some(message)) | PacketEvent::Held(note, Some(message)) => {
                (note, message, true)
            }
            PacketEvent::Delivered(note, Some(message)) => (note, message, false),
            _ => return,
        };
        let (Place::Container(from), Place::Container(to)) = (note.from, note.to) else { return };
        let kind = message.kind();
        if !sent {
            if matches!(kind, MessageKind::Ping | MessageKind::Meet) {
                *self.unanswered_pings.entry((from, to)).or_default() += 1;
            }
            return;
        }
        let gossip = message.gossip().len() as u16;
        let open = self
            .unanswered_pings
            .get_mut(&(to, from))
            .filter(|open| kind == MessageKind::Pong && 0 < **open);
        let is_reply = open.map(|open| *open -= 1).is_some();
        self.packets.push(SentPacket { at, from, kind, gossip, is_reply });
    }
}

/// How long the experimenter waits for a reply.
const TIMEOUT_MS: u64 = 50;

/// A simulated cluster and the events collected from it.
pub(crate) struct Lab {
    /// The world it runs in.
    pub(crate) world: World,
    /// The events collected so far.
    pub(crate) collector: EventCollector,
    /// Its members, in the order of their containers.
    pub(crate) members: Vec<Member>,
    /// The random number generator that decides when the experiment acts.
    pub(crate) rng: Rng,
}

impl Lab {
    /// Builds a cluster in which all nodes know each other, all replicas are in sync and every state is ok.
    pub(crate) fn build(
        members: &[Member],
        config: &Config,
        wake_up: RandomDelay,
        seed: u64,
    ) -> Lab {
        let mut lab = Lab::without_meeting(members, config, wake_up, seed, |n| n + 1);
        lab.introduce();
        lab.attach_replicas();
        lab
    }

    /// Starts servers that own their slots but have not met. `epoch` maps a member's index to its config epoch.
    pub(crate) fn without_meeting(
        members: &[Member],
        config: &Config,
        wake_up: RandomDelay,
        seed: u64,
        epoch: fn(usize) -> usize,
    ) -> Lab {
        let at: Vec<_> = members.iter().map(|m| (m.ip, m.port)).collect();
        let mut spec = Spec::loopback(Time::from_unix_s(1_726_896_968), config, &at);
        spec.disk_sync = if config.profile() == slotlab_common::model::Profile::Valkey91 {
            VALKEY_DISK_SYNC
        } else {
            DISK_SYNC
        };
        spec.wake_up_delay = wake_up;
        spec.latency = LOOPBACK;
        let world = World::new(&spec, Seed(seed));
        let rng = Rng::new(Seed(seed), 77);
        let mut lab =
            Lab { world, collector: EventCollector::default(), members: members.to_vec(), rng };
        lab.run(2000);
        lab.assign_slots(epoch);
        lab
    }

    fn assign_slots(&mut self, epoch: fn(usize) -> usize) {
        let masters = self.members.iter().filter(|m| m.master.is_none()).count();
        for n in 0..self.members.len() {
            let name = self.members[n].name.clone();
            if n < masters {
                let share = |n: usize| (16384.0 * n as f64 / masters as f64).round() as u32;
                let (first, last) = (share(n), share(n + 1) - 1);
                self.command(&name, &format!("CLUSTER ADDSLOTSRANGE {first} {last}"));
            }
            self.command(&name, &format!("CLUSTER SET-CONFIG-EPOCH {}", epoch(n)));
        }
    }

    fn introduce(&mut self) {
        let first = self.members[0].clone();
        for n in 1..self.members.len() {
            let name = self.members[n].name.clone();
            self.command(&name, &format!("CLUSTER MEET {} {}", first.ip, first.port));
        }
        let count = self.members.len();
        self.wait_for(60_000, "all to know all", |node| {
            node.cluster().known_count() == count
                && node.cluster().peers().all(|(_, peer)| !peer.in_handshake())
        });
    }

    fn attach_replicas(&mut self) {
        for n in 0..self.members.len() {
            let member = self.members[n].clone();
            if let Some(master) = member.master {
                let id = self.id(&master);
                self.command(&member.name, &format!("CLUSTER REPLICATE {id}"));
            }
        }
        self.wait_for(60_000, "all replicas in sync and all states ok", |node| {
            let replication = node.replication();
            node.cluster().state_ok()
                && (replication.master().is_none() || replication.link_is_up())
        });
    }

    /// Runs the simulation for `ms` milliseconds.
    pub(crate) fn run(&mut self, ms: u64) {
        let until = self.world.now() + Millis(ms);
        self.world.run_until(until, &mut self.collector);
    }

    /// Runs for `least_ms` plus a random part of `more_ms`, so that the next action hits the timers at a random phase.
    pub(crate) fn run_with_jitter(&mut self, least_ms: u64, more_ms: u64) {
        let us = self.rng.below(more_ms * 1000);
        let until = (self.world.now() + Millis(least_ms)).plus_micros(us);
        self.world.run_until(until, &mut self.collector);
    }

    /// Gives each server's timer a random phase, as servers have that were started one after another.
    pub(crate) fn randomize_timers(&mut self) {
        for ix in (0..self.members.len() as u16).map(ContainerIx) {
            self.world.apply(&Action::Pause(ix), &mut self.collector).expect("it runs");
            self.run_with_jitter(100, 100);
            self.world.apply(&Action::Resume(ix), &mut self.collector).expect("it is paused");
        }
    }

    /// Runs until `ms` milliseconds after `start`, unless that time has passed.
    pub(crate) fn run_to(&mut self, start: Time, ms: f64) {
        let until = start.plus_micros((ms * 1000.0) as u64);
        self.world.run_until(until.max(self.world.now()), &mut self.collector);
    }

    /// Waits until `ready` holds for every running server.
    pub(crate) fn wait_for(&mut self, most_ms: u64, what: &str, ready: impl Fn(&Node) -> bool) {
        assert!(
            self.try_wait_for(most_ms, |lab| lab.world.nodes().all(|(_, node)| ready(node))),
            "no {what}"
        );
    }

    /// Runs until `ready` holds, checking every 20 ms. Returns false on a timeout.
    pub(crate) fn try_wait_for(&mut self, most_ms: u64, ready: impl Fn(&Lab) -> bool) -> bool {
        let end = self.world.now() + Millis(most_ms);
        while self.world.now() < end {
            if ready(self) {
                return true;
            }
            self.run(20);
        }
        false
    }

    /// Sends a command and waits a moment for the reply, if one comes.
    pub(crate) fn command(&mut self, name: &str, line: &str) -> Option<Reply> {
        self.collector.replies.clear();
        self.send(name, line);
        for _ in 0..TIMEOUT_MS {
            self.run(1);
            if let Some(reply) = self.collector.replies.pop() {
                return Some(reply);
            }
        }
        None
    }

    /// Sends a command.
    pub(crate) fn send(&mut self, name: &str, line: &str) {
        let argv = line.split_whitespace().map(str::to_owned).collect();
        let node = self.ix(name);
        self.act(&Action::Command { node, argv });
    }

    /// Sends a command and lets a moment pass, whether or not it is answered.
    pub(crate) fn send_and_wait(&mut self, name: &str, line: &str) {
        self.send(name, line);
        self.run(1);
    }

    /// Applies an action to the world.
    pub(crate) fn act(&mut self, action: &Action) {
        self.world.apply(action, &mut self.collector).expect("the action is possible");
    }

    /// The container of a member.
    pub(crate) fn ix(&self, name: &str) -> ContainerIx {
        let n = self.members.iter().position(|m| m.name == name).expect("a member's name");
        ContainerIx(n as u16)
    }
    /// The name of a container.
    pub(crate) fn name(&self, ix: ContainerIx) -> &str {
        &self.members[usize::from(ix.0)].name
    }
    /// The id of a running member.
    pub(crate) fn id(&self, name: &str) -> NodeId {
        self.node(name).cluster().myself()
    }
    /// A running member.
    pub(crate) fn node(&self, name: &str) -> &Node {
        self.world.node(self.ix(name)).expect("it runs")
    }
    /// The total number of bus packets sent so far, from the servers' own counters.
    pub(crate) fn bus_messages(&self) -> u64 {
        let sent = |(_, node): (_, &Node)| node.cluster().counters().total_sent();
        self.world.nodes().map(sent).sum()
    }
    /// The number of collected packets of each type.
    pub(crate) fn count_packets(&self) -> BTreeMap<MessageKind, u64> {
        let mut counts = BTreeMap::new();
        for sent in &self.collector.packets {
            *counts.entry(sent.kind).or_default() += 1;
        }
        counts
    }
}

/// A loopback keeps the order of packets, whichever connection they belong to.
const LOOPBACK: Latency = Latency { base_us: 30, jitter_us: 0 };
/// The wake-up delay, fitted to the time that the recorded servers took to answer a ping on two shared cores: a median
/// of 0.3 ms, 0.7 at the 75th percentile, 1.4 at the 90th and 3.0 at the 99th.
pub(crate) const WAKE_UP: RandomDelay = RandomDelay { base_us: 20, median_us: 380 };
/// The disk sync delay, fitted to the recorded time from a vote request to the vote, which includes the voter's
/// wake-up: 0.7 to 3.3 ms, with a median of 1.1.
const DISK_SYNC: RandomDelay = RandomDelay { base_us: 200, median_us: 600 };
/// Valkey was recorded on a slower disk: a round of votes, with its two syncs, took at least 2 ms and usually 4 to 5.
const VALKEY_DISK_SYNC: RandomDelay = RandomDelay { base_us: 1000, median_us: 800 };

/// The configuration of the recorded servers.
pub(crate) fn config(node_timeout_ms: u64) -> Config {
    Config {
        cluster_enabled: true,
        cluster_node_timeout: Millis(node_timeout_ms),
        repl_diskless_sync_delay: 0,
        save: Vec::new(),
        ..Config::default()
    }
}
