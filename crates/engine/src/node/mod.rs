//! One Redis server, as a deterministic state machine.
//!
//! # Inspect a server
//!
//! [`World::node`](crate::sim::World::node) returns the [`Node`] of a running server. Reading it
//! does not affect the simulation.
//!
//! | Method | Returns | Module |
//! |---|---|---|
//! | [`Node::cluster`] | Known nodes, slot owners and epochs | [`cluster`] |
//! | [`Node::keyspace`] | Keys, values and expiry times | [`keyspace`] |
//! | [`Node::replication`] | The replication ID, offset and links | [`replication`] |
//! | [`Node::clients`] | Client connections | [`clients`] |
//! | [`Node::disk`] | The files that would survive a crash | [`persistence`] |
//!
//! # Drive a server without a `World`
//!
//! A node reads no clock, does no I/O and has its own seeded RNG. Start it with [`Node::boot`],
//! pass each [`Input`] and the time to [`Node::step`], and perform the effects that it leaves in
//! the [`Outbox`]. Send [`Input::Cron`] every 100 ms to run its timers.
//!
//! ```
//! use slotlab_engine::node::Node;
//! use slotlab_engine::node::io::{ConnId, Effect, Input, Outbox, Port};
//! use slotlab_engine::node::persistence::Disk;
//! use slotlab_common::model::{spec::Server, stream::ClientData};
//! use slotlab_common::primitives::{Argv, Seed, Time};
//!
//! let now = Time::from_unix_s(1_700_000_000);
//! let mut out = Outbox::default();
//! let mut node = Node::boot(now, &Server::default(), &Disk::default(), Seed(1), &mut out);
//!
//! // Reserve connection 0 for a client.
//! let conn = ConnId(0);
//! out.next_connection = 1;
//! let [peer, local] = [40_000, 6379].map(|port| ([127, 0, 0, 1], port).into());
//! node.step(now, Input::Accepted { conn, port: Port::Client, peer, local }, &mut out);
//!
//! let data = ClientData::Request(Argv::from("SET greeting hello"));
//! node.step(now, Input::Client { conn, data }, &mut out);
//! assert!(matches!(out.effects.pop(), Some(Effect::SendClient { .. })));
//! assert!(node.keyspace().get(b"greeting").is_some());
//! ```
//!
//! # References
//!
//! In these modules, "In Redis" names the corresponding part of Redis's source, and "Spec" a
//! page and section of `docs/protocol/` in Slotlab's repository.
//!
//! In Redis: `aeMain`, `serverCron`, `beforeSleep` (server.c 7.0.15). Spec: bus 10.

mod clock;
pub mod commands;
pub(crate) mod journal;
pub mod keyspace;
pub mod limits;
mod memory;
pub mod route;
mod shutdown;
pub mod slot_migration;
mod startup;
#[cfg(test)]
mod tests;
mod wiring;
mod write_prediction;

// The subsystems, and what they share.
#[doc(inline)]
pub use slotlab_clients as clients;
#[doc(inline)]
pub use slotlab_cluster as cluster;
pub use slotlab_context::{VERSION, dataset, io, log};
pub(crate) use slotlab_context::{conn_table, step};
use slotlab_migrate as migrate;
#[doc(inline)]
pub use slotlab_persistence as persistence;
#[doc(inline)]
pub use slotlab_replication as replication;

use slotlab_keyspace::Keyspace;

use clients::Clients;
use cluster::Cluster;
use commands::{AclLog, Scripts, SlowLog, Users, Waits};
use io::{Input, Outbox, Port};
use journal::Journal;
use log::LogFilter;
use memory::Memory;
use migrate::Migrations;
use persistence::Persistence;
use replication::Replication;
use shutdown::Shutdown;
use slot_migration::SlotMigrations;
use slotlab_common::model::stream::ClientData;
use slotlab_common::model::{Config, Message, Profile};
use slotlab_common::primitives::{ReplId, Rng, Time};
use std::collections::VecDeque;
use triomphe::Arc;

pub use write_prediction::WriteHandling;

