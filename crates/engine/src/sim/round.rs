//! Runs iterations ("rounds") of a server's event loop: read ready input, run due timers, call `before_sleep`, write
//! output.
//!
//! Usually one input makes one round. If several have accumulated because the process was frozen, sleeping in a command
//! or waiting for its disk, all are read before a single `before_sleep`, so two votes that arrived meanwhile are
//! counted together. Reading a backlog takes time, so replies to its first part can arrive before its last part is
//! read.
//!
//! Invariants: within a round, sockets are read before timers run, and nothing is sent until files are on disk. After a
//! freeze or a sleep in a command, timers run first, in a round of their own. That is because a poll interrupted by
//! `SIGSTOP` returns no events, and `DEBUG SLEEP` runs in a round whose ready sockets were determined before it.
//!
//! In Redis: `aeProcessEvents` (ae.c), `beforeSleep` (server.c).

use super::World;
use super::connection::EndpointOwner;
use super::entry::{Cause, EntryKind, EntrySource, Log, Trace};
use super::event_queue::Event;
use super::ids::{EntryId, Pid};
use super::inbox::Pending;
use super::runtime::{BlockedIn, Mode};
use super::socket_buffers::buffered_len;
use crate::node::io::{ConnId, Effect, Input};
use slotlab_common::model::Message;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Time};
use std::mem::take;
use triomphe::Arc;

/// The period of `serverCron` at hz 10.
const CRON_PERIOD: Millis = Millis(100);
/// Exclusive upper bound on how late `serverCron` runs, in microseconds.
const CRON_DRIFT_US: u64 = 2000;
/// The time to read one input of a backlog, in microseconds. In recordings of resumed masters that logged every packet,
/// the first sixty packets took 12 and 20 ms.
const INPUT_READ_US: u64 = 250;

impl World {
    /// Runs `serverCron` and schedules the next run, or marks it overdue if the process is not running.
    pub(in crate::sim) fn cron_due(&mut self, pid: Pid, log: &mut dyn Log) {
        let Some(process) = self.process_mut(pid) else { return };
        if process.mode != Mode::Live {
            process.cron_overdue = true;
            return;
        }
        self.step(pid, Input::Cron, &mut Trace::of(Some(Cause::Tick), log));
        self.refresh_timed_state(pid);
        self.schedule_cron(pid);
    }

    fn schedule_cron(&mut self, pid: Pid) {
        let drift = self.containers[usize::from(pid.ix.0)].rng.below(CRON_DRIFT_US);
        let at = (self.now + CRON_PERIOD).plus_micros(drift);
        self.event_queue.add(at, Event::Cron(pid));
    }

    /// Runs one round of a live process with a single input.
    pub(in crate::sim) fn step(&mut self, pid: Pid, input: Input, trace: &mut Trace<'_>) {
        self.handle_one_input(pid, input);
        self.finish_round(pid, trace);
    }

    /// Passes one input to a node and calls `before_sleep`. Returns whether another round must follow at once.
    #[inline(always)]
    fn handle_one_input(&mut self, pid: Pid, input: Input) -> bool {
        let now = self.begin_round(pid);
        let Some((process, out)) = self.with_outbox(pid) else { return false };
        let node = process.node_mut();
        node.handle_input(now, input, out);
        process.needs_another_round = node.before_sleep(now, out);
        process.needs_another_round
    }

    /// Like [`World::step`], with a fast path for a bus packet that produces at most one reply.
    #[inline(always)]
    pub(in crate::sim) fn step_packet(
        &mut self,
        pid: Pid,
        conn: ConnId,
        message: Arc<Message>,
        trace: &mut Trace<'_>,
    ) {
        let runs_again = self.handle_one_input(pid, Input::Bus { conn, message });
        if runs_again || !self.outbox.is_routine() {
            return self.finish_round(pid, trace);
        }
        self.rounds += 1;
        if let Some((conn, message)) = self.outbox.take_packet() {
            self.send_bus(pid, conn, message, trace.caused_by(), trace.log);
        }
        self.return_unsent_data(pid, trace.log);
    }

