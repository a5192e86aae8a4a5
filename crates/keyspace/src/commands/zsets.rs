//! The basic sorted set commands, such as `ZADD`, `ZREM`, `ZSCORE` and `ZPOPMIN`.
//!
//! Ranges are in `zset_range`, unions and the like in `zset_algebra`. In Redis: t_zset.c.

use super::score_reply;
use super::sets::{parse_count, scan_reply};
use crate::arguments::{float, lower};
use crate::row::{CommandRow, Executor, GROW_FAST, READ, READ_FAST, WRITE_FAST, data, key};
use crate::{CommandError, CommandResult, Db, Score, Zset, number};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("zadd", -4, GROW_FAST, key(1), zadd),
            data("zincrby", 4, GROW_FAST, key(1), zincrby),
            data("zrem", -3, WRITE_FAST, key(1), zrem),
            data("zscore", 3, READ_FAST, key(1), |db, argv| {
                Ok(score_of(db, &argv[1], &argv[2])?.map_or(Reply::Nil, score_reply))
            }),
            data("zmscore", -3, READ_FAST, key(1), zmscore),
            data("zcard", 2, READ_FAST, key(1), |db, argv| {
                Ok(Reply::Int(db.get::<Zset>(&argv[1])?.map_or(0, |zset| zset.len() as i64)))
            }),
            data("zrank", 3, READ_FAST, key(1), |db, argv| zrank(db, argv, false)),
            data("zrevrank", 3, READ_FAST, key(1), |db, argv| zrank(db, argv, true)),
            data("zpopmin", -2, WRITE_FAST, key(1), |db, argv| zpop(db, argv, false)),
            data("zpopmax", -2, WRITE_FAST, key(1), |db, argv| zpop(db, argv, true)),
            data("zscan", -3, READ, key(1), zscan),
        ]
    }
}

fn score_of(db: &mut Db<'_>, key: &Bytes, member: &Bytes) -> Result<Option<Score>, CommandError> {
    Ok(db.get::<Zset>(key)?.and_then(|zset| zset.score(member)))
}

/// The options of `ZADD`, in field order: `NX`, `XX`, `GT`, `LT`, `CH` and `INCR`.
#[derive(Clone, Copy, Default)]
struct ZaddOptions {
    only_new: bool,
    only_existing: bool,
    only_greater: bool,
    only_less: bool,
    count_changed: bool,
    increment: bool,
}

impl ZaddOptions {
    /// Parses the leading options, and returns how many arguments they take.
    fn parse(words: &[Bytes]) -> Result<(ZaddOptions, usize), CommandError> {
        let mut options = ZaddOptions::default();
        let mut option_count = 0;
        for word in words {
            match lower(word).as_str() {
                "nx" => options.only_new = true,
                "xx" => options.only_existing = true,
                "gt" => options.only_greater = true,
                "lt" => options.only_less = true,
                "ch" => options.count_changed = true,
                "incr" => options.increment = true,
                _ => break,
            }
            option_count += 1;
        }
        let pairs = words.len() - option_count;
        if pairs == 0 || !pairs.is_multiple_of(2) {
            return Err(CommandError::Syntax);
        }
        let ZaddOptions {
            only_new: nx, only_existing: xx, only_greater: gt, only_less: lt, ..
        } = options;
        if nx && xx {
            return Err(CommandError::text(
                "ERR XX and NX options at the same time are not compatible",
            ));
        }
        if nx && (gt || lt) || gt && lt {
            return Err(CommandError::text(
                "ERR GT, LT, and/or NX options at the same time are not compatible",
            ));
        }
        if options.increment && pairs != 2 {
            return Err(CommandError::text(
                "ERR INCR option supports a single increment-element pair",
            ));
        }
        Ok((options, option_count))
    }
    /// A member's new score, given its old score `before` and the argument `asked`. `None` if the options rule out the
    /// update.
    fn score(self, before: Option<Score>, asked: f64) -> Result<Option<Score>, CommandError> {
        let nan = || CommandError::text("ERR resulting score is not a number (NaN)");
        let base = before.filter(|_| self.increment).map(Score::get);
        let score = Score::new(base.map_or(asked, |base| base + asked)).ok_or_else(nan)?;
        let allowed = match before {
            None => !self.only_existing,
            Some(before) => {
                !(self.only_new
                    || self.only_greater && score <= before
                    || self.only_less && before <= score)
            }
        };
        Ok(allowed.then_some(score))
    }
}

