//! Reorders the printed lists that have no fixed order, such as `KEYS` or `CLUSTER NODES`, to match the order in an
//! article.
//!
//! Invariant: only whole entries of one list change places, so a bad guess never makes a wrong article pass.

use super::align::{Step, align, similarity};
use super::line::{Line, Presence};
use super::notation::{is_id, is_number, split_numbering};
use super::source::{CommandInfo, MAPS, SCANS, SETS};
use std::ops::Range;

/// Prefixes of the lines in which `redis-cli --cluster` reports its steps.
const STEPS: [&str; 8] = [
    ">>> ",
    "[OK] ",
    "Moving ",
    "Ready to move",
    "Resharding plan",
    "Master[",
    "Adding replica",
    "Waiting for",
];

/// The lines of each entry. The entries are adjacent.
type List = Vec<Range<usize>>;

/// A line's role in a list: it starts an entry, continues one, or is outside any list.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Start,
    Continuation,
    Outside,
}

/// The printed lines in the article's order. `untruncated` is the output before a final `head` or `tail`.
pub(super) fn match_article_order(
    source: &CommandInfo,
    shown: &[Line],
    printed: Vec<Line>,
    untruncated: Vec<Line>,
) -> Vec<Line> {
    if source.has_word("sort") && !source.has_keys {
        return printed;
    }
    let count = printed.len();
    let Some((_, is_tail)) = source.without_truncation().filter(|_| count < untruncated.len())
    else {
        return sorted(source, shown, printed);
    };
    let mut wanted: Vec<Line> =
        shown.iter().filter(|it| it.presence != Presence::Omission).cloned().collect();
    let has_gaps = wanted.len() < shown.len();
    wanted.insert(if is_tail { 0 } else { wanted.len() }, Line::omission());
    let start = if is_tail { untruncated.len() - count } else { 0 };
    let cut = sorted(source, &wanted, untruncated).drain(start..start + count).collect();
    if has_gaps { sorted(source, shown, cut) } else { cut }
}

fn sorted(source: &CommandInfo, shown: &[Line], mut printed: Vec<Line>) -> Vec<Line> {
    for parts in [outer_parts, inner_parts] {
        let lists = lists(&parts(source, &printed));
        for (list, rows) in lists.iter().zip(regions(shown, &printed, &lists)) {
            let entries: Vec<&[Line]> = list.iter().map(|it| &printed[it.clone()]).collect();
            let mut order: Vec<(usize, usize)> =
                positions(&shown[rows], &entries).into_iter().zip(0..).collect();
            order.sort_unstable();
            let moved =
                order.iter().zip(&entries).flat_map(|((_, at), old)| renumbered(entries[*at], old));
            let moved: Vec<Line> = moved.collect();
            printed.splice(span(list), moved);
        }
    }
    printed
}

fn part(is_start: bool, is_inside: bool) -> Part {
    match (is_start, is_inside) {
        (true, _) => Part::Start,
        (false, true) => Part::Continuation,
        (false, false) => Part::Outside,
    }
}