    /// Runs one round with several inputs.
    fn handle_inputs(&mut self, pid: Pid, ready: Vec<(Input, Option<Cause>)>, log: &mut dyn Log) {
        let (now, mut trace) = (self.begin_round(pid), Trace::of(None, log));
        let (mut effects, mut aborted) = (Vec::new(), Vec::new());
        for (input, cause) in ready {
            if let Input::Client { conn, .. } = input
                && aborted.contains(&conn)
            {
                self.end_with_reset(conn);
            }
            if let Some((process, out)) = self.with_outbox(pid) {
                process.node_mut().handle_input(now, input, out);
                process.node_mut().fill_in_node_names(out);
                aborted.extend(process.node_mut().take_aborted());
            }
            trace.cause = cause;
            let because = self.log_server_events(pid.ix, &mut trace);
            effects.extend(self.outbox.effects.drain(..).map(|effect| (effect, because)));
        }
        if let Some((process, out)) = self.with_outbox(pid) {
            process.needs_another_round = process.node_mut().before_sleep(now, out);
            aborted.extend(process.node_mut().take_aborted());
        }
        effects.retain(
            |(it, _)| !matches!(it, Effect::SendClient { conn, .. } if aborted.contains(conn)),
        );
        let because = self.log_server_events(pid.ix, &mut trace);
        effects.extend(self.outbox.effects.drain(..).map(|effect| (effect, because)));
        self.read_journal(pid);
        let syncs = self.end_round();
        self.flush_effects(pid, effects.into_iter(), syncs, log);
    }

    /// Lets the process allocate connection IDs for this round, and returns the time on its clock.
    #[inline(always)]
    fn begin_round(&mut self, pid: Pid) -> Time {
        self.outbox.next_connection = self.connections.next;
        self.clock(pid.ix)
    }

    /// Takes back the allocation of connection IDs, and returns the number of disk syncs that the round requested.
    #[inline]
    fn end_round(&mut self) -> u32 {
        self.connections.next = self.outbox.next_connection;
        take(&mut self.outbox.disk_syncs)
    }

    /// Logs the outbox's events and log lines. Returns the entry to record as the cause of the process's effects.
    #[inline]
    fn log_server_events(&mut self, ix: ContainerIx, trace: &mut Trace<'_>) -> Option<EntryId> {
        let out = &mut self.outbox;
        let has_changes = take(&mut out.availability_changed)
            || !(out.events.is_empty() && out.log.lines.is_empty());
        if has_changes { self.log_round_output(ix, trace) } else { trace.caused_by() }
    }

    #[inline(never)]
    fn log_round_output(&mut self, ix: ContainerIx, trace: &mut Trace<'_>) -> Option<EntryId> {
        let mut because = trace.caused_by();
        self.refresh_serving_state(self.pid(ix));
        let source = EntrySource::Container(ix);
        for event in take(&mut self.outbox.events) {
            because = Some(self.log_entry(source, EntryKind::Server(event), trace));
        }
        for line in take(&mut self.outbox.log.lines) {
            let line = self.stamp_log_line(ix, line);
            self.log_entry(source, EntryKind::Logged(line), trace);
        }
        because
    }

    /// Logs the server events of a round and performs its effects.
    #[inline(never)]
    pub(in crate::sim) fn finish_round(&mut self, pid: Pid, trace: &mut Trace<'_>) {
        let because = self.log_server_events(pid.ix, trace);
        self.read_journal(pid);
        let syncs = self.end_round();
        let mut effects = take(&mut self.outbox.effects);
        self.prefetch_for_packets(&effects);
        self.flush_effects(
            pid,
            effects.drain(..).map(|effect| (effect, because)),
            syncs,
            trace.log,
        );
        self.outbox.effects = effects;
    }

    /// Performs a round's effects, either at once or after its disk syncs have finished.
    #[inline]
    fn flush_effects(
        &mut self,
        pid: Pid,
        mut effects: impl Iterator<Item = (Effect, Option<EntryId>)>,
        syncs: u32,
        log: &mut dyn Log,
    ) {
        let waits_for_disk = syncs != 0 && self.wait_for_disk(pid, syncs);
        self.rounds += 1;
        while let Some((effect, because)) = if waits_for_disk { None } else { effects.next() } {
            if let Effect::Sleep(span) = effect {
                self.sleep_until(pid, self.now + span, BlockedIn::Command);
                break;
            }
            self.perform(pid, effect, because, log);
        }
        self.return_unsent_data(pid, log);
        let Some(process) = self.process_mut(pid) else { return };
        if process.mode != Mode::Live {
            process.after_sleep.extend(effects);
        } else if take(&mut process.needs_another_round) {
            self.handle_inputs(pid, Vec::new(), log);
        }
    }

    /// Puts the process to sleep for its disk syncs, during which nothing is sent. Returns whether they take any time.
    /// In Redis: `fsync` in `clusterSaveConfig`, before the sockets are written.
    fn wait_for_disk(&mut self, pid: Pid, syncs: u32) -> bool {
        let disk = self.spec.disk_sync;
        let rng = &mut self.containers[usize::from(pid.ix.0)].rng;
        let spans: Vec<u64> = (0..syncs).filter_map(|_| disk.draw(rng)).collect();
        if !spans.is_empty() {
            let until = self.now.plus_micros(spans.iter().sum());
            self.sleep_until(pid, until, BlockedIn::End);
        }
        !spans.is_empty()
    }

