//! The shell environment and command-line options that `docker compose` is invoked with.
//!
//! Shell variables override those in `.env`, and options override variables. This module does not read the process's
//! environment itself. The web page uses an empty `Caller`.

use super::diagnostic::FilePlace;
use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use super::env::Env;
use slotlab_common::model::files::Files;
use std::collections::BTreeMap;

/// The environment and command-line options of a `docker compose` invocation.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Caller {
    /// The environment variables. They override those in `.env`.
    pub variables: BTreeMap<String, String>,
    /// The Compose files (`-f`), each overriding those before it. If empty, the defaults apply.
    pub files: Vec<String>,
    /// The files to read instead of `.env` (`--env-file`).
    pub env_files: Vec<String>,
    /// The Compose profiles to activate (`--profile`).
    pub profiles: Vec<String>,
    /// The name of the project directory: the default project name if there is no `lab.json`.
    pub folder: Option<String>,
}

/// The separator for the paths in `COMPOSE_FILE`. No path contains it.
const COMPOSE_FILE_SEPARATOR: &str = "\n";

impl Caller {
    /// Returns the variables for interpolating the Compose files.
    pub(super) fn env(&self, files: &Files, diagnostics: &mut Diagnostics) -> Env {
        let mut env = Env::default();
        // An env file can refer to shell variables, but never overrides them.
        let mut shell = Env::default();
        self.copy_variables_to(&mut shell);
        if self.env_files.is_empty() {
            let path = self.project_path(".env");
            if let Some(text) = files.get(&path) {
                env.read(&path, text, &shell, diagnostics);
            }
        }
        for path in &self.env_files {
            match files.get(path) {
                Some(text) => env.read(path, text, &shell, diagnostics),
                None => {
                    diagnostics.add(
                        &FilePlace::file(path),
                        DiagnosticCode::EnvFileMissing,
                        [("file", path.clone())],
                    );
                }
            }
        }
        self.copy_variables_to(&mut env);
        if !self.files.is_empty() {
            env.set("COMPOSE_FILE", self.files.join(COMPOSE_FILE_SEPARATOR));
            env.set("COMPOSE_PATH_SEPARATOR", COMPOSE_FILE_SEPARATOR.into());
        }
        if !self.profiles.is_empty() {
            env.set("COMPOSE_PROFILES", self.profiles.join(","));
        }
        env
    }

    fn copy_variables_to(&self, env: &mut Env) {
        for (name, value) in &self.variables {
            env.set(name, value.clone());
        }
    }

    /// The path of `name` in the project directory, which is the directory of the first Compose file.
    fn project_path(&self, name: &str) -> String {
        let folder = self.files.first().and_then(|file| file.rsplit_once('/'));
        folder.map_or(name.into(), |(folder, _)| format!("{folder}/{name}"))
    }
}
