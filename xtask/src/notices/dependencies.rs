//! The third-party crates that the published packages link on any target, and their licence files.
//!
//! Procedural macros, build dependencies and development dependencies are not shipped, so they are left out.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::read_text;
use crate::{build, run};

/// The prefixes of the names of licence files and their folders.
pub(super) const FILE_NAMES: [&str; 5] = ["license", "licence", "copying", "copyright", "notice"];

/// A third-party crate.
pub(super) struct Dependency {
    /// Its name and version, as in `bytes v1.12.2`.
    pub(super) name: String,
    /// The SPDX expression in its manifest, or empty.
    pub(super) license: String,
    /// The credit line to use if its licence files have no copyright line.
    pub(super) attribution: String,
    /// The path and text of each licence file.
    pub(super) files: Vec<(PathBuf, String)>,
}

/// All shipped dependencies, sorted by name.
pub(super) fn shipped() -> Result<Vec<Dependency>> {
    for manifest in ["package.json", "embed/package.json"] {
        refuse_npm_dependencies(&read_text(manifest)?).context(manifest)?;
    }
    let metadata = metadata()?;
    // `cargo metadata` alone would also count the features that tests and xtask enable.
    let mut tree = vec!["tree", "--target=all", "--edges=normal,no-proc-macro", "--prefix=none"];
    tree.extend(published(&metadata).flat_map(|package| ["--package", field(package, "name")]));
    let tree = cargo(&tree)?;
    let linked: BTreeSet<&str> = tree.lines().filter_map(|line| line.split(" (").next()).collect();
    let mut dependencies = items(&metadata["packages"])
        .filter(|package| !is_member(&metadata, package) && linked.contains(&*name(package)))
        .map(dependency)
        .collect::<Result<Vec<_>>>()?;
    dependencies.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(dependencies)
}

/// Fails if the manifest has runtime dependencies, because the notices state that no JavaScript library is shipped.
pub(super) fn refuse_npm_dependencies(manifest: &str) -> Result<()> {
    let manifest: Value = serde_json::from_str(manifest)?;
    for kind in ["dependencies", "optionalDependencies", "peerDependencies"] {
        let is_empty = manifest[kind].as_object().is_none_or(|names| names.is_empty());
        ensure!(is_empty, "the licence notices do not cover the npm packages {}", manifest[kind]);
    }
    Ok(())
}

/// The output of `cargo metadata`, which also downloads any missing crate.
pub(super) fn metadata() -> Result<Value> {
    Ok(serde_json::from_str(&cargo(&["metadata", "--format-version=1"])?)?)
}

/// The workspace's packages without `publish = false`.
pub(super) fn published(metadata: &Value) -> impl Iterator<Item = &Value> {
    items(&metadata["packages"]).filter(|it| is_member(metadata, it) && it["publish"].is_null())
}

/// The folder of a package's manifest.
pub(super) fn folder(package: &Value) -> &Path {
    Path::new(field(package, "manifest_path")).parent().expect("a manifest is in a folder")
}

fn dependency(package: &Value) -> Result<Dependency> {
    let mut files = Vec::new();
    for path in build::list_files(folder(package))?.into_iter().filter(|path| is_license_file(path))
    {
        let text = read_text(folder(package).join(&path))?;
        files.push((path, text));
    }
    let license = field(package, "license").to_owned();
    Ok(Dependency { name: name(package), license, attribution: attribution(package), files })
}

fn is_license_file(path: &Path) -> bool {
    let is_named = path.iter().any(|part| {
        let part = part.to_string_lossy().to_lowercase();
        FILE_NAMES.iter().any(|name| part.trim_start_matches('.').starts_with(name))
    });
    is_named && !path.starts_with("tests") && path.extension().is_none_or(|it| it != "rs")
}

/// The copyright line in `src/lib.rs`, else the authors in the manifest, else the crate's contributors.
fn attribution(package: &Value) -> String {
    let source = read_text(folder(package).join("src/lib.rs")).unwrap_or_default();
    let mut lines = source.lines().map(|line| line.trim_start_matches(['/', '*', '!', ' ']));
    if let Some(copyright) = lines.find(|line| line.starts_with("Copyright ")) {
        return copyright.to_owned();
    }
    let authors: Vec<&str> = items(&package["authors"]).filter_map(Value::as_str).collect();
    if authors.is_empty() {
        return format!("Authors: the contributors to {}", field(package, "name"));
    }
    format!("Authors: {}", authors.join(", "))
}

fn is_member(metadata: &Value, package: &Value) -> bool {
    items(&metadata["workspace_members"]).any(|id| *id == package["id"])
}

fn name(package: &Value) -> String {
    format!("{} v{}", field(package, "name"), field(package, "version"))
}

fn field<'a>(package: &'a Value, name: &str) -> &'a str {
    package[name].as_str().unwrap_or_default()
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn cargo(arguments: &[&str]) -> Result<String> {
    let mut command = run::cargo(arguments);
    command.arg("--color=never").stderr(Stdio::inherit());
    let output = command.output().context("cannot run cargo")?;
    ensure!(output.status.success(), "cargo {} failed ({})", arguments[0], output.status);
    Ok(String::from_utf8(output.stdout)?)
}
