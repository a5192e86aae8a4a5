//! Finds the configuration files that `CONFIG REWRITE` can replace, provided that the server's user has permission.

use super::diagnostics::Diagnostics;
use super::model::mounts::MountSource;
use super::{Caller, Files, lab, project, read};

/// Each service whose configuration file is in a folder that is mounted for writing, and that file. A file that is
/// mounted by itself cannot be replaced.
pub fn writable_configs(files: &Files) -> Option<Vec<(String, String)>> {
    let (caller, diagnostics, reading) =
        (&Caller::default(), &mut Diagnostics::default(), read(files));
    let (project, _) = project(caller, files, &lab(files, caller, diagnostics), diagnostics)?;
    let writable = reading.configs.iter().filter_map(|(ix, path)| {
        let name = &reading.spec.as_ref()?.container(*ix)?.service;
        let service = project.services.iter().find(|it| it.name == *name)?;
        let mut is_writable = false;
        for mount in &service.mounts {
            let MountSource::Host(source) = &mount.source else { continue };
            match source.trim_start_matches("./").trim_end_matches('/') {
                file if file == path => return None,
                _ if mount.is_read_only => {}
                "" | "." => is_writable = true,
                folder => is_writable |= path.starts_with(&format!("{folder}/")),
            }
        }
        is_writable.then(|| (name.clone(), path.clone()))
    });
    Some(writable.collect())
}
