//! Simulates the `docker` and `docker compose` commands, with the output of Docker 27 and Compose 2.29.
//!
//! Not simulated: registries, volumes as objects, swarm, and options that are not in the table of [`args`].

pub mod args;
mod changes;
pub mod command;
mod inspect;
mod json;
pub mod lifecycle;
mod logs;
mod network;
mod reload;
mod run;
pub mod tables;
pub(super) mod task;
pub mod template;
mod up;

pub use super::container_id::id;
use super::container_id::{container_id, long_id};
use super::files::DataFile;
use super::unmodelled::Unmodelled;
use super::{Failure, Outcome, Spawn};
use crate::sim::entry::Log;
use crate::sim::{ClientId, ContainerState, World};
use args::{DockerTool, Invocation};
use slotlab_client_tools::cli::Note;
use slotlab_client_tools::compose::print::daemon_error;
use slotlab_client_tools::shell::{ProgramCall, ShellSession};
use slotlab_common::model::Spec;
use slotlab_common::model::action::{Action, Place};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Gather;

/// The state of the script that calls Docker.
pub(super) struct Context {
    pub(super) client: ClientId,
    pub(super) call: ProgramCall,
    pub(super) session: ShellSession,
    pub(super) data_files: Vec<DataFile>,
    /// Whether it has a terminal.
    pub(super) tty: bool,
}

/// Finds a container by its name, or by a prefix of its ID.
pub fn container(spec: &Spec, name: &str) -> Option<ContainerIx> {
    let all = || (0..).map(ContainerIx).zip(&spec.containers);
    let by_id =
        || all().find(|(ix, _)| 3 <= name.len() && container_id(spec, *ix).starts_with(name));
    all().find(|(_, it)| it.name == name).or_else(by_id).map(|(ix, _)| ix)
}

/// The daemon's error message for an unknown container name.
pub fn unknown_name_error(name: &str) -> String {
    daemon_error(&format!("No such container: {name}")) + "\n"
}

/// The containers that Docker knows: not the programs inside of them, nor the host's own processes.
pub fn containers(spec: &Spec) -> Vec<ContainerIx> {
    let all = (0..).map(ContainerIx).zip(&spec.containers);
    all.filter(|(_, it)| it.parent.is_none() && !it.name.contains(':')).map(|(ix, _)| ix).collect()
}

impl World {
    /// Whether Docker is available. It is not if the servers are plain processes on one machine.
    pub fn has_docker(&self) -> bool {
        !self.spec.is_host_only() || self.spec.containers.is_empty()
    }

    /// Whether every container belongs to the project in the shell's working directory.
    pub fn has_one_project(&self) -> bool {
        let is_in_project = |origin: &std::sync::Arc<super::Origin>| {
            origin.project.as_ref() == Some(&self.spec.project)
        };
        self.terminal.origins.values().all(is_in_project)
    }

    pub(super) fn run_docker(
        &mut self,
        cx: &Context,
        log: &mut dyn Log,
    ) -> Result<Outcome, Failure> {
        let call = Invocation::parse(&cx.call.argv)?;
        if call.is_approximated() && self.procedure_of(cx.client).is_some() {
            return Err(Failure::NotSimulated(cx.call.argv.join(" ")));
        }
        if !self.has_docker() {
            self.note_unsupported(cx.client, "docker");
            return Err(Failure::Notes(vec![Note::new("shell-no-docker", &[])]));
        }
        self.read_initial_images(&cx.session, true);
        let scope = match call.tool {
            DockerTool::Docker => containers(&self.spec),
            DockerTool::Compose => self.project_containers(&call, cx),
        };
        if let Some(command) =
            call.lifecycle_command(&self.spec, &scope).filter(|_| call.verb != "up")
        {
            let command = command?;
            if ["start", "restart"].contains(&call.verb) {
                self.reload_configs(&command.targets, cx);
            }
            return Ok(self.start_lifecycle_command(&command, log));
        }
        match (call.tool, call.verb) {
            (_, "version") => Ok(Outcome::with_output(call.version())),
            (_, "help") => Ok(Outcome::note(Note::new("shell-there-is", &[]))),
            (_, "ps") => self.docker_ps(&call, &scope),
            (_, "logs") => self.docker_logs(&call, &scope),
            (_, "exec") => self.docker_exec(&call, &scope, cx),
            (_, "rm" | "prune") => self.docker_rm(&call, &scope, log),
            (_, "port") => self.docker_port(&call, &scope),
            (DockerTool::Compose, "up" | "scale" | "run") => {
                self.compose_up_now(&call, &scope, cx, log)
            }
            (DockerTool::Compose, "config") => self.compose_config(&call, cx),
            (DockerTool::Docker, "cp") => self.docker_cp(&call, cx),
            (DockerTool::Docker, "run" | "create") => self.docker_run(&call, cx, log),
            (DockerTool::Docker, "build") => self.docker_build(&call, cx),
            (DockerTool::Docker, "inspect" | "network inspect") => self.docker_inspect(&call),
            (_, "pull" | "build") => {
                Ok(Outcome::note(Note::new("shell-note-skipped", &[("line", &call.title())])))
            }
            _ => self.docker_network(&call, log),
        }
    }

