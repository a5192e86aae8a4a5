//! Copies a run, for trial simulations that must not add branches to the original.

use super::Run;
use super::branch_state::BranchData;
use slotlab_engine::timeline::Timeline;

impl Run {
    /// Branches that are still being restored are not copied.
    pub(crate) fn duplicate(&self) -> Run {
        self.duplicate_with(self.timeline.clone(), self.all_branch_data.clone())
    }

    /// Like `duplicate`, but copies only what has happened since `spare` had the same past.
    pub(crate) fn duplicate_reusing(&self, mut spare: Run) -> Run {
        let (Some((timeline, last_shared)), Some(data)) =
            (self.timeline.clone_reusing(spare.timeline), spare.all_branch_data.pop())
        else {
            return self.duplicate();
        };
        let data = self.branch_data().clone_reusing(data, timeline.whole_log(), last_shared);
        self.duplicate_with(timeline, vec![data])
    }

    fn duplicate_with(&self, timeline: Timeline, all_branch_data: Vec<BranchData>) -> Run {
        Run {
            timeline,
            initial_spec: self.initial_spec.clone(),
            warnings: self.warnings.clone(),
            servers: self.servers.clone(),
            names: self.names.clone(),
            removed: self.removed.clone(),
            ids: self.ids.clone(),
            places: self.places.clone(),
            dialed: self.dialed.clone(),
            all_branch_data,
            arrived_packets: self.arrived_packets.clone(),
            undone_branches: self.undone_branches.clone(),
            last_cursors: self.last_cursors.clone(),
            branch_numbers: self.branch_numbers.clone(),
            declared_hosts: self.declared_hosts.clone(),
            pending_branches: Default::default(),
            survival: Default::default(),
            census: Default::default(),
            diagnosis: Default::default(),
            ..*self
        }
    }
}
