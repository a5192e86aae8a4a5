//! The guided tours of the built-in labs other than the first: their goals, and how many the user has reached.
//!
//! Goals are derived from the run's history up to the cursor, so rewinding past one unticks it. Reaching a later goal
//! also completes the earlier ones. Their texts and buttons are in `lessons::view::first_steps::lab_tours`.

use super::first_steps::last_written_key;
use crate::labs::editor::Editor;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_client_tools::compose::DiagnosticCode;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::sim::availability::{SlotAvailability, SlotStatus};
use slotlab_engine::sim::{Action, EntryKind};
use slotlab_engine::story::{ChapterKind, FailoverObstacle, Fault, Story, StoryOutcome};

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
    QueryNode,
    /// The files publish the ports of the cluster bus.
    PublishBusPorts,
    /// All slots are served by one cluster.
    Join,
    /// `redis-cli --cluster create` has shown its plan.
    ShowPlan,
    /// The user accepted that plan, and all slots are served.
    AcceptPlan,
    /// A key was written.
    Write,
    /// A master failed.
    LoseMaster,
    /// The other nodes refuse commands because of the failed master.
    AllRefuse,
    /// The other masters serve their own slots although one master has failed.
    ServeOtherSlots,
}

/// The goals of each lab that has a tour, by lab name.
const TOURS: [(&str, &[Goal]); 4] = [
    ("three-hosts", &[Goal::LoseMachine, Goal::TakeOver, Goal::LoseMajority]),
    ("bus-port-forgotten", &[Goal::QueryNode, Goal::PublishBusPorts, Goal::Join]),
    ("by-hand", &[Goal::ShowPlan, Goal::AcceptPlan, Goal::Write]),
    ("three-masters", &[Goal::LoseMaster, Goal::AllRefuse, Goal::ServeOtherSlots]),
];

/// The tour of the open lab and the user's progress in it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Tour {
    /// The lab's name.
    pub lab: &'static str,
    /// The tour's goals, in order.
    pub goals: &'static [Goal],
    /// The number of completed goals.
    pub done_count: usize,
}

/// Returns the tour of the built-in lab named `lab_name`, if it has one.
pub(crate) fn of(run: &Run, lab_name: &str, editor: &Editor) -> Option<Tour> {
    let &(lab, goals) = TOURS.iter().find(|(lab, _)| *lab == lab_name)?;
    let failures = RunFailures::of(run);
    let done = goals.iter().rposition(|goal| goal.is_reached(&failures, editor));
    Some(Tour { lab, goals, done_count: done.map_or(0, |last| last + 1) })
}

/// A run and its failures up to the cursor.
struct RunFailures<'a> {
    run: &'a Run,
    stories: Vec<Story>,
}

impl Goal {
    fn is_reached(self, failures: &RunFailures<'_>, editor: &Editor) -> bool {
        let run = failures.run;
        match self {
            Goal::LoseMachine => {
                failures.stories.iter().any(|story| failures.was_machine_down(story, story.began))
            }
            Goal::TakeOver => failures.stories.iter().any(|story| match story.outcome {
                StoryOutcome::TookOver { at, .. } => failures.was_machine_down(story, at),
                _ => false,
            }),
            Goal::LoseMajority => {
                failures.stories.iter().any(|story| story.had_outcome(is_without_majority))
            }
            Goal::QueryNode => typed_lines(run).any(is_topology_query),
            Goal::PublishBusPorts => {
                let project = editor.parsed();
                let bus_port_codes =
                    [DiagnosticCode::BusPortClosed, DiagnosticCode::BusPortNotPublished];
                project.spec.is_some()
                    && !project.diagnostics.iter().any(|story| bus_port_codes.contains(&story.code))
            }
            Goal::Join | Goal::AcceptPlan => run
                .timeline()
                .availability()
                .iter()
                .any(|(_, availability)| availability.served() == u32::from(Slot::COUNT)),
            Goal::ShowPlan => was_plan_prompted(run),
            Goal::Write => last_written_key(run).is_some(),
            Goal::LoseMaster => failures.master_failures().next().is_some(),
            Goal::AllRefuse => {
                failures.master_failures().any(|story| story.cluster_outage.is_some())
            }
            Goal::ServeOtherSlots => {
                failures.master_failures().any(|story| served_other_slots(run, story))
            }
        }
    }
}

