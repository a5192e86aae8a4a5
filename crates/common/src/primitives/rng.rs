//! Seeded random numbers.
//!
//! Each node, each client and the network has its own [`Rng`], derived from the run's [`Seed`], so
//! adding a node does not change the random sequences of the others.

use rand_xoshiro::Xoshiro256PlusPlus;
use rand_xoshiro::rand_core::{Rng as _, SeedableRng};
use serde::{Deserialize, Serialize};

/// The seed of a run. The same specification, seed and actions always give the same result.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Seed(pub u64);

/// A deterministic random number generator (xoshiro256++). Not for cryptography.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rng(Xoshiro256PlusPlus);

impl Rng {
    /// Creates the generator for stream number `stream` of `seed`. Each stream has its own sequence.
    pub fn new(seed: Seed, stream: u64) -> Rng {
        Rng(Xoshiro256PlusPlus::seed_from_u64(
            seed.0 ^ stream.wrapping_mul(0x9E37_79B9_7F4A_7C15).rotate_left(17),
        ))
    }
    /// The next 64 random bits.
    #[inline]
    pub fn next_u64(&mut self) -> u64 {
        self.0.next_u64()
    }
    /// A number in `0..bound`, near enough to uniform (multiply-shift). `bound` must not be 0.
    #[inline]
    pub fn below(&mut self, bound: u64) -> u64 {
        debug_assert!(bound > 0, "there is no number below 0");
        let random = self.0.next_u64();
        if bound >> 32 == 0 {
            // The same product in two 32-bit halves, because wasm needs a function call for a 128-bit multiplication.
            return ((random >> 32) * bound + (((random & 0xFFFF_FFFF) * bound) >> 32)) >> 32;
        }
        ((u128::from(random) * u128::from(bound)) >> 64) as u64
    }
    /// 20 random bytes, for ids.
    pub fn bytes20(&mut self) -> [u8; 20] {
        let mut bytes = [0; 20];
        for chunk in bytes.chunks_mut(8) {
            let word = self.next_u64().to_le_bytes();
            chunk.copy_from_slice(&word[..chunk.len()]);
        }
        bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_below_a_bound_is_the_top_of_the_wide_product() {
        let mut rng = Rng::new(Seed(1), 0);
        for bound in [1, 60, 2000, u64::from(u32::MAX), 1 << 32, u64::MAX].repeat(1000) {
            let wide = u128::from(rng.clone().next_u64()) * u128::from(bound);
            assert_eq!(u128::from(rng.below(bound)), wide >> 64);
        }
    }
}
