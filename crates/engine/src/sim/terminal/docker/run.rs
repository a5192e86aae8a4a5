//! Simulates `docker run`, `create` and `build`, and `redis-server` on the host. Each command is converted to a Compose
//! file with one service, so that the Compose loader handles its images, mounts and configuration files.

use super::args::{DockerTool, Invocation};
use super::changes::is_limit;
use super::json::{Json, object};
use super::task::{Completion, Deployment};
use super::up::{notes, one_off, yaml};
use super::{Context, container_id};
use crate::sim::World;
use crate::sim::entry::Log;
use crate::sim::terminal::files::{OPTIONS_FILE, absolute};
use crate::sim::terminal::{Failure, Origin, Outcome};
use slotlab_client_tools::cli::{KnownError, Note};
use slotlab_client_tools::compose::lab::LAB_FILE;
use slotlab_client_tools::compose::print::daemon_error;
use slotlab_client_tools::compose::server_choice::{self, ServerChoice};
use slotlab_client_tools::compose::{self, DiagnosticCode, Files};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::from_json;
use std::sync::Arc;

fn list<T: AsRef<str>>(words: impl IntoIterator<Item = T>) -> Json {
    Json::List(words.into_iter().map(|word| word.as_ref().into()).collect())
}

/// A container that is ready to be deployed.
struct SingleService {
    spec: Spec,
    origin: Origin,
    files: Files,
    notes: Vec<Note>,
}

impl SingleService {
    fn deployment(self, joins: Option<ContainerIx>, on_done: Completion) -> Deployment {
        let (spec, origin) = (Arc::new(self.spec), Arc::new(self.origin));
        Deployment {
            spec,
            chosen: vec![ContainerIx(0)],
            replaced: Vec::new(),
            origin,
            joins,
            notes: self.notes,
            on_done,
        }
    }
}

impl World {
    /// The YAML for services that are never started, and only define the images that `docker build` made.
    pub(super) fn image_services(&self) -> String {
        let service = |(nth, (name, build)): (usize, (&String, &String))| {
            format!(
                "  built-image-{nth}: {{image: {}, scale: 0, build: {build}}}\n",
                yaml(&name.as_str().into())
            )
        };
        self.terminal.images.iter().enumerate().map(service).collect()
    }

    pub(super) fn docker_build(
        &mut self,
        call: &Invocation,
        cx: &Context,
    ) -> Result<Outcome, Failure> {
        let [context] = call.names.as_slice() else {
            return Err(Failure::Error(
                "ERROR: \"docker buildx build\" requires exactly 1 argument.".into(),
            ));
        };
        let context = absolute(&cx.call.folder, context);
        let default_files = ["Dockerfile", "dockerfile"].map(|name| absolute(&context, name));
        let candidates = call
            .value("file")
            .map_or(default_files.to_vec(), |file| vec![absolute(&cx.call.folder, file)]);
        let file = candidates.iter().find(|path| cx.session.files().contains_key(*path));
        let file = file.ok_or(Failure::Error("ERROR: failed to solve: failed to read dockerfile: open Dockerfile: no such file or directory".into()))?;
        let mut fields = vec![
            ("context", self.project_path(&context).into()),
            ("dockerfile_inline", (&*cx.session.files()[file]).into()),
            ("args", list(call.values("build-arg"))),
        ];
        fields.extend(call.value("target").map(|target| ("target", target.into())));
        let build = yaml(&object(fields));
        for tag in call.values("tag") {
            Arc::make_mut(&mut self.terminal).images.insert(tag.to_owned(), build.clone());
        }
        Ok(Outcome::note(Note::new("shell-note-built", &[])))
    }

