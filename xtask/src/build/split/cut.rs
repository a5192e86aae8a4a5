//! A wasm program in two, by functions.
//!
//! The first part has the memory and the tables. Of a function that is not in it there is a stub, which asks the
//! page for the rest (`rest.load`) if that is not there yet, and calls the real one through a table of its own. The
//! rest imports whatever it needs from the first part (`first`), and fills that table when it begins.
//!
//! Both parts begin as copies of the whole program, whose things are then in the same order.

use std::collections::BTreeSet;
use std::ops::Range;

use anyhow::{Context, Result};
use walrus::ir::{Const, GlobalSet, UnaryOp, Value, Visitor, dfs_in_order};
use walrus::{
    ConstExpr, ElementItems, ElementKind, ExportItem, FunctionBuilder, FunctionId, FunctionKind,
    GlobalId, GlobalKind, ImportedFunction, LocalId, Module, ModuleConfig, RefType, TableId,
    ValType, passes,
};

/// What the rest calls the first part.
const FIRST: &str = "first";

pub(super) fn parse(program: &[u8]) -> Result<Module> {
    let mut config = ModuleConfig::new();
    config.generate_producers_section(false).generate_name_section(false);
    config.parse(program)
}

/// The functions that have a body here, in their order.
fn functions(module: &Module) -> Vec<FunctionId> {
    module.funcs.iter_local().map(|(id, _)| id).collect()
}

fn flag(module: &mut Module) -> GlobalId {
    module.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)))
}

/// The program, which notes for each function whether it was called: `called_3` is 1 then.
pub(super) fn traced(program: &[u8]) -> Result<Vec<u8>> {
    let mut module = parse(program)?;
    for (nth, id) in functions(&module).into_iter().enumerate() {
        let global = flag(&mut module);
        module.exports.add(&format!("called_{nth}"), global);
        let function = module.funcs.get_mut(id).kind.unwrap_local_mut();
        let mut body = function.builder_mut().func_body();
        body.instr_at(0, Const { value: Value::I32(1) }).instr_at(1, GlobalSet { global });
    }
    Ok(module.emit_wasm())
}

/// The part with the functions at these places, and the rest. What they call and has at most `trifle` instructions
/// stays with them, and those `constants` that they can reach.
pub(super) fn cut(
    program: &[u8],
    used: &BTreeSet<usize>,
    trifle: u64,
    constants: Vec<Range<usize>>,
) -> Result<(Vec<u8>, Vec<u8>)> {
    let (mut first, mut rest) = (parse(program)?, parse(program)?);
    let all = functions(&first);
    let used = used.iter().filter_map(|nth| all.get(*nth).copied()).chain(first.start);
    let stays = with_trifles(&first, used.collect(), trifle);
    let goes = |(_, id): &(usize, FunctionId)| !stays.contains(id);
    let gone: Vec<(usize, FunctionId)> =
        functions(&first).into_iter().enumerate().filter(goes).collect();
    let real: Vec<FunctionId> = functions(&rest);
    let real: Vec<FunctionId> = gone.iter().map(|(nth, _)| real[*nth]).collect();
    let lent = things(&first);

    for (nth, item) in things(&rest).into_iter().enumerate() {
        if !matches!(item, ExportItem::Function(id) if real.contains(&id)) {
            borrow(&mut rest, item, &nth.to_string());
        }
    }
    fill_table(&mut rest, real);
    passes::gc::run(&mut rest);

    leave_stubs(&mut first, &gone.into_iter().map(|(_, id)| id).collect::<Vec<_>>());
    for import in rest.imports.iter().filter(|import| import.module == FIRST) {
        // The others have names in both parts.
        if let Ok(nth) = import.name.parse::<usize>() {
            first.exports.add(&import.name, *lent.get(nth).context("both are one program")?);
        }
    }
    passes::gc::run(&mut first);
    super::data::share_out(&mut first, &mut rest, constants)?;
    Ok((first.emit_wasm(), rest.emit_wasm()))
}