/// One simulated server process. The [module documentation](crate::node) shows how to inspect and
/// drive it.
#[derive(Clone, Debug)]
pub struct Node {
    config: Config,
    /// The server version's profile, copied from `config`.
    profile: Profile,
    pub(crate) rng: Rng,
    started: Time,
    /// Identifies this start of the process in INFO.
    run_id: ReplId,
    /// How often `serverCron` has run.
    cron_count: u64,
    cluster: Cluster,
    pub(crate) keyspace: Keyspace,
    clients: Clients,
    replication: Replication,
    persistence: Persistence,
    migrations: Migrations,
    slot_migrations: SlotMigrations,
    waits: Waits,
    slowlog: SlowLog,
    users: Users,
    acl_log: AclLog,
    scripts: Scripts,
    /// Memory tracking state. Present only if `maxmemory` or an eviction policy is set.
    memory: Option<Box<Memory>>,
    shutdown: Option<Shutdown>,
    /// The log filter for the master role. `apply_log_filter` adjusts it for a replica.
    log_filter: LogFilter,
    /// Inputs queued while `MIGRATE` waits for its target or the node loads its files at startup.
    queued_inputs: VecDeque<Input>,
    /// See [`Node::take_aborted`].
    aborted: Vec<io::ConnId>,
    /// Whether only the cluster subsystem has work in `before_sleep`, and nothing delays reading input. This enables a
    /// fast path. It stays true while the only inputs are bus packets that do not affect other subsystems.
    is_idle: bool,
    pub(crate) journal: Journal,
}

impl Node {
    /// Handles one input and finishes the event loop iteration, appending the output to `out`.
    ///
    /// This calls [`Node::handle_input`], then [`Node::before_sleep`] until it returns false. Call those
    /// yourself to handle several inputs in one iteration or to simulate disk latency.
    pub fn step(&mut self, now: Time, input: Input, out: &mut Outbox) {
        self.handle_input(now, input, out);
        while self.before_sleep(now, out) {}
    }

    /// Handles one input, appending the output to `out`. Call [`Node::before_sleep`] after the last
    /// input of an event loop iteration.
    ///
    /// While `MIGRATE` waits for its target, all other inputs are queued, including bus packets and
    /// cron ticks. While the node loads its files at startup, it handles only clients and
    /// `SIGTERM`, and queues the rest.
    #[inline(always)]
    pub fn handle_input(&mut self, now: Time, input: Input, out: &mut Outbox) {
        self.apply_log_filter(out);
        match input {
            Input::Bus { conn, message } if self.is_idle => {
                self.handle_bus_packet(now, conn, message, out)
            }
            input => self.handle_or_queue(now, input, out),
        }
    }

    /// Handles `input`, or queues it if the node is blocked. Then handles the queued inputs that are no longer blocked.
    fn handle_or_queue(&mut self, now: Time, input: Input, out: &mut Outbox) {
        self.is_idle = false;
        self.aborted.clear();
        if self.migrations.is_running() && !self.concerns_migration(&input) {
            self.queue_during_migrate(now, input, out);
        } else if self.persistence.is_starting(now) && !self.concerns_clients(&input) {
            self.queued_inputs.push_back(input);
        } else {
            self.dispatch_input(now, input, out);
        }
        while !self.migrations.is_running()
            && !self.persistence.is_starting(now)
            && let Some(input) = self.queued_inputs.pop_front()
        {
            self.dispatch_input(now, input, out);
        }
    }

    /// Finishes an event loop iteration: pending failover steps, the cluster state, blocked
    /// clients, saving and replication.
    ///
    /// Returns true if it should be called again at once: cluster work remains, and a bus packet
    /// was sent, which would wake Redis's event loop.
    ///
    /// In Redis: `beforeSleep`.
    #[inline(always)]
    pub fn before_sleep(&mut self, now: Time, out: &mut Outbox) -> bool {
        debug_assert!(
            !(self.is_idle && self.has_pending_work()),
            "an idle node has no pending work"
        );
        let runs_again =
            !(self.is_idle && self.cluster.try_fast_sleep()) && self.run_before_sleep(now, out);
        self.fill_in_node_names(out);
        runs_again
    }

    /// Fills in node names in the pending log lines. Call it before the lines are taken from the outbox.
    #[inline]
    pub(crate) fn fill_in_node_names(&self, out: &mut Outbox) {
        if !out.log.lines.is_empty() && self.profile.has_catalog() {
            out.log.lines.iter_mut().for_each(|line| self.cluster.fill_in_names(&mut line.text));
        }
    }

