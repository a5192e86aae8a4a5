//! Reports the files, folders and settings because of which a real container or its server would not start.
//!
//! The simulated server starts anyway, so that stored runs of such projects still open.

use super::server::BuiltServer;
use super::{BuildInputs, PlannedContainer, paths};
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::host_paths::{is_absolute, is_on_disk};
use crate::compose::model::mounts::MountSource;
use crate::compose::model::{ComposeService, Project};
use slotlab_common::model::config::ConfigError;
use slotlab_common::model::files::normalize_path;
use std::path::Path;

/// The folders of the official images that a configuration may name. Anything below `/usr`, `/proc` and `/dev` is
/// assumed to exist.
const FOLDERS: &str = "/ /data /etc /home /media /mnt /opt /root /run /srv /tmp /var /var/cache /var/lib \
    /var/local /var/lock /var/log /var/opt /var/run /var/spool /var/tmp";
const UNLISTED_FOLDERS: [&str; 3] = ["/usr", "/proc", "/dev"];

/// The files that a server opens if TLS is on.
const TLS_FILES: &str = "tls-cert-file tls-key-file tls-ca-cert-file tls-client-cert-file tls-client-key-file \
    tls-dh-params-file";

pub(super) fn check(
    planned: &[PlannedContainer],
    inputs: &BuildInputs,
    diagnostics: &mut Diagnostics,
) {
    for container in planned.iter().filter(|it| !it.has_unknown_program) {
        let Some(built) = &container.server else { continue };
        if built.server.config_error.is_some() || built.lacks_config_file {
            continue;
        }
        let setting = first_error(container, built)
            .or_else(|| out_of_range(built))
            .or_else(|| tls_error(container, built, inputs))
            .map(|(directive, reason)| (built.place(directive), directive, reason));
        if let Some((at, directive, reason)) =
            setting.or_else(|| command_error(container, built, inputs))
        {
            let args = vec![("directive", directive.to_owned()), ("reason", reason)];
            diagnostics.report(at, DiagnosticCode::StartFails, args);
        }
    }
}

/// Reports what Compose or Docker refuses in the active services, such as a volume or a secret that is not declared.
pub(super) fn check_definitions(
    project: &Project,
    services: &[&ComposeService],
    inputs: &BuildInputs,
    diagnostics: &mut Diagnostics,
) {
    for service in services {
        if let Some(mode) = service.network_mode.as_ref().filter(|_| !service.networks.is_empty()) {
            let args = vec![("key", "network_mode".to_owned()), ("other", "networks".to_owned())];
            diagnostics.report(&mode.at, DiagnosticCode::KeyConflict, args);
        }
        let is_cut = |name: &str| name.ends_with(':') || name.is_empty() && service.build.is_none();
        if let Some(image) =
            service.image.as_ref().filter(|it| is_on_disk(inputs.env) && is_cut(&it.value))
        {
            let args = vec![("key", "image".to_owned()), ("example", "redis:7.4".to_owned())];
            diagnostics.report(&image.at, DiagnosticCode::ValueInvalid, args);
        }
    }
    for mount in services.iter().flat_map(|it| &it.mounts) {
        if let MountSource::Volume(name) = &mount.source
            && !project.volumes.contains(name)
        {
            let args = vec![("volume", name.clone())];
            diagnostics.report(&mount.at, DiagnosticCode::VolumeUndefined, args);
        }
        // A single letter is the drive of a Windows container.
        if matches!(mount.source, MountSource::Host(_) | MountSource::Volume(_))
            && 1 < mount.target.len()
            && !is_absolute(&mount.target)
        {
            let args = vec![("key", "volumes".to_owned()), ("example", "./data:/data".to_owned())];
            diagnostics.report(&mount.at, DiagnosticCode::ValueInvalid, args);
        }
        let MountSource::Config(key) = &mount.source else { continue };
        let Some((section, name)) = key.split_once('/') else { continue };
        let Some(definition) = project.configs.iter().find(|it| it.key == *key) else {
            let args = vec![("section", section.to_owned()), ("name", name.to_owned())];
            diagnostics.report(&mount.at, DiagnosticCode::DefinitionMissing, args);
            continue;
        };
        if let Some(file) = definition.file.as_ref().filter(|it| is_missing(inputs, &it.value)) {
            let args = vec![("key", section.to_owned()), ("file", file.value.clone())];
            diagnostics.report(&file.at, DiagnosticCode::SourceMissing, args);
        }
    }
}

