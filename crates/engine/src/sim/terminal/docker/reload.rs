//! A server that is started again reads its mounted configuration file as it is now.

use super::Context;
use crate::compose::Reading;
use crate::shapes::Spec;
use crate::shapes::spec::{ContainerIx, Program, Server};
use crate::sim::World;
use std::sync::Arc;

impl World {
    /// What would become of the server in container `ix` if it read its file anew; None if that changes nothing.
    #[doc(hidden)]
    pub fn reloaded_server(&self, ix: ContainerIx, reading: &Reading) -> Option<Server> {
        let (name, old) = (&self.spec.container(ix)?.name, self.server(ix)?);
        let spec = reading.spec.as_ref()?;
        let has_name = |ix| spec.container(ix).is_some_and(|own| own.name == *name);
        let (_, new) =
            spec.servers().find(|(ix, _)| has_name(*ix) && reading.configs.contains_key(ix))?;
        let Server { config, fatal, aborts, .. } = new.clone();
        // A restart keeps the container's image and address.
        let mut config = config.with_profile(old.config.profile());
        self.address_changes(ix).iter().for_each(|change| change.apply(&mut config));
        Some(Server { config, fatal, aborts, ..old.clone() }).filter(|new| new != old)
    }

    pub(super) fn reload_configs(&mut self, targets: &[ContainerIx], cx: &Context) {
        let mut spec = Spec::clone(&self.spec);
        let mut last = None;
        let has_files = self.has_project_files();
        for &ix in targets.iter().filter(|_| has_files) {
            let origin = self.origin(ix, &cx.session);
            // Most containers share one reading.
            let source = self
                .procedure_of(cx.client)
                .and_then(|it| it.source(&self.spec.container(ix)?.name));
            let key =
                (origin.caller.files.clone(), origin.options.clone(), source.map(Arc::as_ptr));
            let (_, reading) = match last.take().filter(|(before, _)| *before == key) {
                Some(same) => last.insert(same),
                None => {
                    let files = self.project_files(&cx.session, &cx.data_files, &origin.options);
                    let (caller, files) = match source {
                        Some(source) => (&source.caller, source.files_at_restart(files)),
                        None => (&origin.caller, files),
                    };
                    last.insert((key, self.read_for_client(cx.client, caller, &files)))
                }
            };
            self.check_new_diagnostics(cx.client, reading);
            if self.procedure_of(cx.client).is_some() {
                self.check_reload(ix, reading);
            }
            if let Some(server) = self.reloaded_server(ix, reading) {
                spec.containers[usize::from(ix.0)].program = Program::Server(Box::new(server));
            }
        }
        if spec != *self.spec {
            self.replace_spec(spec);
        }
    }
}
