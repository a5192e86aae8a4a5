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
    /// Why `--update` must not replace the article's output, which may be the true one.
    pub(super) update_error: Option<&'static str>,
}

/// The result of running an article.
#[derive(Default)]
pub(super) struct Findings<'a> {
    pub(super) mismatches: Vec<Mismatch<'a>>,
    /// Likely mistakes that fail no test, each with the index of its first line.
    pub(super) warnings: Vec<(usize, String)>,
}

pub(super) fn run<'a>(
    path: &Path,
    document: &'a Document,
    options: &TestOptions,
) -> Result<Findings<'a>, Problem> {
    let default_name = options.cluster.as_ref().or(document.default_cluster.as_ref());
    let (mut shared, mut findings) = (BTreeMap::new(), Findings::default());
    for block in &document.blocks {
        let name = block.options.get("cluster").or(default_name).filter(|name| !name.is_empty());
        let mut cluster = match name.and_then(|name| shared.remove(name)) {
            Some(cluster) => cluster,
            None => start(path, block, options).map_err(|error| Problem::at(block.line, error))?,
        };
        let unshared = unshared_name(document, block)
            .filter(|it| Some(*it) != default_name && !shared.is_empty());
        if let Some(name) = unshared {
            findings.warn(
                block.line,
                format!("no other block has cluster={name}, so this one starts a new cluster"),
            );
        }
        for command in &block.commands {
            let problem = |error| Problem::at(command.line, format!("{}: {error}", command.text));
            findings.check(&mut cluster, command, unshared.is_some()).map_err(problem)?;
        }
        shared.extend(name.map(|name| (name, cluster)));
    }
    Ok(findings)
}

/// The cluster name of a block that seems to continue another, as it has no other option, if no other has that name.
fn unshared_name<'a>(document: &Document, block: &'a Block) -> Option<&'a String> {
    let name =
        block.options.get("cluster").filter(|it| !it.is_empty() && block.options.len() == 1)?;
    let mut named = document.blocks.iter().filter(|it| it.options.get("cluster") == Some(name));
    named.nth(1).is_none().then_some(name)
}

fn start(path: &Path, block: &Block, options: &TestOptions) -> Result<Cluster, String> {
    let mut attributes = block.options.clone();
    attributes.entry("steps".into()).or_insert_with(|| "no".into());
    attributes.entry("lang".into()).or_insert_with(|| options.lang.tag().into());
    attributes.extend(options.server.clone().map(|server| ("server".into(), server)));
    let article = path.parent().unwrap_or(Path::new("."));
    Cluster::start(&attributes, Folders { article, root: options.root.as_deref() })
}

impl<'a> Findings<'a> {
    fn warn(&mut self, line: usize, message: String) {
        if self.warnings.iter().all(|(_, known)| *known != message) {
            self.warnings.push((line, message));
        }
    }

    fn check(
        &mut self,
        cluster: &mut Cluster,
        command: &'a Command,
        is_unshared: bool,
    ) -> Result<(), String> {
        if let Some(error) = &command.error {
            return Err(error.clone());
        }
        if MAX_OUTPUT_LINES < command.output.len() {
            return Err(format!(
                "the output has over {MAX_OUTPUT_LINES} lines; shorten it with ..."
            ));
        }
        let output = cluster.run(command)?;
        if output.is_node_unknown {
            self.warn(
                command.line,
                format!("no node is at {}, so another one answers", command.target),
            );
        }
        let mut printed: Vec<String> = output.lines.iter().map(|it| plain_line(it)).collect();
        while printed.pop_if(|line| line.is_empty()).is_some() {}
        let edits = diff(&command.output, &printed);
        if command.is_compared && edits.iter().any(is_change) {
            let update_error = is_unshared
                .then_some("the block's cluster name may be mistyped")
                .or(output
                    .has_failed
                    .then_some("the command fails, does not end or is not simulated"))
                .filter(|_| edits.iter().any(|edit| matches!(edit, Edit::Remove(_))));
            self.mismatches.push(Mismatch { command, printed, edits, update_error });
        }
        Ok(())
    }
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
