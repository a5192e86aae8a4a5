//! Executes Docker commands that take time: applies actions to containers in dependency order, and polls until they are
//! complete.

use super::args::DockerTool;
use super::command::{LifecycleCommand, Verb};
use super::container_id;
use super::lifecycle::{LifecyclePlan, LifecycleStep, StepCompletion, plan};
use crate::sim::docker::start_error;
use crate::sim::entry::Log;
use crate::sim::terminal::{Failure, Origin, Outcome, Spawn, error_line, note_parts};
use crate::sim::{ContainerState, World};
use slotlab_client_tools::cli::{Note, OutputPart};
use slotlab_client_tools::compose::print::{self, RowProgress, UpRow};
use slotlab_client_tools::recording::check::{MAX_CONTAINERS, MAX_SERVERS};
use slotlab_client_tools::shell::SyscallResult;
use slotlab_common::model::Spec;
use slotlab_common::model::action::{Action, Place};
use slotlab_common::model::spec::{ContainerIx, DependencyCondition, Program};
use slotlab_common::primitives::{Millis, Time};
use std::sync::Arc;

/// How long a command waits for a container's dependencies.
const TIMEOUT: Millis = Millis(300_000);
/// The maximum time for which an attached `compose up` collects logs.
const ATTACH_TIME: Millis = Millis(30_000);
/// The width of Compose's table.
const COLUMNS: usize = 60;

/// A command that waits for containers.
#[derive(Clone, Debug)]
pub(in crate::sim::terminal) struct DockerTask {
    plan: LifecyclePlan,
    steps: Vec<Step>,
    began: Time,
    /// Notes that are printed before the command's own output.
    notes: Vec<Note>,
    on_done: Completion,
}

#[derive(Clone, Debug)]
struct Step {
    step: LifecycleStep,
    /// The action to apply. `None` once it has been applied.
    action: Option<Action>,
    /// The container's start count when the action was applied.
    incarnation: u32,
    done_at: Option<Time>,
}

/// What the command does once all its steps are complete.
#[derive(Clone, Debug)]
pub(super) enum Completion {
    /// Prints what was done.
    Report,
    /// Prints the id of the last container.
    Id,
    /// Prints the id of a container that is created and not started.
    Created,
    /// Prints the logs in this tool's format, once the containers that set up the cluster have ended.
    Logs(DockerTool),
    /// Prints only the notes.
    Nothing,
    /// Replaces the stopped containers.
    Deploy(Box<Deployment>),
    /// Runs a program in the last container.
    Run(Box<Spawn>),
}

/// Containers that are to be created or replaced, and started.
#[derive(Clone, Debug)]
pub(super) struct Deployment {
    pub(super) spec: Arc<Spec>,
    /// Indices in `spec`.
    pub(super) chosen: Vec<ContainerIx>,
    /// The chosen containers that already exist and are recreated.
    pub(super) replaced: Vec<ContainerIx>,
    pub(super) origin: Arc<Origin>,
    /// The container whose network is shared, from `--network container:NAME`.
    pub(super) joins: Option<ContainerIx>,
    pub(super) notes: Vec<Note>,
    pub(super) on_done: Completion,
}

impl World {
    pub(super) fn start_lifecycle_command(
        &mut self,
        command: &LifecycleCommand,
        log: &mut dyn Log,
    ) -> Outcome {
        let task = self.task(command, Vec::new(), Completion::Report);
        self.poll_task(task, log)
    }

    fn task(
        &self,
        command: &LifecycleCommand,
        notes: Vec<Note>,
        on_done: Completion,
    ) -> DockerTask {
        let (plan, actions) = plan(self, command);
        let step = |step: &LifecycleStep| {
            let action = actions.iter().find(|action| action.container() == Some(step.ix)).cloned();
            Step { step: *step, action, incarnation: 0, done_at: None }
        };
        DockerTask {
            steps: plan.steps.iter().map(step).collect(),
            plan,
            began: self.now,
            notes,
            on_done,
        }
    }

