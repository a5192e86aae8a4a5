//! What a check has found, and whether it repairs that.

use super::shell::ManagerIo;

/// What a check has found.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CheckFindings {
    /// Whether the cluster is in order, perhaps since it was repaired.
    pub in_order: bool,
    /// How many problems were told, repaired or not.
    pub errors: usize,
}

impl CheckFindings {
    pub(super) fn problem(&mut self, shell: &mut ManagerIo, text: &str) {
        shell.error(text);
        self.in_order = false;
        self.errors += 1;
    }
}

/// Whether what is found is to be repaired.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fix {
    /// `check` and all that look before they act.
    No,
    /// `fix`.
    Yes,
}