/// Whether the project certainly has no file or folder at this path of the host.
fn is_missing(inputs: &BuildInputs, path: &str) -> bool {
    let exists = |path: String| inputs.files.iter().any(|it| Path::new(it.0).starts_with(&path));
    is_on_disk(inputs.env)
        && !is_absolute(path)
        && normalize_path(path).is_some_and(|it| !exists(it))
}

/// The directive at which the server exits, and what it prints.
fn first_error(
    container: &PlannedContainer,
    built: &BuiltServer,
) -> Option<(&'static str, String)> {
    let value = |name: &str| built.loaded.place(name).and_then(|_| built.server.config.get(name));
    let is_path = |name: &&str| value(name).is_some_and(|it| it.contains(['/', '\\']));
    if let Some(name) = ["dbfilename", "appendfilename", "appenddirname"].into_iter().find(is_path)
    {
        return Some((name, format!("{name} can't be a path")));
    }
    if !starts_on_official_files(container) {
        return None;
    }
    let folder = &built.paths[0];
    let folder_of = |name| {
        let file = value(name).filter(|it| !it.is_empty())?;
        let file = paths::absolute(container.service, Some(folder), &file);
        Some(file.rsplit_once('/')?.0.to_owned()).filter(|it| !it.is_empty())
    };
    let files = ["logfile", "cluster-config-file", "unixsocket"].map(|it| (it, folder_of(it)));
    let needed = [("dir", value("dir").map(|_| folder.clone()))].into_iter().chain(files);
    needed
        .filter_map(|(name, folder)| Some((name, folder?)))
        .find(|(_, folder)| !may_exist(container, folder))
        .map(|(name, folder)| (name, format!("{folder}: No such file or directory")))
}

/// A value that the table of directives accepts and a real server refuses.
fn out_of_range(built: &BuiltServer) -> Option<(&'static str, String)> {
    let config = &built.server.config;
    let is_outside = |name, min: f64, max: f64| {
        let is_inside = |word: &str| word.parse().is_ok_and(|it| (min..=max).contains(&it));
        config.get(name).is_some_and(|it| !it.split_whitespace().all(is_inside))
    };
    let ranges = [
        ("unixsocketperm", 0, 777),
        ("oom-score-adj-values", -2000, 2000),
        ("latency-tracking-info-percentiles", 0, 100),
        ("repl-backlog-size", 1, i64::MAX),
        ("active-defrag-ignore-bytes", 1, i64::MAX),
    ];
    let (name, min, max) = ranges.into_iter().find(|&(name, min, max)| {
        built.loaded.place(name).is_some() && is_outside(name, min as f64, max as f64)
    })?;
    Some((name, ConfigError::OutOfRange { min, max }.to_string()))
}

/// A certificate or key that TLS needs, and that is not configured or cannot exist.
fn tls_error(
    container: &PlannedContainer,
    built: &BuiltServer,
    inputs: &BuildInputs,
) -> Option<(&'static str, String)> {
    let value = |name: &str| {
        built.server.config.get(name).filter(|it| !["", "0", "no"].contains(&it.as_str()))
    };
    let first_set = |names: &'static str| names.split(' ').find(|it| value(it).is_some());
    let switch = first_set("tls-port tls-cluster tls-replication")?;
    if !is_official_image(container) || !built.is_fully_read() {
        return None;
    }
    let needs_authority = first_set("tls-auth-clients tls-cluster tls-replication").is_some()
        && value("tls-ca-cert-dir").is_none();
    let mut required = TLS_FILES.split(' ').take(if needs_authority { 3 } else { 2 });
    if let Some(name) = required.find(|it| value(it).is_none()) {
        return Some((switch, format!("No {name} configured")));
    }
    TLS_FILES
        .split(' ')
        .find_map(|name| Some((name, missing_file(container, built, inputs, &value(name)?)?)))
}

