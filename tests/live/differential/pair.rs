//! Runs a sequence of commands on a real cluster and a simulated one in step, and compares their replies and counters.

use super::classify::{
    commands_of_values, differing_lines, may_publish, may_yield_several_values, moves_slots,
};
use super::clients::{Client, ClientIdentity, TOTAL_CONNECTIONS, filled, may_wait, node_of};
use super::generated_ids::GeneratedIds;
use super::grammar::{Act, CONNECTIONS, NODES, Op, REPLICA, SLOTS, sets_short_ttl};
use super::known::{Known, Subject};
use super::mask;
use super::order;
use super::real::Real;
use super::simulated::SimulatedCluster;
use super::traffic::{self, UntrackedTraffic};
use super::value::Value;
use crate::support::ports;
use slotlab_common::primitives::{Argv, Millis, NodeId};
use std::thread::sleep;
use std::time::{Duration, Instant};

/// Both clusters.
pub(crate) struct Pair {
    pub(super) real: Real,
    pub(super) ours: SimulatedCluster,
    /// The simulated cluster's initial state, from which every sequence starts.
    fresh: SimulatedCluster,
    clients: Vec<Client>,
    handles: [Vec<ClientIdentity>; 2],
    /// The node whose clients were last paused, and when that pause is over.
    pauses: Option<(usize, Instant)>,
    /// The times at which `MIGRATE` may have opened connections that are still open.
    migrated: Vec<Instant>,
    /// Whether the replica may be lagging behind its master.
    behind: bool,
    /// The bytes that the nodes count in addition to the test's own traffic.
    untracked_traffic: UntrackedTraffic,
    /// Published messages sent and not counted as received, on each side: Valkey's RESETSTAT clears a node's share.
    imbalance: [i64; 2],
    /// The stream IDs that both sides generated from their clocks.
    pub(super) generated_ids: GeneratedIds,
    /// The known differences.
    pub(crate) known: Known,
    /// The nodes' ids, which are the same.
    pub(crate) ids: Vec<NodeId>,
    /// The first node's port.
    pub(crate) first_port: u16,
}

/// A difference between the real and the simulated replies.
#[derive(Clone, Debug)]
pub(crate) struct Difference {
    /// The index of the operation at which it occurred.
    pub(crate) at: usize,
    /// The index of the connection.
    pub(crate) line: usize,
    /// The real cluster's reply after masking.
    pub(crate) real: Vec<String>,
    /// The simulated cluster's reply after masking.
    pub(crate) ours: Vec<String>,
}

/// How long to wait for a simulated reply that the real server has already sent.
const WAIT_TIMEOUT: Millis = Millis(3000);
/// How many preceding commands are printed with a difference.
const CONTEXT_COMMANDS: usize = 8;
/// How far the simulated clock may be ahead of the real one.
const MAX_CLOCK_LEAD: Millis = Millis(60);
/// The longest that a client pause lasts, in ms. A real server checks for its end ten times a second.
const PAUSE: u64 = 125;
/// The time within which every node has updated its cluster state, in ms.
const CRON: u64 = 130;
/// The time within which the cron has checked every blocked client, at five per 100 ms.
const BLOCKED_CHECK_MS: u64 = 250;
/// The time after which every short-lived key has expired, in ms.
const SHORT_TTL_MS: u64 = 8;
/// The time within which active expiry has deleted every such key, in ms.
const ACTIVE_EXPIRY_MS: u64 = 350;

