//! `ZUNION`, `ZINTER`, `ZDIFF` and their variants. An input may also be a plain set, whose members have score 1.
//!
//! As in Redis, union and intersection process their inputs from smallest to largest, which matters because
//! floating-point sums depend on the order.
//! In Redis: `zunionInterDiffGenericCommand` (t_zset.c).

use super::sets::members;
use super::zsets::{pair, store};
use crate::arguments::{float, int, is_keyword, lower};
use crate::row::{CommandFlags, CommandRow, Executor, GROW, READ, data};
use crate::{CommandError, CommandResult, Db, KeyPositions, Score, Value, Zset};
use bytes::Bytes;
use slotlab_common::primitives::order::{Arrange, Gather};
use slotlab_common::primitives::{Argv, Reply};
use std::collections::BTreeMap;

const READS: CommandFlags = READ.or(CommandFlags::MOVABLE);
const STORES: CommandFlags = GROW.or(CommandFlags::MOVABLE);
const KEYS: KeyPositions = KeyPositions::Counted { count: 1, store: 0 };
const KEYS_AND_TARGET: KeyPositions = KeyPositions::Counted { count: 2, store: 1 };

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("zunion", -3, READS, KEYS, |db, argv| {
                reply_with_result(db, argv, Operation::Union)
            }),
            data("zinter", -3, READS, KEYS, |db, argv| {
                reply_with_result(db, argv, Operation::Inter)
            }),
            data("zdiff", -3, READS, KEYS, |db, argv| reply_with_result(db, argv, Operation::Diff)),
            data("zintercard", -3, READS, KEYS, zintercard),
            data(
                "zunionstore",
                -4,
                STORES.or(CommandFlags::COUNTS_LOOKUPS),
                KEYS_AND_TARGET,
                |db, argv| stored(db, argv, Operation::Union),
            ),
            data(
                "zinterstore",
                -4,
                STORES.or(CommandFlags::COUNTS_LOOKUPS),
                KEYS_AND_TARGET,
                |db, argv| stored(db, argv, Operation::Inter),
            ),
            data(
                "zdiffstore",
                -4,
                STORES.or(CommandFlags::COUNTS_LOOKUPS),
                KEYS_AND_TARGET,
                |db, argv| stored(db, argv, Operation::Diff),
            ),
        ]
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Operation {
    Union,
    Inter,
    Diff,
}

/// The `AGGREGATE` option: how a member's scores in several inputs are combined.
#[derive(Clone, Copy)]
enum Aggregate {
    Sum,
    Min,
    Max,
}

impl Aggregate {
    fn of(self, one: f64, other: f64) -> f64 {
        match self {
            // Adding infinities of opposite signs gives NaN, which counts as 0.
            Aggregate::Sum => zero_if_nan(one + other),
            Aggregate::Min => {
                if other < one {
                    other
                } else {
                    one
                }
            }
            Aggregate::Max => {
                if one < other {
                    other
                } else {
                    one
                }
            }
        }
    }
}

/// Replaces NaN with 0.
fn zero_if_nan(score: f64) -> f64 {
    if score.is_nan() { 0.0 } else { score }
}

/// One input: its members and scores in stored order, and its weight.
struct Source {
    rows: Vec<(Bytes, f64)>,
    weight: f64,
}

/// The parsed arguments, with the contents of the input keys.
struct CombineArgs {
    sources: Vec<Source>,
    aggregate: Aggregate,
    with_scores: bool,
    limit: usize,
}

/// Whether the command returns, stores or counts its result, which decides the options that it accepts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OutputMode {
    Reply,
    Store,
    Count,
}

fn parse_args(
    db: &mut Db<'_>,
    argv: &Argv,
    count_at: usize,
    operation: Operation,
    mode: OutputMode,
) -> Result<CombineArgs, CommandError> {
    let count = int(&argv[count_at])?;
    let name = lower(&argv[0]);
    let no_keys =
        || CommandError::text(format!("ERR at least 1 input key is needed for '{name}' command"));
    let count = usize::try_from(count).ok().filter(|&count| 0 < count).ok_or_else(no_keys)?;
    let rest = &argv[count_at + 1..];
    if rest.len() < count {
        return Err(CommandError::Syntax);
    }
    let (keys, words) = rest.split_at(count);
    let sources: Result<Vec<Source>, CommandError> =
        keys.iter().map(|key| source(db, key)).collect();
    let mut parsed =
        CombineArgs { sources: sources?, aggregate: Aggregate::Sum, with_scores: false, limit: 0 };
    parsed.options(words, operation, mode)?;
    Ok(parsed)
}

fn source(db: &mut Db<'_>, key: &Bytes) -> Result<Source, CommandError> {
    let rows = match db.value(key) {
        None => Vec::new(),
        Some(Value::Zset(zset)) => {
            zset.iter().map(|(score, member)| (member.clone(), score.get())).collect()
        }
        // The key was already looked up above, so this does not count again.
        Some(Value::Set(_)) => db
            .without_counting_lookups(|db| members(db, key))?
            .into_iter()
            .map(|member| (member, 1.0))
            .collect(),
        Some(_) => return Err(CommandError::WrongType),
    };
    Ok(Source { rows, weight: 1.0 })
}

