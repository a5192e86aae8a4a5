//! Checks the project's source rules that the compiler cannot enforce, such as layering and file length.
//!
//! The checks read the source as text; a rule that needs more belongs in clippy or in a type. Each failure lists all
//! violations at once, as `file:line: what is wrong`.

#[path = "tidy/app.rs"]
mod app;
#[path = "tidy/documents.rs"]
mod documents;
#[path = "support/harness.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod harness;
#[path = "tidy/imports.rs"]
mod imports;
#[path = "support/recordings.rs"]
#[allow(dead_code, reason = "other tests use the rest")]
mod recordings;

use imports::{each_path, import_cycles};
use std::fs;
use std::path::{Path, PathBuf};

/// The layers, bottom to top. A module uses its own and lower ones only, so that everything can be
/// understood, tested and reused without what is above it.
const LAYERS: &[&[&str]] = &[
    &["primitives"],
    &["model"],
    &["i18n"],
    &["node"],
    &["cli"],
    &["manager"],
    &["shell"],
    &["key_set"],
    &["client"],
    &["workload"],
    &["compose"],
    &["paste"],
    &["pins"],
    &["recording"],
    &["sim"],
    &["diagnosis"],
    &["timeline"],
    &["story"],
    &["script"],
    &["export"],
    &["design", "hosts", "redact", "server_names", "table_text"],
    // A check can ask for a report, and a search can have a check as its goal.
    &["analysis", "checks"],
];

/// The subsystems of a node, and the context that they share.
const SUBSYSTEMS: [&str; 6] = [
    "crates/server/context/src",
    "crates/server/clients/src",
    "crates/server/cluster/src",
    "crates/server/migrate/src",
    "crates/server/persistence/src",
    "crates/server/replication/src",
];

/// The layers that decide what happens. They report structured facts, never user-facing text.
const ENGINE: [&str; 7] = ["node", "cli", "manager", "workload", "recording", "sim", "timeline"];

/// The source folders that contain the layers.
const LAYERED: [&str; 4] =
    ["crates/common/src", "crates/client-tools/src", "crates/engine/src", "crates/what-if/src"];
/// The source folders that may use no browser API, clock or randomness.
const PURE: [&str; 9] = [
    "crates/common/src",
    "crates/keyspace/src",
    "crates/server",
    "crates/client-tools/src",
    "crates/engine/src",
    "crates/what-if/src",
    "crates/app/src",
    "src",
    "crates/ui-protocol/src",
];
/// The packages of the page.
const PAGE: [&str; 6] = [
    "crates/ui/kit/src",
    "crates/ui/stage/src",
    "crates/ui/story/src",
    "crates/ui/panels/src",
    "crates/ui/dialogs/src",
    "crates/ui/src",
];

/// The folders with all of the project's Rust code.
const CODE: [&str; 6] = ["crates", "src", "tests", "examples", "xtask/src", "fuzz/src"];

const LONGEST_FILE: usize = 500;

#[test]
fn a_module_uses_only_its_own_and_lower_layers() {
    let offences = each_path(&LAYERED, |file, path| {
        let mine = file.layer()?;
        let is_higher = |used: &&str| rank(mine) < rank(used);
        let used = path.split('/').next().filter(is_higher)?;
        Some(format!("{mine} must not know {used}"))
    });
    report("a layer knows a higher one (the list is in tests/tidy.rs)", &offences);
}

#[test]
fn a_subsystem_is_built_without_the_node_and_the_other_subsystems() {
    let offences = built_on_more_than(&SUBSYSTEMS, &["-common ", "-keyspace ", "-context "]);
    report("return a value, and let crates/engine/src/node/wiring carry it", &offences);
}

#[test]
fn files_import_in_no_circle_but_parent_and_child() {
    let offences = product()
        .into_iter()
        .flat_map(|folder| import_cycles(&files(&[folder])))
        .collect::<Vec<_>>();
    report("give what they share a file of its own", &offences);
}

