//! Copies the project's files to the simulated host, for `SLOTLAB docker compose up` and the project's scripts.
//!
//! The files are read from disk again for each shell line, and copied into the simulation only when the line may read
//! them. From then on they are part of the recording.

use crate::project;
use crate::source::LabArgs;
use slotlab_client_tools::compose::{Caller, Files, mentioned};
use slotlab_common::primitives::quote::for_shell;
use slotlab_engine::sim::{Action, Place, World};

/// Variables that describe the real machine, not the project.
const MACHINE_VARIABLES: [&str; 8] =
    ["PATH", "HOME", "PWD", "OLDPWD", "HOSTNAME", "SHELL", "SHLVL", "_"];

/// The project on disk from which the simulated host gets its files.
#[derive(Debug, Default)]
pub(crate) struct Host {
    /// None for `--nodes` and `--state`.
    lab: Option<LabArgs>,
    /// Whether the shell has the caller's directory and variables.
    is_set_up: bool,
}

impl Host {
    pub(crate) fn new(lab: &LabArgs) -> Host {
        Host { lab: Some(lab.clone()), is_set_up: false }
    }

    /// The actions that update the simulated host's files and shell before `line` runs.
    pub(crate) fn updates(&mut self, world: &World, line: &str) -> Vec<Action> {
        // If the files are gone, the last copy stays.
        let Some(project) = self.lab.as_ref().and_then(|lab| project::read(lab).ok()) else {
            return Vec::new();
        };
        let (files, caller) = (project.files, project.caller);
        let compose_paths = [&caller.files[..], &caller.env_files[..]].concat().join(" ");
        let reads_files = !world.file_updates(&files, line, Place::Host).is_empty();
        let mut actions = if reads_files {
            world.file_updates(&files, &format!("{line} {compose_paths}"), Place::Host)
        } else {
            Vec::new()
        };
        if reads_files && !std::mem::replace(&mut self.is_set_up, true) {
            actions.push(Action::script_job(
                Place::Host,
                &setup(&files, &caller, &world.project_folder()),
            ));
        }
        actions
    }
}

/// The shell line that exports the variables and Compose options with which `slotlab serve` was started, and changes to
/// the project's folder.
fn setup(files: &Files, caller: &Caller, root: &str) -> String {
    let used_files = mentioned(files, &caller.files.join(" "));
    let is_used = |name: &str| {
        let has_variable = |text: &'_ str| {
            text.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
                .any(|word| word == name)
        };
        name.starts_with("COMPOSE_")
            || files.iter().any(|(path, text)| used_files.contains(path) && has_variable(text))
    };
    let passed = caller
        .variables
        .iter()
        .filter(|(name, _)| !MACHINE_VARIABLES.contains(&name.as_str()) && is_used(name));
    let paths = |paths: &[String], separator| {
        paths.iter().map(|path| format!("{root}/{path}")).collect::<Vec<_>>().join(separator)
    };
    let options = [
        ("COMPOSE_FILE", paths(&caller.files, ":")),
        ("COMPOSE_ENV_FILES", paths(&caller.env_files, ",")),
        ("COMPOSE_PROFILES", caller.profiles.join(",")),
    ];
    let assignments = passed
        .map(|(name, value)| (name.as_str(), value.clone()))
        .chain(options.into_iter().filter(|(_, value)| !value.is_empty()));
    let exports: String = assignments
        .map(|(name, value)| format!("export {}; ", for_shell(&format!("{name}={value}"))))
        .collect();
    let folder = caller
        .files
        .first()
        .and_then(|file| file.rsplit_once('/'))
        .map_or(".", |(folder, _)| folder);
    format!("{exports}cd {}", for_shell(folder))
}
