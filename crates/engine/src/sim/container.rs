//! The container lifecycle: starting, exiting, killing, and Docker's restart policy.
//!
//! When a container's process exits, the restart policy decides whether it restarts. The back-off doubles from 100 ms
//! up to a minute, and resets after ten seconds of running. When the owner of a network namespace stops, the containers
//! that share it keep only their loopback, even if the owner restarts.
//!
//! Images and volumes are not handled here. Creation and health checks are in `up`, removal is in `removal`.

use super::World;
use super::connection::EndpointOwner;
use super::entry::{Cause, ContainerEvent, EntryKind, EntrySource, Log, Trace};
use super::event_queue::Event;
use super::ids::{EntryId, Pid};
use super::link_restore::{LOADING_US, STARTING_US};
use super::runtime::{Runtime, RuntimeState};
use crate::node::io::Input;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::{ContainerIx, Program, Restart};
use slotlab_common::primitives::Millis;

const FIRST_BACKOFF_MS: u64 = 100;
const MAX_BACKOFF_MS: u64 = 60_000;
/// After running this long, a container's restart back-off is reset.
const BACKOFF_RESET_AFTER: Millis = Millis(10_000);
/// How long `docker stop` waits after `SIGTERM` before it sends `SIGKILL`.
const STOP_TIMEOUT: Millis = Millis(10_000);
/// The exit code of a process that SIGKILL ended.
pub(in crate::sim) const SIGKILL_EXIT_CODE: i32 = 137;

impl World {
    pub(in crate::sim) fn runtime(&self, ix: ContainerIx) -> &Runtime {
        &self.containers[usize::from(ix.0)]
    }
    pub(in crate::sim) fn runtime_mut(&mut self, ix: ContainerIx) -> &mut Runtime {
        &mut self.containers[usize::from(ix.0)]
    }
    pub(in crate::sim) fn log_container_event(
        &mut self,
        ix: ContainerIx,
        event: ContainerEvent,
        trace: &mut Trace<'_>,
    ) -> EntryId {
        self.log_entry(EntrySource::Container(ix), EntryKind::Container(event), trace)
    }

    pub(in crate::sim) fn namespace_owner(&self, ix: ContainerIx) -> Option<ContainerIx> {
        let namespace = self.spec.containers[usize::from(ix.0)].namespace;
        self.spec.namespaces.get(usize::from(namespace.0))?.owner
    }

    /// Docker begins to start a container, unless something else happened to it meanwhile.
    pub(in crate::sim) fn start_due(&mut self, pid: Pid, log: &mut dyn Log) {
        let runtime = self.runtime(pid.ix);
        let is_waiting = matches!(
            runtime.state,
            RuntimeState::Created | RuntimeState::Starting | RuntimeState::Exited(_)
        );
        if runtime.incarnation == pid.incarnation && is_waiting {
            self.start(pid.ix, &mut Trace::of(None, log));
        }
    }

    pub(in crate::sim) fn start(&mut self, ix: ContainerIx, trace: &mut Trace<'_>) {
        let is_host_only = self.spec.is_host_only();
        self.runtime_mut(ix).incarnation += 1;
        let was_running = self.was_already_running(ix);
        let runtime = self.runtime_mut(ix);
        runtime.state = RuntimeState::Starting;
        runtime.stopped = false;
        let delay_us = if was_running {
            STARTING_US
        } else if is_host_only {
            500 + runtime.rng.below(1500)
        } else {
            180_000 + runtime.rng.below(240_000)
        };
        let pid = runtime.pid(ix);
        if !is_host_only {
            self.log_container_event(ix, ContainerEvent::Starting, trace);
        }
        self.event_queue.add(self.now.plus_micros(delay_us), Event::Started(pid));
    }

