//! Determines the current step of the first tour: add keys, kill a master, and see the keys served again.
//!
//! The step is derived from the run at the cursor, so any way of doing a step counts, and a rewind or a reload needs no
//! stored progress. If no step describes the run correctly, none is shown. The text is in `lessons::view::first_steps`.

use crate::effects::Effects;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::sim::client::application::keys::is_adding_keys;
use slotlab_engine::sim::history::{ClientKind, Operation, Outcome};
use slotlab_engine::story::{Fault, Story, StoryOutcome};
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use std::collections::BTreeSet;

/// The storage key that marks the first tour as closed. `www/first.js` reads it too.
const STORAGE_KEY: &str = "tour";

/// Whether the tours are shown.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TourState {
    /// Whether the tour's steps are on the screen.
    pub is_shown: bool,
    /// Whether the first tour was closed in this browser. The labs' own tours still appear.
    pub(crate) is_dismissed: bool,
    /// The run in which the first tour was finished. Its last step stays in that run.
    finished_in_run: Option<u64>,
}

impl Default for TourState {
    fn default() -> TourState {
        TourState { is_shown: true, is_dismissed: false, finished_in_run: None }
    }
}

/// The first tour's step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TourStep {
    AddKeys,
    Adding,
    /// This master has keys and a connected replica.
    Kill(ContainerIx),
    /// This master has failed, and the failover is not complete.
    Watch(ContainerIx),
    Done {
        master: ContainerIx,
        successor: ContainerIx,
    },
}

/// The learner's progress in the first tour, described by one example key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TourProgress {
    /// No key has been written yet.
    Write,
    /// The key is on a running master, which the learner should kill next.
    Kill {
        /** The learner's key. */
        key: String,
        /** The master that holds the key. */
        master: ContainerIx,
    },
    /// The key's master does not respond, and no replica has taken over yet.
    Watch {
        /** The learner's key. */
        key: String,
        /** The master that held the key. */
        master: ContainerIx,
    },
    /// A replica has taken over, and the key has not been read since.
    Read {
        /** The learner's key. */
        key: String,
        /** The promoted replica, which now holds the key. */
        successor: ContainerIx,
    },
    /// The key was read again from its new master.
    Done {
        /** The learner's key. */
        key: String,
        /** The promoted replica, which now holds the key. */
        successor: ContainerIx,
    },
}

/// The number of recently typed lines that are searched for a written key.
const RECENT_LINES: usize = 64;

impl TourState {
    pub(crate) fn restore(browser: &BrowserState) -> TourState {
        TourState {
            is_dismissed: browser.local_storage.contains_key(STORAGE_KEY),
            ..TourState::default()
        }
    }

    /// Shows or closes the tour. Only the first tour stays closed at the next visit.
    pub(crate) fn show(&mut self, is_shown: bool, is_first_tour: bool, effects: &mut Effects) {
        (self.is_shown, self.finished_in_run) = (is_shown, None);
        if is_shown && std::mem::take(&mut self.is_dismissed) {
            effects.push(Effect::RemovePreference(STORAGE_KEY.into()));
        } else if !is_shown && is_first_tour {
            self.dismiss_first_tour(effects);
        }
    }

    pub(crate) fn dismiss_first_tour(&mut self, effects: &mut Effects) {
        self.is_dismissed = true;
        effects.persist(STORAGE_KEY, "closed");
    }

    /// Notes that the first tour is finished, and closes it for good once another run opens.
    pub(crate) fn sync(&mut self, run: &Run, effects: &mut Effects) {
        if !self.is_shown || self.is_dismissed {
            return;
        }
        let has_failed = || run.stories().all().next().is_some();
        match self.finished_in_run {
            Some(finished) if finished != run.instance_id() => self.dismiss_first_tour(effects),
            None if has_failed() && matches!(TourStep::of(run), Some(TourStep::Done { .. })) => {
                self.finished_in_run = Some(run.instance_id());
            }
            _ => {}
        }
    }

    /// The learner's progress in this run, or `None` if no step describes the run.
    pub fn progress(&self, run: &Run) -> Option<TourProgress> {
        Some(match TourStep::of(run)? {
            TourStep::AddKeys | TourStep::Adding => TourProgress::Write,
            TourStep::Kill(master) => TourProgress::Kill { key: key_of(run, master)?, master },
            TourStep::Watch(master) => TourProgress::Watch { key: key_of(run, master)?, master },
            TourStep::Done { successor, .. } => match key_of(run, successor)? {
                key if was_read(run, &key, successor) => TourProgress::Done { key, successor },
                key => TourProgress::Read { key, successor },
            },
        })
    }
}