#[test]
fn every_module_at_the_top_is_in_a_layer() {
    let offences: Vec<String> = files(&LAYERED)
        .iter()
        .filter(|file| !file.path.ends_with("src/lib.rs"))
        .filter(|file| file.layer().and_then(rank).is_none())
        .map(|file| format!("{}: its folder is not in LAYERS", file.path))
        .collect();
    report("a new layer needs a place in the list", &offences);
}

#[test]
fn the_engine_has_no_language() {
    let folders = [&LAYERED[..], &["crates/keyspace/src", "crates/server"]].concat();
    let offences = each_line(&folders, |file, line| {
        let is_engine = file.layer().is_none_or(|layer| ENGINE.contains(&layer));
        (is_engine && line.contains("slotlab_common::i18n")).then(|| line.trim().to_owned())
    });
    report("an engine layer makes sentences", &offences);
}

#[test]
fn only_the_page_knows_the_browser() {
    const NAMES: [&str; 6] =
        ["yew::", "web_sys::", "js_sys::", "gloo", "wasm_bindgen::", "#[wasm_bindgen"];
    let offences = each_line(&PURE, |_, line| {
        NAMES.iter().find(|name| line.contains(**name)).map(|name| (*name).to_owned())
    });
    report("a layer below the page knows the browser", &offences);
}

#[test]
fn the_command_line_writes_files_in_one_place() {
    const NAMES: [&str; 6] =
        ["fs::write", "fs::copy", "fs::rename", "File::create", "File::options", "OpenOptions"];
    let offences = each_line(&["crates/cli/src"], |file, line| {
        let name = NAMES.iter().find(|name| line.contains(**name))?;
        (!file.path.ends_with("src/output.rs")).then(|| (*name).to_owned())
    });
    report(
        "use crates/cli/src/output.rs, which replaces only files that the user named",
        &offences,
    );
}

#[test]
fn the_page_is_built_without_the_engine() {
    let packages = [&PAGE[..], &["crates/common/src", "crates/ui-protocol/src"]].concat();
    let offences = built_on_more_than(&packages, &["-common ", "-protocol ", "-ui-"]);
    report("the page would carry the engine; send it through the UI protocol", &offences);
}

/// An empty component can crash Yew: see `non_empty` in the kit. This finds the usual ways to write one.
#[test]
fn a_component_renders_at_least_one_node() {
    const EMPTY: [&str; 6] = [
        "return html! {}",
        "return Html::default()",
        "\n    html! { if ",
        "\n    html! {\n        if ",
        "\n    html! {}",
        "\n    Html::default()",
    ];
    let mut offences = Vec::new();
    for file in files(&PAGE) {
        for rest in file.text.split("#[component]\n").skip(1) {
            let body = rest.split("\n}\n").next().unwrap_or_default();
            if EMPTY.iter().any(|it| body.contains(it)) {
                let signature = body.lines().next().unwrap_or_default();
                offences.push(format!("{}: {signature}", file.path));
            }
        }
    }
    report("return `Html::from(\"\")`, or wrap the result in `non_empty`", &offences);
}

#[test]
fn the_engine_uses_no_clock_or_randomness() {
    const NAMES: [&str; 11] = [
        "Instant::now",
        "SystemTime",
        "thread_rng",
        "rand::random",
        "getrandom",
        "RandomState",
        "thread_local!",
        "static mut",
        "std::thread",
        "std::env::",
        "async fn",
    ];
    let offences = each_line(&PURE, |_, line| {
        NAMES.iter().find(|name| line.contains(**name)).map(|name| (*name).to_owned())
    });
    report("something the engine must not have: a clock, randomness, globals, threads", &offences);
}

