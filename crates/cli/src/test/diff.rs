//! Compares an article's output, which may have wildcards, with what a command printed.
//!
//! Diff libraries need an equivalence relation, which matching with wildcards is not.

/// Stands for any text within a line.
pub(super) const ANY_TEXT: &str = "[..]";

/// One line of a diff, by its index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Edit {
    /// An expected line that matches.
    Keep(usize),
    /// An expected line that was not printed.
    Remove(usize),
    /// A printed line that was not expected.
    Insert(usize),
}

/// A way to go on from a pair of lines.
#[derive(Clone, Copy)]
enum Step {
    Match,
    /// `...` takes one more printed line.
    ExtendGap,
    EndGap,
    Replace,
    Remove,
    Insert,
}

impl Step {
    /// The indices of the next expected and printed line.
    fn after(self, (row, column): (usize, usize)) -> (usize, usize) {
        match self {
            Step::Match | Step::Replace => (row + 1, column + 1),
            Step::EndGap | Step::Remove => (row + 1, column),
            Step::ExtendGap | Step::Insert => (row, column + 1),
        }
    }
}

/// The cost of removing a line. Replacing costs less, or `...` would swallow a changed line beside it.
const LINE_COST: usize = 1000;

/// The fewest edits after which `expected` matches `printed`.
pub(super) fn diff(expected: &[String], printed: &[String]) -> Vec<Edit> {
    let [expected, printed] = [expected, printed]
        .map(|lines| lines.iter().map(|line| without_padding(line)).collect::<Vec<_>>());
    let mut best = vec![vec![(0, None); printed.len() + 1]; expected.len() + 1];
    for row in (0..=expected.len()).rev() {
        for column in (0..=printed.len()).rev() {
            let totals = steps(expected.get(row), printed.get(column)).map(|(step, cost)| {
                let (row, column) = step.after((row, column));
                (cost + best[row][column].0, Some(step))
            });
            best[row][column] = totals.min_by_key(|(total, _)| *total).unwrap_or((0, None));
        }
    }
    let (mut edits, mut row, mut column) = (Vec::new(), 0, 0);
    while let Some(step) = best[row][column].1 {
        match step {
            Step::Match | Step::EndGap => edits.push(Edit::Keep(row)),
            Step::ExtendGap => {}
            Step::Replace => edits.extend([Edit::Remove(row), Edit::Insert(column)]),
            Step::Remove => edits.push(Edit::Remove(row)),
            Step::Insert => edits.push(Edit::Insert(column)),
        }
        (row, column) = step.after((row, column));
    }
    edits
}

/// The possible steps, with their costs.
fn steps(pattern: Option<&String>, line: Option<&String>) -> impl Iterator<Item = (Step, usize)> {
    let is_gap = pattern.is_some_and(|it| is_any_lines(it));
    let pair = pattern.zip(line).filter(|_| !is_gap).map(|(pattern, line)| {
        if matches(pattern, line) {
            return (Step::Match, 0);
        }
        let common = pattern.bytes().zip(line.bytes()).take_while(|(one, other)| one == other);
        (Step::Replace, LINE_COST - 1 - common.take(LINE_COST / 10).count())
    });
    let without_line = if is_gap { (Step::EndGap, 0) } else { (Step::Remove, LINE_COST) };
    let without_pattern = if is_gap { (Step::ExtendGap, 0) } else { (Step::Insert, LINE_COST / 2) };
    [pair, pattern.and(Some(without_line)), line.and(Some(without_pattern))].into_iter().flatten()
}

/// `...`, also with a remark as in `...(omitted)...`.
fn is_any_lines(line: &str) -> bool {
    line == "..." || line == "…" || line.starts_with("...(") && line.ends_with(")...")
}

fn matches(pattern: &str, line: &str) -> bool {
    let Some((start, rest)) = pattern.split_once(ANY_TEXT) else { return pattern == line };
    let (middle, end) = rest.rsplit_once(ANY_TEXT).unwrap_or(("", rest));
    let Some(line) = line.strip_prefix(start).and_then(|it| it.strip_suffix(end)) else {
        return false;
    };
    middle.split(ANY_TEXT).try_fold(line, |rest, piece| Some(rest.split_once(piece)?.1)).is_some()
}

/// The padding of Docker's tables depends on the terminal's width. In a quoted value every space counts.
fn without_padding(line: &str) -> String {
    if line.ends_with('"') {
        return line.trim().to_owned();
    }
    line.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::{Edit, diff};

    #[test]
    fn wildcards_match_and_survive_edits_beside_them() {
        for (expected, printed, edits) in [
            ("a|b", "a|b", "a|b"),
            ("a  b", " a b", "a  b"),
            ("\"a  b\"", "\"a b\"", "-\"a  b\"|+\"a b\""),
            ("a[..]c[..]e|x", "abcde|y", "a[..]c[..]e|-x|+y"),
            ("ab[..]bc", "abc", "-ab[..]bc|+abc"),
            ("a|...|b|…", "a|b|c|d", "a|...|b|…"),
            ("...|size:3|...", "state:ok|size:4|epoch:1", "...|-size:3|+size:4|..."),
            ("b|c", "a|b", "+a|b|-c"),
        ] {
            let [expected, printed] =
                [expected, printed].map(|it| it.split('|').map(str::to_owned).collect::<Vec<_>>());
            let found = diff(&expected, &printed).into_iter().map(|edit| match edit {
                Edit::Keep(at) => expected[at].clone(),
                Edit::Remove(at) => format!("-{}", expected[at]),
                Edit::Insert(at) => format!("+{}", printed[at]),
            });
            assert_eq!(found.collect::<Vec<_>>().join("|"), edits);
        }
    }
}
