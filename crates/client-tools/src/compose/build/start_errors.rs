//! Reports the file names and folders because of which a real server would not start.
//!
//! The simulated server has no file system and starts anyway, so that stored runs of such projects still open.

use super::server::BuiltServer;
use super::{PlannedContainer, paths};
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use std::path::Path;

/// The folders of the official images that a configuration may name. Anything below `/usr`, `/proc` and `/dev` is
/// assumed to exist.
const FOLDERS: &str = "/ /data /etc /home /media /mnt /opt /root /run /srv /tmp /var /var/cache /var/lib \
    /var/local /var/lock /var/log /var/opt /var/run /var/spool /var/tmp";
const UNLISTED: [&str; 3] = ["/usr", "/proc", "/dev"];

pub(super) fn check(planned: &[PlannedContainer], diagnostics: &mut Diagnostics) {
    for container in planned.iter().filter(|it| !it.unclear) {
        let Some(built) = &container.server else { continue };
        if built.server.fatal.is_none()
            && let Some((directive, reason)) = first_error(container, built)
        {
            let args = vec![("directive", directive.to_owned()), ("reason", reason)];
            diagnostics.report(built.place(directive), DiagnosticCode::StartFails, args);
        }
    }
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
    if !is_unchanged_official_image(container) {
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

/// Whether nothing can have created a folder before the server starts.
fn is_unchanged_official_image(container: &PlannedContainer) -> bool {
    let (service, recipe) = (container.service, &container.recipe);
    let image = crate::compose::image_contents::split(&recipe.image.name).0;
    ["redis", "valkey/valkey"].contains(&image)
        && service.build.is_none()
        && service.entrypoint.is_none()
        && recipe.runs_server_directly()
}

fn may_exist(container: &PlannedContainer, folder: &str) -> bool {
    let (service, folder_path) = (container.service, Path::new(folder));
    let targets = service.mounts.iter().map(|it| &it.target).chain(&service.working_dir);
    FOLDERS.split(' ').any(|it| it == folder)
        || UNLISTED.iter().any(|it| folder_path.starts_with(it))
        || targets.map(Path::new).any(|it| it.starts_with(folder) || folder_path.starts_with(it))
}