    pub(super) fn docker_run(
        &mut self,
        call: &Invocation,
        cx: &Context,
        log: &mut dyn Log,
    ) -> Result<Outcome, Failure> {
        let usage =
            || Failure::Error(format!("\"{}\" requires at least 1 argument.", call.title()));
        let (image, command) = call.names.split_first().ok_or_else(usage)?;
        let name = call.value("name").map_or_else(
            || self.unused_name((1..).map(|nth| format!("container-{nth}"))),
            str::to_owned,
        );
        let prefix = if call.verb == "run" { "docker: " } else { "" };
        let daemon_failure =
            |why: String| Failure::Error(format!("{prefix}{}", daemon_error(&why)));
        if name.is_empty()
            || !name.chars().all(|letter| letter.is_ascii_alphanumeric() || "_.-".contains(letter))
        {
            return Err(daemon_failure(format!(
                "Invalid container name ({name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed."
            )));
        }
        if let Some(ix) = self
            .find_existing(&name)
            .ok()
            .filter(|ix| self.spec.containers[usize::from(ix.0)].name == name)
        {
            return Err(daemon_failure(format!(
                "Conflict. The container name \"/{name}\" is already in use by container \"{}\". You have to remove (or \
                 rename) that container to be able to reuse that name.",
                container_id(&self.spec, ix)
            )));
        }
        let mut fields = service_fields(call, cx, &name, image, command);
        let network = call.value("network").or(call.value("net")).unwrap_or("bridge");
        let joins = network
            .strip_prefix("container:")
            .map(|other| self.find_existing(other))
            .transpose()?;
        let mut networks = Vec::new();
        if joins.is_some() || ["host", "none", "bridge", "default"].contains(&network) {
            fields.push(("network_mode", if joins.is_some() { "none" } else { network }.into()));
        } else {
            let existing = self
                .find_network(network)
                .ok_or_else(|| daemon_failure(format!("network {network} not found.")))?;
            let mut attachment = vec![("aliases", list(call.values("network-alias")))];
            attachment.extend(call.value("ip").map(|ip| ("ipv4_address", ip.into())));
            fields.push(("networks", object(vec![("own", object(attachment))])));
            networks.push(("own", object(vec![("name", existing.name.as_str().into())])));
        }
        if let Some(link) = call.value("link").filter(|_| networks.is_empty()) {
            return Err(call.unsupported(&format!("--link {link}")));
        }
        let mut single = self.read_single(cx, &name, fields, networks)?;
        let argv = compose::service_start(&single.origin.caller, &single.files, &name)
            .map(|start| start.argv);
        let on_done = one_off(call, cx, &mut single.spec, ContainerIx(0), argv.unwrap_or_default());
        Ok(self.start_single(call, cx, single.deployment(joins, on_done), log))
    }

    fn start_single(
        &mut self,
        call: &Invocation,
        cx: &Context,
        mut deployment: Deployment,
        log: &mut dyn Log,
    ) -> Outcome {
        if matches!(deployment.on_done, Completion::Id) {
            if !call.has("detach") {
                deployment.notes.push(Note::new("shell-note-background", &[]));
            }
            if matches!(deployment.spec.containers[0].program, Program::Other { .. }) {
                self.note_unsupported(cx.client, &cx.call.argv.join(" "));
            }
        }
        self.deploy(deployment, log)
    }

    /// Starts a server on the host. It runs in the background, since there is only one terminal.
    pub(in crate::sim::terminal) fn run_host_server(
        &mut self,
        cx: &Context,
        log: &mut dyn Log,
    ) -> Result<Outcome, Failure> {
        let mut argv = vec!["redis-server"];
        let mut words = cx.call.argv[1..].iter();
        while let Some(word) = words.next() {
            // The container would end with a server that detaches.
            if word == "--daemonize" { _ = words.next() } else { argv.push(word) }
        }
        let fields = vec![
            ("image", self.spec.tool_profile(crate::sim::Place::Host).image().into()),
            ("network_mode", "host".into()),
            ("entrypoint", list(argv)),
            ("working_dir", cx.call.folder.as_str().into()),
            (
                "volumes",
                list([
                    format!("./:{}", self.project_folder()),
                    format!("./{}:/", compose::HOST_FOLDER),
                ]),
            ),
        ];
        let mut single = self.read_single(cx, "redis-server", fields, Vec::new())?;
        let container = &mut single.spec.containers[0];
        let Program::Server(server) = &container.program else {
            return Err(Failure::NotSimulated(cx.call.argv.join(" ")));
        };
        if let Some(text) = server.config_error.clone() {
            return Ok(Outcome::from(Failure::Error(text)).reporting(KnownError::of_config(server)));
        }
        let has_logfile = server.config.get("logfile").is_some_and(|path| !path.is_empty());
        let (port, detaches) = (
            server.config.port,
            server.config.get("daemonize").is_some_and(|value| value == "yes"),
        );
        (container.service, container.name) = (port.to_string(), format!("127.0.0.1:{port}"));
        if self.find_deployed(&single.spec, ContainerIx(0)).is_some_and(|old| self.is_up(old))
            || self.article_host().is_some() && self.is_published(port)
        {
            return Err(Failure::Error(format!(
                "Could not create server TCP listening socket *:{port}: bind: Address already in use"
            )));
        }
        let mut on_done = Completion::Nothing;
        if !detaches
            && !cx.call.background
            && !cx.call.argv.iter().any(|word| word == "--daemonize")
        {
            single.notes.push(Note::new("shell-note-background", &[]));
            if self.article_host().is_some() && !has_logfile {
                on_done = Completion::Logs(DockerTool::Docker);
            }
        }
        Ok(self.deploy(single.deployment(None, on_done), log))
    }

