//! Each program with its script: the page's is written by wasm-bindgen, as a library.

use std::fs;
use std::path::{Path, PathBuf};
use std::thread;

use anyhow::Result;
use wasm_bindgen_cli_support::Bindgen;

use super::files;
use crate::project;

/// A wasm program of the page.
pub(super) struct Program {
    /// As its files begin.
    pub(super) name: &'static str,
    /// As cargo knows it.
    pub(super) package: &'static str,
    pub(super) bin: &'static str,
    pub(super) glue: Glue,
}

/// Where a program's script comes from.
#[derive(Clone, Copy)]
pub(super) enum Glue {
    /// wasm-bindgen writes it, and the program anew to fit it.
    Generated,
    /// This file of the project; the program stays as it was linked.
    Written(&'static str),
}

/// The components, and the engine behind them.
pub(super) const PROGRAMS: [Program; 2] = [
    Program { name: "page", package: "slotlab-ui", bin: "slotlab-page", glue: Glue::Generated },
    Program {
        name: "engine",
        package: "slotlab-worker",
        bin: "slotlab-worker",
        glue: Glue::Written("crates/worker/glue.js"),
    },
];

/// Downloaded only when a workbook is chosen, and in one part.
const WORKBOOK_READER: Program = Program {
    name: "workbook",
    package: "slotlab-workbook-reader",
    bin: "slotlab-workbook-reader",
    glue: Glue::Generated,
};

/// Every program in the page's `pkg` folder.
pub(super) fn all_programs() -> impl Iterator<Item = Program> {
    PROGRAMS.into_iter().chain([WORKBOOK_READER])
}

/// Whether this path in the page is a file of [`WORKBOOK_READER`].
pub(super) fn is_on_demand(path: &str) -> bool {
    path.strip_prefix("pkg/").is_some_and(|name| name.starts_with(WORKBOOK_READER.name))
}

impl Program {
    /// Its file with this end in the page's folder: `_bg.wasm`, `.js`.
    pub(super) fn file(&self, page: &Path, end: &str) -> PathBuf {
        page.join("pkg").join(format!("{}{end}", self.name))
    }

    /// Its file as cargo left it in `built`.
    pub(super) fn linked(&self, built: &Path) -> PathBuf {
        built.join(self.bin).with_extension("wasm")
    }

    /// Writes it into the page's folder, as a module that a browser loads without a bundler. `built` is where cargo
    /// left it.
    pub(super) fn bind(&self, built: &Path, page: &Path) -> Result<()> {
        let Glue::Written(script) = self.glue else { return self.generated(built, page) };
        fs::create_dir_all(page.join("pkg"))?;
        fs::copy(project::root().join(script), self.file(page, ".js"))?;
        fs::copy(self.linked(built), self.file(page, WASM))?;
        Ok(())
    }

    /// What has not changed since the last time is only copied.
    fn generated(&self, built: &Path, page: &Path) -> Result<()> {
        let wasm = self.linked(built);
        let bound = built.join("bound").join(self.name);
        // Not "is it newer": after a change of options is taken back, cargo puts an older file in its place.
        let (stamp, linked_at) = (bound.with_extension("from"), wasm.metadata()?.modified()?);
        let linked_at = format!("{linked_at:?}");
        if fs::read_to_string(&stamp).ok().as_ref() != Some(&linked_at) {
            generate(&wasm, self.name, &bound.join("pkg"))?;
            fs::write(stamp, linked_at)?;
        }
        files::copy(&bound, page)
    }
}

/// The end of a program's own file.
pub(super) const WASM: &str = "_bg.wasm";

fn generate(wasm: &Path, name: &str, folder: &Path) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.web(true)?;
    // So that starting the page needs no path: the JavaScript finds the wasm beside itself.
    bindgen.omit_default_module_path(false);
    let mut output = bindgen.input_path(wasm).out_name(name).typescript(false).generate_output()?;
    output.emit(folder)?;
    // Millions of instructions are given back one by one; the page need not wait for that.
    thread::spawn(move || drop(output));
    Ok(())
}
