//! Decides which part of the split engine each wasm function goes into, from the list of late functions and the call
//! graph. Functions are identified by their index among the locally defined ones.

use std::collections::{BTreeMap, BTreeSet};

use walrus::ir::{Visitor, dfs_in_order};
use walrus::{ElementItems, ExportItem, FunctionId, LocalFunction, Module};

use super::PARTS;
use super::list::LateFunctions;
use super::names::{demangled, own_name};

const LAST_PART: usize = PARTS.len() - 1;

/// An untraced callee is listed with its traced caller if it has at most this many instructions, including its own
/// callees. Such code clones or compares a value, so whether it runs depends on the data and on input timing.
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
    /// `None` for a library's function.
    name: Option<String>,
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
        let functions = module.funcs.iter_local().map(|(id, function)| Function {
            name: module.funcs.get(id).name.as_deref().and_then(|it| own_name(&demangled(it))),
            size: function.size(),
            callees: positions(callees(function)),
        });
        CallGraph { functions: functions.collect(), roots: positions(roots) }
    }

    /// The names of Slotlab's own functions.
    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.functions.iter().filter_map(|it| it.name.as_deref())
    }

    pub(super) fn plan(&self, list: &LateFunctions) -> Plan {
        let owners = self.owners(list);
        let mut entries = vec![BTreeSet::new(); PARTS.len()];
        let references = self.functions.iter().map(|it| &it.callees).zip(&owners);
        for (callees, part) in references.chain([(&self.roots, &0)]) {
            for callee in callees.iter().filter(|callee| *part < owners[**callee]) {
                entries[owners[*callee]].insert(*callee);
            }
        }
        Plan { owners, entries }
    }

    /// A function goes with its earliest caller, unless the list says that it may arrive later. All instances of a
    /// generic function have one name, so only their callers tell them apart. A library's function is never listed,
    /// because whether it runs depends on the data, as when a list grows. If a function is called through a pointer, any
    /// part may be its caller.
    fn owners(&self, list: &LateFunctions) -> Vec<usize> {
        let listed =
            |nth: usize| self.functions[nth].name.as_ref().map_or(0, |it| list.part_of(it));
        let mut owners = vec![LAST_PART; self.functions.len()];
        let mut calls: Vec<(usize, usize)> = self.roots.iter().map(|root| (0, *root)).collect();
        while let Some((callers_part, callee)) = calls.pop() {
            let part = listed(callee).max(callers_part);
            if part < owners[callee] {
                owners[callee] = part;
                calls.extend(self.functions[callee].callees.iter().map(|next| (part, *next)));
            }
        }
        owners
    }

    /// The list for these traces, which hold the called functions of each part but the last.
    pub(super) fn late_functions(&self, traces: &[Vec<usize>]) -> LateFunctions {
        let mut parts: BTreeMap<String, usize> =
            self.names().map(|name| (name.to_owned(), LAST_PART)).collect();
        let mut traced = BTreeSet::new();
        for (part, trace) in traces.iter().enumerate() {
            traced.extend(trace);
            let needed = self.with_helpers(&traced).into_iter();
            for name in needed.filter_map(|nth| self.functions[nth].name.clone()) {
                parts.entry(name).and_modify(|listed| *listed = part.min(*listed));
            }
        }
        // A checkpoint clones whatever exists at its moment, so no trace can show that a clone is not needed.
        parts.retain(|name, part| 0 < *part && !name.contains(" as core::clone::Clone>::"));
        self.without_implied(LateFunctions(parts))
    }

    /// Leaves out the functions that no earlier part refers to, because they go with their callers anyway.
    fn without_implied(&self, list: LateFunctions) -> LateFunctions {
        let entries = self.plan(&list).entries.into_iter().flatten();
        let names = entries.filter_map(|nth| self.functions[nth].name.as_deref());
        LateFunctions(names.map(|name| (name.to_owned(), list.part_of(name))).collect())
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
    const LIBRARY: &str = "";

    fn graph(functions: &[(&str, u64, &[usize])], roots: &[usize]) -> CallGraph {
        let functions = functions.iter().map(|(name, size, callees)| Function {
            name: (*name != LIBRARY).then(|| name.to_string()),
            size: *size,
            callees: callees.iter().copied().collect(),
        });
        CallGraph { functions: functions.collect(), roots: roots.iter().copied().collect() }
    }

    fn list(text: &str) -> LateFunctions {
        LateFunctions::parse(&text.replace(' ', "\n")).unwrap()
    }

    #[test]
    fn each_instance_of_a_function_that_is_not_listed_goes_with_its_earliest_caller() {
        let functions: [(_, _, &[usize]); 5] = [
            ("a", 9, &[1, 3]),
            ("b", 9, &[0, 2, 4]),
            ("c", 9, &[3, 4]),
            ("new", 9, &[]),
            ("new", 9, &[]),
        ];
        let plan = graph(&functions, &[0]).plan(&list("[course] b [rest] c old"));
        assert_eq!(plan.owners, [0, 1, 2, 0, 1]);
        assert_eq!(plan.entries, [BTreeSet::new(), [1].into(), [2].into()]);
    }

    #[test]
    fn a_library_function_goes_with_its_earliest_caller() {
        let functions: [(_, _, &[usize]); 6] = [
            (LIBRARY, LARGE, &[5]),
            (LIBRARY, LARGE, &[0, 1]),
            (LIBRARY, LARGE, &[]),
            (LIBRARY, LARGE, &[4]),
            ("early", 9, &[1]),
            ("late", 9, &[0, 2]),
        ];
        let plan = graph(&functions, &[3]).plan(&list("[course] early [rest] late"));
        assert_eq!(plan.owners, [1, 1, 2, 0, 1, 2]);
    }

    #[test]
    fn a_name_is_listed_with_the_first_part_that_traced_any_of_its_functions() {
        let functions = ["a", "b", "c", "a", LIBRARY].map(|name| (name, LARGE, &[][..]));
        let traces = [vec![0], vec![0, 1]];
        assert_eq!(
            graph(&functions, &[0, 1, 2, 3]).late_functions(&traces),
            list("[course] b [rest] c")
        );
    }

    #[test]
    fn a_small_callee_is_not_listed_unless_it_leads_to_a_large_one() {
        let graph = graph(
            &[("a", LARGE, &[1, 2]), ("b", 9, &[0, 1]), ("c", 9, &[3]), ("d", LARGE, &[])],
            &[0],
        );
        assert_eq!(graph.late_functions(&[vec![0], vec![]]), list("[rest] c"));
    }

    #[test]
    fn a_function_is_listed_only_if_an_earlier_part_calls_it() {
        let functions: [(_, _, &[usize]); 4] =
            [("a", LARGE, &[1]), ("b", LARGE, &[2, 3]), ("c", LARGE, &[]), ("d", LARGE, &[])];
        let graph = graph(&functions, &[0]);
        let late = graph.late_functions(&[vec![0], vec![0, 1, 2]]);
        assert_eq!(late, list("[course] b [rest] d"));
        assert_eq!(graph.plan(&late).owners, [0, 1, 1, 2]);
    }

    #[test]
    fn a_clone_is_never_listed() {
        let functions = ["<A as core::clone::Clone>::clone", "b"].map(|it| (it, LARGE, &[][..]));
        assert_eq!(graph(&functions, &[0, 1]).late_functions(&[vec![], vec![]]), list("[rest] b"));
    }

    #[test]
    fn a_function_in_the_table_is_not_listed_if_it_is_tiny_and_otherwise_gets_a_stub() {
        let graph = graph(&[("a", 3, &[]), ("b", MAX_INDIRECT_SIZE + 1, &[])], &[0, 1]);
        let plan = graph.plan(&graph.late_functions(&[vec![], vec![]]));
        assert_eq!(plan.owners, [0, 2]);
        assert_eq!(plan.entries[2], [1].into());
    }
}
