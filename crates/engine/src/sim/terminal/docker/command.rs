//! Interprets a parsed Docker command line: resolves the containers that it names, and what to do with them.
//!
//! `docker` takes container names. `docker compose` takes the service names of its project, whose containers are passed
//! as `scope`.

use super::args::{DockerTool, Invocation};
use super::template::Template;
use super::{container, unknown_name_error};
use crate::sim::terminal::Failure;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;

/// A lifecycle operation on containers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "named as Docker names them")]
pub enum Verb {
    Up,
    Start,
    Stop,
    Restart,
    Kill,
    Pause,
    Unpause,
    /// `down`. If the value is true, volumes are removed too.
    Down(bool),
}

/// A lifecycle command to apply to several containers in turn.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LifecycleCommand {
    /// The operation.
    pub verb: Verb,
    /// The tool that was invoked, which determines the output.
    pub tool: DockerTool,
    /// The target containers.
    pub targets: Vec<ContainerIx>,
    /// Whether the targets are the whole project, whose network is then created or removed too.
    pub is_whole_project: bool,
    /// Names that match no container. Docker reports them and continues with the rest.
    pub unknown: Vec<String>,
}

/// A request for the container table of `ps`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ContainerTable {
    /// The tool that was invoked, which determines the columns.
    pub tool: DockerTool,
    /// Whether to include stopped containers (`-a`).
    pub all: bool,
    /// Whether to print only the IDs (`-q`).
    pub quiet: bool,
    /// The containers to list.
    pub containers: Vec<ContainerIx>,
    /// The `--format` template for each container. `None` for the default table.
    pub format: Option<Template>,
}

/// A request for the output of `logs`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Logs {
    /// The tool that was invoked, which determines the format.
    pub tool: DockerTool,
    /// The containers whose logs are printed.
    pub containers: Vec<ContainerIx>,
    /// Whether to keep printing new lines (`-f`).
    pub follow: bool,
    /// The maximum number of lines per container (`--tail`).
    pub tail: Option<usize>,
}

impl Invocation {
    /// The containers of the services that it names; all of `scope` if it names none.
    pub fn services(
        &self,
        spec: &Spec,
        scope: &[ContainerIx],
    ) -> Result<Vec<ContainerIx>, Failure> {
        of_services(&self.names, spec, scope)
    }

    /// Interprets the line as a lifecycle command. `None` if it is another kind of command.
    pub fn lifecycle_command(
        &self,
        spec: &Spec,
        scope: &[ContainerIx],
    ) -> Option<Result<LifecycleCommand, Failure>> {
        let signal = self.value("signal").unwrap_or("KILL").trim_start_matches("SIG");
        let verb = match (self.verb, signal) {
            ("up", _) => Verb::Up,
            ("start", _) => Verb::Start,
            ("stop", _) if self.value("time").or(self.value("timeout")) == Some("0") => Verb::Kill,
            ("stop", _) | ("kill", "TERM" | "15" | "INT" | "2") => Verb::Stop,
            ("restart", _) => Verb::Restart,
            ("kill", "KILL" | "9") => Verb::Kill,
            ("pause", _) | ("kill", "STOP" | "19") => Verb::Pause,
            ("unpause", _) | ("kill", "CONT" | "18") => Verb::Unpause,
            ("kill", _) => return Some(Err(self.unsupported(&format!("--signal {signal}")))),
            ("down", _) => Verb::Down(self.has("volumes")),
            _ => return None,
        };
        let command = LifecycleCommand {
            verb,
            tool: self.tool,
            targets: Vec::new(),
            is_whole_project: self.names.is_empty(),
            unknown: Vec::new(),
        };
        Some(match self.tool {
            DockerTool::Compose => {
                self.services(spec, scope).map(|targets| LifecycleCommand { targets, ..command })
            }
            DockerTool::Docker if command.is_whole_project => Err(Failure::Error(format!(
                "\"docker {}\" requires at least 1 argument.\n",
                self.verb
            ))),
            DockerTool::Docker => Ok(LifecycleCommand {
                targets: self.names.iter().filter_map(|name| container(spec, name)).collect(),
                unknown: self
                    .names
                    .iter()
                    .filter(|name| container(spec, name).is_none())
                    .cloned()
                    .collect(),
                ..command
            }),
        })
    }

