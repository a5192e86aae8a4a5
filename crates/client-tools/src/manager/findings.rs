//! The result of `redis-cli --cluster check`, and the flag that turns a check into a `fix`.

use super::shell::ManagerIo;

/// The result of a cluster check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CheckFindings {
    /// Whether the cluster is healthy, possibly after a repair.
    pub is_healthy: bool,
    /// The number of problems reported, whether or not they were repaired.
    pub errors: usize,
}

impl CheckFindings {
    pub(super) fn record_problem(&mut self, shell: &mut ManagerIo, text: &str) {
        shell.error(text);
        self.is_healthy = false;
        self.errors += 1;
    }
}

/// Whether a check repairs the problems that it finds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fix {
    /// Only report, as `check` does and as other commands do before they act.
    No,
    /// Repair, as `fix` does.
    Yes,
}
