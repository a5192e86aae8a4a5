//! Finds out why a server of a project does not run or its cluster is not created, where only the simulation shows that and not the project's files.

use crate::redact::Secrets;
use slotlab_client_tools::compose::{Diagnostic, DiagnosticCode, FilePlace};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{Container, ContainerIx, Program};
use slotlab_common::primitives::{Seed, Time};
use slotlab_engine::node::log::Level;
use slotlab_engine::sim::{ContainerState, Entry, EntryKind, EntrySource, World};

/// How many of a container's last messages are quoted. Redis often logs the cause, and then that it aborts.
const QUOTED_MESSAGES: usize = 2;

/// The servers that should have started with the project, and do not run.
pub fn missing_servers(world: &World) -> Vec<ContainerIx> {
    let spec = world.spec();
    let is_wanted = |ix: ContainerIx| {
        spec.container(parent_container(spec, ix)).is_some_and(|it| !it.starts_stopped)
    };
    spec.servers()
        .map(|(ix, _)| ix)
        .filter(|ix| is_wanted(*ix) && world.node(*ix).is_none())
        .collect()
}

/// Why `server` does not run at `until`. It repeats [`start_cluster`](crate::analysis::start_cluster) with a log.
pub fn start_error(spec: &Spec, server: ContainerIx, until: Time) -> Diagnostic {
    let (mut world, mut log) = (World::new(spec, Seed(1)), Vec::<Entry>::new());
    world.run_until(until, &mut log);
    let exits = || {
        log.iter().enumerate().filter_map(|(index, entry)| {
            match (entry.source, entry.exit_code()) {
                (EntrySource::Container(ix), Some(code)) => Some((index, ix, code)),
                _ => None,
            }
        })
    };
    let is_awaited =
        |ix| spec.containers.iter().flat_map(|it| &it.depends_on).any(|it| it.container == ix);
    let exit = exits()
        .find(|&(_, ix, _)| ix == server || ix == parent_container(spec, server))
        .or_else(|| exits().find(|&(_, ix, code)| code != 0 && is_awaited(ix)));
    let service =
        |ix| spec.container(parent_container(spec, ix)).map_or("", |it| it.service.as_str());
    let Some((index, ix, code)) = exit else {
        let args = vec![("service", service(server).to_owned())];
        return Diagnostic {
            at: FilePlace::default(),
            code: DiagnosticCode::ServerNotStarted,
            args,
        };
    };
    let container_entries =
        log[..index].iter().filter(|entry| entry.source == EntrySource::Container(ix));
    let mut messages: Vec<String> = container_entries.filter_map(warning).collect();
    if messages.is_empty() {
        let output = world.container_output(ix).into_iter();
        messages.extend(output.filter(|it| it.0 <= log[index].at).map(|it| it.1));
    }
    let last_messages = messages[messages.len().saturating_sub(QUOTED_MESSAGES)..].join(" ");
    let last_messages = Secrets::of(spec, Vec::new()).mask(&last_messages);
    Diagnostic::container_exits(FilePlace::default(), service(ix), code, &last_messages)
}

/// Why a project that has a `redis-cli` or a script for that has no cluster at `until`: the container has failed, or
/// still waits.
pub fn creation_error(spec: &Spec, until: Time) -> Option<Diagnostic> {
    let mut world = World::new(spec, Seed(1));
    world.run_until(until, &mut ());
    let error = |(ix, container): (ContainerIx, &Container)| {
        let output: Vec<String> = world.container_output(ix).into_iter().map(|it| it.1).collect();
        let last_line = output.iter().rfind(|it| it.contains(char::is_alphabetic))?;
        let (last_line, service) =
            (Secrets::of(spec, Vec::new()).mask(last_line), container.service.clone());
        let (code, status) = match world.state(ix) {
            ContainerState::Exited(0) => return None,
            ContainerState::Exited(status) => (DiagnosticCode::JobFails, status.to_string()),
            _ => (DiagnosticCode::JobWaits, String::new()),
        };
        let args =
            vec![("service", service), ("code", status), ("text", last_line.trim().to_owned())];
        Some(Diagnostic { at: FilePlace::default(), code, args })
    };
    let is_job = |it: &(ContainerIx, &Container)| {
        matches!(it.1.program, Program::Cli { .. } | Program::Shell(_))
            && spec.containers.iter().all(|other| other.parent != Some(it.0))
    };
    world.container_ixs().zip(&spec.containers).filter(is_job).find_map(error)
}

/// The container in which a program runs.
fn parent_container(spec: &Spec, ix: ContainerIx) -> ContainerIx {
    spec.container(ix).and_then(|it| it.parent).unwrap_or(ix)
}

fn warning(entry: &Entry) -> Option<String> {
    match &entry.kind {
        EntryKind::Logged(line) if line.level == Level::Warning => Some(line.text.clone()),
        _ => None,
    }
}
