//! Resolves a path inside a container through its mounts, to a project file or to a storage location.

use crate::compose::diagnostic::FilePlace;
use crate::compose::model::mounts::{Mount, MountSource};
use crate::compose::model::{ComposeService, Condition, ConfigDef};
use slotlab_common::model::files::{Files, normalize_path};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The contents of a path inside a container.
pub(super) enum PathContents<'a> {
    /// A file with this text, which begins at this source position.
    File { text: &'a str, at: FilePlace },
    /// The empty directory that Docker creates for a missing bind source. `source` is as written at `at`.
    EmptyFolder { source: &'a str, at: &'a FilePlace },
    /// No such file.
    Nothing,
}

/// The working directory of the official image.
pub(super) const WORKING_DIR: &str = "/data";

/// `path` of a container, made absolute and clean.
pub(super) fn absolute(service: &ComposeService, dir: Option<&str>, path: &str) -> String {
    let base = dir.or(service.working_dir.as_deref()).unwrap_or(WORKING_DIR);
    let joined = if path.starts_with('/') { path.into() } else { format!("{base}/{path}") };
    let inside = joined.trim_start_matches('/');
    format!("/{}", normalize_path(inside).unwrap_or_else(|| inside.into()))
}

/// The most specific mount that covers `path`, and the rest of the path below its target.
pub(super) fn covering_mount<'a, 'p>(
    service: &'a ComposeService,
    path: &'p str,
) -> Option<(&'a Mount, &'p str)> {
    let rest = |mount: &Mount| -> Option<&'p str> {
        let rest = path.strip_prefix(mount.target.trim_end_matches('/'))?;
        (rest.is_empty() || rest.starts_with('/')).then_some(rest)
    };
    let covering = service.mounts.iter().filter_map(|mount| Some((mount, rest(mount)?)));
    covering.min_by_key(|(_, rest)| rest.len())
}

/// Whether `path` may come from elsewhere: `volumes_from`, an external volume, or a job that runs before the service.
pub(super) fn may_be_provided(service: &ComposeService, path: &str) -> bool {
    let waits_for_job = service.depends_on.iter().any(|it| it.condition == Condition::Completed);
    let is_shared =
        |mount: &Mount| matches!(mount.source, MountSource::Host(_) | MountSource::Volume(_));
    service.lifecycle_key.iter().any(|it| ["volumes_from", "pre_start"].contains(&&*it.value))
        || covering_mount(service, path)
            .is_some_and(|(it, _)| it.is_external || waits_for_job && is_shared(it))
}

/// Looks up `path` in the mounts of `service`.
pub(super) fn look_up<'a>(
    files: &'a Files,
    configs: &'a [ConfigDef],
    service: &'a ComposeService,
    path: &str,
) -> PathContents<'a> {
    match covering_mount(service, path) {
        Some((mount, rest)) => match &mount.source {
            MountSource::Host(source) => match files.get_key_value(&format!("{source}{rest}")) {
                Some((name, text)) => PathContents::File { text, at: FilePlace::file(name) },
                None if rest.is_empty() || normalize_path(source).is_none() => {
                    PathContents::EmptyFolder { source, at: &mount.at }
                }
                None => PathContents::Nothing,
            },
            MountSource::Config(name) => config(files, configs, name),
            MountSource::Volume(_) | MountSource::Anonymous | MountSource::Tmpfs => {
                PathContents::Nothing
            }
        },
        None => PathContents::Nothing,
    }
}

/// The limit on the total size of the mounted files that a shell can read, in bytes.
const MAX_MOUNTED_BYTES: usize = 1 << 20;

/// All files that are mounted into the containers of `service`, by their path inside.
pub(super) fn mounted(
    files: &Files,
    configs: &[ConfigDef],
    service: &ComposeService,
) -> BTreeMap<String, String> {
    let (mut by_path, mut bytes_left) = (BTreeMap::new(), MAX_MOUNTED_BYTES);
    let mut add = |path: String, text: &str| {
        if let Some(rest) = bytes_left.checked_sub(text.len()) {
            bytes_left = rest;
            by_path.insert(path, text.to_owned());
        }
    };
    for mount in &service.mounts {
        let target = mount.target.trim_end_matches('/');
        match &mount.source {
            MountSource::Host(source) => {
                if let Some(text) = files.get(source) {
                    add(target.to_owned(), text);
                    continue;
                }
                let Some(folder) = normalize_path(source) else { continue };
                let prefix = if folder.is_empty() { folder } else { format!("{folder}/") };
                for (path, text) in files.iter() {
                    if let Some(rest) = path.strip_prefix(&prefix) {
                        add(format!("{target}/{rest}"), text);
                    }
                }
            }
            MountSource::Config(name) => {
                if let PathContents::File { text, .. } = config(files, configs, name) {
                    add(target.to_owned(), text);
                }
            }
            MountSource::Volume(_) | MountSource::Anonymous | MountSource::Tmpfs => {}
        }
    }
    by_path
}

fn config<'a>(files: &'a Files, configs: &'a [ConfigDef], name: &str) -> PathContents<'a> {
    let Some(def) = configs.iter().find(|def| def.key == name) else {
        return PathContents::Nothing;
    };
    let file = def.file.as_ref().and_then(|file| files.get_key_value(&file.value));
    match (&def.content, file) {
        (Some(content), _) => PathContents::File { text: &content.value, at: content.at.clone() },
        (None, Some((name, text))) => PathContents::File { text, at: FilePlace::file(name) },
        (None, None) => PathContents::Nothing,
    }
}

/// An identifier for the storage behind `path` in this container. Two containers get the same identifier exactly if
/// they share that storage.
pub(super) fn disk(service: &ComposeService, container: &str, path: &str) -> Arc<str> {
    let private_id = || format!("{container}:{path}");
    let storage_id = match covering_mount(service, path) {
        None => private_id(),
        Some((mount, rest)) => match &mount.source {
            MountSource::Anonymous | MountSource::Tmpfs | MountSource::Config(_) => private_id(),
            MountSource::Volume(name) => format!("volume {name}:{rest}"),
            MountSource::Host(source) => {
                let whole = format!("{source}{rest}");
                normalize_path(&whole).map_or(whole, |path| format!("./{path}"))
            }
        },
    };
    storage_id.into()
}
