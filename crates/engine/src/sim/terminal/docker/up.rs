//! Simulates `docker compose up`, `run`, `scale` and `config`, which read the project from the host's current files.

use super::args::{DockerTool, Invocation};
use super::changes::is_limit;
use super::json::{Json, object};
use super::task::{Completion, Deployment};
use super::{Context, containers, long_id};
use crate::sim::entry::Log;
use crate::sim::terminal::files::{OPTIONS_FILE, absolute};
use crate::sim::terminal::{Failure, Origin, Outcome, Spawn};
use crate::sim::{ContainerState, World};
use slotlab_client_tools::cli::Note;
use slotlab_client_tools::compose::{
    self, Caller, Diagnostic, DiagnosticCode, Files, LoadedProject, Severity,
};
use slotlab_common::model::Spec;
use slotlab_common::model::action::Action;
use slotlab_common::model::spec::{ContainerIx, Program, Restart};
use std::sync::Arc;

/// Formats a value for a generated Compose file. JSON is valid YAML, and dollar signs are doubled to escape them.
pub(super) fn yaml(value: &Json) -> String {
    value.to_json(None).replace('$', "$$")
}

/// The notes about a project's errors and unsimulated features.
pub(super) fn notes(
    loaded: &LoadedProject,
    shows_error: impl Fn(&Diagnostic) -> bool,
) -> Vec<Note> {
    let note = |diagnostic: &Diagnostic| {
        let file = diagnostic.at.file.trim_start_matches(compose::HOST_FOLDER);
        let place = match diagnostic.at.line {
            _ if *diagnostic.at.file == *OPTIONS_FILE => String::new(),
            0 => file.to_owned(),
            line => format!("{file}:{line}"),
        };
        let args = diagnostic.args.iter().map(|(name, value)| (*name, value.as_str()));
        Note::new(
            &format!("diagnostic-{}", diagnostic.code.name()),
            &args.chain([("place", place.as_str())]).collect::<Vec<_>>(),
        )
    };
    let is_shown = |diagnostic: &&Diagnostic| {
        is_limit(diagnostic.code)
            || diagnostic.severity() == Severity::Error && shows_error(diagnostic)
    };
    // Report a problem only once, even if several services have it.
    let mut reported = std::collections::BTreeSet::new();
    let is_new = |diagnostic: &&Diagnostic| {
        reported.insert((diagnostic.code.name(), diagnostic.args.clone()))
    };
    loaded.diagnostics.iter().filter(is_shown).filter(is_new).map(note).collect()
}

impl World {
    /// The name of the project that a container belongs to.
    pub(super) fn project_of(&self, ix: ContainerIx) -> Option<&str> {
        self.terminal
            .origins
            .get(&ix)
            .map_or(Some(&self.spec.project), |origin| origin.project.as_deref())
    }

    /// The containers of the project that a Compose command refers to.
    pub(super) fn project_containers(&self, call: &Invocation, cx: &Context) -> Vec<ContainerIx> {
        let of_project = |name: &str| {
            containers(&self.spec)
                .into_iter()
                .filter(|ix| self.project_of(*ix) == Some(name))
                .collect()
        };
        let is_default_project = cx.call.folder == self.project_folder()
            && !call.has("file")
            && !call.has("project-name");
        if is_default_project && self.has_one_project() {
            return containers(&self.spec);
        }
        let Some(spec) =
            self.read_project(call, cx, String::new(), true).and_then(|(_, _, loaded)| loaded.spec)
        else {
            return of_project(&self.spec.project);
        };
        let mut members: Vec<ContainerIx> = of_project(&spec.project);
        // Containers of services that the files do not have are orphans.
        let service = |ix: &ContainerIx| &self.spec.containers[usize::from(ix.0)].service;
        members.retain(|ix| {
            call.has("remove-orphans")
                || spec.containers.iter().any(|new| new.service == *service(ix))
        });
        members
    }

