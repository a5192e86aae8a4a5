//! Reconstructs the progress of `docker compose up -d` from the event log, for display.
//!
//! Compose creates the networks, then creates each container and starts it once its dependencies allow. A task's
//! elapsed time runs from its first step to its latest. A dependency that others wait for (`service_healthy`,
//! `service_completed_successfully`) is shown as in progress again until the first of them starts. Compose exits when
//! everything has started, or at the first error.
//!
//! The output is formatted by [`slotlab_client_tools::compose::print`]. Pulling images is not simulated.

use crate::sim::entry::{ContainerEvent, Entry, EntryKind, EntrySource};
use slotlab_client_tools::compose::print::{self, RowProgress, UpRow};
use slotlab_common::model::Spec;
use slotlab_common::model::action::Action;
use slotlab_common::model::spec::{Container, ContainerIx, DependencyCondition};
use slotlab_common::primitives::Time;

/// The state of one container's task in Compose's progress table.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Task {
    /// Compose has not reached this container yet.
    Pending,
    /// A step is in progress.
    Working { since: Time, status: &'static str },
    /// The latest step has finished.
    Done { since: Time, until: Time, status: &'static str },
    /// The task failed.
    Failed { since: Time, until: Time, status: String },
}

/// The progress of `docker compose up -d` at one point in time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ComposeUp {
    tasks: Vec<Task>,
    /// Which containers have been started, even if they have exited since.
    started: Vec<bool>,
    start: Time,
    ended_at: Option<Time>,
    error: Option<String>,
}

/// How long creating the networks takes, in microseconds. It is less than the fastest container creation in `sim::up`.
const NETWORKS_US: u64 = 15_000;

impl ComposeUp {
    /// The state at the start of `spec`, before anything has been created.
    pub fn new(spec: &Spec) -> ComposeUp {
        let mut up = ComposeUp {
            tasks: vec![Task::Pending; spec.containers.len()],
            started: spec.containers.iter().map(|container| container.parent.is_some()).collect(),
            start: spec.start,
            ended_at: None,
            error: None,
        };
        up.begin(0, spec.start.plus_micros(NETWORKS_US));
        up
    }
    /// When compose ended, if it has.
    pub fn ended_at(&self) -> Option<Time> {
        self.ended_at
    }
    /// The final error message, if Compose failed.
    pub fn error(&self) -> Option<&str> {
        self.error.as_deref()
    }

    /// Updates the progress from a log entry. Returns false if the entry is irrelevant to Compose.
    pub fn handle_entry(&mut self, spec: &Spec, entry: &Entry) -> bool {
        if self.ended_at.is_some() {
            return false;
        }
        let is_relevant = match (&entry.kind, entry.source) {
            (EntryKind::Container(event), EntrySource::Container(ix)) => {
                self.handle_container_event(spec, ix, *event, entry.at)
            }
            (EntryKind::Action(action), _) => self.handle_action(action, entry.at),
            _ => false,
        };
        if self.started.iter().all(|&started| started) {
            self.ended_at = Some(entry.at);
        }
        is_relevant
    }

    fn handle_container_event(
        &mut self,
        spec: &Spec,
        ix: ContainerIx,
        event: ContainerEvent,
        at: Time,
    ) -> bool {
        let n = usize::from(ix.0);
        if self.tasks.len() <= n {
            return false;
        }
        match event {
            ContainerEvent::Created => {
                self.set_done(n, at, "Created");
                self.begin(n + 1, at);
            }
            ContainerEvent::Starting if !self.started[n] => {
                self.release_dependencies(spec, n, at);
                self.set_working(n, at, "Starting");
            }
            ContainerEvent::Started if !self.started[n] => {
                self.started[n] = true;
                self.set_done(n, at, "Started");
                self.wait_for_dependencies(spec, ix, at);
            }
            ContainerEvent::NoNetworkToJoin
            | ContainerEvent::AddressInUse
            | ContainerEvent::PortAllocated { .. }
                if !self.started[n] =>
            {
                // The row keeps its status, because Compose exits in the middle of the step.
                self.error = start_error(event);
                self.ended_at = Some(at);
            }
            _ if let Some(code) = event.exit_code()
                && code != 0
                && is_awaited(spec, ix, |u| u == DependencyCondition::Completed) =>
            {
                let service = &spec.containers[n].service;
                let why =
                    format!("service \"{service}\" didn't complete successfully: exit {code}");
                self.fail(n, at, why);
            }
            _ => return false,
        }
        true
    }

    /// Handles an action that ends a container while Docker is starting it. Compose then reports it as started.
    fn handle_action(&mut self, action: &Action, at: Time) -> bool {
        let (Action::Kill(ix) | Action::Crash(ix) | Action::Terminate(ix) | Action::Stop(ix)) =
            action
        else {
            return false;
        };
        let n = usize::from(ix.0);
        let Some(Task::Working { status: "Starting", .. }) = self.tasks.get(n) else {
            return false;
        };
        self.started[n] = true;
        self.set_done(n, at, "Started");
        true
    }