    pub(in crate::sim) fn container_started(&mut self, pid: Pid, log: &mut dyn Log) {
        let ix = pid.ix;
        if self.runtime(ix).incarnation != pid.incarnation
            || !matches!(self.runtime(ix).state, RuntimeState::Starting)
        {
            return;
        }
        if let Err(failure) = self.join_network(ix) {
            self.log_container_event(ix, failure, &mut Trace::of(None, log));
            self.runtime_mut(ix).state = RuntimeState::Exited(128);
            return;
        }
        self.forget_old_connections(ix);
        self.reload_at_start(ix);
        if self.procedure().is_some() {
            self.check_start(ix);
        }
        let now = self.now;
        self.runtime_mut(ix).started_at = now;
        self.log_container_event(ix, ContainerEvent::Started, &mut Trace::of(None, log));
        self.schedule_dependents(ix);
        self.schedule_health_check(pid);
        match self.spec.containers[usize::from(ix.0)].program.clone() {
            Program::Server(_) => {
                let was_running = self.was_already_running(ix);
                let runtime = self.runtime_mut(ix);
                runtime.state = RuntimeState::Loading;
                let loading_us =
                    if was_running { LOADING_US } else { 4000 + runtime.rng.below(8000) };
                self.event_queue.add(self.now.plus_micros(loading_us), Event::Ready(pid));
            }
            Program::Cli { sleep, .. } => {
                self.runtime_mut(ix).state = RuntimeState::Idle;
                self.event_queue.add(self.now + sleep, Event::StartJob(pid));
            }
            Program::Shell(_) => {
                self.runtime_mut(ix).state = RuntimeState::Idle;
                self.event_queue.add(self.now.plus_micros(1000), Event::StartJob(pid));
            }
            Program::Other { .. } => self.runtime_mut(ix).state = RuntimeState::Idle,
        }
        self.start_inner_programs(ix, log);
    }

    /// Starts the container's `redis-cli` or shell command. The container exits when it does.
    pub(in crate::sim) fn start_container_job(&mut self, pid: Pid, log: &mut dyn Log) {
        let ix = pid.ix;
        if self.runtime(ix).incarnation != pid.incarnation || !self.runtime(ix).is_up() {
            return;
        }
        let client = match self.spec.containers[usize::from(ix.0)].program.clone() {
            Program::Cli { argv, stdin, .. } => {
                let stdin = stdin.as_deref();
                self.start_job(Place::Container(ix), &argv, stdin, Some(ix), None, log)
            }
            Program::Shell(start) => self.start_shell(ix, *start, log),
            Program::Server(_) | Program::Other { .. } => return,
        };
        self.runtime_mut(ix).job = Some(client);
        if self.clients.is_open(client) {
            self.runtime_mut(ix).state = RuntimeState::Job(client);
        }
    }

    /// Handles the exit of a container's main process: keeps its disk, closes its connections, and applies the restart
    /// policy.
    pub(in crate::sim) fn process_ended(
        &mut self,
        pid: Pid,
        code: i32,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) {
        let ix = pid.ix;
        let Some(exited) = self.end_process(pid, code, because, log) else { return };
        if code == 0 && self.procedure().is_some() && !self.runtime(ix).stopped {
            self.check_shutdown(ix);
        }
        self.end_inner_programs(ix, exited, log);
        self.end_clients_in(Place::Container(ix), log);
        self.tear_down_namespace(ix, exited, log);
        self.apply_restart_policy(ix, code, exited, log);
        self.schedule_dependents(ix);
    }

    /// Sends `SIGKILL` to only the server, as if another process were the container's main one. The container's network
    /// stays up, also for those that share it, and Docker restarts nothing.
    pub(in crate::sim) fn kill_process(
        &mut self,
        ix: ContainerIx,
        because: EntryId,
        log: &mut dyn Log,
    ) {
        let pid = self.pid(ix);
        self.end_process(pid, SIGKILL_EXIT_CODE, Some(because), log);
    }

    /// Ends a process and closes its connections. Returns the log entry of the exit, or `None` if it was not up.
    pub(in crate::sim) fn end_process(
        &mut self,
        pid: Pid,
        code: i32,
        because: Option<EntryId>,
        log: &mut dyn Log,
    ) -> Option<EntryId> {
        let ix = pid.ix;
        if self.runtime(ix).incarnation != pid.incarnation || !self.runtime(ix).is_up() {
            return None;
        }
        let old_state =
            std::mem::replace(&mut self.runtime_mut(ix).state, RuntimeState::Exited(code));
        if let (RuntimeState::Serving(process), Some(server)) = (&old_state, self.server(ix)) {
            let disk = server.disk.clone();
            self.disks.insert(disk, process.node.disk());
            self.preserve_claim(ix, process);
            process.inbox.unread().for_each(|conn| self.end_with_reset(conn));
        }
        let cause = because.map(Cause::Entry);
        let exited =
            self.log_container_event(ix, ContainerEvent::Exited(code), &mut Trace::of(cause, log));
        self.network.listeners.retain(|_, (listener, _)| *listener != ix);
        for conn in self.connections.ends(|end| end == EndpointOwner::Process(pid)) {
            self.close(conn, Some(exited), log);
        }
        if let RuntimeState::Job(client) = old_state {
            self.end_client(client, log);
        }
        Some(exited)
    }

