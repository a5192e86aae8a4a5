//! Tests the documentation: that links and referenced sections exist, and that output quoted as exact is real.
//!
//! In `docs/protocol`, a `text exact` block holds verbatim log lines, errors and output, with placeholders such as
//! `<id>`. Each line must occur in a transcript, in a recording of real servers or in the engine's source.
//!
//! `Spec: bus 5, 7; failover 1` in a comment means sections 5 and 7 of `docs/protocol/bus.md`, and so on.

use flate2::read::GzDecoder;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};

const PROTOCOL: &str = "docs/protocol";

/// The folders and file extensions in which quoted server output is searched.
const OUTPUT_SOURCES: [(&str, &str); 10] = [
    ("tests/testdata", "txt"),
    ("tests/oracle", "txt"),
    ("tests/oracle", "gz"),
    ("crates/engine/src", "rs"),
    ("crates/engine/src", "txt"),
    ("crates/keyspace/src", "rs"),
    ("crates/server", "rs"),
    ("crates/client-tools/src", "rs"),
    ("crates/client-tools/src", "txt"),
    ("crates/client-tools/src", "tsv"),
];

/// The folders and file extensions whose comments refer to sections of the protocol documents.
const COMMENTED: [(&str, &str); 7] = [
    ("crates/app/src", "rs"),
    ("crates/cli", "rs"),
    ("crates/client-tools/src", "rs"),
    ("crates/engine/src", "rs"),
    ("crates/server", "rs"),
    ("crates/what-if/src", "rs"),
    ("tests/testdata", "txt"),
];

#[test]
fn every_link_in_a_document_leads_somewhere() {
    if crate::recordings::skipped() {
        return;
    }
    let mut offences = Vec::new();
    for path in documents() {
        // Links inside code are only examples.
        let text: String = without_code_blocks(&read(&path)).split('`').step_by(2).collect();
        let folder = path.parent().expect("a file is in a folder");
        for target in text.split("](").skip(1).filter_map(|rest| rest.split([')', ' ']).next()) {
            let (file, section) = target.split_once('#').unwrap_or((target, ""));
            let file = if file.is_empty() { path.clone() } else { folder.join(file) };
            // The manual's build points `/play/` at the site.
            let leads = target.contains("://")
                || target.starts_with("/play/") && path.starts_with("docs")
                || file.exists() && (section.is_empty() || anchors(&read(&file)).contains(section));
            if !leads {
                offences.push(format!("{}: {target}", path.display()));
            }
        }
    }
    assert!(offences.is_empty(), "a link leads nowhere:\n  {}", offences.join("\n  "));
}

#[test]
fn what_is_quoted_as_exact_was_said() {
    if crate::recordings::skipped() {
        return;
    }
    let said = all_output_lines();
    assert!(!occurs("ERR this is <said> by nobody", &said), "anything would pass");
    let mut offences = Vec::new();
    for path in files(Path::new(PROTOCOL), "md") {
        let text = read(&path);
        let quoted =
            text.split("```text exact\n").skip(1).filter_map(|rest| rest.split("```").next());
        let lines = quoted.flat_map(str::lines).map(str::trim).filter(|line| !line.is_empty());
        let unheard = lines.filter(|line| !occurs(line, &said));
        offences.extend(unheard.map(|line| format!("{}: {line}", path.display())));
    }
    assert!(offences.is_empty(), "no server says this:\n  {}", offences.join("\n  "));
}

#[test]
fn every_comment_that_names_a_section_leads_to_it() {
    let numbered = |text: &str| -> BTreeSet<String> {
        let headings = text.lines().filter_map(|line| line.strip_prefix("## ")?.split_once(". "));
        headings.map(|(number, _)| number.to_owned()).collect()
    };
    let documents = files(Path::new(PROTOCOL), "md").into_iter().map(|path| {
        let name = path.file_stem().expect("it was listed").to_string_lossy().into_owned();
        (name, numbered(&read(&path)))
    });
    let sections: BTreeMap<String, BTreeSet<String>> = documents.collect();
    let mut offences = Vec::new();
    let mut followed = 0;
    for (folder, extension) in COMMENTED {
        for path in files(Path::new(folder), extension) {
            for reference in references(&comments(&read(&path))) {
                followed += 1;
                if let Err(why) = follow(&reference, &sections) {
                    offences.push(format!("{}: {reference}: {why}", path.display()));
                }
            }
        }
    }
    assert!(followed > 50, "only {followed} references were found");
    assert!(offences.is_empty(), "a section is not there:\n  {}", offences.join("\n  "));
}

/// What follows `Spec:`, up to the end of its sentence. In prose such as "the initial spec:", the word is no reference.
fn references(comments: &str) -> Vec<String> {
    let is_prose = |before: &str| {
        before.strip_suffix(" s").is_some_and(|it| it.ends_with(char::is_alphabetic))
    };
    let marks = comments.match_indices("pec: ").filter(|(at, _)| !is_prose(&comments[..*at]));
    let named = marks.map(|(at, mark)| &comments[at + mark.len()..]);
    named.filter_map(|rest| Some(rest.split(['.', ')', '\n']).next()?.trim().to_owned())).collect()
}

