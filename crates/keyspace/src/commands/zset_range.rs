//! The commands that read, count, store or remove a range of a sorted set: by rank, by score or lexicographically.
//!
//! A lexicographic range assumes that all members have the same score; otherwise Redis guarantees nothing.
//! In Redis: `zrangeGenericCommand` and its siblings (t_zset.c).

use super::zsets::{pair, remove_members};
use crate::arguments::{clamp_range, int, lower};
use crate::row::{CommandRow, DERIVE, Executor, READ, READ_FAST, WRITE, data, key};
use crate::{CommandError, CommandResult, Db, KeyPositions, Score, Zset, number};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("zcount", 4, READ_FAST, key(1), |db, argv| count(db, argv, RangeKind::Score)),
            data("zlexcount", 4, READ_FAST, key(1), |db, argv| count(db, argv, RangeKind::Member)),
            data("zrange", -4, READ, key(1), |db, argv| zrange(db, argv, RangeKind::Rank, false)),
            data("zrevrange", -4, READ, key(1), |db, argv| zrange(db, argv, RangeKind::Rank, true)),
            data("zrangebyscore", -4, READ, key(1), |db, argv| {
                zrange(db, argv, RangeKind::Score, false)
            }),
            data("zrevrangebyscore", -4, READ, key(1), |db, argv| {
                zrange(db, argv, RangeKind::Score, true)
            }),
            data("zrangebylex", -4, READ, key(1), |db, argv| {
                zrange(db, argv, RangeKind::Member, false)
            }),
            data("zrevrangebylex", -4, READ, key(1), |db, argv| {
                zrange(db, argv, RangeKind::Member, true)
            }),
            data(
                "zrangestore",
                -5,
                DERIVE,
                KeyPositions::Range { first: 1, last: 2, step: 1 },
                zrangestore,
            ),
            data("zremrangebyrank", 4, WRITE, key(1), |db, argv| remove(db, argv, RangeKind::Rank)),
            data("zremrangebyscore", 4, WRITE, key(1), |db, argv| {
                remove(db, argv, RangeKind::Score)
            }),
            data("zremrangebylex", 4, WRITE, key(1), |db, argv| {
                remove(db, argv, RangeKind::Member)
            }),
        ]
    }
}

/// What a range's bounds refer to. `Member` is a lexicographic range.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RangeKind {
    Rank,
    Score,
    Member,
}

/// A bound of a lexicographic range: `-`, a member, or `+`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum LexBound {
    Lowest,
    At(Bytes),
    Highest,
}

/// A parsed range. The `bool` of a bound is true if it is exclusive.
enum Range {
    Rank(i64, i64),
    Score((f64, bool), (f64, bool)),
    Member((LexBound, bool), (LexBound, bool)),
}

impl Range {
    /// Parses the lower and upper bounds.
    fn parse(by: RangeKind, low: &Bytes, high: &Bytes) -> Result<Range, CommandError> {
        Ok(match by {
            RangeKind::Rank => Range::Rank(int(low)?, int(high)?),
            RangeKind::Score => Range::Score(bound(low)?, bound(high)?),
            RangeKind::Member => Range::Member(lex_bound(low)?, lex_bound(high)?),
        })
    }

    /// The members in the range with their scores, in descending order if `reversed`.
    fn rows(&self, zset: &Zset, reversed: bool) -> Vec<(Score, Bytes)> {
        if let Range::Rank(start, end) = *self {
            let range = clamp_range(start, end, zset.len()).unwrap_or(0..0);
            let (skip, count) = (range.start, range.len());
            return if reversed {
                zset.iter().rev().skip(skip).take(count).cloned().collect()
            } else {
                zset.iter().skip(skip).take(count).cloned().collect()
            };
        }
        let is_inside = |(score, member): &&(Score, Bytes)| self.contains(score.get(), member);
        if reversed {
            zset.iter().rev().filter(is_inside).cloned().collect()
        } else {
            zset.iter().filter(is_inside).cloned().collect()
        }
    }

    fn contains(&self, score: f64, member: &Bytes) -> bool {
        match self {
            Range::Rank(..) => true,
            Range::Score((low, low_open), (high, high_open)) => {
                (*low < score || *low == score && !low_open)
                    && (score < *high || score == *high && !high_open)
            }
            Range::Member((low, low_open), (high, high_open)) => {
                let member = LexBound::At(member.clone());
                (*low < member || *low == member && !low_open)
                    && (member < *high || member == *high && !high_open)
            }
        }
    }
}

/// Parses a score bound, and whether a leading `(` makes it exclusive.
fn bound(word: &[u8]) -> Result<(f64, bool), CommandError> {
    let (word, open) = match word {
        [b'(', rest @ ..] => (rest, true),
        _ => (word, false),
    };
    Ok((number::float(word).ok_or(CommandError::BadRangeFloat)?, open))
}

