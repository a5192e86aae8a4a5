//! Large constants and messages come with the part that reads them: the texts of HELP and COMMAND DOCS, tables for floats.
//!
//! It is decided as a conservative garbage collector does: whatever looks like an address is taken for one. A constant
//! goes only if the rest's code names it, and neither the first part's code nor anything that stays in its memory.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use anyhow::Result;
use walrus::ir::{Const, Load, Value, Visitor, dfs_in_order};
use walrus::{ConstExpr, Data, DataKind, Module};

/// Bytes. Smaller tables, such as those of a `match`, may be named by an address before their beginning.
const LARGE: usize = 600;
/// Bytes. A shorter message saves less than its segment costs.
const MIN_MESSAGE: usize = 16;
/// Bytes. No constant is so long a part of another; a larger length is a pair of 16-bit numbers.
const MAX_SLICE: usize = u16::MAX as usize;

/// A program's memory when it begins.
pub(super) struct Image(Vec<u8>);

impl Image {
    pub(super) fn of(module: &Module) -> Image {
        let mut bytes = Vec::new();
        for (place, data) in segments(module) {
            bytes.resize(bytes.len().max(place.end), 0);
            bytes[place].copy_from_slice(&data.value);
        }
        Image(bytes)
    }

    /// Becomes the one segment of `module`.
    pub(super) fn fill(&self, module: &mut Module) -> Result<()> {
        let memory = module.get_memory_id()?;
        let old = std::mem::take(&mut module.memories.get_mut(memory).data_segments);
        old.into_iter().for_each(|id| module.data.delete(id));
        // The stack comes first, and is empty.
        let start = self.0.iter().position(|byte| *byte != 0).unwrap_or_default();
        self.copy(start..self.0.len(), module)
    }

    fn copy(&self, place: Range<usize>, to: &mut Module) -> Result<()> {
        let memory = to.get_memory_id()?;
        let offset = ConstExpr::Value(Value::I32(place.start.try_into()?));
        let id = to.data.add(DataKind::Active { memory, offset }, self.0[place].to_vec());
        to.memories.get_mut(memory).data_segments.insert(id);
        Ok(())
    }

    fn word(&self, at: usize) -> usize {
        let bytes = self.0.get(at..).and_then(<[u8]>::first_chunk);
        bytes.map_or(0, |bytes| u32::from_le_bytes(*bytes) as usize)
    }

    /// For each word that could be an address, the places that hold it.
    fn pointers(&self) -> BTreeMap<usize, Vec<usize>> {
        let mut pointers: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for at in (0..self.0.len()).step_by(4) {
            if (1..self.0.len()).contains(&self.word(at)) {
                pointers.entry(self.word(at)).or_default().push(at);
            }
        }
        pointers
    }

    /// The places of the words that could point into a constant.
    fn referrers(&self, place: &Range<usize>, all: &BTreeMap<usize, Vec<usize>>) -> Vec<usize> {
        // Among so many words some hit a long text by chance. A part of a text is a slice, and its length follows.
        let is_text = is_text(&self.0[place.clone()]);
        let fits = |at: &usize| {
            let longest = MAX_SLICE.min(place.end - self.word(*at));
            !is_text || self.word(*at) == place.start || (1..=longest).contains(&self.word(at + 4))
        };
        all.range(place.clone()).flat_map(|(_, at)| at).copied().filter(fits).collect()
    }
}

fn is_text(bytes: &[u8]) -> bool {
    str::from_utf8(bytes).is_ok_and(|it| !it.contains('\0'))
}

/// Whether this is a message or a format string. Unlike a lookup table, it is named by its own address.
fn is_message(bytes: &[u8]) -> bool {
    let letters = bytes.iter().filter(|it| it.is_ascii_alphabetic()).count();
    MIN_MESSAGE <= bytes.len()
        && bytes.len() < 2 * letters
        && bytes.iter().any(|it| b" -".contains(it))
}

fn segments(module: &Module) -> impl Iterator<Item = (Range<usize>, &Data)> {
    module.data.iter().filter_map(|data| match data.kind {
        DataKind::Active { offset: ConstExpr::Value(Value::I32(at)), .. } => {
            Some((at as usize..at as usize + data.value.len(), data))
        }
        _ => None,
    })
}

/// The places of the constants that can be moved, in a program as the linker left it.
pub(super) fn movable_constants(linked: &Module) -> Vec<Range<usize>> {
    let is_movable = |data: &Data| {
        let name = data.name.as_deref().unwrap_or_default();
        name.starts_with(".rodata") && LARGE <= data.value.len()
            || name.starts_with(".rodata..Lanon") && is_message(&data.value)
    };
    segments(linked).filter(|(_, data)| is_movable(data)).map(|(place, _)| place).collect()
}

