//! Collects the ledger's claims about Redis from the transcripts, the recordings, the fidelity report and two lists.

use super::{Claim, State};
use slotlab_engine::script::blocks;
use std::fs;
use std::path::{Path, PathBuf};

/// The folder of the transcripts.
pub(crate) const TRANSCRIPTS: &str = "tests/testdata";
const RECORDINGS: &str = "tests/oracle";
const EXPERIMENTS: &str = "docs/fidelity/failover.md";

/// The claims in transcript comments that have a `Source:`. Other comments only narrate the steps.
pub(crate) fn transcripts() -> Vec<Claim> {
    let mut claims = Vec::new();
    for path in files(Path::new(TRANSCRIPTS), "txt") {
        let text = fs::read_to_string(&path).expect("a transcript is text");
        let Ok(relative) = path.strip_prefix(TRANSCRIPTS) else { continue };
        let area = relative
            .parent()
            .map_or(String::new(), |area| area.to_string_lossy().replace('\\', "/"));
        let mut source = String::new();
        for block in blocks(&text) {
            let comment: Vec<&str> =
                block.comment.lines().map(|line| line.trim_start_matches('#').trim()).collect();
            let comment = comment.join(" ");
            let (description, from) = comment.split_once("Source:").unwrap_or((&comment, ""));
            if !from.is_empty() {
                from.trim().clone_into(&mut source);
            }
            if !(description.trim().is_empty() || source.is_empty()) {
                claims.push(Claim {
                    area: area.clone(),
                    description: description.trim().to_owned(),
                    source: std::mem::take(&mut source),
                    test: path.to_string_lossy().replace('\\', "/"),
                    state: State::Matches,
                });
            }
        }
    }
    claims
}

/// Every recording that the oracle test plays.
pub(crate) fn recordings() -> Vec<Claim> {
    let different = fs::read_to_string(format!("{RECORDINGS}/differences.txt"));
    let different = different.expect("the list of differences");
    let claim = |(family, path): (&str, PathBuf)| {
        let name = path.file_name()?.to_str()?.split('.').next()?.to_owned();
        let is_listed = different.lines().any(|line| line.starts_with(&format!("{family}/{name}")));
        Some(Claim {
            area: format!("recordings: {family}"),
            description: format!("{}: the same replies and output", name.replace('_', " ")),
            source: "recording of redis 7.0.15".into(),
            test: format!("tests/oracle, {}", path.display()).replace('\\', "/"),
            state: if is_listed { State::Differs } else { State::Matches },
        })
    };
    let families = ["keyslots", "create", "commands", "manager"];
    let all = families.into_iter().flat_map(|family| {
        let folder = Path::new(RECORDINGS).join(family);
        let found = if folder.is_dir() { files(&folder, "gz") } else { Vec::new() };
        found.into_iter().map(move |path| (family, path))
    });
    let mut claims: Vec<Claim> = all.filter_map(claim).collect();
    let cases = different.lines().filter_map(|line| line.split_once('\t'));
    // The ledger is about Redis 7.0.15; the cases of later versions begin with their name.
    let is_later = |case: &str| case.starts_with("redis:") || case.starts_with("valkey:");
    claims.extend(cases.filter(|(case, _)| !case.starts_with('#') && !is_later(case)).map(
        |(case, why)| Claim {
            area: format!("recordings: {}", case.split('/').next().unwrap_or_default()),
            description: format!("{case}: {why}"),
            source: "recording of redis 7.0.15".into(),
            test: format!("{RECORDINGS}/differences.txt"),
            state: State::Differs,
        },
    ));
    claims
}

/// The experiments of the fidelity report, each with the number of its quantities that match.
pub(crate) fn experiments() -> Vec<Claim> {
    let report = fs::read_to_string(EXPERIMENTS).expect("the report is in the repository");
    let sections = report.split("\n## ").filter(|section| section.starts_with('f'));
    sections.filter_map(experiment).collect()
}

/// Parses one section of the report: the experiment's name, a paragraph about it, and a table.
fn experiment(section: &str) -> Option<Claim> {
    let (name, rest) = section.split_once('\n')?;
    let (what, table) = rest.trim_start().split_once("\n\n")?;
    let what = what.replace('\n', " ");
    let (what, _) = what.split_once(" Real:").unwrap_or((&what, ""));
    let rows: Vec<&str> = table.lines().filter(|line| line.starts_with("| ")).skip(1).collect();
    let apart = rows.iter().filter(|row| row.contains("**")).count();
    let (all, close) = (rows.len(), rows.len() - apart);
    Some(Claim {
        area: "failover timing".into(),
        description: format!(
            "{name}: {what} {close} of {all} quantities and outcomes overlap with the real ones and do not differ significantly."
        ),
        source: "recording of redis 7.0.15".into(),
        test: format!("cargo xtask fidelity, {EXPERIMENTS}"),
        state: if apart == 0 { State::Matches } else { State::Open },
    })
}

/// Reads a list of claims with tab-separated area, claim and source.
pub(crate) fn listed(path: &str, state: State) -> Vec<Claim> {
    let text = fs::read_to_string(path).expect("the list is in the repository");
    let lines = text.lines().filter(|line| !(line.is_empty() || line.starts_with('#')));
    let claim = |line: &str| {
        let [area, description, source] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{path}: three parts with tabs between them: {line}");
        };
        Claim {
            area: area.into(),
            description: description.into(),
            source: source.into(),
            test: String::new(),
            state,
        }
    };
    lines.map(claim).collect()
}

/// All files below a folder with this extension, sorted.
pub(crate) fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let entries = walkdir::WalkDir::new(folder).follow_links(true).sort_by_file_name().into_iter();
    let paths = entries.map(|entry| entry.expect("the folder can be listed").into_path());
    paths.filter(|path| path.extension().is_some_and(|it| it == extension)).collect()
}
