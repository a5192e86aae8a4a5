//! Splits a wasm program by function into parts that load separately.
//!
//! The first part has the memory, the data and the tables. Each part imports what it needs from earlier parts, using
//! their names as module names. A function of a later part is replaced by a stub, which calls the import `missing.NAME`
//! unless the global `has_NAME` is set, and then calls the function through a table that the later part fills.
//! `crates/worker/glue.js` links the parts.
//!
//! Every part starts as a copy of the whole program, so item indices are the same in all of them.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use walrus::ir::{Const, GlobalSet, UnaryOp, Value};
use walrus::{
    ConstExpr, ElementItems, ElementKind, ExportItem, FunctionBuilder, FunctionId, FunctionKind,
    GlobalId, GlobalKind, ImportedFunction, LocalId, Module, ModuleConfig, RefType, TableId,
    ValType, passes,
};

use super::PARTS;
use super::plan::Plan;

pub(super) fn parse(program: &[u8]) -> Result<Module> {
    let mut config = ModuleConfig::new();
    config.generate_producers_section(false).generate_name_section(false);
    config.parse(program)
}

/// The locally defined functions, in order.
fn functions(module: &Module) -> Vec<FunctionId> {
    module.funcs.iter_local().map(|(id, _)| id).collect()
}

fn flag(module: &mut Module) -> GlobalId {
    module.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)))
}

/// Instruments the program to record calls: the exported global `called_N` becomes 1 when function N is called.
pub(super) fn traced(mut module: Module) -> Vec<u8> {
    for (nth, id) in functions(&module).into_iter().enumerate() {
        let global = flag(&mut module);
        module.exports.add(&format!("called_{nth}"), global);
        let function = module.funcs.get_mut(id).kind.unwrap_local_mut();
        let mut body = function.builder_mut().func_body();
        body.instr_at(0, Const { value: Value::I32(1) }).instr_at(1, GlobalSet { global });
    }
    module.emit_wasm()
}

/// The parts, in the order of [`PARTS`].
pub(super) fn split_parts(program: &[u8], plan: &Plan) -> Result<Vec<Vec<u8>>> {
    let mut parts = Vec::new();
    // The items that each part must export. Later parts add to it, so the parts are processed in reverse.
    let mut imported: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
    for (part, name) in PARTS.iter().enumerate().rev() {
        let mut module = parse(program)?;
        let items = reduce(&mut module, plan, part);
        for nth in imported.remove(*name).unwrap_or_default() {
            module.exports.add(&nth.to_string(), items[nth]);
        }
        passes::gc::run(&mut module);
        for import in module.imports.iter().filter(|it| PARTS.contains(&it.module.as_str())) {
            imported.entry(import.module.clone()).or_default().insert(import.name.parse()?);
        }
        parts.insert(0, module.emit_wasm());
    }
    Ok(parts)
}

/// How stubs reach a later part.
#[derive(Clone, Copy)]
struct Link {
    is_loaded: GlobalId,
    missing: FunctionId,
    table: TableId,
}

fn add_link(module: &mut Module, name: &str, size: u64) -> Link {
    let ty = module.types.add(&[], &[]);
    let (missing, _) = module.add_import_func("missing", name, ty);
    let is_loaded = flag(module);
    module.exports.add(&format!("has_{name}"), is_loaded);
    let table = module.tables.add_local(false, size, Some(size), RefType::FUNCREF);
    Link { is_loaded, missing, table }
}

/// Turns the whole program into one part, and returns its [`items`]. The caller must remove the unused items.
fn reduce(module: &mut Module, plan: &Plan, part: usize) -> Vec<ExportItem> {
    let all = functions(module);
    let links: Vec<(usize, Link)> = (1..PARTS.len())
        .map(|later| (later, add_link(module, PARTS[later], plan.entries[later].len() as u64)))
        .collect();
    let items = items(module);
    let owners: BTreeMap<&FunctionId, &usize> = all.iter().zip(&plan.owners).collect();
    for (nth, item) in items.iter().enumerate() {
        let owner = match item {
            ExportItem::Function(id) => owners.get(id).map_or(0, |owner| **owner),
            _ => 0,
        };
        if owner < part {
            import(module, *item, PARTS[owner], &nth.to_string());
        }
    }
    for (later, link) in links {
        let entries = plan.entries[later].iter().map(|nth| all[*nth]);
        if later == part {
            fill_table(module, link.table, entries.collect());
        } else if part < later {
            entries.zip(0..).for_each(|(id, slot)| replace_with_stub(module, id, link, slot));
        }
    }
    items
}

/// Everything that one part can import from another.
fn items(module: &Module) -> Vec<ExportItem> {
    let functions = module.funcs.iter().map(|it| it.id().into());
    let memories = module.memories.iter().map(|it| it.id().into());
    let tables = module.tables.iter().map(|it| it.id().into());
    let globals = module.globals.iter().map(|it| it.id().into());
    functions.chain(memories).chain(tables).chain(globals).collect()
}