#[test]
fn no_result_depends_on_the_order_of_a_hash_table() {
    let mut offences = Vec::new();
    for file in files(&PURE) {
        for (start, _) in file.text.match_indices("std::collections") {
            let used = file.text[start..].split(';').next().unwrap_or_default();
            if used.contains("Hash") || used.contains("hash_") {
                offences.push(format!("{}:{}: {used}", file.path, file.line_at(start)));
            }
        }
    }
    report("std's hash tables iterate at random; use BTreeMap or IndexMap", &offences);
}

#[test]
fn every_source_file_begins_by_saying_what_it_is() {
    let offences: Vec<String> = files(&CODE)
        .into_iter()
        .filter(|file| !file.text.starts_with("//! "))
        .map(|file| format!("{}:1: no //! header", file.path))
        .collect();
    report("a file does not say what it is", &offences);
}

#[test]
fn no_source_file_is_too_long_to_read() {
    let offences: Vec<String> = files(&CODE)
        .into_iter()
        .map(|file| (file.text.lines().count(), file.path))
        .filter(|(lines, _)| LONGEST_FILE < *lines)
        .map(|(lines, path)| format!("{path}: {lines} lines"))
        .collect();
    report("split where the reader would pause", &offences);
}

#[test]
fn source_files_have_no_todo() {
    const NAMES: [&str; 6] = ["todo!", "unimplemented!", "TODO", "FIXME", "XXX", "#[ignore"];
    let mut offences = Vec::new();
    let all = files(&CODE);
    for file in all.iter().filter(|file| file.path != "tests/tidy.rs") {
        for (index, line) in file.text.lines().enumerate() {
            let found = NAMES.iter().filter(|name| has_word(line, name));
            offences.extend(found.map(|name| format!("{}:{}: {name}", file.path, index + 1)));
        }
    }
    report("finish it or write an issue", &offences);
}

#[test]
fn korean_lives_in_the_locale_files() {
    let offences = each_line(&[&PURE[..], &PAGE].concat(), |file, line| {
        let hangul = line.chars().any(|letter| ('\u{ac00}'..='\u{d7a3}').contains(&letter));
        (hangul && file.layer() != Some("i18n")).then(|| line.trim().to_owned())
    });
    report("a sentence is in code; put it into www/locales", &offences);
}

#[test]
fn no_component_holds_words_of_its_own() {
    const SPOKEN: [&str; 5] =
        ["aria-label=\"", "title=\"", "placeholder=\"", "alt=\"", "aria-description=\""];
    let offences = each_line(&PAGE, |_, line| {
        let literal = line.split("{ \"").skip(1).chain(line.split(">\"").skip(1));
        let attribute = SPOKEN.iter().flat_map(|name| line.split(name).skip(1));
        let is_word = |text: &str| text.chars().take(2).all(char::is_alphabetic);
        let inside_html = line.contains('<') || line.trim_start().starts_with("{ \"");
        let found = literal.filter(|_| inside_html).chain(attribute).find(|text| is_word(text))?;
        Some(format!("\"{found}"))
    });
    report("a person reads this; put it into www/locales", &offences);
}

#[test]
fn a_workflow_that_checks_pushes_has_no_schedule() {
    let mut paths = Vec::new();
    find(&root().join(".github/workflows"), "yml", &mut paths);
    let offences: Vec<String> = (paths.iter().map(|path| File::read(path)))
        .filter(|file| file.text.contains("\n  schedule:") && file.text.contains("\n  push:"))
        .map(|file| file.path)
        .collect();
    report("GitHub disables such a workflow in forks; schedule it in weekly.yml", &offences);
}

#[test]
#[should_panic(expected = "no-such-folder")]
fn a_missing_folder_fails_the_rules() {
    files(&["no-such-folder"]);
}

/// A source file, with its path relative to the repository's root.
struct File {
    path: String,
    text: String,
}

impl File {
    fn read(path: &Path) -> File {
        let text = fs::read_to_string(path).unwrap_or_else(|error| panic!("{path:?}: {error}"));
        let path = path.strip_prefix(root()).expect("it was found under the root");
        File { path: path.to_string_lossy().replace('\\', "/"), text }
    }

