//! Finds and parses the libraries of a checkout.

use crate::modules::Tree;
use std::fs;
use std::path::Path;
use syn::{Attribute, Item};

/// The library in `root` and those below `root/crates`.
pub(crate) fn load(root: &Path) -> Tree {
    let mut libraries = Vec::from_iter(library(root));
    let mut folders = vec![root.join("crates")];
    while let Some(folder) = folders.pop() {
        libraries.extend(library(&folder));
        let entries = fs::read_dir(&folder).expect("a folder").flatten();
        let inner = entries.filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()));
        folders.extend(inner.map(|entry| entry.path()));
    }
    libraries.sort_by(|a, b| a.0.cmp(&b.0));
    Tree::new(libraries)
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

/// Replaces each `mod name;` with the contents of its file.
fn inline_modules(items: &mut Vec<Item>, folder: &Path) {
    items.retain(|item| !matches!(item, Item::Mod(module) if is_test_only(&module.attrs)));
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

/// Whether the attributes include `#[cfg(test)]`.
pub(crate) fn is_test_only(attributes: &[Attribute]) -> bool {
    let mut conditions = attributes.iter().filter(|it| it.path().is_ident("cfg"));
    conditions.any(|it| it.parse_args::<syn::Ident>().is_ok_and(|name| name == "test"))
}
