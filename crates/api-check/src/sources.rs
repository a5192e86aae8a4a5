//! Finds and parses the libraries of a checkout.

use crate::attributes::is_conditional;
use crate::modules::Tree;
use std::path::Path;
use std::{fs, io};
use syn::{Attribute, Item};

/// The library in `root` and those below `root/crates`.
pub(crate) fn load(root: &Path) -> io::Result<Tree> {
    let mut libraries = Vec::from_iter(library(root));
    let mut folders = Vec::from_iter(Some(root.join("crates")).filter(|it| it.is_dir()));
    while let Some(folder) = folders.pop() {
        libraries.extend(library(&folder));
        let entries = fs::read_dir(&folder)?.flatten();
        let inner = entries.filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()));
        folders.extend(inner.map(|entry| entry.path()));
    }
    libraries.sort_by(|a, b| a.0.cmp(&b.0));
    let manifest = fs::read_to_string(root.join("Cargo.toml"))?;
    Ok(Tree::new(libraries, manifest.lines().filter_map(renamed_dependency).collect()))
}

/// The two library names in a manifest's line `new-name = { package = "old-name" }`.
pub(crate) fn renamed_dependency(line: &str) -> Option<(String, String)> {
    let line = line.replace(' ', "").replace('-', "_");
    let (name, table) = line.split_once("={")?;
    let package = table.split([',', '}']).find_map(|entry| entry.strip_prefix("package="))?;
    Some((name.to_owned(), package.trim_matches('"').to_owned()))
}

fn library(folder: &Path) -> Option<(String, Vec<Item>)> {
    let manifest = fs::read_to_string(folder.join("Cargo.toml")).ok()?;
    let (_, package) = manifest.split_once("[package]")?;
    let name = package.lines().find_map(|line| line.strip_prefix("name = "))?;
    let mut items = parse(&folder.join("src/lib.rs"))?;
    inline_modules(&mut items, &folder.join("src"));
    Some((name.trim_matches('"').replace('-', "_"), items))
}

fn parse(path: &Path) -> Option<Vec<Item>> {
    let file = syn::parse_file(&fs::read_to_string(path).ok()?);
    Some(file.unwrap_or_else(|error| panic!("{}: {error}", path.display())).items)
}

/// Replaces each `mod name;` with the contents of its file, and removes conditional items.
pub(crate) fn inline_modules(items: &mut Vec<Item>, folder: &Path) {
    items.retain(|item| !is_conditional(attributes(item)));
    for item in items {
        let Item::Mod(module) = item else { continue };
        let folder = folder.join(module.ident.to_string());
        let (_, inner) = module.content.get_or_insert_with(|| {
            let file =
                parse(&folder.with_extension("rs")).or_else(|| parse(&folder.join("mod.rs")));
            (Default::default(), file.unwrap_or_else(|| panic!("no file for {}", folder.display())))
        });
        inline_modules(inner, &folder);
    }
}

fn attributes(item: &Item) -> &[Attribute] {
    match item {
        Item::Const(it) => &it.attrs,
        Item::Enum(it) => &it.attrs,
        Item::Fn(it) => &it.attrs,
        Item::Macro(it) => &it.attrs,
        Item::Mod(it) => &it.attrs,
        Item::Static(it) => &it.attrs,
        Item::Struct(it) => &it.attrs,
        Item::Trait(it) => &it.attrs,
        Item::Type(it) => &it.attrs,
        Item::Use(it) => &it.attrs,
        _ => &[],
    }
}