    /// Reads the project in the working directory, with the YAML in `services` as an override. `None` if there is no
    /// Compose file.
    fn read_project(
        &self,
        call: &Invocation,
        cx: &Context,
        services: String,
        all_profiles: bool,
    ) -> Option<(Origin, Files, LoadedProject)> {
        let services = services + &self.image_services();
        let options = if services.is_empty() { services } else { format!("services:\n{services}") };
        let files = self.project_files(&cx.session, &cx.data_files, &options);
        let path = |name: &str| self.project_path(&absolute(&cx.call.folder, name));
        let mut caller = self.caller(cx.call.variables.clone());
        caller.variables.insert("PWD".into(), cx.call.folder.clone());
        caller.variables.extend(
            call.value("project-name")
                .map(|name| ("COMPOSE_PROJECT_NAME".to_owned(), name.to_owned())),
        );
        let paths_of = |option: &str, variable: &str, separator: char| -> Vec<String> {
            let inherited = cx.call.variables.get(variable).filter(|_| !call.has(option));
            call.values(option)
                .into_iter()
                .chain(inherited.into_iter().flat_map(|list| list.split(separator)))
                .map(path)
                .collect()
        };
        (caller.files, caller.env_files) =
            (paths_of("file", "COMPOSE_FILE", ':'), paths_of("env-file", "COMPOSE_ENV_FILES", ','));
        caller.profiles = if all_profiles { vec!["*"] } else { call.values("profile") }
            .into_iter()
            .map(str::to_owned)
            .collect();
        let is_listed = files.get(".env").is_some_and(|text| text.contains("COMPOSE_FILE"))
            && cx.call.folder == self.project_folder();
        if caller.files.is_empty() && !is_listed {
            let folder_prefix = format!("{}/", path(".")).trim_start_matches("./").to_owned();
            let inside = files.iter().filter_map(|(name, _)| name.strip_prefix(&folder_prefix));
            let inside = inside.fold(Files::new(), |inside, name| inside.with(name, ""));
            caller.files = [Some(inside.compose_file()?.0), inside.override_file()]
                .into_iter()
                .flatten()
                .map(path)
                .collect();
        }
        if let Some((folder, _)) = caller
            .files
            .first()
            .and_then(|first| first.rsplit_once('/'))
            .filter(|(folder, _)| *folder != ".")
        {
            caller.folder = folder.rsplit('/').next().map(str::to_owned);
        }
        caller.files.extend(
            (!options.is_empty() && !caller.files.is_empty()).then(|| OPTIONS_FILE.to_owned()),
        );
        let files = self.with_server_choice(files, &caller);
        let images = compose::service_images(&caller, &files);
        self.name_after_folder(&mut caller, &files);
        let loaded = self.read_for_client(cx.client, &caller, &files);
        let project = loaded.spec.as_ref().map(|spec| spec.project.clone());
        Some((Origin { caller, options, project, images }, files, loaded))
    }

    /// In an article's empty lab, names the project after its subfolder, even though the lab has a `lab.json`.
    fn name_after_folder(&self, caller: &mut Caller, files: &Files) {
        let project = Some(self.spec.project.as_str());
        let has_containers = self.container_ixs().any(|ix| self.project_of(ix) == project);
        if self.article_host().is_none() || has_containers || caller.folder.as_deref() == project {
            return;
        }
        let mut files = files.clone();
        files.remove(compose::lab::LAB_FILE);
        if let Some(spec) = self.read_added_project(caller, &files).spec {
            caller.variables.entry("COMPOSE_PROJECT_NAME".into()).or_insert(spec.project);
        }
    }

    pub(super) fn compose_config(
        &self,
        call: &Invocation,
        cx: &Context,
    ) -> Result<Outcome, Failure> {
        if !call.has("quiet") && !call.has("services") {
            return Err(call.unsupported(""));
        }
        let (_, _, loaded) =
            self.read_project(call, cx, String::new(), false).ok_or_else(no_file)?;
        let spec = loaded.spec.as_ref().ok_or_else(|| Failure::Notes(notes(&loaded, |_| true)))?;
        let mut services: Vec<String> = containers(spec)
            .iter()
            .map(|ix| spec.containers[usize::from(ix.0)].service.clone() + "\n")
            .collect();
        services.dedup();
        Ok(Outcome::with_output(&if call.has("quiet") { String::new() } else { services.concat() }))
    }

