//! Handles configuration files that a Compose file mounts but the project lacks: reports them as one diagnostic, and
//! generates them from another server's file.

use super::editor::Editor;
use super::incoming_files::missing_path;
use slotlab_client_tools::compose::{Diagnostic, DiagnosticCode, Files, LoadedProject};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{Container, Program};

/// Diagnostics that result from servers starting with their defaults. They are hidden until the missing files exist.
const CONSEQUENCES: [DiagnosticCode; 7] = [
    DiagnosticCode::PortTwice,
    DiagnosticCode::PortUnused,
    DiagnosticCode::ClusterDisabled,
    DiagnosticCode::ProtectedMode,
    DiagnosticCode::DataFolderShared,
    DiagnosticCode::CreateUnknownNode,
    DiagnosticCode::CreateLeavesOut,
];
const BUS_OFFSET: u32 = 10_000;

/// The missing files, in the order of the Compose file.
fn paths(project: &LoadedProject) -> Vec<String> {
    let mut paths = Vec::new();
    let diagnostics = project
        .diagnostics
        .iter()
        .filter(|diagnostic| diagnostic.code == DiagnosticCode::ConfigMissing);
    for path in diagnostics.filter_map(missing_path) {
        if !paths.contains(&path) {
            paths.push(path);
        }
    }
    paths
}

/// The diagnostics to show. The first missing file comes first and replaces the other missing files and their
/// consequences.
pub(crate) fn diagnostics(project: &LoadedProject) -> Vec<Diagnostic> {
    let Some(first) =
        project.diagnostics.iter().find(|it| it.code == DiagnosticCode::ConfigMissing)
    else {
        return project.diagnostics.clone();
    };
    let is_other = |it: &&Diagnostic| it.code != first.code && !it.code.is_any(&CONSEQUENCES);
    [first].into_iter().chain(project.diagnostics.iter().filter(is_other)).cloned().collect()
}

/// If `text` looks like a `redis.conf`, returns it under the path of the first missing file.
pub(crate) fn from_pasted_text(project: &LoadedProject, text: &str) -> Option<Files> {
    let is_conf = text.lines().any(|line| line.trim_start().starts_with("cluster-enabled "))
        && !text.contains(['<', '>']);
    let path = paths(project).into_iter().next().filter(|_| is_conf)?;
    Some(Files::new().with(&path, text))
}

/// Copies of one server's file for the servers that have none.
pub(crate) struct ConfCopies {
    pub(crate) source: String,
    pub(crate) ports: Vec<u16>,
    pub(crate) files: Files,
}

/// The ports at which `--cluster create` looks for a container by name or address, then its published client ports.
fn expected_ports(spec: &Spec, container: &Container) -> Vec<u16> {
    let network = &spec.namespaces[usize::from(container.namespace.0)];
    let mut ports = Vec::new();
    for job in &spec.containers {
        let Program::Cli { argv, .. } = &job.program else { continue };
        let is_this_container = |host: &str| {
            [container.name.as_str(), &container.service].contains(&host)
                || network.addresses.iter().any(|(_, ip)| ip.to_string() == host)
                || job.namespace == container.namespace
                    && ["127.0.0.1", "localhost"].contains(&host)
        };
        let endpoints = argv
            .iter()
            .filter_map(|it| it.split_once(':'))
            .filter(|(host, _)| is_this_container(host));
        ports.extend(endpoints.filter_map(|(_, port)| port.parse::<u16>().ok()));
    }
    let published = || network.published.iter().map(|it| it.container_port);
    let is_bus = |port: u16| published().any(|it| u32::from(it) + BUS_OFFSET == u32::from(port));
    ports.extend(published().filter(|port| !is_bus(*port)));
    ports
}

/// Replaces a port and its bus port in the directives that name ports, files or directories.
fn with_port(text: &str, old: u16, new: u16) -> String {
    let (old, new) = (u32::from(old), u32::from(new));
    let (mut copy, mut has_port) = (String::new(), false);
    for line in text.split_inclusive('\n') {
        let name = line.split_whitespace().next().unwrap_or_default().to_ascii_lowercase();
        let names_port = ["port", "file", "dir"].iter().any(|part| name.contains(part));
        has_port |= name == "port";
        for piece in line.split_inclusive(|it: char| !it.is_ascii_digit()) {
            let digits = piece.trim_end_matches(|it: char| !it.is_ascii_digit());
            let is_port = |it: &u32| names_port && [old, old + BUS_OFFSET].contains(it);
            match digits.parse().ok().filter(is_port) {
                Some(port) => copy += &format!("{}{}", port - old + new, &piece[digits.len()..]),
                None => copy += piece,
            }
        }
    }
    if has_port || old == new { copy } else { format!("{}\nport {new}\n", copy.trim_end()) }
}

impl Editor {
    /// The paths of the configuration files that the project names but lacks.
    pub(crate) fn missing_confs(&self) -> Vec<String> {
        paths(self.parsed())
    }

    /// Generates the missing files, each with its own port. Returns `None` unless a server in cluster mode has a file
    /// to copy and each missing file belongs to one server.
    pub(crate) fn missing_conf_copies(&self) -> Option<ConfCopies> {
        let (project, paths) = (self.parsed(), paths(self.parsed()));
        let spec = project.spec.as_ref()?;
        let (mut source, mut used_ports, mut unconfigured) = (None, Vec::new(), Vec::new());
        for (ix, server) in spec.servers() {
            let container = spec.container(ix)?;
            match (project.configs.get(&ix), server.config.cluster_enabled) {
                (None, false) => unconfigured.push(container),
                (file, is_clustered) => {
                    used_ports.push((container.namespace, server.config.port));
                    source = source.or(file.filter(|_| is_clustered).zip(Some(server.config.port)));
                }
            }
        }
        let (source, source_port) =
            source.filter(|_| !paths.is_empty() && paths.len() == unconfigured.len())?;
        let text = self.files().get(source)?;
        let mut copies =
            ConfCopies { source: source.to_string(), ports: Vec::new(), files: Files::new() };
        for (path, container) in paths.iter().zip(unconfigured) {
            let mut candidates =
                expected_ports(spec, container).into_iter().chain(source_port..=u16::MAX);
            let port =
                candidates.find(|port| !used_ports.contains(&(container.namespace, *port)))?;
            used_ports.push((container.namespace, port));
            copies.ports.push(port);
            copies.files.insert(path, with_port(text, source_port, port));
        }
        Some(copies)
    }
}
