//! Finds a project's Compose files and merges them into one YAML tree.
//!
//! The files are `docker-compose.yml` and its override, or those listed in `COMPOSE_FILE`. In each file, `include:` is
//! resolved first and then `extends:`. Later files override earlier ones. A missing file is reported and skipped,
//! whereas Compose would reject the whole project.
//!
//! Invariants: every path in the tree is relative to the project directory. At most [`MAX_COPIED_VALUES`] values
//! are copied and at most [`MAX_FILES`] files are read, however the files refer to each other.
//!
//! In Compose: compose-go's loader. Remote includes (`include: oci://...`) are not supported.

mod extend;
mod include;
mod merge;
mod relocate;
mod tree;

use super::causes::compose_text;
use super::diagnostic::FilePlace;
use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use super::env::Env;
use super::host_paths::HostPaths;
use super::yaml::{self, YamlValue};
use extend::{Bases, ExtendedService};
use slotlab_common::model::files::Files;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The maximum number of values that merging may copy.
const MAX_COPIED_VALUES: usize = 200_000;

/// The maximum number of Compose files that are read for one project.
const MAX_FILES: usize = 100;

/// The tree of the project's compose files, and of all that they include and extend.
pub(super) fn load(
    files: &Files,
    default_name: &str,
    host: &HostPaths,
    env: &mut Env,
    diagnostics: &mut Diagnostics,
) -> Option<YamlValue> {
    let paths = main_files(files, host, env, diagnostics);
    let first = paths.first()?;
    let dir = relocate::folder(first).to_owned();
    let is_named = project_name(files, &paths, env);
    if !is_named {
        env.set(PROJECT_NAME, default_name.to_owned());
    }
    let mut loader = Loader {
        files,
        host,
        diagnostics,
        bases: BTreeMap::new(),
        resolved_services: BTreeMap::new(),
        copies_left: MAX_COPIED_VALUES,
        reads_left: MAX_FILES,
        scopes: 0,
    };
    let root = loader.merged(&paths, &mut Scope { env, dir, number: 0 }, &mut Vec::new());
    if root.is_none()
        && files.get(first).is_some_and(str::is_empty)
        && !diagnostics.has_file_diagnostic(first)
    {
        diagnostics.add(
            &FilePlace::file(first),
            DiagnosticCode::NoServices,
            [("format", "compose".into())],
        );
    }
    if !is_named && root.as_ref().is_some_and(|root| root.get("name").is_some()) {
        env.remove(PROJECT_NAME);
    }
    root.map(|root| root.without_reset())
}

/// The default file and its override, if exactly one folder of the project has them.
fn in_only_subfolder(files: &Files) -> Option<Vec<String>> {
    let mut folders: BTreeMap<&str, Files> = BTreeMap::new();
    for (folder, name) in files.iter().filter_map(|(path, _)| path.rsplit_once('/')) {
        folders.entry(folder).or_default().insert(name, "");
    }
    folders.retain(|_, inside| inside.compose_file().is_some());
    let (folder, inside) = folders.first_key_value().filter(|_| folders.len() == 1)?;
    let names = inside.compose_file().map(|it| it.0).into_iter().chain(inside.override_file());
    Some(names.map(|name| format!("{folder}/{name}")).collect())
}

/// The files listed in `COMPOSE_FILE`, or else the default file and its override.
fn main_files(
    files: &Files,
    host: &HostPaths,
    env: &Env,
    diagnostics: &mut Diagnostics,
) -> Vec<String> {
    let listed = env.get("COMPOSE_FILE").filter(|text| !text.is_empty());
    let Some(listed) = listed else {
        let found = files.compose_file().map(|(name, _)| name);
        if found.is_none() {
            if let Some(paths) = in_only_subfolder(files) {
                return paths;
            }
            diagnostics.add(&FilePlace::default(), DiagnosticCode::NoComposeFile, []);
        }
        let both = found.into_iter().chain(found.and_then(|_| files.override_file()));
        return both.map(str::to_owned).collect();
    };
    // A Windows path contains a colon, so prefer a semicolon as the separator if there is one.
    let separator = if listed.contains(';') { ";" } else { ":" };
    let separator =
        env.get("COMPOSE_PATH_SEPARATOR").filter(|sep| !sep.is_empty()).unwrap_or(separator);
    let check_exists = |path: &String| {
        let exists = files.get(path).is_some();
        if !exists {
            let args = [("key", "COMPOSE_FILE".into()), ("file", path.clone())];
            diagnostics.add(&env.place("COMPOSE_FILE"), DiagnosticCode::SourceMissing, args);
        }
        exists
    };
    listed
        .split(separator)
        .map(|path| host.to_project_path(path, files).unwrap_or_else(|| path.to_owned()))
        .filter(check_exists)
        .collect()
}

