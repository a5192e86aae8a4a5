//! The sparse HyperLogLog encoding, which stores the registers as runs of equal values.
//!
//! Up to 64 zeros take one byte, and more take two. Up to four equal values of at most 32 take one byte. How runs are
//! split and merged is visible in the stored string, so it is done exactly as in Redis: `hllSparseSet` (hyperloglog.c).

use super::REGISTERS;

/// The largest value that a run can have.
const MAX_RUN_VALUE: u8 = 32;
const MAX_VALUE_RUN_LEN: usize = 4;
/// The most zeros in one byte.
const MAX_ZEROS: usize = 64;
/// How many runs are scanned for merging after an update.
const MERGE_SCAN_RUNS: usize = 5;

/// Some registers in a row with the same value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RegisterRun {
    /// The value of each register in the run.
    pub value: u8,
    /// The number of registers.
    pub len: usize,
}

impl RegisterRun {
    /// The encoded size in bytes.
    fn bytes(self) -> usize {
        if self.is_long() { 2 } else { 1 }
    }
    /// Whether this is a long run of zeros, which takes two bytes.
    pub fn is_long(self) -> bool {
        self.value == 0 && MAX_ZEROS < self.len
    }
}

/// The runs that together cover all registers.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Runs(Vec<RegisterRun>);

impl Default for Runs {
    fn default() -> Runs {
        Runs(vec![RegisterRun { value: 0, len: REGISTERS }])
    }
}

impl Runs {
    /// Parses the encoded runs. `None` unless they cover exactly all registers.
    pub(super) fn parse(mut bytes: &[u8]) -> Option<Runs> {
        let mut runs = Vec::new();
        while let [byte, rest @ ..] = bytes {
            let low = usize::from(byte & 0x3f);
            bytes = rest;
            runs.push(match byte >> 6 {
                0 => RegisterRun { value: 0, len: low + 1 },
                1 => {
                    let (&second, rest) = rest.split_first()?;
                    bytes = rest;
                    RegisterRun { value: 0, len: (low << 8 | usize::from(second)) + 1 }
                }
                _ => RegisterRun { value: (byte >> 2 & 0x1f) + 1, len: usize::from(byte & 3) + 1 },
            });
        }
        let covered: usize = runs.iter().map(|run| run.len).sum();
        (covered == REGISTERS).then_some(Runs(runs))
    }
    /// Encodes the runs.
    pub(super) fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(self.0.len() + 2);
        for run in &self.0 {
            let len = run.len - 1;
            match run.value {
                0 if run.is_long() => bytes.extend([0x40 | (len >> 8) as u8, len as u8]),
                0 => bytes.push(len as u8),
                value => bytes.push(0x80 | (value - 1) << 2 | len as u8),
            }
        }
        bytes
    }
    pub(super) fn all(&self) -> &[RegisterRun] {
        &self.0
    }
    pub(super) fn registers(&self) -> Vec<u8> {
        self.0.iter().flat_map(|run| std::iter::repeat_n(run.value, run.len)).collect()
    }

    /// Raises register `at` to `value` and returns whether it changed. `None` if the sparse encoding cannot hold the
    /// value, or would exceed `most_bytes`.
    pub(super) fn raise(&mut self, at: usize, value: u8, most_bytes: usize) -> Option<bool> {
        if MAX_RUN_VALUE < value {
            return None;
        }
        let mut run_end = 0;
        let run_ix = self.0.iter().position(|run| {
            run_end += run.len;
            at < run_end
        })?;
        let old = self.0[run_ix];
        if value <= old.value {
            return Some(false);
        }
        let before = RegisterRun { len: at + old.len - run_end, ..old };
        let after = RegisterRun { len: run_end - at - 1, ..old };
        let new: Vec<RegisterRun> = [before, RegisterRun { value, len: 1 }, after]
            .into_iter()
            .filter(|run| run.len != 0)
            .collect();
        let new_bytes = new.iter().map(|run| run.bytes()).sum::<usize>();
        let size = self.0.iter().map(|run| run.bytes()).sum::<usize>() + new_bytes - old.bytes();
        if old.bytes() < new_bytes && most_bytes < size {
            return None;
        }
        self.0.splice(run_ix..=run_ix, new);
        self.join_from(run_ix.saturating_sub(1));
        Some(true)
    }

    /// Merges adjacent runs with equal non-zero values, scanning a few runs from index `at`.
    fn join_from(&mut self, mut at: usize) {
        for _ in 0..MERGE_SCAN_RUNS {
            let Some([one, other]) = self.0.get(at..at + 2) else { return };
            let len = one.len + other.len;
            let is_same_value = one.value != 0 && one.value == other.value;
            if is_same_value && len <= MAX_VALUE_RUN_LEN {
                self.0[at + 1].len = len;
                self.0.remove(at);
            } else {
                at += 1;
            }
        }
    }
}