    /// Whether a running container has this port of the host.
    fn is_published(&self, port: u16) -> bool {
        let running =
            self.spec.namespaces.iter().filter(|it| it.owner.is_some_and(|ix| self.is_up(ix)));
        running.flat_map(|it| &it.published).any(|it| it.host_port == port)
    }

    /// Builds a Compose file with the one service `name`, and loads it.
    fn read_single(
        &mut self,
        cx: &Context,
        name: &str,
        fields: Vec<(&str, Json)>,
        networks: Vec<(&str, Json)>,
    ) -> Result<SingleService, Failure> {
        let (service, images) = (
            format!("  {}: {}\n", yaml(&name.into()), yaml(&object(fields))),
            self.image_services(),
        );
        let options =
            format!("services:\n{service}{images}networks: {}\n", yaml(&object(networks)));
        let mut files = self.project_files(&cx.session, &cx.data_files, &options);
        // The lab file's settings apply only to the project's services, unless it sets `all-servers`.
        let lab = files.get(LAB_FILE).and_then(|it| from_json::<serde_json::Value>(it).ok());
        let is_for_all = lab.is_some_and(|it| it["all-servers"].as_bool() == Some(true));
        let choice =
            server_choice::read(&files).map(|it| if is_for_all { it } else { ServerChoice::Image });
        files.remove(LAB_FILE);
        if let Some(choice) = choice {
            files = server_choice::write(&files, choice);
        }
        let caller = compose::Caller {
            files: vec![OPTIONS_FILE.to_owned()],
            ..self.caller(cx.call.variables.clone())
        };
        let files = self.with_server_choice(files, &caller);
        let images = compose::service_images(&caller, &files);
        let loaded = self.read_added_project(&caller, &files);
        if loaded.diagnostics.iter().any(|it| is_limit(it.code)) {
            self.note_unsupported(cx.client, &cx.call.argv.join(" "));
        }
        // Omit warnings that involve other servers, since they are not in this file.
        let notes = notes(&loaded, |diagnostic| {
            !diagnostic.code.name().starts_with("create-")
                && diagnostic.code != DiagnosticCode::BusPortClosed
        });
        let spec = loaded
            .spec
            .filter(|spec| !spec.containers.is_empty())
            .ok_or_else(|| Failure::Notes(notes.clone()))?;
        Ok(SingleService {
            spec,
            origin: Origin { caller, options, project: None, images },
            files,
            notes,
        })
    }
}

/// The options of `docker run` as the fields of a service, without its network.
fn service_fields<'a>(
    call: &Invocation,
    cx: &Context,
    name: &str,
    image: &str,
    command: &[String],
) -> Vec<(&'a str, Json)> {
    let volume = |text: &str| match text.split_once(':') {
        Some((source, rest)) if source.starts_with('.') => {
            format!("{}:{rest}", absolute(&cx.call.folder, source))
        }
        _ => text.to_owned(),
    };
    let env_file = |path: &str| {
        object(vec![("path", absolute(&cx.call.folder, path).into()), ("format", "raw".into())])
    };
    let variables =
        call.variables(&cx.call.variables).into_iter().map(|(name, value)| (name, value.into()));
    let mut fields = vec![
        ("image", image.into()),
        ("container_name", name.into()),
        ("ports", list(call.values("publish"))),
        ("volumes", list(call.values("volume").into_iter().map(volume))),
        ("environment", Json::Object(variables.collect())),
        ("env_file", Json::List(call.values("env-file").into_iter().map(env_file).collect())),
        ("extra_hosts", list(call.values("add-host"))),
    ];
    fields.extend((!command.is_empty()).then(|| ("command", list(command))));
    fields.extend(call.value("entrypoint").map(|program| ("entrypoint", list([program]))));
    for (option, key) in
        [("hostname", "hostname"), ("restart", "restart"), ("workdir", "working_dir")]
    {
        fields.extend(call.value(option).map(|value| (key, value.into())));
    }
    fields
}
