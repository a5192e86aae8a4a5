//! Measures what one node failure has cost the cluster and the application, up to the cursor.

use super::Run;
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::history::{ClientKind, Operation, Outcome};
use slotlab_engine::sim::{Action, ClientId, Place};
use slotlab_engine::story::{Fault, Story};
use slotlab_ui_protocol::view::writes::WriteFlag;

/// How long to wait for a recovery after a fault.
pub(crate) const RECOVERY_LIMIT: Millis = Millis::from_s(120);
/// A call counts as waiting after this time.
pub(crate) const LONG_WAIT: Millis = Millis::from_s(1);
/// A recovery counts once it has lasted for a round of the application's writes.
pub(crate) const STABLE_TIME: Millis = Millis::from_s(4);
/// In a replay, a shutdown or a command may take effect this much earlier.
const TOLERANCE: Millis = Millis(250);

/// A failure, named so that it can be found in a replay.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Incident {
    pub(crate) node: ContainerIx,
    pub(crate) fault: Fault,
    pub(crate) at: Time,
}

/// An action that starts an application.
#[derive(Debug)]
pub(crate) struct ApplicationStart {
    /// Its index in the branch.
    pub(crate) index: usize,
    pub(crate) spec: ApplicationSpec,
    pub(crate) config: ClientConfig,
    pub(crate) place: Place,
    pub(crate) client: Option<ClientId>,
}

/// The length of an outage, in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Downtime {
    Ended(u64),
    Ongoing(u64),
    /// The application has not made a call yet, was stopped, has no cluster support, or is no longer in the history.
    Unknown,
}

/// The effect of an incident on the application.
#[derive(Clone, Debug)]
pub(crate) struct ApplicationImpact {
    pub(crate) downtime: Downtime,
    pub(crate) outages: Vec<(Time, Option<Time>)>,
    /// When calls failed.
    pub(crate) errors: Vec<Time>,
    /// The flags that occur, with their counts.
    pub(crate) flags: Vec<(WriteFlag, usize)>,
    /// The node that the current call has long been waiting for.
    pub(crate) waits_for: Option<ContainerIx>,
}

impl Incident {
    pub(crate) fn of(run: &Run, story: &Story) -> Incident {
        // A `Fault::Unresponsive` story begins at the first suspicion, whose time depends on the node timeout. Use the time
        // of the network change that caused it.
        let actions =
            run.timeline().actions().iter().filter(|_| story.fault == Fault::Unresponsive);
        let cause = actions.rev().find(|(at, action)| {
            *at <= story.began && matches!(action, Action::Rule(_) | Action::Latency(_))
        });
        Incident { node: story.node, fault: story.fault, at: cause.map_or(story.began, |it| it.0) }
    }

    /// The last failure of a master up to the cursor, or else that of a replica.
    pub(crate) fn latest(run: &Run) -> Option<Incident> {
        let begun = run.stories().all().filter(|story| story.began <= run.world().now());
        Some(Incident::of(run, begun.max_by_key(|story| !story.slots.is_empty())?))
    }

    /// Its story as it is known at the cursor.
    pub(crate) fn story(self, run: &Run) -> Option<Story> {
        let node_stories = run.stories().all().filter(|story| story.node == self.node);
        let later = node_stories.filter(|story| self.at <= story.began + TOLERANCE);
        later.min_by_key(|story| story.began.0.abs_diff(self.at.0))?.until(run.world().now())
    }

    /// The application that was running at the fault.
    pub(crate) fn application(self, run: &Run) -> Option<ApplicationStart> {
        let start = run.last_application(self.at)?;
        let close = Action::CloseClient(start.client?);
        let mut later = run.timeline().actions()[start.index..].iter();
        (!later.any(|(at, action)| *at <= self.at && *action == close)).then_some(start)
    }

    /// When the next master failed.
    fn next_fault(self, run: &Run) -> Option<Time> {
        let began = self.story(run).map_or(self.at, |story| story.began);
        let masters = run.stories().all().filter(|story| !story.slots.is_empty());
        masters.map(|story| story.began).find(|at| began + TOLERANCE < *at)
    }

    /// When the application's outage began: at the fault, unless an earlier one had already stopped it.
    fn start(self, run: &Run) -> Time {
        let faults = run.stories().all().map(|story| story.began);
        let Some(first) = faults.filter(|at| *at < self.at).min() else { return self.at };
        let outages = run.world().application_outages(self.client(run), first, Some(self.at));
        let open = outages.into_iter().find(|it| it.to.is_none_or(|to| self.at < to));
        open.map(|it| it.from).filter(|from| *from + STABLE_TIME < self.at).unwrap_or(self.at)
    }

    /// The time after which failed calls have another cause: the next fault, or an outage after a lasting recovery.
    fn end(self, run: &Run) -> Option<Time> {
        let next_fault = self.next_fault(run);
        let settled_at = self.story(run).and_then(|story| {
            Some(story.chapters.iter().map(|it| it.at).fold(story.settled_at()?, Time::max))
        });
        let Some(mut recovered_at) = settled_at else { return next_fault };
        for outage in run.world().application_outages(self.client(run), self.at, next_fault) {
            if recovered_at + STABLE_TIME < outage.from {
                return Some(outage.from);
            }
            let Some(to) = outage.to else { break };
            recovered_at = recovered_at.max(to);
        }
        next_fault
    }

