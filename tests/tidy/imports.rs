//! Finds the crate paths that a source file refers to, whether they are written in braces, over several lines or with
//! `super`, and detects import cycles.
//!
//! Re-exports are not followed: a file that imports a name from its parent depends on the parent.

use super::{File, files};
use std::collections::{BTreeMap, BTreeSet};

/// Applies `rule` to each path that a file refers to, given as `node/io/Outbox`, and collects the violations.
pub(super) fn each_path(
    folders: &[&str],
    rule: impl Fn(&File, &str) -> Option<String>,
) -> Vec<String> {
    let mut offences = Vec::new();
    for file in files(folders) {
        for (line, path) in paths(&file) {
            offences.extend(rule(&file, &path).map(|what| format!("{}:{line}: {what}", file.path)));
        }
    }
    offences
}

/// The imports that are part of a cycle.
pub(super) fn import_cycles(files: &[File]) -> Vec<String> {
    let modules: BTreeSet<String> = files.iter().map(File::module_path).collect();
    let mut imports: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for file in files {
        let own = file.module_path();
        // A child sorts after its parent, so the last one that fits is the file.
        let home = |(_, path): (usize, String)| modules.iter().rfind(|it| is_within(&path, it));
        let used = paths(file).into_iter().filter_map(home).map(String::as_str);
        let used = used.filter(|other| !is_part_of(other, &own) && !is_part_of(&own, other));
        let used = used.collect();
        imports.insert(own, used);
    }
    let all = imports.iter().flat_map(|(from, used)| used.iter().map(move |to| (from, to)));
    all.filter(|(from, to)| leads(&imports, to, from))
        .map(|(from, to)| format!("{from} -> {to}"))
        .collect()
}

/// The view of the whole page is the parent of each feature's view.
fn is_part_of(child: &str, parent: &str) -> bool {
    is_within(child, parent) || (parent == "view" && child.split('/').any(|it| it == "view"))
}

pub(super) fn is_within(path: &str, module: &str) -> bool {
    path.strip_prefix(module).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

pub(super) fn leads(imports: &BTreeMap<String, BTreeSet<&str>>, from: &str, to: &str) -> bool {
    let (mut seen, mut open) = (BTreeSet::new(), vec![from]);
    while let Some(module) = open.pop() {
        open.extend(imports[module].iter().filter(|next| seen.insert(**next)));
    }
    seen.contains(to)
}

/// All paths that begin with `crate` or `super`, from the crate's root on, each with its line.
pub(super) fn paths(file: &File) -> Vec<(usize, String)> {
    let lines =
        file.text.lines().map(|line| if line.trim_start().starts_with("//") { "" } else { line });
    let code = lines.collect::<Vec<_>>().join("\n");
    let module = file.module_path();
    let mut found = Vec::new();
    for (at, _) in code.match_indices("crate::").chain(code.match_indices("super::")) {
        let before = &code[..at];
        if before.ends_with("::") || before.ends_with("pub(in ") {
            continue;
        }
        let mut here: Vec<&str> = module.split('/').collect();
        // Inside an inline module, such as `mod tests`, `super` is the file itself.
        let item = before.lines().rfind(|line| line.starts_with(|first: char| first != ' '));
        here.extend(item.and_then(|line| line.strip_prefix("mod ")?.strip_suffix(" {")));
        let line = 1 + before.matches('\n').count();
        read_tree(&code[at..], here, &mut |path| found.push((line, path)));
    }
    found
}

/// Parses a use tree such as `a::{b, c::d}`, calls `leaf` for each path, and returns the remaining text.
fn read_tree<'a>(text: &'a str, mut path: Vec<&'a str>, leaf: &mut dyn FnMut(String)) -> &'a str {
    let mut rest = text.trim_start();
    if rest.starts_with('{') {
        while rest.starts_with(['{', ',']) {
            rest = rest[1..].trim_start();
            if !rest.starts_with('}') {
                rest = read_tree(rest, path.clone(), leaf)
                    .trim_start_matches(|letter| !",}".contains(letter));
            }
        }
        return rest.get(1..).unwrap_or_default();
    }
    let after =
        rest.trim_start_matches(|letter: char| letter.is_alphanumeric() || "_*".contains(letter));
    match &rest[..rest.len() - after.len()] {
        "crate" => path.clear(),
        "super" => _ = path.pop(),
        "self" | "" => {}
        name => path.push(name),
    }
    if let Some(deeper) = after.strip_prefix("::") {
        return read_tree(deeper, path, leaf);
    }
    leaf(path.join("/"));
    after
}

fn file(module: &str, text: &str) -> File {
    File { path: format!("crates/engine/src/{module}.rs"), text: text.to_owned() }
}

#[test]
fn a_path_is_seen_over_lines_in_braces_and_through_super() {
    let text = "use crate::{\n a::{B, c as d},\n e,\n};\nuse super::super::f;\nmod tests {\n use super::G;\n}";
    let found: Vec<String> = paths(&file("x/y", text)).into_iter().map(|(_, path)| path).collect();
    assert_eq!(found, ["a/B", "a/c", "e", "f", "x/y/G"]);
}

#[test]
fn siblings_make_a_circle_and_a_child_does_not() {
    let a = file("x/a", "use super::b::B;\nuse crate::x::a::c::C;");
    let all = [a, file("x/b", "use crate::x::a::A;"), file("x/a/c", "use super::A;")];
    assert_eq!(import_cycles(&all), ["x/a -> x/b", "x/b -> x/a"]);
}