    /// `before_sleep` without its fast path. Returns true if it should be called again at once.
    #[inline(never)]
    fn run_before_sleep(&mut self, now: Time, out: &mut Outbox) -> bool {
        self.apply_log_filter(out);
        if self.migrations.is_running() {
            return false;
        }

        let is_loading = self.persistence.is_starting(now) || self.replication.is_loading();
        let runs_again = !is_loading && self.in_cluster(now, out, Cluster::before_sleep);
        if self.slot_migrations.is_active {
            self.migration_before_sleep(now, out);
        }
        // Propagate the deletions of keys in slots that this node has lost.
        if !self.clients.effects.is_empty() && self.profile.rules().replicates_lost_slots {
            let deletions = std::mem::take(&mut self.clients.effects);
            deletions.iter().for_each(|command| self.propagate(now, command, out));
        }
        self.clients_before_sleep(now, out);
        self.in_persistence(now, out, Persistence::before_sleep);
        self.replication_before_sleep(now, out);
        self.is_idle = !self.has_pending_work();
        if self.clients.has_round_work() {
            for conn in self.clients.end_round(now) {
                self.close_at_once(now, conn, out);
            }
        }
        runs_again
    }

    /// Whether a subsystem other than the cluster has work pending for the next event loop iteration.
    #[inline]
    fn has_pending_work(&self) -> bool {
        self.migrations.is_running()
            || self.slot_migrations.is_active
            || self.persistence.loading_until().is_some()
            || !self.queued_inputs.is_empty()
            || self.replication.is_loading()
            || self.replication.wants_acks()
            || self.clients.may_have_blocked()
            || !self.clients.ready.is_empty()
            || self.clients.tracked_keys.may_have_invalidations()
            || self.clients.has_round_work()
    }

    /// Sets the outbox's log filter to that of this node in its current role.
    #[inline]
    fn apply_log_filter(&self, out: &mut Outbox) {
        out.log.filter = self.log_filter.replicating(self.replication.master().is_some());
    }

    /// Rebuilds the log filter from the configuration, since `loglevel` may have changed.
    fn renew_log_filter(&mut self, out: &mut Outbox) {
        self.log_filter = LogFilter::new(&self.config);
        self.apply_log_filter(out);
    }

    /// Whether `input` is handled while the node loads its files. In Redis: `processEventsWhileBlocked`, in which
    /// `clusterAcceptHandler` does nothing.
    fn concerns_clients(&self, input: &Input) -> bool {
        match input {
            Input::Accepted { port, .. } => *port == Port::Client,
            Input::Client { .. } | Input::Terminate => true,
            Input::Closed { conn } => self.clients.has(*conn),
            Input::Cron
            | Input::Connected { .. }
            | Input::ConnectFailed { .. }
            | Input::Bus { .. }
            | Input::Unsent { .. } => false,
            Input::Undelivered { conn, .. } | Input::Writable { conn } => self.clients.has(*conn),
        }
    }

    /// Queues an input while `MIGRATE` blocks the node. A cron tick also checks the migration's timeout.
    fn queue_during_migrate(&mut self, now: Time, input: Input, out: &mut Outbox) {
        if input != Input::Cron {
            self.queued_inputs.push_back(input);
            return;
        }
        self.in_migrations(now, out, |migrations, cx| migrations.check_timeout(now, cx.out));
        // The node is blocked in a command. When it finishes, timers run before any socket is read.
        if !self.queued_inputs.contains(&Input::Cron) {
            self.queued_inputs.push_front(input);
        }
    }

    fn concerns_migration(&self, input: &Input) -> bool {
        match input {
            Input::Connected { conn, .. }
            | Input::ConnectFailed { conn, .. }
            | Input::Closed { conn }
            | Input::Client { conn, .. } => self.migrations.owns(*conn),
            Input::Cron
            | Input::Accepted { .. }
            | Input::Bus { .. }
            | Input::Unsent { .. }
            | Input::Undelivered { .. }
            | Input::Writable { .. }
            | Input::Terminate => false,
        }
    }