    /// The application's calls from the fault until the next one.
    pub(crate) fn calls(self, run: &Run) -> impl Iterator<Item = &Operation> + Clone {
        let (client, until) = (self.client(run), self.next_fault(run));
        run.application_calls().filter(move |call| {
            call.ended_at.is_none_or(|end| self.at <= end)
                && until.is_none_or(|until| call.started_at < until)
                && client.is_none_or(|client| call.client == client)
        })
    }

    /// The application's client. `None` once it was stopped, so that later applications count as the same one.
    fn client(self, run: &Run) -> Option<ClientId> {
        let client = self.application(run)?.client?;
        run.world().clients().any(|it| it.id == client).then_some(client)
    }

    /// `None` if no application was running at the fault.
    pub(crate) fn impact(self, run: &Run) -> Option<ApplicationImpact> {
        self.application(run)?;
        let (world, now) = (run.world(), run.world().now());
        let (client, since, until) = (self.client(run), self.start(run), self.end(run));
        let outages = world.application_outages(client, since, until);
        let so_far = outages.iter().map(|it| it.to.unwrap_or(now).micros_since(it.from)).sum();
        let is_writing = world.applications().any(|state| !state.is_finished);
        let downtime = match world.application_downtime(client, since, until) {
            // Most of its calls fail with MOVED, with or without a fault.
            _ if world.applications().any(|state| !state.has_slot_map) => Downtime::Unknown,
            Some(length) => Downtime::Ended(length.micros()),
            None if is_writing && outages.iter().any(|it| it.to.is_none()) => {
                Downtime::Ongoing(so_far)
            }
            None => Downtime::Unknown,
        };
        let calls = self.calls(run).filter(|call| until.is_none_or(|at| call.started_at < at));
        let waiting = calls.clone().find(|call| has_flag(call, WriteFlag::Waiting, now));
        Some(ApplicationImpact {
            downtime,
            outages: outages.iter().map(|it| (it.from.max(self.at), it.to)).collect(),
            flags: count_flags(&calls, now),
            errors: calls.filter(|it| has_failed(it)).filter_map(|it| it.ended_at).collect(),
            waits_for: waiting.and_then(|call| call.node().or(call.mapped_node())),
        })
    }
}

/// How long the failed node's slots were unavailable.
pub(crate) fn cluster_downtime(story: Option<&Story>, now: Time) -> Downtime {
    match story.and_then(|story| story.outage).map(|outage| (outage.from, outage.to)) {
        Some((from, Some(to))) => Downtime::Ended(to.micros_since(from)),
        Some((from, None)) => Downtime::Ongoing(now.micros_since(from)),
        None => Downtime::Ended(0),
    }
}

pub(crate) fn has_failed(call: &Operation) -> bool {
    matches!(call.outcome, Outcome::Rejected | Outcome::Unknown)
}

pub(crate) fn has_flag(call: &Operation, flag: WriteFlag, now: Time) -> bool {
    match flag {
        WriteFlag::AppliedTwice => call.is_duplicated(),
        WriteFlag::FailedButApplied => call.is_failed_but_applied(),
        _ => call.outcome == Outcome::Waiting && call.started_at + LONG_WAIT <= now,
    }
}

/// The flags that occur among these calls, with their counts.
pub(crate) fn count_flags<'a>(
    calls: &(impl Iterator<Item = &'a Operation> + Clone),
    now: Time,
) -> Vec<(WriteFlag, usize)> {
    [WriteFlag::Waiting, WriteFlag::AppliedTwice, WriteFlag::FailedButApplied]
        .into_iter()
        .map(|flag| (flag, calls.clone().filter(|call| has_flag(call, flag, now)).count()))
        .filter(|(_, count)| 0 < *count)
        .collect()
}

impl Run {
    /// Whether a failure has not been settled at the cursor.
    pub(crate) fn has_open_failure(&self) -> bool {
        let mut stories = self.stories().all().filter_map(|story| story.until(self.world().now()));
        stories.any(|story| story.settled_at().is_none())
    }

    /// The last application that was started up to this time, running or not.
    pub(crate) fn last_application(&self, until: Time) -> Option<ApplicationStart> {
        let actions = self.timeline().actions().iter().enumerate().rev();
        actions.filter(|(_, (at, _))| *at <= until).find_map(|(index, (_, action))| {
            let Action::StartApplication { at, spec } = action else {
                return None;
            };
            Some(ApplicationStart {
                spec: (**spec).clone(),
                config: ClientConfig::of(spec),
                index,
                place: *at,
                client: self.client_started_by(index),
            })
        })
    }

    /// The client that the action with this index started.
    pub(crate) fn client_started_by(&self, index: usize) -> Option<ClientId> {
        *self.branch_data().started_clients.get(index)?
    }

    /// The writes of all applications up to the cursor.
    pub(crate) fn application_calls(&self) -> impl DoubleEndedIterator<Item = &Operation> + Clone {
        self.world().history().writes().filter(|call| call.kind == ClientKind::Application)
    }
}