    /// Finds an existing container by name or ID, or returns Docker's error.
    fn find_existing(&self, name: &str) -> Result<ContainerIx, Failure> {
        let found =
            container(&self.spec, name).filter(|ix| self.state(*ix) != ContainerState::Absent);
        found.ok_or_else(|| Failure::Error(unknown_name_error(name)))
    }

    fn docker_exec(
        &mut self,
        call: &Invocation,
        scope: &[ContainerIx],
        cx: &Context,
    ) -> Result<Outcome, Failure> {
        let (ix, argv) = call.exec(&self.spec, scope)?;
        let refusal = match (self.state(ix), call.tool) {
            (ContainerState::Loading | ContainerState::Running | ContainerState::Asleep(_), _) => {
                None
            }
            (ContainerState::Paused, _) => Some(daemon_error(&format!(
                "Container {} is paused, unpause the container before exec",
                call.names[0]
            ))),
            (_, DockerTool::Compose) => {
                Some(format!("service \"{}\" is not running", call.names[0]))
            }
            (ContainerState::Absent, _) => Some(unknown_name_error(&call.names[0])),
            _ => Some(daemon_error(&format!("container {} is not running", id(&self.spec, ix)))),
        };
        match refusal {
            Some(text) => Err(Failure::Error(text)),
            None => Ok(Outcome::Spawn(spawn(call, cx, ix, argv.to_vec()))),
        }
    }

    /// `docker cp FILE CONTAINER:PATH`. Only the container's shell sees the copy.
    fn docker_cp(&mut self, call: &Invocation, cx: &Context) -> Result<Outcome, Failure> {
        let unsupported = || call.unsupported(&call.names.join(" "));
        let [from, to] = &call.names[..] else { return Err(unsupported()) };
        let (name, to) = to.split_once(':').ok_or_else(unsupported)?;
        let text = cx
            .session
            .files()
            .get(&super::files::absolute(&cx.call.folder, from))
            .ok_or_else(unsupported)?;
        let ix = self.find_existing(name)?;
        self.copy_to_container(ix, from, to, text);
        if !format!("{}/", super::files::absolute("/", to)).starts_with("/tmp/") {
            self.note_unmodelled(Unmodelled::File(to.into()));
        }
        Ok(Outcome::with_output(""))
    }

    /// `docker rm`, `docker compose rm` and `docker container prune`.
    fn docker_rm(
        &mut self,
        call: &Invocation,
        scope: &[ContainerIx],
        log: &mut dyn Log,
    ) -> Result<Outcome, Failure> {
        let by_name = call.tool == DockerTool::Docker && call.verb == "rm";
        let kills = call.has(if by_name { "force" } else { "stop" });
        let targets: Vec<(String, Result<ContainerIx, Failure>)> = match by_name {
            true if call.names.is_empty() => {
                return Err(Failure::Error("\"docker rm\" requires at least 1 argument.".into()));
            }
            true => {
                call.names.iter().map(|name| (name.clone(), self.find_existing(name))).collect()
            }
            false => {
                let all = call.services(&self.spec, scope)?.into_iter();
                let all = all.filter(|ix| {
                    self.state(*ix) != ContainerState::Absent && (kills || !self.is_up(*ix))
                });
                all.map(|ix| (self.spec.containers[usize::from(ix.0)].name.clone(), Ok(ix)))
                    .collect()
            }
        };
        let (mut out, mut err) = (String::new(), String::new());
        for (name, target) in targets {
            match target {
                Ok(ix) if self.is_up(ix) && !kills => {
                    let why =
                        "container is running: stop the container before removing or force remove";
                    err += &(daemon_error(&format!("cannot remove container \"/{name}\": {why}"))
                        + "\n");
                }
                Ok(node) => {
                    // The kill is refused if it is down already.
                    _ = self.apply_for_script(&Action::Kill(node), log);
                    _ = self.apply_for_script(&Action::Remove { node, volumes: false }, log);
                    out += &format!("{name}\n");
                }
                Err(_) if kills => {}
                Err(_) => err += &unknown_name_error(&name),
            }
        }
        Ok(Outcome::with_errors(out, err))
    }
}

/// Describes the program that `exec` or `run` starts in a container.
fn spawn(call: &Invocation, cx: &Context, ix: ContainerIx, argv: Vec<String>) -> Spawn {
    let (reads_stdin, tty) = match call.tool {
        DockerTool::Docker => (call.has("interactive"), call.has("tty")),
        DockerTool::Compose => (true, !call.has("no-TTY") && cx.call.to_terminal[0]),
    };
    Spawn {
        at: Place::Container(ix),
        argv,
        input: if reads_stdin { cx.call.input.clone() } else { Some(String::new()) },
        tty: tty && cx.tty,
        variables: call.variables(&cx.call.variables).into_iter().gather(),
        folder: call.value("workdir").map(str::to_owned),
        ends_container: None,
    }
}
