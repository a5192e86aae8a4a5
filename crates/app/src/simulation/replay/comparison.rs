//! Compares a replay with its original. The replay is a separate run, because all branches of a run share one
//! specification.
//!
//! Both are simulated incrementally until the cluster and the application have recovered in each.

use super::change::Change;
use super::script::{Script, piece_end};
use crate::simulation::run::Run;
use crate::simulation::run::bootstrap::BeginningSearch;
use crate::simulation::run::incident::{
    ApplicationImpact, Downtime, Incident, RECOVERY_LIMIT, STABLE_TIME,
};
use crate::simulation::run::replay::Replay;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::story::Story;
use slotlab_engine::timeline::{BranchId, Recording};
use slotlab_what_if::analysis::{NODE_TIMEOUT, command};

/// What an incident cost in one run.
#[derive(Debug)]
pub(crate) struct RunResult {
    pub(crate) fault_at: Time,
    pub(crate) end: Time,
    pub(crate) story: Option<Story>,
    pub(crate) application: Option<ApplicationImpact>,
}

impl RunResult {
    fn at_cursor(run: &Run, incident: Incident) -> RunResult {
        RunResult {
            fault_at: incident.at,
            end: run.world().now(),
            story: incident.story(run),
            application: incident.impact(run),
        }
    }

    fn is_final(&self) -> bool {
        let is_stable = |since: Option<Time>| since.is_some_and(|at| at + STABLE_TIME <= self.end);
        is_stable(self.story.as_ref().map_or(Some(self.fault_at), Story::settled_at))
            && self.application.iter().all(|it| {
                it.downtime == Downtime::Unknown || it.outages.iter().all(|(_, to)| is_stable(*to))
            })
    }
}

#[derive(Debug)]
enum Phase {
    /// The replay's servers are being placed on the stage.
    Placing(Box<Replay>),
    /// The moment at which its cluster is complete is being looked for.
    Aligning(Box<BeginningSearch>),
    Simulating,
    /// The results are known, and the actions after them are being repeated.
    Finishing,
    Done,
}

#[derive(Debug)]
pub(crate) struct Comparison {
    pub(crate) change: Change,
    /// The incident in the original.
    pub(crate) incident: Incident,
    pub(crate) script: Script,
    /// The run that is not on the stage.
    pub(crate) other: Option<Box<Run>>,
    pub(crate) is_staged: bool,
    /// The results of the original and of the replay, once they are known.
    pub(crate) results: Option<[RunResult; 2]>,
    /// The servers that do not have the change.
    pub(crate) unchanged: Vec<ContainerIx>,
    /// How much later the replay's cluster is complete, in microseconds. All actions are delayed by the same amount.
    pub(crate) delay: u64,
    phase: Phase,
    /// Where the cursor was. The comparison may move it forward, but does not leave it further back.
    cursor: Time,
    /// The state of the staged run that the comparison is valid for.
    revision: (u64, BranchId, usize),
}

/// The run's instance, its branch and its number of user actions, which change when the user acts.
fn revision(run: &Run) -> (u64, BranchId, usize) {
    (run.instance_id(), run.timeline().current_branch(), run.user_actions())
}

impl Comparison {
    pub(crate) fn new(original: &Run, incident: Incident, change: Change) -> Comparison {
        let spec = change.apply_to(original.initial_spec().clone());
        let start = Replay::new(Recording::new(spec, original.world().seed()));
        Comparison {
            script: Script::new(original, incident, &change),
            change,
            incident,
            other: None,
            is_staged: false,
            results: None,
            unchanged: Vec::new(),
            delay: 0,
            cursor: original.world().now(),
            phase: Phase::Placing(Box::new(start)),
            revision: revision(original),
        }
    }

    pub(crate) fn is_computing(&self) -> bool {
        !matches!(self.phase, Phase::Done)
    }

    /// Whether the user has done something in the staged run.
    pub(crate) fn is_outdated(&self, staged: &Run) -> bool {
        self.revision != revision(staged)
    }

    fn replayed_incident(&self) -> Incident {
        Incident { at: self.incident.at.plus_micros(self.delay), ..self.incident }
    }

