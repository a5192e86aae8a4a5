//! Maps absolute paths on the Docker host to paths among a project's files.

use super::caller::Caller;
use super::env::Env;
use slotlab_common::model::files::{Files, normalize_path};

/// The variable that holds the project's directory on the host. It is unset for a project in the web page.
pub const ROOT_VARIABLE: &str = "SLOTLAB_ROOT";

/// The project directory that stores host files from outside the project, under their absolute paths.
pub const HOST_FOLDER: &str = ".host";

/// The home directory of the simulated host.
pub const HOME: &str = "/home/slotlab";

/// The project directory and the home directory on the host.
pub(super) struct HostPaths {
    root: String,
    home: String,
    /// Whether `root` is a real directory, so that other paths are known to be outside the project.
    is_known: bool,
}

/// Whether a path does not depend on a folder: `/x`, `~/x`, `C:\x`, or a URL.
pub(super) fn is_absolute(path: &str) -> bool {
    path.starts_with(['/', '~'])
        || path.as_bytes().get(1) == Some(&b':')
        || path.contains("://")
        || path.starts_with("git@")
}

/// Whether the project is a folder on disk. Only that is complete: a link leaves out the files and variables that its run
/// does not read.
pub(super) fn is_on_disk(env: &Env) -> bool {
    env.get(ROOT_VARIABLE).is_some_and(|root| !root.starts_with(HOME))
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
        let normal =
            |path: &str| normalize_path(&path.trim_start_matches('/').replacen(':', "", 1));
        let (path, root) = (normal(&path).filter(|_| is_absolute(&path))?, normal(&self.root)?);
        match path.strip_prefix(&root) {
            Some(rest) if rest.is_empty() || rest.starts_with('/') || root.is_empty() => {
                Some(rest.trim_start_matches('/').to_owned())
            }
            _ => Some(format!("{HOST_FOLDER}/{path}")).filter(|path| exists(files, path)),
        }
    }

    /// Guesses the project file or directory that an absolute path means, by its suffix. A project copied from a blog
    /// post has the paths of its author's machine.
    pub(super) fn guess(&self, path: &str, files: &Files) -> Option<String> {
        let path =
            Some(path.replace('\\', "/")).filter(|path| !self.is_known && !path.contains("://"))?;
        let ends = path.match_indices('/').map(|(at, _)| path[at + 1..].trim_end_matches('/'));
        // Do not match a data directory, because all servers would then share it.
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

/// The project path under which a user's file is stored. Absolute paths go under `HOST_FOLDER`.
pub fn stored_path(path: &str) -> String {
    match path.strip_prefix("~/") {
        Some(rest) => format!("{HOST_FOLDER}{HOME}/{rest}"),
        None if path.starts_with('/') => format!("{HOST_FOLDER}{path}"),
        None => path.to_owned(),
    }
}