/// Moves those of the constants that only the rest can reach.
pub(super) fn share_out(
    first: &mut Module,
    rest: &mut Module,
    constants: Vec<Range<usize>>,
) -> Result<()> {
    let (mut image, early, late) = (Image::of(first), numbers(first), numbers(rest));
    let names = |all: &BTreeSet<usize>, place: &Range<usize>| {
        // In the middle of a long text, a round number is a duration in microseconds.
        let is_duration = |number: &usize| {
            number.is_multiple_of(100_000)
                && (place.start + LARGE..place.end.saturating_sub(LARGE)).contains(number)
                && is_text(&image.0[place.clone()])
        };
        !all.range(place.clone()).all(is_duration)
    };
    let (pointers, mut moves) = (image.pointers(), vec![false; image.0.len()]);
    let mut moving = Vec::new();
    for place in constants.into_iter().filter(|it| names(&late, it) && !names(&early, it)) {
        moves[place.clone()].fill(true);
        moving.push((image.referrers(&place, &pointers), place));
    }
    while let Some(nth) = moving.iter().position(|(from, _)| from.iter().any(|at| !moves[*at])) {
        moves[moving.remove(nth).1].fill(false);
    }
    for (_, place) in moving {
        image.copy(place.clone(), rest)?;
        image.0[place].fill(0);
    }
    image.fill(first)
}

/// All in a program's code that could be an address.
fn numbers(module: &Module) -> BTreeSet<usize> {
    struct Numbers(BTreeSet<usize>);
    impl Visitor<'_> for Numbers {
        fn visit_const(&mut self, number: &Const) {
            match number.value {
                Value::I32(word) => self.0.extend([word as u32 as usize]),
                // A slice may be written at one stroke.
                Value::I64(two) => self.0.extend([two, two >> 32].map(|word| word as u32 as usize)),
                _ => {}
            }
        }
        fn visit_load(&mut self, load: &Load) {
            self.0.insert(load.arg.offset as usize);
        }
    }
    let mut numbers = Numbers(BTreeSet::new());
    for (_, function) in module.funcs.iter_local() {
        dfs_in_order(&mut numbers, function, function.entry_block());
    }
    numbers.0
}

#[cfg(test)]
mod tests {
    use super::*;

    fn naming(addresses: &[i32]) -> Module {
        let mut module = Module::default();
        module.memories.add_local(false, false, 1, None, None);
        let mut function = walrus::FunctionBuilder::new(&mut module.types, &[], &[]);
        addresses.iter().for_each(|at| _ = function.func_body().i32_const(*at).drop());
        function.finish(Vec::new(), &mut module.funcs);
        module
    }

    #[test]
    fn a_lookup_table_is_not_a_message() {
        assert!(is_message(b"ERR unknown command") && is_message(b"what-if-open-example"));
        assert!(!is_message(b"abcdefghijklmnopqrstuvwxyz") && !is_message(&[32; 20]));
    }

    #[test]
    fn a_duration_is_not_an_address_in_a_long_text() -> Result<()> {
        for (number, left) in [(100_000, 0), (100_001, b'a'), (90_000, b'a')] {
            let (mut first, mut rest) = (naming(&[number]), naming(&[90_000]));
            Image(vec![b'a'; 120_000]).fill(&mut first)?;
            share_out(&mut first, &mut rest, Vec::from_iter(Some(90_000..110_000)))?;
            assert_eq!(Image::of(&first).0[95_000], left, "{number}");
        }
        Ok(())
    }

    #[test]
    fn a_constant_stays_if_the_first_part_can_reach_it_through_others() -> Result<()> {
        let (mut first, mut rest) = (naming(&[5]), naming(&[4, 8, 12, 16]));
        let bytes = |words: [u32; 6]| words.map(u32::to_le_bytes).concat();
        Image(bytes([0, 8, 12, 77, 88, 99])).fill(&mut first)?;
        share_out(&mut first, &mut rest, vec![4..8, 8..12, 12..16, 16..20, 20..24])?;
        assert_eq!(Image::of(&first).0, bytes([0, 8, 12, 77, 0, 99]), "who reads 99 is not known");
        assert_eq!(Image::of(&rest).0, bytes([0, 0, 0, 0, 88, 0])[..20]);
        Ok(())
    }
}
