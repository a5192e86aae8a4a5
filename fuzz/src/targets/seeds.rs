//! Builds the fuzzers' seed inputs from the transcripts and test cases, so that every new transcript adds seeds.

use super::Inputs;
use super::project::{COMPOSE, NEXT_FILE};
use serde_json::json;
use slotlab_common::model::config::DIRECTIVES;
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Seed, Time};
use slotlab_engine::export::zip;
use slotlab_engine::script::{Runner, blocks};
use slotlab_engine::timeline::Recording;
use slotlab_engine::timeline::link::{URL_PREFIX, pack};
use std::collections::BTreeSet;
use std::fs;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};

pub(super) fn projects(root: &Path) -> Inputs {
    let files =
        [files_under(&root.join("tests/testdata")), files_under(&root.join("www/labs"))].concat();
    inputs(files.iter().filter(|path| path.ends_with(COMPOSE)).map(|compose| {
        let folder = compose.parent().expect("it is in a folder");
        let is_read = |path: &PathBuf| path != compose && !has_end(path, ".txt");
        files_under(folder).into_iter().filter(is_read).fold(text(compose), |all, path| {
            let name = path.strip_prefix(folder).expect("it is under it").display();
            format!("{all}{NEXT_FILE}{name}\n{}", text(&path))
        })
    }))
}

pub(super) fn yaml(root: &Path) -> Inputs {
    pieces(&texts(root, "tests/testdata", ".yml"), 8)
}

pub(super) fn env(root: &Path) -> Inputs {
    pieces(
        &[
            texts(root, "tests/testdata", ".env"),
            texts(root, "crates/engine/tests/engine/random_input", "lines.txt"),
        ]
        .concat(),
        3,
    )
}

pub(super) fn conf(root: &Path) -> Inputs {
    let lines = typed(root).concat();
    let set = lines.iter().filter_map(|line| line.strip_prefix("CONFIG SET "));
    let each = DIRECTIVES.iter().map(|row| format!("cluster-enabled yes\n{} 1", row.name));
    [inputs(set), inputs(each), pieces(&texts(root, "tests/testdata", ".conf"), 8)].concat()
}

pub(super) fn scripts(root: &Path) -> Inputs {
    let all = texts(root, "tests/testdata/shell", ".txt").concat().replace("\n> ", "\n");
    let scripts = all.split("\n$ ").filter_map(|case| case.split("\n  ").next());
    [
        inputs(scripts),
        pieces(&texts(root, "crates/engine/tests/engine/random_input", "script.txt"), 1),
    ]
    .concat()
}

pub(super) fn typed_lines(root: &Path) -> Inputs {
    let all = texts(root, "crates/app/tests/page/simulation/terminal", ".txt").concat();
    inputs(all.lines().filter_map(|line| line.strip_prefix("    $ ")))
}

pub(super) fn states(root: &Path) -> Inputs {
    inputs(texts(root, "tests/pasted", ""))
}

pub(super) fn nodes_confs(root: &Path) -> Inputs {
    inputs(texts(root, "tests/pasted", "").into_iter().filter(|text| text.contains("myself")))
}

pub(super) fn zips(root: &Path) -> Inputs {
    inputs(
        env(root)
            .iter()
            .map(|text| zip(&[("a/.env".into(), text), (format!("a/{COMPOSE}"), text)])),
    )
}

pub(super) fn requests(root: &Path) -> Inputs {
    inputs(typed(root).concat().iter().map(|line| {
        let words: Vec<_> =
            line.split(' ').map(|word| format!("${}\r\n{word}\r\n", word.len())).collect();
        format!("*{}\r\n{}{line}\r\n", words.len(), words.concat())
    }))
}

/// Short command sequences, each preceded by the first commands of its transcript, which create its keys.
pub(super) fn command_sequences(root: &Path) -> Inputs {
    let told = inputs(typed(root).iter().flat_map(|lines| {
        lines.chunks(4).map(|some| [&lines[..lines.len().min(4)], some].concat().join("\n") + "\n")
    }));
    let tests =
        [texts(root, "tests/live", "random_commands.rs"), texts(root, "tests/live", "patterns.rs")]
            .concat()
            .concat();
    let patterns =
        tests.lines().filter_map(|line| line.trim().strip_prefix('"')?.strip_suffix("\","));
    [told, inputs(patterns.map(filled))].concat()
}

/// Turns a command pattern from the live tests into an input that creates a key of the likely type and runs the command
/// twice.
fn filled(pattern: &str) -> String {
    let words = pattern.split(' ').map(|word| match word.split('|').next().unwrap_or(word) {
        "K" | "Q" => "{t}k",
        "G" => "g",
        "J" => "1-1",
        "L" => "[1",
        word if word.len() == 1 && word != word.to_lowercase() => "1",
        word => word,
    });
    let line = words.collect::<Vec<_>>().join(" ");
    let makers = [
        ("SET STR SUB BIT", "SET {t}k 1"),
        ("L RP BL BR", "RPUSH {t}k 1 2"),
        ("Z BZ GEO", "ZADD {t}k 1 1 2 2"),
        ("H", "HSET {t}k 1 1"),
        ("S", "SADD {t}k 1 2"),
        ("PF", "PFADD {t}k a"),
        ("X", "XADD {t}k 1-1 a b\nXGROUP CREATE {t}k g 0\nXREADGROUP GROUP g c STREAMS {t}k >"),
    ];
    let fits = |(starts, _): &&(&str, &str)| starts.split(' ').any(|start| line.starts_with(start));
    format!("{}\n{line}\n{line}\n", makers.iter().find(fits).unwrap_or(&makers[0]).1)
}

