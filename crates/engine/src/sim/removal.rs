//! Removes containers and their files, as `docker compose down` does.
//!
//! Every Redis container has an anonymous volume, which is removed with it, so a new container starts empty. Named
//! volumes are kept unless `-v` is given, and host directories are always kept. Networks are not removed: a spec fixes
//! all addresses, so a recreated network would be identical.

use super::World;
use super::entry::{ContainerEvent, Log, Trace};
use super::event_queue::Event;
use super::ids::EntryId;
use super::runtime::RuntimeState;
use slotlab_client_tools::cli::pins::CreatePins;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Gather;
use std::sync::Arc;

impl World {
    /// Stops a container and removes it when it has ended.
    pub(in crate::sim) fn remove(
        &mut self,
        ix: ContainerIx,
        volumes: bool,
        because: EntryId,
        log: &mut dyn Log,
    ) {
        if let RuntimeState::Loading
        | RuntimeState::Serving(_)
        | RuntimeState::Job(_)
        | RuntimeState::Idle
        | RuntimeState::Starting = self.runtime(ix).state
        {
            self.runtime_mut(ix).removing = Some(volumes);
            self.terminate(ix, true, because, log);
        }
        // The container is not running, so it can be removed at once.
        if let RuntimeState::Created | RuntimeState::Exited(_) = self.runtime(ix).state {
            self.finish_removal(ix, volumes, because, log);
        }
    }

    pub(in crate::sim) fn finish_removal(
        &mut self,
        ix: ContainerIx,
        volumes: bool,
        because: EntryId,
        log: &mut dyn Log,
    ) {
        self.runtime_mut(ix).reset();
        // If only the server process was killed, the container's network may still be up.
        let namespace = usize::from(self.spec.containers[usize::from(ix.0)].namespace.0);
        if self.network.namespaces.get(namespace).is_some_and(|it| it.up) {
            self.tear_down_namespace(ix, because, log);
        }
        for program in self.inner_programs(ix).into_iter().chain([ix]) {
            self.lose_own_files(program, volumes);
        }
        self.log_container_event(ix, ContainerEvent::Removed, &mut Trace::after(because, log));
        self.drop_stopped_claims();
    }

    fn lose_own_files(&mut self, ix: ContainerIx, volumes: bool) {
        let container = &self.spec.containers[usize::from(ix.0)];
        let is_deleted = container.has_own_disk() || volumes && container.volume().is_some();
        if let Some(disk) = self.server(ix).map(|server| server.disk.clone()).filter(|_| is_deleted)
        {
            self.disks.remove(&disk);
            self.runtime_mut(ix).has_lost_id = true;
        }
    }

    /// Once no container is left, drops the slot claims of the servers whose files were deleted.
    fn drop_stopped_claims(&mut self) {
        if self.containers.iter().any(|it| !matches!(it.state, RuntimeState::Absent)) {
            return;
        }
        let has_no_files = |ix: ContainerIx| {
            self.server(ix).is_none_or(|server| !self.disks.contains_key(&server.disk))
        };
        let remaining = self.stopped_claims.iter().filter(|(_, (ix, _))| !has_no_files(*ix));
        let remaining = remaining.map(|(id, claim)| (*id, claim.clone())).gather();
        // Node IDs pinned from an article apply again when its project starts from scratch.
        let restores_ids = CreatePins::of(&self.spec).is_pinned()
            && self.spec.servers().all(|(ix, _)| has_no_files(ix));
        if restores_ids {
            let servers: Vec<_> = self.spec.servers().map(|(ix, _)| ix).collect();
            servers.into_iter().for_each(|ix| self.runtime_mut(ix).has_lost_id = false);
        }
        self.stopped_claims = Arc::new(remaining);
        self.availability_revision += 1;
    }

    /// Whether `docker compose up` must create the container before starting it.
    pub(in crate::sim) fn needs_creation(&self, ix: ContainerIx) -> bool {
        matches!(self.runtime(ix).state, RuntimeState::Absent) && !self.spec.is_host_only()
    }

    /// Schedules a container's creation. It then starts once its dependencies are met.
    pub(in crate::sim) fn schedule_creation(&mut self, ix: ContainerIx) {
        let delay_us = 20_000 + self.runtime_mut(ix).rng.below(60_000);
        self.event_queue.add(self.now.plus_micros(delay_us), Event::Create { ix });
    }
}
