//! The text files of a project, held in memory.
//!
//! Start with [`Files`], the input of `compose::read`.

mod encoding_mark;
mod error;
mod upload;
mod zip;

pub use encoding_mark::{Encoding, mark_encoding, split_encoding};
pub use error::UploadError;
pub use upload::{MAX_FILE_BYTES, MAX_UPLOADS, MAX_ZIP_BYTES, MAX_ZIP_DEPTH, Upload};
pub use zip::zip;

use crate::primitives::order::Gather;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Text files by relative path, such as `docker-compose.yml` or `conf/a.conf`.
///
/// Paths are normalized with [`normalize_path`]. A file whose path leaves the project is ignored.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(from = "BTreeMap<String, String>")]
pub struct Files(BTreeMap<String, String>);

/// Names of the compose file, in the order in which `docker compose` looks for them.
const COMPOSE_NAMES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

/// Names of the override file, in the order in which `docker compose` looks for them.
const OVERRIDE_NAMES: [&str; 4] = [
    "compose.override.yml",
    "compose.override.yaml",
    "docker-compose.override.yml",
    "docker-compose.override.yaml",
];

impl From<BTreeMap<String, String>> for Files {
    /// Keeps the files whose paths stay inside the project.
    fn from(files: BTreeMap<String, String>) -> Files {
        files.into_iter().fold(Files::new(), |files, (path, text)| files.with(&path, text))
    }
}

impl Files {
    /// Creates an empty set of files.
    pub fn new() -> Files {
        Files::default()
    }
    /// Like [`Files::insert`], but returns the files for chaining.
    pub fn with(mut self, path: &str, text: impl Into<String>) -> Files {
        self.insert(path, text);
        self
    }
    /// Adds or replaces a file. Does nothing if `path` is absolute or leaves the project.
    pub fn insert(&mut self, path: &str, text: impl Into<String>) {
        if let Some(path) = normalize_path(path) {
            self.0.insert(path, text.into());
        }
    }
    /// Removes a file and returns its text.
    pub fn remove(&mut self, path: &str) -> Option<String> {
        self.0.remove(&normalize_path(path)?)
    }
    /// The text of the file at `path`.
    pub fn get(&self, path: &str) -> Option<&str> {
        self.0.get(&normalize_path(path)?).map(String::as_str)
    }
    /// The normalized path and the text of the file at `path`.
    pub fn get_key_value(&self, path: &str) -> Option<(&str, &str)> {
        self.0
            .get_key_value(&normalize_path(path)?)
            .map(|(path, text)| (path.as_str(), text.as_str()))
    }
    /// The name and text of the Compose file that `docker compose` would use by default.
    pub fn compose_file(&self) -> Option<(&str, &str)> {
        COMPOSE_NAMES.iter().find_map(|&name| self.get(name).map(|text| (name, text)))
    }
    /// The name of the default override file, such as `compose.override.yml`, if there is one.
    pub fn override_file(&self) -> Option<&str> {
        OVERRIDE_NAMES.into_iter().find(|name| self.get(name).is_some())
    }
    /// Whether there are no files.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
    /// The name of the innermost directory that contains every file, if there is one.
    pub fn common_folder(&self) -> Option<&str> {
        let first = self.0.keys().next()?;
        let stripped = self.clone().without_common_folder();
        let folders = first.strip_suffix(stripped.0.keys().next()?.as_str())?.strip_suffix('/')?;
        folders.rsplit('/').next()
    }
    /// Removes the leading directories that all paths share.
    #[must_use]
    pub fn without_common_folder(self) -> Files {
        let folder = self.0.keys().next().and_then(|path| path.split_once('/'));
        let Some(folder) = folder.map(|(folder, _)| format!("{folder}/")) else { return self };
        if !self.0.keys().all(|path| path.starts_with(&folder)) {
            return self;
        }
        let strip_folder = |(path, text): (String, String)| (path[folder.len()..].to_owned(), text);
        Files(self.0.into_iter().map(strip_folder).gather()).without_common_folder()
    }
    /// Iterates over `(path, text)`, sorted by path.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(path, text)| (path.as_str(), text.as_str()))
    }
}

/// Whether a path is clutter left by version control, a package manager or a file manager, and not part of a project.
pub fn is_ignored(path: &str) -> bool {
    const NOISE: [&str; 7] = [
        ".git",
        "node_modules",
        "__pycache__",
        "__MACOSX",
        ".DS_Store",
        "Thumbs.db",
        "desktop.ini",
    ];
    // On a USB stick macOS keeps a file's attributes in `._name`.
    path.split('/').any(|name| NOISE.contains(&name) || name.starts_with("._"))
}

/// Normalizes a relative path: resolves `.` and `..`, and replaces `\` with `/`.
///
/// Returns `None` if the path leaves the project, as `../x`, `/x`, `~/x` and `C:\x` do.
pub fn normalize_path(path: &str) -> Option<String> {
    let path = path.replace('\\', "/");
    let drive = path.as_bytes().get(1) == Some(&b':');
    if path.starts_with(['/', '~']) || drive {
        return None;
    }
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => {
                parts.pop()?;
            }
            name => parts.push(name),
        }
    }
    Some(parts.join("/"))
}