impl Pair {
    /// Starts both.
    pub(crate) fn start() -> Pair {
        let first_port = ports::free("127.0.0.1", NODES as u16);
        let mut ours = SimulatedCluster::start(first_port);
        let confs: Vec<String> = (0..NODES).map(|node| ours.conf(node)).collect();
        let real = Real::start(first_port, &confs);
        let ids = ours.ids();
        let (clients, handles) = (Vec::new(), [Vec::new(), Vec::new()]);
        let (fresh, known) =
            (ours.clone(), Known::read(crate::support::programs::profile().name()));
        let (behind, migrated, pauses) = (false, Vec::new(), None);
        let (generated_ids, untracked_traffic) =
            (GeneratedIds::default(), UntrackedTraffic::default());
        Pair {
            real,
            ours,
            fresh,
            clients,
            handles,
            pauses,
            migrated,
            behind,
            untracked_traffic,
            imbalance: [0, 0],
            generated_ids,
            known,
            ids,
            first_port,
        }
    }
    /// Resets both clusters and runs `ops` up to the first difference.
    pub(crate) fn play(&mut self, ops: &[Op]) -> Option<Difference> {
        self.reset();
        ops.iter().enumerate().find_map(|(at, op)| {
            let found = self.step(op);
            found.map(|(line, real, ours)| Difference { at, line, real, ours })
        })
    }
    /// Runs all of `ops`, prints every difference, and returns their number.
    pub(crate) fn print_all_differences(&mut self, ops: &[Op], played: u64) -> usize {
        self.reset();
        let mut different = 0;
        for (at, op) in ops.iter().enumerate() {
            if let Some((line, real, ours)) = self.step(op) {
                different += 1;
                let (real, ours) = differing_lines(&real, &ours);
                eprintln!("after {played} + {at}: {op:?} on {line}");
                eprintln!("    real {real}\n    ours {ours}");
                let before = ops[..at].iter().rev().filter(|before| before.node == op.node);
                before
                    .take(CONTEXT_COMMANDS)
                    .for_each(|op| eprintln!("        after {} {:?}", op.conn, op.act));
            }
        }
        different
    }
    /// Whether a connection is inside `MULTI`.
    pub(super) fn is_in_transaction(&self, line: usize) -> bool {
        self.clients[line].in_transaction()
    }
    /// Sends a command to both clusters on control connections, separate from the test connections.
    pub(super) fn control(&mut self, node: usize, line: &str) -> (Value, Value) {
        let argv = Argv::from(line);
        (self.real.control(node, &argv), self.ours.control(node, &argv))
    }

    fn step(&mut self, op: &Op) -> Option<(usize, Vec<String>, Vec<String>)> {
        let ahead = self.ours.follow();
        if MAX_CLOCK_LEAD < ahead {
            sleep(Duration::from_millis(ahead.0 / 2));
        }
        self.outlive_connections();
        match &op.act {
            Act::Ask(argv) => self.ask(op.line(), argv),
            Act::Expire => {
                self.expire();
                None
            }
        }
    }

    fn ask(&mut self, line: usize, argv: &Argv) -> Option<(usize, Vec<String>, Vec<String>)> {
        match self.clients[line].is_busy() {
            None => {}
            Some(false) => return None,
            Some(true) => self.reopen(line),
        }
        let node = node_of(line);
        if node == REPLICA && self.behind {
            self.catch_up();
        }
        // MIGRATE writes elsewhere.
        let queued = self.clients[line].queue.iter().any(|queued| queued.name() == "migrate");
        let migrates = argv.name() == "migrate" || argv.name() == "exec" && queued;
        self.behind |= node == 0 || migrates;
        if migrates {
            self.migrated.push(Instant::now());
        }
        if argv.name() == "randomkey" {
            // The command would delete the expired keys that it happens to meet, so a full scan deletes them all first.
            _ = self.control(node, "SCAN 0 COUNT 100000");
        }
        let argv =
            if self.spreads_over_bus(node, line, argv) { Argv::from("PING") } else { argv.clone() };
        let argv = self.clients[line].prepare_command(&argv);
        if may_wait(&argv)
            && self.pauses.is_some_and(|(of, until)| of == node && Instant::now() < until)
        {
            // Otherwise it would depend on timing whether the client waits for a key or for the end of the pause.
            self.rest(PAUSE);
        }
        if argv.name() == "client"
            && argv.get(1).is_some_and(|word| word.eq_ignore_ascii_case(b"pause"))
        {
            self.pauses = Some((node, Instant::now() + Duration::from_millis(PAUSE)));
        }
        let timeout = self.clients[line].timeout();
        self.real.send(line, &filled(&argv, &self.handles[0]));
        self.ours.ask(line, &filled(&argv, &self.handles[1]), timeout);
        if may_yield_several_values(&argv) {
            self.ours.rest(Millis(2));
        }
        if may_publish(&argv) {
            self.settle_bus();
        }
        if migrates {
            // A node that migrates to itself receives the command in its next event loop iterations.
            self.rest(2);
        }
        let (mut real, mut ours) = self.receive_all();
        if ours[line].is_empty() {
            // A command without a reply has been processed once a later one is answered.
            _ = self.control(node, "PING");
        }
        self.clients[line].on_replies(&ours[line]);
        for other in (0..TOTAL_CONNECTIONS).filter(|&other| other != line) {
            ours[other].iter().for_each(|value| self.clients[other].on_async_value(value));
        }
        self.finish_scan(line, &argv, &mut real[line], &mut ours[line]);
        let (commands, known_before) = (self.commands(line), self.known.count);
        let different =
            (0..TOTAL_CONNECTIONS).find_map(|line| self.compare(line, &mut real, &mut ours));
        self.after(line, &argv, &ours);
        if known_before < self.known.count {
            // Different replies may have been counted differently.
            self.reset_counters(node);
        }
        different.or_else(|| self.compare_counters(line, &commands))
    }

