//! Mutations for text parsers that flipping bytes rarely produces: boundary values of numeric types, multi-byte
//! characters, and repeated fragments.

use slotlab_common::primitives::{Rng, Seed};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Arc, Mutex};

const EDGES: &str = "0 1 -1 32 33 255 256 16383 16384 55536 65535 65536 2147483647 -2147483648 4294967295 \
    4294967296 253402300800000 9223372036854775 18446744073709551 4611686018427387904 9223372036854775807 \
    -9223372036854775807 -9223372036854775808 18446744073709551615 18446744073709551616 1e308 inf nan";
/// Multi-byte characters, including a space, a digit, and one whose lowercase form is longer.
const LETTERS: [&str; 6] = ["é", "€", "😀", "\u{a0}", "²", "İ"];

/// A seed input, the position of a number in it, and the boundary value to put there.
type Swap = (Arc<[u8]>, Range<usize>, &'static str);
static PLANNED: Mutex<Vec<Swap>> = Mutex::new(Vec::new());

/// Queues inputs in which each number in the seeds is replaced by each boundary value. Numbers that follow the same
/// text count once.
pub(crate) fn begin_with_edges(seeds: &[Vec<u8>]) {
    let (mut planned, mut seen) = (PLANNED.lock().expect("one thread"), BTreeSet::new());
    for seed in seeds {
        let (shared, mut from) = (Arc::from(&seed[..]), 0);
        while let Some(number) = run(seed, from, u8::is_ascii_digit) {
            from = number.end;
            let line = seed[..number.start].iter().rev().take_while(|byte| **byte != b'\n');
            if seen.insert(line.filter(|byte| !byte.is_ascii_digit()).take(24).collect::<Vec<_>>())
            {
                planned.extend(
                    EDGES.split(' ').map(|edge| (Arc::clone(&shared), number.clone(), edge)),
                );
            }
        }
    }
    eprintln!("{} edges are planned", planned.len());
}

/// Mutates the first `size` bytes of `input`, and returns the new size.
pub fn mutate(input: &mut [u8], size: usize, most: usize, seed: u32) -> usize {
    if let Some((text, number, edge)) = PLANNED.lock().expect("one thread").pop() {
        let text = [&text[..number.start], edge.as_bytes(), &text[number.end..]].concat();
        let size = text.len().min(most);
        input[..size].copy_from_slice(&text[..size]);
        return size;
    }
    let mut rng = Rng::new(Seed(seed.into()), 0);
    match change(&input[..size], &mut |count| rng.below(count as u64) as usize) {
        Some((old, new)) if size - old.len() + new.len() <= most => {
            input.copy_within(old.end..size, old.start + new.len());
            input[old.start..][..new.len()].copy_from_slice(&new);
            size - old.len() + new.len()
        }
        _ => libfuzzer_sys::fuzzer_mutate(input, size, most),
    }
}

/// Chooses a range of `text` and its replacement. `None` leaves the mutation to libFuzzer.
fn change(text: &[u8], below: &mut dyn FnMut(usize) -> usize) -> Option<(Range<usize>, Vec<u8>)> {
    let at = below(text.len() + 1);
    match below(16) {
        0..4 => {
            let edge = EDGES.split(' ').nth(below(EDGES.split(' ').count()))?;
            Some((run(text, at, u8::is_ascii_digit)?, edge.into()))
        }
        4 | 5 => {
            let other = run(text, below(text.len() + 1), u8::is_ascii_alphanumeric)?;
            Some((run(text, at, u8::is_ascii_alphanumeric)?, text[other].into()))
        }
        6 => Some((at..at, LETTERS[below(LETTERS.len())].into())),
        7 => Some((at..at, text.get(at..=at + below(8))?.repeat(1 << below(7)))),
        _ => None,
    }
}

/// The run of bytes that satisfy `is` at `from`, or the next one after it.
fn run(text: &[u8], from: usize, is: fn(&u8) -> bool) -> Option<Range<usize>> {
    let at = from + text[from..].iter().position(is)?;
    let before = text[..at].iter().rev().take_while(|byte| is(byte)).count();
    Some(at - before..at + text[at..].iter().take_while(|byte| is(byte)).count())
}
