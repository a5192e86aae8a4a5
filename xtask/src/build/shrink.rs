//! Makes the published page smaller if Node is installed: wasm-opt (npm package `binaryen`) for the wasm, and esbuild
//! for scripts and styles.

use std::fs;
use std::path::{Path, PathBuf};
use std::thread;

use anyhow::Result;

use super::bind::{PAGE, PROGRAMS, Program, UPLOAD_READER, WASM};
use super::files;
use crate::{progress, project, run, setup};

const WASM_OPT: &str = "node_modules/binaryen/bin/wasm-opt";

/// The wasm features that all recent browsers support and that rustc's output may use. `--all-features` would write
/// encodings (compact imports) that today's browsers reject.
const FEATURES: [&str; 6] = [
    "--enable-bulk-memory",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-sign-ext",
];

/// Shrinks the page's programs in place, in parallel. Without Node the page is only larger. The engine gets no wasm-opt,
/// which would merge the functions that the split tells apart by name.
pub(super) fn programs(page: &Path) -> Result<()> {
    PROGRAMS.iter().try_for_each(|program| strip_names(program, page))?;
    if !setup::have_node() {
        progress::note(
            "wasm-opt skipped: it needs Node (https://nodejs.org); the page is only larger.",
        );
        return Ok(());
    }
    setup::npm_packages()?;
    thread::scope(|scope| {
        let running = [PAGE, UPLOAD_READER].map(|it| scope.spawn(move || optimize(&it, page)));
        running.into_iter().try_for_each(|one| one.join().expect("it returns its errors"))
    })
}

/// Drops the function names and numbers the imports, whose names contain hashes that do not compress.
fn strip_names(program: &Program, page: &Path) -> Result<()> {
    let (file, script) = (program.file(page, WASM), program.file(page, ".js"));
    let mut config = walrus::ModuleConfig::new();
    config.generate_producers_section(false).generate_name_section(false);
    let (mut module, mut text) = (config.parse(&fs::read(&file)?)?, fs::read_to_string(&script)?);
    for (index, import) in module.imports.iter_mut().enumerate() {
        let key = format!(" {}: ", import.name);
        if import.name.starts_with("__wbg_") && text.contains(&key) {
            import.name = format!("_{index}");
            text = text.replace(&key, &format!(" {}: ", import.name));
        }
    }
    fs::write(&file, module.emit_wasm())?;
    Ok(fs::write(&script, text)?)
}

fn optimize(program: &Program, page: &Path) -> Result<()> {
    let file = program.file(page, WASM);
    let before = fs::metadata(&file)?.len();
    progress::step("Shrinking the wasm with wasm-opt", || {
        let mut command = run::command("node", &[]);
        command.arg(project::root().join(WASM_OPT)).arg("-Oz");
        command.args(FEATURES).arg(&file).arg("-o").arg(&file);
        run::check(command)
    })?;
    progress::note(format_args!(
        "wasm-opt: {before} bytes before, {} after",
        fs::metadata(file)?.len()
    ));
    Ok(())
}

/// Removes comments and whitespace from the page's own scripts and styles. Identifiers are kept, because they appear in
/// panic reports.
pub(super) fn texts(page: &Path) -> Result<()> {
    if !setup::have_node() {
        return Ok(());
    }
    setup::npm_packages()?;
    let mut esbuild =
        run::command("npx", &["--no", "--", "esbuild", "--minify-whitespace", "--charset=utf8"]);
    esbuild.args(["--allow-overwrite", "--log-level=warning"]);
    esbuild.args(["outbase", "outdir"].map(|option| format!("--{option}={}", page.display())));
    // Skip top-level files: they are for articles, whose authors may want to read them.
    let is_own = |path: &PathBuf| {
        1 < path.iter().count() && path.extension().is_some_and(|it| it == "js" || it == "css")
    };
    esbuild.args(files::list_files(page)?.into_iter().filter(is_own).map(|path| page.join(path)));
    run::check(esbuild)
}