impl TourStep {
    pub(crate) fn of(run: &Run) -> Option<TourStep> {
        let (census, now) = (run.key_census(), run.world().now());
        let has_keys = 0 < census.total().total();
        let stories: Vec<Story> = run.stories().all().filter_map(|it| it.until(now)).collect();
        if let Some(story) = stories.iter().find(|it| has_keys && is_tour_failure(run, it)) {
            return TourStep::after_failure(run, story, &stories);
        }
        let availability = run.world().availability();
        if availability.served() != u32::from(Slot::COUNT) {
            return None;
        }
        let masters = replicated_masters(run);
        if has_keys && !is_adding_keys(run.world()) {
            let holds_keys = |ix: &ContainerIx| census.node(*ix).dbsize.is_some_and(|it| 0 < it);
            return masters.into_iter().find(holds_keys).map(TourStep::Kill);
        }
        let step = if is_adding_keys(run.world()) { TourStep::Adding } else { TourStep::AddKeys };
        availability.owners().iter().all(|owner| masters.contains(owner)).then_some(step)
    }

    /// The step after a failure. `None` if the cluster cannot recover by itself, or the user has moved on to another
    /// experiment.
    fn after_failure(run: &Run, story: &Story, stories: &[Story]) -> Option<TourStep> {
        if stories.iter().any(|it| matches!(it.outcome, StoryOutcome::Stuck { .. })) {
            return None;
        }
        let (StoryOutcome::TookOver { by, .. }, Some(end)) = (&story.outcome, story.settled_at())
        else {
            return Some(TourStep::Watch(story.node));
        };
        let operations = run.operations().all().map(|(_, it)| it.started_at());
        let mut starts = stories.iter().map(|it| it.began).chain(operations);
        if starts.any(|at| end < at && at <= run.world().now()) {
            return None;
        }
        if run.key_census().total().unavailable == 0 {
            return Some(TourStep::Done { master: story.node, successor: *by });
        }
        let is_down = story.cluster_outage.is_some_and(|it| it.to.is_none());
        (is_down || stories.iter().any(|it| !it.is_resolved()))
            .then_some(TourStep::Watch(story.node))
    }
}

/// Whether a master failed after keys were written, and did not simply come back.
fn is_tour_failure(run: &Run, story: &Story) -> bool {
    !story.slots.is_empty()
        && story.fault != Fault::ManualFailover
        && !matches!(story.outcome, StoryOutcome::Recovered { .. } | StoryOutcome::NoSlots)
        && was_written_by(run, story.began)
}

/// Whether any key was written by `moment`. Large key sets are not in the history, so the log is checked too.
fn was_written_by(run: &Run, moment: Time) -> bool {
    let history = run.world().history();
    let workloads = until(run.index().key_workloads(), run.log().len());
    workloads.first().is_some_and(|&log_index| run.log()[log_index].at <= moment)
        || 0 < history.dropped()
        || history
            .operations()
            .take_while(|it| it.started_at <= moment)
            .any(|it| 0 < it.times_applied())
}

/// The running masters that have a connected replica.
fn replicated_masters(run: &Run) -> BTreeSet<ContainerIx> {
    let linked = run.world().nodes().filter(|(_, node)| node.replication().link_is_up());
    let followed: BTreeSet<_> = linked
        .filter_map(|(_, node)| Some(node.cluster().peer(node.cluster().me().master()?).id()))
        .gather();
    let masters =
        run.world().nodes().filter(|(_, node)| followed.contains(&node.cluster().myself()));
    masters.map(|(ix, _)| ix).gather()
}

/// A key in this master's slots, the last typed one if possible; failing that, any key.
fn key_of(run: &Run, master: ContainerIx) -> Option<String> {
    let availability = run.world().availability();
    let is_owned_by_master = |slot: Slot| availability.of(slot).owner == Some(master);
    last_written_key(run).filter(|key| is_owned_by_master(Slot::of(key.as_bytes()))).or_else(|| {
        let (slot, _) =
            run.key_census().slots().min_by_key(|(slot, _)| !is_owned_by_master(*slot))?;
        Some(String::from_utf8_lossy(&run.list_keys(slot, slot, 1).first()?.name).into_owned())
    })
}

/// The key of the last typed write that succeeded and whose key still exists on a running node.
pub(crate) fn last_written_key(run: &Run) -> Option<String> {
    let typed = until(run.index().typed(), run.log().len());
    let mut operations = run.world().history().operations().rev().peekable();
    typed.iter().rev().take(RECENT_LINES).find_map(|&log_index| {
        let of_line =
            std::iter::from_fn(|| operations.next_if(|it| run.log()[log_index].id <= it.after));
        // If a line writes several keys, use the first.
        let write = of_line.filter(|it| is_typed(it) && 0 < it.times_applied()).last()?;
        let key = write.keys().into_iter().next()?;
        let exists = run.world().nodes().any(|(_, node)| node.keyspace().get(&key).is_some());
        String::from_utf8(key.into()).ok().filter(|_| exists)
    })
}

fn is_typed(operation: &Operation) -> bool {
    operation.kind == ClientKind::RedisCli && !operation.is_auxiliary
}

/// Whether the new master has answered a read of the key. WRONGTYPE shows as well that the key exists.
fn was_read(run: &Run, key: &str, successor: ContainerIx) -> bool {
    let mut reads =
        run.world().history().operations().rev().filter(|it| is_typed(it) && !it.is_write());
    reads.any(|read| {
        read.node() == Some(successor)
            && (read.outcome == Outcome::Acknowledged || read.error_code() == Some("WRONGTYPE"))
            && read.keys().iter().any(|read_key| read_key == key)
    })
}