/// Replaces an item with an import from that part.
fn import(module: &mut Module, item: ExportItem, part: &str, name: &str) {
    match item {
        ExportItem::Function(id) => {
            let ty = module.funcs.get(id).ty();
            let import = module.imports.add(part, name, id);
            if let FunctionKind::Import(before) = &module.funcs.get(id).kind {
                let before = before.import;
                module.imports.delete(before);
            }
            module.funcs.get_mut(id).kind = FunctionKind::Import(ImportedFunction { import, ty });
        }
        ExportItem::Memory(id) => {
            let import = module.imports.add(part, name, id);
            let memory = module.memories.get_mut(id);
            (memory.import, memory.data_segments) = (Some(import), Default::default());
        }
        ExportItem::Table(id) => {
            let import = module.imports.add(part, name, id);
            let table = module.tables.get_mut(id);
            (table.import, table.elem_segments) = (Some(import), Default::default());
        }
        ExportItem::Global(id) => {
            let import = module.imports.add(part, name, id);
            module.globals.get_mut(id).kind = GlobalKind::Import(import);
        }
        // rustc emits no exception tags for this target.
        ExportItem::Tag(_) => {}
    }
}

/// Makes a later part fill its table on instantiation, and removes its start function, exports, data and other
/// elements.
fn fill_table(module: &mut Module, table: TableId, functions: Vec<FunctionId>) {
    module.start = None;
    let exports: Vec<_> = module.exports.iter().map(|it| it.id()).collect();
    exports.into_iter().for_each(|id| module.exports.delete(id));
    let data: Vec<_> = module.data.iter().map(|it| it.id()).collect();
    data.into_iter().for_each(|id| module.data.delete(id));
    let elements: Vec<_> = module.elements.iter().map(|it| it.id()).collect();
    elements.into_iter().for_each(|id| module.elements.delete(id));
    let kind = ElementKind::Active { table, offset: ConstExpr::Value(Value::I32(0)) };
    let element = module.elements.add(kind, ElementItems::Functions(functions));
    module.tables.get_mut(table).elem_segments.insert(element);
}

fn replace_with_stub(module: &mut Module, id: FunctionId, link: Link, slot: i32) {
    let ty = module.funcs.get(id).ty();
    let (params, results) = (module.types.params(ty).to_vec(), module.types.results(ty).to_vec());
    let arguments: Vec<LocalId> = params.iter().map(|ty| module.locals.add(*ty)).collect();
    let mut stub = FunctionBuilder::new(&mut module.types, &params, &results);
    let mut body = stub.func_body();
    body.global_get(link.is_loaded).unop(UnaryOp::I32Eqz);
    body.if_else(None, |then| _ = then.call(link.missing), |_| {});
    arguments.iter().for_each(|local| _ = body.local_get(*local));
    body.i32_const(slot).call_indirect(ty, link.table);
    module.funcs.get_mut(id).kind = FunctionKind::Local(stub.local_func(arguments));
}

#[cfg(test)]
mod tests {
    use super::super::list::LateFunctions;
    use super::super::plan::CallGraph;
    use super::*;

    /// The export `run` calls two functions, and one of those the other. They are emitted with the largest first.
    fn program() -> Vec<u8> {
        let mut module = Module::default();
        let mut smaller = Vec::new();
        for size in [1000, 2000, 3000] {
            let mut function = FunctionBuilder::new(&mut module.types, &[], &[]);
            (0..size).for_each(|number| _ = function.func_body().i32_const(number).drop());
            smaller.iter().for_each(|id| _ = function.func_body().call(*id));
            function.name(format!("slotlab::of_{size}"));
            smaller.push(function.finish(Vec::new(), &mut module.funcs));
        }
        module.exports.add("run", smaller[2]);
        module.emit_wasm()
    }

    fn exports(module: &Module) -> Vec<&str> {
        module.exports.iter().map(|it| it.name.as_str()).collect()
    }

    #[test]
    fn each_function_is_in_one_part_and_an_earlier_part_exports_each_import() {
        let graph = CallGraph::of(&parse(&program()).unwrap());
        let list = LateFunctions::parse("[course]\nslotlab::of_1000\n[rest]\nslotlab::of_2000");
        let parts = split_parts(&program(), &graph.plan(&list.unwrap())).unwrap();
        let parts: Vec<Module> = parts.iter().map(|part| parse(part).unwrap()).collect();
        let thousands =
            |part: &Module| part.funcs.iter_local().map(|(_, it)| it.size() / 1000).sum();
        assert_eq!(parts.iter().map(thousands).collect::<Vec<u64>>(), [6, 2, 4]);
        assert!(parts[2].imports.iter().any(|it| it.module == "course"));
        for import in parts[1..].iter().flat_map(|part| part.imports.iter()) {
            let from = PARTS.iter().position(|name| *name == import.module).unwrap();
            assert!(exports(&parts[from]).contains(&import.name.as_str()), "{import:?}");
        }
    }

    #[test]
    fn a_traced_program_reports_each_function() {
        let traced = parse(&traced(parse(&program()).unwrap())).unwrap();
        assert_eq!(exports(&traced), ["run", "called_0", "called_1", "called_2"]);
    }
}
