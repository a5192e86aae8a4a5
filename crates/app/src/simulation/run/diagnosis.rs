//! Computes and caches the diagnosis of the cluster at the cursor, including clusters built from pasted node listings.

use super::Run;
use super::action_impact::changes_cluster;
use super::keys::Position;
use slotlab_engine::diagnosis::{Diagnosis, SelfRecovery};
use slotlab_engine::sim::Action;
use slotlab_what_if::analysis::is_pasted;
use slotlab_what_if::analysis::outage::next_step::{NextStep, is_listed_down};
use slotlab_what_if::analysis::outage::pasted;
use std::sync::{Arc, Mutex, PoisonError};

#[derive(Debug, Default)]
pub(super) struct DiagnosisCache(Mutex<Option<(Position, Arc<Diagnosis>)>>);

impl Run {
    pub(crate) fn diagnosis(&self) -> Arc<Diagnosis> {
        let position = self.position();
        let mut cache = self.diagnosis.0.lock().unwrap_or_else(PoisonError::into_inner);
        cache.take_if(|it| it.0 != position);
        cache.get_or_insert_with(|| (position, Arc::new(self.diagnose()))).1.clone()
    }

    fn diagnose(&self) -> Diagnosis {
        let diagnosis = Diagnosis::of(self.world());
        if self.is_as_pasted() { pasted::diagnose(self.world(), diagnosis) } else { diagnosis }
    }

    /// The advice shown instead of remedies while the outage comes from a pasted listing, not from the user's actions.
    pub(crate) fn next_step(&self) -> Option<NextStep> {
        if !self.is_pasted() {
            return None;
        }
        let (spec, world) = (self.initial_spec(), self.world());
        let step = NextStep::of(spec, &self.diagnosis())?;
        let is_still_down = |ix| is_listed_down(spec, ix) && !world.is_up(ix);
        (self.is_as_pasted() || world.availability().owners().into_iter().any(is_still_down))
            .then_some(step)
    }

    /// Whether a command was sent at exactly this moment. It has had no effect yet, so a trial would credit its effect to
    /// each remedy.
    pub(crate) fn has_command_in_flight(&self) -> bool {
        let now = self.world().now();
        let mut latest = self.timeline.applied_actions().iter().rev().take_while(|it| it.0 == now);
        latest.any(|(_, action)| {
            matches!(action, Action::Command { .. } | Action::RunJob { .. })
                && changes_cluster(action)
        })
    }

    /// Whether the cluster is down, and waiting may end that.
    pub(crate) fn may_recover(&self) -> bool {
        let diagnosis = self.diagnosis();
        diagnosis.is_down && diagnosis.self_recovery != SelfRecovery::No
    }

    pub(crate) fn is_pasted(&self) -> bool {
        is_pasted(self.initial_spec())
    }

    /// A listing says nothing about keys, so its nodes have no count until the user adds some.
    pub(crate) fn has_unknown_keys(&self) -> bool {
        self.key_census().total().total() == 0 && self.is_pasted()
    }

    /// Whether the cluster is still as the pasted listing describes it. Writing keys does not count as a change.
    pub(crate) fn is_as_pasted(&self) -> bool {
        self.is_pasted()
            && !self.timeline.applied_actions().iter().any(|(_, action)| changes_cluster(action))
    }
}