/// A `rename-command`, a `loadmodule` or a directive of a newer version at which the server exits.
fn command_error<'a>(
    container: &PlannedContainer,
    built: &'a BuiltServer,
    inputs: &BuildInputs,
) -> Option<(&'a FilePlace, &'static str, String)> {
    if let Some((name, at, reason)) = &built.loaded.refused_newer {
        return Some((at, name, reason.clone()));
    }
    if let Some((at, reason)) =
        built.loaded.refused_rename().filter(|_| is_official_image(container))
    {
        return Some((at, "rename-command", reason.to_owned()));
    }
    // A name without a folder is looked up among the system's libraries.
    let mut modules = built.loaded.modules.iter().filter(|it| it.0.contains('/'));
    modules.find_map(|(file, at)| {
        Some((at, "loadmodule", missing_file(container, built, inputs, file)?))
    })
}

/// The error for a certificate, key or module that neither the image nor a mount can have.
fn missing_file(
    container: &PlannedContainer,
    built: &BuiltServer,
    inputs: &BuildInputs,
    file: &str,
) -> Option<String> {
    let path = paths::absolute(container.service, Some(&built.paths[0]), file);
    (starts_on_official_files(container) && lacks_file(container.service, inputs, &path))
        .then(|| format!("{path}: No such file or directory"))
}

/// Whether neither an official image nor a mount of the service can have a certificate, module or script at `path`.
pub(super) fn lacks_file(service: &ComposeService, inputs: &BuildInputs, path: &str) -> bool {
    const IN_IMAGE: &str = "/usr/local/lib /usr/lib/ssl /usr/share /etc/ssl/certs \
        /etc/ssl/cert.pem /proc /dev /var/run";
    if let Some((mount, rest)) = paths::covering_mount(service, path) {
        let MountSource::Host(source) = &mount.source else { return false };
        let file = format!("{source}{rest}");
        // A folder without known files may be generated before the start, or be one that is not read, like `target`.
        return file.rsplit_once('/').is_some_and(|(folder, _)| !is_missing(inputs, folder))
            && is_missing(inputs, &file)
            && !paths::may_be_provided(service, path);
    }
    // `/var/run` is a link to `/run`.
    let run = service.mounts.iter().any(|it| it.target.starts_with("/var/run")).then_some("/run");
    !IN_IMAGE.split(' ').chain(run).any(|it| Path::new(path).starts_with(it))
}

/// Whether the container has the server of an official image, with its commands and directives.
fn is_official_image(container: &PlannedContainer) -> bool {
    container.start_template.image.is_official()
}

/// Whether the container has only the files of an official image and of its own mounts.
pub(super) fn is_unchanged_official_image(container: &PlannedContainer) -> bool {
    let service = container.service;
    is_official_image(container)
        && service.image.as_ref().is_some_and(|it| it.value == container.start_template.image.name)
        && service.build.is_none()
        && service.lifecycle_key.is_none()
}

/// Whether nothing can have created a file or folder before the server starts.
pub(super) fn starts_on_official_files(container: &PlannedContainer) -> bool {
    is_unchanged_official_image(container)
        && container.service.entrypoint.is_none()
        && container.start_template.runs_server_directly()
}

/// Whether the official image, a mount or the working directory may provide this folder.
fn may_exist(container: &PlannedContainer, folder: &str) -> bool {
    // `/var/run` is a link to `/run`.
    fn resolved(path: &str) -> &Path {
        Path::new(if Path::new(path).starts_with("/var/run") {
            &path["/var".len()..]
        } else {
            path
        })
    }
    let (service, folder_path) = (container.service, resolved(folder));
    let targets = service.mounts.iter().map(|it| &it.target).chain(&service.working_dir);
    FOLDERS.split(' ').any(|it| it == folder)
        || UNLISTED_FOLDERS.iter().any(|it| folder_path.starts_with(it))
        || targets
            .map(|it| resolved(it))
            .any(|it| it.starts_with(folder_path) || folder_path.starts_with(it))
}