pub(super) fn links(root: &Path) -> Inputs {
    let spec = Spec::loopback(Time(0), &Config::default(), &[(Ipv4Addr::LOCALHOST, 7001)]);
    let jsons =
        [texts(root, "www/labs", ".json"), vec![Recording::new(spec, Seed(1)).to_json()]].concat();
    inputs(jsons.iter().map(|json| format!("https://here/{URL_PREFIX}{}", pack(json))))
}

pub(super) fn recordings(root: &Path) -> Inputs {
    inputs(runs(root).map(|run| run.to_json()))
}

pub(super) fn hand_ins(root: &Path) -> Inputs {
    inputs(runs(root).take(8).map(|run| {
        let work = json!({"part": 0, "acts": run.actions, "at": run.at});
        json!({"name": "a", "exercise": "b", "seed": 1, "works": [work]}).to_string()
    }))
}

pub(super) fn messages(root: &Path) -> Inputs {
    let lessons = texts(root, "www/lessons/en", ".md").concat();
    let shell = texts(root, "crates/app/tests/page/simulation", "shell.rs").concat();
    let lines = lessons.split(['\n', '`']).chain(shell.split('"'));
    let lines = lines.filter(|line| line.starts_with("docker ") || line.starts_with("redis-cli "));
    let runs = lines.map(|line| json!({"id": 1, "do": "run", "line": line}));
    let acts = directives(root).into_iter().map(|what| json!({"id": 1, "do": "act", "what": what}));
    let others = ["seek", "play", "pause", "undo", "state", "share", "begin", "resume"]
        .map(|order| json!({"id": 1, "do": order, "to": 1.5, "name": "a"}));
    inputs(runs.chain(acts).chain(others).map(|message| message.to_string()))
}

pub(super) fn lessons(root: &Path) -> Inputs {
    inputs(texts(root, "www/lessons/en", ".md"))
}

/// The Redis commands in each transcript: every directive from its first uppercase word on.
pub(super) fn typed(root: &Path) -> Vec<Vec<String>> {
    let command = |line: &String| {
        let is_name = |word: &str| 2 < word.len() && word.bytes().all(|it| it.is_ascii_uppercase());
        let words: Vec<&str> = line.split(' ').skip_while(|word| !is_name(word)).collect();
        (!words.is_empty()).then(|| words.join(" "))
    };
    transcripts(root).iter().map(|lines| lines.iter().filter_map(command).collect()).collect()
}

/// The files in a folder and below it, in order.
pub(super) fn files_under(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let paths: BTreeSet<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths
        .into_iter()
        .flat_map(|path| if path.is_dir() { files_under(&path) } else { vec![path] })
        .collect()
}

/// A short recording of a small cluster for each directive that causes an action in it.
fn runs(root: &Path) -> impl Iterator<Item = Recording> {
    let acts =
        |line: &String| !["run", "ready", "boot", "until"].iter().any(|it| line.starts_with(it));
    directives(root).into_iter().filter(acts).filter_map(|line| {
        let mut runner = Runner::default();
        for line in ["ready 1+1", "run 3s quiet", &line] {
            runner.run(line);
        }
        Some(runner.timeline()?.recording()).filter(|run| (1..9).contains(&run.actions.len()))
    })
}

/// One directive of each name and number of words.
fn directives(root: &Path) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let form = |line: &str| (line.split(' ').next().map(str::to_owned), line.split(' ').count());
    transcripts(root).concat().into_iter().filter(|line| seen.insert(form(line))).collect()
}

fn transcripts(root: &Path) -> Vec<Vec<String>> {
    let all =
        texts(root, "tests/testdata", ".txt").into_iter().filter(|text| text.contains("\n----\n"));
    all.map(|text| blocks(&text).iter().map(|block| block.input.trim().to_owned()).collect())
        .collect()
}

fn pieces(texts: &[String], lines: usize) -> Inputs {
    inputs(texts.iter().flat_map(|text| {
        let all: Vec<&str> = text.lines().collect();
        all.chunks(lines).map(|some| some.join("\n")).collect::<Vec<_>>()
    }))
}

fn inputs(all: impl IntoIterator<Item = impl Into<Vec<u8>>>) -> Inputs {
    all.into_iter().map(Into::into).collect::<BTreeSet<_>>().into_iter().collect()
}

fn texts(root: &Path, folder: &str, end: &str) -> Vec<String> {
    let mut files = files_under(&root.join(folder));
    files.retain(|path| has_end(path, end));
    assert!(!files.is_empty(), "the seeds in {folder}/*{end} have moved");
    files.iter().map(|path| text(path)).collect()
}

fn has_end(path: &Path, end: &str) -> bool {
    path.to_string_lossy().ends_with(end)
}

fn text(path: &Path) -> String {
    String::from_utf8_lossy(&fs::read(path).expect("a file")).into_owned()
}
