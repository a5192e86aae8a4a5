//! Reports a command whose program the official image lacks.
//!
//! Only a few programs are known to be missing. Any other is assumed to exist.

use super::launch::command_place;
use super::paths::{self, PathContents};
use super::{BuildInputs, PlannedContainer, start_errors};
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::image_contents::split;
use crate::compose::model::Project;
use std::path::Path;

const FOLDERS: [&str; 5] = ["/bin", "/sbin", "/usr/bin", "/usr/sbin", "/usr/local/bin"];
const REDIS_PROGRAMS: [&str; 6] =
    ["server", "cli", "sentinel", "benchmark", "check-aof", "check-rdb"];

pub(super) fn check(
    planned: &[PlannedContainer],
    inputs: &BuildInputs,
    project: &Project,
    diagnostics: &mut Diagnostics,
) {
    for container in planned {
        let (service, template) = (container.service, &container.start_template);
        let Some(first) = template.first_program() else { continue };
        let path = paths::absolute(service, None, first);
        let program = match paths::look_up(inputs.files, &project.configs, service, &path) {
            PathContents::File { text, .. } if first.contains('/') => interpreter(text),
            _ => Some(first),
        };
        let lacks_script = first.contains('/')
            && first.ends_with(".sh")
            && !first.ends_with("/docker-entrypoint.sh")
            && start_errors::is_unchanged_official_image(container)
            && start_errors::lacks_file(service, inputs, &path);
        if let Some(program) = program.filter(|it| lacks_script || is_missing(container, it)) {
            let args = vec![
                ("service", service.name.clone()),
                ("program", program.to_owned()),
                ("image", template.image.name.clone()),
            ];
            diagnostics.report(command_place(service), DiagnosticCode::ProgramMissing, args);
        }
    }
}

/// The program in a script's `#!` line.
fn interpreter(script: &str) -> Option<&str> {
    let line = script.strip_prefix("#!")?.lines().next()?;
    line.split_whitespace().find(|it| *it != "/usr/bin/env")
}

/// Whether the container certainly lacks `program`, which is a name or a path.
pub(super) fn is_missing(container: &PlannedContainer, program: &str) -> bool {
    let (folder, name) = program.rsplit_once('/').unwrap_or(("/bin", program));
    let (image, tag) = split(&container.start_template.image.name);
    let is_absent = match name {
        "curl" | "python" | "python3" | "ruby" => true,
        "bash" => tag.contains("alpine"),
        "valkey-server" | "valkey-cli" => image == "redis",
        // A misspelt program. The image's entrypoint passes a configuration file to the server.
        _ => name
            .strip_prefix("redis-")
            .is_some_and(|rest| !REDIS_PROGRAMS.contains(&rest) && !rest.ends_with(".conf")),
    };
    let may_provide = |target: &str| {
        Path::new(target).ends_with(name)
            || FOLDERS.iter().any(|it| Path::new(it).starts_with(target))
    };
    is_absent
        && FOLDERS.contains(&folder)
        && start_errors::is_unchanged_official_image(container)
        && !container.start_template.has_variable("PATH")
        && !container.service.mounts.iter().any(|it| may_provide(&it.target))
}
