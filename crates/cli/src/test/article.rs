//! Runs the commands of an article in order, and finds those whose output differs.

use super::block::{Block, Command};
use super::cluster::{Cluster, Folders};
use super::diff::{Edit, diff};
use super::grammar::plain_line;
use super::markdown::Document;
use super::{Problem, TestOptions};
use std::collections::BTreeMap;
use std::path::Path;

/// Matching lines that a diff shows around a change.
const CONTEXT: usize = 3;
/// Bounds the work of a diff.
const MAX_OUTPUT_LINES: usize = 6000;

/// A command that printed something other than the article shows.
pub(super) struct Mismatch<'a> {
    pub(super) command: &'a Command,
    pub(super) printed: Vec<String>,
    pub(super) edits: Vec<Edit>,
}

pub(super) fn run<'a>(
    path: &Path,
    document: &'a Document,
    options: &TestOptions,
) -> Result<Vec<Mismatch<'a>>, Problem> {
    let default_name = options.cluster.as_ref().or(document.default_cluster.as_ref());
    let (mut shared, mut mismatches) = (BTreeMap::new(), Vec::new());
    for block in &document.blocks {
        let name = block.options.get("cluster").or(default_name).filter(|name| !name.is_empty());
        let mut cluster = match name.and_then(|name| shared.remove(name)) {
            Some(cluster) => cluster,
            None => start(path, block, options).map_err(|error| Problem::at(block.line, error))?,
        };
        for command in &block.commands {
            let problem = |error| Problem::at(command.line, format!("{}: {error}", command.text));
            mismatches.extend(check(&mut cluster, command).map_err(problem)?);
        }
        shared.extend(name.map(|name| (name, cluster)));
    }
    Ok(mismatches)
}

fn start(path: &Path, block: &Block, options: &TestOptions) -> Result<Cluster, String> {
    let mut attributes = block.options.clone();
    attributes.entry("steps".into()).or_insert_with(|| "no".into());
    attributes.entry("lang".into()).or_insert_with(|| options.lang.tag().into());
    attributes.extend(options.server.clone().map(|server| ("server".into(), server)));
    let article = path.parent().unwrap_or(Path::new("."));
    Cluster::start(&attributes, Folders { article, root: options.root.as_deref() })
}

fn check<'a>(cluster: &mut Cluster, command: &'a Command) -> Result<Option<Mismatch<'a>>, String> {
    if MAX_OUTPUT_LINES < command.output.len() {
        return Err(format!("the output has over {MAX_OUTPUT_LINES} lines; shorten it with ..."));
    }
    let mut printed: Vec<String> = cluster.run(command)?.iter().map(|it| plain_line(it)).collect();
    while printed.pop_if(|line| line.is_empty()).is_some() {}
    let edits = diff(&command.output, &printed);
    let differs = command.is_compared && edits.iter().any(is_change);
    Ok(differs.then_some(Mismatch { command, printed, edits }))
}

fn is_change(edit: &Edit) -> bool {
    !matches!(edit, Edit::Keep(_))
}

impl Mismatch<'_> {
    /// The command and its diff, with the file's line numbers.
    pub(super) fn report(&self, path: &Path) -> String {
        let Command { line, text, output, output_line, .. } = self.command;
        let mut report = format!("{}:{}: {text}\n", path.display(), line + 1);
        for (index, edit) in self.edits.iter().enumerate() {
            let mut near =
                self.edits.iter().take(index + CONTEXT + 1).skip(index.saturating_sub(CONTEXT));
            if near.any(is_change) {
                report += &match *edit {
                    Edit::Keep(at) => format!("{:>5}   {}\n", output_line + at + 1, output[at]),
                    Edit::Remove(at) => format!("{:>5} - {}\n", output_line + at + 1, output[at]),
                    Edit::Insert(at) => format!("      + {}\n", self.printed[at]),
                };
            }
        }
        report
    }
}