    /// Stops the containers that are to be replaced, then starts all chosen ones.
    pub(super) fn deploy(&mut self, deployment: Deployment, log: &mut dyn Log) -> Outcome {
        let new_containers = deployment
            .chosen
            .iter()
            .filter(|ix| self.find_deployed(&deployment.spec, **ix).is_none());
        let added = new_containers.count()
            + deployment.spec.containers.iter().filter(|it| it.parent.is_some()).count();
        if MAX_CONTAINERS < self.containers.len() + added
            || MAX_SERVERS < self.spec.servers().count() + added
        {
            let note = Note::new("shell-note-containers", &[("limit", &MAX_SERVERS.to_string())]);
            return Failure::Notes(vec![note]).into();
        }
        let targets = deployment
            .replaced
            .iter()
            .filter_map(|ix| self.find_deployed(&deployment.spec, *ix))
            .collect();
        let command = LifecycleCommand {
            verb: Verb::Stop,
            tool: DockerTool::Compose,
            targets,
            is_whole_project: false,
            unknown: Vec::new(),
        };
        let task = self.task(&command, Vec::new(), Completion::Deploy(Box::new(deployment)));
        self.poll_task(task, log)
    }

    fn start_deployment(&mut self, deployment: Deployment, log: &mut dyn Log) -> Outcome {
        let Deployment { spec, chosen, replaced, origin, joins, notes, on_done } = deployment;
        for old in
            replaced.iter().filter_map(|ix| self.find_deployed(&spec, *ix)).collect::<Vec<_>>()
        {
            // Compose gives the new container the volumes of the old one, so its data stays.
            self.runtime_mut(old).reset();
            self.forget_shell(Place::Container(old));
        }
        let is_new = |network: &&slotlab_common::model::spec::Network| {
            self.find_network(&network.name).is_none() && self.is_project_network(network)
        };
        let new_networks = spec
            .networks
            .iter()
            .filter(is_new)
            .map(|item| format!("Network {}", item.name))
            .collect();
        let before = self.procedure().map(|_| self.servers_before_deployment());
        let targets = self.install(&spec, &chosen);
        for &ix in &targets {
            Arc::make_mut(&mut self.terminal).origins.insert(ix, origin.clone());
            let joined_namespace =
                joins.map(|owner| self.spec.containers[usize::from(owner.0)].namespace);
            for program in self.inner_programs(ix).into_iter().chain([ix]) {
                let item = &mut Arc::make_mut(&mut self.spec).containers[usize::from(program.0)];
                item.namespace = joined_namespace.unwrap_or(item.namespace);
            }
        }
        if let Some(before) = before {
            self.check_deployment(&before, &targets);
        }
        if let (Completion::Created, &[ix]) = (&on_done, &targets[..]) {
            self.create(ix, log);
            self.runtime_mut(ix).stopped = true;
            let stdout = container_id(&self.spec, ix) + "\n";
            return Outcome::Ended(SyscallResult::Ended {
                code: 0,
                stdout,
                stderr: note_parts(notes),
            });
        }
        let command = LifecycleCommand {
            verb: Verb::Up,
            tool: DockerTool::Compose,
            targets,
            is_whole_project: false,
            unknown: Vec::new(),
        };
        let mut task = self.task(&command, notes, on_done);
        task.plan.created_networks = new_networks;
        self.poll_task(task, log)
    }