    pub(super) fn compose_up_now(
        &mut self,
        call: &Invocation,
        scope: &[ContainerIx],
        cx: &Context,
        log: &mut dyn Log,
    ) -> Result<Outcome, Failure> {
        let scales = scales(call);
        let usage = || Failure::Error("requires at least 1 arg(s), only received 0".into());
        let services: Vec<&str> = match call.verb {
            "run" => vec![call.names.first().ok_or_else(usage)?],
            "scale" => scales.iter().map(|(service, _)| *service).collect(),
            _ => call.names.iter().map(String::as_str).collect(),
        };
        let options = if call.verb == "run" {
            self.one_off_service(call, cx)
        } else {
            scales.iter().map(scale_line).collect()
        };
        let Some((origin, files, loaded)) =
            self.read_project(call, cx, options, !services.is_empty())
        else {
            // A simulation that was loaded without its files can still start its existing containers.
            let command = call
                .lifecycle_command(&self.spec, scope)
                .filter(|_| !scope.is_empty() && self.terminal.copied.is_empty());
            let command = command.ok_or_else(no_file)??;
            let exists = |ix: &ContainerIx| self.state(*ix) != ContainerState::Absent;
            if call.has("force-recreate") && command.targets.iter().any(exists) {
                return Err(call.unsupported("--force-recreate"));
            }
            return Ok(self.start_lifecycle_command(&command, log));
        };
        let mut notes = notes(&loaded, |diagnostic| {
            call.verb != "run" || !diagnostic.code.name().starts_with("create-")
        });
        let mut spec = loaded.spec.clone().ok_or_else(|| Failure::Notes(notes.clone()))?;
        check_services(&services, &loaded, &spec)?;
        self.check_subnets(&spec)?;
        let chosen = choose(&spec, &services, !call.has("no-deps"));
        let shows_logs = call.is_attached_up() && self.article_host().is_some();
        let mut on_done =
            if shows_logs { Completion::Logs(DockerTool::Compose) } else { Completion::Report };
        if let (Some(&ix), "run") = (chosen.last(), call.verb) {
            let argv = compose::service_start(&origin.caller, &files, services[0])
                .map(|start| start.argv)
                .unwrap_or_default();
            // Clear its DNS names, so that the service name does not resolve to the one-off container.
            spec.namespaces
                .iter_mut()
                .filter(|namespace| namespace.owner == Some(ix))
                .for_each(|namespace| namespace.names.clear());
            on_done = one_off(call, cx, &mut spec, ix, argv);
        }
        self.remove_surplus(call, scope, &spec, log);
        if call.verb == "up" && self.recreates_cluster(&spec, &chosen) {
            notes.push(Note::new("shell-note-create-again", &[]));
        }
        let redefined = self.redefined(cx.client, call, (&origin.caller, files), &loaded, &chosen);
        let replaced = self.containers_to_replace(call, &redefined, &origin, &spec, &chosen);
        let (spec, origin) = (Arc::new(spec), Arc::new(origin));
        Ok(self.deploy(
            Deployment { spec, chosen, replaced, origin, joins: None, notes, on_done },
            log,
        ))
    }

    /// Removes the containers left over by scaling down, and orphans if `--remove-orphans` is given.
    fn remove_surplus(
        &mut self,
        call: &Invocation,
        scope: &[ContainerIx],
        spec: &Spec,
        log: &mut dyn Log,
    ) {
        let scales = scales(call);
        for &node in scope {
            let existing = &self.spec.containers[usize::from(node.0)];
            let has_service = spec.containers.iter().any(|new| new.service == existing.service);
            let is_surplus = if has_service {
                call.verb != "run" && scales.iter().any(|(name, _)| *name == existing.service)
            } else {
                call.has("remove-orphans")
            };
            if is_surplus && spec.containers.iter().all(|new| new.name != existing.name) {
                // It may have been removed before.
                _ = self.apply_for_script(&Action::Remove { node, volumes: false }, log);
            }
        }
    }

    /// Whether a container that has created the cluster is about to try that again.
    fn recreates_cluster(&self, spec: &Spec, chosen: &[ContainerIx]) -> bool {
        let creates = |ix: &ContainerIx| match &spec.containers[usize::from(ix.0)].program {
            Program::Cli { argv, .. } => argv.windows(2).any(|two| two == ["--cluster", "create"]),
            Program::Server(_) | Program::Shell(_) | Program::Other { .. } => false,
        };
        let has_ended =
            |ix: &ContainerIx| self.find_deployed(spec, *ix).is_some_and(|old| !self.is_up(old));
        chosen.iter().any(|ix| creates(ix) && has_ended(ix))
            && !self.availability().owners().is_empty()
    }

    /// The chosen containers whose definition has changed, and those that share the network of one of them.
    fn containers_to_replace(
        &self,
        call: &Invocation,
        redefined: &[ContainerIx],
        origin: &Origin,
        spec: &Spec,
        chosen: &[ContainerIx],
    ) -> Vec<ContainerIx> {
        let is_changed = |ix: ContainerIx| {
            call.has("force-recreate")
                || redefined.contains(&ix)
                || self.is_outdated(spec, ix)
                || self
                    .find_deployed(spec, ix)
                    .is_some_and(|old| self.is_retagged(old, &origin.images))
        };
        let owner = |ix: ContainerIx| {
            spec.namespaces.get(usize::from(spec.container(ix)?.namespace.0))?.owner
        };
        let is_replaced = |ix: &ContainerIx| {
            is_changed(*ix)
                || owner(*ix).is_some_and(|owner| chosen.contains(&owner) && is_changed(owner))
        };
        chosen.iter().copied().filter(|_| !call.has("no-recreate")).filter(is_replaced).collect()
    }