    /// Takes down the network namespace that `ix` owns, if any. Containers that share it lose their network.
    pub(in crate::sim) fn tear_down_namespace(
        &mut self,
        ix: ContainerIx,
        exited: EntryId,
        log: &mut dyn Log,
    ) {
        if self.namespace_owner(ix) != Some(ix) {
            return;
        }
        let namespace = self.spec.containers[usize::from(ix.0)].namespace;
        let state = &mut self.network.namespaces[usize::from(namespace.0)];
        state.up = false;
        state.generation += 1;
        for n in 0..self.containers.len() {
            let other = ContainerIx(n as u16);
            let shares = self.spec.containers[n].namespace == namespace && other != ix;
            if shares && self.containers[n].is_up() {
                self.log_container_event(
                    other,
                    ContainerEvent::NetworkLost,
                    &mut Trace::after(exited, log),
                );
            }
        }
    }

    fn apply_restart_policy(
        &mut self,
        ix: ContainerIx,
        code: i32,
        exited: EntryId,
        log: &mut dyn Log,
    ) {
        let policy = self.spec.containers[usize::from(ix.0)].restart;
        let now = self.now;
        let runtime = self.runtime_mut(ix);
        if let Some(volumes) = runtime.removing.take() {
            return self.finish_removal(ix, volumes, exited, log);
        }
        if std::mem::take(&mut runtime.restarting) {
            return self.start(ix, &mut Trace::after(exited, log));
        }
        if runtime.started_at + BACKOFF_RESET_AFTER <= now {
            runtime.restart_count = 0;
        }
        let restarts = !runtime.stopped
            && match policy {
                Restart::No => false,
                Restart::Always | Restart::UnlessStopped => true,
                Restart::OnFailure(0) => code != 0,
                Restart::OnFailure(max_retries) => code != 0 && runtime.restart_count < max_retries,
            };
        if restarts {
            let delay_ms = (FIRST_BACKOFF_MS << runtime.restart_count.min(10)).min(MAX_BACKOFF_MS);
            runtime.restart_count += 1;
            runtime.state = RuntimeState::Starting;
            let pid = runtime.pid(ix);
            self.log_container_event(
                ix,
                ContainerEvent::RestartPlanned { delay_ms },
                &mut Trace::after(exited, log),
            );
            self.event_queue.add(self.now + Millis(delay_ms), Event::Start(pid));
        }
    }

    /// Kills a container with `SIGKILL`. If `by_user` is set, the restart policy does not apply.
    pub(in crate::sim) fn kill(
        &mut self,
        ix: ContainerIx,
        by_user: bool,
        because: EntryId,
        log: &mut dyn Log,
    ) {
        let runtime = self.runtime_mut(ix);
        runtime.stopped = by_user;
        let pid = runtime.pid(ix);
        if let RuntimeState::Starting | RuntimeState::Created = runtime.state {
            runtime.incarnation += 1;
            runtime.state = RuntimeState::Exited(SIGKILL_EXIT_CODE);
            return;
        }
        self.process_ended(pid, SIGKILL_EXIT_CODE, Some(because), log);
    }

    /// SIGTERM; with `then_kill`, SIGKILL ten seconds later.
    pub(in crate::sim) fn terminate(
        &mut self,
        ix: ContainerIx,
        then_kill: bool,
        because: EntryId,
        log: &mut dyn Log,
    ) {
        let runtime = self.runtime_mut(ix);
        runtime.stopped = then_kill;
        let pid = runtime.pid(ix);
        if then_kill {
            self.event_queue.add(self.now + STOP_TIMEOUT, Event::KillStopped(pid));
        }
        match &self.runtime(ix).state {
            RuntimeState::Serving(_) => {
                self.send_input(pid, Input::Terminate, &mut Trace::after(because, log));
            }
            RuntimeState::Absent | RuntimeState::Created | RuntimeState::Starting => {
                self.kill(ix, then_kill, because, log);
            }
            RuntimeState::Loading | RuntimeState::Job(_) | RuntimeState::Idle => {
                self.process_ended(pid, 143, Some(because), log);
            }
            RuntimeState::Exited(_) => {}
        }
    }

    /// `docker restart`.
    pub(in crate::sim) fn restart(&mut self, ix: ContainerIx, because: EntryId, log: &mut dyn Log) {
        if !self.runtime(ix).is_up() {
            return self.start(ix, &mut Trace::after(because, log));
        }
        self.runtime_mut(ix).restarting = true;
        self.terminate(ix, true, because, log);
    }

    pub(in crate::sim) fn kill_stopped(&mut self, pid: Pid, log: &mut dyn Log) {
        self.process_ended(pid, SIGKILL_EXIT_CODE, None, log);
    }
}