    /// Applies the steps that are ready. Returns the result if the task is finished, otherwise the task.
    pub(in crate::sim::terminal) fn poll_task(
        &mut self,
        mut task: DockerTask,
        log: &mut dyn Log,
    ) -> Outcome {
        for nth in 0..task.steps.len() {
            let ix = task.steps[nth].step.ix;
            let awaits_deps = task.steps[nth].step.completion == StepCompletion::Started
                && task.plan.tool == DockerTool::Compose;
            if task.steps[nth].action.is_some()
                && (!awaits_deps || self.dependencies_are_met(ix, &task.steps))
            {
                let step = &mut task.steps[nth];
                step.incarnation = self.runtime(ix).incarnation;
                if step
                    .action
                    .take()
                    .is_some_and(|action| self.apply_for_script(&action, log).is_err())
                {
                    // The action was refused, because something else has changed the container meanwhile.
                    step.done_at = Some(self.now);
                }
            }
            let step = &mut task.steps[nth];
            if step.action.is_none() && step.done_at.is_none() && self.is_done(step) {
                step.done_at = Some(self.now);
            }
        }
        let error = task.steps.iter().find_map(|step| self.step_error(step, task.began));
        let is_attached =
            matches!(task.on_done, Completion::Logs(_)) && self.now < task.began + ATTACH_TIME;
        let is_awaited = |Step { step, done_at, .. }: &Step| {
            let program = &self.spec.containers[usize::from(step.ix.0)].program;
            let is_job = matches!(program, Program::Cli { .. } | Program::Shell(_));
            done_at.is_none() || is_attached && is_job && self.is_up(step.ix)
        };
        if error.is_none() && task.steps.iter().any(is_awaited) {
            return Outcome::Task(task);
        }
        self.finish_task(task, error, log)
    }

    fn finish_task(
        &mut self,
        mut task: DockerTask,
        error: Option<Vec<OutputPart>>,
        log: &mut dyn Log,
    ) -> Outcome {
        let last = task.steps.last().map(|step| step.step.ix);
        let (mut stdout, mut stderr) = (String::new(), note_parts(std::mem::take(&mut task.notes)));
        let mut logged = None;
        match (std::mem::replace(&mut task.on_done, Completion::Nothing), last, &error) {
            (Completion::Deploy(deployment), _, None) => {
                return self.start_deployment(*deployment, log);
            }
            (Completion::Run(spawn), Some(ix), None) => {
                return Outcome::Spawn(Spawn { at: Place::Container(ix), ..*spawn });
            }
            (Completion::Id, Some(ix), _) => stdout = container_id(&self.spec, ix) + "\n",
            (Completion::Logs(tool), _, _) => {
                if tool == DockerTool::Compose {
                    stdout = self.progress_table(&task);
                    stderr.push(OutputPart::Note(Note::new("shell-note-attached", &[])));
                }
                let containers: Vec<ContainerIx> = task.steps.iter().map(|it| it.step.ix).collect();
                logged = self.logged_errors(&containers).min();
                stdout += &self.merged_logs(&containers, tool == DockerTool::Compose, |lines| {
                    lines.retain(|(at, _)| task.began <= *at)
                });
            }
            (Completion::Report, _, _) if task.plan.tool == DockerTool::Compose => {
                stderr.push(OutputPart::Text(self.progress_table(&task)));
            }
            (Completion::Report, _, _) => {
                let done = task.steps.iter().filter(|step| step.done_at.is_some());
                stdout = done
                    .map(|step| {
                        self.spec.containers[usize::from(step.step.ix.0)].name.clone() + "\n"
                    })
                    .collect();
            }
            _ => {}
        }
        let failed = error.is_some() || task.plan.errors.starts_with("Error");
        stderr.push(OutputPart::Text(task.plan.errors));
        stderr.extend(error.unwrap_or_default());
        Outcome::Ended(SyscallResult::Ended { code: failed.into(), stdout, stderr })
            .reporting(logged)
    }

    /// Whether Compose would start a container now.
    fn dependencies_are_met(&mut self, ix: ContainerIx, steps: &[Step]) -> bool {
        let dependencies = self.spec.containers[usize::from(ix.0)].depends_on.clone();
        dependencies.iter().all(|dependency| {
            let on = dependency.container;
            let Some(step) = steps.iter().find(|step| step.step.ix == on) else { return true };
            if step.done_at.is_some()
                && matches!(dependency.condition, DependencyCondition::Healthy { .. })
            {
                // A health check passes once the server serves. Other programs have none that is simulated.
                let has_server = self
                    .inner_programs(on)
                    .into_iter()
                    .chain([on])
                    .any(|program| self.server(program).is_some());
                self.runtime_mut(on).healthy = self.is_serving(on) || !has_server;
            }
            step.done_at.is_some() && self.is_met(*dependency)
        })
    }

