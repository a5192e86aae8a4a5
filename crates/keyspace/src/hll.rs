//! HyperLogLog: estimates the number of distinct elements in at most 12 KB.
//!
//! A small one uses the run-length encoding in `sparse`, and is converted to the dense encoding when it outgrows that.
//! The last estimate is cached until a register changes. In Redis: hyperloglog.c.

mod sparse;

use bytes::Bytes;
use sparse::{RegisterRun, Runs};

/// How many registers there are.
pub const REGISTERS: usize = 1 << 14;
const HEADER: usize = 16;
const MAGIC: &[u8] = b"HYLL";
/// The longest run of zero bits that a register can record.
const MAX_ZERO_RUN: usize = 50;
/// `hll-sparse-max-bytes`.
const MAX_SPARSE_BYTES: usize = 3000;
/// The bit that marks the cached estimate as invalid.
const STALE: u64 = 1 << 63;

/// A HyperLogLog.
#[derive(Clone, PartialEq, Debug)]
pub struct Hll {
    registers: Registers,
    estimate: u64,
}

#[derive(Clone, PartialEq, Debug)]
enum Registers {
    Sparse(Runs),
    Dense(Vec<u8>),
}

/// Why a string is not a valid HyperLogLog.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HllParseError {
    /// Its header or length is wrong.
    InvalidHeader,
    /// It has a sparse header, but its runs do not cover exactly all registers.
    Corrupt,
}

impl Default for Hll {
    fn default() -> Hll {
        Hll { registers: Registers::Sparse(Runs::default()), estimate: 0 }
    }
}

impl Hll {
    /// Parses the string value in which Redis stores a HyperLogLog.
    pub fn parse(bytes: &[u8]) -> Result<Hll, HllParseError> {
        let (header, body) = bytes.split_at_checked(HEADER).ok_or(HllParseError::InvalidHeader)?;
        let registers = match header[4] {
            _ if !header.starts_with(MAGIC) => return Err(HllParseError::InvalidHeader),
            0 if body.len() == REGISTERS * 6 / 8 => Registers::Dense(unpack(body)),
            1 => Registers::Sparse(Runs::parse(body).ok_or(HllParseError::Corrupt)?),
            _ => return Err(HllParseError::InvalidHeader),
        };
        let estimate = header[8..].iter().rev().fold(0, |all, &byte| all << 8 | u64::from(byte));
        Ok(Hll { registers, estimate })
    }
    /// Encodes it as the string value that Redis stores.
    pub fn to_bytes(&self) -> Bytes {
        let (encoding, body) = match &self.registers {
            Registers::Dense(registers) => (0, pack(registers)),
            Registers::Sparse(runs) => (1, runs.to_bytes()),
        };
        let mut bytes = [MAGIC, &[encoding, 0, 0, 0]].concat();
        bytes.extend_from_slice(&self.estimate.to_le_bytes());
        bytes.extend_from_slice(&body);
        bytes.into()
    }
    /// Adds an element and returns whether a register changed.
    pub fn add(&mut self, element: &[u8]) -> bool {
        let hash = murmur64a(element, 0xadc8_3b19);
        let run = ((hash >> 14 | 1 << MAX_ZERO_RUN).trailing_zeros() + 1) as u8;
        self.raise(hash as usize % REGISTERS, run)
    }
    /// Raises register `at` to `value` if it is smaller, and returns whether it changed.
    pub fn raise(&mut self, at: usize, value: u8) -> bool {
        if let Registers::Sparse(runs) = &mut self.registers {
            match runs.raise(at, value, MAX_SPARSE_BYTES - HEADER) {
                Some(false) => return false,
                Some(true) => {
                    self.invalidate_estimate();
                    return true;
                }
                None => _ = self.make_dense(),
            }
        }
        let Registers::Dense(registers) = &mut self.registers else { return false };
        let is_raised = registers[at] < value;
        registers[at] = value.max(registers[at]);
        is_raised
    }
    /// Converts to the dense encoding. Returns whether it was sparse.
    pub fn make_dense(&mut self) -> bool {
        let was_sparse = !self.is_dense();
        self.registers = Registers::Dense(self.registers());
        was_sparse
    }
    /// Whether it uses the dense encoding.
    pub fn is_dense(&self) -> bool {
        matches!(self.registers, Registers::Dense(_))
    }
    /// The runs of the sparse encoding; `None` if it is dense.
    pub fn runs(&self) -> Option<&[RegisterRun]> {
        match &self.registers {
            Registers::Sparse(runs) => Some(runs.all()),
            Registers::Dense(_) => None,
        }
    }
    /// All registers.
    pub fn registers(&self) -> Vec<u8> {
        match &self.registers {
            Registers::Dense(registers) => registers.clone(),
            Registers::Sparse(runs) => runs.registers(),
        }
    }
    /// The cached estimate, if it is still valid.
    pub fn estimate(&self) -> Option<u64> {
        (self.estimate & STALE == 0).then_some(self.estimate)
    }
    /// Computes the estimate and caches it.
    pub fn count(&mut self) -> u64 {
        self.estimate = estimate(&self.registers());
        self.estimate
    }
    /// Invalidates the cached estimate.
    pub fn invalidate_estimate(&mut self) {
        self.estimate |= STALE;
    }
}

