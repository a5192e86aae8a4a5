//! The set commands, including intersection, union and difference.
//!
//! In Redis: t_set.c. `SPOP` is propagated as the equivalent `SREM`.

use crate::arguments::{command, int, is_keyword, lower, number_word, text};
use crate::commands::sampling::{SampleArgs, pick_one};
use crate::row::{
    CommandFlags, CommandRow, DERIVE, Executor, GROW_FAST, READ, READ_FAST, TWO_KEYS, WRITE_FAST,
    data, key, keys_from,
};
use crate::{CommandError, CommandResult, Db, KeyPositions, Set};
use bytes::Bytes;
use slotlab_common::primitives::glob::matches;
use slotlab_common::primitives::{Argv, Reply};

const COUNTED: KeyPositions = KeyPositions::Counted { count: 1, store: 0 };

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("sadd", -3, GROW_FAST, key(1), sadd),
            data("srem", -3, WRITE_FAST, key(1), srem),
            data("smembers", 2, READ, key(1), smembers),
            data("scard", 2, READ_FAST, key(1), scard),
            data("sismember", 3, READ_FAST, key(1), sismember),
            data("smismember", -3, READ_FAST, key(1), smismember),
            data("smove", 4, WRITE_FAST, TWO_KEYS, smove),
            data("spop", -2, WRITE_FAST, key(1), spop),
            data("srandmember", -2, READ, key(1), srandmember),
            data("sinter", -2, READ, keys_from(1), |db, argv| {
                combined(db, argv, SetOperation::Intersection)
            }),
            data("sunion", -2, READ, keys_from(1), |db, argv| {
                combined(db, argv, SetOperation::Union)
            }),
            data("sdiff", -2, READ, keys_from(1), |db, argv| {
                combined(db, argv, SetOperation::Difference)
            }),
            data("sinterstore", -3, DERIVE, keys_from(1), |db, argv| {
                store(db, argv, SetOperation::Intersection)
            }),
            data("sunionstore", -3, DERIVE, keys_from(1), |db, argv| {
                store(db, argv, SetOperation::Union)
            }),
            data("sdiffstore", -3, DERIVE, keys_from(1), |db, argv| {
                store(db, argv, SetOperation::Difference)
            }),
            data("sintercard", -3, READ.or(CommandFlags::MOVABLE), COUNTED, sintercard),
            data("sscan", -3, READ, key(1), sscan),
        ]
    }
}

fn sadd(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let set = db.get_or_create::<Set>(&argv[1])?;
    let added = argv[2..].iter().filter(|member| set.insert((*member).clone())).count();
    if 0 < added {
        db.changed_by(&argv[1], added);
        db.notify("sadd", &argv[1]);
    }
    Ok(Reply::Int(added as i64))
}

fn srem(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let key = &argv[1];
    let Some(set) = db.get_mut::<Set>(key)? else { return Ok(Reply::Int(0)) };
    let removed = argv[2..].iter().filter(|member| set.remove(member)).count();
    if 0 < removed {
        db.removed(key, removed, "srem");
    }
    Ok(Reply::Int(removed as i64))
}

/// The members of the set at `key`; empty if the key is missing.
pub(super) fn members(db: &mut Db<'_>, key: &Bytes) -> Result<Vec<Bytes>, CommandError> {
    Ok(db.get::<Set>(key)?.map(|set| set.iter().cloned().collect()).unwrap_or_default())
}

fn smembers(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    Ok(Reply::Set(members(db, &argv[1])?.into_iter().map(Reply::Bulk).collect()))
}

fn scard(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    Ok(Reply::Int(db.get::<Set>(&argv[1])?.map_or(0, |set| set.len() as i64)))
}

fn sismember(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let is_member = db.get::<Set>(&argv[1])?.is_some_and(|set| set.contains(&argv[2]));
    Ok(Reply::Int(i64::from(is_member)))
}

fn smismember(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let set = db.get::<Set>(&argv[1])?.cloned().unwrap_or_default();
    let membership = |member: &Bytes| Reply::Int(i64::from(set.contains(member)));
    Ok(Reply::Array(argv[2..].iter().map(membership).collect()))
}

fn smove(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (from, to, member) = (&argv[1], &argv[2], &argv[3]);
    let is_member = match db.get::<Set>(from)? {
        None => return Ok(Reply::Int(0)),
        Some(set) => set.contains(member),
    };
    db.get::<Set>(to)?;
    if from == to || !is_member {
        return Ok(Reply::Int(i64::from(is_member)));
    }
    if let Some(set) = db.get_mut::<Set>(from)? {
        set.remove(member);
    }
    db.notify("srem", from);
    db.drop_if_empty(from);
    let is_new = db.get_or_create::<Set>(to)?.insert(member.clone());
    db.changed(from);
    if is_new {
        db.changed(to);
        db.notify("sadd", to);
    }
    Ok(Reply::Int(1))
}

/// Parses a non-negative count. In Redis: `getPositiveLongFromObjectOrReply`.
pub(super) fn parse_count(word: &[u8]) -> Result<usize, CommandError> {
    let count = int(word).ok().and_then(|count| usize::try_from(count).ok());
    count.ok_or_else(|| CommandError::text("ERR value is out of range, must be positive"))
}

