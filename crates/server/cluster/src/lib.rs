//! One node's view of the cluster: known nodes, slot owners, epochs and bus links.
//!
//! Start with [`Cluster`], returned by `Node::cluster`. [`Cluster::peers`] lists the known nodes,
//! [`Cluster::owner`] finds a slot's owner, and [`Cluster::topology`] gives the contents of
//! `CLUSTER NODES`. Methods identify a node by a [`PeerIx`], which [`Cluster::peer`] turns into a
//! [`Peer`].
//!
//! The view comes from bus packets and timeouts, so it can be stale and can differ between nodes.
//! The current epoch never decreases, except by `CLUSTER RESET HARD`, and a node votes at most once
//! per epoch.
//!
//! In Redis: `clusterState` (cluster.h), cluster.c 7.0.15. Spec: bus, failure, failover, epochs.

mod activity;
mod admin;
mod bits;
mod bits_table;
mod boot;
mod buffer;
mod check_schedule;
mod conf;
mod connections;
mod counters;
mod cron;
mod data_side;
mod directory;
mod election;
mod epoch;
mod extensions;
mod failure;
mod gossip;
mod gossip_section;
mod handshake;
mod header;
mod manual;
mod membership;
mod migration;
mod numbering;
mod open_slots;
mod order;
mod outgoing;
mod owners;
mod ownership;
mod pages;
mod parse_conf;
mod peer_ix;
mod pins;
mod prefetch;
mod promotion;
mod ranking;
mod receive;
mod record;
mod relations;
mod report;
mod restored_links;
mod roster;
mod routine;
mod row_mask;
mod send;
mod shards;
mod slots;
mod stamp;
mod state;
mod topology_log;
mod vote;

pub use counters::Counters;
pub use data_side::{BusContext, ClusterEffect, DataSide};
pub use parse_conf::{FoundConf, LoadedConf, read_common};
pub use peer_ix::PeerIx;
pub use pins::{Identity, NodePins};
pub use record::BusLink;
pub use report::LinkRow;
pub use roster::{FailureReport, Peer};
pub use stamp::Stamp;

use check_schedule::PeerCheckSchedule;
use connections::BusConnections;
use election::Election;
use manual::ManualFailover;
use roster::Roster;
use slotlab_common::model::Epoch;
use slotlab_common::model::profile::Rules;
use slotlab_common::primitives::{NodeId, Time};
use slots::SlotTable;
use state::ClusterState;
use std::collections::BTreeMap;

/// One node's view of the cluster. To change it, send the node `CLUSTER` commands.
#[derive(Clone, Debug)]
pub struct Cluster {
    rules: &'static Rules,
    /// The extra fields that each node announces besides its hostname. Empty in Redis 7.0.
    extensions: extensions::ExtensionTable,
    /// The nodes introduced by `CLUSTER MEET` that have not answered yet. Kept only in versions that log this.
    meeting: Vec<PeerIx>,
    roster: Roster,
    slots: SlotTable,
    connections: BusConnections,
    check_schedule: PeerCheckSchedule,
    current_epoch: Epoch,
    last_vote_epoch: Epoch,
    state: ClusterState,
    election: Election,
    manual: ManualFailover,
    counters: Counters,
    /// The type number of the packets to ignore, set by `DEBUG DROP-CLUSTER-PACKET-FILTER`.
    dropped_packet_type: Option<i64>,
    /// For each forgotten node ID, the Unix second until which gossip cannot reintroduce it.
    blacklist: BTreeMap<NodeId, u64>,
    /// How often `clusterCron` has run.
    ticks: u64,
    /// The number of `PFAIL` nodes at the last cron tick. Every packet includes gossip about that many.
    pfail_count: usize,
    /// The cached state that replica migration needs. Cleared when it may have changed.
    orphans: Option<migration::ReplicaCounts>,
    /// The failure reports about each node that has any.
    reports: BTreeMap<PeerIx, Vec<FailureReport>>,
    /// For each `PFAIL` node, how many times `nodes.conf` had been saved when it was flagged.
    suspected: BTreeMap<PeerIx, u32>,
    /// For each master, when this node last voted for one of its replicas.
    voted: BTreeMap<PeerIx, Stamp>,
    /// For each orphaned master, since when this replica has seen it without working replicas.
    orphaned: BTreeMap<PeerIx, Stamp>,
    file: conf::File,
    todo: Todo,
    /// The total number of packets sent as of the last `before_sleep`.
    sent_at_last_sleep: u64,
    /// The header of the last packet that this node sent, cached for reuse.
    shared_header: Option<header::SharedHeader>,
    pins: Option<Box<pins::NodePins>>,
}

