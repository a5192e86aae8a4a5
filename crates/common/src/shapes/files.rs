//! The files of a project, by name, as an editor holds them.

mod archive;
mod encoding;
mod encoding_mark;
mod error;
mod unzip;
pub(crate) mod upload;
mod zip;

pub use encoding::{decode_text, set_cp949_decoder};
#[doc(hidden)]
pub use encoding_mark::{Encoding, decode_project_file, split_encoding};
pub use error::UploadError;
pub use unzip::unzip;
pub use upload::{Upload, UploadBatch};
pub use zip::zip;

use crate::words::order::Gather;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Text files by their path inside the project: `docker-compose.yml`, `conf/a.conf`.
///
/// Invariant: a path is clean; it never starts with `./` and holds no `..`.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(from = "BTreeMap<String, String>")]
pub struct Files(BTreeMap<String, String>);

/// Names of the compose file, in the order in which `docker compose` looks for them.
const COMPOSE_NAMES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

/// Names of the file that is laid over it, in the order in which compose looks for them.
const OVERRIDE_NAMES: [&str; 4] = [
    "compose.override.yml",
    "compose.override.yaml",
    "docker-compose.override.yml",
    "docker-compose.override.yaml",
];

impl From<BTreeMap<String, String>> for Files {
    /// Those whose path stays in the project.
    fn from(files: BTreeMap<String, String>) -> Files {
        files.into_iter().fold(Files::new(), |files, (path, text)| files.with(&path, text))
    }
}

impl Files {
    /// No files.
    pub fn new() -> Files {
        Files::default()
    }
    /// The same files and one more (or another text for it).
    pub fn with(mut self, path: &str, text: impl Into<String>) -> Files {
        self.insert(path, text);
        self
    }
    /// Adds a file, or changes its text.
    pub fn insert(&mut self, path: &str, text: impl Into<String>) {
        if let Some(path) = clean(path) {
            self.0.insert(path, text.into());
        }
    }
    /// Adds a file that need not be text: what is not UTF-8 becomes U+FFFD, and is remarked on.
    pub fn insert_bytes(&mut self, path: &str, bytes: &[u8]) {
        self.insert(path, String::from_utf8_lossy(bytes));
    }
    /// Takes a file out.
    pub fn remove(&mut self, path: &str) -> Option<String> {
        self.0.remove(&clean(path)?)
    }
    /// The text of the file at `path`.
    pub fn get(&self, path: &str) -> Option<&str> {
        self.0.get(&clean(path)?).map(String::as_str)
    }
    /// The clean path of the file at `path`, and its text.
    pub fn get_key_value(&self, path: &str) -> Option<(&str, &str)> {
        self.0.get_key_value(&clean(path)?).map(|(path, text)| (path.as_str(), text.as_str()))
    }
    /// The compose file: its name and text.
    pub fn compose_file(&self) -> Option<(&str, &str)> {
        COMPOSE_NAMES.iter().find_map(|&name| self.get(name).map(|text| (name, text)))
    }
    /// The name of the file that is laid over the compose file.
    pub fn override_file(&self) -> Option<&str> {
        OVERRIDE_NAMES.into_iter().find(|name| self.get(name).is_some())
    }
    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
    /// The name of the innermost folder that holds them all, if there is one.
    pub fn home(&self) -> Option<&str> {
        let first = self.0.keys().next()?;
        let inside = self.clone().without_common_folder();
        let folders = first.strip_suffix(inside.0.keys().next()?.as_str())?.strip_suffix('/')?;
        folders.rsplit('/').next()
    }
    /// The same files from inside the folder that holds them all, if there is one.
    #[must_use]
    pub fn without_common_folder(self) -> Files {
        let folder = self.0.keys().next().and_then(|path| path.split_once('/'));
        let Some(folder) = folder.map(|(folder, _)| format!("{folder}/")) else { return self };
        if !self.0.keys().all(|path| path.starts_with(&folder)) {
            return self;
        }
        let inside = |(path, text): (String, String)| (path[folder.len()..].to_owned(), text);
        Files(self.0.into_iter().map(inside).gather()).without_common_folder()
    }
    /// Paths and texts, by path.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(path, text)| (path.as_str(), text.as_str()))
    }
}

/// Whether a file lies in many folders and belongs to no project: what version control, package managers and file
/// managers leave.
pub fn is_noise(path: &str) -> bool {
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

/// `path` without `.` and `..`; none if it leaves the project (`../x`, `/x`, `~/x`, `C:\x`).
pub fn clean(path: &str) -> Option<String> {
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
