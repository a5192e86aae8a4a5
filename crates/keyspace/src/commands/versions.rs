//! The keyspace commands that were added or changed after Redis 7.0, listed by version.

use super::score_reply;
use super::strings::options;
use crate::arguments::{int, is_keyword, lower};
use crate::row::{CommandRow, Executor, GROW, READ_FAST, WRITE_FAST, data, key};
use crate::value::Text;
use crate::zset::Zset;
use crate::{CommandError, CommandResult, Db, KeyPositions};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

const COUNTED_PAIRS: KeyPositions = KeyPositions::Range { first: 2, last: 0, step: 2 };

/// The commands that Redis 7.4 changes: `ZRANK` and `ZREVRANK` accept `WITHSCORE`.
pub const fn redis_7_4<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("zrank", -3, READ_FAST, key(1), |db, argv| rank(db, argv, false)),
            data("zrevrank", -3, READ_FAST, key(1), |db, argv| rank(db, argv, true)),
        ]
    }
}

/// The commands that Redis 8.8 adds.
pub const fn redis_8_8<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("delex", -2, WRITE_FAST, key(1), delex),
            data("msetex", -4, GROW, COUNTED_PAIRS, |db, argv| {
                msetex(db, argv, "ERR invalid numkeys value", "ERR wrong number of key-value pairs")
            }),
        ]
    }
}

/// The commands that Valkey 9.1 adds.
pub const fn valkey_9_1<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("delifeq", 3, WRITE_FAST, key(1), |db, argv| {
                delete_if(db, &argv[1], &argv[2], true)
            }),
            data("msetex", -4, GROW, COUNTED_PAIRS, |db, argv| {
                msetex(db, argv, "ERR invalid numkeys value or out of range", "ERR syntax error")
            }),
        ]
    }
}

fn rank(db: &mut Db<'_>, argv: &Argv, reversed: bool) -> CommandResult {
    let with_score = match &argv[3..] {
        [] => false,
        [word] if is_keyword(word, "withscore") => true,
        [_] => return Err(CommandError::Syntax),
        _ => return Err(CommandError::WrongArity(lower(&argv[0]))),
    };
    let found = db.get::<Zset>(&argv[1])?.and_then(|zset| {
        let rank = zset.rank(&argv[2])?;
        Some((if reversed { zset.len() - 1 - rank } else { rank } as i64, zset.score(&argv[2])?))
    });
    Ok(match (found, with_score) {
        (None, false) => Reply::Nil,
        (None, true) => Reply::NilArray,
        (Some((rank, _)), false) => Reply::Int(rank),
        (Some((rank, score)), true) => Reply::Array(vec![Reply::Int(rank), score_reply(score)]),
    })
}

fn delete(db: &mut Db<'_>, key: &Bytes) -> CommandResult {
    let deleted = db.delete(key);
    if deleted {
        db.rewrite(Argv::new([Bytes::from("DEL"), key.clone()]));
    }
    Ok(Reply::Int(deleted.into()))
}

/// Deletes the string at `key` if it equals `value` or, when `equal` is false, if it differs.
fn delete_if(db: &mut Db<'_>, key: &Bytes, value: &Bytes, equal: bool) -> CommandResult {
    let should_delete = db.get::<Text>(key)?.is_some_and(|text| (text.bytes == *value) == equal);
    if should_delete { delete(db, key) } else { Ok(Reply::Int(0)) }
}

fn delex(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let key = &argv[1];
    let (test, value) = match &argv[2..] {
        [] => return delete(db, key),
        [test, value] => (lower(test), value),
        _ => return Err(CommandError::WrongArity("delex".into())),
    };
    let not_string =
        |_| CommandError::text("ERR Key should be of string type if conditions are specified");
    match test.as_str() {
        _ if db.get::<Text>(key).map_err(not_string)?.is_none() => Ok(Reply::Int(0)),
        "ifeq" | "ifne" => delete_if(db, key, value, test == "ifeq"),
        "ifdeq" | "ifdne" => Err(CommandError::text("ERR DELEX with a digest is not simulated")),
        _ => Err(CommandError::text("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE")),
    }
}

/// `MSETEX`. `bad_count` and `too_few` are error texts, which Redis and Valkey word differently.
fn msetex(db: &mut Db<'_>, argv: &Argv, bad_count: &str, too_few: &str) -> CommandResult {
    let count =
        int(&argv[1]).ok().and_then(|count| i32::try_from(count).ok()).filter(|count| 0 < *count);
    let end = (count.ok_or_else(|| CommandError::text(bad_count))? as usize)
        .saturating_mul(2)
        .saturating_add(2);
    let pairs = argv.get(2..end).ok_or_else(|| CommandError::text(too_few))?;
    let options = options(db, argv, end, "msetex")?;
    let existing_count = pairs.iter().step_by(2).filter(|key| db.has(key)).count();
    if options.only_if_missing && existing_count != 0
        || options.only_if_exists && existing_count != pairs.len() / 2
    {
        return Ok(Reply::Int(0));
    }
    for pair in pairs.as_chunks::<2>().0 {
        let (key, value) = (&pair[0], Text::from(pair[1].clone()));
        if options.keep_ttl {
            db.set_keeping_deadline(key, value)
        } else {
            db.set(key, value)
        }
        db.notify("set", key);
        if options.expires.is_some() {
            db.keys.set_deadline(key, options.expires);
            db.notify("expire", key);
        }
    }
    if let Some(at) = options.expires {
        db.rewrite(Argv::new(
            argv[..end].iter().cloned().chain(["PXAT".into(), at.to_string().into()]),
        ));
    }
    Ok(Reply::Int(1))
}
