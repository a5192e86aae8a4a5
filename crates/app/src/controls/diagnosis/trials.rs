//! Keeps the results of trying each remedy up to date with the run.
//!
//! An action that changes the cluster discards the results. While time merely passes, they are refreshed in the
//! background. Whenever playback stops, the remedies are tried again at exactly that moment.

use crate::simulation::run::keys::Position;
use crate::simulation::run::{Run, action_impact};
use slotlab_common::primitives::Millis;
use slotlab_engine::diagnosis::Diagnosis;
use slotlab_what_if::analysis::remedy::{EVENTS_PER_CALL, Recovery, Remedies, Remedy, Source};
use std::mem::{Discriminant, discriminant};
use std::sync::Arc;

/// During playback, results are refreshed once they reach this age.
const REFRESH_AGE: Millis = Millis(1000);
/// After a longer jump in time, the previous results are hidden.
const MAX_JUMP: Millis = Millis(5000);
/// The minimum pause between two searches during playback, in wall microseconds.
const MIN_IDLE_US: u64 = 1_500_000;

/// A comparable summary of a trial: the kind of recovery, whether the remedy works, and the number of lost shards.
pub(crate) type Verdict = (Discriminant<Recovery>, bool, usize);

pub(crate) fn verdict(remedy: &Remedy) -> Option<Verdict> {
    let outcome = remedy.outcome.as_ref()?;
    Some((discriminant(&outcome.service), remedy.works(), outcome.lost_shards.len()))
}

pub(crate) fn source(run: &Run) -> Source {
    Source::of(run.world(), &run.key_census())
}

#[derive(Debug)]
pub(crate) struct Trials {
    latest: Remedies,
    position: Position,
    diagnosis: Arc<Diagnosis>,
    /// The finished search that stays listed until the latest is done, and whether its results are still valid.
    previous: Option<(Remedies, bool)>,
    /// When the latest search began and last advanced, in wall microseconds.
    wall_times: (u64, u64),
}

impl Trials {
    #[inline(never)]
    pub(crate) fn new(run: &Run, wall_us: u64) -> Trials {
        Trials {
            latest: Remedies::new(run.world(), source(run)),
            position: run.position(),
            diagnosis: run.diagnosis(),
            previous: None,
            wall_times: (wall_us, wall_us),
        }
    }

    /// Starts a new search if the run has changed or advanced enough.
    #[inline(never)]
    pub(crate) fn follow(&mut self, run: &Run, wall_us: u64, is_playing: bool) {
        if self.position == run.position() {
            return;
        }
        if self.has_other_actions(run) {
            *self = Trials::new(run, wall_us);
            return;
        }
        let (tried_at, now) = (self.listed().world().now(), run.world().now());
        let has_jumped = now < tried_at || !is_playing && tried_at + MAX_JUMP < now;
        let has_same_causes = self.diagnosis.causes().eq(run.diagnosis().causes());
        let (began, ended) = self.wall_times;
        let has_rested = ended + MIN_IDLE_US.max(ended - began) <= wall_us;
        let is_due = !self.is_running() && has_rested && tried_at + REFRESH_AGE <= now;
        if is_playing && has_same_causes && !is_due && self.latest.world().now() <= now {
            return;
        }
        let old = std::mem::replace(self, Trials::new(run, wall_us));
        let previous = if old.is_running() { old.previous } else { Some((old.latest, true)) };
        self.previous = previous
            .filter(|_| self.is_running())
            .map(|(remedies, is_valid)| (remedies, is_valid && has_same_causes && !has_jumped));
    }

    fn has_other_actions(&self, run: &Run) -> bool {
        let ((branch, .., applied_count), timeline) = (self.position, run.timeline());
        branch != timeline.current_branch()
            || timeline
                .applied_actions()
                .get(applied_count..)
                .is_none_or(|since| since.iter().any(|(_, it)| action_impact::changes(it)))
    }

    /// Runs one slice of the search. Returns whether the list has changed.
    pub(crate) fn advance(&mut self, wall_us: u64) -> bool {
        let has_changed = self.latest.advance(EVENTS_PER_CALL);
        self.wall_times.1 = wall_us;
        self.previous.take_if(|_| self.latest.is_done());
        self.latest.is_done() || has_changed && self.previous.is_none()
    }

    pub(crate) fn is_running(&self) -> bool {
        !self.latest.is_done()
    }

    pub(crate) fn listed(&self) -> &Remedies {
        self.previous.as_ref().map_or(&self.latest, |it| &it.0)
    }

    /// Whether the listed remedies are only placeholders, because their results may be stale.
    pub(crate) fn is_outdated(&self) -> bool {
        matches!(self.previous, Some((_, false)))
    }

    pub(crate) fn results(&self) -> Option<&Remedies> {
        Some(self.listed()).filter(|it| it.is_done() && !self.is_outdated())
    }

    /// Returns the remedy if it has been tried at exactly the run's current position.
    pub(crate) fn current(&self, run: &Run, id: u32) -> Option<&Remedy> {
        let is_current = self.position == run.position() && self.previous.is_none();
        self.latest.get(id).filter(|it| is_current && it.outcome.is_some())
    }
}