/// Splits every three bytes into four registers of six bits.
fn unpack(packed: &[u8]) -> Vec<u8> {
    let four = |&[a, b, c]: &[u8; 3]| {
        let word = u32::from_le_bytes([a, b, c, 0]);
        [0, 6, 12, 18].map(|shift| (word >> shift & 63) as u8)
    };
    packed.as_chunks::<3>().0.iter().flat_map(four).collect()
}

/// Joins every four registers of six bits into three bytes.
fn pack(registers: &[u8]) -> Vec<u8> {
    let three = |four: &[u8; 4]| {
        let word = four.iter().rev().fold(0u32, |word, &one| word << 6 | u32::from(one));
        let [a, b, c, _] = word.to_le_bytes();
        [a, b, c]
    };
    registers.as_chunks::<4>().0.iter().flat_map(three).collect()
}

/// Estimates the number of distinct elements from the registers, with Ertl's estimator.
pub fn estimate(registers: &[u8]) -> u64 {
    let mut histogram = [0u32; 64];
    for &register in registers {
        histogram[usize::from(register)] += 1;
    }
    let m = REGISTERS as f64;
    let mut z = m * tau((m - f64::from(histogram[MAX_ZERO_RUN + 1])) / m);
    for &n in histogram[1..=MAX_ZERO_RUN].iter().rev() {
        z = (z + f64::from(n)) * 0.5;
    }
    z += m * sigma(f64::from(histogram[0]) / m);
    (0.721_347_520_444_481_7 * m * m / z).round() as u64
}

fn tau(mut x: f64) -> f64 {
    if x == 0.0 || x == 1.0 {
        return 0.0;
    }
    let (mut y, mut z) = (1.0, 1.0 - x);
    loop {
        x = x.sqrt();
        let before = z;
        y *= 0.5;
        z -= (1.0 - x).powi(2) * y;
        if before == z {
            return z / 3.0;
        }
    }
}

fn sigma(mut x: f64) -> f64 {
    if x == 1.0 {
        return f64::INFINITY;
    }
    let (mut y, mut z) = (1.0, x);
    loop {
        x *= x;
        let before = z;
        z += x * y;
        y += y;
        if before == z {
            return z;
        }
    }
}

fn murmur64a(bytes: &[u8], seed: u64) -> u64 {
    const M: u64 = 0xc6a4_a793_5bd1_e995;
    const R: u32 = 47;
    let mut hash = seed ^ (bytes.len() as u64).wrapping_mul(M);
    let (chunks, tail) = bytes.as_chunks();
    for &chunk in chunks {
        let mut k = u64::from_le_bytes(chunk);
        k = k.wrapping_mul(M);
        k = (k ^ k >> R).wrapping_mul(M);
        hash = (hash ^ k).wrapping_mul(M);
    }
    if !tail.is_empty() {
        let k = tail.iter().rev().fold(0, |k, &byte| k << 8 | u64::from(byte));
        hash = (hash ^ k).wrapping_mul(M);
    }
    hash = (hash ^ hash >> R).wrapping_mul(M);
    hash ^ hash >> R
}
