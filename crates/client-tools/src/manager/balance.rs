//! Computes how many slots each master gives or receives in `--cluster rebalance`.
//!
//! Shares are C floats truncated to integers. The remainder is distributed in turn among the receiving masters. In
//! Redis: the middle of `clusterManagerCommandRebalance`.

use slotlab_common::primitives::Slot;

/// A master's slot count, weight and balance.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct SlotShare {
    /// The master's index in the cluster's node list.
    pub node: usize,
    /// Its slots now.
    pub slots: u32,
    /// Its weight.
    pub weight: f32,
    /// The number of slots to give away; negative for slots to receive.
    pub balance: i32,
}

/// Computes the balances. Returns whether any master deviates from its share by more than `threshold` percent.
pub fn compute_balances(shares: &mut [SlotShare], total_weight: f32, threshold: f32) -> bool {
    let mut exceeds_threshold = false;
    for share in &mut *shares {
        let expected = to_int(f32::from(Slot::COUNT) / total_weight * share.weight);
        share.balance = (share.slots as i32).wrapping_sub(expected);
        exceeds_threshold |= threshold > 0.0
            && match share.slots {
                0 => expected > 1,
                slots => error(expected, slots) > threshold,
            };
    }
    exceeds_threshold
}

/// Casts as C does: NaN and out-of-range values become `i32::MIN`.
fn to_int(number: f32) -> i32 {
    if number.is_nan() || number.abs() >= 2_147_483_648.0 { i32::MIN } else { number as i32 }
}

/// The deviation from the expected share, in percent.
fn error(expected: i32, slots: u32) -> f32 {
    (100.0 - 100.0 * f64::from(expected) / f64::from(slots)).abs() as f32
}

/// Gives the receivers one more slot each, in turn, until the balances sum to zero.
pub fn distribute_remainder(shares: &mut [SlotShare]) {
    let mut left = shares.iter().fold(0_i32, |sum, share| sum.wrapping_add(share.balance));
    while left > 0 && shares.iter().any(|share| share.balance <= 0) {
        for share in shares.iter_mut().filter(|share| share.balance <= 0) {
            if left > 0 {
                share.balance -= 1;
                left -= 1;
            }
        }
    }
}

/// The transfers that settle `shares`, which must be sorted by ascending balance: source, target and slot count. The
/// largest giver is paired with the largest receiver until all are settled.
pub fn transfers(mut shares: Vec<SlotShare>) -> impl Iterator<Item = (usize, usize, i32)> {
    let (mut first, mut last) = (0, shares.len().saturating_sub(1));
    let next = move || {
        let (taker, giver) = (first < last).then(|| (shares[first], shares[last]))?;
        let count = taker.balance.wrapping_abs().min(giver.balance.wrapping_abs());
        shares[first].balance = taker.balance.wrapping_add(count);
        shares[last].balance = giver.balance.wrapping_sub(count);
        first += usize::from(shares[first].balance == 0);
        last -= usize::from(shares[last].balance == 0);
        Some((giver.node, taker.node, count))
    };
    std::iter::from_fn(next).filter(|(.., count)| 0 < *count)
}

#[cfg(test)]
mod tests {
    use super::{SlotShare, compute_balances, distribute_remainder};

    fn check(masters: &[(u32, f32)], expected: &[i32]) {
        let share = |(node, &(slots, weight)): (usize, &(u32, f32))| SlotShare {
            node,
            slots,
            weight,
            balance: 0,
        };
        let mut shares: Vec<SlotShare> = masters.iter().enumerate().map(share).collect();
        let total = masters.iter().map(|(_, weight)| weight).sum();
        assert!(compute_balances(&mut shares, total, 2.0));
        distribute_remainder(&mut shares);
        let balances: Vec<i32> = shares.iter().map(|share| share.balance).collect();
        assert_eq!(balances, expected);
    }

    #[test]
    fn the_rounding_remainder_goes_to_the_receiving_masters() {
        check(&[(5461, 1.0), (5462, 1.0), (5461, 1.0), (0, 1.0)], &[1365, 1366, 1365, -4096]);
        check(&[(16_384, 1.0), (0, 1.0), (0, 1.0)], &[10_923, -5462, -5461]);
    }

    #[test]
    fn a_weight_of_nothing_takes_everything_away() {
        check(&[(8192, 1.0), (8192, 0.0)], &[-8192, 8192]);
    }
}
