//! Computes the smallest diff between the output lines that an article shows and the printed ones.
//!
//! Diff libraries cannot be used, because they need an equivalence relation and matching with wildcards is not one.

use super::line::{Line, Presence};

/// The cost of removing a line. Replacing costs less, or `...` would swallow a changed line beside it.
const LINE_COST: u64 = 1 << 20;
/// Bounds time and memory. With more pairs of lines after the first difference, lines are matched greedily.
const MAX_PAIRS: usize = 16 << 20;

/// One step of the diff. A row is the index of an article's line, and a column that of a printed line.
#[derive(Clone, Copy, Debug)]
pub(super) enum Step {
    Match(usize, usize),
    /// A row that needs no printed line.
    Skip(usize),
    Replace(usize, usize),
    Remove(usize),
    Insert(usize),
}

impl Step {
    pub(super) fn is_change(&self) -> bool {
        !matches!(self, Step::Match(..) | Step::Skip(_))
    }
}

/// Which side advances.
#[derive(Clone, Copy)]
enum Move {
    Both,
    Row,
    Column,
}

type Matcher<'a> = &'a dyn Fn(usize, usize) -> bool;

pub(super) fn align(shown: &[Line], printed: &[Line], is_match: Matcher<'_>) -> Vec<Step> {
    let is_pair = |at: &usize| {
        let presence = shown[*at].presence;
        presence != Presence::Omission && presence == printed[*at].presence && is_match(*at, *at)
    };
    let start = (0..shown.len().min(printed.len())).take_while(is_pair).count();
    let moves = best_moves(&shown[start..], &printed[start..], &|row, column| {
        is_match(start + row, start + column)
    });
    let mut steps: Vec<Step> = (0..start).map(|at| Step::Match(at, at)).collect();
    let (mut row, mut column) = (start, start);
    while row < shown.len() || column < printed.len() {
        let presence = shown.get(row).map(|it| it.presence);
        let best = moves.get(row - start).map(|it| it[column - start]);
        match best.unwrap_or_else(|| first_move(shown, printed, (row, column), is_match)) {
            Move::Both => {
                let step = if is_match(row, column) { Step::Match } else { Step::Replace };
                steps.push(step(row, column));
                (row, column) = (row + 1, column + 1);
            }
            Move::Row => {
                let is_required = presence == Some(Presence::Required);
                steps.push(if is_required { Step::Remove(row) } else { Step::Skip(row) });
                row += 1;
            }
            Move::Column => {
                steps.extend(
                    is_missing(shown.get(row), &printed[column]).then_some(Step::Insert(column)),
                );
                column += 1;
            }
        }
    }
    steps
}

fn is_missing(shown: Option<&Line>, printed: &Line) -> bool {
    printed.presence == Presence::Required
        && shown.is_none_or(|it| it.presence != Presence::Omission)
}

/// The cheapest move for each row and column; empty if there are too many.
fn best_moves(shown: &[Line], printed: &[Line], is_match: Matcher<'_>) -> Vec<Vec<Move>> {
    if MAX_PAIRS < shown.len().saturating_mul(printed.len()) {
        return Vec::new();
    }
    let mut moves = vec![vec![Move::Row; printed.len() + 1]; shown.len() + 1];
    let (mut costs, mut next_row_costs) = (vec![0; printed.len() + 1], vec![0; printed.len() + 1]);
    for row in (0..=shown.len()).rev() {
        for column in (0..=printed.len()).rev() {
            let (old, new) = (shown.get(row), printed.get(column));
            let match_cost =
                old.zip(new).and_then(|(old, new)| pair_cost(old, new, is_match(row, column)));
            let skip_row_cost = old.map(|old| match old.presence {
                Presence::Required => LINE_COST,
                Presence::Optional | Presence::Unchecked => 1,
                Presence::Omission => 0,
            });
            let skip_column_cost = new.map(|new| u64::from(is_missing(old, new)) * LINE_COST / 2);
            let options = [
                match_cost.map(|cost| (cost + next_row_costs[column + 1], Move::Both)),
                skip_row_cost.map(|cost| (cost + next_row_costs[column], Move::Row)),
                skip_column_cost.map(|cost| (cost + costs[column + 1], Move::Column)),
            ];
            let best = options.into_iter().flatten().min_by_key(|(cost, _)| *cost);
            (costs[column], moves[row][column]) = best.unwrap_or((0, Move::Row));
        }
        std::mem::swap(&mut costs, &mut next_row_costs);
    }
    moves
}

fn pair_cost(shown: &Line, printed: &Line, is_match: bool) -> Option<u64> {
    match shown.presence {
        Presence::Omission => None,
        _ if is_match => Some(0),
        Presence::Optional | Presence::Unchecked => None,
        Presence::Required => {
            let common = similarity(shown, printed);
            // A printed line that the article may omit can only replace a wrong version of itself.
            let is_related = printed.presence == Presence::Required
                || printed.key.find(':').unwrap_or(printed.key.len() / 2) < common;
            is_related.then_some(LINE_COST - 16 * (1 + common as u64))
        }
    }
}

/// How many bytes two lines have in common at their start.
pub(super) fn similarity(one: &Line, other: &Line) -> usize {
    one.key.bytes().zip(other.key.bytes()).take(100).take_while(|(one, other)| one == other).count()
}

/// The greedy move, which looks only at the next lines.
fn first_move(
    shown: &[Line],
    printed: &[Line],
    (row, column): (usize, usize),
    is_match: Matcher<'_>,
) -> Move {
    match (shown.get(row).map(|it| it.presence), printed.get(column).map(|it| it.presence)) {
        (_, None) => Move::Row,
        (Some(Presence::Omission), _) if row + 1 < shown.len() && is_match(row + 1, column) => {
            Move::Row
        }
        (None | Some(Presence::Omission), _) => Move::Column,
        (Some(Presence::Required), Some(Presence::Required)) => Move::Both,
        _ if is_match(row, column) => Move::Both,
        (Some(Presence::Required), _) => Move::Column,
        (Some(Presence::Optional | Presence::Unchecked), _) => Move::Row,
    }
}
