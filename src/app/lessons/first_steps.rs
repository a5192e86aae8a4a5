//! The first minute's three steps: write a key, kill the master that has it, see who takes over.
//!
//! They tick themselves by what is true of the run at the cursor, so that going back in time takes a tick
//! back. Where they would not be true (no replica has copied, slots are not served) there are none.
//! Remembered is one thing only: which master had the key when it was first seen there.
//! Absent: their words (`lessons::view::first_steps`).

use crate::app::run::Run;
use crate::app::run::log_index::until;
use crate::shapes::spec::ContainerIx;
use crate::sim::history::{ClientKind, Operation, Outcome};
use crate::sim::service::{Service, SlotAnswer};
use crate::story::{Story, StoryOutcome};
use crate::words::Slot;
use std::collections::BTreeSet;

/// The steps.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Steps {
    /// Whether they are on the screen.
    pub shown: bool,
    /// The learner's last key, and the master that had it first.
    home: Option<(String, ContainerIx)>,
}

impl Default for Steps {
    fn default() -> Steps {
        Steps { shown: true, home: None }
    }
}

/// How far the learner is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StepsProgress {
    /// No key was written.
    Write,
    /// The key is in this master, which runs.
    Kill {
        /** The learner's key. */
        key: String,
        /** Who has it. */
        master: ContainerIx,
    },
    /// That master does not answer, and nobody has taken over yet.
    Watch {
        /** The learner's key. */
        key: String,
        /** Who had it. */
        master: ContainerIx,
    },
    /// Somebody took over; the key was not read since.
    Read {
        /** The learner's key. */
        key: String,
        /** Who has it now. */
        successor: ContainerIx,
    },
    /// The key was read again from its new master.
    Done {
        /** The learner's key. */
        key: String,
        /** Who has it now. */
        successor: ContainerIx,
    },
}

/// So many of the last lines are looked through for a key.
const LAST_LINES: usize = 64;

impl Steps {
    /// Where the learner is in this run; None where no step would be true.
    pub fn progress(&self, run: &Run) -> Option<StepsProgress> {
        let service = run.world().service();
        let Some((key, home)) = &self.home else {
            return can_fail_over(run, &service).then_some(StepsProgress::Write);
        };
        let (key, home) = (key.clone(), *home);
        let span = service.of(Slot::of(key.as_bytes()));
        let owner = span.owner?;
        match span.answer {
            SlotAnswer::Served if !has(run, owner, &key) => None,
            // A slot that was moved has another master, too, and nobody died for that.
            SlotAnswer::Served if owner == home || !was_replaced(run, home) => {
                Some(StepsProgress::Kill { key, master: owner })
            }
            SlotAnswer::Served if was_read(run, &key, owner) => {
                Some(StepsProgress::Done { key, successor: owner })
            }
            // Until every master has heard of it, whoever asks one of the others is still refused.
            SlotAnswer::Served if !run.world().is_ok_for(&service.owners()) => {
                Some(StepsProgress::Watch { key, master: home })
            }
            SlotAnswer::Served => Some(StepsProgress::Read { key, successor: owner }),
            _ if run.world().node(home).is_none() && !is_stuck(run, home) => {
                Some(StepsProgress::Watch { key, master: home })
            }
            _ => None,
        }
    }

    /// Looks for the learner's key in what is true now.
    pub(crate) fn look(&mut self, run: Option<&Run>) {
        let Some((run, key)) = run.and_then(|run| Some((run, written(run)?))) else {
            self.home = None;
            return;
        };
        if self.home.as_ref().is_some_and(|(known, _)| *known == key) {
            return;
        }
        let service = run.world().service();
        let owner = service.of(Slot::of(key.as_bytes())).owner;
        if let Some(home) =
            owner.filter(|owner| has(run, *owner, &key) && can_fail_over(run, &service))
        {
            self.home = Some((key, home));
        }
    }
}

/// Whether all slots are served, and every master has a replica that has copied: what the steps promise.
fn can_fail_over(run: &Run, service: &Service) -> bool {
    let linked = run.world().nodes().filter(|(_, node)| node.replication().link_is_up());
    let followed: BTreeSet<_> = linked
        .filter_map(|(_, node)| Some(node.cluster().peer(node.cluster().me().master()?).id()))
        .collect();
    let copied = |owner: ContainerIx| {
        run.world().node(owner).is_some_and(|node| followed.contains(&node.cluster().myself()))
    };
    service.spans.iter().all(|span| span.answer == SlotAnswer::Served)
        && service.owners().into_iter().all(copied)
}

fn has(run: &Run, ix: ContainerIx, key: &str) -> bool {
    run.world().node(ix).is_some_and(|node| node.keyspace().get(key.as_bytes()).is_some())
}

/// Whether it is known that nobody can take a master's place.
fn is_stuck(run: &Run, master: ContainerIx) -> bool {
    outcomes(run, master).next().is_some_and(|last| matches!(last, StoryOutcome::Stuck { .. }))
}

/// Whether a replica took a master's place.
fn was_replaced(run: &Run, master: ContainerIx) -> bool {
    outcomes(run, master).any(|outcome| matches!(outcome, StoryOutcome::TookOver { .. }))
}

/// How the failures of a master have gone until now, the last one first.
fn outcomes(run: &Run, master: ContainerIx) -> impl Iterator<Item = StoryOutcome> {
    let now = run.world().now();
    let of = move |story: &&Story| story.of == master && story.began <= now;
    let told = run.stories().all().rev().filter(of);
    told.filter_map(move |story| Some(story.until(now)?.outcome))
}

/// The key that was written last by hand and is there, or has been before its master went.
pub(crate) fn written(run: &Run) -> Option<String> {
    let typed = until(run.index().typed(), run.log().len());
    let mut operations = run.world().history().operations().rev().peekable();
    typed.iter().rev().take(LAST_LINES).find_map(|&place| {
        let of_line =
            std::iter::from_fn(|| operations.next_if(|it| run.log()[place].id <= it.after));
        // Of many keys the first one stands for all.
        let write = of_line.filter(|it| is_typed(it) && 0 < it.times_applied()).last()?;
        let key = write.keys().into_iter().next()?;
        let is_there = run.world().nodes().any(|(_, node)| node.keyspace().get(&key).is_some());
        String::from_utf8(key.into()).ok().filter(|_| is_there)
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
            && read.keys().iter().any(|own| own == key)
    })
}