    /// A connection's last command; with EXEC, also those that it ran.
    fn commands(&self, line: usize) -> Vec<Argv> {
        let Client { asked, queue, .. } = &self.clients[line];
        queue.iter().filter(|_| asked.name() == "exec").chain([asked]).cloned().collect()
    }

    fn reset_counters(&mut self, node: usize) {
        self.untracked_traffic.forget(node);
        _ = self.control(node, "CONFIG RESETSTAT");
    }

    /// Whether a command has effects that spread to other nodes over time: it assigns a slot that is not the node's, or
    /// ends an import, which bumps the epoch. A real node would carry that into the next sequence.
    fn spreads_over_bus(&mut self, node: usize, line: usize, argv: &Argv) -> bool {
        let words: Vec<String> =
            argv.iter().map(|word| String::from_utf8_lossy(word).to_lowercase()).collect();
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let (slot, target) = match words[..] {
            ["cluster", "setslot", slot, "node", id] => (slot, Some(id)),
            ["cluster", "delslots", slot] => (slot, None),
            _ => return false,
        };
        if !SLOTS.contains(&(slot.parse().unwrap_or(0), node)) {
            return true;
        }
        let of_node = node * CONNECTIONS..(node + 1) * CONNECTIONS;
        if target.is_none() && self.clients[of_node].iter().any(Client::is_waiting) {
            // Which error a client blocked there gets, about the slot or about the cluster, depends on timing.
            return true;
        }
        if target.is_none_or(|id| *id != self.ids[node].to_string()) {
            // Another node may import it now or later, and would take it at the next ping.
            return crate::support::programs::profile().rules().takes_abandoned_slots;
        }
        let (_, nodes) = self.control(node, "CLUSTER NODES");
        let text = String::from_utf8_lossy(nodes.text().unwrap_or_default()).into_owned();
        self.is_in_transaction(line) || text.contains(&format!("[{slot}-<-"))
    }

    /// Compares the node's counters. This runs after each command, so a difference belongs to the last one.
    fn compare_counters(
        &mut self,
        line: usize,
        commands: &[Argv],
    ) -> Option<(usize, Vec<String>, Vec<String>)> {
        let node = node_of(line);
        let heard = [self.real.traffic(node).received, self.ours.traffic(node).received];
        let (mut real, mut ours) = self.control(node, COUNTERS);
        let sent = [self.real.traffic(node).sent, self.ours.traffic(node).sent];
        let untracked = [(&real, 0), (&ours, 1)].map(|(said, side)| {
            let input = traffic::counted(said, "total_net_input_bytes") - sent[side] as i64;
            [input, traffic::counted(said, "total_net_output_bytes") - heard[side] as i64]
        });
        mask::mask_replies(&Argv::from(COUNTERS), &[], node, &mut real, &mut ours);
        // An incomplete reply may contain masked data that has not been received yet.
        let mut owed = self.clients[node * CONNECTIONS..(node + 1) * CONNECTIONS].iter();
        if !owed.any(Client::is_owed)
            && let Some((real, ours)) = self.untracked_traffic.compare(node, untracked)
        {
            return Some((line, real, ours));
        }
        if real == ours {
            return None;
        }
        // Reset, so that a later difference is not confused with this one.
        self.reset_counters(node);
        let (real, ours) = (real.lines(), ours.lines());
        let is_known = self.known.covers(Subject::Counters, commands, [&real, &ours]);
        (!is_known).then_some((line, real, ours))
    }

