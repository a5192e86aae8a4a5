//! The names of a project's containers, and of the additional programs in them.

use super::PlannedContainer;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::model::ComposeService;
use crate::compose::model::fields::LocatedText;
use std::collections::BTreeMap;

pub(super) fn container_name(
    service: &ComposeService,
    number: u16,
    prefix: &str,
    diagnostics: &mut Diagnostics,
) -> String {
    match &service.container_name {
        Some(name) if service.replicas == 1 => name.value.clone(),
        Some(LocatedText { value, at }) => {
            diagnostics.add(at, DiagnosticCode::ContainerNameScaled, [("name", value.clone())]);
            format!("{prefix}-{}-{}", service.name, number + 1)
        }
        None => format!("{prefix}-{}-{}", service.name, number + 1),
    }
}

pub(super) fn check_unique_names(planned: &[PlannedContainer], diagnostics: &mut Diagnostics) {
    let mut by_name: BTreeMap<&str, &ComposeService> = BTreeMap::new();
    for PlannedContainer { name, service, .. } in planned {
        if let Some(other) = by_name.insert(name, service) {
            let at = service.container_name.as_ref().map_or(&service.at, |text| &text.at);
            let line = other.at.line.to_string();
            diagnostics.add(
                at,
                DiagnosticCode::ContainerNameTwice,
                [("name", name.clone()), ("first", line)],
            );
        }
    }
}

/// Names each additional program `container:port`, or `container:sh` for a shell.
pub(super) fn name_programs(planned: &mut [PlannedContainer]) {
    for it in planned.iter_mut().filter(|it| it.parent_container.is_some()) {
        let port = it.server().map(|server| server.config.port.to_string());
        it.name = format!("{}:{}", it.name, port.as_deref().unwrap_or("sh"));
    }
}