/// The role of each line in the output's top-level lists, such as the keys of `KEYS` or a table's rows.
fn outer_parts(source: &CommandInfo, lines: &[Line]) -> Vec<Part> {
    let [is_set, is_map, is_slots, is_shards, is_role] =
        [SETS, MAPS, "cluster slots", "cluster shards", "role"].map(|it| source.sent_only(it));
    let (is_call, is_data, has_nodes) =
        (source.is_call(), source.prints_data(), source.lists_nodes());
    let has_set = source.sent_only("keys,smembers,sadd,set,get,del,scard,dbsize")
        && source
            .commands
            .iter()
            .filter(|it| it.starts_with("keys") || it.starts_with("smembers"))
            .count()
            == 1;
    let is_single = source.commands.len() == 1 || source.has_word("--scan");
    let is_table = has_nodes && is_single || !is_data && source.has_word("ps,ls");
    let value = |at: usize| lines.get(at).map_or("", Line::value);
    let is_notice = |it: &&Line| it.key.starts_with("-> ") || it.key.starts_with("Warning: Using");
    let has_cursor = source.sent_only(SCANS) && !source.has_word("--scan");
    let first = lines.iter().take_while(is_notice).count() + usize::from(has_cursor);
    // `--cluster create` lists its plan in the order of its arguments, so the plan is not reordered.
    let plan_end =
        lines.iter().position(|it| it.key.starts_with(">>> Nodes configuration updated"));
    let parts = lines.iter().enumerate().map(|(at, line)| {
        if at < first.max(plan_end.unwrap_or(0)) {
            Part::Outside
        } else if is_call {
            part(
                line.node.as_ref().is_some_and(|it| line.text.starts_with(it)),
                line.node.is_some(),
            )
        } else if is_set {
            // A loop may print headings between its replies.
            part(is_single || line.key.starts_with('"') || !source.has_word("echo,printf"), false)
        } else if has_set {
            part(!split_numbering(&line.text).0.is_empty(), false)
        } else if is_map && is_single {
            part((at - first).is_multiple_of(2) || line.key.contains("\" => "), true)
        } else if is_slots {
            part(is_number(value(at)) && is_number(value(at + 1)), true)
        } else if is_shards {
            part(value(at) == "slots", true)
        } else if is_role {
            let is_replica =
                !is_number(value(at)) && is_number(value(at + 1)) && is_number(value(at + 2));
            part(is_replica, is_number(value(at)))
        } else if is_data {
            Part::Outside
        } else {
            let is_unreachable =
                line.key.starts_with("Could not connect") && source.has_word("--cluster");
            program_part(
                &line.key,
                is_table || is_unreachable || has_nodes && line.key.contains("connected"),
            )
        }
    });
    parts.collect()
}

fn program_part(line: &str, is_row: bool) -> Part {
    let starts = |prefixes: &[&str]| prefixes.iter().any(|it| line.starts_with(it));
    let is_node = starts(&["M: ", "S: ", "slave0:", "*** New timeout", "[WARNING] Node "])
        || line.contains(" keys | ");
    let is_detail = starts(&["slots:", "replicates "]) || line.ends_with(" additional replica(s)");
    part(is_row || is_node, is_detail)
}

/// The lists within the entries of another.
fn inner_parts(source: &CommandInfo, lines: &[Line]) -> Vec<Part> {
    let [is_slots, is_shards] = ["cluster slots", "cluster shards"].map(|it| source.sent_only(it));
    let is_called = source.is_call() && (source.sent_only(SETS) || source.lists_nodes());
    // `grep` may have left only the details of each node.
    let is_filtered = source.has_word("--cluster")
        && !source.text.contains("Moving")
        && source.has_word("grep")
        && !lines.iter().any(|it| it.key.starts_with("M: ") || it.key.starts_with("S: "));
    let value = |at: usize| lines.get(at).map_or("", Line::value);
    let is_range = |at: usize| is_number(value(at)) && is_number(value(at + 1));
    let parts = lines.iter().enumerate().map(|(at, line)| {
        if is_slots {
            // The master comes first.
            part(is_id(value(at + 2)) && !is_range(at.saturating_sub(2)), !is_range(at))
        } else if is_shards {
            part(value(at) == "id", value(at) != "slots")
        } else {
            let is_step = STEPS.iter().any(|it| line.key.starts_with(it));
            part(is_filtered && !is_step || is_called && line.node.is_some(), false)
        }
    });
    parts.collect()
}

fn lists(parts: &[Part]) -> Vec<List> {
    let mut lists: Vec<List> = Vec::new();
    for (at, part) in parts.iter().enumerate() {
        let open = lists.last_mut().filter(|list| span(list).end == at);
        match (part, open) {
            (Part::Start, Some(list)) => list.push(at..at + 1),
            (Part::Start, None) => lists.push(std::iter::once(at..at + 1).collect()),
            (Part::Continuation, Some(list)) => {
                list.iter_mut().rev().take(1).for_each(|it| it.end += 1)
            }
            (Part::Continuation | Part::Outside, _) => {}
        }
    }
    lists.retain(|list| 1 < list.len());
    lists
}

