//! What became of writes while a story went on: each with its moment, so that they can be counted at any.

use crate::words::Time;
use crate::words::order::Arrange;

/// The writes of all clients that a failure affected, from the history of operations.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Writes {
    /// Since when a client is known to write: without one nothing could be refused.
    pub watched: Option<Time>,
    /// When a write was refused.
    pub refused: Vec<Time>,
    /// When somebody gave up waiting for an answer: nobody knows whether that write was done.
    pub unanswered: Vec<Time>,
    /// When an acknowledged write was lost.
    pub lost: Vec<Time>,
}

impl Writes {
    /// `recovered`: when writes were lost that came back, and when they did.
    pub(super) fn until(&self, now: Time, recovered: &[(Time, Time)]) -> Writes {
        let before = |all: &[Time]| all.iter().copied().filter(|at| *at <= now).collect();
        let mut lost: Vec<Time> = before(&self.lost);
        lost.extend(recovered.iter().filter(|it| (it.0..it.1).contains(&now)).map(|it| it.0));
        lost.arrange(Ord::cmp);
        Writes {
            watched: self.watched.filter(|at| *at <= now),
            refused: before(&self.refused),
            unanswered: before(&self.unanswered),
            lost,
        }
    }
}
