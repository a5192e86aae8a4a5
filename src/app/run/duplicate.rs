//! A copy of a run, for work that should leave no branch behind.

use super::Run;

impl Run {
    /// Branches that are still being restored are not copied.
    pub(crate) fn duplicate(&self) -> Run {
        Run {
            timeline: self.timeline.clone(),
            built: self.built.clone(),
            warnings: self.warnings.clone(),
            servers: self.servers.clone(),
            names: self.names.clone(),
            removed: self.removed.clone(),
            ids: self.ids.clone(),
            places: self.places.clone(),
            dialed: self.dialed.clone(),
            books: self.books.clone(),
            arrived: self.arrived.clone(),
            aside: self.aside.clone(),
            left: self.left.clone(),
            numbers: self.numbers.clone(),
            declared_hosts: self.declared_hosts.clone(),
            owed: Default::default(),
            survival: Default::default(),
            census: Default::default(),
            diagnosis: Default::default(),
            ..*self
        }
    }
}
