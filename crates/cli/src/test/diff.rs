//! Reports how an article's output differs from what a command printed.

use slotlab_app::api::connection::block::BlockReply;
use slotlab_app::article::compare::Edit;
use slotlab_app::article::wait::Timing;
use slotlab_app::article::{Command, plain_line};
use slotlab_common::i18n::{Lang, text};
use std::path::Path;

/// Matching lines that a diff shows around a change.
const CONTEXT: usize = 3;
/// The most new lines that a command gets. Beyond that, the middle of each longer series becomes `...`.
const MAX_NEW_LINES: usize = 60;
const MAX_ERRORS: usize = 5;

/// A command that has failed, or has printed something other than the article shows.
pub(super) struct Mismatch<'a> {
    pub(super) command: &'a Command,
    pub(super) edits: Vec<Edit>,
    /// The comment that `--update` puts above the command, to state the wait that it needed.
    pub(super) wait_comment: Option<String>,
    /// Problems other than differing output lines.
    problems: Vec<String>,
    /// Why `--update` must not replace the article's output, which may be the true one.
    pub(super) update_error: Option<&'static str>,
}

/// Why a command that works for the author may fail here.
fn likely_cause(command: &Command, errors: &[String]) -> Option<&'static str> {
    let has_program = [" redis-cli ", " valkey-cli ", " redis-server ", " docker "]
        .iter()
        .any(|it| command.text.contains(it));
    let is_stock_file = |error: &String| {
        error.contains("No such file")
            && ["/redis.conf", "/valkey.conf"].iter().any(|it| error.contains(it))
    };
    if errors.iter().any(is_stock_file) {
        Some(
            "the redis.conf that comes with Redis is not simulated. Supply one in a block with file=",
        )
    } else if has_program && command.prompt.is_empty() && !errors.is_empty() {
        Some(
            "the text before the program may be a prompt that was not recognized. Write “$ ” instead",
        )
    } else {
        None
    }
}

/// Compares a command's output with the article. `None` if they agree. `is_unshared` tells whether the block's cluster
/// name may be mistyped.
pub(super) fn check<'a>(
    command: &'a Command,
    reply: &BlockReply,
    is_unshared: bool,
) -> Option<Mismatch<'a>> {
    if reply.comparison.is_match() && reply.unanswered.is_none() && !reply.hangs {
        return None;
    }
    let errors = &reply.comparison.unshown_errors;
    let missing = missing_output(command, reply).filter(|_| command.is_compared);
    let edits = missing.map_or_else(|| shortened(&reply.comparison.edits, reply), |it| it.edits);
    let removes_lines = edits.iter().any(|edit| matches!(edit, Edit::Remove(_)));
    let update_error = if reply.unanswered.is_some() {
        Some("the command waits for an answer.")
    } else if !errors.is_empty() {
        Some("the command fails or is not simulated. If that is intended, show its error.")
    } else if reply.hangs {
        Some("the command does not end.")
    } else if removes_lines && reply.is_running {
        Some("the command does not end. To record the new output, delete the old.")
    } else if removes_lines && is_unshared {
        Some("the block's cluster name may be mistyped. To record the new output, delete the old.")
    } else {
        None
    };
    let errors = errors
        .iter()
        .take(MAX_ERRORS)
        .map(|it| format!("the article does not show this error: {it}"));
    let question =
        reply.unanswered.iter().map(|it| format!("show this question with its answer: {it}"));
    let hang = "the command has not ended. If that is intended, end its output with ^C";
    let mut problems: Vec<_> =
        errors.chain(question).chain(reply.hangs.then(|| hang.to_owned())).collect();
    problems.extend(likely_cause(command, &reply.comparison.unshown_errors).map(str::to_owned));
    if matches!(command.timing, Timing::Stated(_)) {
        problems.push(
            "it ran after the wait that the article states, and no later time was tried".into(),
        );
    }
    Some(Mismatch { command, edits, wait_comment: None, problems, update_error })
}

/// The failure of a command that could not start.
pub(super) fn not_started(command: &Command) -> Mismatch<'_> {
    Mismatch { update_error: Some("the command cannot run."), ..Mismatch::unchanged(command) }
}

/// The first failure of a cluster, and the number of the others. With `is_update`, also the first that prevents it.
pub(super) fn report_failures(path: &Path, cluster: &[Mismatch<'_>], is_update: bool) -> String {
    let failures: Vec<_> = cluster.iter().filter(|it| it.is_failure()).collect();
    let Some(first) = failures.first() else { return String::new() };
    let (mut report, mut others) = (first.report(path) + "\n", failures.len() - 1);
    let obstacle = failures.iter().find_map(|it| Some((it, it.update_error?)));
    if let Some((failure, error)) = obstacle.filter(|_| is_update) {
        if first.update_error.is_none() {
            report += &(failure.report(path) + "\n");
            others -= 1;
        }
        report +=
            &format!("{}:{}: not updated: {error}\n", path.display(), failure.command.line + 1);
    }
    if 0 < others {
        let noun = if others == 1 { "command" } else { "commands" };
        report += &format!(
            "{}: {others} more {noun} of this cluster failed, possibly as a consequence\n",
            path.display()
        );
    }
    report
}

/// The comment that states the pause which a command needed. A command that is not printed has no place for one.
pub(super) fn wait_comment(command: &Command, reply: &BlockReply, lang: Lang) -> Option<String> {
    let is_printed = !command.is_excerpt && !command.source.is_empty();
    let mark = if command.prompt.trim() == "#" { "//" } else { "#" };
    let seconds = reply.waited_ms.div_ceil(1000) as usize;
    (reply.lacks_wait && is_printed).then(|| {
        format!("{mark} {}", text(lang, "block-wait-comment", &[("count", seconds.into())]))
    })
}

/// Adds the comment that `--update` writes, also where the output is right.
pub(super) fn with_wait_comment<'a>(
    mismatch: Option<Mismatch<'a>>,
    command: &'a Command,
    wait_comment: Option<String>,
) -> Option<Mismatch<'a>> {
    let mismatch =
        mismatch.or_else(|| wait_comment.is_some().then(|| Mismatch::unchanged(command)))?;
    Some(Mismatch { wait_comment, ..mismatch })
}

