//! Turns the options of `slotlab serve` into a plan: the cluster to simulate, and the real ports that lead to its
//! servers.
//!
//! The servers of `--nodes` are joined by a `redis-cli --cluster create` that runs inside the simulation at full speed,
//! before any client can connect. It is an ordinary action, so a recording begins with it.

use crate::addresses::server_ports;
use crate::args::ServeOptions;
use crate::language;
use crate::notes::Notes;
use crate::project::{self, Project};
use crate::publish::{loopback_ports, ports_to, publish};
use crate::setup::Setup;
use crate::source::{ClusterSource, LabArgs};
use crate::state;
use crate::terminal;
use slotlab_client_tools::cli::pins;
use slotlab_client_tools::compose::server_choice::{self, ServerChoice};
use slotlab_client_tools::compose::{self, Diagnostic, Files, Severity};
use slotlab_common::i18n::Lang;
use slotlab_common::model::Profile;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Time, quote};
use slotlab_engine::script;
use slotlab_engine::sim::{Action, Place};
use slotlab_what_if::analysis::Host;
use slotlab_what_if::redact::{mask_diagnostics, mask_line};
use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr, SocketAddrV4};
use std::path::Path;
use std::time::{SystemTime, UNIX_EPOCH};

/// Maps a real port of this machine to an address in the simulation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct PortMap {
    /// The real address to listen on.
    pub(crate) listen_address: SocketAddr,
    /// The simulated address that it leads to, as seen from the simulated host.
    pub(crate) simulated_address: SocketAddrV4,
}

/// The cluster to serve, its ports, and the steps that prepare it.
#[derive(Debug)]
pub(crate) struct ServePlan {
    pub(crate) spec: Spec,
    /// The address of this machine on which the ports are opened.
    pub(crate) bind: IpAddr,
    pub(crate) port_maps: Vec<PortMap>,
    /// With `--publish`, the port of each server. A container that Compose creates again no longer
    /// publishes it, and is then reached at its own address.
    pub(crate) assigned_ports: BTreeMap<ContainerIx, u16>,
    /// The action that creates the cluster before any client connects.
    pub(crate) create: Option<Action>,
    pub(crate) setup: Option<Setup>,
    /// The hosts of a project, which lose power as a whole.
    pub(crate) hosts: Vec<Host>,
}

/// Builds the plan from the command-line options. An error is a sentence for the user.
pub(crate) fn plan(options: &ServeOptions) -> Result<ServePlan, String> {
    let mut hosts = Vec::new();
    let script = options.setup.as_deref();
    let (mut spec, create, setup) = match &options.source {
        ClusterSource::Nodes { count, replicas, empty, port } => {
            let spec = loopback(options, *port, *count)?;
            let create = (!empty).then(|| create(*port, *count, *replicas));
            (spec, create, Setup::read(script, language())?)
        }
        ClusterSource::Lab(lab_args) => {
            let Lab { spec, files, setup, .. } =
                read_lab(lab_args, options.server, script, language(), &Notes::Printed)?;
            hosts = Host::of_project(&spec, &files);
            (spec, None, setup)
        }
        ClusterSource::State(paths) => {
            let mut spec = state::read(paths, options.server, language(), &Notes::Printed)?.0;
            publish(&mut spec);
            report_ignored(&options.conf.configure(&mut spec, language())?);
            (spec, None, Setup::read(script, language())?)
        }
    };
    // Real clients compare the servers' time with their own, as for EXPIREAT.
    pins::move_start(&mut spec, wall_time());
    let port_maps: Vec<PortMap> = ports(&spec)
        .into_iter()
        .map(|(port, target)| PortMap {
            listen_address: SocketAddr::new(options.bind, port),
            simulated_address: target,
        })
        .collect();
    let awaits_servers = setup.is_some() && spec.containers.is_empty();
    if port_maps.is_empty() && !awaits_servers {
        return Err(
            "no client port of a server is published, so nothing could connect; --publish \
                    opens one for each"
                .into(),
        );
    }
    let publishes = matches!(&options.source, ClusterSource::Lab(lab) if lab.publish);
    let assigned_ports = if publishes { server_ports(&spec) } else { BTreeMap::new() };
    Ok(ServePlan { spec, bind: options.bind, port_maps, assigned_ports, create, setup, hosts })
}

/// Builds the servers of `--nodes`. A directive on the command line applies even if it would be ignored in a
/// configuration file.
fn loopback(options: &ServeOptions, port: u16, count: u16) -> Result<Spec, String> {
    let typed: Vec<(String, String)> = options
        .conf
        .command_line_settings()
        .map(|(name, value)| (name.clone(), unquoted(value)))
        .collect();
    let mask = |error: String| {
        let masked = typed.iter().find_map(|(name, value)| {
            let reason = error.strip_prefix(&format!("{name} {value}: "))?;
            Some(format!("{}: {reason}", mask_line(&format!("{name} {value}"))))
        });
        masked.unwrap_or(error)
    };
    let mut spec = script::loopback_of(options.server.unwrap_or_default(), port, count, &typed)
        .map_err(mask)?;
    if options.conf.has_files() {
        let mut ignored = options.conf.configure(&mut spec, language())?;
        ignored.retain(|name| typed.iter().all(|(typed, _)| !typed.eq_ignore_ascii_case(name)));
        report_ignored(&ignored);
    }
    Ok(spec)
}