    pub(crate) fn staged_incident(&self) -> Incident {
        if self.is_staged { self.replayed_incident() } else { self.incident }
    }

    /// The length of the time axis, in microseconds.
    pub(crate) fn span(&self) -> u64 {
        self.results.as_ref().map_or(0, |[it, _]| it.end.micros_since(it.fault_at)).max(1)
    }

    /// Exchanges the runs, keeping the playhead as far as the other one was simulated.
    pub(crate) fn swap(&mut self, staged: &mut Run) {
        let Some(other) = &mut self.other else { return };
        let now = Time((staged.world().now().0 + other.zero().0).saturating_sub(staged.zero().0));
        std::mem::swap(staged, other);
        staged.seek_before_flood(now.min(staged.timeline().horizon() + RECOVERY_LIMIT));
        (self.is_staged, self.revision) = (!self.is_staged, revision(staged));
    }

    /// Does one piece of the work. The original is on the stage meanwhile.
    #[inline(never)]
    pub(crate) fn advance(&mut self, original: &mut Run) {
        let mut other = self.other.take();
        match (&mut self.phase, other.as_deref_mut()) {
            (Phase::Placing(start), _) => {
                other = start.play().expect("a recording without actions or time cannot fail");
                if let Some(replay) = &mut other {
                    replay.set_clock_zero(original.zero());
                    let is_aligned = original.zero() == original.start()
                        || replay.initial_spec() == original.initial_spec();
                    self.phase = if is_aligned {
                        Phase::Simulating
                    } else {
                        Phase::Aligning(Box::new(BeginningSearch::new(replay)))
                    };
                }
            }
            (Phase::Aligning(search), Some(replay)) => {
                if let Some(zero) = search.advance() {
                    self.delay = zero.0.saturating_sub(original.zero().0);
                    self.script.delay(self.delay);
                    replay.set_clock_zero(original.zero().plus_micros(self.delay));
                    self.phase = Phase::Simulating;
                }
            }
            (Phase::Simulating, Some(replay)) => self.simulate(original, replay),
            (Phase::Finishing, Some(replay)) => match self.script.end() {
                Some(_) if replay.is_full() => self.script.abandon(),
                Some(end) => self.script.play(replay, end),
                None => self.phase = Phase::Done,
            },
            _ => {}
        }
        self.other = other;
    }

    fn simulate(&mut self, original: &mut Run, replay: &mut Run) {
        let (incident, limit) = (self.replayed_incident(), self.incident.at + RECOVERY_LIMIT);
        let cursor = original.world().now().clamp(self.incident.at, limit);
        if cursor != original.world().now() {
            original.seek(cursor);
        }
        let (now, target) = (replay.world().now(), cursor.plus_micros(self.delay));
        let is_full = original.is_full() || replay.is_full();
        if now < target && !replay.is_full() {
            self.script.play(replay, if now < incident.at { incident.at } else { target });
            if replay.world().now() == incident.at {
                self.override_timeout(replay);
            }
            return;
        }
        let results =
            [RunResult::at_cursor(original, self.incident), RunResult::at_cursor(replay, incident)];
        if is_full || cursor == limit || now == target && results.iter().all(RunResult::is_final) {
            self.unchanged = self.unchanged_servers(replay);
            (self.results, self.phase) = (Some(results), Phase::Finishing);
            original.seek(cursor.max(self.cursor));
        } else {
            original.seek(piece_end(original).min(limit));
        }
    }

    fn unchanged_servers(&self, replay: &Run) -> Vec<ContainerIx> {
        let nodes = replay.world().nodes();
        nodes.filter(|(_, node)| !self.change.holds_for(node.config())).map(|(ix, _)| ix).collect()
    }

    /// Sets the node timeout on the servers that got theirs from a typed command.
    fn override_timeout(&self, replay: &mut Run) {
        let Change::NodeTimeout(timeout) = self.change else { return };
        let words = ["config", "set", NODE_TIMEOUT, &timeout.0.to_string()];
        for node in self.unchanged_servers(replay) {
            // A server that refuses is named with the results.
            _ = replay.replay_action(&command(replay.world(), node, &words));
        }
    }
}