/// Whether a list has to grow, or which value is dropped, differs from visit to visit: nobody shall wait for the rest
/// because of that. So a function stays if it is small together with all that it calls.
fn with_trifles(module: &Module, used: BTreeSet<FunctionId>, most: u64) -> BTreeSet<FunctionId> {
    let near: BTreeSet<FunctionId> = used.iter().flat_map(|id| body(module, *id).1).collect();
    let trifle = |id: FunctionId| {
        let (mut all, mut open, mut size) = (Vec::new(), vec![id], 0);
        while let Some(id) = open.pop().filter(|_| size <= most) {
            if !used.contains(&id) && !all.contains(&id) {
                let (own, calls) = body(module, id);
                size += own;
                all.push(id);
                open.extend(calls);
            }
        }
        (size <= most).then_some(all)
    };
    near.into_iter().filter_map(trifle).flatten().chain(used.iter().copied()).collect()
}

/// How many instructions a function has, and whom it calls by name.
fn body(module: &Module, id: FunctionId) -> (u64, Vec<FunctionId>) {
    struct Calls(Vec<FunctionId>);
    impl Visitor<'_> for Calls {
        fn visit_function_id(&mut self, id: &FunctionId) {
            self.0.push(*id);
        }
    }
    let FunctionKind::Local(function) = &module.funcs.get(id).kind else { return (0, Vec::new()) };
    let mut calls = Calls(Vec::new());
    dfs_in_order(&mut calls, function, function.entry_block());
    (function.size(), calls.0)
}

/// Everything that one part can lend the other.
fn things(module: &Module) -> Vec<ExportItem> {
    let functions = module.funcs.iter().map(|it| it.id().into());
    let memories = module.memories.iter().map(|it| it.id().into());
    let tables = module.tables.iter().map(|it| it.id().into());
    let globals = module.globals.iter().map(|it| it.id().into());
    functions.chain(memories).chain(tables).chain(globals).collect()
}

/// A thing of the rest is the first part's.
fn borrow(rest: &mut Module, item: ExportItem, name: &str) {
    match item {
        ExportItem::Function(id) => {
            let ty = rest.funcs.get(id).ty();
            let import = rest.imports.add(FIRST, name, id);
            if let FunctionKind::Import(before) = &rest.funcs.get(id).kind {
                let before = before.import;
                rest.imports.delete(before);
            }
            rest.funcs.get_mut(id).kind = FunctionKind::Import(ImportedFunction { import, ty });
        }
        ExportItem::Memory(id) => {
            let import = rest.imports.add(FIRST, name, id);
            let memory = rest.memories.get_mut(id);
            (memory.import, memory.data_segments) = (Some(import), Default::default());
        }
        ExportItem::Table(id) => {
            let import = rest.imports.add(FIRST, name, id);
            let table = rest.tables.get_mut(id);
            (table.import, table.elem_segments) = (Some(import), Default::default());
        }
        ExportItem::Global(id) => {
            let import = rest.imports.add(FIRST, name, id);
            rest.globals.get_mut(id).kind = GlobalKind::Import(import);
        }
        // rustc makes none for a page.
        ExportItem::Tag(_) => {}
    }
}

/// The rest begins by telling the first part where its functions are, and does nothing else by itself.
fn fill_table(rest: &mut Module, functions: Vec<FunctionId>) {
    rest.start = None;
    let exports: Vec<_> = rest.exports.iter().map(|it| it.id()).collect();
    exports.into_iter().for_each(|id| rest.exports.delete(id));
    let data: Vec<_> = rest.data.iter().map(|it| it.id()).collect();
    data.into_iter().for_each(|id| rest.data.delete(id));
    let elements: Vec<_> = rest.elements.iter().map(|it| it.id()).collect();
    elements.into_iter().for_each(|id| rest.elements.delete(id));
    let size = functions.len() as u64;
    let (table, _) =
        rest.add_import_table(FIRST, "rest_table", false, size, Some(size), RefType::FUNCREF);
    let kind = ElementKind::Active { table, offset: ConstExpr::Value(Value::I32(0)) };
    let element = rest.elements.add(kind, ElementItems::Functions(functions));
    rest.tables.get_mut(table).elem_segments.insert(element);
}

