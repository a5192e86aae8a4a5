//! What a project does to a server that the simulation does not. No verdict is given where such a gap matters.
//!
//! The gaps are a variable of the server's container, so every copy of a spec has them. Programs do not see it.

use super::FilePlace;
use crate::shapes::spec::Container;
use crate::words::from_json;
use serde::{Deserialize, Serialize};

pub use super::image::is_compatibility_simulated;

/// The variable that holds a server's gaps, if it has any.
pub const VARIABLE: &str = "SLOTLAB_SERVER_GAPS";

/// The commands that replication and cluster clients depend on, and so must not be renamed.
pub const REQUIRED_COMMANDS: &[&str] =
    &["PSYNC", "SYNC", "REPLCONF", "PING", "SELECT", "AUTH", "MULTI", "EXEC", "CLUSTER", "ASKING"];

/// The kind of a gap. The names are stored in recordings.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum GapKind {
    /// A setting that affects replication or failover is ignored.
    Setting,
    /// Its release and another server's are more or less compatible than the simulated ones.
    Versions,
    /// Its start-up command deletes or replaces its files.
    Deletes,
    /// Its files are in memory.
    Tmpfs,
    /// Its data and its `nodes.conf` are on different mounts.
    SplitStorage,
    /// Its files are on no volume, so a recreated container lacks them.
    NoVolume,
    /// A Compose key that affects how Docker stops or starts it is ignored.
    Lifecycle,
    /// A loop or supervisord starts it again when it exits.
    Supervised,
    /// Another server writes the data file that it would load.
    SharedFiles,
    /// Its start-up command fails on the files that the first start has left.
    StartsOnce,
}

/// One gap of a server.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ServerGap {
    /// Its kind.
    pub kind: GapKind,
    /// `file:line`.
    pub place: String,
    /// The setting or command.
    pub what: String,
}

impl ServerGap {
    pub(super) fn new(kind: GapKind, at: &FilePlace, what: &str) -> ServerGap {
        let place =
            if at.line == 0 { at.file.to_string() } else { format!("{}:{}", at.file, at.line) };
        ServerGap { kind, place, what: super::env::shorten(what) }
    }

    /// The container's first gap of one of these kinds.
    #[inline(never)]
    pub fn find(container: &Container, kinds: &[GapKind]) -> Option<ServerGap> {
        let gaps: Vec<ServerGap> = from_json(container.variables.get(VARIABLE)?).ok()?;
        gaps.into_iter().find(|gap| kinds.contains(&gap.kind))
    }
}

/// Whether a variable holds Slotlab's own data, which programs do not see.
pub fn is_hidden(name: &str) -> bool {
    name == VARIABLE || crate::cli::pins::VARIABLES.contains(&name)
}

/// A container's variables without the hidden ones.
pub fn visible_variables(container: &Container) -> impl Iterator<Item = (&String, &String)> {
    container.variables.iter().filter(|(name, _)| !is_hidden(name))
}