    fn dispatch_input(&mut self, now: Time, input: Input, out: &mut Outbox) {
        let Some(input) = self.migration_input(now, input, out) else { return };
        match input {
            Input::Cron => self.cron(now, out),
            Input::Connected { conn, .. } => self.connected(now, conn, out),
            Input::ConnectFailed { conn, reason } if self.replication.is_master_link(conn) => {
                self.replication.link_failed(reason, out);
            }
            Input::ConnectFailed { conn, .. } | Input::Closed { conn } => {
                self.closed(now, conn, out)
            }
            Input::Accepted { conn, port: Port::Bus, peer, local } => {
                self.cluster.accepted(now, conn, peer, local);
            }
            Input::Accepted { conn, port: Port::Client, peer, local } => {
                let server_links =
                    usize::from(self.replication.link_is_up()) + self.bus_connections();
                self.in_clients(now, out, |clients, cx| {
                    clients.accepted(conn, [peer, local], server_links, cx)
                });
                if let Some(client) = self.clients.get_mut(conn) {
                    client.authenticated = self.users.is_open();
                }
            }
            Input::Bus { conn, message } => self.handle_bus_packet(now, conn, message, out),
            Input::Unsent { conn, messages, written } => {
                self.cluster.unsent(conn, messages, written)
            }
            Input::Undelivered { conn, data, written } => self.client_unsent(conn, data, written),
            Input::Writable { conn } if self.clients.has(conn) => {
                self.client_writable(now, conn, out);
            }
            Input::Writable { conn } => self.cluster.writable(conn, out),
            Input::Client { conn, data: ClientData::Request(_) }
                if self.replication.is_master_link(conn) =>
            {
                self.handle_master_failover_request(now, out)
            }
            Input::Client { conn, data: ClientData::Request(argv) } => {
                self.client_request(now, conn, argv, out);
            }
            Input::Client { conn, data: ClientData::Bytes(bytes) } => {
                self.client_bytes(now, conn, &bytes, out);
            }
            Input::Client { conn, data: ClientData::Reply { reply, .. } }
                if self.migrations.owns(conn) =>
            {
                self.in_migrations(now, out, |migrations, _| migrations.handle_reply(now, &reply));
            }
            Input::Client { conn, data } => self.master_link_data(now, conn, data, out),
            Input::Terminate => self.shutdown_requested(out),
        }
    }

    fn handle_bus_packet(
        &mut self,
        now: Time,
        conn: io::ConnId,
        message: Arc<Message>,
        out: &mut Outbox,
    ) {
        self.in_cluster(now, out, |cluster, cx| cluster.receive(conn, &message, cx));
        out.scratch.recycle(message);
    }

    /// In Redis: `serverCron`. `replicationCron` runs every tenth time, before `clusterCron`.
    fn cron(&mut self, now: Time, out: &mut Outbox) {
        // While loading a dataset, Redis polls its sockets occasionally but runs no timers.
        if self.is_loading_from_master(now, out) {
            return;
        }
        let new_second = self.cron_count.is_multiple_of(10);
        if new_second {
            self.migrations.cron(now, out);
        }
        self.clients.stats.sample(now, self.replication.traffic());
        self.clients_cron(now, out);
        if self.keyspace.first_deadline().is_some() {
            self.keyspace_cron(now, out);
        }
        self.persistence_cron(now, out);
        if new_second {
            self.fsync_aof();
            self.replication_cron(now, out);
        }
        if self.slot_migrations.is_active {
            self.migration_cron(now, new_second, out);
        }
        if self.config.cluster_enabled {
            self.in_cluster(now, out, Cluster::cron);
        }
        self.cron_count += 1;
    }

    fn connected(&mut self, now: Time, conn: io::ConnId, out: &mut Outbox) {
        if self.migrations.owns(conn) {
            self.in_migrations(now, out, Migrations::connected);
        } else if self.replication.is_master_link(conn) {
            self.in_replication(now, out, |replication, cx| replication.link_connected(conn, cx));
        } else {
            self.in_cluster(now, out, |cluster, cx| cluster.connected(conn, cx));
        }
    }

    fn closed(&mut self, now: Time, conn: io::ConnId, out: &mut Outbox) {
        if self.replication.is_master_link(conn) {
            self.master_link_closed(now, out);
        } else if self.clients.has(conn) {
            self.in_replication(now, out, |replication, cx| replication.replica_closed(conn, cx));
            self.clients.closed(conn);
        } else if self.migrations.owns(conn) {
            self.in_migrations(now, out, |migrations, _| migrations.connection_lost(conn));
        } else {
            self.cluster.closed(conn);
        }
    }

    /// This node's view of the cluster.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }
    /// Whether this node knows the master and the slots of `other` as `other` does.
    pub fn agrees_with(&self, other: &Node) -> bool {
        let (view, other_view) = (self.cluster(), other.cluster());
        view.find(&other_view.myself()).map(|ix| view.peer(ix)).is_some_and(|record| {
            let master = record.master().map(|ix| view.peer(ix).id());
            master == other_view.my_master() && record.slots() == other_view.me().slots()
        })
    }

    /// The node's keys and values.
    pub fn keyspace(&self) -> &Keyspace {
        &self.keyspace
    }

    /// The node's client connections.
    pub fn clients(&self) -> &Clients {
        &self.clients
    }

    /// The node's saving and loading state. For its files, see [`Node::disk`].
    pub fn persistence(&self) -> &Persistence {
        &self.persistence
    }

    /// The node's replication state.
    pub fn replication(&self) -> &Replication {
        &self.replication
    }

    /// The current configuration, including changes made by `CONFIG SET`.
    pub fn config(&self) -> &Config {
        &self.config
    }
}