    /// The rows of the progress table, in the order in which Compose reached them.
    pub fn rows(&self, spec: &Spec, now: Time) -> Vec<UpRow> {
        let has_networks = NETWORKS_US <= now.micros_since(self.start);
        let network = |name: &str| UpRow {
            resource: format!("Network {name}"),
            status: if has_networks { "Created" } else { "Creating" }.into(),
            progress: if has_networks { RowProgress::Done } else { RowProgress::Working },
            elapsed_ms: now.micros_since(self.start).min(NETWORKS_US) / 1000,
        };
        let networks = spec.networks.iter().map(|item| network(&item.name));
        let containers = spec.containers.iter().zip(&self.tasks);
        let containers = containers.filter(|(item, _)| item.parent.is_none());
        networks.chain(containers.filter_map(|(item, task)| row(item, task, now))).collect()
    }

    /// Marks container `n` as being created. Compose creates containers one at a time.
    fn begin(&mut self, n: usize, at: Time) {
        if let Some(task @ Task::Pending) = self.tasks.get_mut(n) {
            *task = Task::Working { since: at, status: "Creating" };
        }
    }
    fn set_working(&mut self, n: usize, at: Time, status: &'static str) {
        let since = self.since(n).unwrap_or(at);
        self.tasks[n] = Task::Working { since, status };
    }
    fn set_done(&mut self, n: usize, at: Time, status: &'static str) {
        let since = self.since(n).unwrap_or(at);
        self.tasks[n] = Task::Done { since, until: at, status };
    }
    fn fail(&mut self, n: usize, at: Time, why: String) {
        let since = self.since(n).unwrap_or(at);
        self.tasks[n] = Task::Failed { since, until: at, status: why.clone() };
        self.error = Some(why);
        self.ended_at = Some(at);
    }
    fn since(&self, n: usize) -> Option<Time> {
        match self.tasks[n] {
            Task::Pending => None,
            Task::Working { since, .. } | Task::Done { since, .. } | Task::Failed { since, .. } => {
                Some(since)
            }
        }
    }

    /// After `ix` has started, marks as `Waiting` the containers that its dependents need to become healthy or to
    /// complete.
    fn wait_for_dependencies(&mut self, spec: &Spec, ix: ContainerIx, at: Time) {
        let is_dependent = |dependent: &&Container| {
            dependent.depends_on.iter().any(|dependency| dependency.container == ix)
        };
        for dependent in spec.containers.iter().filter(is_dependent) {
            let has_started = |on: ContainerIx| self.started.get(usize::from(on.0)) == Some(&true);
            if !dependent.depends_on.iter().all(|dependency| has_started(dependency.container)) {
                continue;
            }
            for dependency in
                dependent.depends_on.iter().filter(|d| d.condition != DependencyCondition::Started)
            {
                self.set_working(usize::from(dependency.container.0), at, "Waiting");
            }
        }
    }

    /// Marks the dependencies of container `n` as `Healthy` or `Exited`, since `n` is starting.
    fn release_dependencies(&mut self, spec: &Spec, n: usize, at: Time) {
        for dependency in &spec.containers[n].depends_on {
            let on = usize::from(dependency.container.0);
            match (dependency.condition, self.tasks.get(on)) {
                (DependencyCondition::Healthy { .. }, Some(Task::Working { .. })) => {
                    self.set_done(on, at, "Healthy")
                }
                (DependencyCondition::Completed, Some(Task::Working { .. })) => {
                    self.set_done(on, at, "Exited")
                }
                _ => {}
            }
        }
    }
}

/// The Docker daemon's error message if `event` is a failure to start.
pub fn start_error(event: ContainerEvent) -> Option<String> {
    let why = match event {
        ContainerEvent::NoNetworkToJoin => "cannot join network of a non running container".into(),
        ContainerEvent::AddressInUse => "Address already in use".into(),
        ContainerEvent::PortAllocated { port } => format!(
            "driver failed programming external connectivity: \
             Bind for 0.0.0.0:{port} failed: port is already allocated"
        ),
        ContainerEvent::Created
        | ContainerEvent::Starting
        | ContainerEvent::Started
        | ContainerEvent::Ready
        | ContainerEvent::Exited(_)
        | ContainerEvent::PowerLost
        | ContainerEvent::RestartPlanned { .. }
        | ContainerEvent::NewAddressAssigned { .. }
        | ContainerEvent::NetworkLost
        | ContainerEvent::Paused
        | ContainerEvent::Resumed
        | ContainerEvent::Removed
        | ContainerEvent::DiskLost => return None,
    };
    Some(print::daemon_error(&why))
}

/// Whether any container depends on `ix` with a condition that satisfies `predicate`.
fn is_awaited(
    spec: &Spec,
    ix: ContainerIx,
    predicate: impl Fn(DependencyCondition) -> bool,
) -> bool {
    let mut dependencies = spec.containers.iter().flat_map(|container| &container.depends_on);
    dependencies.any(|dependency| dependency.container == ix && predicate(dependency.condition))
}

fn row(container: &Container, task: &Task, now: Time) -> Option<UpRow> {
    let (since, until, status, progress) = match task {
        Task::Pending => return None,
        Task::Working { since, status } => {
            (*since, now, (*status).to_owned(), RowProgress::Working)
        }
        Task::Done { since, until, status } => {
            (*since, *until, (*status).to_owned(), RowProgress::Done)
        }
        Task::Failed { since, until, status } => {
            (*since, *until, status.clone(), RowProgress::Failed)
        }
    };
    let elapsed_ms = until.micros_since(since) / 1000;
    // Omit a task that begins after the time being shown.
    (since <= now).then(|| UpRow {
        resource: format!("Container {}", container.name),
        status,
        progress,
        elapsed_ms,
    })
}
