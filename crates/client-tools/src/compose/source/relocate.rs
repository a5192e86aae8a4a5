//! Makes the paths in a compose file relative to the project's folder.

use super::Loader;
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::model::{CREATE_OUTPUT, DEFAULT_CONTEXT, mounts};
use crate::compose::yaml::{YamlEntry, YamlKind, YamlValue};

/// The directory of a path; empty for the project directory itself.
pub(super) fn folder(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(folder, _)| folder)
}

/// The meaning of a scalar at a given path in the tree.
enum ScalarKind {
    /// A path.
    Path,
    /// `source:target`; the source is a path if it looks like one.
    Volume,
    /// The `source:` of a volume in long syntax.
    Source,
    Other,
}

/// Classifies the scalar at `path`, in which `*` stands for a list item.
fn scalar_kind_at(path: &[&str]) -> ScalarKind {
    match path {
        ["services", _, "env_file"]
        | ["services", _, "env_file", "*"]
        | ["services", _, "env_file", "*", "path"]
        | ["services", _, "extends", "file"]
        | ["services", _, "build"]
        | ["services", _, "build", "context"]
        | ["configs" | "secrets", _, "file"]
        | [CREATE_OUTPUT]
        | ["include", "*"]
        | ["include", "*", "path" | "project_directory" | "env_file"]
        | ["include", "*", "path" | "env_file", "*"] => ScalarKind::Path,
        ["services", _, "volumes", "*"] => ScalarKind::Volume,
        ["services", _, "volumes", "*", "source"] => ScalarKind::Source,
        _ => ScalarKind::Other,
    }
}

impl Loader<'_> {
    /// Rewrites the paths in `value` from relative to `dir` to relative to the project. `path` is the position of
    /// `value` in the tree.
    pub(super) fn relocated<'a>(
        &mut self,
        value: &'a YamlValue,
        path: &mut Vec<&'a str>,
        dir: &str,
    ) -> YamlValue {
        match &value.kind {
            YamlKind::Null => value.clone(),
            YamlKind::Scalar(text) => {
                let source = match scalar_kind_at(path) {
                    ScalarKind::Path => text,
                    ScalarKind::Source if mounts::is_path(text) => text,
                    ScalarKind::Volume if mounts::is_path(mounts::split_volume(text).0) => {
                        mounts::split_volume(text).0
                    }
                    ScalarKind::Source | ScalarKind::Volume | ScalarKind::Other => {
                        return value.clone();
                    }
                };
                value.with_text(&(self.relocate(source, dir, &value.at) + &text[source.len()..]))
            }
            YamlKind::List(items) => {
                path.push("*");
                let items = items.iter().map(|item| self.relocated(item, path, dir)).collect();
                path.pop();
                value.with_items(items)
            }
            YamlKind::Map(entries) => {
                let entry = |entry: &'a YamlEntry| {
                    path.push(&entry.key);
                    let value = self.relocated(&entry.value, path, dir);
                    path.pop();
                    YamlEntry { value, ..entry.clone() }
                };
                let value = value.with_entries(entries.iter().map(entry).collect());
                // A build without a context uses the folder of its file, which an override does not change.
                let is_implied =
                    matches!(path[..], ["services", _, "build"]) && value.get("context").is_none();
                if is_implied && !dir.is_empty() {
                    value.with(DEFAULT_CONTEXT, value.with_text(dir))
                } else {
                    value
                }
            }
        }
    }

    fn relocate(&mut self, path: &str, dir: &str, at: &FilePlace) -> String {
        if !crate::compose::host_paths::is_absolute(path) {
            return if dir.is_empty() { path.to_owned() } else { format!("./{dir}/{path}") };
        }
        if let Some(inside) = self.host.to_project_path(path, self.files) {
            return format!("./{inside}");
        }
        let Some(file) = self.host.guess(path, self.files) else { return path.to_owned() };
        self.diagnostics.add(
            at,
            DiagnosticCode::PathGuessed,
            [("path", path.to_owned()), ("file", file.clone())],
        );
        format!("./{file}")
    }
}
