//! Read-only access for rehearsals: the progress of a procedure (a whole script run on the host), the files that it
//! wrote, and the servers' ACL users.

use super::baseline::ProjectSource;
use super::gaps::{AT_RESTART, describe};
use super::procedure::Procedure;
use super::unmodelled::Unmodelled;
use crate::node::Node;
use crate::sim::World;
use slotlab_client_tools::shell::Position;
use slotlab_common::model::config::AclUser;
use slotlab_common::model::spec::{ContainerIx, Server};
use std::sync::Arc;

/// A server's present users, by name.
pub fn acl_users(node: &Node) -> Vec<AclUser> {
    node.sorted_users().into_iter().cloned().collect()
}

/// The procedure that was started last in a world.
#[derive(Clone, Copy, Debug)]
pub struct ScriptView<'a> {
    world: &'a World,
    procedure: &'a Procedure,
}

impl<'a> ScriptView<'a> {
    /// None if there is no procedure.
    #[inline]
    pub fn of(world: &'a World) -> Option<ScriptView<'a>> {
        Some(ScriptView { world, procedure: world.procedure()? })
    }

    /// The number of programs that it has started, and of server responses that they have received.
    #[inline]
    pub fn counts(self) -> (u64, u64) {
        (self.procedure.calls, self.procedure.response_count)
    }

    /// Whether it waits for `redis-cli`.
    pub fn has_client(self) -> bool {
        let client = self.world.clients.innermost(self.procedure.client);
        client != self.procedure.client && !self.world.is_script(client)
    }

    /// Where it last wrote or removed a file.
    pub fn last_write(self) -> Position {
        self.procedure.last_write
    }

    /// The arguments of the program call that ended it because it is not simulated.
    pub fn unsupported_args(self) -> &'a [String] {
        &self.procedure.unsupported_args
    }

    /// The first step whose real effect may differ from the simulated one, with its line number.
    pub fn unmodelled(self) -> Option<&'a (u32, Unmodelled)> {
        self.procedure.unmodelled.as_ref()
    }

    /// The host's files that it has written or removed, by absolute path, without the servers' `nodes.conf`.
    pub fn edits(self) -> Vec<(String, Option<Arc<str>>)> {
        let Some((session, data)) = self.world.host_files() else { return Vec::new() };
        let (old, new) = (&self.world.terminal.copied, session.files());
        let paths = new.keys().chain(old.keys().filter(|path| !new.contains_key(*path)));
        paths
            .filter(|path| {
                old.get(*path) != new.get(*path) && data.iter().all(|it| it.path != **path)
            })
            .map(|path| (path.clone(), new.get(path).cloned()))
            .collect()
    }

    /// Each of these servers as it would start from the current files, or a description of what is not simulated in
    /// them.
    pub fn next_starts(
        self,
        servers: &[ContainerIx],
    ) -> Vec<(ContainerIx, Result<Server, String>)> {
        let (world, client) = (self.world, self.procedure.client);
        let Some(files) = world.host_files() else { return Vec::new() };
        let projects = world.read_projects(servers, Some(client), files).into_iter();
        let starts = projects.filter_map(|(ix, project)| {
            if let Some(what) = world.new_limit(client, &project) {
                return Some((ix, Err(what)));
            }
            let (new_ix, server) = world.server_in(ix, &project)?;
            let had_gap = describe(world.spec.container(ix)?, &AT_RESTART).is_some();
            let gap = describe(project.spec.as_ref()?.container(new_ix)?, &AT_RESTART);
            Some((ix, gap.filter(|_| !had_gap).map_or(Ok(server), Err)))
        });
        starts.collect()
    }

    /// A running server whose service definition in the files has changed since its container was created.
    pub fn outdated_server(self) -> Option<ContainerIx> {
        let (world, (session, data)) = (self.world, self.world.host_files()?);
        let mut last: Option<(&Arc<ProjectSource>, Arc<ProjectSource>)> = None;
        world.nodes().find_map(|(ix, _)| {
            let outer = world.spec.container(ix)?.parent.unwrap_or(ix);
            let container = world.spec.container(outer)?;
            let old = self.procedure.source(&container.name)?;
            last.take_if(|it| !Arc::ptr_eq(it.0, old));
            let (_, new) = last.get_or_insert_with(|| {
                let files =
                    world.project_files(session, data, &world.origin(outer, session).options);
                (old, ProjectSource::new(old.caller.clone(), files))
            });
            old.differs(new, &container.service).then_some(ix)
        })
    }
}
