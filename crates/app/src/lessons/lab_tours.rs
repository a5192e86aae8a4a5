//! The guided tours of the built-in labs other than the first: their goals, and how many the user has reached.
//!
//! Goals are derived from the run's history up to the cursor, so rewinding past one unticks it. Reaching a later goal
//! also completes the earlier ones. Their texts and buttons are in `lessons::view::first_steps::lab_tours`.

use super::first_steps::written;
use crate::labs::editor::Workbench;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_client_tools::compose::DiagnosticCode;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::sim::service::{Service, SlotAnswer};
use slotlab_engine::sim::{Action, EntryKind};
use slotlab_engine::story::{ChapterKind, Fault, Hindrance, Story, StoryOutcome};

/// One step of a lab's tour: something for the user to do or observe.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Goal {
    /// A machine with a master went down, with all servers on it.
    LoseMachine,
    /// A replica on another machine replaced that master.
    TakeOver,
    /// Too many masters are down for any replica to win an election.
    LoseMajority,
    /// The user asked a server for its view of the cluster, for example with `CLUSTER NODES`.
    AskNode,
    /// The files publish the ports of the cluster bus.
    OpenBus,
    /// All slots are served by one cluster.
    Join,
    /// `redis-cli --cluster create` has shown its plan.
    Plan,
    /// The user accepted that plan, and all slots are served.
    Agree,
    /// A key was written.
    Write,
    /// A master failed.
    LoseMaster,
    /// The other nodes refuse commands because of the failed master.
    AllRefuse,
    /// The other masters serve their own slots although one master has failed.
    ServeRest,
}

/// The goals of each lab that has a tour, by lab name.
const TOURS: [(&str, &[Goal]); 4] = [
    ("three-hosts", &[Goal::LoseMachine, Goal::TakeOver, Goal::LoseMajority]),
    ("bus-port-forgotten", &[Goal::AskNode, Goal::OpenBus, Goal::Join]),
    ("by-hand", &[Goal::Plan, Goal::Agree, Goal::Write]),
    ("three-masters", &[Goal::LoseMaster, Goal::AllRefuse, Goal::ServeRest]),
];

/// The tour of the open lab and the user's progress in it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Tour {
    /// The lab's name.
    pub lab: &'static str,
    /// The tour's goals, in order.
    pub goals: &'static [Goal],
    /// The number of completed goals.
    pub done: usize,
}

/// Returns the tour of the built-in lab named `ready`, if it has one.
pub(crate) fn of(run: &Run, ready: &str, bench: &Workbench) -> Option<Tour> {
    let &(lab, goals) = TOURS.iter().find(|(lab, _)| *lab == ready)?;
    let failures = RunFailures::of(run);
    let done = goals.iter().rposition(|goal| goal.is_reached(&failures, bench));
    Some(Tour { lab, goals, done: done.map_or(0, |last| last + 1) })
}

/// A run and its failures up to the cursor.
struct RunFailures<'a> {
    run: &'a Run,
    stories: Vec<Story>,
}

impl Goal {
    fn is_reached(self, failures: &RunFailures<'_>, bench: &Workbench) -> bool {
        let run = failures.run;
        match self {
            Goal::LoseMachine => {
                failures.stories.iter().any(|own| failures.was_machine_down(own, own.began))
            }
            Goal::TakeOver => failures.stories.iter().any(|own| match own.outcome {
                StoryOutcome::TookOver { at, .. } => failures.was_machine_down(own, at),
                _ => false,
            }),
            Goal::LoseMajority => failures.stories.iter().any(|own| own.was(is_without_majority)),
            Goal::AskNode => typed(run).any(is_topology_query),
            Goal::OpenBus => {
                let reading = bench.reading();
                let closed = [DiagnosticCode::BusPortClosed, DiagnosticCode::BusPortNotPublished];
                reading.spec.is_some()
                    && !reading.diagnostics.iter().any(|own| closed.contains(&own.code))
            }
            Goal::Join | Goal::Agree => run
                .timeline()
                .services()
                .iter()
                .any(|(_, service)| service.served() == u32::from(Slot::COUNT)),
            Goal::Plan => was_asked(run),
            Goal::Write => written(run).is_some(),
            Goal::LoseMaster => failures.masters().next().is_some(),
            Goal::AllRefuse => failures.masters().any(|own| own.down.is_some()),
            Goal::ServeRest => failures.masters().any(|own| served_rest(run, own)),
        }
    }
}

