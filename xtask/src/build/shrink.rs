//! Makes the published page smaller if Node is installed: wasm-opt (npm package `binaryen`) for the wasm, and esbuild
//! for scripts and styles.

use std::fs;
use std::path::{Path, PathBuf};
use std::thread;

use anyhow::{Result, bail, ensure};

use super::bind::{PROGRAMS, Program, WASM, all_programs};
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

/// The engine is split by function, so large functions must not be inlined into their only caller.
const KEEP_FUNCTIONS: &str = "--one-caller-inline-max-function-size=20";

/// Modules that only serve users of the released Rust API. Other `compat` modules convert stored data or fill public
/// fields, so the engine needs them.
const COMPATIBILITY_LAYER: [&str; 2] = ["slotlab::compat", "slotlab_seam::compat::view"];

/// Shrinks the page's programs in place, in parallel. Without Node the page is only larger.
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
        let running: Vec<_> =
            all_programs().map(|it| scope.spawn(move || optimize(&it, page))).collect();
        running.into_iter().try_for_each(|one| one.join().expect("it returns its errors"))
    })
}

/// Drops the function names and numbers the imports, whose names contain hashes that do not compress.
fn strip_names(program: &Program, page: &Path) -> Result<()> {
    let (file, script) = (program.file(page, WASM), program.file(page, ".js"));
    let mut config = walrus::ModuleConfig::new();
    config.generate_producers_section(false).generate_name_section(false);
    let (mut module, mut text) = (config.parse(&fs::read(&file)?)?, fs::read_to_string(&script)?);
    if program.name == "engine" {
        check_linked(&module.funcs.iter().filter_map(|it| it.name.as_deref()).collect::<Vec<_>>())?;
    }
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

/// Fails if one of the engine's mangled function names belongs to the compatibility layer.
fn check_linked(symbols: &[&str]) -> Result<()> {
    ensure!(!symbols.is_empty(), "the engine has no function names: build it without `strip`");
    for module in COMPATIBILITY_LAYER {
        let as_path: String = module.split("::").map(|it| it.len().to_string() + it).collect();
        let as_type = module.replace("::", "..");
        if let Some(symbol) =
            symbols.iter().find(|it| it.contains(&as_path) || it.contains(&as_type))
        {
            bail!("the engine links {module} ({symbol}): use the working types instead");
        }
    }
    Ok(())
}

fn optimize(program: &Program, page: &Path) -> Result<()> {
    let file = program.file(page, WASM);
    let before = fs::metadata(&file)?.len();
    progress::step("Shrinking the wasm with wasm-opt", || {
        let mut command = run::command("node", &[]);
        command.arg(project::root().join(WASM_OPT)).arg("-Oz");
        command.args((program.name == "engine").then_some(KEEP_FUNCTIONS));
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
    esbuild.args(files::under(page)?.into_iter().filter(is_own).map(|path| page.join(path)));
    run::check(esbuild)
}

#[cfg(test)]
mod tests {
    use super::check_linked;

    #[test]
    fn an_engine_that_links_the_compatibility_layer_fails_the_build() {
        let stored = "_ZN13slotlab_tools8internal6action6compat10decode_job17h14a2f42dc483c307E";
        assert!(check_linked(&[stored]).is_ok());
        for symbol in
            ["_ZN7slotlab6compat4view4drawE", "drop_in_place$LT$slotlab_seam..compat..view..Up$GT$"]
        {
            assert!(check_linked(&[stored, symbol]).unwrap_err().to_string().contains(symbol));
        }
        assert!(check_linked(&[]).is_err(), "without names nothing would be checked");
    }
}
