//! Copies a run, for trial simulations that must not add branches to the original.

use super::Run;

impl Run {
    /// Branches that are still being restored are not copied.
    pub(crate) fn duplicate(&self) -> Run {
        Run {
            timeline: self.timeline.clone(),
            initial_spec: self.initial_spec.clone(),
            warnings: self.warnings.clone(),
            servers: self.servers.clone(),
            names: self.names.clone(),
            removed: self.removed.clone(),
            ids: self.ids.clone(),
            places: self.places.clone(),
            dialed: self.dialed.clone(),
            all_branch_data: self.all_branch_data.clone(),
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
