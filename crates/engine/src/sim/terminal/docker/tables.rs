//! Formats the container tables of `docker ps` and `docker compose ps` as Docker does.
//!
//! A column is as wide as its longest cell plus three spaces, and at least ten characters. The text imitates Docker's
//! output and is not translated.

use super::args::{DockerTool, Invocation};
use super::command::{ContainerTable, columns};
use super::{containers, id};
use crate::sim::terminal::{Failure, Outcome};
use crate::sim::{ContainerState, World};
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Arrange;

impl World {
    pub(super) fn docker_ps(
        &self,
        call: &Invocation,
        scope: &[ContainerIx],
    ) -> Result<Outcome, Failure> {
        let mut table = call.table(self.spec(), scope)?;
        let mut filters = Vec::new();
        for filter in call.values("filter") {
            filters.push(
                filter
                    .split_once('=')
                    .ok_or_else(|| call.unsupported(&format!("--filter {filter}")))?,
            );
        }
        filters.extend(call.values("status").into_iter().map(|status| ("status", status)));
        table.all |= filters.iter().any(|(key, _)| *key == "status");
        for (key, value) in &filters {
            matches_filter(self, ContainerIx(0), key, value)
                .ok_or_else(|| call.unsupported(&format!("--filter {key}={value}")))?;
            // Values of one key are alternatives.
            let alternatives = || filters.iter().filter(|(other, _)| other == key);
            table.containers.retain(|ix| {
                alternatives()
                    .any(|(key, value)| matches_filter(self, *ix, key, value) == Some(true))
            });
        }
        Ok(Outcome::with_output(&rows(self, &table, table.containers.clone())))
    }
}

/// Whether a container passes a filter; None if the filter is not simulated.
fn matches_filter(world: &World, ix: ContainerIx, key: &str, value: &str) -> Option<bool> {
    let cell = |field: &str| cell(world, ix, field);
    Some(match (key, value.split_once('=')) {
        ("name", _) => {
            let (name, part) = (
                cell("Names"),
                value
                    .trim_start_matches(['^', '/'])
                    .trim_end_matches(['$', '*'])
                    .trim_end_matches('.'),
            );
            if part.contains(['*', '[', '|', '(', '\\']) {
                return None;
            }
            name.contains(part)
                && (!value.starts_with('^') || name.starts_with(part))
                && (!value.ends_with('$') || name.ends_with(part))
        }
        ("id", _) => cell("ID").starts_with(value),
        ("status", _) => cell("State") == value,
        ("network", _) => cell("Networks").split(',').any(|name| name == value),
        ("ancestor", _) => cell("Image").split(':').next() == value.split(':').next(),
        ("label", Some(("com.docker.compose.service", name))) => cell("Service") == name,
        ("label", Some(("com.docker.compose.project", name))) => world.project_of(ix) == Some(name),
        _ => return None,
    })
}

/// Formats the table. If it names no containers, lists all of them.
pub fn list(world: &World, list: &ContainerTable) -> String {
    rows(
        world,
        list,
        if list.containers.is_empty() { containers(world.spec()) } else { list.containers.clone() },
    )
}

fn rows(world: &World, list: &ContainerTable, mut listed: Vec<ContainerIx>) -> String {
    listed.retain(|ix| match world.state(*ix) {
        ContainerState::Absent => false,
        ContainerState::Created | ContainerState::Exited(_) => list.all,
        _ => true,
    });
    match list.tool {
        // The newest first.
        DockerTool::Docker => listed.reverse(),
        DockerTool::Compose => listed.arrange_by(|ix| cell(world, *ix, "Name")),
    }
    if list.quiet {
        return listed.iter().map(|ix| id(world.spec(), *ix) + "\n").collect();
    }
    let columns = columns(list.tool);
    let heading = |field: &str| {
        columns
            .iter()
            .find(|(name, _)| *name == field)
            .map_or(field.to_uppercase(), |(_, heading)| (*heading).to_owned())
    };
    let line = |cell: &dyn Fn(&str) -> String| match &list.format {
        Some(template) => template.fill(cell),
        None => columns.map(|(field, _)| cell(field)).join("\t"),
    };
    let lines = listed.iter().map(|&ix| line(&|field| cell(world, ix, field)));
    if list.format.as_ref().is_some_and(|template| !template.table) {
        return lines.map(|line| line + "\n").collect();
    }
    table(&std::iter::once(line(&heading)).chain(lines).collect::<Vec<_>>())
}

/// The value of a template field, such as `Image` or `Status`, for a container.
pub(super) fn cell(world: &World, ix: ContainerIx, field: &str) -> String {
    let spec = world.spec();
    let Some(container) = spec.container(ix) else { return String::new() };
    match (field, &container.program) {
        ("ID", _) => id(spec, ix),
        ("Image", Program::Other { image }) => image.clone(),
        ("Image", _) => world.image_tag(ix).cloned().unwrap_or_else(|| {
            spec.tool_profile(crate::sim::Place::Container(ix)).image().to_owned()
        }),
        ("Command", _) => "\"docker-entrypoint.s…\"".to_owned(),
        ("RunningFor", _) => format!(
            "{} ago",
            format_age(world.runtime(ix).record.created.unwrap_or(spec.start), world.now())
        ),
        ("Status", _) => status(world, ix),
        ("State", _) => state(world, ix).to_owned(),
        ("Ports", _) => ports(world, ix),
        ("Service", _) => container.service.clone(),
        ("Networks", _) => world
            .attachments(ix)
            .iter()
            .map(|(network, _)| network.name.as_str())
            .collect::<Vec<_>>()
            .join(","),
        _ => container.name.clone(),
    }
}