    /// Interprets the line as `ps`, without applying its filters.
    pub fn table(&self, spec: &Spec, scope: &[ContainerIx]) -> Result<ContainerTable, Failure> {
        let mut fields: Vec<&str> = columns(self.tool).iter().map(|(field, _)| *field).collect();
        fields.extend(["ID", "State", "Networks"]);
        let format_text =
            if self.has("services") { Some("{{.Service}}") } else { self.value("format") };
        let read = |text| {
            Template::read(text, &fields)
                .ok_or_else(|| self.unsupported(&format!("--format {text}")))
        };
        let format = format_text.filter(|format| *format != "table").map(read).transpose()?;
        let containers = self.services(spec, scope)?;
        Ok(ContainerTable {
            tool: self.tool,
            all: self.has("all"),
            quiet: self.has("quiet"),
            containers,
            format,
        })
    }

    /// Interprets the line as `logs`.
    pub fn logs(&self, spec: &Spec, scope: &[ContainerIx]) -> Result<Logs, Failure> {
        let containers = match (self.tool, self.names.as_slice()) {
            (DockerTool::Compose, _) => self.services(spec, scope)?,
            (DockerTool::Docker, [name]) => {
                vec![
                    container(spec, name)
                        .ok_or_else(|| Failure::Error(unknown_name_error(name)))?,
                ]
            }
            (DockerTool::Docker, _) => {
                return Err(Failure::Error(
                    "\"docker logs\" requires exactly 1 argument.\n".into(),
                ));
            }
        };
        Ok(Logs {
            tool: self.tool,
            containers,
            follow: self.has("follow"),
            tail: self.value("tail").and_then(|count| count.parse().ok()),
        })
    }

    /// The container that the first argument names.
    pub(super) fn first_container(
        &self,
        spec: &Spec,
        scope: &[ContainerIx],
    ) -> Result<ContainerIx, Failure> {
        let name = self.names.first().map_or("", String::as_str);
        if self.tool == DockerTool::Docker {
            return container(spec, name).ok_or_else(|| Failure::Error(unknown_name_error(name)));
        }
        let index: usize = self.value("index").and_then(|index| index.parse().ok()).unwrap_or(1);
        let all = of_services(&[name.to_owned()], spec, scope)?;
        let missing =
            || Failure::Error(format!("service \"{name}\" is not running container #{index}\n"));
        all.get(index.saturating_sub(1)).copied().ok_or_else(missing)
    }

    /// The container and the command of `exec`.
    pub fn exec(
        &self,
        spec: &Spec,
        scope: &[ContainerIx],
    ) -> Result<(ContainerIx, &[String]), Failure> {
        let count = self.names.len();
        match self.tool {
            _ if 2 <= count => Ok((self.first_container(spec, scope)?, &self.names[1..])),
            DockerTool::Docker => {
                Err(Failure::Error("\"docker exec\" requires at least 2 arguments.\n".into()))
            }
            DockerTool::Compose => {
                Err(Failure::Error(format!("requires at least 2 arg(s), only received {count}\n")))
            }
        }
    }
}

/// The containers in `scope` of the named services; all of `scope` if `names` is empty.
fn of_services(
    names: &[String],
    spec: &Spec,
    scope: &[ContainerIx],
) -> Result<Vec<ContainerIx>, Failure> {
    let service = |ix: &ContainerIx| &spec.containers[usize::from(ix.0)].service;
    match names.iter().find(|name| scope.iter().all(|ix| service(ix) != *name)) {
        Some(name) => Err(Failure::Error(format!("no such service: {name}\n"))),
        None => Ok(scope
            .iter()
            .copied()
            .filter(|ix| names.is_empty() || names.contains(service(ix)))
            .collect()),
    }
}

/// The default columns of `ps`: each one's template field name and heading.
pub(super) fn columns(tool: DockerTool) -> [(&'static str, &'static str); 7] {
    let [image, command] = [("Image", "IMAGE"), ("Command", "COMMAND")];
    let [created, status] = [("RunningFor", "CREATED"), ("Status", "STATUS")];
    let ports = ("Ports", "PORTS");
    match tool {
        DockerTool::Docker => {
            [("ID", "CONTAINER ID"), image, command, created, status, ports, ("Names", "NAMES")]
        }
        DockerTool::Compose => {
            [("Name", "NAME"), image, command, ("Service", "SERVICE"), created, status, ports]
        }
    }
}