/// The output of a command for which the article has none, if it has printed any.
pub(super) fn missing_output<'a>(command: &'a Command, reply: &BlockReply) -> Option<Mismatch<'a>> {
    let mut lines: Vec<String> = reply.lines.iter().map(|it| plain_line(it)).collect();
    while lines.pop_if(|line| line.is_empty()).is_some() {}
    let edits = shortened(&lines.into_iter().map(Edit::Insert).collect::<Vec<_>>(), reply);
    let is_missing = command.output.is_empty() && !edits.is_empty();
    is_missing.then_some(Mismatch { edits, ..Mismatch::unchanged(command) })
}

/// Warnings about what the test assumed or could not check, each with the index of its line.
pub(super) fn warnings(command: &Command, reply: &BlockReply) -> Vec<(usize, String)> {
    let name = command.first_line();
    let mut messages = Vec::new();
    if reply.assumed_yes {
        messages.push(format!("answered `yes`, which the block does not show, to `{name}`"));
    }
    if reply.is_running && reply.lines.is_empty() && !reply.hangs {
        messages.push(format!("`{name}` has printed nothing, and has not ended"));
    } else if reply.timed_out && !reply.hangs {
        messages.push(format!("`{name}` has not ended, and keeps running"));
    }
    if let count @ 1.. = reply.comparison.omitted_lines {
        messages
            .push(format!("the block leaves out {count} of the lines of `{name}` without `...`"));
    }
    let discarded = reply.comparison.discarded_errors.iter().take(MAX_ERRORS);
    messages
        .extend(discarded.map(|it| format!("`{name}` has an error that it does not print: {it}")));
    let unchecked = reply.comparison.edits.iter().filter_map(|edit| {
        let Edit::Unchecked(at) = *edit else { return None };
        let text = command.output[at].trim();
        Some((
            command.output_line + at,
            format!("not confirmed, as it depends on the version, machine or run: {text}"),
        ))
    });
    messages.into_iter().map(|it| (command.line, it)).chain(unchecked).collect()
}

/// The edits with `...` for most of a long output. Questions and errors stay.
fn shortened(edits: &[Edit], reply: &BlockReply) -> Vec<Edit> {
    let is_new = |edit: &Edit| matches!(edit, Edit::Insert(_));
    if edits.iter().filter(|it| is_new(it)).count() <= MAX_NEW_LINES {
        return edits.to_vec();
    }
    let (gap, mut result) = (Edit::Insert("...".to_owned()), Vec::new());
    let mut needed: Vec<&String> =
        reply.answered.iter().chain(&reply.comparison.unshown_errors).collect();
    for series in edits.chunk_by(|one, other| is_new(one) && is_new(other)) {
        for (at, edit) in series.iter().enumerate() {
            let count = needed.len();
            needed.retain(|it| !matches!(edit, Edit::Insert(line) if line.contains(*it)));
            if at < CONTEXT || series.len() <= at + CONTEXT || needed.len() < count {
                result.push(edit.clone());
            } else if result.last() != Some(&gap) {
                result.push(gap.clone());
            }
        }
    }
    result
}

impl<'a> Mismatch<'a> {
    /// Keeps the command's output as it is.
    fn unchanged(command: &'a Command) -> Mismatch<'a> {
        let edits = (0..command.output.len()).map(Edit::Keep).collect();
        Mismatch { command, edits, wait_comment: None, problems: Vec::new(), update_error: None }
    }

    /// Whether anything other than a wait is wrong or missing.
    pub(super) fn is_failure(&self) -> bool {
        self.update_error.is_some() || self.edits.iter().any(Edit::is_change)
    }

    /// The command and its diff, with the file's line numbers.
    pub(super) fn report(&self, path: &Path) -> String {
        let Command { line, text, output, output_line, .. } = self.command;
        let mut report = format!("{}:{}: {text}\n", path.display(), line + 1);
        report.extend(
            self.wait_comment.iter().map(|it| format!("      + {it} (above the command)\n")),
        );
        for (index, edit) in self.edits.iter().enumerate() {
            let mut near =
                self.edits.iter().take(index + CONTEXT + 1).skip(index.saturating_sub(CONTEXT));
            if near.any(Edit::is_change) {
                report += &match edit {
                    Edit::Keep(at) | Edit::Unchecked(at) => {
                        format!("{:>5}   {}\n", output_line + at + 1, output[*at])
                    }
                    Edit::Remove(at) => format!("{:>5} - {}\n", output_line + at + 1, output[*at]),
                    Edit::Insert(line) => format!("      + {line}\n"),
                };
            }
        }
        report.extend(self.problems.iter().map(|it| format!("      ! {it}\n")));
        report
    }
}
