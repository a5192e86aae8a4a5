//! `docker ps` and `docker compose ps`: containers as a table, in Docker's own words.
//!
//! Columns are as wide as their longest cell and three spaces, and never less than ten. Texts are
//! interface, and not translated. Absent: images' real names; every server is a Redis 7.0.15 here.

pub use super::container_id::id;

use super::command::{ContainerTable, DockerTool};
use crate::app::run::Run;
use crate::app::run::log_index::until;
use crate::shapes::spec::{ContainerIx, Program};
use crate::sim::{ContainerState, Life, What};
use crate::words::Time;
use crate::words::order::Arrange;

/// The table.
pub fn list(run: &Run, list: &ContainerTable) -> String {
    let world = run.world();
    // Docker does not know of programs beside the first one.
    let is_own =
        |ix: &ContainerIx| world.spec().container(*ix).is_some_and(|own| own.inside.is_none());
    let chosen = |ix: &ContainerIx| is_own(ix) && (list.of.is_empty() || list.of.contains(ix));
    let shown = |ix: &ContainerIx| match world.state(*ix) {
        ContainerState::Absent => false,
        ContainerState::Created | ContainerState::Exited(_) => list.all,
        _ => true,
    };
    let mut all: Vec<ContainerIx> = world.container_ixs().filter(chosen).filter(shown).collect();
    match list.by {
        // The newest first.
        DockerTool::Docker => all.reverse(),
        DockerTool::Compose => all.arrange_by(|ix| run.container_name(*ix)),
    }
    if list.quiet {
        return all.iter().map(|ix| id(world.spec(), *ix) + "\n").collect();
    }
    let columns = columns(list.by);
    let head = columns.iter().map(|(_, head)| (*head).to_owned()).collect();
    let rows = all.into_iter().map(|ix| row(run, ix, list.by));
    let rows: Vec<Vec<String>> = std::iter::once(head).chain(rows).collect();
    let Some(template) = &list.format else { return table(&rows) };
    let filled = rows.iter().map(|row| {
        let cells = || columns.iter().zip(row);
        template.fill(|field| {
            cells()
                .find(|((own, _), _)| *own == field)
                .map(|(_, cell)| cell.clone())
                .unwrap_or_default()
        })
    });
    if template.table {
        let cells = |row: String| row.split('\t').map(str::to_owned).collect();
        table(&filled.map(cells).collect::<Vec<_>>())
    } else {
        filled.skip(1).map(|row| row + "\n").collect()
    }
}

/// The columns of a table: how a template calls them, and what stands above them.
pub(super) fn columns(by: DockerTool) -> [(&'static str, &'static str); 7] {
    let [image, command] = [("Image", "IMAGE"), ("Command", "COMMAND")];
    let [created, status] = [("RunningFor", "CREATED"), ("Status", "STATUS")];
    let ports = ("Ports", "PORTS");
    match by {
        DockerTool::Docker => {
            [("ID", "CONTAINER ID"), image, command, created, status, ports, ("Names", "NAMES")]
        }
        DockerTool::Compose => {
            [("Name", "NAME"), image, command, ("Service", "SERVICE"), created, status, ports]
        }
    }
}

fn row(run: &Run, ix: ContainerIx, by: DockerTool) -> Vec<String> {
    let spec = run.world().spec();
    let Some(own) = spec.container(ix) else { return Vec::new() };
    let image = match &own.program {
        Program::Other { image } => image.clone(),
        Program::Server(_) | Program::Cli { .. } | Program::Shell(_) => "redis:7.0.15".to_owned(),
    };
    let command = "\"docker-entrypoint.s…\"".to_owned();
    let created = since(run, ix, |life| matches!(life, Life::Created)).unwrap_or(run.start());
    let created = format!("{} ago", span(created, run.world().now()));
    let (status, ports) = (status(run, ix), ports(run, ix));
    match by {
        DockerTool::Docker => {
            vec![id(spec, ix), image, command, created, status, ports, own.name.clone()]
        }
        DockerTool::Compose => {
            vec![own.name.clone(), image, command, own.service.clone(), created, status, ports]
        }
    }
}

/// When the last such thing happened to a container.
fn since(run: &Run, ix: ContainerIx, what: impl Fn(Life) -> bool) -> Option<Time> {
    let log = run.log();
    let places = until(run.index().of(ix), log.len()).iter().rev();
    let mut lives = places.filter_map(|&place| match log[place].what {
        What::Life(life) => Some((log[place].at, life)),
        _ => None,
    });
    lives.find(|(_, life)| what(*life)).map(|(at, _)| at)
}

fn status(run: &Run, ix: ContainerIx) -> String {
    let now = run.world().now();
    let started = || since(run, ix, |life| matches!(life, Life::Started)).unwrap_or(now);
    let ended = || since(run, ix, |life| matches!(life, Life::Exited(_))).unwrap_or(now);
    match run.world().state(ix) {
        ContainerState::Absent | ContainerState::Created => "Created".into(),
        ContainerState::Starting => format!("Restarting (137) {} ago", span(ended(), now)),
        ContainerState::Paused => format!("Up {} (Paused)", span(started(), now)),
        ContainerState::Exited(code) => format!("Exited ({code}) {} ago", span(ended(), now)),
        ContainerState::Loading | ContainerState::Running | ContainerState::Asleep(_) => {
            format!("Up {}", span(started(), now))
        }
    }
}

/// `0.0.0.0:7001-7006->7001-7006/tcp`; whoever shares another's network has none of its own.
fn ports(run: &Run, ix: ContainerIx) -> String {
    let spec = run.world().spec();
    let home = spec.container(ix).and_then(|own| spec.namespaces.get(usize::from(own.namespace.0)));
    let down = matches!(run.world().state(ix), ContainerState::Exited(_) | ContainerState::Created);
    let Some(home) = home.filter(|home| home.owner == Some(ix) && !down) else {
        return String::new();
    };
    let mut published = home.published.clone();
    published.arrange_by(|own| (own.container_port, own.host_port));
    // The image says that it listens there.
    let open = !published.iter().any(|own| own.container_port == 6379);
    let mut cells: Vec<String> = open.then(|| "6379/tcp".to_owned()).into_iter().collect();
    let mut at = 0;
    while let Some(first) = published.get(at) {
        let same = |n: &usize| {
            published.get(at + n).is_some_and(|own| {
                let n = *n as u16;
                let both = (first.host_port.checked_add(n), first.container_port.checked_add(n));
                both == (Some(own.host_port), Some(own.container_port))
            })
        };
        let length = if first.host_port == first.container_port {
            (1..).take_while(same).count() + 1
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
fn span(from: Time, to: Time) -> String {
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

fn table(rows: &[Vec<String>]) -> String {
    const NARROWEST: usize = 10;
    const GAP: usize = 3;
    let columns = rows.first().map_or(0, Vec::len);
    let width = |n: usize| {
        let cells = rows.iter().filter_map(|row| row.get(n));
        (cells.map(|cell| cell.chars().count()).max().unwrap_or(0) + GAP).max(NARROWEST)
    };
    let widths: Vec<usize> = (0..columns).map(width).collect();
    let mut text = String::new();
    for row in rows {
        for (n, cell) in row.iter().enumerate() {
            let width =
                if n + 1 == columns { 0 } else { widths[n].min(crate::compose::print::WIDEST) };
            text += &format!("{cell:width$}");
        }
        text.push('\n');
    }
    text
}
