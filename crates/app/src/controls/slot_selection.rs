//! The slots that the user has selected on the ring in order to move them to another master.
//!
//! The user drags them to the target or picks the target in a card. Playback is suspended meanwhile. The migration
//! itself is in `slot_migration`.

use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::ContainerState;

/// The number of slots selected from a longer range: few enough to migrate in seconds, and enough to be visible on the
/// ring.
pub(crate) const DEFAULT_SELECTION_SIZE: u16 = 500;

/// A partial selection starts at a multiple of this, which is easier to read.
const SELECTION_ALIGNMENT: u16 = 100;

/// A range of slots selected for migration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SlotSelection {
    /// The first and last selected slot.
    pub slots: (u16, u16),
    /// The owner's contiguous slot range that contains the selection.
    pub owner_range: (u16, u16),
    /// The selected key, if the user picked a key instead of slots.
    pub key: Option<String>,
    /// The master that owns the slots, or `None` if no running node claims them.
    pub owner: Option<ContainerIx>,
    /// The masters that can receive the slots.
    pub targets: Vec<ContainerIx>,
    /// The master among `targets` that is currently the drop target.
    pub drop_target: Option<ContainerIx>,
    /// Whether the slots are being dragged with a pointer.
    pub is_dragging: bool,
    /// The slot at which the selection was made.
    pub(super) anchor_slot: u16,
}

impl SlotSelection {
    pub(super) fn select_at(run: &Run, anchor_slot: u16, key: Option<String>) -> SlotSelection {
        let anchor_slot = anchor_slot.min(Slot::COUNT - 1);
        let owner = Slot::new(anchor_slot).and_then(|slot| owner(run, slot));
        let ranges = owner.and_then(|ix| run.world().node(ix)).map(|node| {
            let ranges = node.cluster().me().slots().ranges();
            ranges.into_iter().map(|(first, last)| (first.number(), last.number()))
        });
        let containing = ranges.and_then(|mut owned_ranges| {
            owned_ranges.find(|(first, last)| (*first..=*last).contains(&anchor_slot))
        });
        let range = containing.unwrap_or((anchor_slot, anchor_slot));
        SlotSelection {
            slots: if key.is_some() {
                (anchor_slot, anchor_slot)
            } else {
                default_selection(range, anchor_slot)
            },
            owner_range: range,
            key,
            owner,
            targets: owner.map(|from| eligible_targets(run, from)).unwrap_or_default(),
            drop_target: None,
            is_dragging: false,
            anchor_slot,
        }
    }
    /// Selects the slots that change their master if the boundary at which these were taken moves by `offset`.
    pub(crate) fn shift_boundary(&mut self, run: &Run, offset: i16) {
        let (after, before) =
            (self.anchor_slot, self.anchor_slot.checked_sub(1).unwrap_or(Slot::COUNT - 1));
        let (from, to) = if offset < 0 { (before, after) } else { (after, before) };
        let (selection, extra_slots) =
            (SlotSelection::select_at(run, from, None), offset.unsigned_abs().saturating_sub(1));
        let slots = if offset < 0 {
            (from.saturating_sub(extra_slots).max(selection.owner_range.0), from)
        } else {
            (from, (from + extra_slots).min(selection.owner_range.1))
        };
        let target = Slot::new(to)
            .and_then(|slot| owner(run, slot))
            .filter(|it| selection.targets.contains(it));
        let (targets, drop_target) = (target.into_iter().collect(), target.filter(|_| offset != 0));
        *self = SlotSelection {
            slots,
            targets,
            drop_target,
            is_dragging: true,
            anchor_slot: after,
            ..selection
        };
    }
    /// Whether the default selection covers only a part of the owner's contiguous range.
    pub fn is_partial(&self) -> bool {
        self.key.is_none()
            && default_selection(self.owner_range, self.anchor_slot) != self.owner_range
    }
}

/// Returns `DEFAULT_SELECTION_SIZE` slots of a range around the slot `at`, or the whole range if it is short.
pub(super) fn default_selection((first, last): (u16, u16), at: u16) -> (u16, u16) {
    let count = last - first + 1;
    // Take the whole range instead of leaving a small remainder.
    if count <= DEFAULT_SELECTION_SIZE + DEFAULT_SELECTION_SIZE / 2 {
        return (first, last);
    }
    let begin =
        at.saturating_sub(DEFAULT_SELECTION_SIZE / 2) / SELECTION_ALIGNMENT * SELECTION_ALIGNMENT;
    let begin = begin.clamp(first, last + 1 - DEFAULT_SELECTION_SIZE);
    (begin, begin + DEFAULT_SELECTION_SIZE - 1)
}

/// Returns the master that claims `slot`. If several do, the one with the highest config epoch wins.
pub fn owner(run: &Run, slot: Slot) -> Option<ContainerIx> {
    let claims = run.world().nodes().filter(|(_, node)| {
        let me = node.cluster().me();
        me.is_master() && me.slots().contains(slot)
    });
    claims.max_by_key(|(_, node)| node.cluster().me().config_epoch()).map(|(ix, _)| ix)
}

/// Returns the running masters that know `from` and can therefore receive its slots. Empty unless `from` is running.
pub(crate) fn eligible_targets(run: &Run, from: ContainerIx) -> Vec<ContainerIx> {
    let world = run.world();
    let Some(id) = world.node(from).map(|node| node.cluster().myself()) else { return Vec::new() };
    let is_running = |ix: ContainerIx| world.state(ix) == ContainerState::Running;
    let can_receive = |ix: &ContainerIx| {
        let knows_source = world.node(*ix).is_some_and(|node| {
            let cluster = node.cluster();
            cluster.me().is_master() && cluster.peers().any(|(_, peer)| peer.id() == id)
        });
        *ix != from && knows_source && is_running(*ix)
    };
    let servers = run.shown_servers().iter().copied();
    servers.filter(|ix| can_receive(ix) && is_running(from)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_selection_is_aligned_and_stays_within_its_range() {
        assert_eq!(default_selection((0, 5460), 2730), (2400, 2899));
        assert_eq!(default_selection((0, 5460), 10), (0, 499));
        assert_eq!(default_selection((5461, 10922), 5470), (5461, 5960));
        assert_eq!(default_selection((5461, 10922), 10922), (10423, 10922));
        assert_eq!(default_selection((100, 700), 300), (100, 700), "a short range is taken whole");
    }
}
