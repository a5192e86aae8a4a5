//! What a container starts with, where that is more than one program: words, variables, files.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A command and what is around it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Start {
    /// The program and its words.
    pub argv: Vec<String>,
    /// What it can read.
    #[serde(default)]
    pub input: String,
    /// The variables that it sees.
    #[serde(default)]
    pub variables: BTreeMap<String, String>,
    /// The folder in which it starts.
    pub folder: String,
    /// Text files by their whole path.
    #[serde(default)]
    pub files: BTreeMap<String, String>,
    /// The container's own name, which leads to itself.
    pub hostname: String,
    /// Its addresses.
    #[serde(default)]
    pub addresses: Vec<String>,
}
