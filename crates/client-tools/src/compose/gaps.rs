//! Simulation gaps: aspects of a server's setup that the simulation does not model. No verdict is given where a gap
//! matters.
//!
//! Gaps are stored in a hidden variable of the server's container, so every copy of a spec has them. Programs do not
//! see that variable.

use super::FilePlace;
use slotlab_common::model::spec::Container;
use slotlab_common::model::variables::gaps::server_gap;

pub use super::image::is_compatibility_simulated;
pub use slotlab_common::model::variables::gaps::{GapKind, ServerGap};
pub use slotlab_common::model::variables::is_hidden;

/// The commands that replication and cluster clients depend on, and so must not be renamed.
pub const REQUIRED_COMMANDS: &[&str] =
    &["PSYNC", "SYNC", "REPLCONF", "PING", "SELECT", "AUTH", "MULTI", "EXEC", "CLUSTER", "ASKING"];

pub(super) fn gap_at(kind: GapKind, at: &FilePlace, what: &str) -> ServerGap {
    let place = if at.line == 0 { at.file.to_string() } else { format!("{}:{}", at.file, at.line) };
    server_gap(kind, place, super::env::shorten(what))
}

/// A container's variables without the hidden ones.
pub fn visible_variables(container: &Container) -> impl Iterator<Item = (&String, &String)> {
    container.variables.iter().filter(|(name, _)| !is_hidden(name))
}