    /// The path below the `src/` of its crate.
    fn inside(&self) -> Option<&str> {
        LAYERED.iter().find_map(|folder| self.below(folder))
    }

    fn below(&self, folder: &str) -> Option<&str> {
        self.path.strip_prefix(folder)?.strip_prefix('/')
    }

    /// The folder or file right under src/.
    fn layer(&self) -> Option<&str> {
        let first = self.inside()?.split('/').next()?;
        Some(first.strip_suffix(".rs").unwrap_or(first))
            .filter(|name| !["lib", "main"].contains(name))
    }

    /// `node/gossip` for both node/gossip.rs and node/gossip/mod.rs.
    fn module_path(&self) -> String {
        let path = product()
            .iter()
            .find_map(|folder| self.below(folder))
            .unwrap_or(&self.path)
            .trim_end_matches(".rs");
        path.trim_end_matches("/mod").to_owned()
    }

    fn line_at(&self, offset: usize) -> usize {
        self.text[..offset].lines().count()
    }
}

/// The source folders of the shipped packages.
fn product() -> Vec<&'static str> {
    let packages = PURE.into_iter().filter(|folder| *folder != "crates/server");
    packages
        .chain(SUBSYSTEMS)
        .chain(PAGE)
        .chain(["crates/cli/src", "crates/upload-reader/src"])
        .collect()
}

/// The workspace dependencies of `packages` whose names contain none of the `allowed` parts.
fn built_on_more_than(packages: &[&str], allowed: &[&str]) -> Vec<String> {
    let mut offences = Vec::new();
    for package in packages {
        let manifest = File::read(&root().join(package).with_file_name("Cargo.toml"));
        let shipped = manifest.text.split("[dev-dependencies]").next().unwrap_or_default();
        let ours = shipped.lines().filter(|line| line.starts_with("slotlab"));
        let others = ours.filter(|line| !allowed.iter().any(|it| line.contains(it)));
        offences.extend(others.map(|it| format!("{package}: {it}")));
    }
    offences
}

fn rank(layer: &str) -> Option<usize> {
    LAYERS.iter().position(|names| names.contains(&layer))
}

/// Whether `word` occurs as a whole word, so that Redis's `CLUSTER_TODO_SAVE_CONFIG` does not match.
fn has_word(line: &str, word: &str) -> bool {
    let part = |letter: char| letter.is_alphanumeric() || letter == '_';
    line.match_indices(word).any(|(start, _)| {
        !line[..start].ends_with(part) && !line[start + word.len()..].starts_with(part)
    })
}

/// Applies `rule` to every line that is not a comment, and collects the violations.
fn each_line(folders: &[&str], rule: impl Fn(&File, &str) -> Option<String>) -> Vec<String> {
    let mut offences = Vec::new();
    for file in files(folders) {
        for (index, line) in file.text.lines().enumerate() {
            if line.trim_start().starts_with("//") {
                continue;
            }
            if let Some(offence) = rule(&file, line) {
                offences.push(format!("{}:{}: {offence}", file.path, index + 1));
            }
        }
    }
    offences
}

fn files(folders: &[&str]) -> Vec<File> {
    let mut paths = Vec::new();
    for folder in folders {
        let before = paths.len();
        find(&root().join(folder), "rs", &mut paths);
        assert!(before < paths.len(), "{folder} has no Rust files: no rule would apply to it");
    }
    paths.sort();
    paths.iter().map(|path| File::read(path)).collect()
}

fn find(folder: &Path, extension: &str, found: &mut Vec<PathBuf>) {
    let entries = walkdir::WalkDir::new(folder).follow_links(true).into_iter();
    let paths = entries.map(|entry| entry.expect("the folder can be listed").into_path());
    found.extend(paths.filter(|path| path.extension().is_some_and(|it| it == extension)));
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn report(rule: &str, offences: &[String]) {
    assert!(offences.is_empty(), "{rule}:\n  {}", offences.join("\n  "));
}
