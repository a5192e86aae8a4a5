//! What the page fetches as text, each kind in one file: a language's sentences, its lessons, the ledger, the styles.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::Result;

use super::files;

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
