//! Tests the manual: its blocks and examples run, its reference is up to date, and the interface links to pages that
//! exist.

mod examples;
mod reference;

use crate::support;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};
use rayon::prelude::*;
use regex_lite::Regex;
use std::fs;
use std::path::{Path, PathBuf};

fn in_repository(path: impl AsRef<Path>) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

fn read(path: impl AsRef<Path>) -> String {
    let path = in_repository(path);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path:?}: {error}"))
}

/// The files with this extension below a folder of the repository.
fn files(folder: impl AsRef<Path>, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(in_repository(&folder)).expect("a folder").flatten() {
        let path = folder.as_ref().join(entry.file_name());
        if entry.path().is_dir() && !path.ends_with(".vitepress") {
            found.extend(files(path, extension));
        } else if path.extension().is_some_and(|it| it == extension) {
            found.push(path);
        }
    }
    found
}

/// The first group of each match.
fn captures<'a>(pattern: &str, text: &'a str) -> Vec<&'a str> {
    let pattern = Regex::new(pattern).expect("a valid pattern");
    pattern.captures_iter(text).filter_map(|it| Some(it.get(1)?.as_str())).collect()
}

fn has_live_block(markdown: &str) -> bool {
    let events: Vec<Event<'_>> = Parser::new(markdown).collect();
    events.windows(2).any(|pair| {
        matches!(pair, [Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))), Event::Text(text)]
            if language.starts_with("redis-cluster") || text.starts_with("# redis-cluster"))
    })
}

#[test]
fn every_live_block_and_figure_passes() {
    let mut pages = files("docs", "md");
    pages.push("README.md".into());
    pages
        .retain(|page| has_live_block(&read(page)) || read(page).contains("\n<slotlab-lab figure"));
    assert!(10 < pages.len(), "only {pages:?} have live blocks");
    let test = |page: &PathBuf| {
        let path = in_repository(page).display().to_string();
        let mut words = vec!["test", path.as_str()];
        words.extend(page.starts_with("docs/ko").then_some("--korean"));
        let (status, out, err) = support::slotlab(&words);
        (status != 0).then(|| format!("{out}{err}"))
    };
    let failures: Vec<String> = pages.par_iter().filter_map(test).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn every_dialog_links_to_a_page_that_exists() {
    let table = read("crates/ui/kit/src/manual.rs");
    let components: String = files("crates/ui", "rs").iter().map(read).collect();
    let dialogs = captures(r#"<DialogFrame name=("[\w-]+")"#, &components);
    assert_eq!(dialogs.len(), components.matches("<DialogFrame").count());
    for name in dialogs {
        assert!(table.contains(name), "the dialog {name} has no ManualPage");
    }
    let translated = captures(r"Self::(\w+)", captures(r"is_translated = ([^;]+)", &table)[0]);
    for page in captures(r"(\w+),", captures(r"enum ManualPage ([^}]+)", &table)[0]) {
        let file = captures(&format!(r#"Self::{page} => "(.+)""#), &table)[0];
        assert!(in_repository("docs").join(file).exists(), "{file} is missing");
        let has_korean = in_repository("docs/ko").join(file).exists();
        assert_eq!(has_korean, translated.contains(&page), "ko/{file}");
    }
}
