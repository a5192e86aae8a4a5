//! Absolute paths of the host, and where they lead among a project's files.

use super::caller::Caller;
use crate::shapes::files::{Files, clean};

/// The variable in which a caller says where its files are on the host. A page's project has no such place.
pub const ROOT_VARIABLE: &str = "SLOTLAB_ROOT";

/// The folder of a project that holds the host's other files, by their absolute paths.
pub const HOST_FOLDER: &str = ".host";

/// The home directory of the simulated host.
pub const HOME: &str = "/home/slotlab";

/// Where a project is on its host.
pub(super) struct HostPaths {
    root: String,
    home: String,
    /// Whether the root is a real place, so that other paths are known to be elsewhere.
    is_known: bool,
}

/// Whether a path does not depend on a folder: `/x`, `~/x`, `C:\x`, or a URL.
pub(super) fn is_absolute(path: &str) -> bool {
    path.starts_with(['/', '~'])
        || path.as_bytes().get(1) == Some(&b':')
        || path.contains("://")
        || path.starts_with("git@")
}

impl HostPaths {
    pub(super) fn new(caller: &Caller, project: &str) -> HostPaths {
        let variable = |name: &str| caller.variables.get(name).map(|path| path.replace('\\', "/"));
        HostPaths {
            root: variable(ROOT_VARIABLE).unwrap_or_else(|| format!("{HOME}/{project}")),
            home: variable("HOME").unwrap_or_else(|| HOME.to_owned()),
            is_known: variable(ROOT_VARIABLE).is_some_and(|root| !root.starts_with(HOME)),
        }
    }

    /// The project's folder.
    pub(super) fn root(&self) -> &str {
        &self.root
    }

    /// Converts an absolute host path to a path among the project's files.
    pub(super) fn to_project_path(&self, path: &str, files: &Files) -> Option<String> {
        let path = path.replace('\\', "/");
        let path = path
            .strip_prefix('~')
            .map_or_else(|| path.clone(), |rest| format!("{}{rest}", self.home));
        let normal = |path: &str| clean(&path.trim_start_matches('/').replacen(':', "", 1));
        let (path, root) = (normal(&path).filter(|_| is_absolute(&path))?, normal(&self.root)?);
        match path.strip_prefix(&root) {
            Some(rest) if rest.is_empty() || rest.starts_with('/') || root.is_empty() => {
                Some(rest.trim_start_matches('/').to_owned())
            }
            _ => Some(format!("{HOST_FOLDER}/{path}")).filter(|path| exists(files, path)),
        }
    }

    /// The file or folder that the end of a foreign path names: a post's paths are those of its author's machine.
    pub(super) fn guess(&self, path: &str, files: &Files) -> Option<String> {
        let path =
            Some(path.replace('\\', "/")).filter(|path| !self.is_known && !path.contains("://"))?;
        let ends = path.match_indices('/').map(|(at, _)| path[at + 1..].trim_end_matches('/'));
        // A data folder must not be taken for the project's: all servers would share it.
        let is_setup = |path: &str| {
            path.ends_with(".sh") || path.ends_with(".conf") && !path.contains("nodes")
        };
        let holds_setup = |end: &str| {
            files.iter().any(|(path, _)| {
                is_setup(path) && path.strip_prefix(end).is_some_and(|rest| rest.starts_with('/'))
            })
        };
        ends.filter(|end| !end.is_empty())
            .find(|end| files.get(end).is_some() || holds_setup(end))
            .map(str::to_owned)
    }
}

fn exists(files: &Files, path: &str) -> bool {
    files.iter().any(|(other, _)| {
        other.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    })
}

/// Where a project keeps a file that the user names: one with an absolute path is among the host's.
pub fn stored_path(path: &str) -> String {
    match path.strip_prefix("~/") {
        Some(rest) => format!("{HOST_FOLDER}{HOME}/{rest}"),
        None if path.starts_with('/') => format!("{HOST_FOLDER}{path}"),
        None => path.to_owned(),
    }
}