    fn is_done(&self, step: &Step) -> bool {
        let (runtime, state) = (self.runtime(step.step.ix), self.state(step.step.ix));
        match step.step.completion {
            StepCompletion::Now => true,
            StepCompletion::Ended => !self.is_up(step.step.ix),
            StepCompletion::Removed => state == ContainerState::Absent,
            // Wait until a server listens, which takes less time than the real Docker needs to reply.
            StepCompletion::Started => {
                let has_started =
                    !matches!(state, ContainerState::Starting | ContainerState::Loading);
                let has_restarted = step.incarnation + 1 < runtime.incarnation;
                step.incarnation < runtime.incarnation
                    && runtime.record.start_failure.is_none()
                    && (has_started || has_restarted)
            }
        }
    }

    /// The error, if a step can never complete.
    fn step_error(&self, step: &Step, began: Time) -> Option<Vec<OutputPart>> {
        let (ix, runtime) = (step.step.ix, self.runtime(step.step.ix));
        if step.done_at.is_some() {
            return None;
        }
        if step.action.is_none()
            && step.incarnation < runtime.incarnation
            && runtime.record.start_failure.is_some()
        {
            let event = runtime.record.start_failure?;
            let is_port = matches!(event, crate::sim::ContainerEvent::PortAllocated { .. });
            let mut error = vec![error_line(&start_error(event)?)];
            error.extend(is_port.then(|| OutputPart::Note(Note::new("shell-note-port", &[]))));
            return Some(error);
        }
        let container = &self.spec.containers[usize::from(ix.0)];
        let failed =
            container.depends_on.iter().filter(|_| step.action.is_some()).find_map(|dependency| {
                let other = &self.spec.containers[usize::from(dependency.container.0)];
                let (_, code) = self
                    .runtime(dependency.container)
                    .record
                    .exited
                    .filter(|(at, _)| began < *at && !self.is_up(dependency.container))?;
                match dependency.condition {
                    DependencyCondition::Completed if code != 0 => Some(format!(
                        "service \"{}\" didn't complete successfully: exit {code}",
                        other.service
                    )),
                    DependencyCondition::Healthy { .. } => Some(format!(
                        "dependency failed to start: container {} exited ({code})",
                        other.name
                    )),
                    DependencyCondition::Started | DependencyCondition::Completed => None,
                }
            });
        let waiting =
            || OutputPart::Note(Note::new("shell-note-waiting", &[("name", &container.name)]));
        let error = failed
            .as_deref()
            .map(error_line)
            .or_else(|| (began + TIMEOUT < self.now).then(waiting));
        error.map(|part| vec![part])
    }

    fn progress_table(&self, task: &DockerTask) -> String {
        let done = |resource: &String, status: &str| UpRow {
            resource: resource.clone(),
            status: status.into(),
            progress: RowProgress::Done,
            elapsed_ms: 100,
        };
        let container = |Step { step, done_at, .. }: &Step| UpRow {
            resource: format!("Container {}", self.spec.containers[usize::from(step.ix.0)].name),
            status: if done_at.is_some() { step.done_status } else { step.active_status }.into(),
            progress: if done_at.is_some() { RowProgress::Done } else { RowProgress::Working },
            elapsed_ms: done_at.unwrap_or(self.now).micros_since(task.began) / 1000,
        };
        let mut rows: Vec<UpRow> =
            task.plan.created_networks.iter().map(|resource| done(resource, "Created")).collect();
        rows.extend(task.steps.iter().map(container));
        rows.extend(task.plan.removed.iter().map(|resource| done(resource, "Removed")));
        if rows.is_empty() {
            String::new()
        } else {
            print::progress(task.plan.title, &rows, COLUMNS).join("\n") + "\n"
        }
    }

    /// Ends the container of `run` after its program has exited, and removes it if `removes` is set.
    pub(in crate::sim::terminal) fn end_one_off(
        &mut self,
        node: ContainerIx,
        code: i32,
        removes: bool,
        log: &mut dyn Log,
    ) {
        self.process_ended(self.pid(node), code, None, log);
        if removes {
            // It may have been removed already.
            _ = self.apply_for_script(&Action::Remove { node, volumes: false }, log);
        }
    }
}
