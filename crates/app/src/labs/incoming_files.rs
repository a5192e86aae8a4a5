//! Places uploaded or dropped files at the right paths in a project.
//!
//! Files that are dropped one by one arrive without their directory. Each is moved to the path at which the project
//! lacks a file of that name. Files that arrived before their Compose file are added once it arrives.
//!
//! Before that, `crates/ui/kit/src/transfer/upload.rs` reads a file, `model::files` decodes it, and `session::files`
//! decides what kind of file it is.

use crate::labs::editor::Editor;
use slotlab_client_tools::compose::lab::LAB_FILE;
use slotlab_client_tools::compose::{self, Diagnostic, DiagnosticCode, Files, LoadedProject};

/// The path of the file whose absence a diagnostic reports.
pub(crate) fn missing_path(diagnostic: &Diagnostic) -> Option<String> {
    if diagnostic.code == DiagnosticCode::NoComposeFile {
        return Some("docker-compose.yml".into());
    }
    diagnostic.missing_file().map(|file| file.trim_start_matches("./").to_owned())
}

/// The paths of the files that a project refers to but lacks.
fn missing_paths(project: &LoadedProject) -> Vec<String> {
    project.diagnostics.iter().filter_map(missing_path).collect()
}

/// Finds the path in `missing` that equals `path`, or else the only one that ends with it.
fn matching_path<'a>(path: &str, missing: &'a [String]) -> Option<&'a String> {
    if let Some(same) = missing.iter().find(|missing| *missing == path) {
        return Some(same);
    }
    let suffix = format!("/{path}");
    let mut candidates = missing.iter().filter(|missing| missing.ends_with(&suffix));
    candidates.next().filter(|candidate| candidates.all(|other| other == *candidate))
}

/// Moves each file to its matching path in `missing`, if there is one.
fn move_to_missing_paths(files: &Files, missing: &[String]) -> Files {
    files.iter().fold(Files::new(), |placed, (path, text)| {
        placed.with(matching_path(path, missing).map_or(path, String::as_str), text)
    })
}

/// Adds those of the previously dropped `loose` files that the project lacks.
pub(crate) fn with_loose_files(mut files: Files, loose: &Files) -> Files {
    if !loose.is_empty() {
        let missing = missing_paths(&compose::read(&files));
        for (path, text) in move_to_missing_paths(loose, &missing).iter() {
            if missing.iter().any(|missing| missing == path) {
                files.insert(path, text);
            }
        }
    }
    files
}

/// Moves incoming files to the paths at which the project lacks them or has an older version.
pub(crate) fn place_files(files: &Files, editor: &Editor) -> Files {
    let files = move_to_missing_paths(files, &missing_paths(editor.parsed()));
    let existing: Vec<String> = editor.files().iter().map(|(path, _)| path.to_owned()).collect();
    move_to_missing_paths(&files, &existing)
}

/// Records the folder's name in `lab.json` as the project name, if the names of containers or networks depend on it.
pub(crate) fn with_project_name(files: Files, folder: Option<&str>) -> Files {
    let is_plain = |name: &&str| {
        name.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_. ".contains(letter))
    };
    let Some(folder) = folder.filter(is_plain).filter(|_| files.get(LAB_FILE).is_none()) else {
        return files;
    };
    let loaded = compose::read(&files);
    let (default_prefix, network_prefix) =
        (format!("{}-", loaded.lab.project), format!("{}_", folder.to_lowercase()));
    let names_containers = loaded
        .spec
        .iter()
        .flat_map(|spec| &spec.containers)
        .any(|container| container.name.starts_with(&default_prefix));
    if loaded.spec.is_some()
        && !names_containers
        && !files.iter().any(|(_, text)| text.contains(&network_prefix))
    {
        return files;
    }
    files.with(LAB_FILE, format!("{{ \"project\": \"{folder}\" }}\n"))
}