fn span(list: &List) -> Range<usize> {
    list[0].start..list[list.len() - 1].end
}

/// The article's lines for each list, from an alignment in which all lines of a list count as equal.
fn regions(shown: &[Line], printed: &[Line], lists: &[List]) -> Vec<Range<usize>> {
    if lists.is_empty() {
        return Vec::new();
    }
    let (mut list_of, mut is_member) = (vec![None; printed.len()], Vec::<Vec<bool>>::new());
    for (nth, list) in lists.iter().enumerate() {
        list_of[span(list)].fill(Some(nth));
        let lines = &printed[span(list)];
        is_member.push(shown.iter().map(|row| lines.iter().any(|it| row.matches(it))).collect());
    }
    let steps = align(shown, printed, &|row, column| match list_of[column] {
        Some(nth) => is_member[nth][row],
        None => shown[row].matches(&printed[column]),
    });
    let region = |list: &List| {
        let (columns, mut rows) = (span(list), 0..shown.len());
        for step in &steps {
            match *step {
                Step::Match(row, column) if column < columns.start => rows.start = row + 1,
                Step::Match(row, column) if columns.end <= column => rows.end = rows.end.min(row),
                _ => {}
            }
        }
        rows
    };
    lists.iter().map(region).collect()
}

/// The article's row for each entry. Entries that it lacks get its last omission mark, or its end.
fn positions(shown: &[Line], entries: &[&[Line]]) -> Vec<usize> {
    let shown: Vec<&Line> = shown.iter().filter(|it| it.presence != Presence::Optional).collect();
    let mut entry_rows = vec![None; entries.len()];
    let mut is_free: Vec<bool> = shown.iter().map(|it| it.presence != Presence::Omission).collect();
    // From the best evidence to the weakest: a whole entry, a line that only one has, a first line, a similar one.
    for pass in 0..4 {
        for (row, line) in shown.iter().enumerate() {
            if !is_free[row] {
                continue;
            }
            let mut unplaced = (0..entries.len()).filter(|at| entry_rows[*at].is_none());
            let is_whole = |at: &usize| {
                let mut lines = entries[*at].iter().zip(row..);
                lines.all(|(it, row)| {
                    shown.get(row).is_some_and(|shown_line| shown_line.matches(it))
                })
            };
            let mut owners =
                (0..entries.len()).filter(|at| entries[*at].iter().any(|it| line.matches(it)));
            let entry = match pass {
                0 if line.has_wildcards() => None,
                0 => unplaced.find(is_whole),
                1 => {
                    owners.next().filter(|at| owners.next().is_none() && entry_rows[*at].is_none())
                }
                2 => unplaced.find(|at| line.matches(&entries[*at][0])),
                _ if owners.next().is_some() => None,
                _ => unplaced.max_by_key(|at| similarity(line, &entries[*at][0])),
            };
            if let Some(at) = entry {
                entry_rows[at] = Some(row);
                let before = entries[at].iter().position(|it| line.matches(it)).unwrap_or(0);
                let rows =
                    row.saturating_sub(before)..row + if pass == 0 { entries[at].len() } else { 1 };
                is_free[rows].fill(false);
            }
        }
    }
    let gap = shown.iter().rposition(|it| it.presence == Presence::Omission).unwrap_or(shown.len());
    entry_rows.into_iter().map(|row| row.unwrap_or(gap)).collect()
}

/// An entry with the item numbers of the one that it replaces. A name and its value each have one.
fn renumbered(entry: &[Line], old: &[Line]) -> Vec<Line> {
    let mut lines = entry.to_vec();
    for (line, old) in lines.iter_mut().zip(old).take(if entry.len() == 2 { 2 } else { 1 }) {
        line.text = [split_numbering(&old.text).0, split_numbering(&line.text).1].concat();
    }
    lines
}
