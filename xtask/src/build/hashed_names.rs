//! Puts content hashes into the names of referenced files, so that browsers can cache them forever.
//!
//! A file is renamed to `stem.hash.ext`, and all references to it are updated. Its dependencies are renamed first, so
//! that its hash covers everything it loads. Nothing references index.html, so it keeps its name. Only references in
//! quotes or parentheses count, as in `href="./www/boot.js"` or `url(icon.svg)`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, bail};
use sha2::{Digest, Sha256};

use super::files;

/// Renames every referenced file under `folder`, and updates the references.
pub(super) fn hash(folder: &Path) -> Result<()> {
    let mut page = BTreeMap::new();
    for path in files::list_files(folder)? {
        let bytes = fs::read(folder.join(&path))?;
        page.insert(path, bytes);
    }
    let finished = hashed(page)?;
    files::empty(folder)?;
    for (path, bytes) in finished {
        let target = folder.join(path);
        fs::create_dir_all(target.parent().expect("a file is in a folder"))?;
        fs::write(target, bytes)?;
    }
    Ok(())
}

type Page = BTreeMap<PathBuf, Vec<u8>>;

fn hashed(mut left: Page) -> Result<Page> {
    let mut finished = Page::new();
    let named: Vec<PathBuf> =
        left.keys().filter(|path| is_referenced(path, &left)).cloned().collect();
    while !left.is_empty() {
        let Some(path) = left.keys().find(|path| !references_any(path, &left)).cloned() else {
            bail!("the files {:?} name each other in a circle", left.keys().collect::<Vec<_>>());
        };
        let bytes = left.remove(&path).expect("the key was just found");
        let renames = named.contains(&path);
        let new = if renames { with_hash(&path, &bytes) } else { path.clone() };
        for (other, text) in &mut left {
            *text = update_references(text, other, &path, &new);
        }
        finished.insert(new, bytes);
    }
    Ok(finished)
}

fn is_referenced(path: &Path, page: &Page) -> bool {
    page.iter().any(|(other, bytes)| other != path && references(other, bytes, path))
}

fn references_any(path: &Path, page: &Page) -> bool {
    page.keys().any(|other| other != path && references(path, &page[path], other))
}

fn references(path: &Path, bytes: &[u8], other: &Path) -> bool {
    text(path, bytes)
        .is_some_and(|text| !reference_offsets(text, &relative(path, other)).is_empty())
}

fn update_references(bytes: &[u8], path: &Path, old: &Path, new: &Path) -> Vec<u8> {
    let Some(text) = text(path, bytes) else { return bytes.to_vec() };
    renamed(text, path, old, &relative(path, new)).into_bytes()
}

/// The text of the file at `path`, with each reference to the file `old` replaced by `new`.
pub(super) fn renamed(text: &str, path: &Path, old: &Path, new: &str) -> String {
    let old = relative(path, old);
    let mut fixed = text.to_owned();
    for start in reference_offsets(text, &old).into_iter().rev() {
        fixed.replace_range(start..start + old.len(), new);
    }
    fixed
}

/// The file's text, if it is of a type that can reference other files.
fn text<'a>(path: &Path, bytes: &'a [u8]) -> Option<&'a str> {
    match path.extension()?.to_str()? {
        "html" | "js" | "css" | "webmanifest" => std::str::from_utf8(bytes).ok(),
        _ => None,
    }
}

/// The offsets at which `name` occurs as a complete reference.
fn reference_offsets(text: &str, name: &str) -> Vec<usize> {
    let whole = |start: usize| {
        let before = text[..start].strip_suffix("./").unwrap_or(&text[..start]);
        let after = &text[start + name.len()..];
        before.ends_with(['"', '\'', '(', '`'])
            && after.starts_with(['"', '\'', ')', '`', '?', '#'])
            // Skip object keys: these are wasm import module names, which must not change.
            && !after.starts_with("\":")
    };
    text.match_indices(name).map(|(start, _)| start).filter(|start| whole(*start)).collect()
}

/// The path of `to` relative to the folder of `from`.
fn relative(from: &Path, to: &Path) -> String {
    let from: Vec<_> = from.parent().into_iter().flat_map(Path::components).collect();
    let to: Vec<_> = to.components().collect();
    let shared = from.iter().zip(&to).take_while(|(a, b)| a == b).count();
    let mut parts = vec!["..".to_owned(); from.len() - shared];
    parts.extend(to[shared..].iter().map(|part| part.as_os_str().to_string_lossy().into_owned()));
    parts.join("/")
}

fn with_hash(path: &Path, bytes: &[u8]) -> PathBuf {
    let digest = Sha256::digest(bytes);
    let short: String = digest.iter().take(4).map(|byte| format!("{byte:02x}")).collect();
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let extension = path.extension().unwrap_or_default().to_string_lossy();
    path.with_file_name(format!("{stem}.{short}.{extension}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn page(files: &[(&str, &str)]) -> Page {
        files.iter().map(|(path, text)| (path.into(), text.as_bytes().to_vec())).collect()
    }

    #[test]
    fn a_reference_follows_the_file_it_names() {
        let page = hashed(page(&[
            ("index.html", r#"<script src="./www/boot.js"></script>"#),
            ("www/boot.js", "import('../pkg/it.js')"),
            ("pkg/it.js", "new URL('it.wasm', import.meta.url)"),
            ("pkg/it.wasm", "\0asm"),
            ("www/unnamed.txt", "left alone"),
        ]))
        .unwrap();
        let names: Vec<_> = page.keys().map(|path| path.to_str().unwrap()).collect();
        assert_eq!(names.len(), 5);
        assert!(names.contains(&"index.html") && names.contains(&"www/unnamed.txt"));
        let boot = names.iter().find(|name| name.starts_with("www/boot.")).unwrap();
        let index = String::from_utf8_lossy(&page[Path::new("index.html")]).into_owned();
        assert_eq!(index, format!(r#"<script src="./{boot}"></script>"#));
    }

    #[test]
    fn the_name_under_which_wasm_imports_a_module_stays() {
        let script = r#"import * as it from "b.js"; ({ "b.js": it })"#;
        let script = renamed(script, "a.js".as_ref(), "b.js".as_ref(), "b.1.js");
        assert_eq!(script, r#"import * as it from "b.1.js"; ({ "b.js": it })"#);
    }

    #[test]
    fn a_change_deep_down_changes_every_name_above_it() {
        let of = |wasm| {
            let files = [("index.html", "'a.js'"), ("a.js", "'b.wasm'"), ("b.wasm", wasm)];
            hashed(page(&files)).unwrap()[Path::new("index.html")].clone()
        };
        assert_ne!(of("one"), of("two"));
    }

    #[test]
    fn files_that_name_each_other_are_an_error_and_not_a_hang() {
        assert!(hashed(page(&[("a.js", "'b.js'"), ("b.js", "'a.js'")])).is_err());
    }
}
