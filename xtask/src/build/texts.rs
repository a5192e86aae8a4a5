//! What the page fetches as text, each kind in one file: a language's sentences, its lessons, the ledger, the styles.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};

use super::files;
use crate::project;

/// Where the page's program can name a message.
const PAGE_SOURCES: [&str; 3] = ["crates/ui", "crates/ui-protocol/src", "crates/common/src/say"];

/// Puts together what lies in many files under `www`.
pub(super) fn gather(www: &Path) -> Result<()> {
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
    // Until a browser has drawn some (`first`).
    fs::write(texts.join("rehearsal.txt"), "")?;
    Ok(fs::write(texts.join("posters.txt"), "{}")?)
}

/// Writes `en.txt`, `en-later.txt` and their like, one for each folder: what `piece` makes of the name and text of each file with this extension.
fn by_language(from: &Path, kind: &str, to: &Path, piece: fn(&str, &str) -> String) -> Result<()> {
    let mut all: BTreeMap<String, String> = BTreeMap::new();
    for path in files::under(from)?.iter().filter(|path| path.extension() == Some(kind.as_ref())) {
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

/// The engine can wait for a language's later file, but a component that is being drawn cannot. So the first file also gets
/// the later messages whose ids are string literals of the page's program.
fn copy_page_messages(texts: &Path) -> Result<()> {
    let mut sources = String::new();
    for folder in PAGE_SOURCES.map(|folder| project::root().join(folder)) {
        for path in files::under(&folder)? {
            if path.extension() == Some("rs".as_ref()) {
                sources += &fs::read_to_string(folder.join(path))?;
            }
        }
    }
    // `id.part` is an attribute of the message `id`.
    let ids = sources.split('"').filter_map(|literal| literal.split('.').next()).collect();
    for path in files::under(texts)? {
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
    for path in files::under(folder)? {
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

/// All style sheets of the page in `folder` as one: nothing is painted before the last of them has come.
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

/// The file of the page that a line of index.html names.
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
