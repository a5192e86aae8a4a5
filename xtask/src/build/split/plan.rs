//! Decides which part of the split engine each wasm function goes into, from call traces and the call graph. Functions
//! are identified by their index among the locally defined ones.

use std::collections::{BTreeMap, BTreeSet};

use walrus::ir::{Visitor, dfs_in_order};
use walrus::{ElementItems, ExportItem, FunctionId, LocalFunction, Module};

/// An untraced callee stays with its traced caller if it has at most this many instructions, including its own callees.
/// Such code drops a value, grows a list or splits a B-tree node, so whether it runs depends on the data and on input
/// timing.
const MAX_HELPER_SIZE: u64 = 250;
/// The corresponding limit, in instructions, for a function that is called through a pointer. Its stub would be nearly
/// as large.
const MAX_INDIRECT_SIZE: u64 = 16;

pub(super) struct Plan {
    /// The part of each function.
    pub(super) owners: Vec<usize>,
    /// For each part, its functions that an earlier part refers to.
    pub(super) entries: Vec<BTreeSet<usize>>,
}

struct Function {
    size: u64,
    callees: BTreeSet<usize>,
}

pub(super) struct CallGraph {
    functions: Vec<Function>,
    /// The functions that are exported or in a table.
    roots: BTreeSet<usize>,
}

impl CallGraph {
    pub(super) fn of(module: &Module) -> CallGraph {
        let known: BTreeMap<FunctionId, usize> =
            module.funcs.iter_local().map(|(id, _)| id).zip(0..).collect();
        let positions =
            |ids: Vec<FunctionId>| ids.iter().filter_map(|id| known.get(id).copied()).collect();
        let mut roots = Vec::from_iter(module.start);
        for export in module.exports.iter() {
            if let ExportItem::Function(id) = export.item {
                roots.push(id);
            }
        }
        for element in module.elements.iter() {
            if let ElementItems::Functions(ids) = &element.items {
                roots.extend(ids);
            }
        }
        let functions = module.funcs.iter_local().map(|(_, function)| Function {
            size: function.size(),
            callees: positions(callees(function)),
        });
        CallGraph { functions: functions.collect(), roots: positions(roots) }
    }

    /// A part for each list of traced functions, and one more for the rest.
    pub(super) fn plan(&self, traces: &[Vec<usize>]) -> Plan {
        let mut owners = vec![traces.len(); self.functions.len()];
        let mut traced = BTreeSet::new();
        for (part, trace) in traces.iter().enumerate() {
            traced.extend(trace);
            for nth in self.with_helpers(&traced) {
                owners[nth] = owners[nth].min(part);
            }
        }
        let mut entries = vec![BTreeSet::new(); traces.len() + 1];
        let references = self.functions.iter().map(|it| &it.callees).zip(&owners);
        for (callees, part) in references.chain([(&self.roots, &0)]) {
            for callee in callees.iter().filter(|callee| *part < owners[**callee]) {
                entries[owners[*callee]].insert(*callee);
            }
        }
        Plan { owners, entries }
    }

    fn with_helpers(&self, traced: &BTreeSet<usize>) -> BTreeSet<usize> {
        let callees: BTreeSet<&usize> =
            traced.iter().flat_map(|nth| &self.functions[*nth].callees).collect();
        let direct = callees.into_iter().map(|nth| (*nth, MAX_HELPER_SIZE));
        let indirect = self.roots.iter().map(|nth| (*nth, MAX_INDIRECT_SIZE));
        let helpers = direct.chain(indirect).filter_map(|(nth, max)| self.reach(nth, traced, max));
        helpers.flatten().chain(traced.iter().copied()).collect()
    }

    /// The untraced functions that a call of `start` can reach, unless they have more than `max_size` instructions.
    fn reach(
        &self,
        start: usize,
        traced: &BTreeSet<usize>,
        max_size: u64,
    ) -> Option<BTreeSet<usize>> {
        let (mut reached, mut pending, mut left) = (BTreeSet::new(), vec![start], max_size);
        while let Some(nth) = pending.pop() {
            if !traced.contains(&nth) && reached.insert(nth) {
                left = left.checked_sub(self.functions[nth].size)?;
                pending.extend(&self.functions[nth].callees);
            }
        }
        Some(reached)
    }
}

fn callees(function: &LocalFunction) -> Vec<FunctionId> {
    struct Calls(Vec<FunctionId>);
    impl Visitor<'_> for Calls {
        fn visit_function_id(&mut self, id: &FunctionId) {
            self.0.push(*id);
        }
    }
    let mut calls = Calls(Vec::new());
    dfs_in_order(&mut calls, function, function.entry_block());
    calls.0
}

#[cfg(test)]
mod tests {
    use super::*;

    const LARGE: u64 = MAX_HELPER_SIZE + 1;

    fn graph(functions: &[(u64, &[usize])], roots: &[usize]) -> CallGraph {
        let functions = functions.iter().map(|(size, callees)| Function {
            size: *size,
            callees: callees.iter().copied().collect(),
        });
        CallGraph { functions: functions.collect(), roots: roots.iter().copied().collect() }
    }

    #[test]
    fn a_function_belongs_to_the_first_part_that_traced_it() {
        let graph = graph(&[(LARGE, &[1]), (LARGE, &[0, 2]), (LARGE, &[3]), (LARGE, &[])], &[0]);
        let plan = graph.plan(&[vec![0], vec![0, 1]]);
        assert_eq!(plan.owners, [0, 1, 2, 2]);
        assert_eq!(plan.entries, [BTreeSet::new(), [1].into(), [2].into()]);
    }

    #[test]
    fn a_small_callee_stays_unless_it_leads_to_a_large_one() {
        let graph = graph(&[(LARGE, &[1, 2]), (9, &[0, 1]), (9, &[3]), (LARGE, &[])], &[0]);
        assert_eq!(graph.plan(&[vec![0]]).owners, [0, 0, 1, 1]);
    }

    #[test]
    fn a_function_in_the_table_stays_if_it_is_tiny_and_otherwise_gets_a_stub() {
        let plan = graph(&[(3, &[]), (MAX_INDIRECT_SIZE + 1, &[])], &[0, 1]).plan(&[vec![]]);
        assert_eq!(plan.owners, [0, 1]);
        assert_eq!(plan.entries[1], [1].into());
    }
}
