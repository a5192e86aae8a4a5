//! Simulates `docker compose up`: creates all containers, then starts each once its dependencies are met.
//!
//! Invariant: by default a container waits until its dependencies have *started*, not until they serve. A health
//! check's command is not run; the check passes once the server serves.

use super::World;
use super::entry::{ContainerEvent, Log, Trace};
use super::event_queue::Event;
use super::ids::Pid;
use super::runtime::{RuntimeState, ServingState};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{ContainerIx, Dependency, DependencyCondition};
use slotlab_common::primitives::{Millis, Rng};
use std::sync::Arc;

impl World {
    /// Schedules the creation of all containers, or without Docker the start of each process in turn.
    pub(in crate::sim) fn compose_up(&mut self, mut rng: Rng) {
        let is_host_only = self.spec.is_host_only();
        let mut created_at = self.now;
        let spec = self.spec.clone();
        let is_top_level =
            |ix: &ContainerIx| spec.container(*ix).is_some_and(|it| it.parent.is_none());
        for ix in self.container_ixs().filter(is_top_level) {
            created_at =
                created_at.plus_micros(if is_host_only && spec.shared_nodes_conf.is_some() {
                    // Servers that were already running start at the same instant (see `link_restore`). With Compose they
                    // start together anyway.
                    0
                } else if is_host_only {
                    1000 + rng.below(9000)
                } else {
                    20_000 + rng.below(60_000)
                });
            self.event_queue.add(created_at, Event::Create { ix });
        }
        if !is_host_only {
            self.event_queue.add(created_at.plus_micros(10_000), Event::StartWaiting);
        }
    }

    /// A time by which almost certainly all containers have been created: the mean plus nearly six standard deviations.
    /// Nothing else happens during creation.
    pub fn creation_deadline(spec: &Spec) -> Millis {
        let (mean, spread) = if spec.is_host_only() { (6, 17) } else { (50, 100) };
        let count = spec.containers.len() as u64;
        Millis(mean * count + spread * count.isqrt())
    }

    pub(in crate::sim) fn create(&mut self, ix: ContainerIx, log: &mut dyn Log) {
        if !matches!(self.runtime(ix).state, RuntimeState::Absent) {
            return;
        }
        self.runtime_mut(ix).state = RuntimeState::Created;
        if self.spec.is_host_only() {
            if !self.is_initially_down(ix) {
                self.start_due(Pid { ix, incarnation: 0 }, log);
            }
            return;
        }
        self.log_container_event(ix, ContainerEvent::Created, &mut Trace::of(None, log));
        // A container recreated after removal is not covered by the initial start event, so schedule one.
        if 0 < self.runtime(ix).incarnation {
            self.event_queue.add(self.now.plus_micros(10_000), Event::StartWaiting);
        }
    }

    /// Starts each created container that has never run and whose dependencies are met.
    pub(in crate::sim) fn start_waiting(&mut self, log: &mut dyn Log) {
        for ix in self.container_ixs() {
            let runtime = self.runtime(ix);
            if matches!(runtime.state, RuntimeState::Created) && self.may_start(ix) {
                self.start(ix, &mut Trace::of(None, log));
            }
        }
    }

    /// Registers the node IDs and slot claims of servers that are down from the start, since other nodes refer to them.
    pub(in crate::sim) fn register_down_servers(&mut self) {
        let spec = self.spec.clone();
        for ix in self
            .container_ixs()
            .filter(|ix| spec.container(*ix).is_some_and(|it| it.starts_stopped))
        {
            if let Some(line) = self.last_myself_line(ix) {
                self.runtime_mut(ix).node_id = Some(line.id);
                Arc::make_mut(&mut self.ids).insert(line.id, ix);
                if !line.slots.is_empty() {
                    let state = ServingState {
                        epoch: line.config_epoch,
                        slots: line.slots.into(),
                        ..ServingState::default()
                    };
                    Arc::make_mut(&mut self.stopped_claims).insert(line.id, (ix, state));
                }
            }
        }
    }

    /// Whether a container was down before the simulation began and has not been started since.
    fn is_initially_down(&self, ix: ContainerIx) -> bool {
        self.spec.container(ix).is_some_and(|container| container.starts_stopped)
            && self.runtime(ix).incarnation == 0
    }

    fn may_start(&self, ix: ContainerIx) -> bool {
        if self.is_initially_down(ix) || self.runtime(ix).stopped {
            return false;
        }
        let owner = self.namespace_owner(ix).filter(|&owner| owner != ix);
        let owner_runs = owner.is_none_or(|owner| self.runtime(owner).has_run());
        let container = &self.spec.containers[usize::from(ix.0)];
        owner_runs && container.depends_on.iter().all(|dependency| self.is_met(*dependency))
    }

    pub(in crate::sim) fn is_met(&self, dependency: Dependency) -> bool {
        let Some(runtime) = self.containers.get(usize::from(dependency.container.0)) else {
            return true;
        };
        match dependency.condition {
            DependencyCondition::Started => runtime.has_run(),
            DependencyCondition::Healthy { .. } => runtime.healthy,
            DependencyCondition::Completed => {
                runtime.has_run() && matches!(runtime.state, RuntimeState::Exited(0))
            }
        }
    }

    /// Schedules a start check for the dependents of a container that has started, become healthy or exited.
    pub(in crate::sim) fn schedule_dependents(&mut self, ix: ContainerIx) {
        let waits = |dependency: &Dependency| dependency.container == ix;
        let shares = |n: usize| self.namespace_owner(ContainerIx(n as u16)) == Some(ix);
        let containers = self.spec.containers.iter().enumerate();
        let mut waiting = containers.filter(|(n, c)| c.depends_on.iter().any(waits) || shares(*n));
        let waits = |n: usize| {
            matches!(self.containers[n].state, RuntimeState::Absent | RuntimeState::Created)
        };
        if waiting.any(|(n, _)| waits(n)) {
            self.event_queue.add(self.now.plus_micros(5000), Event::StartWaiting);
        }
    }

    /// Schedules the next health check, if any container waits for this one to be healthy.
    pub(in crate::sim) fn schedule_health_check(&mut self, pid: Pid) {
        let dependencies = self.spec.containers.iter().flat_map(|c| &c.depends_on);
        let interval =
            dependencies.filter(|d| d.container == pid.ix).find_map(|d| match d.condition {
                DependencyCondition::Healthy { interval } => Some(interval),
                DependencyCondition::Started | DependencyCondition::Completed => None,
            });
        if let Some(interval) = interval {
            self.event_queue.add(self.now + interval, Event::HealthCheck(pid));
        }
    }

    pub(in crate::sim) fn health_check(&mut self, pid: Pid) {
        let ix = pid.ix;
        if self.runtime(ix).incarnation != pid.incarnation || !self.runtime(ix).is_up() {
            return;
        }
        if self.is_serving(ix) {
            self.runtime_mut(ix).healthy = true;
            self.schedule_dependents(ix);
        } else {
            self.schedule_health_check(pid);
        }
    }
}
