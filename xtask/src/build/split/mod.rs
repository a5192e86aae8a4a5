//! Each program in two files: what the first minute needs, and the rest.
//!
//! Of ten thousand functions a first visit calls three thousand, and a phone waits for every byte of the others. Which
//! they are is not guessed: a traced copy of the page plays the first minute in a browser (`first-minute.mjs`). The rest
//! is fetched as soon as the page runs; whatever needs it before waits for it (`rest.js`).
//!
//! Absent: how a program is cut (`cut`), and its memory (`data`).

mod cut;
mod data;

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::bind::{Glue, PROGRAMS, Program, WASM};
use super::{files, visit};
use crate::{project, say};

/// The end of the file with the rest.
const REST: &str = "_rest.wasm";

/// A function with no more instructions weighs little more than the stub in its place.
const TRIFLE: u64 = 60;

/// What a program's script needs more.
const LOADER: &str = include_str!("rest.js");

/// What leaves a program such that it can be cut well.
pub(super) const RUSTFLAGS: [&str; 4] = [
    // LLVM puts a function that has one caller into that, up to 3,000 instructions, and with it every dialog into the
    // first view. That bonus has no option; so what is weighed against it counts twenty times.
    "-Cllvm-args=-inline-instr-cost=100",
    "-Cllvm-args=-inline-call-penalty=500",
    "-Cllvm-args=-inlinehint-threshold=3000",
    // Each constant is a segment of its own, which tells where it ends.
    "-Clink-arg=--no-merge-data-segments",
];

/// Joins the segments that [`RUSTFLAGS`] kept apart, for each has a header; and numbers what a program imports from
/// its script, for each name has a hash, which no compression shortens.
pub(super) fn tighten(folder: &Path) -> Result<()> {
    for program in &PROGRAMS {
        let (file, script) = (program.file(folder, WASM), program.file(folder, ".js"));
        let (mut module, mut text) = (cut::parse(&fs::read(&file)?)?, fs::read_to_string(&script)?);
        data::Image::of(&module).fill(&mut module)?;
        for (nth, import) in module.imports.iter_mut().enumerate() {
            let key = format!(" {}: ", import.name);
            if import.name.starts_with("__wbg_") && text.contains(&key) {
                import.name = format!("_{nth}");
                text = text.replace(&key, &format!(" {}: ", import.name));
            }
        }
        fs::write(&file, module.emit_wasm())?;
        fs::write(&script, text)?;
    }
    Ok(())
}

/// Cuts the programs of the page in `folder`. Without Node or a browser they stay whole, and the page only opens later.
pub(super) fn page(folder: &Path, built: &Path) -> Result<()> {
    let used = say::step("Playing the first minute, to see what it needs", || used(folder))?;
    let Some(used) = used else {
        say::note(
            "the programs stay whole: Node and Chromium tell what a first visit needs of them",
        );
        return Ok(());
    };
    for (program, used) in PROGRAMS.iter().zip(used.lines()) {
        let used: Result<BTreeSet<usize>, _> = used.split_whitespace().map(str::parse).collect();
        let used = used.context("first-minute.mjs prints numbers")?;
        let (file, script) = (program.file(folder, WASM), program.file(folder, ".js"));
        let constants = data::movable_constants(&cut::parse(&fs::read(program.linked(built))?)?);
        let (first, rest) = cut::cut(&fs::read(&file)?, &used, TRIFLE, constants)?;
        fs::write(&script, with_loader(&fs::read_to_string(&script)?, program)?)?;
        fs::write(&file, first)?;
        fs::write(program.file(folder, REST), rest)?;
    }
    Ok(())
}

/// Which functions a first visit calls, by their places, a line for each program; None where nothing can tell.
fn used(page: &Path) -> Result<Option<String>> {
    let folder = project::target().join("page-traced");
    files::empty(&folder)?;
    files::copy(page, &folder)?;
    for program in &PROGRAMS {
        let file = program.file(&folder, WASM);
        fs::write(&file, cut::traced(&fs::read(&file)?)?)?;
    }
    visit::play("split/first-minute.mjs", &folder)
}

/// The program's script, which fetches the rest and hands it what it shares.
fn with_loader(script: &str, program: &Program) -> Result<String> {
    let name = program.name;
    let imports = match program.glue {
        Glue::Generated => format!("\"./{name}_bg.js\": import0"),
        Glue::Written(_) => "instantiate(module, { host".to_owned(),
    };
    ensure!(script.contains(&imports), "the script of the {name} no longer has {imports:?}");
    let script = script.replacen(&imports, &format!("{imports}, rest: {{ load: loadRest }}"), 1);
    Ok(script + "\n" + &LOADER.replace("PROGRAM", name))
}

#[cfg(test)]
mod tests {
    use super::{PROGRAMS, with_loader};

    #[test]
    fn a_script_that_is_written_otherwise_is_an_error() {
        for program in &PROGRAMS {
            let said = with_loader("export default 1;", program).expect_err("there is no place");
            assert!(said.to_string().contains(" no longer has "), "{said}");
        }
    }
}
