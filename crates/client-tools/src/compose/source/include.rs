//! Resolves `include:`, which adds another project's services, networks and other resources to this one.

use super::{Loader, Scope, relocate};
use crate::compose::env::Env;

use crate::compose::yaml::YamlValue;
use slotlab_common::model::files::normalize_path;
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeMap;

/// The top-level sections that an include imports.
const RESOURCES: [&str; 5] = ["services", "networks", "volumes", "configs", "secrets"];

impl Loader<'_> {
    /// Merges all included files into the tree. `trail` lists the files that led to it, for detecting cycles.
    pub(super) fn included(
        &mut self,
        root: YamlValue,
        scope: &mut Scope<'_>,
        trail: &mut Vec<String>,
    ) -> YamlValue {
        let Some(include) = root.get("include").cloned() else { return root };
        let mut root = root.without("include");
        for item in include.items() {
            let Some(imported) = self.import(item, scope, trail) else { continue };
            for key in RESOURCES {
                if let Some(imported_section) = imported.get(key) {
                    root = self.merge_section(&root, key, imported_section);
                }
            }
        }
        root
    }

    /// Loads one `include:` entry: a path, or a mapping with `path:`, whose later files override the first.
    fn import(
        &mut self,
        item: &YamlValue,
        scope: &mut Scope<'_>,
        trail: &mut Vec<String>,
    ) -> Option<YamlValue> {
        let paths = item.get("path").unwrap_or(item);
        let mut found = Vec::new();
        for path in paths.items() {
            let text = path.text().unwrap_or_default();
            match self.files.get_key_value(text) {
                Some((name, _)) if trail.iter().any(|file| file == name) => {
                    self.report_cycle(&path.at, name);
                }
                Some((name, _)) => found.push(name.to_owned()),
                None => self.report_missing(&path.at, "include", text),
            }
        }
        let file_folder = relocate::folder(found.first()?);
        let dir = item.get("project_directory").and_then(YamlValue::text).unwrap_or(file_folder);
        let dir = normalize_path(dir).unwrap_or_default();
        let mut env = scope.env.clone();
        self.variables(item, &dir, &mut env);
        self.scopes += 1;
        let mut inner = Scope { env: &mut env, dir, number: self.scopes };
        self.merged(&found, &mut inner, trail)
    }

    /// Reads the included project's env files. Variables that are already set keep their values.
    fn variables(&mut self, item: &YamlValue, dir: &str, env: &mut Env) {
        let outer = env.clone();
        let default_file = item.with_text(&format!("./{dir}/.env"));
        let env_files = item.get("env_file");
        for file in env_files.unwrap_or(&default_file).items() {
            let path = file.text().unwrap_or_default();
            match self.files.get_key_value(path) {
                Some((name, text)) => env.read(name, text, &outer, self.diagnostics),
                None if env_files.is_some() => self.report_missing(&file.at, "env_file", path),
                None => {}
            }
        }
        env.set_all(&outer);
    }

    /// Adds the entries of `imported_section` to the section `key` of `root`. If both have a name, the entry of `root` is merged
    /// over the other.
    fn merge_section(
        &mut self,
        root: &YamlValue,
        key: &str,
        imported_section: &YamlValue,
    ) -> YamlValue {
        let Some(own_section) = root.get(key) else {
            return root.with(key, imported_section.clone());
        };
        if !self.charge_copies(
            own_section.entries().len() + imported_section.entries().len(),
            imported_section,
        ) {
            return root.clone();
        }
        let mut entries = own_section.entries().to_vec();
        let index: BTreeMap<&str, usize> =
            own_section.entries().iter().enumerate().map(|(at, entry)| (&*entry.key, at)).gather();
        for entry in imported_section.entries() {
            match index.get(&*entry.key) {
                None => entries.push(entry.clone()),
                Some(&at) => {
                    let own = &own_section.entries()[at].value;
                    entries[at].value = self.merge(&entry.value, own, &mut vec![key, &entry.key]);
                }
            }
        }
        root.with(key, own_section.with_entries(entries))
    }
}
