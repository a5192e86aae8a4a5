//! Large constants come with the part that reads them: the texts of HELP and COMMAND DOCS, tables for floats.
//!
//! It is decided as a conservative garbage collector does: whatever looks like an address is taken for one. A constant
//! goes only if the rest's code names it, and neither the first part's code nor anything that stays in its memory.

use std::collections::BTreeSet;
use std::ops::Range;

use anyhow::Result;
use walrus::ir::{Const, Load, Value, Visitor, dfs_in_order};
use walrus::{ConstExpr, Data, DataKind, Module};

/// Bytes. Smaller tables, such as those of a `match`, may be named by an address before their beginning.
const LARGE: usize = 600;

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

    /// Whether anything that lies outside of the places `gone` could point into `place`.
    fn points_into(&self, place: &Range<usize>, gone: &[Range<usize>]) -> bool {
        let word = |at: usize| {
            let bytes = self.0.get(at..).and_then(<[u8]>::first_chunk);
            bytes.map_or(0, |bytes| u32::from_le_bytes(*bytes) as usize)
        };
        // Among so many words some hit a long text by chance. A part of a text is a slice, and its length follows.
        let is_text = str::from_utf8(&self.0[place.clone()]).is_ok_and(|it| !it.contains('\0'));
        let fits = |at| {
            !is_text
                || word(at) == place.start
                || (1..=place.end - word(at)).contains(&word(at + 4))
        };
        let stays = |at| !gone.iter().any(|place| place.contains(&at));
        (0..self.0.len()).step_by(4).any(|at| place.contains(&word(at)) && fits(at) && stays(at))
    }
}

fn segments(module: &Module) -> impl Iterator<Item = (Range<usize>, &Data)> {
    module.data.iter().filter_map(|data| match data.kind {
        DataKind::Active { offset: ConstExpr::Value(Value::I32(at)), .. } => {
            Some((at as usize..at as usize + data.value.len(), data))
        }
        _ => None,
    })
}

/// Where they are in a program as the linker left it.
pub(super) fn large_constants(linked: &Module) -> Vec<Range<usize>> {
    let is_constant = |data: &Data| data.name.as_ref().is_some_and(|it| it.starts_with(".rodata"));
    let large = segments(linked).filter(|(place, data)| LARGE <= place.len() && is_constant(data));
    large.map(|(place, _)| place).collect()
}

/// Moves those of the constants that only the rest can reach.
pub(super) fn share_out(
    first: &mut Module,
    rest: &mut Module,
    mut going: Vec<Range<usize>>,
) -> Result<()> {
    let names =
        |all: &BTreeSet<usize>, place: &Range<usize>| all.range(place.clone()).next().is_some();
    let (mut image, early, late) = (Image::of(first), numbers(first), numbers(rest));
    going.retain(|place| names(&late, place) && !names(&early, place));
    while let Some(nth) = going.iter().position(|place| image.points_into(place, &going)) {
        going.remove(nth);
    }
    for place in going {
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
