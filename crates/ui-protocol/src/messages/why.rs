//! Recognises the output lines that get a "Why?" button, and defines the request for an explanation.

use serde::{Deserialize, Serialize};
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::Time;

/// The subject of an explanation.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Question {
    /// A line that was printed at this moment.
    Line(String, Time),
    /// What the selected node's `CLUSTER NODES` says of the node with this name.
    Peer(String),
    /// The tip with this text below a reply that ended at this moment.
    Tip(String, Time),
}

/// The cluster errors that have an explanation, each identified by a substring.
pub const ERRORS: [&str; 13] = [
    "MOVED ",
    "Redirected to slot",
    "ASK ",
    "CROSSSLOT",
    "Hash slot not served",
    "CLUSTERDOWN",
    "TRYAGAIN",
    "NOREPLICAS",
    "MASTERDOWN",
    "READONLY ",
    "not allowed in cluster mode",
    "is not empty. Either",
    "requires at least 3 master nodes",
];

/// The prefixes of the lines that `--cluster create` prints, each with the index of its step. `M:` and `S:` are left
/// out, because other commands print them too.
pub const CREATE_LINES: [(&str, usize); 16] = [
    (">>> Performing hash slots allocation", 0),
    ("Master[", 1),
    ("Primary[", 1),
    ("Adding replica ", 2),
    ("Adding extra replicas", 2),
    (">>> Trying to optimize", 3),
    ("[OK] Perfect anti-affinity", 3),
    ("[WARNING] Some ", 3),
    ("Can I set the above configuration", 3),
    (">>> Nodes configuration updated", 4),
    (">>> Assign a different config epoch", 4),
    (">>> Sending CLUSTER MEET messages", 5),
    ("Waiting for the cluster to join", 5),
    (">>> Performing Cluster Check", 7),
    ("[OK] All nodes agree", 7),
    ("[OK] All 16384 slots covered", 7),
];

/// The entry of [`ERRORS`] that matches a printed line.
pub fn error_of(line: &str) -> Option<&'static str> {
    let is_error =
        ["(error) ", "-> ", "[ERR] ", "*** "].iter().any(|start| line.starts_with(start));
    let is_found = |part: &&str| line.starts_with(*part) || is_error && line.contains(*part);
    ERRORS.into_iter().find(is_found)
}

/// Whether a line is one that `--cluster create` prints.
pub fn is_create_line(line: &str) -> bool {
    let is_node = ["M: ", "S: "].iter().any(|start| line.starts_with(start));
    is_node || CREATE_LINES.iter().any(|(start, _)| line.starts_with(start))
}

/// Parses a line of `CLUSTER NODES`; `None` for any other line.
pub fn node_line(line: &str) -> Option<NodeLine> {
    is_node_line(line).then(|| line.parse().ok())?
}

/// Looks at the id and the link state only, so that the page needs no parser.
fn is_node_line(line: &str) -> bool {
    line.find(' ') == Some(40) && line.contains("connected")
}

/// Whether a printed line gets a "Why?".
pub fn has_explanation(line: &str) -> bool {
    error_of(line).is_some() || is_create_line(line) || is_node_line(line)
}