/// Removes the quotes around a single word, so that `save ""` has an empty value as it does in `redis.conf`.
fn unquoted(value: &str) -> String {
    match quote::split(value.as_bytes()).as_deref() {
        Some([only]) => String::from_utf8_lossy(only).into_owned(),
        _ => value.trim().to_owned(),
    }
}

fn report_ignored(names: &[String]) {
    if !names.is_empty() {
        let names = names.join(", ");
        terminal::log_line(format_args!(
            "slotlab: left out, as they differ by node or are not simulated: {names}"
        ));
    }
}

/// The current wall-clock time, to the millisecond.
fn wall_time() -> Time {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    Time::from_unix_ms(since.as_millis() as u64)
}

/// The action that joins the servers of `--nodes`.
pub(crate) fn create(port: u16, count: u16, replicas: u16) -> Action {
    let mut argv: Vec<String> = ["--cluster", "create"].map(String::from).into();
    argv.extend((port..port + count).map(|port| format!("127.0.0.1:{port}")));
    argv.extend(["--cluster-replicas".into(), replicas.to_string(), "--cluster-yes".into()]);
    Action::RunJob { at: Place::Host, argv, stdin: None }
}

/// A project that has been read.
pub(crate) struct Lab {
    pub(crate) spec: Spec,
    /// The project's files, including those that the setup script generates.
    pub(crate) files: Files,
    pub(crate) caller: compose::Caller,
    pub(crate) setup: Option<Setup>,
}

/// Reads a built-in lab by name, or a project from this machine's files. Its diagnostics go to `notes`.
pub(crate) fn read_lab(
    lab: &LabArgs,
    server: Option<Profile>,
    setup: Option<&Path>,
    lang: Lang,
    notes: &Notes,
) -> Result<Lab, String> {
    let Project { files, caller, warnings } = project::read(lab)?;
    let mut files = match server {
        Some(profile) => server_choice::write(&files, ServerChoice::Fixed(profile)),
        None => files,
    };
    for warning in warnings {
        notes.add(Severity::Warning, warning);
    }
    let setup = Setup::read_for_project(setup, &mut files, &caller, lang)?;
    let mut reading = compose::read_for(&caller, &files);
    if setup.is_some() && files.compose_file().is_none() {
        // The script starts the servers.
        let empty = Spec::loopback(reading.lab.start_time(), &Config::default(), &[]);
        return Ok(Lab {
            spec: Spec { project: reading.lab.project, ..empty },
            files,
            caller,
            setup,
        });
    }
    let mut diagnostics = std::mem::take(&mut reading.diagnostics);
    mask_diagnostics(&mut diagnostics, reading.spec.as_ref());
    if setup.is_none() && diagnostics.iter().any(Diagnostic::is_about_missing_file) {
        suggest_setup(&files);
    }
    diagnostics.into_iter().for_each(|diagnostic| notes.add_diagnostic(diagnostic, lang));
    if let (None, Some(setup)) = (&reading.spec, &setup) {
        // The script may have failed before it generated the project.
        setup.run_without_servers()?;
    }
    let mut spec = reading.spec.ok_or("nothing in this project can be simulated")?;
    if lab.publish {
        publish(&mut spec);
    }
    Ok(Lab { spec, files, caller, setup })
}

/// Names a script of the project that starts it, and may therefore write a file that is missing.
fn suggest_setup(files: &Files) {
    let starts_project = |text: &str| {
        ["docker compose", "docker-compose", "docker run"].iter().any(|it| text.contains(it))
    };
    if let Some((path, _)) =
        files.iter().find(|(path, text)| path.ends_with(".sh") && starts_project(text))
    {
        terminal::warn(&format!(
            "if the project is started with its script {path}, pass that with --setup"
        ));
    }
}

/// The ports of the host that lead to a server's client port, with the address that they have there.
pub(crate) fn ports(spec: &Spec) -> BTreeMap<u16, SocketAddrV4> {
    let loopback = loopback_ports(spec);
    let mut by_port: BTreeMap<_, _> = loopback.values().copied().collect();
    for (ix, container) in (0..).map(ContainerIx).zip(&spec.containers) {
        if let (Program::Server(server), None) = (&container.program, loopback.get(&ix)) {
            let namespace = &spec.namespaces[usize::from(container.namespace.0)];
            for (port, ip) in ports_to(namespace, server.config.port) {
                by_port.insert(port, SocketAddrV4::new(ip, port));
            }
        }
    }
    by_port
}
