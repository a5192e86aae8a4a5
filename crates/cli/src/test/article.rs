//! Runs the blocks of an article, one cluster at a time, and finds the commands whose output differs.

use super::cluster::Cluster;
use super::diff::{self, Mismatch};
use super::site::Site;
use super::{Problem, TestOptions};
use slotlab_app::api::connection::article::BlockRunner;
use slotlab_app::api::connection::block::BlockReply;
use slotlab_app::article::Command;
use slotlab_app::article::project::Project;
use slotlab_common::i18n::{Lang, word};
use std::path::Path;

/// The result of running an article.
#[derive(Default)]
pub(super) struct Findings<'a> {
    /// The mismatches of each cluster, in the order of their lines.
    pub(super) mismatches: Vec<Vec<Mismatch<'a>>>,
    /// Likely mistakes that fail no test, each with the index of its first line.
    pub(super) warnings: Vec<(usize, String)>,
    pub(super) passed: usize,
    /// The commands that did not fail, and whose output the article omits.
    pub(super) uncompared: usize,
    /// The commands that were not run, or whose output the simulation cannot know.
    pub(super) unchecked: usize,
}

pub(super) fn run<'a>(
    path: &Path,
    projects: &'a [Project],
    default_name: Option<&str>,
    options: &TestOptions,
) -> Result<Findings<'a>, Problem> {
    let (site, mut findings) = (Site::of(path, options.root.as_deref()), Findings::default());
    let mut has_named = false;
    for project in projects {
        let line = project.blocks[0].line;
        let unshared = unshared_name(project).filter(|it| has_named && Some(*it) != default_name);
        has_named |= default_name.is_some() || project.options.contains_key("cluster");
        if let Some(name) = unshared {
            findings.warn(
                line,
                format!("no other block has cluster={name}, so this one starts a new cluster"),
            );
        }
        let problem = |error| Problem::at(line, error);
        let mut cluster = start(&site, project, options).map_err(problem)?;
        let mut runner = BlockRunner::new(project.clone());
        cluster.prepare(&runner).map_err(problem)?;
        let mut mismatches = Vec::new();
        for (index, block) in project.blocks.iter().enumerate() {
            findings.warnings.extend(block.warnings.iter().cloned());
            let results =
                cluster.run(&mut runner, index).map_err(|it| Problem::at(block.line, it))?;
            for (command, result) in block.commands.iter().zip(results) {
                let has_failed = mismatches
                    .iter()
                    .any(|it: &Mismatch<'_>| !options.update || it.update_error.is_some());
                let earlier_warnings = findings.warnings.len();
                mismatches.extend(match result {
                    Ok(reply) => {
                        let wait_comment = findings.check_wait(command, &reply, options);
                        let mismatch =
                            findings.check_output(command, &reply, unshared.is_some(), options);
                        diff::with_wait_comment(mismatch, command, wait_comment)
                    }
                    Err(_) if has_failed => Some(diff::not_started(command)),
                    Err(error) => {
                        return Err(Problem::at(
                            command.line,
                            format!("{}: {error}", command.text),
                        ));
                    }
                });
                // Warnings after a failure may only be its consequence.
                if has_failed {
                    findings.warnings.truncate(earlier_warnings);
                }
            }
        }
        findings.mismatches.push(mismatches);
    }
    Ok(findings)
}

/// The name of a cluster whose only block seems to continue another, as it has no other option.
fn unshared_name(project: &Project) -> Option<&str> {
    let is_alone = project.blocks.len() == 1 && project.options.len() == 1;
    project.options.get("cluster").map(String::as_str).filter(|it| is_alone && !it.is_empty())
}

fn start(site: &Site<'_>, project: &Project, options: &TestOptions) -> Result<Cluster, String> {
    let mut attributes = project.options.clone();
    attributes.entry("steps".into()).or_insert_with(|| "no".into());
    attributes.entry("lang".into()).or_insert_with(|| options.lang.tag().into());
    attributes.extend(options.server.clone().map(|server| ("server".into(), server)));
    Cluster::start(&attributes, site)
}

impl<'a> Findings<'a> {
    fn warn(&mut self, line: usize, message: String) {
        if self.warnings.iter().all(|(_, known)| *known != message) {
            self.warnings.push((line, message));
        }
    }

    /// Warns of a wait that is missing or unclear, unless `--update` writes it. Then it returns the comment to write.
    fn check_wait(
        &mut self,
        command: &Command,
        reply: &BlockReply,
        options: &TestOptions,
    ) -> Option<String> {
        let (name, seconds) = (command.first_line(), reply.waited_ms / 1000);
        let waited =
            |advice| format!("waited {seconds} s for the cluster before `{name}`; {advice}");
        let warning = match diff::wait_comment(command, reply, options.lang) {
            Some(comment) if options.update => return Some(comment),
            Some(_) => waited("--update writes this wait"),
            None if reply.lacks_wait => waited("state this wait in the block before"),
            None if command.has_unclear_wait => format!(
                "the comment at `{name}` is not read as a wait; if it is one, write `# Wait N seconds`"
            ),
            None => return None,
        };
        self.warnings.push((command.line, warning));
        None
    }

    fn check_output(
        &mut self,
        command: &'a Command,
        reply: &BlockReply,
        is_unshared: bool,
        options: &TestOptions,
    ) -> Option<Mismatch<'a>> {
        let name = command.first_line();
        let skipped = command.skip_reason.map(|it| format!(". {}", word(Lang::En, it)));
        let is_unknown = reply.comparison.is_unchecked && !reply.hangs;
        if let Some(reason) =
            skipped.or_else(|| is_unknown.then(|| " depends on your machine".into()))
        {
            self.warnings.push((command.line, format!("not checked: `{name}`{reason}")));
            self.unchecked += 1;
            return None;
        }
        if reply.unknown_node {
            self.warn(
                command.line,
                format!("no node is at {}, so another one answers", command.target),
            );
        }
        self.warnings.extend(diff::warnings(command, reply));
        let missing = || {
            diff::missing_output(command, reply).filter(|_| options.update && command.is_compared)
        };
        if let Some(mut mismatch) = diff::check(command, reply, is_unshared).or_else(missing) {
            if command.has_split_output {
                mismatch
                    .update_error
                    .get_or_insert("its output is in several blocks. Correct it by hand.");
            }
            return Some(mismatch);
        }
        if reply.comparison.has_only_comments {
            self.warnings.push((
                command.line,
                format!("not checked: `{name}` has only remarks as its output"),
            ));
            self.unchecked += 1;
        } else if !command.output.is_empty() || command.is_compared && reply.lines.is_empty() {
            self.passed += 1;
        } else {
            self.uncompared += 1;
        }
        None
    }
}
