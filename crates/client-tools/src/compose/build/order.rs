//! Computes the start order of services from `depends_on` and `network_mode: service:`, and reports cycles.

use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::model::{ComposeService, Project};
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeMap;

/// The dependencies of each service, as indices in file order. They contain no cycles.
pub(super) struct StartOrder {
    pub(super) dependencies: Vec<Vec<usize>>,
    /// All services, each after its dependencies and otherwise in file order.
    pub(super) sequence: Vec<usize>,
}

/// Maps service names to their indices.
pub(super) fn index(services: &[&ComposeService]) -> BTreeMap<String, usize> {
    services.iter().enumerate().map(|(ix, service)| (service.name.clone(), ix)).gather()
}

/// Computes the start order. A dependency that closes a cycle is reported and dropped.
pub(super) fn order(
    project: &Project,
    services: &[&ComposeService],
    diagnostics: &mut Diagnostics,
) -> StartOrder {
    let index = index(services);
    let mut dependencies: Vec<Vec<usize>> = Vec::new();
    for service in services {
        let mut prerequisites = Vec::new();
        for dependency in &service.depends_on {
            match index.get(&dependency.service.value) {
                Some(&ix) => prerequisites.push(ix),
                None if !dependency.is_required
                    && is_service(project, &dependency.service.value) => {}
                None => {
                    let name = [("name", dependency.service.value.clone())];
                    diagnostics.add(&dependency.service.at, DiagnosticCode::ServiceMissing, name);
                }
            }
        }
        let shared = shares_network_of(service).and_then(|name| index.get(name)).copied();
        prerequisites.extend(shared.filter(|ix| !prerequisites.contains(ix)));
        dependencies.push(prerequisites);
    }
    let sequence = sequence(services, &mut dependencies, diagnostics);
    StartOrder { dependencies, sequence }
}

/// Whether the file has that service, active or not.
pub(super) fn is_service(project: &Project, name: &str) -> bool {
    project.services.iter().any(|service| service.name == name)
}

/// The service whose network namespace it uses.
pub(super) fn shares_network_of(service: &ComposeService) -> Option<&str> {
    service.network_mode.as_ref()?.value.strip_prefix("service:")
}

/// The state of a service during the depth-first search.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Mark {
    New,
    /// On the path that is being walked.
    Open,
    Done,
}

/// Sorts topologically, without recursion because a file may chain a thousand services.
fn sequence(
    services: &[&ComposeService],
    dependencies: &mut [Vec<usize>],
    diagnostics: &mut Diagnostics,
) -> Vec<usize> {
    let mut marks = vec![Mark::New; dependencies.len()];
    let mut sorted = Vec::new();
    for root in 0..dependencies.len() {
        let mut path = vec![(root, 0)];
        while let Some((service, next)) = path.pop() {
            if next == 0 && marks[service] != Mark::New {
                continue;
            }
            marks[service] = Mark::Open;
            match dependencies[service].get(next).copied() {
                None => {
                    marks[service] = Mark::Done;
                    sorted.push(service);
                }
                Some(dependency) if marks[dependency] == Mark::Open => {
                    let name = [("service", services[service].name.clone())];
                    diagnostics.add(&services[service].at, DiagnosticCode::DependencyCycle, name);
                    dependencies[service].remove(next);
                    resume(&mut path, &mut marks, service, next);
                }
                Some(dependency) => {
                    resume(&mut path, &mut marks, service, next + 1);
                    path.push((dependency, 0));
                }
            }
        }
    }
    sorted
}

/// Pushes `service` back on the stack, to continue at its dependency number `next`.
fn resume(path: &mut Vec<(usize, usize)>, marks: &mut [Mark], service: usize, next: usize) {
    if next == 0 {
        marks[service] = Mark::New;
    }
    path.push((service, next));
}
