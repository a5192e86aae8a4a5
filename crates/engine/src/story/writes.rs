//! The writes that a failure affected. Each is stored as a time, so that they can be counted up to any point.

use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Arrange;

/// The writes of all clients that a failure affected, from the history of operations.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Writes {
    /// Since when a client is known to be writing. Without one, a count of zero rejected writes means nothing.
    pub observed_since: Option<Time>,
    /// The time of each rejected write.
    pub refused: Vec<Time>,
    /// The time of each write whose client gave up waiting for a reply. It may or may not have been applied.
    pub unanswered: Vec<Time>,
    /// The time at which each acknowledged write was lost.
    pub lost: Vec<Time>,
}

impl Writes {
    /// The writes as known at `now`. `recovered` has the times of loss and recovery of the writes that were later
    /// recovered.
    pub(super) fn until(&self, now: Time, recovered: &[(Time, Time)]) -> Writes {
        let before = |all: &[Time]| all.iter().copied().filter(|at| *at <= now).collect();
        let mut lost: Vec<Time> = before(&self.lost);
        lost.extend(recovered.iter().filter(|it| (it.0..it.1).contains(&now)).map(|it| it.0));
        lost.arrange(Ord::cmp);
        Writes {
            observed_since: self.observed_since.filter(|at| *at <= now),
            refused: before(&self.refused),
            unanswered: before(&self.unanswered),
            lost,
        }
    }
}