impl CombineArgs {
    fn options(
        &mut self,
        mut words: &[Bytes],
        operation: Operation,
        mode: OutputMode,
    ) -> Result<(), CommandError> {
        let accepts_weights = operation != Operation::Diff && mode != OutputMode::Count;
        while let Some((word, rest)) = words.split_first() {
            words = match lower(word).as_str() {
                "weights" if accepts_weights && self.sources.len() <= rest.len() => {
                    let (weights, rest) = rest.split_at(self.sources.len());
                    for (source, word) in self.sources.iter_mut().zip(weights) {
                        source.weight = float(word)
                            .map_err(|_| CommandError::text("ERR weight value is not a float"))?;
                    }
                    rest
                }
                "aggregate" if accepts_weights && !rest.is_empty() => {
                    self.aggregate = aggregate(&rest[0])?;
                    &rest[1..]
                }
                "withscores" if mode == OutputMode::Reply => {
                    self.with_scores = true;
                    rest
                }
                "limit" if mode == OutputMode::Count && !rest.is_empty() => {
                    let limit = int(&rest[0]).ok().and_then(|limit| usize::try_from(limit).ok());
                    let negative = || CommandError::text("ERR LIMIT can't be negative");
                    self.limit = limit.ok_or_else(negative)?;
                    &rest[1..]
                }
                _ => return Err(CommandError::Syntax),
            };
        }
        Ok(())
    }

    fn result(mut self, operation: Operation) -> Zset {
        if operation != Operation::Diff {
            self.sources.arrange_by(|source| source.rows.len());
        }
        match operation {
            Operation::Union => self.union(),
            Operation::Inter => self.intersection(),
            Operation::Diff => self.difference(),
        }
    }

    fn union(&self) -> Zset {
        let mut scores: BTreeMap<&Bytes, f64> = BTreeMap::new();
        for source in &self.sources {
            for (member, score) in &source.rows {
                let score = zero_if_nan(source.weight * score);
                let total =
                    scores.get(member).map_or(score, |&total| self.aggregate.of(total, score));
                scores.insert(member, total);
            }
        }
        zset(scores.into_iter())
    }

    fn intersection(&self) -> Zset {
        let Some((first, others)) = self.sources.split_first() else { return Zset::default() };
        let others: Vec<(f64, BTreeMap<&Bytes, f64>)> =
            others.iter().map(|source| (source.weight, source.index())).collect();
        zset(first.rows.iter().filter_map(|(member, score)| {
            let start = zero_if_nan(first.weight * score);
            let total = others.iter().try_fold(start, |so_far, (weight, scores)| {
                Some(self.aggregate.of(so_far, weight * scores.get(member)?))
            });
            Some((member, total?))
        }))
    }

    fn difference(&self) -> Zset {
        let Some((first, others)) = self.sources.split_first() else { return Zset::default() };
        let others: Vec<BTreeMap<&Bytes, f64>> = others.iter().map(Source::index).collect();
        let is_only_in_first =
            |member: &Bytes| !others.iter().any(|scores| scores.contains_key(member));
        let rows = first.rows.iter().filter(|(member, _)| is_only_in_first(member));
        zset(rows.map(|(member, score)| (member, *score)))
    }
}

impl Source {
    fn index(&self) -> BTreeMap<&Bytes, f64> {
        self.rows.iter().map(|(member, score)| (member, *score)).gather()
    }
}

fn aggregate(word: &[u8]) -> Result<Aggregate, CommandError> {
    if is_keyword(word, "sum") {
        Ok(Aggregate::Sum)
    } else if is_keyword(word, "min") {
        Ok(Aggregate::Min)
    } else if is_keyword(word, "max") {
        Ok(Aggregate::Max)
    } else {
        Err(CommandError::Syntax)
    }
}

fn zset<'a>(rows: impl Iterator<Item = (&'a Bytes, f64)>) -> Zset {
    let mut zset = Zset::default();
    for (member, score) in rows {
        if let Some(score) = Score::new(score) {
            zset.set(member, score);
        }
    }
    zset
}

fn reply_with_result(db: &mut Db<'_>, argv: &Argv, operation: Operation) -> CommandResult {
    let parsed = parse_args(db, argv, 1, operation, OutputMode::Reply)?;
    let with_scores = parsed.with_scores;
    let zset = parsed.result(operation);
    let rows = zset.iter().cloned();
    Ok(if with_scores {
        Reply::pairs(rows.map(pair))
    } else {
        Reply::Array(rows.map(|(_, member)| Reply::Bulk(member)).collect())
    })
}

/// `ZUNIONSTORE`, `ZINTERSTORE` or `ZDIFFSTORE`.
fn stored(db: &mut Db<'_>, argv: &Argv, operation: Operation) -> CommandResult {
    let zset = parse_args(db, argv, 2, operation, OutputMode::Store)?.result(operation);
    let event = match operation {
        Operation::Union => "zunionstore",
        Operation::Inter => "zinterstore",
        Operation::Diff => "zdiffstore",
    };
    store(db, &argv[1], zset, event)
}

fn zintercard(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let parsed = parse_args(db, argv, 1, Operation::Inter, OutputMode::Count)?;
    let limit = if parsed.limit == 0 { usize::MAX } else { parsed.limit };
    let len = parsed.result(Operation::Inter).len().min(limit);
    Ok(Reply::Int(len as i64))
}
