//! Stops a procedure (a whole script run on the host) as not simulated if it restarts or recreates a server whose real
//! files or release would give a different result.
//!
//! A gap is a part of a container's real setup that the simulation does not model, such as a tmpfs or a supervisor.

use crate::sim::World;
use slotlab_client_tools::compose::LoadedProject;
use slotlab_client_tools::compose::gaps::{GapKind, ServerGap, is_compatibility_simulated};
use slotlab_common::model::Profile;
use slotlab_common::model::spec::{Container, ContainerIx, Program, Server};

/// The directives whose change is not simulated: a simulated disk has no paths, and no client is refused as remote.
const UNCHANGEABLE: [&str; 8] = [
    "dir",
    "dbfilename",
    "appenddirname",
    "appendfilename",
    "cluster-config-file",
    "logfile",
    "unixsocket",
    "protected-mode",
];
pub(super) const AT_RESTART: [GapKind; 5] = [
    GapKind::SharedFiles,
    GapKind::Deletes,
    GapKind::Tmpfs,
    GapKind::Lifecycle,
    GapKind::StartsOnce,
];

/// The servers as they were before containers were created.
pub(super) struct PreviousServers {
    /// The removed containers whose files remain.
    removed: Vec<Container>,
    releases: Vec<(String, Profile)>,
}

impl World {
    /// Stops the procedure if a container that has started with stored files has a setup that is not simulated on
    /// restart.
    #[inline(never)]
    pub(in crate::sim) fn check_start(&mut self, ix: ContainerIx) {
        let Some(container) = self.spec.container(ix).filter(|_| self.has_stored_files(ix)) else {
            return;
        };
        if let Some(reason) = describe(container, &AT_RESTART) {
            self.stop_at_gap(&reason);
        }
    }

    /// Stops the procedure if a server that exited by itself runs under a supervisor that is not simulated.
    #[inline(never)]
    pub(in crate::sim) fn check_shutdown(&mut self, ix: ContainerIx) {
        if let Some(reason) =
            self.spec.container(ix).and_then(|it| describe(it, &[GapKind::Supervised]))
        {
            self.stop_at_gap(&reason);
        }
    }

    /// Stops the procedure if restarting a container with its current mounted files is not simulated.
    pub(super) fn check_reload(&mut self, ix: ContainerIx, project: &LoadedProject) {
        let reason = self.inner_programs(ix).into_iter().chain([ix]).find_map(|ix| {
            let old = self.server(ix).filter(|_| self.is_up(ix) || self.has_stored_files(ix))?;
            let name = &self.spec.container(ix)?.name;
            let new = project.spec.as_ref()?.containers.iter().find(|it| it.name == *name)?;
            describe(new, &AT_RESTART)
                .or_else(|| unsimulated_change(old, &self.reloaded_server(ix, project)?))
        });
        if let Some(reason) = reason {
            self.stop_at_gap(&reason);
        }
    }

    pub(super) fn servers_before_deployment(&self) -> PreviousServers {
        let removed = self
            .container_ixs()
            .filter(|ix| self.needs_creation(*ix) && self.has_stored_files(*ix));
        let existing =
            self.container_ixs().filter(|ix| self.is_up(*ix) || self.has_stored_files(*ix));
        PreviousServers {
            removed: removed.filter_map(|ix| self.spec.container(ix).cloned()).collect(),
            releases: existing.filter_map(|ix| self.node_release(ix)).collect(),
        }
    }

    /// Stops the procedure if the containers in `created`, which are about to start, mix releases or reuse files in a
    /// way that is not simulated.
    pub(super) fn check_deployment(&mut self, before: &PreviousServers, created: &[ContainerIx]) {
        let programs: Vec<ContainerIx> = created
            .iter()
            .flat_map(|ix| self.inner_programs(*ix).into_iter().chain([*ix]))
            .collect();
        let releases: Vec<_> = programs.iter().filter_map(|ix| self.node_release(*ix)).collect();
        let mixed = releases.iter().find_map(|new| {
            let mut others = before.releases.iter().chain(&releases);
            let old =
                others.find(|old| !is_compatibility_simulated((&old.0, old.1), (&new.0, new.1)))?;
            Some(format!("image: {} → {}", old.0, new.0))
        });
        let lost = programs.iter().find_map(|ix| {
            let new = self.spec.container(*ix)?;
            before.removed.iter().find_map(|old| lost_files(old, new))
        });
        if let Some(reason) = mixed.or(lost) {
            self.stop_at_gap(&reason);
        }
    }

    fn has_stored_files(&self, ix: ContainerIx) -> bool {
        self.server(ix).is_some_and(|server| self.disks.contains_key(&server.disk))
    }

    /// A cluster node's image and simulated version.
    fn node_release(&self, ix: ContainerIx) -> Option<(String, Profile)> {
        let server = self.server(ix).filter(|it| it.config.cluster_enabled)?;
        let outer = self.spec.container(ix)?.parent.unwrap_or(ix);
        Some((self.image_tag(outer)?.clone(), server.config.profile()))
    }

    fn stop_at_gap(&mut self, reason: &str) {
        let Some(procedure) = self.procedure() else { return };
        self.note_unsupported(procedure.client, reason);
    }
}

/// A container's gap of one of these `kinds`, as `detail (location)`.
pub(super) fn describe(container: &Container, kinds: &[GapKind]) -> Option<String> {
    ServerGap::find(container, kinds).map(|gap| format!("{} ({})", gap.detail, gap.location))
}

/// The reason, if any, why a real container would find different files from its predecessor than the simulated one
/// does.
fn lost_files(old: &Container, new: &Container) -> Option<String> {
    let (Program::Server(before), Program::Server(after)) = (&old.program, &new.program) else {
        return None;
    };
    if old.name != new.name && before.disk != after.disk {
        return None;
    }
    let kinds = [GapKind::SplitStorage, GapKind::NoVolume];
    unsimulated_change(before, after)
        .or_else(|| describe(old, &kinds))
        .or_else(|| describe(new, &kinds))
}

fn unsimulated_change(old: &Server, new: &Server) -> Option<String> {
    // A server with an invalid configuration reads no data.
    UNCHANGEABLE
        .iter()
        .filter(|_| old.config_error.is_none() && new.config_error.is_none())
        .find_map(|name| {
            let (before, after) = (old.config.get(name)?, new.config.get(name)?);
            (before != after).then(|| format!("{name} {before} → {after}"))
        })
}
