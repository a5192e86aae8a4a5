//! Compares the output that an article shows with what its command printed in the simulation, ignoring what varies
//! between real runs.
//!
//! Each line is normalised (`line`). Lists without a fixed order are sorted as in the article (`order`). Then the lines
//! are aligned (`align`), allowing for the author's comments and omissions (`notation`). A log may be an excerpt, so the
//! order of its events is checked separately (`log_order`).
//!
//! Invariant: what may vary depends on the command, so a stored value is compared literally whatever it looks like.

mod align;
mod info;
mod inspection;
mod line;
mod log_order;
mod notation;
mod order;
mod source;
mod tools;

pub(crate) use inspection::is_inspection;
pub(crate) use log_order::grouped;
pub use notation::ANY_TEXT;
pub(crate) use notation::is_omission;
pub(crate) use notation::{expand_ids, ids_in, is_prose, without_trailing_comment};
pub(crate) use source::CommandInfo;
pub(crate) use tools::{is_confirmation, is_log_event, is_v1_heading, log_text};

use align::{Step, align};
use line::{Line, LineNormalizer, Presence};

/// One line of a diff. An index is that of a line of the article's output.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Edit {
    /// The line matches, or is not output.
    Keep(usize),
    /// A real server might print the line, but the simulation does not confirm it.
    Unchecked(usize),
    /// The line was not printed.
    Remove(usize),
    /// The article lacks this line.
    Insert(String),
}

impl Edit {
    /// Whether the article is wrong here.
    pub fn is_change(&self) -> bool {
        matches!(self, Edit::Remove(_) | Edit::Insert(_))
    }
}

/// How an article's output differs from the printed one.
#[derive(Debug, Default)]
pub struct Comparison {
    /// The diff. Empty if the article shows no output.
    pub edits: Vec<Edit>,
    /// The command's errors that the article does not show.
    pub unshown_errors: Vec<String>,
    /// Errors that the command line deliberately filters out, in an article that shows all of the remaining output.
    pub discarded_errors: Vec<String>,
    /// Whether nothing was compared, because the output depends on the author's machine or tools.
    pub is_unchecked: bool,
    /// Whether nothing was compared, because the article shows only comments and prose.
    pub has_only_comments: bool,
    /// How many lines of `redis-cli --cluster` the article leaves out without a mark.
    pub omitted_lines: usize,
}

impl Comparison {
    /// The number of unshown errors and the number of changed lines.
    pub(crate) fn distance(&self) -> (usize, usize) {
        (self.unshown_errors.len(), self.edits.iter().filter(|it| it.is_change()).count())
    }

    /// Whether the article's output matches.
    pub fn is_match(&self) -> bool {
        self.distance() == (0, 0)
    }
}

/// Compares the article's lines, `shown`, with the `printed` output of `source`. `known_edits` has the verdicts for lines
/// that were checked elsewhere, by their index.
pub(crate) fn compare(
    source: &CommandInfo,
    shown: &[String],
    printed: &[String],
    mut known_edits: Vec<(usize, Edit)>,
) -> Comparison {
    // A value without quotes looks like prose.
    if !source.prints_data()
        || source.commands.len() < 2
            && shown.iter().any(|it| it == "OK" || it.starts_with(['"', '(']))
    {
        let is_printed = |reply: String| {
            printed.iter().any(|it| format!("{it} ").contains(&format!("{reply} ")))
        };
        let prose = (0..shown.len()).filter(|at| {
            is_prose(&shown[*at]) && notation::labelled_reply(&shown[*at]).is_none_or(is_printed)
        });
        let prints_prose = printed.iter().any(|it| is_prose(it) && !source.notes.contains(it));
        known_edits.extend(prose.filter(|_| !prints_prose).map(|at| (at, Edit::Unchecked(at))));
    }
    let mut unjudged = shown.to_vec();
    known_edits.iter().for_each(|it| unjudged[it.0].clear());
    let mut comparison = compare_lines(source, &unjudged, printed);
    if inspection::is_unchecked(source, &comparison, shown, printed) {
        return Comparison { is_unchecked: true, ..Comparison::default() };
    }
    comparison.has_only_comments = !shown.is_empty()
        && known_edits.iter().all(|it| matches!(it.1, Edit::Unchecked(_)))
        && unjudged
            .iter()
            .all(|it| it.is_empty() || notation::is_comment(it) && !printed.contains(it));
    if is_shortened(source, &comparison, shown) {
        comparison.omitted_lines = comparison.distance().1;
        comparison.edits.retain(|it| !it.is_change());
    }
    if comparison.edits.is_empty() && !known_edits.is_empty() {
        comparison.edits.extend((0..shown.len()).map(Edit::Keep));
    }
    for (at, edit) in known_edits {
        if let Some(slot) = comparison.edits.iter_mut().find(|it| **it == Edit::Keep(at)) {
            *slot = edit;
        }
    }
    let printed_logs = log_order::printed_logs(printed);
    let logs = if printed_logs.is_empty() { &source.server_logs } else { &printed_logs };
    if !logs.is_empty() {
        comparison.edits = log_order::correct(comparison.edits, shown, logs);
    }
    comparison
}

