//! Builds the site as a folder of static files, for the dev server or for publishing.
//!
//! Cargo compiles the page and the engine to wasm, wasm-bindgen (used as a library) generates the page's JavaScript,
//! and index.html and www/ are copied. A release build also runs wasm-opt, prerenders the first screens, splits the
//! engine, writes the service worker, puts content hashes into file names and reports sizes. Every path in the page is
//! relative, so that it works under any URL.
//!
//! Linking wasm-bindgen as a library keeps its version that of `Cargo.lock`.

mod article;
mod bind;
mod compile;
mod embed_scripts;
mod files;
mod hash_widget;
mod hashed_names;
mod link_preview;
pub(crate) mod manual;
mod prerender;
mod reorder;
mod service_worker;
mod shrink;
pub(crate) mod single;
mod site_zip;
mod sizes;
mod split;
mod texts;
mod visit;

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use lexopt::prelude::*;

use crate::run::{self, Stream};
use crate::{policy, progress, project, setup};

use bind::all_programs;
pub(crate) use files::list_files;

/// Folders of `www/` that are not published, because they are compiled in or bundled into other files.
const UNPUBLISHED_FOLDERS: [&str; 2] = ["labs", "locales"];

/// The result of a dev build in which all tools could run.
pub(crate) enum Outcome {
    Built,
    /// Compilation failed, with the compiler's output.
    CompileError(String),
}

/// The profile of xtask itself and of the development page.
pub(crate) const QUICK: &str = "quick";

/// The profile of the published page.
const RELEASE: &str = "release";

/// Builds the page for the dev server, into `target/page`.
pub(crate) fn dev() -> Result<Outcome> {
    let cargo = run::cargo(&["build", "--target", "wasm32-unknown-unknown", "--profile", QUICK]);
    let (success, said) = run::run_and_capture(with_programs(cargo), Stream::Stderr)?;
    if !success {
        return Ok(Outcome::CompileError(said));
    }
    let next = project::target().join("page-next");
    assemble(QUICK, &next)?;
    hash_widget::write(&output_dir(QUICK), &next)?;
    if article::can_write() {
        article::write(&next)?;
    }
    files::replace(&next, &project::dev_page())?;
    Ok(Outcome::Built)
}

/// `cargo xtask build`: the page as it is published, in `dist/`.
pub(crate) fn run(arguments: Vec<OsString>) -> Result<()> {
    let mut home = None;
    let mut parser = lexopt::Parser::from_args(arguments);
    while let Some(argument) = parser.next()? {
        match argument {
            Long("home") => home = Some(parser.value()?.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    dist(home.as_deref())
}

/// Builds the site into `dist/`. If its public URL is known, link preview metadata is added. `home` defaults to
/// `SLOTLAB_HOME`, so that CI tests the files that it deploys.
pub(crate) fn dist(home: Option<&str>) -> Result<()> {
    let from_environment = std::env::var("SLOTLAB_HOME").ok().filter(|url| !url.is_empty());
    let home = home.or(from_environment.as_deref());
    setup::optional_node()?;
    let has_browser = visit::has_browser()?;
    if !has_browser {
        progress::note(visit::WITHOUT_BROWSER);
    }
    let next = project::target().join("dist-next");
    compile_and_assemble(&next)?;
    shrink::programs(&next)?;
    texts::join_styles(&next)?;
    let index = next.join("index.html");
    fs::write(&index, policy::with_meta(&fs::read_to_string(&index)?)?)?;
    // Pack before the engine is split: a page opened from disk cannot fetch further parts.
    let single =
        progress::step("Packing the page into one file", || single::build_single_file(&next))?;
    prerender::write_screens(&next, &output_dir(RELEASE))?;
    split::engine(&next, &output_dir(RELEASE))?;
    reorder::all(&next)?;
    texts::list_files(&next)?;
    service_worker::add_manifest(&next)?;
    hashed_names::hash(&next)?;
    hash_widget::write(&output_dir(RELEASE), &next)?;
    hashed_names::hash(&next.join(hash_widget::FOLDER))?;
    shrink::texts(&next)?;
    service_worker::write(&next)?;
    files::replace(&next, &project::dist())?;
    sizes::print(&project::dist())?;
    if setup::have_node() {
        setup::npm_packages()?;
        article::write(&project::dist())?;
        // After the service worker and the single file, which must not contain it.
        manual::write(&project::dist())?;
    } else {
        progress::note("Node is missing, so dist/ has no example article and no manual");
    }
    crate::notices::copy_into(&[project::dist(), project::dist().join(hash_widget::FOLDER)])?;
    fs::write(project::dist().join(single::NAME), &single)?;
    progress::note(format_args!("{}: {} bytes, works from a disk", single::NAME, single.len()));
    progress::step("Packing the site as a zip", || site_zip::write(&project::dist()))?;
    // After the zip, which is for other hosts and so must not contain this site's URL.
    if let Some(home) = home {
        link_preview::write(&project::dist(), home)?;
    }
    if !has_browser {
        progress::note(visit::WITHOUT_BROWSER);
    }
    progress::ready("dist/ is ready: copy it to any web server, under any path");
    Ok(())
}

/// `cargo xtask trace`: refreshes the list of the engine's functions that may arrive after its first part.
pub(crate) fn trace(arguments: Vec<OsString>) -> Result<()> {
    if let Some(argument) = lexopt::Parser::from_args(arguments).next()? {
        return Err(argument.unexpected().into());
    }
    setup::node()?;
    ensure!(
        visit::has_browser()?,
        "tracing needs Chrome, Chromium or Edge: install one, or name it in SLOTLAB_CHROMIUM"
    );
    let folder = project::target().join("page-traced");
    compile_and_assemble(&folder)?;
    texts::join_styles(&folder)?;
    prerender::write_screens(&folder, &output_dir(RELEASE))?;
    split::trace::write_list(&folder, &output_dir(RELEASE))
}

/// Compiles the published programs, and puts them together with the static files in `folder`.
fn compile_and_assemble(folder: &Path) -> Result<()> {
    setup::wasm_target()?;
    progress::step("Compiling the page (the slow part: minutes on a cold machine)", || {
        run::check(with_programs(compile::release()?))
    })?;
    progress::step("Writing its JavaScript with wasm-bindgen", || assemble(RELEASE, folder))
}

/// Adds every wasm program of the site to a cargo command.
fn with_programs(mut cargo: Command) -> Command {
    for program in all_programs() {
        cargo.args(["--package", program.package, "--bin", program.bin]);
    }
    cargo.args(["--package", hash_widget::PROGRAM, "--bin", hash_widget::PROGRAM]);
    cargo
}

/// Cargo's output directory for the wasm programs.
fn output_dir(profile: &str) -> PathBuf {
    project::target().join("wasm32-unknown-unknown").join(profile)
}

/// Puts the compiled programs and the static files together in `folder`.
fn assemble(profile: &str, folder: &Path) -> Result<()> {
    files::empty(folder)?;
    all_programs().try_for_each(|program| program.bind(&output_dir(profile), folder))?;
    fs::copy(project::root().join("index.html"), folder.join("index.html"))
        .context("cannot copy index.html")?;
    files::copy(&project::root().join("www"), &folder.join("www"))?;
    texts::write_bundles(&folder.join("www"))?;
    for known in UNPUBLISHED_FOLDERS {
        files::remove(&folder.join("www").join(known))?;
    }
    embed_scripts::write(folder)
}