/// The work to do in the next `before_sleep`. In Redis: `CLUSTER_TODO_*`.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
struct Todo {
    manual_failover: bool,
    failover: bool,
    state: bool,
    save: bool,
    /// The save must be fsynced before anything is sent.
    sync: bool,
    /// Broadcast a `PONG` to all nodes.
    broadcast: bool,
}

impl Todo {
    #[inline]
    fn is_empty(self) -> bool {
        !(self.manual_failover
            | self.failover
            | self.state
            | self.save
            | self.sync
            | self.broadcast)
    }
}

impl Cluster {
    /// Checks that the node, link and slot tables agree. It visits every node and is meant for
    /// tests.
    ///
    /// # Panics
    ///
    /// If the tables are inconsistent.
    pub fn check(&self) {
        for (ix, peer) in self.peers() {
            self.roster.check(ix);
            for link in peer.link().into_iter().chain(peer.inbound()) {
                assert_eq!(
                    self.connections.get(link.conn).and_then(|connection| connection.peer),
                    Some(ix),
                    "a link's connection names its peer"
                );
            }
        }
        let owned: u16 = self.peers().map(|(_, peer)| peer.slots().len()).sum();
        assert_eq!(owned, self.assigned_count(), "an assigned slot has one owner");
    }

    /// Handles a jump of the wall clock from `before` to `after`. The next cron ticks check every node.
    pub fn on_clock_jump(&mut self, before: Time, after: Time) {
        self.check_schedule.on_clock_jump(Stamp::from(before.max(after)));
    }
    /// Schedules a save of `nodes.conf` before the process sleeps.
    fn save(&mut self) {
        self.todo.save = true;
    }
    /// Like [`Cluster::save`], with an fsync, so that a vote or claim survives a crash.
    fn save_and_fsync(&mut self) {
        self.todo.save = true;
        self.todo.sync = true;
    }
    /// Like [`Cluster::save`], and also schedules a recomputation of the cluster state.
    fn save_and_update_state(&mut self) {
        self.todo.save = true;
        self.todo.state = true;
        self.orphans = None;
    }

    /// A fast path for [`Cluster::before_sleep`] when no work is pending. Returns false if the full call is needed.
    #[inline(always)]
    pub fn try_fast_sleep(&mut self) -> bool {
        let is_idle = self.todo.is_empty() && self.slots.lost.is_empty();
        if is_idle {
            self.sent_at_last_sleep = self.counters.total_sent();
        }
        is_idle
    }

    /// Does the pending work at the end of an event loop iteration. Returns true if work remains and a packet was sent,
    /// since the writable socket starts the next iteration at once.
    ///
    /// In Redis: `clusterBeforeSleep`.
    #[inline]
    pub fn before_sleep(&mut self, cx: &mut BusContext<'_>) -> bool {
        if !self.slots.lost.is_empty() {
            for slot in std::mem::take(&mut self.slots.lost) {
                ClusterEffect::EndChannels(slot).apply(cx);
            }
        }
        let todo = std::mem::take(&mut self.todo);
        if !todo.is_empty() {
            self.do_before_sleep(todo, cx);
        }
        let sent = self.counters.total_sent();
        let wrote = std::mem::replace(&mut self.sent_at_last_sleep, sent) != sent;
        wrote && !self.todo.is_empty()
    }

    #[inline(never)]
    fn do_before_sleep(&mut self, todo: Todo, cx: &mut BusContext<'_>) {
        cx.out.availability_changed = true;
        if todo.manual_failover {
            if self.me().is_replica() {
                self.manual_failover_step(cx);
                self.failover_step(cx);
            }
        } else if todo.failover {
            // A ranked election may start at once, so update the state first to log the failure before it.
            if todo.state && self.rules.ranked_elections {
                self.update_state(cx);
            }
            self.failover_step(cx);
        }
        if todo.state {
            self.update_state(cx);
        }
        if todo.save {
            self.save_config();
            cx.out.disk_syncs += u32::from(todo.sync || self.rules.replaces_nodes_conf);
        }
        if todo.broadcast {
            self.broadcast_pong(cx);
        }
    }
}
