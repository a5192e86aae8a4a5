//! Puts similar wasm functions next to each other, so that a program compresses better.
//!
//! Generic code is compiled once for each type, but gzip only finds a repetition within 32 KB. Imports, exports and table
//! slots keep their meaning. This must be the last step that writes a program: walrus sorts functions by size.

use std::collections::HashMap;
use std::convert::Infallible;
use std::path::Path;
use std::{fs, thread};

use anyhow::Result;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Parser, Payload, TypeRef};

/// How much of the preceding code a function is compared with, in bytes.
const WINDOW: usize = 16_000;
/// A sequence that occurs in more functions says little about their similarity.
const MAX_USERS: usize = 100;
/// The next function must share a sequence with one of this many most recently placed functions.
const RECENT: usize = 3;

/// Reorders every program of the page in place.
pub(super) fn all(page: &Path) -> Result<()> {
    thread::scope(|scope| {
        let mut running = Vec::new();
        for entry in fs::read_dir(page.join("pkg"))? {
            let file = entry?.path();
            if file.extension().is_some_and(|it| it == "wasm") {
                running.push(
                    scope.spawn(move || Ok(fs::write(&file, reordered(&fs::read(&file)?)?)?)),
                );
            }
        }
        running.into_iter().try_for_each(|one| one.join().expect("it returns its errors"))
    })
}

fn reordered(program: &[u8]) -> Result<Vec<u8>> {
    let (mut imported, mut bodies) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(program) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    let order = by_similarity(&bodies);
    let mut new_indices: Vec<usize> = (0..imported + bodies.len()).collect();
    for (new, old) in order.iter().enumerate() {
        new_indices[imported + old] = imported + new;
    }
    let mut module = Module::new();
    Permutation { order, new_indices }.parse_core_module(&mut module, Parser::new(0), program)?;
    Ok(module.finish())
}

/// A greedy order: next comes the function with the largest share of its sequences in the window.
fn by_similarity(bodies: &[&[u8]]) -> Vec<usize> {
    let users = shared_sequences(bodies);
    let mut sequences = vec![Vec::new(); bodies.len()];
    for (sequence, functions) in users.iter().enumerate() {
        functions.iter().for_each(|&function| sequences[function].push(sequence));
    }
    let (mut in_window, mut matches) = (vec![0; users.len()], vec![0; bodies.len()]);
    let (mut order, mut is_placed) = (Vec::new(), vec![false; bodies.len()]);
    let (mut window_start, mut window_bytes) = (0, 0);
    let (mut best, mut others) = (None, 0..bodies.len());
    while let Some(next) = best.or_else(|| others.find(|&it| !is_placed[it])) {
        order.push(next);
        is_placed[next] = true;
        while window_bytes > WINDOW {
            for &sequence in &sequences[order[window_start]] {
                in_window[sequence] -= 1;
                if in_window[sequence] == 0 {
                    users[sequence].iter().for_each(|&user| matches[user] -= 1);
                }
            }
            window_bytes -= bodies[order[window_start]].len();
            window_start += 1;
        }
        window_bytes += bodies[next].len();
        for &sequence in &sequences[next] {
            in_window[sequence] += 1;
            if in_window[sequence] == 1 {
                users[sequence].iter().for_each(|&user| matches[user] += 1);
            }
        }
        let recent = order.iter().rev().take(RECENT).flat_map(|&it| &sequences[it]);
        let candidates = recent.flat_map(|&it| &users[it]).copied().filter(|&it| !is_placed[it]);
        // The 2 keeps a tiny function from winning by one match.
        best = candidates.max_by_key(|&it| (matches[it] * 1000 / (sequences[it].len() + 2), it));
    }
    order
}

/// For each sampled 8-byte sequence that occurs in several functions, the indices of those functions. The sequences are
/// in no particular order.
fn shared_sequences(bodies: &[&[u8]]) -> Vec<Vec<usize>> {
    let mut users: HashMap<u64, Vec<usize>> = HashMap::new();
    for (function, body) in bodies.iter().enumerate() {
        let mut sequence = 0_u64;
        for &byte in *body {
            sequence = sequence << 8 | u64::from(byte);
            // A multiplicative hash samples the same quarter of all sequences in every function.
            if sequence.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 62 == 0 {
                let users = users.entry(sequence).or_default();
                if users.last() != Some(&function) {
                    users.push(function);
                }
            }
        }
    }
    users.into_values().filter(|users| (2..=MAX_USERS).contains(&users.len())).collect()
}

struct Permutation {
    /// The old positions of the bodies, in their new order.
    order: Vec<usize>,
    /// The new index for each old function index. Both include the imports.
    new_indices: Vec<usize>,
}

impl Reencode for Permutation {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, Error> {
        Ok(self.new_indices[old as usize] as u32)
    }

    fn parse_function_section(
        &mut self,
        output: &mut FunctionSection,
        input: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types = input.into_iter().collect::<Result<Vec<_>, _>>()?;
        for &old in &self.order {
            output.function(types[old]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        output: &mut CodeSection,
        input: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let bodies = input.into_iter().collect::<Result<Vec<_>, _>>()?;
        self.order
            .clone()
            .into_iter()
            .try_for_each(|old| self.parse_function_body(output, bodies[old].clone()))
    }
}

#[cfg(test)]
mod tests {
    use walrus::ir::Instr;
    use walrus::{FunctionBuilder, Module, ValType};

    use super::reordered;

    /// A program in which the exports `a` and `c` are similar, with `b` between them. `a` calls an import, `b` calls
    /// `a`, and `c` calls `b`.
    fn program() -> Vec<u8> {
        let mut module = Module::default();
        let ty = module.types.add(&[], &[]);
        let (mut callee, _) = module.add_import_func("host", "now", ty);
        for (name, constants, results) in
            [("a", 0..52, &[][..]), ("b", 900..951, &[]), ("c", 0..50, &[ValType::I32])]
        {
            let mut function = FunctionBuilder::new(&mut module.types, &[], results);
            let mut body = function.func_body();
            body.call(callee);
            constants.for_each(|it| _ = body.i32_const(it).drop());
            body.unreachable();
            callee = function.finish(Vec::new(), &mut module.funcs);
            module.exports.add(name, callee);
        }
        module.emit_wasm()
    }

    /// For each of `a`, `b` and `c`: its index, the index that it calls, and its number of results.
    fn describe(program: &[u8]) -> [(usize, usize, usize); 3] {
        let module = Module::from_buffer(program).unwrap();
        ["a", "b", "c"].map(|name| {
            let id = module.exports.get_func(name).unwrap();
            let function = module.funcs.get(id).kind.unwrap_local();
            let Instr::Call(call) = &function.block(function.entry_block())[0].0 else {
                panic!("{name} begins with a call")
            };
            (id.index(), call.func.index(), module.types.results(function.ty()).len())
        })
    }

    #[test]
    fn similar_functions_become_neighbours_and_keep_their_calls_and_types() {
        assert_eq!(describe(&program()), [(1, 0, 0), (2, 1, 0), (3, 2, 1)]);
        assert_eq!(describe(&reordered(&program()).unwrap()), [(1, 0, 0), (3, 1, 0), (2, 3, 1)]);
    }
}