/// Parses a lexicographic bound (`[member`, `(member`, `-` or `+`), and whether it is exclusive.
fn lex_bound(word: &Bytes) -> Result<(LexBound, bool), CommandError> {
    match word.as_ref() {
        b"-" => Ok((LexBound::Lowest, false)),
        b"+" => Ok((LexBound::Highest, false)),
        [b'[', ..] => Ok((LexBound::At(word.slice(1..)), false)),
        [b'(', ..] => Ok((LexBound::At(word.slice(1..)), true)),
        _ => Err(CommandError::text("ERR min or max not valid string range item")),
    }
}

fn zset_at(db: &mut Db<'_>, key: &Bytes) -> Result<Zset, CommandError> {
    Ok(db.get::<Zset>(key)?.cloned().unwrap_or_default())
}

fn count(db: &mut Db<'_>, argv: &Argv, by: RangeKind) -> CommandResult {
    let range = Range::parse(by, &argv[2], &argv[3])?;
    let rows = range.rows(&zset_at(db, &argv[1])?, false);
    Ok(Reply::Int(rows.len() as i64))
}

fn remove(db: &mut Db<'_>, argv: &Argv, by: RangeKind) -> CommandResult {
    let range = Range::parse(by, &argv[2], &argv[3])?;
    let rows = range.rows(&zset_at(db, &argv[1])?, false);
    let members: Vec<Bytes> = rows.into_iter().map(|(_, member)| member).collect();
    let event = match by {
        RangeKind::Rank => "zremrangebyrank",
        RangeKind::Score => "zremrangebyscore",
        RangeKind::Member => "zremrangebylex",
    };
    remove_members(db, &argv[1], &members, event)
}

/// The options of a range command.
struct RangeOptions {
    by: RangeKind,
    reversed: bool,
    with_scores: bool,
    offset: i64,
    count: i64,
}

impl RangeOptions {
    /// Parses the options after the bounds. Only `ZRANGE` and `ZRANGESTORE` accept `REV`, `BYSCORE` and `BYLEX`.
    fn parse(
        name: &str,
        words: &[Bytes],
        by: RangeKind,
        reversed: bool,
    ) -> Result<RangeOptions, CommandError> {
        let (is_generic, is_store) =
            (name == "zrange" || name == "zrangestore", name == "zrangestore");
        let mut opts = RangeOptions { by, reversed, with_scores: false, offset: 0, count: -1 };
        let mut words = words.iter();
        while let Some(word) = words.next() {
            match lower(word).as_str() {
                "withscores" if !is_store => opts.with_scores = true,
                "limit" => match (words.next(), words.next()) {
                    (Some(offset), Some(count)) => {
                        (opts.offset, opts.count) = (int(offset)?, int(count)?);
                    }
                    _ => return Err(CommandError::Syntax),
                },
                "rev" if is_generic => opts.reversed = true,
                "byscore" if is_generic => opts.by = RangeKind::Score,
                "bylex" if is_generic => opts.by = RangeKind::Member,
                _ => return Err(CommandError::Syntax),
            }
        }
        opts.check()
    }

    fn check(self) -> Result<RangeOptions, CommandError> {
        if self.count != -1 && self.by == RangeKind::Rank {
            return Err(CommandError::text(
                "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or \
                 BYLEX",
            ));
        }
        if self.with_scores && self.by == RangeKind::Member {
            return Err(CommandError::text(
                "ERR syntax error, WITHSCORES not supported in combination with BYLEX",
            ));
        }
        Ok(self)
    }

    /// The members in the range, after `LIMIT`. `ends` are in command order, so a reversed score or lexicographic range
    /// has its upper bound first.
    fn rows(
        &self,
        db: &mut Db<'_>,
        key: &Bytes,
        ends: (&Bytes, &Bytes),
    ) -> Result<Vec<(Score, Bytes)>, CommandError> {
        let is_swapped = self.reversed && self.by != RangeKind::Rank;
        let (low, high) = if is_swapped { (ends.1, ends.0) } else { ends };
        let range = Range::parse(self.by, low, high)?;
        let rows = range.rows(&zset_at(db, key)?, self.reversed);
        if self.by == RangeKind::Rank {
            return Ok(rows);
        }
        let Ok(offset) = usize::try_from(self.offset) else { return Ok(Vec::new()) };
        let count = usize::try_from(self.count).unwrap_or(usize::MAX);
        Ok(rows.into_iter().skip(offset).take(count).collect())
    }
}

fn zrange(db: &mut Db<'_>, argv: &Argv, by: RangeKind, reversed: bool) -> CommandResult {
    let opts = RangeOptions::parse(&lower(&argv[0]), &argv[4..], by, reversed)?;
    let rows = opts.rows(db, &argv[1], (&argv[2], &argv[3]))?.into_iter();
    Ok(if opts.with_scores {
        Reply::pairs(rows.map(pair))
    } else {
        Reply::Array(rows.map(|(_, member)| Reply::Bulk(member)).collect())
    })
}

fn zrangestore(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let opts = RangeOptions::parse("zrangestore", &argv[5..], RangeKind::Rank, false)?;
    let rows = opts.rows(db, &argv[2], (&argv[3], &argv[4]))?;
    let mut zset = Zset::default();
    for (score, member) in &rows {
        zset.set(member, *score);
    }
    super::zsets::store(db, &argv[1], zset, "zrangestore")
}