impl RunFailures<'_> {
    fn of(run: &Run) -> RunFailures<'_> {
        let now = run.world().now();
        let stories = run.stories().all().filter_map(|story| story.until(now));
        RunFailures { run, stories: stories.filter(|own| own.fault != Fault::Handover).collect() }
    }
    /// The failures of masters.
    fn masters(&self) -> impl Iterator<Item = &Story> {
        self.stories.iter().filter(|own| !own.slots.is_empty())
    }
    /// Whether all servers on the failed node's machine, among them a master, were down at `at`.
    fn was_machine_down(&self, own: &Story, at: Time) -> bool {
        let machine = self.run.servers_beside(own.of);
        1 < machine.len()
            && self.masters().any(|other| machine.contains(&other.of))
            && machine.iter().all(|&ix| self.was_away(ix, at))
    }
    fn was_away(&self, ix: ContainerIx, at: Time) -> bool {
        self.stories.iter().filter(|own| own.of == ix && own.began <= at).any(|own| {
            !own.chapters.iter().any(|part| part.kind == ChapterKind::Returned && part.at <= at)
        })
    }
}

fn is_without_majority(outcome: &StoryOutcome) -> bool {
    matches!(outcome, StoryOutcome::Stuck { why: Hindrance::FewMasters { .. }, .. })
}

/// Whether the other masters served their own slots while this one was marked FAIL. Nodes that require full coverage
/// also do so briefly, until they learn of the failure, which does not count.
fn served_rest(run: &Run, own: &Story) -> bool {
    let Some(agreed) = own.first(|kind| kind == ChapterKind::Agreed) else { return false };
    let content = run.world().nodes().any(|(_, node)| !node.config().require_full_coverage);
    let is_gap = |service: &Service| {
        own.slots.iter().any(|(first, _)| service.of(*first).answer != SlotAnswer::Served)
            && 0 < service.served()
    };
    let services = run.timeline().services();
    let since = services.partition_point(|(at, _)| *at <= agreed.at).saturating_sub(1);
    content && services[since..].iter().any(|(_, service)| is_gap(service))
}

/// The learner's last key, and the master that has its slot.
pub fn key(run: &Run) -> Option<(String, Option<ContainerIx>)> {
    let key = written(run)?;
    let owner = run.world().service().of(Slot::of(key.as_bytes())).owner;
    Some((key, owner))
}

/// The lines that the learner typed, to a node or to a shell.
fn typed(run: &Run) -> impl Iterator<Item = &str> {
    let log = run.log();
    let places = until(run.index().typed(), log.len()).iter();
    places.filter_map(|&place| match &log[place].kind {
        EntryKind::Action(Action::Type { line, .. } | Action::Shell { line, .. }) => {
            Some(line.as_str())
        }
        _ => None,
    })
}

fn is_topology_query(line: &str) -> bool {
    const WAYS: [(&str, &[&str]); 2] =
        [("cluster", &["nodes", "info", "slots", "shards"]), ("--cluster", &["check", "info"])];
    let words: Vec<String> = line.split_whitespace().map(str::to_lowercase).collect();
    words.windows(2).any(|pair| {
        WAYS.iter().any(|(first, then)| pair[0] == *first && then.contains(&pair[1].as_str()))
    })
}

/// Whether `redis-cli` has asked the learner to accept its plan.
fn was_asked(run: &Run) -> bool {
    const QUESTION: &str = "Can I set the above configuration?";
    let log = run.log();
    until(run.index().terminals(), log.len()).iter().any(|&place| match &log[place].kind {
        EntryKind::Output(output) => String::from_utf8_lossy(&output.bytes).contains(QUESTION),
        _ => false,
    })
}