pub(super) fn zadd(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (options, option_count) = ZaddOptions::parse(&argv[2..])?;
    let mut pairs = Vec::new();
    for pair in argv[2 + option_count..].as_chunks::<2>().0 {
        pairs.push((float(&pair[0])?, &pair[1]));
    }
    let key = &argv[1];
    if options.only_existing && db.get::<Zset>(key)?.is_none() {
        return Ok(if options.increment { Reply::Nil } else { Reply::Int(0) });
    }
    let zset = db.get_or_create::<Zset>(key)?;
    let (mut added, mut changed, mut last_score) = (0, 0, Reply::Nil);
    let mut failure = None;
    for (asked, member) in pairs {
        let before = zset.score(member);
        match options.score(before, asked) {
            Err(error) => {
                failure = Some(error);
                break;
            }
            Ok(None) => {}
            Ok(Some(score)) => {
                zset.set(member, score);
                added += i64::from(before.is_none());
                changed += i64::from(before != Some(score));
                last_score = score_reply(score);
            }
        }
    }
    if 0 < changed {
        db.changed_by(key, changed as usize);
        db.notify(if options.increment { "zincr" } else { "zadd" }, key);
    }
    db.drop_if_empty(key);
    if let Some(error) = failure {
        return Err(error);
    }
    Ok(match options {
        ZaddOptions { increment: true, .. } => last_score,
        ZaddOptions { count_changed: true, .. } => Reply::Int(changed),
        _ => Reply::Int(added),
    })
}

fn zincrby(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let by = float(&argv[2])?;
    let before = score_of(db, &argv[1], &argv[3])?;
    let options = ZaddOptions { increment: true, ..ZaddOptions::default() };
    let Some(score) = options.score(before, by)? else { return Ok(Reply::Nil) };
    db.get_or_create::<Zset>(&argv[1])?.set(&argv[3], score);
    if before != Some(score) {
        db.changed(&argv[1]);
        db.notify("zincr", &argv[1]);
    }
    Ok(score_reply(score))
}

/// Removes members and publishes `event`. Replies with the number removed.
pub(super) fn remove_members(
    db: &mut Db<'_>,
    key: &Bytes,
    members: &[Bytes],
    event: &'static str,
) -> CommandResult {
    let Some(zset) = db.get_mut::<Zset>(key)? else { return Ok(Reply::Int(0)) };
    let removed = members.iter().filter(|member| zset.remove(member)).count();
    if 0 < removed {
        db.removed(key, removed, event);
    }
    Ok(Reply::Int(removed as i64))
}

fn zrem(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    remove_members(db, &argv[1], &argv[2..], "zrem")
}

fn zmscore(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let zset = db.get::<Zset>(&argv[1])?.cloned().unwrap_or_default();
    let score = |member: &Bytes| zset.score(member).map_or(Reply::Nil, score_reply);
    Ok(Reply::Array(argv[2..].iter().map(score).collect()))
}

fn zrank(db: &mut Db<'_>, argv: &Argv, reversed: bool) -> CommandResult {
    let Some(zset) = db.get::<Zset>(&argv[1])? else { return Ok(Reply::Nil) };
    let Some(rank) = zset.rank(&argv[2]) else { return Ok(Reply::Nil) };
    Ok(Reply::Int(if reversed { zset.len() - 1 - rank } else { rank } as i64))
}

pub(super) fn pair((score, member): (Score, Bytes)) -> (Reply, Reply) {
    (Reply::Bulk(member), score_reply(score))
}

/// The `count` members with the highest or lowest scores.
pub(super) fn lowest_or_highest(zset: &Zset, highest: bool, count: usize) -> Vec<(Score, Bytes)> {
    if highest {
        zset.iter().rev().take(count).cloned().collect()
    } else {
        zset.iter().take(count).cloned().collect()
    }
}

pub(super) const fn pop_event(highest: bool) -> &'static str {
    if highest { "zpopmax" } else { "zpopmin" }
}

fn zpop(db: &mut Db<'_>, argv: &Argv, highest: bool) -> CommandResult {
    if 3 < argv.len() {
        return Err(CommandError::Syntax);
    }
    let count = argv.get(2).map_or(Ok(1), |word| parse_count(word))?;
    let Some(zset) = db.get::<Zset>(&argv[1])? else { return Ok(Reply::Array(Vec::new())) };
    let rows = lowest_or_highest(zset, highest, count);
    let members: Vec<Bytes> = rows.iter().map(|(_, member)| member.clone()).collect();
    remove_members(db, &argv[1], &members, pop_event(highest))?;
    let pairs = rows.into_iter().map(pair);
    Ok(match argv.get(2) {
        Some(_) => Reply::pairs(pairs),
        None => Reply::Array(pairs.flat_map(|(member, score)| [member, score]).collect()),
    })
}

/// Stores a result at `key` and publishes `event`, or deletes the key if the result is empty. Replies with its size.
pub(super) fn store(
    db: &mut Db<'_>,
    key: &Bytes,
    zset: Zset,
    event: &'static str,
) -> CommandResult {
    let len = zset.len() as i64;
    match len {
        0 => db.clear(key),
        _ => {
            db.set(key, zset);
            db.notify(event, key);
        }
    }
    Ok(Reply::Int(len))
}

fn zscan(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let zset = db.get::<Zset>(&argv[1])?.cloned().unwrap_or_default();
    let row = |(score, member): &(Score, Bytes)| {
        vec![member.clone(), Bytes::from(number::format_float(score.get()))]
    };
    scan_reply(argv, zset.iter().map(row).collect())
}
