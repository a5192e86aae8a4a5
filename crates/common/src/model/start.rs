//! The command, environment and files that a container's shell starts with.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A command and the environment that it runs in.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct StartCommand {
    /// The program name and its arguments.
    pub argv: Vec<String>,
    /// The standard input.
    #[serde(default)]
    pub input: String,
    /// The environment variables.
    #[serde(default)]
    pub variables: BTreeMap<String, String>,
    /// The working directory.
    pub folder: String,
    /// The contents of text files, by absolute path.
    #[serde(default)]
    pub files: BTreeMap<String, String>,
    /// The container's hostname.
    pub hostname: String,
    /// The container's IP addresses.
    #[serde(default)]
    pub addresses: Vec<String>,
}