    /// Reads the pending values on all connections, the same number from the real cluster as from the simulated one.
    fn receive_all(&mut self) -> (Vec<Vec<Value>>, Vec<Vec<Value>>) {
        let mut ours: Vec<Vec<Value>> =
            (0..TOTAL_CONNECTIONS).map(|l| self.ours.take(l).into()).collect();
        let mut real = vec![Vec::new(); TOTAL_CONNECTIONS];
        for line in 0..TOTAL_CONNECTIONS {
            while real[line].len() < ours[line].len() {
                let Some(value) = self.real.next(line) else { break };
                real[line].push(value);
            }
            while let Some(value) = self.real.early(line) {
                real[line].push(value);
            }
            while ours[line].len() < real[line].len() {
                self.ours.wait_for(line, WAIT_TIMEOUT);
                let more = self.ours.take(line);
                if more.is_empty() {
                    break;
                }
                ours[line].extend(more);
            }
        }
        (real, ours)
    }

    fn compare(
        &mut self,
        line: usize,
        real: &mut [Vec<Value>],
        ours: &mut [Vec<Value>],
    ) -> Option<(usize, Vec<String>, Vec<String>)> {
        let (real, ours) = (&mut real[line], &mut ours[line]);
        if real.is_empty() && ours.is_empty() {
            return None;
        }
        let Client { asked, queue, .. } = self.clients[line].clone();
        order::of_values(&asked, real);
        order::of_values(&asked, ours);
        let (queue, mut after) = commands_of_values(&asked, &queue, real);
        for (place, (real, ours)) in real.iter_mut().zip(ours.iter_mut()).enumerate() {
            let next = if place == 0 { None } else { after.pop_front() };
            let (asked, queue) = match &next {
                Some(queued) => (queued, &[][..]),
                None => (&asked, &queue[..]),
            };
            mask::mask_replies(asked, queue, node_of(line), real, ours);
            self.generated_ids.settle(asked, queue, real, ours);
            if real != ours {
                self.explain_difference(line, asked, queue, real, ours);
            }
        }
        if real == ours {
            return None;
        }
        let told = |values: &[Value]| values.iter().flat_map(Value::lines).collect::<Vec<_>>();
        let (real, ours, commands) = (told(real), told(ours), self.commands(line));
        let is_known = self.known.covers(Subject::Reply, &commands, [&real, &ours]);
        (!is_known).then_some((line, real, ours))
    }

    /// Handles the consequences of a command's replies: reopens closed connections and waits for short-lived keys to
    /// expire.
    fn after(&mut self, line: usize, argv: &Argv, ours: &[Vec<Value>]) {
        for (line, values) in ours.iter().enumerate() {
            if values.contains(&Value::Closed) {
                self.reopen(line);
            }
        }
        if argv.iter().any(|word| word == "cluster-require-full-coverage") {
            // The change takes effect at the next cluster state update, which some nodes run ten times a second.
            self.rest(CRON);
        }
        let of_node = node_of(line) * CONNECTIONS..(node_of(line) + 1) * CONNECTIONS;
        let queue = &self.clients[line].queue;
        let moved = moves_slots(argv) || argv.name() == "exec" && queue.iter().any(moves_slots);
        let refused = ours[line].first().is_some_and(Value::is_error);
        if moved && !refused && self.clients[of_node].iter().any(Client::is_waiting) {
            // The cron redirects clients that are blocked on keys.
            self.rest(BLOCKED_CHECK_MS);
        }
        if sets_short_ttl(argv)
            || argv.name() == "exec" && self.clients[line].queue.iter().any(sets_short_ttl)
        {
            self.rest(SHORT_TTL_MS);
        }
    }