fn state(world: &World, ix: ContainerIx) -> &'static str {
    match world.state(ix) {
        ContainerState::Starting if world.runtime(ix).record.exited.is_some() => "restarting",
        ContainerState::Absent | ContainerState::Created | ContainerState::Starting => "created",
        ContainerState::Paused => "paused",
        ContainerState::Exited(_) => "exited",
        ContainerState::Loading | ContainerState::Running | ContainerState::Asleep(_) => "running",
    }
}

fn status(world: &World, ix: ContainerIx) -> String {
    let (now, runtime) = (world.now(), world.runtime(ix));
    let (ended, last_code) = runtime.record.exited.unwrap_or((now, 0));
    match (state(world, ix), world.state(ix)) {
        (_, ContainerState::Exited(code)) => {
            format!("Exited ({code}) {} ago", format_age(ended, now))
        }
        ("restarting", _) => format!("Restarting ({last_code}) {} ago", format_age(ended, now)),
        ("created", _) => "Created".into(),
        ("paused", _) => format!("Up {} (Paused)", format_age(runtime.started_at, now)),
        _ => format!("Up {}", format_age(runtime.started_at, now)),
    }
}

/// The `PORTS` cell, such as `0.0.0.0:7001-7006->7001-7006/tcp`. Empty for a container that shares another's network.
fn ports(world: &World, ix: ContainerIx) -> String {
    let spec = world.spec();
    let namespace =
        spec.container(ix).and_then(|it| spec.namespaces.get(usize::from(it.namespace.0)));
    let is_down = matches!(world.state(ix), ContainerState::Exited(_) | ContainerState::Created);
    let Some(namespace) = namespace.filter(|namespace| namespace.owner == Some(ix) && !is_down)
    else {
        return String::new();
    };
    let mut published = namespace.published.clone();
    published.arrange_by(|it| (it.container_port, it.host_port));
    // The image exposes port 6379, so it is listed even if it is not published.
    let lists_6379 = !published.iter().any(|it| it.container_port == 6379);
    let mut cells: Vec<String> = lists_6379.then(|| "6379/tcp".to_owned()).into_iter().collect();
    let mut at = 0;
    while let Some(first) = published.get(at) {
        let is_consecutive = |n: &usize| {
            published.get(at + n).is_some_and(|it| {
                let n = *n as u16;
                let both = (first.host_port.checked_add(n), first.container_port.checked_add(n));
                both == (Some(it.host_port), Some(it.container_port))
            })
        };
        let length = if first.host_port == first.container_port {
            (1..).take_while(is_consecutive).count() + 1
        } else {
            1
        };
        let range = |port: u16| match length {
            1 => port.to_string(),
            _ => format!("{port}-{}", usize::from(port) + length - 1),
        };
        let (host, inner) = (range(first.host_port), range(first.container_port));
        cells.push(format!("{}:{host}->{inner}/tcp", first.host_ip));
        at += length;
    }
    cells.join(", ")
}

/// How long ago something was, as Docker rounds it.
fn format_age(from: Time, to: Time) -> String {
    let seconds = to.micros_since(from) / 1_000_000;
    let (minutes, hours) = (seconds / 60, (seconds + 1800) / 3600);
    match (seconds, minutes, hours) {
        (0, ..) => "Less than a second".into(),
        (1, ..) => "1 second".into(),
        (..60, ..) => format!("{seconds} seconds"),
        (_, 1, _) => "About a minute".into(),
        (_, ..60, _) => format!("{minutes} minutes"),
        (.., 1) => "About an hour".into(),
        (.., ..48) => format!("{hours} hours"),
        _ => format!("{} days", hours / 24),
    }
}

/// Aligns lines whose cells are separated by tabs.
pub(super) fn table(lines: &[String]) -> String {
    const NARROWEST: usize = 10;
    const GAP: usize = 3;
    let rows: Vec<Vec<&str>> = lines.iter().map(|line| line.split('\t').collect()).collect();
    let columns = rows.iter().map(Vec::len).max().unwrap_or(0);
    let width = |n: usize| {
        let cells = rows.iter().filter_map(|row| row.get(n));
        (cells.map(|cell| cell.chars().count()).max().unwrap_or(0) + GAP).max(NARROWEST)
    };
    let widths: Vec<usize> = (0..columns).map(width).collect();
    let mut text = String::new();
    for row in &rows {
        for (n, cell) in row.iter().enumerate() {
            let width = if n + 1 == columns {
                0
            } else {
                widths[n].min(slotlab_client_tools::compose::print::MAX_PADDING)
            };
            text += &format!("{cell:width$}");
        }
        text.push('\n');
    }
    text
}
