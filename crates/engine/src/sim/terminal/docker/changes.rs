//! Detects what a procedure (a whole script run on the host) has changed in its project: which containers Compose
//! recreates, and which changes are not simulated.

use super::args::Invocation;
use crate::sim::terminal::baseline::ProjectSource;
use crate::sim::terminal::unmodelled::Unmodelled;
use crate::sim::{ClientId, World};
use slotlab_client_tools::compose::{Caller, Diagnostic, DiagnosticCode, Files, LoadedProject};
use slotlab_common::model::Profile;
use slotlab_common::model::spec::{ContainerIx, Program};

/// Warnings that a terminal shows, because they say what is not simulated.
const LIMITS: [DiagnosticCode; 7] = [
    DiagnosticCode::UnknownImage,
    DiagnosticCode::CommandNotUnderstood,
    DiagnosticCode::BuildUnknown,
    DiagnosticCode::ScriptSpent,
    DiagnosticCode::PathOutside,
    DiagnosticCode::Tls,
    DiagnosticCode::Sentinel,
];

/// Whether a diagnostic reports a limit of the simulation rather than a mistake in the project.
pub(super) fn is_limit(code: DiagnosticCode) -> bool {
    code == DiagnosticCode::LimitExceeded || code.is_any(&LIMITS)
}

impl World {
    /// Ends a procedure that has added something to its project that is not simulated.
    pub(super) fn check_new_diagnostics(&mut self, client: ClientId, project: &LoadedProject) {
        if let Some(limit) = self.new_limit(client, project) {
            self.note_unsupported(client, &limit);
        }
    }

    /// Describes the first unsimulated feature that a procedure has added to its project, if any.
    pub(in crate::sim::terminal) fn new_limit(
        &self,
        client: ClientId,
        project: &LoadedProject,
    ) -> Option<String> {
        let baseline = self.procedure_of(client)?.baseline.as_ref();
        let is_new_limit = |diagnostic: &&Diagnostic| {
            (is_limit(diagnostic.code) || diagnostic.code == DiagnosticCode::DirectiveNotSimulated)
                && baseline.is_none_or(|it| !it.has_diagnostic(diagnostic))
        };
        let Diagnostic { at, args, .. } = project.diagnostics.iter().find(is_new_limit)?;
        let place = format!("{}:{}", at.file, at.line);
        // The directive's arguments may hold a password.
        let name = args.iter().find(|it| it.0 == "line").and_then(|it| it.1.split(' ').next());
        Some(name.map_or(place.clone(), |it| format!("{it} ({place})")))
    }

    /// The chosen containers whose service a procedure has changed, even in a setting that has no effect here. Records
    /// what they are now created from.
    pub(super) fn redefined(
        &mut self,
        client: ClientId,
        call: &Invocation,
        (caller, files): (&Caller, Files),
        project: &LoadedProject,
        chosen: &[ContainerIx],
    ) -> Vec<ContainerIx> {
        self.check_new_diagnostics(client, project);
        let mut redefined = Vec::new();
        let Some(spec) = self.procedure_of(client).and(project.spec.as_ref()) else {
            return redefined;
        };
        let new = ProjectSource::new(caller.clone(), files);
        for &ix in chosen {
            let container = &spec.containers[usize::from(ix.0)];
            if call.has("no-recreate") && self.find_deployed(spec, ix).is_some() {
                continue;
            }
            let Some(procedure) = self.running_procedure(client) else { break };
            let service = &container.service;
            let old =
                procedure.source(&container.name).filter(|old| old.differs(&new, service)).cloned();
            procedure.sources.insert(container.name.clone(), new.clone());
            redefined.extend(old.is_some().then_some(ix));
            if let Some(key) = old.as_ref().and_then(|old| old.unmodelled_key(&new, service)) {
                self.note_unmodelled(Unmodelled::ServiceKey(key));
            }
            let unsupported = match (&container.program, old) {
                (Program::Other { image }, _)
                    if call.names.contains(service)
                        && (call.verb != "run" || Profile::of_image(image).is_none()) =>
                {
                    Some(image.clone())
                }
                // A version that was chosen for the whole project does not follow the tag.
                (Program::Server(server), Some(old)) => new.image(service).filter(|image| {
                    old.image(service).as_ref() != Some(image)
                        && Profile::of_image(image) != Some(server.config.profile())
                }),
                _ => None,
            };
            if let Some(image) = unsupported {
                self.note_unsupported(client, &format!("image: {image}"));
            }
        }
        redefined
    }
}