/// Checks a reference: document names, each followed by section numbers. Any other word ends it.
fn follow(reference: &str, sections: &BTreeMap<String, BTreeSet<String>>) -> Result<(), String> {
    let mut document = None;
    for word in reference.split([' ', ',', ';']).filter(|word| !word.is_empty()) {
        match (document, sections.get(word)) {
            (_, Some(known)) => document = Some(known),
            (None, None) => return Err(format!("there is no {word}.md in {PROTOCOL}")),
            (Some(known), None) if word.parse::<u32>().is_ok() => {
                known.get(word).ok_or_else(|| format!("there is no section {word}"))?;
            }
            (Some(_), None) if ["and", "to"].contains(&word) => {}
            (Some(_), None) => break,
        }
    }
    Ok(())
}

/// The comments of a source file or transcript, with consecutive lines joined.
fn comments(text: &str) -> String {
    const MARKS: [&str; 4] = ["//!", "///", "//", "# "];
    let comment = |line: &str| {
        let line = line.trim_start();
        Some(MARKS.iter().find_map(|mark| line.strip_prefix(mark))?.trim().to_owned())
    };
    let lines = text.lines().map(|line| comment(line).map_or("\n".to_owned(), |it| it + " "));
    lines.collect()
}

/// Whether the literal parts of `line` occur in order within one line of `said`.
fn occurs(line: &str, said: &str) -> bool {
    let parts = fixed_parts(line);
    let Some((first, others)) = parts.split_first() else { return true };
    said.match_indices(first).any(|(start, _)| {
        let mut rest = said[start + first.len()..].lines().next().unwrap_or_default();
        others.iter().all(|part| match rest.split_once(part) {
            Some((_, after)) => {
                rest = after;
                true
            }
            None => false,
        })
    })
}

/// The literal parts of a line between placeholders such as `<id>`. The arrow in `MASTER <-> REPLICA` is not a
/// placeholder.
fn fixed_parts(line: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let (mut begin, mut look) = (0, 0);
    while let Some(open) = line[look..].find('<').map(|at| look + at) {
        let inside = &line[open + 1..];
        let close = inside.find(['<', '>']).filter(|at| inside[*at..].starts_with('>'));
        look = open + 1;
        if let Some(close) =
            close.filter(|_| inside.starts_with(|it: char| it.is_ascii_lowercase()))
        {
            parts.push(&line[begin..open]);
            look = open + 1 + close + 1;
            begin = look;
        }
    }
    parts.push(&line[begin..]);
    parts.retain(|part| !part.is_empty());
    parts
}

/// The distinct lines of all files in which output is searched.
fn all_output_lines() -> String {
    let mut lines = BTreeSet::new();
    for (folder, extension) in OUTPUT_SOURCES {
        for path in files(Path::new(folder), extension) {
            lines.extend(plain(&path, extension).lines().map(str::to_owned));
        }
    }
    lines.into_iter().collect::<Vec<_>>().join("\n")
}

/// A file's text with Rust and JSON escapes removed.
fn plain(path: &Path, extension: &str) -> String {
    match extension {
        "gz" => {
            let mut text = String::new();
            let packed = fs::File::open(path).expect("it was listed");
            GzDecoder::new(packed).read_to_string(&mut text).expect("a recording is text");
            let text = text.replace(r"\\", r"\").replace(r#"\""#, "\"");
            text.replace(r"\r\n", "\n").replace(r"\n", "\n")
        }
        "rs" => {
            let text = read(path);
            let (first, others) = text.split_once("\\\n").unwrap_or((&text, ""));
            let joined = others.split("\\\n").map(str::trim_start);
            let text: String = std::iter::once(first).chain(joined).collect();
            text.replace(r#"\""#, "\"")
        }
        _ => read(path),
    }
}

/// The names under which a document's headings can be linked to, as GitHub makes them.
fn anchors(text: &str) -> BTreeSet<String> {
    let outside = without_code_blocks(text);
    let headings = outside.lines().filter(|line| line.starts_with('#'));
    let name = |heading: &str| {
        let heading = heading.trim_start_matches('#').trim().to_lowercase();
        let kept = heading.chars().filter(|it| it.is_alphanumeric() || " -_".contains(*it));
        kept.collect::<String>().replace(' ', "-")
    };
    headings.map(name).collect()
}

/// A block may contain shorter fences.
fn without_code_blocks(text: &str) -> String {
    let (mut open, mut outside) = (0, String::new());
    for line in text.split_inclusive('\n') {
        let fence = line.trim_start().chars().take_while(|it| *it == '`').count();
        match open {
            0 if fence < 3 => outside.push_str(line),
            0 => open = fence,
            _ if open <= fence => open = 0,
            _ => {}
        }
    }
    outside
}

/// The Markdown files at the repository's root and in the project's own folders.
fn documents() -> Vec<PathBuf> {
    let top = fs::read_dir(".").expect("the project can be listed").flatten();
    let is_document = |path: &PathBuf| path.extension().is_some_and(|it| it == "md");
    let mut found: Vec<PathBuf> = top.map(|entry| entry.path()).filter(is_document).collect();
    found.extend(
        ["docs", "tests", "crates/app/tests", "crates/app/benches"]
            .iter()
            .flat_map(|it| files(Path::new(it), "md")),
    );
    // Copies of released articles, without the sites that they link to.
    found.retain(|path| !path.starts_with("tests/articles/released"));
    found
}

/// All files below a folder with this extension.
fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let entries = walkdir::WalkDir::new(folder).follow_links(true).sort_by_file_name().into_iter();
    let paths = entries
        .filter_entry(|entry| entry.file_name() != ".vitepress")
        .map(|entry| entry.expect("the folder can be listed").into_path());
    paths.filter(|path| path.extension().is_some_and(|it| it == extension)).collect()
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{path:?}: {error}"))
}