fn spop(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    if 3 < argv.len() {
        return Err(CommandError::Syntax);
    }
    let key = &argv[1];
    let count = argv.get(2).map(|word| parse_count(word)).transpose()?;
    let mut all = members(db, key)?;
    if !all.is_empty() && count.is_some_and(|count| all.len() <= count) {
        // Redis pops a whole set through `SUNION`, which counts another lookup.
        db.look_up(key);
    }
    let mut taken = Vec::new();
    while taken.len() < count.unwrap_or(1) && !all.is_empty() {
        let at = db.rng.below(all.len() as u64) as usize;
        taken.push(all.remove(at));
    }
    if let Some(set) = db.get_mut::<Set>(key)? {
        for member in &taken {
            set.remove(member);
        }
    }
    if !taken.is_empty() {
        db.changed_by(key, taken.len());
        db.notify("spop", key);
        if all.is_empty() && count.is_some() {
            db.rewrite(command([b"DEL", key]));
        } else {
            taken.iter().for_each(|member| db.also_propagate(command([b"SREM", key, member])));
        }
        db.drop_if_empty(key);
    }
    let mut replies = taken.into_iter().map(Reply::Bulk);
    Ok(match count {
        Some(_) => Reply::Set(replies.collect()),
        None => replies.next().unwrap_or(Reply::Nil),
    })
}

fn srandmember(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let sample = SampleArgs::read(&argv[2..], None)?;
    let all = members(db, &argv[1])?;
    let Some(sample) = sample else {
        return Ok(pick_one(&all, db.rng).map_or(Reply::Nil, Reply::Bulk));
    };
    let picked = sample.pick(all.len(), db.rng)?.into_iter();
    Ok(Reply::Array(picked.map(|index| Reply::Bulk(all[index].clone())).collect()))
}

/// How sets are combined.
#[derive(Clone, Copy)]
enum SetOperation {
    Intersection,
    Union,
    /// The members of the first set that are in no other.
    Difference,
}

impl SetOperation {
    const fn stored_event(self) -> &'static str {
        match self {
            SetOperation::Intersection => "sinterstore",
            SetOperation::Union => "sunionstore",
            SetOperation::Difference => "sdiffstore",
        }
    }
}

fn combine(db: &mut Db<'_>, keys: &[Bytes], operation: SetOperation) -> Result<Set, CommandError> {
    let mut sets = Vec::with_capacity(keys.len());
    for key in keys {
        sets.push(db.get::<Set>(key)?.cloned().unwrap_or_default());
    }
    let Some((first, others)) = sets.split_first() else { return Ok(Set::default()) };
    let mut result = Set::default();
    let belongs = |member: &&Bytes| match operation {
        SetOperation::Intersection => others.iter().all(|set| set.contains(member)),
        SetOperation::Union => true,
        SetOperation::Difference => !others.iter().any(|set| set.contains(member)),
    };
    first.iter().filter(belongs).for_each(|member| {
        result.insert(member.clone());
    });
    if let SetOperation::Union = operation {
        for member in others.iter().flat_map(Set::iter) {
            result.insert(member.clone());
        }
    }
    Ok(result)
}

fn combined(db: &mut Db<'_>, argv: &Argv, operation: SetOperation) -> CommandResult {
    let set = combine(db, &argv[1..], operation)?;
    Ok(Reply::Set(set.iter().cloned().map(Reply::Bulk).collect()))
}

fn store(db: &mut Db<'_>, argv: &Argv, operation: SetOperation) -> CommandResult {
    let set = combine(db, &argv[2..], operation)?;
    let len = set.len() as i64;
    match len {
        0 => db.clear(&argv[1]),
        _ => {
            db.set(&argv[1], set);
            db.notify(operation.stored_event(), &argv[1]);
        }
    }
    Ok(Reply::Int(len))
}

fn sintercard(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let count = int(&argv[1]).ok().filter(|count| 0 < *count);
    let Some(count) = count else {
        return Err(CommandError::text("ERR numkeys should be greater than 0"));
    };
    let count = count as usize;
    if argv.len() - 2 < count {
        return Err(CommandError::text("ERR Number of keys can't be greater than number of args"));
    }
    let limit = match &argv[2 + count..] {
        [] => 0,
        [word, limit] if is_keyword(word, "limit") => {
            parse_count(limit).map_err(|_| CommandError::text("ERR LIMIT can't be negative"))?
        }
        _ => return Err(CommandError::Syntax),
    };
    let len = combine(db, &argv[2..2 + count], SetOperation::Intersection)?.len();
    Ok(Reply::Int(if limit == 0 { len } else { len.min(limit) } as i64))
}

fn sscan(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let found = members(db, &argv[1])?;
    scan_reply(argv, found.into_iter().map(|member| vec![member]).collect())
}

/// Builds the reply to `SSCAN`, `HSCAN` or `ZSCAN`. All matches come in one call, as Redis does for compact encodings.
pub(super) fn scan_reply(argv: &Argv, rows: Vec<Vec<Bytes>>) -> CommandResult {
    let cursor: Result<u64, _> = text(&argv[2]).parse();
    cursor.map_err(|_| CommandError::text("ERR invalid cursor"))?;
    let mut pattern = None;
    for pair in argv[3..].chunks(2) {
        let [option, value] = pair else { return Err(CommandError::Syntax) };
        match lower(option).as_str() {
            "match" => pattern = Some(value.clone()),
            "count" if int(value)? < 1 => return Err(CommandError::Syntax),
            "count" => {}
            _ => return Err(CommandError::Syntax),
        }
    }
    let is_match = |row: &Vec<Bytes>| pattern.as_ref().is_none_or(|p| matches(p, &row[0]));
    let hits = rows.into_iter().filter(is_match).flatten().map(Reply::Bulk).collect();
    Ok(Reply::Array(vec![Reply::Bulk(number_word(0)), Reply::Array(hits)]))
}
