//! Slots that a person has in hand: taken from the ring, to be given to another master.
//!
//! A pointer carries them there; who has none chooses the master in a card. Time stands still meanwhile.
//! Absent: the way that they go then (`slot_migration`), and where all that is drawn.

pub use slotlab_protocol::msg::handful::SlotsMsg;

use crate::app::run::Run;
use crate::shapes::spec::ContainerIx;
use crate::sim::ContainerState;
use crate::words::Slot;

/// So many slots are taken out of a longer run: few enough to be there in seconds, and a part of the ring that
/// one sees.
pub const PIECE: u16 = 500;
/// A piece begins at a round number: that is read at a glance.
const ROUND: u16 = 100;

/// Slots in hand.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Handful {
    /// The first and the last of them.
    pub slots: (u16, u16),
    /// The run that they are of: slots side by side of one master.
    pub run: (u16, u16),
    /// The key that was taken, if it was one.
    pub key: Option<String>,
    /// Who has them; None if nobody answers for them.
    pub owner: Option<ContainerIx>,
    /// The masters that could have them.
    pub takers: Vec<ContainerIx>,
    /// The one of these that they are over.
    pub over: Option<ContainerIx>,
    /// Whether a pointer carries them.
    pub carried: bool,
    /// Where they were taken.
    pub(super) at: u16,
}

impl Handful {
    pub(super) fn take(run: &Run, at: u16, key: Option<String>) -> Handful {
        let at = at.min(Slot::COUNT - 1);
        let owner = Slot::new(at).and_then(|slot| owner(run, slot));
        let ranges = owner.and_then(|ix| run.world().node(ix)).map(|node| {
            let ranges = node.cluster().me().slots().ranges();
            ranges.into_iter().map(|(first, last)| (first.number(), last.number()))
        });
        let own =
            ranges.and_then(|mut all| all.find(|(first, last)| (*first..=*last).contains(&at)));
        let run_of = own.unwrap_or((at, at));
        Handful {
            slots: if key.is_some() { (at, at) } else { piece(run_of, at) },
            run: run_of,
            key,
            owner,
            takers: owner.map(|from| takers(run, from)).unwrap_or_default(),
            over: None,
            carried: false,
            at,
        }
    }
    /// Selects the slots that change their master if the boundary at which these were taken moves by `offset`.
    pub(crate) fn shift_boundary(&mut self, run: &Run, offset: i16) {
        let (after, before) = (self.at, self.at.checked_sub(1).unwrap_or(Slot::COUNT - 1));
        let (from, to) = if offset < 0 { (before, after) } else { (after, before) };
        let (taken, more) =
            (Handful::take(run, from, None), offset.unsigned_abs().saturating_sub(1));
        let slots = if offset < 0 {
            (from.saturating_sub(more).max(taken.run.0), from)
        } else {
            (from, (from + more).min(taken.run.1))
        };
        let target =
            Slot::new(to).and_then(|slot| owner(run, slot)).filter(|it| taken.takers.contains(it));
        let (takers, over) = (target.into_iter().collect(), target.filter(|_| offset != 0));
        *self = Handful { slots, takers, over, carried: true, at: after, ..taken };
    }
    /// Whether there are more slots beside them that could go with them.
    pub fn is_part(&self) -> bool {
        self.key.is_none() && piece(self.run, self.at) != self.run
    }
}

/// Some of a run of slots, around one of them.
pub(super) fn piece((first, last): (u16, u16), at: u16) -> (u16, u16) {
    let count = last - first + 1;
    // What would be left is no more than a splinter.
    if count <= PIECE + PIECE / 2 {
        return (first, last);
    }
    let begin = at.saturating_sub(PIECE / 2) / ROUND * ROUND;
    let begin = begin.clamp(first, last + 1 - PIECE);
    (begin, begin + PIECE - 1)
}

/// The master that answers for a slot: where two hold that they do, the one whose word is newer.
pub fn owner(run: &Run, slot: Slot) -> Option<ContainerIx> {
    let claims = run.world().nodes().filter(|(_, node)| {
        let me = node.cluster().me();
        me.is_master() && me.slots().contains(slot)
    });
    claims.max_by_key(|(_, node)| node.cluster().me().config_epoch()).map(|(ix, _)| ix)
}

/// The masters that can take slots of another: they answer, and know it.
pub fn takers(run: &Run, from: ContainerIx) -> Vec<ContainerIx> {
    let world = run.world();
    let Some(id) = world.node(from).map(|node| node.cluster().myself()) else { return Vec::new() };
    let runs = |ix: ContainerIx| world.state(ix) == ContainerState::Running;
    let takes = |ix: &ContainerIx| {
        let knows = world.node(*ix).is_some_and(|node| {
            let cluster = node.cluster();
            cluster.me().is_master() && cluster.peers().any(|(_, peer)| peer.id() == id)
        });
        *ix != from && knows && runs(*ix)
    };
    let all = run.shown_servers().iter().copied();
    all.filter(|ix| takes(ix) && runs(from)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_piece_is_round_and_stays_within_its_run() {
        assert_eq!(piece((0, 5460), 2730), (2400, 2899));
        assert_eq!(piece((0, 5460), 10), (0, 499));
        assert_eq!(piece((5461, 10922), 5470), (5461, 5960));
        assert_eq!(piece((5461, 10922), 10922), (10423, 10922));
        assert_eq!(piece((100, 700), 300), (100, 700), "no splinter is left");
    }
}
