//! Bundles the text files that the page fetches into one file per kind: each language's messages, its lessons,
//! `ledger.json` and the style sheets.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};

use super::files;
use crate::project;

/// The source folders in which the page's program can use a message id.
const PAGE_SOURCES: [&str; 3] = ["crates/ui", "crates/ui-protocol/src", "crates/common/src/i18n"];

/// Bundles the lessons and locale files under `www` by language.
pub(super) fn write_bundles(www: &Path) -> Result<()> {
    let (lessons, texts) = (www.join("lessons"), www.join("texts"));
    let named = |name: &str, text: &str| format!("=== {name}\n{}\n", text.trim_end());
    by_language(&lessons, "md", &lessons, named)?;
    let uncommented = |_: &str, text: &str| {
        text.split_inclusive('\n').filter(|line| !line.starts_with('#')).collect()
    };
    // The hashing widget has its own texts.
    for language in fs::read_dir(www.join("locales"))? {
        let widget = language?.path().join("widget");
        if widget.exists() {
            files::remove(&widget)?;
        }
    }
    by_language(&www.join("locales"), "ftl", &texts, uncommented)?;
    copy_page_messages(&texts)?;
    fs::rename(www.join("ledger.json"), texts.join("ledger.txt"))?;
    // Placeholders, until the prerendering step fills them in.
    fs::write(texts.join("rehearsal.txt"), "")?;
    Ok(fs::write(texts.join("posters.txt"), "{}")?)
}

/// Concatenates the files with extension `kind` into one file per folder, such as `en.txt` and `en-later.txt`. `piece`
/// formats each file from its name and text.
fn by_language(from: &Path, kind: &str, to: &Path, piece: fn(&str, &str) -> String) -> Result<()> {
    let mut all: BTreeMap<String, String> = BTreeMap::new();
    for path in
        files::list_files(from)?.iter().filter(|path| path.extension() == Some(kind.as_ref()))
    {
        let language = path.parent().unwrap_or(path).to_string_lossy().replace(['/', '\\'], "-");
        let name = path.file_stem().unwrap_or_default().to_string_lossy();
        *all.entry(language).or_default() += &piece(&name, &fs::read_to_string(from.join(path))?);
    }
    files::empty(to)?;
    for (language, text) in all {
        fs::write(to.join(language).with_extension("txt"), text)?;
    }
    Ok(())
}

/// Copies each message whose id is a string literal in the page's sources from a language's lazily loaded file into its
/// first file. The engine can wait for the lazy file, but a rendering component cannot.
fn copy_page_messages(texts: &Path) -> Result<()> {
    let mut sources = String::new();
    for folder in PAGE_SOURCES.map(|folder| project::root().join(folder)) {
        for path in files::list_files(&folder)? {
            if path.extension() == Some("rs".as_ref()) {
                sources += &fs::read_to_string(folder.join(path))?;
            }
        }
    }
    // `id.part` is an attribute of the message `id`.
    let ids = sources.split('"').filter_map(|literal| literal.split('.').next()).collect();
    for path in files::list_files(texts)? {
        if let Some(language) = path.to_string_lossy().strip_suffix("-later.txt") {
            let first = texts.join(language).with_extension("txt");
            let copied = messages_with(&fs::read_to_string(texts.join(&path))?, &ids);
            fs::write(&first, fs::read_to_string(&first)? + &copied)?;
        }
    }
    Ok(())
}

/// The messages of a Fluent file that have one of these ids, or that another message refers to.
fn messages_with(fluent: &str, ids: &BTreeSet<&str>) -> String {
    let references: BTreeSet<&str> =
        fluent.split('{').filter_map(|rest| rest.split(['}', '.']).next()).map(str::trim).collect();
    let mut is_wanted = false;
    let lines = fluent.split_inclusive('\n').filter(|line| {
        if let Some((id, _)) = line.split_once(" =").filter(|_| !line.starts_with([' ', '}'])) {
            is_wanted = ids.contains(id) || references.contains(id);
        }
        is_wanted
    });
    lines.collect()
}

/// Lists the scripts, programs and texts in index.html for `www/loader.js`, as `"path": ["address", bytes]`.
pub(super) fn list_files(folder: &Path) -> Result<()> {
    let mut entries = Vec::new();
    for path in files::list_files(folder)? {
        let name = path.to_string_lossy().replace('\\', "/");
        let is_of_page = path.starts_with("pkg") || path.starts_with("www");
        if is_of_page && [".js", ".wasm", ".txt"].iter().any(|end| name.ends_with(end)) {
            let bytes = folder.join(path).metadata()?.len();
            entries.push(format!("\"{name}\":[\"{name}\",{bytes}]"));
        }
    }
    let list = |entries: &str| format!("id=\"file-list\">{{{entries}}}");
    let index = folder.join("index.html");
    let html = fs::read_to_string(&index)?;
    ensure!(html.contains(&list("")), "index.html has no empty file list");
    Ok(fs::write(index, html.replace(&list(""), &list(&entries.join(","))))?)
}

/// Joins the style sheets of the page in `folder` into one, because nothing is painted until the last has loaded.
pub(super) fn join_styles(folder: &Path) -> Result<()> {
    const JOINED: &str = "www/page.css";
    let (mut html, mut styles) = (String::new(), String::new());
    for line in fs::read_to_string(folder.join("index.html"))?.split_inclusive('\n') {
        let Some(sheet) = reference(line).filter(|_| line.contains("\"stylesheet\"")) else {
            html += line;
            continue;
        };
        if styles.is_empty() {
            html += &line.replace(&*sheet.to_string_lossy(), JOINED);
        }
        let text = fs::read_to_string(folder.join(sheet))?;
        styles.extend(text.split("/*").map(|part| part.split_once("*/").map_or(part, |it| it.1)));
        files::remove(&folder.join(sheet))?;
    }
    fs::write(folder.join(JOINED), styles)?;
    Ok(fs::write(folder.join("index.html"), html)?)
}

/// The relative path that a line of index.html references.
pub(super) fn reference(line: &str) -> Option<&Path> {
    let (_, rest) = line.split_once("\"./")?;
    Some(Path::new(rest.split('"').next()?))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_message_is_copied_with_its_attributes_and_references() {
        let wanted = "a = { b } and\n    more = text\n    .part = x\nb = B\n";
        let fluent = format!("a-b = no\n{wanted}c = no\n    .a = no\n");
        assert_eq!(super::messages_with(&fluent, &["a"].into()), wanted);
    }
}
