//! What became of writes while a story went on: each with its moment, so that they can be counted at any.

use crate::words::Time;

/// Writes of applications, and what servers found out themselves.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Writes {
    /// Since when an application is known to write: without one nothing could be refused.
    pub watched: Option<Time>,
    /// When a write was refused.
    pub refused: Vec<Time>,
    /// When somebody gave up waiting for an answer: nobody knows whether that write was done.
    pub unanswered: Vec<Time>,
    /// When an acknowledged write was found to be gone.
    pub lost: Vec<Time>,
}

impl Writes {
    pub(super) fn until(&self, now: Time) -> Writes {
        let before = |all: &[Time]| all.iter().copied().filter(|at| *at <= now).collect();
        Writes {
            watched: self.watched.filter(|at| *at <= now),
            refused: before(&self.refused),
            unanswered: before(&self.unanswered),
            lost: before(&self.lost),
        }
    }
}