    /// Applies scheduling latency to an idle process that receives input. Returns true if it now sleeps, and so reads
    /// this input and any later ones in one round.
    pub(in crate::sim) fn wakes_up_later(&mut self, pid: Pid) -> bool {
        let rng = &mut self.containers[usize::from(pid.ix.0)].rng;
        let Some(span) = self.spec.wake_up_delay.draw(rng) else { return false };
        self.sleep_until(pid, self.now.plus_micros(span), BlockedIn::End);
        true
    }

    pub(in crate::sim) fn sleep_until(&mut self, pid: Pid, until: Time, blocked_in: BlockedIn) {
        if let Some(process) = self.process_mut(pid) {
            process.mode = Mode::Asleep { until, blocked_in };
            self.event_queue.add(until, Event::Wake(pid));
            self.availability_revision += u64::from(blocked_in == BlockedIn::Command);
        }
    }

    /// Wakes a process whose sleep has ended, unless it is frozen.
    pub(in crate::sim) fn wake_process(&mut self, pid: Pid, log: &mut dyn Log) {
        let now = self.now;
        let Some(process) = self.process_mut(pid) else { return };
        match process.mode {
            Mode::Asleep { until, blocked_in } if until <= now => {
                self.availability_revision += u64::from(blocked_in == BlockedIn::Command);
                self.resume_process(pid, blocked_in == BlockedIn::Command, log);
            }
            Mode::Frozen { asleep: Some((until, _)) } if until <= now => {
                process.mode = Mode::Frozen { asleep: None };
            }
            Mode::Live | Mode::Asleep { .. } | Mode::Frozen { .. } => {}
        }
    }

    /// Resumes a process: performs its deferred effects, then reads its buffered input.
    pub(in crate::sim) fn resume_process(
        &mut self,
        pid: Pid,
        timers_first: bool,
        log: &mut dyn Log,
    ) {
        let Some(process) = self.process_mut(pid) else { return };
        process.mode = Mode::Live;
        let runs_again = take(&mut process.needs_another_round);
        let effects = take(&mut process.after_sleep);
        self.flush_effects(pid, effects.into_iter(), 0, log);
        if timers_first
            && let Some(process) = self.process_mut(pid)
            && take(&mut process.cron_overdue)
        {
            self.cron_due(pid, log);
        }
        self.read_backlog(pid, runs_again, log);
        self.on_reading_resumed(pid);
    }

    /// Runs a round with all buffered input. If `is_forced` is set, runs it even without input.
    fn read_backlog(&mut self, pid: Pid, is_forced: bool, log: &mut dyn Log) {
        let Some(process) = self.process_mut(pid) else { return };
        let is_idle = process.inbox.is_empty() && !process.cron_overdue && !is_forced;
        if process.mode != Mode::Live || is_idle {
            return;
        }
        let is_cron_due = take(&mut process.cron_overdue);
        let mut ready = self.take_ready(pid);
        let count = ready.len() as u64;
        if is_cron_due {
            ready.push((Input::Cron, Some(Cause::Tick)));
        }
        self.handle_inputs(pid, ready, log);
        if is_cron_due {
            self.schedule_cron(pid);
        }
        self.charge_backlog_time(pid, count, log);
    }

    /// Takes the buffered inputs that the process reads in this round.
    fn take_ready(&mut self, pid: Pid) -> Vec<(Input, Option<Cause>)> {
        let Some(process) = self.process_mut(pid) else { return Vec::new() };
        let mut inbox = take(&mut process.inbox);
        let ready = inbox.take_ready(|conn| self.connections.get(conn).map(|c| c.port));
        if let Some(process) = self.process_mut(pid) {
            process.inbox = inbox;
        }
        let owner = EndpointOwner::Process(pid);
        let mut input = |pending| match pending {
            Pending::Packet(to, payload, cause) => {
                self.mark_bytes_read(to, buffered_len(&payload));
                Some((self.as_input(to, payload, owner)?, cause))
            }
            Pending::Input(input, cause) => Some((input, cause)),
        };
        ready.into_iter().filter_map(&mut input).collect()
    }

    /// Keeps the process busy for the time that reading `count` inputs takes. Input that arrives meanwhile waits for
    /// the next round.
    fn charge_backlog_time(&mut self, pid: Pid, count: u64, log: &mut dyn Log) {
        let until = self.now.plus_micros(count * INPUT_READ_US);
        match self.process_mut(pid).map(|process| process.mode) {
            Some(Mode::Live) if 1 < count => self.sleep_until(pid, until, BlockedIn::End),
            Some(Mode::Live) => self.read_backlog(pid, false, log),
            Some(Mode::Asleep { .. } | Mode::Frozen { .. }) | None => {}
        }
    }
}