    /// The YAML override that `compose run` applies to its service.
    fn one_off_service(&self, call: &Invocation, cx: &Context) -> String {
        let service = &call.names[0];
        let names = (0..).map(|nth| {
            format!(
                "{}-{service}-run-{}",
                self.spec.project,
                &long_id(service, &nth.to_string())[..12]
            )
        });
        let name = call.value("name").map_or_else(|| self.unused_name(names), str::to_owned);
        let variables = call
            .variables(&cx.call.variables)
            .into_iter()
            .map(|(name, value)| (name, value.into()));
        let mut fields = vec![
            ("container_name", name.into()),
            ("scale", "1".into()),
            ("deploy", object(vec![("replicas", "1".into())])),
            ("environment", Json::Object(variables.collect())),
        ];
        let command =
            Some(&call.names[1..]).filter(|words| !words.is_empty() || call.has("entrypoint"));
        fields.extend(command.map(|words| {
            ("command", Json::List(words.iter().map(|word| word.as_str().into()).collect()))
        }));
        fields.extend(call.value("entrypoint").map(|line| ("entrypoint", line.into())));
        let lines: String =
            fields.iter().map(|(key, value)| format!("    {key}: {}\n", yaml(value))).collect();
        format!("  {}:\n    ports: !reset []\n{lines}", yaml(&service.as_str().into()))
    }

    /// The first of the names that no container has.
    pub(super) fn unused_name(&self, mut names: impl Iterator<Item = String>) -> String {
        names.find(|name| self.find_existing(name).is_err()).unwrap_or_default()
    }
}

/// The services that a command scales, with their counts.
fn scales(call: &Invocation) -> Vec<(&str, &str)> {
    let pairs = if call.verb == "scale" {
        call.names.iter().map(String::as_str).collect()
    } else {
        call.values("scale")
    };
    pairs.into_iter().filter_map(|pair| pair.split_once('=')).collect()
}

/// The line of a compose file that scales a service.
fn scale_line(&(service, count): &(&str, &str)) -> String {
    let (service, count) = (yaml(&service.into()), yaml(&count.into()));
    format!("  {service}: {{scale: {count}, deploy: {{replicas: {count}}}}}\n")
}

/// Refuses a service that the project does not have.
fn check_services(services: &[&str], loaded: &LoadedProject, spec: &Spec) -> Result<(), Failure> {
    let is_unknown = |name: &&&str| {
        loaded
            .diagnostics
            .iter()
            .any(|it| it.code == DiagnosticCode::ImageMissing && it.args[0].1 == **name)
    };
    let is_missing = |name: &&&str| {
        is_unknown(name) || spec.containers.iter().all(|container| container.service != **name)
    };
    if let Some(name) = services.iter().find(is_missing) {
        return Err(Failure::Error(format!("no such service: {name}")));
    }
    Ok(())
}

fn no_file() -> Failure {
    Failure::Error("no configuration file provided: not found".into())
}

/// The containers of the named services, or all if none is named, preceded by their dependencies.
fn choose(spec: &Spec, services: &[&str], with_dependencies: bool) -> Vec<ContainerIx> {
    let mut chosen = containers(spec);
    if services.is_empty() {
        return chosen;
    }
    chosen.retain(|ix| services.contains(&spec.containers[usize::from(ix.0)].service.as_str()));
    let mut at = 0;
    while let Some(ix) = chosen.get(at).filter(|_| with_dependencies) {
        let dependencies = spec.containers[usize::from(ix.0)]
            .depends_on
            .iter()
            .map(|dependency| dependency.container);
        let new: Vec<ContainerIx> = dependencies.filter(|on| !chosen.contains(on)).collect();
        chosen.extend(new);
        at += 1;
    }
    chosen.reverse();
    chosen
}

/// Decides what `run` does once its container `ix` is running. A server stays in the background; any other program gets
/// the terminal.
pub(super) fn one_off(
    call: &Invocation,
    cx: &Context,
    spec: &mut Spec,
    ix: ContainerIx,
    argv: Vec<String>,
) -> Completion {
    if call.verb == "create" {
        return Completion::Created;
    }
    let has_server = spec.servers().any(|(target, _)| {
        target == ix || spec.containers[usize::from(target.0)].parent == Some(ix)
    });
    if call.has("detach") || has_server || argv.is_empty() {
        return Completion::Id;
    }
    let image = spec.tool_profile(crate::sim::Place::Container(ix)).image().into();
    let target = &mut spec.containers[usize::from(ix.0)];
    (target.program, target.restart) = (Program::Other { image }, Restart::No);
    Completion::Run(Box::new(Spawn {
        ends_container: Some(call.has("rm")),
        ..super::spawn(call, cx, ix, argv)
    }))
}