/// The first part calls what is gone through a table, once the rest is there.
fn leave_stubs(first: &mut Module, gone: &[FunctionId]) {
    let ty = first.types.add(&[], &[]);
    let (load, _) = first.add_import_func("rest", "load", ty);
    let there = flag(first);
    first.exports.add("rest_there", there);
    let size = gone.len() as u64;
    let table = first.tables.add_local(false, size, Some(size), RefType::FUNCREF);
    first.exports.add("rest_table", table);
    for (slot, id) in gone.iter().enumerate() {
        let stub = stub(first, *id, (load, there), (table, slot as i32));
        first.funcs.get_mut(*id).kind = stub;
    }
}

fn stub(
    first: &mut Module,
    of: FunctionId,
    (load, there): (FunctionId, GlobalId),
    (table, slot): (TableId, i32),
) -> FunctionKind {
    let ty = first.funcs.get(of).ty();
    let (takes, gives) = (first.types.params(ty).to_vec(), first.types.results(ty).to_vec());
    let given: Vec<LocalId> = takes.iter().map(|ty| first.locals.add(*ty)).collect();
    let mut stub = FunctionBuilder::new(&mut first.types, &takes, &gives);
    let mut body = stub.func_body();
    body.global_get(there).unop(UnaryOp::I32Eqz).if_else(None, |ask| _ = ask.call(load), |_| {});
    given.iter().for_each(|local| _ = body.local_get(*local));
    body.i32_const(slot).call_indirect(ty, table);
    FunctionKind::Local(stub.local_func(given))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `one` gives what `two` does and 1 more; `two` gives what lies in the memory.
    fn program() -> Vec<u8> {
        let mut module = Module::default();
        let memory = module.memories.add_local(false, false, 1, None, None);
        let mut two = FunctionBuilder::new(&mut module.types, &[], &[ValType::I32]);
        let load = walrus::ir::LoadKind::I32_8 { kind: walrus::ir::ExtendedLoad::ZeroExtend };
        let at = walrus::ir::MemArg { align: 1, offset: 0 };
        two.func_body().i32_const(0).load(memory, load, at);
        let two = two.finish(Vec::new(), &mut module.funcs);
        let mut one = FunctionBuilder::new(&mut module.types, &[], &[ValType::I32]);
        one.func_body().call(two).i32_const(1).binop(walrus::ir::BinaryOp::I32Add);
        let one = one.finish(Vec::new(), &mut module.funcs);
        module.exports.add("one", one);
        module.exports.add("memory", memory);
        module.emit_wasm()
    }

    fn names(program: &[u8]) -> (Vec<String>, Vec<String>) {
        let module = parse(program).expect("it is wasm");
        let imports = module.imports.iter().map(|it| format!("{}.{}", it.module, it.name));
        (imports.collect(), module.exports.iter().map(|it| it.name.clone()).collect())
    }

    #[test]
    fn what_is_not_used_first_goes_and_shares_the_memory() {
        let (first, rest) =
            cut(&program(), &BTreeSet::from([0]), 0, Vec::new()).expect("it can be cut");
        let (imports, exports) = names(&first);
        assert_eq!(imports, ["rest.load"]);
        assert_eq!(exports, ["one", "memory", "rest_there", "rest_table", "2"]);
        assert_eq!(names(&rest), (vec!["first.2".into(), "first.rest_table".into()], Vec::new()));
    }

    #[test]
    fn a_trifle_stays_with_who_calls_it() {
        let (_, rest) =
            cut(&program(), &BTreeSet::from([0]), 2, Vec::new()).expect("it can be cut");
        assert!(functions(&parse(&rest).expect("it is wasm")).is_empty());
    }

    #[test]
    fn a_traced_program_tells_of_each_function() {
        let traced = traced(&program()).expect("it is wasm");
        assert_eq!(names(&traced).1, ["one", "memory", "called_0", "called_1"]);
    }
}
