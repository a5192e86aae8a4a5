//! The diagnosis of the cluster at the cursor.

use super::Run;
use super::action_impact::changes_cluster;
use super::keys::Position;
use crate::internal::diagnosis::{Diagnosis, Waiting};
use crate::what_if::is_pasted;
use crate::what_if::outage::listed;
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
        if self.is_as_pasted() { listed::shown(self.world(), diagnosis) } else { diagnosis }
    }

    /// Whether the cluster is down, and waiting may end that.
    pub(crate) fn may_recover(&self) -> bool {
        let diagnosis = self.diagnosis();
        diagnosis.is_down && diagnosis.waiting != Waiting::No
    }

    pub(crate) fn is_pasted(&self) -> bool {
        is_pasted(self.built())
    }

    /// A listing says nothing about keys, so its nodes have no count until the user adds some.
    pub(crate) fn has_unknown_keys(&self) -> bool {
        self.key_census().total().total() == 0 && self.is_pasted()
    }

    /// Whether the run stands for a listing. Writing keys does not end that.
    pub(crate) fn is_as_pasted(&self) -> bool {
        self.is_pasted()
            && !self.timeline.actions_played().iter().any(|(_, action)| changes_cluster(action))
    }
}