const PROJECT_NAME: &str = "COMPOSE_PROJECT_NAME";

/// Sets `COMPOSE_PROJECT_NAME` to the files' `name:` unless it is already set. Returns whether it is set afterwards.
fn project_name(files: &Files, paths: &[String], env: &mut Env) -> bool {
    let is_set = |env: &Env| env.get(PROJECT_NAME).is_some_and(|name| !name.is_empty());
    if is_set(env) {
        return true;
    }
    let texts = || paths.iter().filter_map(|path| files.get_key_value(path));
    if !files.iter().any(|(_, text)| text.contains(PROJECT_NAME)) {
        return false;
    }
    for (path, text) in texts() {
        let mut discarded = Diagnostics::default();
        let mut interpolate = |text: &str, _: &FilePlace, _: &mut Diagnostics| text.to_owned();
        let text = compose_text(path, text, &mut discarded);
        for root in yaml::read(&path.into(), text, &mut discarded, &mut interpolate) {
            if let Some(name) = root.get("name").and_then(YamlValue::text) {
                let name = env.interpolate(name, &FilePlace::file(path), &mut discarded);
                env.set(PROJECT_NAME, name);
            }
        }
    }
    is_set(env)
}

/// The context for reading files: the variables, and the directory that paths are relative to.
struct Scope<'a> {
    env: &'a mut Env,
    dir: String,
    /// A unique number, so that scopes with different variables do not share cache entries.
    number: usize,
}

struct Loader<'a> {
    files: &'a Files,
    host: &'a HostPaths,
    diagnostics: &'a mut Diagnostics,
    /// The services of files that are extended, by scope and path.
    bases: BTreeMap<(usize, String), Bases>,
    /// A cache of services whose `extends:` has been resolved.
    resolved_services: BTreeMap<ExtendedService, YamlValue>,
    /// How many more values may be copied.
    copies_left: usize,
    /// How many more files may be read.
    reads_left: usize,
    /// The number of scopes besides the first.
    scopes: usize,
}

impl Loader<'_> {
    /// Merges the files at `paths`, each overriding those before it. `trail` lists the files that include them.
    fn merged(
        &mut self,
        paths: &[String],
        scope: &mut Scope<'_>,
        trail: &mut Vec<String>,
    ) -> Option<YamlValue> {
        let mut merged: Option<YamlValue> = None;
        for path in paths {
            let dir = scope.dir.clone();
            for root in self.read(path, &dir, scope) {
                trail.push(path.clone());
                let root = self.included(root, scope, trail);
                trail.pop();
                let root = self.extended(&root, path, scope);
                merged = Some(match merged {
                    Some(base) => self.merge(&base, &root, &mut Vec::new()),
                    None => root,
                });
            }
        }
        merged
    }

    /// The documents of one file, their paths made relative to the project's folder.
    fn read(&mut self, path: &str, dir: &str, scope: &mut Scope<'_>) -> Vec<YamlValue> {
        let Some((path, text)) = self.files.get_key_value(path) else { return Vec::new() };
        let file: Arc<str> = path.into();
        let text = compose_text(path, text, self.diagnostics);
        let mut interpolate = |text: &str, at: &FilePlace, diagnostics: &mut Diagnostics| {
            scope.env.interpolate(text, at, diagnostics)
        };
        let roots = if self.reads_left == 0 {
            Vec::new()
        } else {
            yaml::read(&file, text, self.diagnostics, &mut interpolate)
        };
        let Some(reads) = self.reads_left.checked_sub(roots.len().max(1)) else {
            let limit = [("limit", MAX_FILES.to_string())];
            self.diagnostics.add(&FilePlace::file(path), DiagnosticCode::YamlBomb, limit);
            self.reads_left = 0;
            return Vec::new();
        };
        self.reads_left = reads;
        roots.iter().map(|root| self.relocated(root, &mut Vec::new(), dir)).collect()
    }

    /// Reports a file that is not in the project.
    fn report_missing(&mut self, at: &FilePlace, key: &str, file: &str) {
        let args = [("key", key.into()), ("file", file.into())];
        self.diagnostics.add(at, DiagnosticCode::SourceMissing, args);
    }

    /// Reports an `include` or `extends` cycle.
    fn report_cycle(&mut self, at: &FilePlace, name: &str) {
        self.diagnostics.add(at, DiagnosticCode::SourceCircle, [("name", name.into())]);
    }
}
