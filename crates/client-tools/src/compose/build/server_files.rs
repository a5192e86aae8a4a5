//! Resolves the `include` directives of a server's configuration against its container's files.
//!
//! In Redis: `loadServerConfig` (config.c). A glob pattern may match nothing, but a plain name must exist.

use super::paths;
use super::paths::PathContents;
use crate::compose::conf::IncludedFile;
use crate::compose::model::{ComposeService, ConfigDef};
use slotlab_common::model::files::Files;
use slotlab_common::primitives::glob::matches;
use slotlab_common::primitives::order::Arrange;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The files that a server can read, and its working directory.
pub(super) struct ServerFiles<'a> {
    pub(super) files: &'a Files,
    pub(super) configs: &'a [ConfigDef],
    pub(super) service: &'a ComposeService,
    pub(super) folder: Option<&'a str>,
    /// The files that the container's scripts wrote, by path.
    pub(super) written: &'a BTreeMap<String, Arc<str>>,
    /// Whether an unknown program may have written further files.
    pub(super) has_unknown_program: bool,
}

impl ServerFiles<'_> {
    /// The files that match this name or pattern; `None` if a required file is missing, which stops the server.
    pub(super) fn find(&self, name: &str) -> Option<Vec<IncludedFile>> {
        let path = paths::absolute(self.service, self.folder, name);
        if !name.contains(['*', '?', '[']) {
            let found = self.at(&path).map(|found| vec![found]);
            return found.or_else(|| self.has_unknown_program.then(Vec::new));
        }
        let mounted = paths::mounted(self.files, self.configs, self.service);
        let depth = |path: &str| path.matches('/').count();
        let fits = |other: &&String| {
            depth(other) == depth(&path) && matches(path.as_bytes(), other.as_bytes())
        };
        let mut paths: Vec<&String> =
            mounted.keys().chain(self.written.keys()).filter(fits).collect();
        paths.arrange(Ord::cmp);
        paths.dedup();
        Some(paths.into_iter().filter_map(|path| self.at(path)).collect())
    }

    fn at(&self, path: &str) -> Option<IncludedFile> {
        if let Some(text) = self.written.get(path) {
            return Some(IncludedFile { text: text.to_string(), at: None });
        }
        match paths::look_up(self.files, self.configs, self.service, path) {
            PathContents::File { text, at } => {
                Some(IncludedFile { text: text.to_owned(), at: Some(at) })
            }
            // Reading a directory yields no lines.
            PathContents::EmptyFolder { .. } => {
                Some(IncludedFile { text: String::new(), at: None })
            }
            PathContents::Nothing => None,
        }
    }
}
