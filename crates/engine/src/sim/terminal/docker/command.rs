//! What a command line asks for: the containers that it names, and what is done with them.
//!
//! `docker` knows containers, `docker compose` the services of its project (`scope`).

use super::args::{DockerTool, Invocation};
use super::template::Template;
use super::{container, no_such};
use crate::shapes::Spec;
use crate::shapes::spec::ContainerIx;
use crate::sim::terminal::Failure;

/// What is done to containers.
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
    /// With its volumes, if that is true.
    Down(bool),
}

/// Something that is done to containers, one after the other.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LifecycleCommand {
    /// The operation.
    pub verb: Verb,
    /// Whose words are used.
    pub by: DockerTool,
    /// To whom.
    pub to: Vec<ContainerIx>,
    /// Whether that is the whole project: its network comes and goes with it.
    pub whole: bool,
    /// Names that nobody has: Docker says so, and does the rest.
    pub unknown: Vec<String>,
}

#[doc(hidden)]
pub use self::LifecycleCommand as Errand;

/// A request for the container table of `ps`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ContainerTable {
    /// Whose words are used.
    pub by: DockerTool,
    /// Those that do not run as well.
    pub all: bool,
    /// Only their ids (`-q`).
    pub quiet: bool,
    /// Only these.
    pub of: Vec<ContainerIx>,
    /// What is printed of each, if it is not the usual table.
    pub format: Option<Template>,
}

/// What containers have printed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Logs {
    /// Whose words are used.
    pub by: DockerTool,
    /// Whose lines.
    pub of: Vec<ContainerIx>,
    /// Whether what comes is shown as well.
    pub follow: bool,
    /// Only so many lines of each.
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
        let errand = LifecycleCommand {
            verb,
            by: self.tool,
            to: Vec::new(),
            whole: self.names.is_empty(),
            unknown: Vec::new(),
        };
        Some(match self.tool {
            DockerTool::Compose => {
                self.services(spec, scope).map(|to| LifecycleCommand { to, ..errand })
            }
            DockerTool::Docker if errand.whole => Err(Failure::Error(format!(
                "\"docker {}\" requires at least 1 argument.\n",
                self.verb
            ))),
            DockerTool::Docker => Ok(LifecycleCommand {
                to: self.names.iter().filter_map(|name| container(spec, name)).collect(),
                unknown: self
                    .names
                    .iter()
                    .filter(|name| container(spec, name).is_none())
                    .cloned()
                    .collect(),
                ..errand
            }),
        })
    }
    #[doc(hidden)]
    pub fn errand(
        &self,
        spec: &Spec,
        scope: &[ContainerIx],
    ) -> Option<Result<LifecycleCommand, Failure>> {
        self.lifecycle_command(spec, scope)
    }

    /// The table of `ps`, before its filters.
    pub fn table(&self, spec: &Spec, scope: &[ContainerIx]) -> Result<ContainerTable, Failure> {
        let mut fields: Vec<&str> = columns(self.tool).iter().map(|(field, _)| *field).collect();
        fields.extend(["ID", "State", "Networks"]);
        let asked = if self.has("services") { Some("{{.Service}}") } else { self.value("format") };
        let read = |text| {
            Template::read(text, &fields)
                .ok_or_else(|| self.unsupported(&format!("--format {text}")))
        };
        let format = asked.filter(|format| *format != "table").map(read).transpose()?;
        let of = self.services(spec, scope)?;
        Ok(ContainerTable {
            by: self.tool,
            all: self.has("all"),
            quiet: self.has("quiet"),
            of,
            format,
        })
    }

    /// Whose lines `logs` prints.
    pub fn logs(&self, spec: &Spec, scope: &[ContainerIx]) -> Result<Logs, Failure> {
        let of = match (self.tool, self.names.as_slice()) {
            (DockerTool::Compose, _) => self.services(spec, scope)?,
            (DockerTool::Docker, [name]) => {
                vec![container(spec, name).ok_or_else(|| Failure::Error(no_such(name)))?]
            }
            (DockerTool::Docker, _) => {
                return Err(Failure::Error(
                    "\"docker logs\" requires exactly 1 argument.\n".into(),
                ));
            }
        };
        Ok(Logs {
            by: self.tool,
            of,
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
            return container(spec, name).ok_or_else(|| Failure::Error(no_such(name)));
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

/// The columns of a table: how a template calls them, and what stands above them.
pub(super) fn columns(by: DockerTool) -> [(&'static str, &'static str); 7] {
    let [image, command] = [("Image", "IMAGE"), ("Command", "COMMAND")];
    let [created, status] = [("RunningFor", "CREATED"), ("Status", "STATUS")];
    let ports = ("Ports", "PORTS");
    match by {
        DockerTool::Docker => {
            [("ID", "CONTAINER ID"), image, command, created, status, ports, ("Names", "NAMES")]
        }
        DockerTool::Compose => {
            [("Name", "NAME"), image, command, ("Service", "SERVICE"), created, status, ports]
        }
    }
}