    fn rest(&mut self, ms: u64) {
        self.ours.rest(Millis(ms));
        sleep(Duration::from_millis(ms));
    }
    /// Enables active expiry on both clusters for long enough to delete all expired keys.
    fn expire(&mut self) {
        (0..NODES).for_each(|node| _ = self.control(node, "DEBUG SET-ACTIVE-EXPIRE 1"));
        self.rest(ACTIVE_EXPIRY_MS);
        (0..NODES).for_each(|node| _ = self.control(node, "DEBUG SET-ACTIVE-EXPIRE 0"));
    }
    /// Waits until published messages have crossed the bus to every node, so that a later subscriber gets none of them.
    /// Both clusters are polled equally often.
    fn settle_bus(&mut self) {
        const TRIES: usize = 200;
        let mut missing = [0, 0];
        for _ in 0..TRIES {
            missing = [0, 0];
            for node in 0..NODES {
                let (real, ours) = self.control(node, "CLUSTER INFO");
                missing[0] += traffic::published(&real);
                missing[1] += traffic::published(&ours);
            }
            if missing == self.imbalance {
                return;
            }
            self.rest(1);
        }
        self.imbalance = missing;
    }
    /// `MIGRATE` connections close after slightly more than ten seconds, at an unpredictable time. This waits while any
    /// connection is in that window.
    fn outlive_connections(&mut self) {
        const OLD: Duration = Duration::from_secs(10);
        const GONE: Duration = Duration::from_millis(12_500);
        let Some(oldest) = self.migrated.first().map(Instant::elapsed) else { return };
        if OLD < oldest {
            self.rest(GONE.saturating_sub(oldest).as_millis() as u64);
            self.migrated.retain(|since| since.elapsed() < GONE);
        }
    }
    /// Waits until the replica has every write, so that replication lag causes no differences.
    fn catch_up(&mut self) {
        // WAIT covers only the writes made before the connection's last command.
        _ = self.control(0, "PING");
        _ = self.control(0, "WAIT 1 5000");
        self.behind = false;
    }
    fn reopen(&mut self, line: usize) {
        self.clients[line] = Client::default();
        self.real.reopen(line);
        self.ours.reopen(line);
        self.handles[0][line] = self.real.handle(line);
        self.handles[1][line] = self.ours.handle(line);
    }
    /// Resets both clusters to no keys, no open slots and new connections.
    fn reset(&mut self) {
        self.fresh.follow();
        self.ours = self.fresh.clone();
        self.real.reconnect();
        self.ours.reconnect();
        self.clients = vec![Client::default(); TOTAL_CONNECTIONS];
        self.migrated.clear();
        self.generated_ids = GeneratedIds::default();
        self.untracked_traffic = UntrackedTraffic::default();
        self.imbalance = [0, 0];
        let handles =
            (0..TOTAL_CONNECTIONS).map(|line| (self.real.handle(line), self.ours.handle(line)));
        let (real, ours): (Vec<ClientIdentity>, Vec<ClientIdentity>) = handles.unzip();
        self.handles = [real, ours];
        _ = self.control(REPLICA, "READONLY");
        for line in RESET {
            (0..NODES).for_each(|node| _ = self.control(node, line));
        }
        for (slot, owner) in SLOTS {
            _ = self.control(owner, &format!("CLUSTER SETSLOT {slot} STABLE"));
            // The slot may be unassigned or have been given away.
            _ = self.control(owner, &format!("CLUSTER DELSLOTS {slot}"));
            _ = self.control(owner, &format!("CLUSTER ADDSLOTS {slot}"));
        }
        self.catch_up();
        self.rest(CRON);
        (0..NODES).for_each(|node| _ = self.control(node, "SAVE"));
        (0..NODES).for_each(|node| _ = self.control(node, "CONFIG RESETSTAT"));
    }
}

/// The command that reads the counters after each test command.
const COUNTERS: &str = "INFO stats clients persistence commandstats errorstats keyspace";

/// The commands that undo what the patterns can change. A replica refuses those that do not apply to it.
const RESET: &[&str] = &[
    "DEBUG SET-ACTIVE-EXPIRE 0",
    "CLIENT UNPAUSE",
    "FLUSHALL",
    "SCRIPT FLUSH",
    "CLUSTER SETSLOT 5 STABLE",
    "CLUSTER SETSLOT 3300 STABLE",
    "CLUSTER SETSLOT 7365 STABLE",
    "CLUSTER SETSLOT 11298 STABLE",
    "CLUSTER SETSLOT 15891 STABLE",
    "CONFIG SET hz 10",
    "CONFIG SET cluster-node-timeout 15000",
    "CONFIG SET cluster-require-full-coverage yes",
    "CONFIG SET cluster-allow-reads-when-down no",
    "CONFIG SET cluster-allow-pubsubshard-when-down yes",
    "CONFIG SET slowlog-log-slower-than -1",
    "SLOWLOG RESET",
];
