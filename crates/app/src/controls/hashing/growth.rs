//! Counts the keys that move when a master joins, both with `redis-cli --cluster rebalance` and with hash mod N.

use super::key_list::KeyList;
use slotlab_client_tools::manager::balance::{
    SlotShare, compute_balances, distribute_remainder, transfers,
};
use slotlab_common::primitives::order::Arrange;

/// How many keys move to the new master, and between the existing ones.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Moves {
    pub(super) to_new: usize,
    pub(super) between: usize,
}

impl Moves {
    fn add(&mut self, (before, after): (usize, usize), new_master: usize, keys: usize) {
        if after == new_master {
            self.to_new += keys;
        } else if after != before {
            self.between += keys;
        }
    }
}

/// The owner of each slot after a rebalance. Masters are numbered from 0, and the new one is `masters`.
pub(super) fn rebalanced(owners: &[usize], masters: usize) -> Vec<usize> {
    let share = |node| SlotShare { node, slots: 0, weight: 1.0, balance: 0 };
    let mut shares: Vec<SlotShare> = (0..=masters).map(share).collect();
    owners.iter().for_each(|owner| shares[*owner].slots += 1);
    compute_balances(&mut shares, (masters + 1) as f32, 0.0);
    distribute_remainder(&mut shares);
    shares.arrange_by(|share| share.balance);
    let mut after = owners.to_vec();
    for (source, target, count) in transfers(shares) {
        let lowest = after.iter_mut().filter(|owner| **owner == source).take(count as usize);
        lowest.for_each(|owner| *owner = target);
    }
    after
}

pub(super) fn with_slots(
    list: &KeyList,
    before: &[usize],
    after: &[usize],
    masters: usize,
) -> Moves {
    let mut moves = Moves::default();
    for ((before, after), keys) in before.iter().zip(after).zip(&list.per_slot) {
        moves.add((*before, *after), masters, *keys);
    }
    moves
}

/// Counts the moves under hash mod N, using the same checksum and hash tags but the number of masters as the modulus.
pub(super) fn with_modulo(list: &KeyList, masters: usize) -> Moves {
    let mut moves = Moves::default();
    for checksum in list.checksums().map(usize::from) {
        moves.add((checksum % masters, checksum % (masters + 1)), masters, 1);
    }
    moves
}
