//! Parses the flags that select the cluster to simulate: `--nodes`, `--lab`, `-f` or `--state`, or a path.

mod input_path;

use crate::flags::{Flags, number, option, path, repeated, switch};
use clap::{Arg, ValueHint};
use input_path::Input;
use slotlab_common::model::Profile;
use slotlab_engine::timeline::check::MAX_SERVERS;

const DEFAULT_PORT: u16 = 7001;

/// The source of the simulated cluster.
#[derive(Clone, Debug)]
pub(crate) enum ClusterSource {
    /// Servers on one machine.
    Nodes { count: u16, replicas: u16, empty: bool, port: u16 },
    /// A compose project.
    Lab(LabArgs),
    /// A cluster described by these files, which hold output such as that of `CLUSTER NODES`.
    State(Vec<String>),
}

/// A Compose project, and the options that `docker compose` would be given for it.
#[derive(Clone, Debug, Default)]
pub(crate) struct LabArgs {
    /// The name of a built-in lab, or the path of a folder or file.
    pub(crate) name_or_path: Option<String>,
    /// The Compose files given with `-f`.
    pub(crate) files: Vec<String>,
    pub(crate) profiles: Vec<String>,
    pub(crate) env_files: Vec<String>,
    /// Whether servers that publish no port get one.
    pub(crate) publish: bool,
}

impl LabArgs {
    fn is_named(&self) -> bool {
        self.name_or_path.is_some() || !self.files.is_empty()
    }
    fn has_options(&self) -> bool {
        !self.profiles.is_empty() || !self.env_files.is_empty() || self.publish
    }
}

/// The flags that describe a cluster.
pub(crate) fn args() -> impl Iterator<Item = Arg> {
    let files = [
        repeated(
            "state",
            "FILE",
            "Output of CLUSTER NODES, SHARDS or SLOTS, or nodes.conf; - for stdin; repeatable",
        ),
        option("lab", "WHAT", "A Compose folder or file, or a built-in lab such as three-hosts"),
        repeated("file", "FILE", "A Compose file; several are merged").short('f'),
        repeated(
            "env-file",
            "FILE",
            "Variables for the project, instead of .env; the shell's apply too; repeatable",
        ),
    ];
    let others = [
        repeated("profile", "NAME", "Activate a Compose profile; repeatable"),
        switch("publish", "Give a port to the project's servers that publish none"),
        option("nodes", "N", "N servers on one machine, joined into a cluster of at most 1000")
            .value_parser(number(0, u16::MAX)),
        option("replicas", "N", "With --nodes: replicas per master [default: 0]")
            .value_parser(number(0, u16::MAX)),
        switch("empty", "With --nodes: do not create the cluster"),
        option("port", "PORT", "With --nodes: the first port [default: 7001]")
            .value_parser(number(0, u16::MAX)),
        option(
            "server",
            "NAME",
            "redis:7.0, redis:7.4, redis:8.8 or valkey:9.1 [default: by image tag, or redis:7.0]",
        )
        .value_parser(|text: &str| text.parse::<Profile>().map_err(|error| error.to_string())),
        repeated(
            "conf",
            "LINE|FILE",
            "A directive ('NAME VALUE') or a redis.conf for all servers; repeatable",
        )
        .value_hint(ValueHint::FilePath),
        repeated("conf-file", "FILE", "A redis.conf for all servers; repeatable")
            .value_hint(ValueHint::FilePath),
        path(option("setup", "SCRIPT", "Prepare the cluster with this shell script")),
    ];
    let files = files.map(|arg| arg.value_hint(ValueHint::AnyPath));
    files
        .into_iter()
        .chain(others)
        .map(|arg| arg.help_heading("Cluster (one of --state, --lab, -f, --nodes)"))
}

/// Combines the flags into one cluster source, and rejects contradictory ones. An error is a sentence for the user.
pub(crate) fn read(command: &str, flags: Flags<'_>) -> Result<ClusterSource, String> {
    let mut lab = LabArgs {
        name_or_path: flags.get("lab"),
        files: flags.all("file"),
        profiles: flags.all("profile"),
        env_files: flags.all("env-file"),
        publish: flags.value("publish"),
    };
    let mut state: Vec<String> = flags.all("state");
    for path in flags.all::<String>("PATH") {
        match input_path::recognize(&path)? {
            Input::Listing => state.push(path),
            Input::ComposeFile(file) => lab.files.push(file),
            Input::Project(_) if lab.name_or_path.is_some() => {
                return Err("name only one project".into());
            }
            Input::Project(what) => lab.name_or_path = Some(what),
        }
    }
    let (replicas, empty): (u16, bool) = (flags.value("replicas"), flags.value("empty"));
    let port = flags.get("port").unwrap_or(DEFAULT_PORT);
    match (flags.get::<u16>("nodes"), lab.is_named()) {
        (None, false) if !state.is_empty() => Ok(ClusterSource::State(state)),
        _ if !state.is_empty() => {
            Err("a listing (--state) cannot be combined with --nodes or a project (--lab)".into())
        }
        (None, false) => {
            let path = if command == "check" { "a file or folder, or " } else { "" };
            Err(format!(
                "{command} needs {path}--nodes, --lab or --state (slotlab {command} --help)"
            ))
        }
        (Some(_), true) => Err("use --nodes or --lab, not both".into()),
        (Some(_), false) if lab.has_options() => {
            Err("--profile, --env-file and --publish require --lab".into())
        }
        (None, true) if replicas != 0 || empty || port != DEFAULT_PORT => {
            Err("--replicas, --empty and --port require --nodes; a lab's files define them".into())
        }
        (None, true) => Ok(ClusterSource::Lab(lab)),
        (Some(0), false) => Err("--nodes must be at least 1".into()),
        // Servers that are not joined exchange no packets, so more of them can be served.
        (Some(count), false)
            if MAX_SERVERS < usize::from(count) && !(empty && command == "serve") =>
        {
            Err(format!("--nodes must be at most {MAX_SERVERS}"))
        }
        (Some(_), false) if replicas != 0 && empty => {
            Err("--empty cannot be combined with --replicas".into())
        }
        (Some(count), false) if 65_535 - 10_000 < u32::from(port) + u32::from(count) - 1 => {
            Err("client ports and bus ports (10000 higher) must be below 65536".into())
        }
        (Some(count), false) => Ok(ClusterSource::Nodes { count, replicas, empty, port }),
    }
}
