//! The flags that say which cluster is meant: `--nodes`, `--lab`, `-f` or `--state`.

use lexopt::prelude::{Long, Short, ValueExt};
use slotlab::shapes::Profile;
use slotlab::words::quote;

const DEFAULT_PORT: u16 = 7001;
const FLAGS: [&str; 11] = [
    "server", "nodes", "lab", "file", "profile", "env-file", "state", "publish", "replicas",
    "empty", "port",
];

/// What is simulated.
#[derive(Clone, Debug)]
pub(crate) enum Simulated {
    /// Servers on one machine.
    Nodes { count: u16, replicas: u16, empty: bool, port: u16, conf: Vec<(String, String)> },
    /// A compose project.
    Lab(LabArgs),
    /// A cluster as its nodes tell of it in these files.
    State(Vec<String>),
}

/// A compose project, and what `docker compose` would be told with it.
#[derive(Clone, Debug, Default)]
pub(crate) struct LabArgs {
    /// A ready one by name, a folder or a file.
    pub(crate) what: Option<String>,
    /// `-f`
    pub(crate) files: Vec<String>,
    pub(crate) profiles: Vec<String>,
    pub(crate) env_files: Vec<String>,
    /// Whether servers that publish no port get one.
    pub(crate) publish: bool,
}

impl LabArgs {
    fn is_named(&self) -> bool {
        self.what.is_some() || !self.files.is_empty()
    }
    fn has_options(&self) -> bool {
        !self.profiles.is_empty() || !self.env_files.is_empty() || self.publish
    }
}

/// The flags, before they are put together.
#[derive(Default)]
pub(crate) struct SourceFlags {
    nodes: Option<u16>,
    lab: LabArgs,
    state: Vec<String>,
    replicas: u16,
    empty: bool,
    port: Option<u16>,
    /// `--server`
    pub(crate) server: Option<Profile>,
    conf: Vec<(String, String)>,
}

impl SourceFlags {
    /// The long name of one of these flags; an error for any other argument.
    pub(crate) fn name(arg: lexopt::Arg<'_>) -> Result<&'static str, lexopt::Error> {
        let found = FLAGS
            .into_iter()
            .find(|name| arg == Long(name) || (*name, &arg) == ("file", &Short('f')));
        found.ok_or_else(|| arg.unexpected())
    }

    /// Reads the flag with this [`SourceFlags::name`].
    pub(crate) fn read(
        &mut self,
        name: &str,
        words: &mut lexopt::Parser,
    ) -> Result<(), lexopt::Error> {
        match name {
            "nodes" => self.nodes = Some(words.value()?.parse()?),
            "lab" => self.lab.what = Some(words.value()?.string()?),
            "file" => self.lab.files.push(words.value()?.string()?),
            "profile" => self.lab.profiles.push(words.value()?.string()?),
            "env-file" => self.lab.env_files.push(words.value()?.string()?),
            "state" => self.state.push(words.value()?.string()?),
            "server" => {
                self.server = Some(
                    words
                        .value()?
                        .string()?
                        .parse()
                        .map_err(|error| format!("--server: {error}"))?,
                )
            }
            "publish" => self.lab.publish = true,
            "replicas" => self.replicas = words.value()?.parse()?,
            "empty" => self.empty = true,
            _ => self.port = Some(words.value()?.parse()?),
        }
        Ok(())
    }

    /// Adds a line of redis.conf for the servers of `--nodes`.
    pub(crate) fn add_directive(&mut self, line: &str) {
        self.conf.push(directive(line));
    }

    /// What they mean together. An error is a sentence.
    pub(crate) fn finish(self, command: &str) -> Result<Simulated, String> {
        let SourceFlags { nodes, lab, state, replicas, empty, port, conf, .. } = self;
        let port = port.unwrap_or(DEFAULT_PORT);
        match (nodes, lab.is_named()) {
            (None, false) if !state.is_empty() => Ok(Simulated::State(state)),
            _ if !state.is_empty() => Err("--state cannot be combined with --nodes or --lab".into()),
            (None, false) => Err(format!("{command} needs --nodes, --lab or --state (slotlab help)")),
            (Some(_), true) => Err("use --nodes or --lab, not both".into()),
            (Some(_), false) if lab.has_options() => Err("--profile, --env-file and --publish require --lab".into()),
            (None, true) if replicas != 0 || empty || !conf.is_empty() || port != DEFAULT_PORT => {
                Err("--replicas, --empty, --conf and --port require --nodes; a lab's files define these settings".into())
            }
            (None, true) => Ok(Simulated::Lab(lab)),
            (Some(0), false) => Err("--nodes must be at least 1".into()),
            (Some(_), false) if replicas != 0 && empty => Err("--empty cannot be combined with --replicas".into()),
            (Some(count), false) if 65_535 - 10_000 < u32::from(port) + u32::from(count) - 1 => {
                Err("client ports and bus ports (10000 higher) must be below 65536".into())
            }
            (Some(count), false) => Ok(Simulated::Nodes { count, replicas, empty, port, conf }),
        }
    }
}

/// A line of redis.conf. `save ""` has an empty value, as it has there.
fn directive(line: &str) -> (String, String) {
    let (name, value) = line.trim().split_once(' ').unwrap_or((line, ""));
    let words = quote::split(value.as_bytes()).unwrap_or_default();
    let value = match words.as_slice() {
        [only] => String::from_utf8_lossy(only).into_owned(),
        _ => value.trim().to_owned(),
    };
    (name.to_owned(), value)
}
