//! The actions of a run with one change, to be repeated in another run or branch.

use super::change::Change;
use crate::simulation::application::setup::{with_client, with_first_seed};
use crate::simulation::run::Run;
use crate::simulation::run::incident::Incident;
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Slot, Time};
use slotlab_engine::sim::{Action, ClientId, Place};
use std::collections::{BTreeMap, VecDeque};

/// An added application starts this long before the fault, and writes each of its keys once.
const WARM_UP: Millis = Millis(3100);

#[derive(Debug)]
struct Step {
    at: Time,
    action: Action,
    /// The client that it started in the original.
    client: Option<ClientId>,
}

#[derive(Debug)]
pub(crate) struct Script {
    steps: VecDeque<Step>,
    /// The time of the first difference from the original.
    pub(super) differs_from: Time,
    /// Each client's ID in the replay; `None` if it could not be started.
    clients: BTreeMap<ClientId, Option<ClientId>>,
    /// The actions that could not be repeated.
    pub(crate) skipped: Vec<(Time, Action)>,
}

impl Script {
    pub(super) fn new(run: &Run, incident: Incident, change: &Change) -> Script {
        let step = |(index, (at, action)): (usize, &(Time, Action))| Step {
            at: *at,
            action: action.clone(),
            client: run.client_started_by(index),
        };
        let mut script = Script {
            steps: run.timeline().actions().iter().enumerate().map(step).collect(),
            differs_from: run.start(),
            clients: BTreeMap::new(),
            skipped: Vec::new(),
        };
        match change {
            Change::Client(config) => script.set_client(run, incident, config),
            Change::OtherSide => script.switch_side(run, incident),
            Change::NodeTimeout(_) | Change::Server(_) | Change::FullCoverage(_) => {}
        }
        script
    }

    /// The index of the step that starts the incident's application, which is added if need be.
    fn application(&mut self, run: &Run, incident: Incident) -> usize {
        let index = incident.application(run).map(|start| start.index).unwrap_or_else(|| {
            let at = warm_up_start(run, incident);
            let index = self.steps.partition_point(|step| step.at < at);
            let spec = ApplicationSpec::new(ClientConfig::default(), vec![incident.node]);
            self.steps.insert(index, Step { at, action: spec.start(Place::Host), client: None });
            index
        });
        self.differs_from = self.steps[index].at;
        index
    }

    fn set_client(&mut self, run: &Run, incident: Incident, config: &ClientConfig) {
        let first = self.application(run, incident);
        for Step { action, .. } in self.steps.range_mut(first..) {
            if let Action::StartApplication { at, spec } = action {
                *action = with_client(run, (**spec).clone(), config).start(*at);
            }
        }
    }

    fn switch_side(&mut self, run: &Run, incident: Incident) {
        let index = self.application(run, incident);
        let action = &mut self.steps[index].action;
        let Action::StartApplication { spec, .. } = action else { return };
        let spec = (**spec).clone();
        let cut_off_nodes = cut_off(run, incident);
        let outside = run.shown_servers().iter().find(|ix| !cut_off_nodes.contains(ix));
        *action = match outside.filter(|_| is_behind_partition(run, incident)) {
            Some(node) => with_first_seed(spec, *node).start(Place::Host),
            None => with_first_seed(spec, incident.node).start(Place::Container(incident.node)),
        };
    }

    /// Leaves out the actions that a branch shares with the original.
    pub(super) fn drop_shared(&mut self) {
        self.steps.retain(|step| self.differs_from <= step.at);
    }

    pub(super) fn delay(&mut self, micros: u64) {
        self.steps.iter_mut().for_each(|step| step.at = step.at.plus_micros(micros));
    }

    /// The time of the last action that is still to be repeated.
    pub(super) fn end(&self) -> Option<Time> {
        self.steps.back().map(|step| step.at)
    }

    /// Gives up the remaining actions.
    pub(super) fn abandon(&mut self) {
        self.skipped.extend(self.steps.drain(..).map(|step| (step.at, step.action)));
    }

    /// Simulates one piece of the way to `until`.
    pub(super) fn play(&mut self, run: &mut Run, until: Time) {
        let until = piece_end(run).min(until);
        let due = self.steps.partition_point(|step| step.at <= until);
        for step in self.steps.drain(..due).collect::<Vec<_>>() {
            run.seek(step.at);
            let index = run.timeline().actions().len();
            let is_done = self.translate(&step).is_some_and(|it| run.replay_action(&it).is_ok());
            let started = run.client_started_by(index).filter(|_| is_done);
            self.clients.extend(step.client.map(|client| (client, started)));
            self.skipped.extend((!is_done).then_some((step.at, step.action)));
        }
        run.seek(until);
    }

    /// The action with this run's IDs; `None` if what it names does not exist here.
    fn translate(&self, step: &Step) -> Option<Action> {
        let mut action = step.action.clone();
        match &mut action {
            // A packet ID would refer to a different packet once the runs have diverged.
            Action::DropPacket(_) | Action::DelayPacket(..) | Action::DeliverNow(_)
                if self.differs_from <= step.at =>
            {
                return None;
            }
            Action::Type { client, .. }
            | Action::Interrupt(client)
            | Action::CloseClient(client)
            | Action::Bytes { client, .. }
            | Action::BytesAccepted { client, .. } => {
                // A client that a script started keeps its offset from that script's ID.
                if let Some((old, new)) = self.clients.range(..=*client).next_back() {
                    client.0 = (*new)?.0 + (client.0 - old.0);
                }
            }
            _ => {}
        }
        Some(action)
    }
}

/// Where the next piece of work ends. It is shorter in a larger cluster.
pub(super) fn piece_end(run: &Run) -> Time {
    run.world().now() + Millis((3000 / run.shown_servers().len().max(6) as u64).max(1))
}

/// The start time for an added application: shortly before the fault, but not before the cluster first served all
/// slots.
fn warm_up_start(run: &Run, incident: Incident) -> Time {
    let mut samples = run.timeline().availability_of(run.timeline().current_branch()).iter();
    let first_served = samples.find(|(_, sample)| sample.served() == u32::from(Slot::COUNT));
    let earliest = first_served.map(|(at, _)| *at).filter(|at| *at <= incident.at);
    Time(incident.at.0.saturating_sub(WARM_UP.micros())).max(earliest.unwrap_or(run.start()))
}

/// The nodes that failed at the moment of the incident: for a partition, those that it cut off.
fn cut_off(run: &Run, incident: Incident) -> Vec<ContainerIx> {
    let stories = run.stories().all().filter(|story| story.began == incident.at);
    stories.flat_map(|story| story.also_failed.iter().copied().chain([story.node])).collect()
}

/// Whether the incident's application runs beside the nodes that were cut off.
pub(super) fn is_behind_partition(run: &Run, incident: Incident) -> bool {
    let place = incident.application(run).map(|start| start.place);
    matches!(place, Some(Place::Container(ix)) if cut_off(run, incident).contains(&ix))
}
