//! Makes a restarting server pick up the current contents of its mounted configuration file.

use super::Context;
use crate::sim::terminal::baseline::is_definition;
use crate::sim::terminal::files::DataFile;
use crate::sim::{ClientId, Place, World};
use slotlab_client_tools::compose::{self, LoadedProject};
use slotlab_client_tools::shell::ShellSession;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{ContainerIx, Program, Server};
use std::sync::Arc;

impl World {
    /// The server in container `ix` with its configuration file reread. `None` if that changes nothing.
    pub fn reloaded_server(&self, ix: ContainerIx, project: &LoadedProject) -> Option<Server> {
        let (new_ix, new) = self.server_in(ix, project)?;
        (project.configs.contains_key(&new_ix) && Some(&new) != self.server(ix)).then_some(new)
    }

    /// Finds a server in a newly read project. Returns its index there, and the existing server with the new
    /// configuration.
    pub(in crate::sim::terminal) fn server_in(
        &self,
        ix: ContainerIx,
        project: &LoadedProject,
    ) -> Option<(ContainerIx, Server)> {
        let (name, old) = (&self.spec.container(ix)?.name, self.server(ix)?);
        let spec = project.spec.as_ref()?;
        let has_name = |ix| spec.container(ix).is_some_and(|it| it.name == *name);
        let (new_ix, new) = spec.servers().find(|(ix, _)| has_name(*ix))?;
        let Server { config, config_error, startup_error, .. } = new.clone();
        // A restart keeps the container's image and address.
        let mut config = config.with_profile(old.config.profile());
        self.address_changes(ix).iter().for_each(|change| change.apply(&mut config));
        Some((new_ix, Server { config, config_error, startup_error, ..old.clone() }))
    }

    /// Rereads the configuration of the containers that `docker start` or `docker restart` targets.
    pub(super) fn reload_configs(&mut self, targets: &[ContainerIx], cx: &Context) {
        let mut spec = Spec::clone(&self.spec);
        for (ix, project) in
            self.read_projects(targets, Some(cx.client), (&cx.session, &cx.data_files[..]))
        {
            self.check_new_diagnostics(cx.client, &project);
            if self.procedure_of(cx.client).is_some() {
                self.check_reload(ix, &project);
            }
            if let Some(server) = self.reloaded_server(ix, &project) {
                spec.containers[usize::from(ix.0)].program = Program::Server(Box::new(server));
            }
        }
        if spec != *self.spec {
            self.replace_spec(spec);
        }
    }

    /// Rereads a server's configuration on any other restart, such as one by its restart policy.
    pub(in crate::sim) fn reload_at_start(&mut self, ix: ContainerIx) {
        if self.terminal.is_mounted && self.runtime(ix).has_run() {
            self.reload_if_edited(ix);
        }
    }

    #[inline(never)]
    fn reload_if_edited(&mut self, ix: ContainerIx) {
        let Some(files) = self.host_files() else {
            return;
        };
        let client = self.terminal.latest_procedure;
        let Some(old) = self.server(ix) else { return };
        let nodes_conf = old.config.cluster_config_file.as_str();
        let is_edited = |(path, text): (&String, &Arc<str>)| {
            files.0.files().get(path) != Some(text)
                && !is_definition(path)
                && !path.ends_with(nodes_conf)
        };
        if !self.terminal.has_edits && !self.terminal.copied.iter().any(is_edited) {
            return;
        }
        let Some((_, project)) = self.read_projects(&[ix], client, files).pop() else { return };
        self.terminal_mut().has_edits = true;
        // Only a procedure knows the Compose file that the container was created from.
        let server = match client {
            Some(_) => self.server_in(ix, &project).map(|it| it.1),
            None => self.reloaded_server(ix, &project),
        };
        let Some(server) = server else { return };
        if Some(&server) != self.server(ix) {
            let mut spec = Spec::clone(&self.spec);
            spec.containers[usize::from(ix.0)].program = Program::Server(Box::new(server));
            self.replace_spec(spec);
        }
    }

    /// The host's shell session, including a running procedure's writes, and which of its files are servers' data.
    pub(in crate::sim::terminal) fn host_files(&self) -> Option<(&ShellSession, &[DataFile])> {
        match self.terminal.latest_procedure.and_then(|client| self.job(client)) {
            Some(job) => Some((job.run.session(), &job.data_files[..])),
            None => Some((self.shell_session(Place::Host)?, &[])),
        }
    }

    /// Reads the project as each of these containers would see it when `client` restarts it.
    pub(in crate::sim::terminal) fn read_projects(
        &self,
        targets: &[ContainerIx],
        client: Option<ClientId>,
        (session, data_files): (&ShellSession, &[DataFile]),
    ) -> Vec<(ContainerIx, Arc<LoadedProject>)> {
        let (mut projects, mut last) = (Vec::new(), None);
        for &ix in targets.iter().filter(|_| self.has_project_files()) {
            let outer = self.spec.container(ix).and_then(|it| it.parent).unwrap_or(ix);
            let origin = self.origin(outer, session);
            let source = client
                .and_then(|it| self.procedure_of(it)?.source(&self.spec.container(outer)?.name));
            // Most containers can reuse the previous container's result.
            let key =
                (origin.caller.files.clone(), origin.options.clone(), source.map(Arc::as_ptr));
            let (_, project) = match last.take().filter(|(last_key, _)| *last_key == key) {
                Some(cached) => last.insert(cached),
                None => {
                    let files = self.project_files(session, data_files, &origin.options);
                    let (caller, files) = match source {
                        Some(source) => (&source.caller, source.files_at_restart(files)),
                        None => (&origin.caller, files),
                    };
                    let project = match client {
                        Some(client) => self.read_for_client(client, caller, &files),
                        None => compose::read_joining(caller, &files, &self.spec),
                    };
                    last.insert((key, Arc::new(project)))
                }
            };
            projects.push((ix, Arc::clone(project)));
        }
        projects
    }
}
