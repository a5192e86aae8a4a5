//! Captures a Compose project at the start of a procedure (a whole script run on the host), so that only the script's
//! changes are applied later.
//!
//! A procedure may run on a copy of a cluster, whose containers differ from the project's files: they have assumed
//! settings, host labels and no jobs. Whenever Docker reads the files again, only what the script has changed since the
//! baseline is applied, as in a three-way merge.

use slotlab_client_tools::compose::{self, Caller, Diagnostic, Files, LoadedProject};
use slotlab_common::model::spec::{Container, Program};
use slotlab_common::model::{Config, Spec};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Whether Docker reads this file only when it creates a container.
pub(super) fn is_definition(path: &str) -> bool {
    [".yml", ".yaml", ".env"].iter().any(|end| path.ends_with(end))
}

/// The project files and Compose invocation that a container was created from.
#[derive(Debug)]
pub(super) struct ProjectSource {
    pub(super) caller: Caller,
    files: Files,
    /// Each service's definition as JSON, by name.
    definitions: BTreeMap<String, String>,
}

impl ProjectSource {
    pub(super) fn new(mut caller: Caller, files: Files) -> Arc<ProjectSource> {
        // The spelling of a Compose file's path shows in the paths of its mounts.
        for path in &mut caller.files {
            *path = path.trim_start_matches("./").to_owned();
        }
        Arc::new(ProjectSource {
            definitions: compose::service_definitions(&caller, &files),
            caller,
            files,
        })
    }

    /// The files that a restart sees: the current ones, except for the Compose and `.env` files, which stay those that
    /// created the container.
    pub(super) fn files_at_restart(&self, mut current: Files) -> Files {
        let replaced: Vec<String> =
            current.iter().filter(|it| is_definition(it.0)).map(|it| it.0.to_owned()).collect();
        replaced.iter().for_each(|path| _ = current.remove(path));
        self.files
            .iter()
            .filter(|it| is_definition(it.0))
            .fold(current, |all, (path, text)| all.with(path, text))
    }

    /// Whether both define a service, but differently.
    pub(super) fn differs(&self, other: &ProjectSource, service: &str) -> bool {
        self.definitions
            .get(service)
            .zip(other.definitions.get(service))
            .is_some_and(|(old, new)| old != new)
    }

    /// A key of a service that differs in `other`, and whose effect is neither simulated nor known to be harmless.
    pub(super) fn unmodelled_key(&self, other: &ProjectSource, service: &str) -> Option<String> {
        const KNOWN: &str = "command configs container_name entrypoint env_file environment expose \
            healthcheck hostname image labels logging networks ports restart secrets volumes";
        let definition_in =
            |it: &ProjectSource| it.definitions.get(service)?.parse::<serde_json::Value>().ok();
        let (old, new) = (definition_in(self)?, definition_in(other)?);
        let mut keys = old.as_object()?.keys().chain(new.as_object()?.keys());
        keys.find(|key| old[*key] != new[*key] && !KNOWN.split(' ').any(|it| it == *key)).cloned()
    }

    pub(super) fn image(&self, service: &str) -> Option<String> {
        compose::service_images(&self.caller, &self.files).remove(service)
    }
}

/// What the files defined when the procedure began, and what was running.
#[derive(Debug)]
pub(super) struct Baseline {
    pub(super) source: Arc<ProjectSource>,
    defined: Spec,
    diagnostics: Vec<Diagnostic>,
    pub(super) running: Spec,
}

fn named<'a>(spec: &'a Spec, name: &str) -> Option<&'a Container> {
    spec.containers.iter().find(|it| it.name == name)
}

impl Baseline {
    /// Reads the files with all their profiles; `None` if they define nothing.
    pub(super) fn read(caller: Caller, files: Files, running: &Spec) -> Option<Baseline> {
        let caller = Caller { profiles: vec!["*".into()], ..caller };
        let LoadedProject { spec, diagnostics, .. } =
            compose::read_joining(&caller, &files, running);
        let defined = spec?;
        Some(Baseline {
            running: restore_project_spec(running.clone(), &defined),
            source: ProjectSource::new(caller, files),
            defined,
            diagnostics,
        })
    }

    /// Whether the files defined a container of this name.
    pub(super) fn defines(&self, name: &str) -> bool {
        named(&self.defined, name).is_some()
    }

    pub(super) fn has_diagnostic(&self, diagnostic: &Diagnostic) -> bool {
        self.diagnostics.iter().any(|it| it.code == diagnostic.code && it.args == diagnostic.args)
    }

    /// Merges into a newly read `spec` the settings of the running containers that the files did not define.
    pub(super) fn merge_into(&self, spec: &mut Spec) {
        for new in &mut spec.containers {
            let (Some(base), Some(running)) =
                (named(&self.defined, &new.name), named(&self.running, &new.name))
            else {
                continue;
            };
            for (name, value) in &running.variables {
                if new.variables.get(name) == base.variables.get(name) {
                    new.variables.insert(name.clone(), value.clone());
                }
            }
            if new.restart == base.restart {
                new.restart = running.restart;
            }
            if let (Program::Server(new), Program::Server(base), Program::Server(running)) =
                (&mut new.program, &base.program, &running.program)
            {
                new.config = merge_config(&base.config, &running.config, &new.config);
            }
        }
    }
}

/// Restores the project's jobs and dynamic addresses in the spec of a copied cluster. They take effect when a container
/// next starts.
fn restore_project_spec(mut spec: Spec, defined: &Spec) -> Spec {
    for container in &mut spec.containers {
        let Some(base) = named(defined, &container.name) else { continue };
        if matches!(
            (&container.program, &base.program),
            (Program::Other { .. }, Program::Cli { .. } | Program::Shell(_))
        ) {
            container.program = base.program.clone();
        }
        let namespace = spec.namespaces.get_mut(usize::from(container.namespace.0));
        let Some((namespace, base)) =
            namespace.zip(defined.namespaces.get(usize::from(base.namespace.0)))
        else {
            continue;
        };
        let is_dynamic = |ip| {
            base.addresses
                .iter()
                .any(|(network, it)| *it == ip && base.dynamic_networks.contains(network))
        };
        namespace.dynamic_networks =
            namespace.addresses.iter().filter(|it| is_dynamic(it.1)).map(|it| it.0).collect();
    }
    spec
}

/// `running` with the changes from `base` to `new`.
fn merge_config(base: &Config, running: &Config, new: &Config) -> Config {
    let profile = if new.profile() == base.profile() { running } else { new }.profile();
    let [base, running, mut new] = [base, running, new].map(|it| it.clone().with_profile(profile));
    if new == base {
        return running;
    }
    if new.file == base.file {
        new.file = running.file;
    }
    for directive in profile.directives() {
        let (before, value) = (base.read(directive), running.read(directive));
        if value != before && new.read(directive) == before && new.set(directive, &value).is_err() {
            let _valid_as_read = new.apply(directive.name, &[&value]);
        }
    }
    new
}