/// Whether the article only omits lines from a successful `--cluster` change, without attaching one node's details to
/// another.
fn is_shortened(source: &CommandInfo, comparison: &Comparison, shown: &[String]) -> bool {
    let has = |part: &str| shown.iter().any(|it| it.contains(part));
    let (mut is_node_omitted, mut is_heading_omitted) = (false, false);
    let is_node = |line: &str| ["M: ", "S: "].iter().any(|it| line.contains(it));
    let is_acceptable = |edit: &Edit| match edit {
        Edit::Remove(_) => false,
        Edit::Insert(line) => {
            is_node_omitted |= is_node(line);
            is_heading_omitted |= line.contains("Destination node:") && has("Source nodes:");
            true
        }
        Edit::Keep(at) if is_heading_omitted && is_node(&shown[*at]) => false,
        Edit::Keep(at) | Edit::Unchecked(at) => {
            is_node_omitted &= !is_node(&shown[*at]);
            !is_node_omitted
                || !["slots:", "replicates ", "additional replica"]
                    .iter()
                    .any(|it| shown[*at].contains(it))
        }
    };
    source.has_word("--cluster")
        && source.has_word("create,add-node,del-node,reshard")
        && source.errors.is_empty()
        && !source.is_running
        && comparison.edits.iter().all(is_acceptable)
}

fn compare_lines(source: &CommandInfo, shown: &[String], printed: &[String]) -> Comparison {
    let normalizer = LineNormalizer::new(source, printed);
    let (article, mut simulated) = (normalizer.article(shown), normalizer.printed(printed, shown));
    let shows_output = shown.iter().any(|it| !it.trim().is_empty() && !notation::is_comment(it));
    let has_gaps = article.iter().any(|it| it.presence == Presence::Omission);
    // After an omission, an item of an unordered reply may have any of its positions.
    let may_move = has_gaps && source.is_reordered();
    let is_movable =
        |line: &Line| may_move && simulated.iter().any(|it| line.has_same_numbering(it));
    let movable: Vec<bool> = article.iter().map(is_movable).collect();
    let steps_to = |simulated: &[Line]| {
        align(&article, simulated, &|row, column| {
            let (shown, printed) = (&article[row], &simulated[column]);
            shown.matches(printed) && (movable[row] || shown.has_same_numbering(printed))
        })
    };
    let mut steps = if shows_output { steps_to(&simulated) } else { Vec::new() };
    if steps.iter().any(Step::is_change) {
        simulated = order::match_article_order(
            source,
            &article,
            simulated,
            normalizer.printed(&source.untruncated, shown),
        );
        steps = steps_to(&simulated);
    }
    // If no line of an excerpt matches, suggest the whole output.
    if !steps.is_empty() && steps.iter().all(|it| matches!(it, Step::Remove(_))) {
        steps.extend((0..simulated.len()).map(Step::Insert));
    }
    let (mut comparison, mut confirmed) = (Comparison::default(), Vec::new());
    for step in steps {
        let keep_edit = |row: usize, is_checked: bool| {
            article[row].index.map(if is_checked { Edit::Keep } else { Edit::Unchecked })
        };
        let remove_edit = |row: usize| article[row].index.map(Edit::Remove);
        let (old, new) = match step {
            Step::Match(row, column) => {
                if article[row].text.contains(char::is_alphanumeric) {
                    confirmed.push(simulated[column].text.as_str());
                }
                (keep_edit(row, article[row].has_detail_of(&simulated[column])), None)
            }
            Step::Skip(row) => (keep_edit(row, article[row].presence != Presence::Unchecked), None),
            Step::Replace(row, column) => {
                (remove_edit(row), Some(normalizer.corrected(&article[row], &simulated[column])))
            }
            Step::Remove(row) => (remove_edit(row), None),
            Step::Insert(column) => (None, Some(simulated[column].text.clone())),
        };
        comparison.edits.extend(old.into_iter().chain(new.map(Edit::Insert)));
    }
    let is_complete = shows_output && !has_gaps && comparison.is_match();
    for error in unconfirmed(&source.errors, &confirmed) {
        if is_complete && source.filters(&error, printed) {
            comparison.discarded_errors.push(error);
        } else {
            comparison.unshown_errors.push(error);
        }
    }
    comparison
}

/// The errors that none of the lines shows. Those of a loop that differ only in their numbers count as one.
fn unconfirmed(errors: &[String], lines: &[&str]) -> Vec<String> {
    let mut known: Vec<String> = lines.iter().map(|it| notation::without_numbers(it)).collect();
    let mut found = Vec::new();
    for error in errors {
        let kind = notation::without_numbers(error);
        if !known.iter().any(|line| line.contains(&kind)) {
            known.push(kind);
            found.push(error.clone());
        }
    }
    found
}
