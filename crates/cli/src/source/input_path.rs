//! Recognizes whether the `PATH` argument of `slotlab check` is a cluster listing, a Compose file or a project.

use crate::{project, text_file};
use slotlab_app::labs::opening::is_compose;
use slotlab_client_tools::compose::labs;
use std::path::Path;

pub(super) enum Input {
    Listing,
    /// The path itself, or the only Compose file in that folder.
    ComposeFile(String),
    /// A folder in which Compose finds its file, or a built-in lab, as `--lab` takes it.
    Project(String),
}

/// Classifies a path. An error is a sentence for the user.
pub(super) fn recognize(name: &str) -> Result<Input, String> {
    let path = Path::new(name);
    match path.metadata() {
        _ if name == "-" => Ok(Input::Listing),
        Err(_) if labs::find(name).is_some() => Ok(Input::Project(name.into())),
        Err(error) => Err(format!("{name}: {error}")),
        Ok(it) if it.is_dir() => in_folder(path),
        // Only a regular file is inspected, because a pipe can be read only once.
        Ok(it) if it.is_file() && (project::is_yaml(path) || has_services(path)) => {
            Ok(Input::ComposeFile(name.into()))
        }
        Ok(_) => Ok(Input::Listing),
    }
}

fn in_folder(folder: &Path) -> Result<Input, String> {
    // With the dot, a folder that is named like a built-in lab is still read from the disk.
    let as_project = Input::Project(folder.join(".").display().to_string());
    if !project::default_compose_files(folder).is_empty() {
        return Ok(as_project);
    }
    let entries = folder.read_dir().map_err(|error| format!("{}: {error}", folder.display()))?;
    let paths = entries.flatten().map(|entry| entry.path());
    let files = paths.filter(|path| project::is_yaml(path) && has_services(path));
    let mut names: Vec<String> = files.map(|path| path.display().to_string()).collect();
    names.sort();
    match &names[..] {
        // A `--setup` script may still generate a Compose file.
        [] => Ok(as_project),
        [only] => {
            crate::terminal::warn(&format!("reading {only}"));
            Ok(Input::ComposeFile(only.clone()))
        }
        _ => Err(format!("name one of these Compose files: {}", names.join(", "))),
    }
}

fn has_services(path: &Path) -> bool {
    text_file::read(path, project::MAX_FILE_BYTES).is_ok_and(|text| is_compose(&text))
}
