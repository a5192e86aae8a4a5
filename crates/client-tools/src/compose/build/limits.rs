//! Reports the simulator's limits as such, so that nothing that follows from them is called a mistake.

use super::PlannedContainer;
use crate::compose::diagnostic::Diagnostic;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::host_paths::is_absolute;
use slotlab_common::model::files::normalize_path;
use slotlab_common::model::spec::Server;

fn has_tls(server: &Server) -> bool {
    server.config.get("tls-port").is_some_and(|port| port != "0")
}

/// Whether a server accepts no connection without TLS.
pub(super) fn is_tls_only(server: &Server) -> bool {
    server.config.port == 0 && has_tls(server)
}

/// Reports TLS and files outside of the project, and marks the containers that they concern.
pub(super) fn report(planned: &mut [PlannedContainer], diagnostics: &mut Diagnostics) {
    let mut outside = Vec::new();
    diagnostics.refine(|diagnostic| {
        let path = diagnostic
            .missing_file()
            .filter(|path| is_absolute(path) || normalize_path(path).is_none());
        let Some(path) = path.map(str::to_owned) else { return Some(diagnostic) };
        outside.push(diagnostic.at.clone());
        // Report only the first, because a project's paths share their root.
        (outside.len() == 1).then(|| Diagnostic {
            at: diagnostic.at,
            code: DiagnosticCode::PathOutside,
            args: vec![("path", path)],
        })
    });
    for it in planned {
        let Some(built) = &it.server else { continue };
        if has_tls(&built.server) {
            diagnostics.add_once(built.place("tls-port"), DiagnosticCode::Tls, []);
        }
        it.has_unknown_program |=
            has_tls(&built.server) || built.lacks_config_file && !outside.is_empty();
    }
}