impl RunFailures<'_> {
    fn of(run: &Run) -> RunFailures<'_> {
        let now = run.world().now();
        let stories = run.stories().all().filter_map(|story| story.until(now));
        RunFailures {
            run,
            stories: stories.filter(|failure| failure.fault != Fault::ManualFailover).collect(),
        }
    }
    /// The failures of masters.
    fn master_failures(&self) -> impl Iterator<Item = &Story> {
        self.stories.iter().filter(|story| !story.slots.is_empty())
    }
    /// Whether all servers on the failed node's machine, among them a master, were down at `at`.
    fn was_machine_down(&self, story: &Story, at: Time) -> bool {
        let machine = self.run.servers_on_same_host(story.node);
        1 < machine.len()
            && self.master_failures().any(|other| machine.contains(&other.node))
            && machine.iter().all(|&ix| self.was_down_at(ix, at))
    }
    fn was_down_at(&self, ix: ContainerIx, at: Time) -> bool {
        self.stories.iter().filter(|story| story.node == ix && story.began <= at).any(|story| {
            !story
                .chapters
                .iter()
                .any(|chapter| chapter.kind == ChapterKind::Returned && chapter.at <= at)
        })
    }
}

fn is_without_majority(outcome: &StoryOutcome) -> bool {
    matches!(outcome, StoryOutcome::Stuck { obstacle: FailoverObstacle::NoMajority { .. }, .. })
}

/// Whether the other masters served their own slots while this one was marked FAIL. Nodes that require full coverage
/// also do so briefly, until they learn of the failure, which does not count.
fn served_other_slots(run: &Run, story: &Story) -> bool {
    let Some(marked_fail) = story.first_chapter(|kind| kind == ChapterKind::MarkedFail) else {
        return false;
    };
    let allows_gaps = run.world().nodes().any(|(_, node)| !node.config().require_full_coverage);
    let is_gap = |availability: &SlotAvailability| {
        story.slots.iter().any(|(first, _)| availability.of(*first).status != SlotStatus::Served)
            && 0 < availability.served()
    };
    let history = run.timeline().availability();
    let since = history.partition_point(|(at, _)| *at <= marked_fail.at).saturating_sub(1);
    allows_gaps && history[since..].iter().any(|(_, availability)| is_gap(availability))
}

/// The learner's last key, and the master that has its slot.
pub fn key(run: &Run) -> Option<(String, Option<ContainerIx>)> {
    let key = last_written_key(run)?;
    let owner = run.world().availability().of(Slot::of(key.as_bytes())).owner;
    Some((key, owner))
}

/// The lines that the learner typed, to a node or to a shell.
fn typed_lines(run: &Run) -> impl Iterator<Item = &str> {
    let log = run.log();
    let log_indices = until(run.index().typed(), log.len()).iter();
    log_indices.filter_map(|&log_index| match &log[log_index].kind {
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
        WAYS.iter().any(|(first, subcommands)| {
            pair[0] == *first && subcommands.contains(&pair[1].as_str())
        })
    })
}

/// Whether `redis-cli` has asked the learner to accept its plan.
fn was_plan_prompted(run: &Run) -> bool {
    const QUESTION: &str = "Can I set the above configuration?";
    let log = run.log();
    until(run.index().terminals(), log.len()).iter().any(|&log_index| match &log[log_index].kind {
        EntryKind::Output(output) => String::from_utf8_lossy(&output.bytes).contains(QUESTION),
        _ => false,
    })
}
