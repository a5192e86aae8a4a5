//! The commands that work on keys of any type: deleting, renaming, copying, listing and expiry.
//!
//! Expiry is propagated as an absolute time (`PEXPIREAT`), never as a relative one. `KEYS` and `SCAN` see only this
//! node's keys. `SCAN` goes slot by slot, and its cursor is a slot number. In Redis: db.c, expire.c, object.c, sort.c.

use crate::arguments::{command, int, is_keyword, lower, number_word, text};
use crate::row::{
    CommandFlags, CommandRow, Executor, GROW, READ, READ_FAST, TWO_KEYS, WRITE, WRITE_FAST, data,
    group, help, key, keys_from,
};
use crate::{CommandError, CommandResult, Db, KeyPositions};
use bytes::Bytes;
use slotlab_common::primitives::glob::matches;
use slotlab_common::primitives::{Argv, Reply, Slot};

/// How many keys `RANDOMKEY` draws on a replica where all keys have an expiry, before it returns one even if it has
/// expired.
const RANDOMKEY_TRIES: u32 = 100;

const OTHER_DATABASES: &str = "ERR other databases are not simulated";

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("del", -2, WRITE, keys_from(1), del),
            data("unlink", -2, WRITE_FAST, keys_from(1), del),
            data("exists", -2, READ_FAST, keys_from(1), exists),
            data("touch", -2, READ_FAST, keys_from(1), exists),
            data("type", 2, READ_FAST, key(1), type_of),
            data("rename", 3, WRITE, TWO_KEYS, |db, argv| rename(db, argv, false)),
            data("renamenx", 3, WRITE_FAST, TWO_KEYS, |db, argv| rename(db, argv, true)),
            data("copy", -3, GROW.or(CommandFlags::COUNTS_LOOKUPS), TWO_KEYS, copy),
            data("move", 3, WRITE_FAST, key(1), move_),
            data("keys", 2, READ, KeyPositions::None, keys),
            data("scan", -2, READ, KeyPositions::None, scan),
            data("dbsize", 1, READ_FAST, KeyPositions::None, |db, _| {
                Ok(Reply::Int(db.keys.len() as i64))
            }),
            data("randomkey", 1, READ, KeyPositions::None, randomkey),
            data("expire", -3, WRITE_FAST, key(1), |db, argv| {
                expire(db, argv, TimeUnit::Seconds, true)
            }),
            data("pexpire", -3, WRITE_FAST, key(1), |db, argv| {
                expire(db, argv, TimeUnit::Millis, true)
            }),
            data("expireat", -3, WRITE_FAST, key(1), |db, argv| {
                expire(db, argv, TimeUnit::Seconds, false)
            }),
            data("pexpireat", -3, WRITE_FAST, key(1), |db, argv| {
                expire(db, argv, TimeUnit::Millis, false)
            }),
            data("ttl", 2, READ_FAST, key(1), |db, argv| ttl(db, argv, TimeUnit::Seconds, true)),
            data("pttl", 2, READ_FAST, key(1), |db, argv| ttl(db, argv, TimeUnit::Millis, true)),
            data("expiretime", 2, READ_FAST, key(1), |db, argv| {
                ttl(db, argv, TimeUnit::Seconds, false)
            }),
            data("pexpiretime", 2, READ_FAST, key(1), |db, argv| {
                ttl(db, argv, TimeUnit::Millis, false)
            }),
            data("persist", 2, WRITE_FAST, key(1), persist),
            data("flushall", -1, WRITE, KeyPositions::None, flush),
            data("flushdb", -1, WRITE, KeyPositions::None, flush),
            group(
                "object",
                -2,
                const {
                    &[
                        data("object|encoding", 3, READ, key(2), object_encoding),
                        data("object|refcount", 3, READ, key(2), |db, argv| object(db, argv, 1)),
                        data("object|idletime", 3, READ, key(2), |db, argv| object(db, argv, 0)),
                        data("object|freq", 3, READ, key(2), object_freq),
                        help("object|help"),
                    ]
                },
            ),
        ]
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum TimeUnit {
    Seconds,
    Millis,
}

pub(super) fn del(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    Ok(Reply::Int(argv[1..].iter().filter(|key| db.delete(key)).count() as i64))
}

fn exists(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    Ok(Reply::Int(argv[1..].iter().filter(|key| db.look_up(key)).count() as i64))
}

fn type_of(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let name = db.value(&argv[1]).map_or("none", |value| value.type_name());
    Ok(Reply::Simple(name.into()))
}

fn rename(db: &mut Db<'_>, argv: &Argv, only_if_free: bool) -> CommandResult {
    let (from, to) = (&argv[1], &argv[2]);
    db.refuse_if_missing(from)?;
    let success = if only_if_free { Reply::Int(1) } else { Reply::OK };
    if from == to {
        return Ok(if only_if_free { Reply::Int(0) } else { success });
    }
    if db.has(to) {
        if only_if_free {
            return Ok(Reply::Int(0));
        }
        db.keys.remove(to);
    }
    let Some(entry) = db.keys.remove(from) else { return Err(CommandError::NoSuchKey) };
    db.put(to, entry.value, entry.expires);
    db.changed(from);
    db.changed_by(to, 0);
    db.notify("rename_from", from);
    db.notify("rename_to", to);
    Ok(success)
}

fn copy(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let mut replace = false;
    let mut words = argv[3..].iter();
    while let Some(word) = words.next() {
        if is_keyword(word, "replace") {
            replace = true;
        } else if is_keyword(word, "db") {
            let number = int(words.next().ok_or(CommandError::Syntax)?)?;
            if db.in_cluster && number != 0 {
                return Err(CommandError::text(
                    "ERR Copying to another database is not allowed in cluster mode",
                ));
            }
            if number != 0 {
                return Err(CommandError::text(OTHER_DATABASES));
            }
        } else {
            return Err(CommandError::Syntax);
        }
    }
    let (from, to) = (&argv[1], &argv[2]);
    if from == to {
        return Err(CommandError::text("ERR source and destination objects are the same"));
    }
    if !db.look_up(from) || db.has(to) && !replace {
        return Ok(Reply::Int(0));
    }
    let Some(entry) = db.keys.get(from).cloned() else { return Ok(Reply::Int(0)) };
    db.keys.remove(to);
    db.put(to, entry.value, entry.expires);
    db.changed(to);
    db.notify("copy_to", to);
    Ok(Reply::Int(1))
}

fn move_(db: &mut Db<'_>, _: &Argv) -> CommandResult {
    if db.in_cluster {
        Err(CommandError::text("ERR MOVE is not allowed in cluster mode"))
    } else {
        Err(CommandError::text(OTHER_DATABASES))
    }
}

/// Every key, oldest first, expired or not.
fn all(db: &Db<'_>) -> Vec<Bytes> {
    db.keys.by_age().into_iter().map(|(key, _)| key.clone()).collect()
}

fn keys(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    // Expired keys are skipped but not deleted. In Redis: `keysCommand` calls `keyIsExpired`.
    let all = db.keys.by_age().into_iter().map(|(key, _)| key);
    let hits = all.filter(|key| matches(&argv[1], key) && db.is_alive(key));
    Ok(Reply::Array(hits.cloned().map(Reply::Bulk).collect()))
}

fn scan(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let invalid = || CommandError::text("ERR invalid cursor");
    let cursor: u64 = text(&argv[1]).parse().map_err(|_| invalid())?;
    let (mut count, mut pattern, mut kind) = (10, None, None);
    let mut words = argv[2..].iter();
    while let Some(word) = words.next() {
        let value = words.next().ok_or(CommandError::Syntax)?;
        match lower(word).as_str() {
            "count" => count = int(value)?,
            "match" => pattern = Some(value),
            "type" => kind = Some(lower(value)),
            _ => return Err(CommandError::Syntax),
        }
    }
    if count < 1 {
        return Err(CommandError::Syntax);
    }
    let (next, found) = scan_slots(db, cursor, count as usize);
    let is_match = |key: &Bytes, db: &mut Db<'_>| {
        pattern.is_none_or(|pattern| matches(pattern, key))
            && match &kind {
                Some(kind) => db.value(key).is_some_and(|value| kind == value.type_name()),
                None => db.has(key),
            }
    };
    let hits: Vec<Reply> =
        found.into_iter().filter(|key| is_match(key, db)).map(Reply::Bulk).collect();
    Ok(Reply::Array(vec![Reply::Bulk(number_word(next)), Reply::Array(hits)]))
}

/// Collects the keys of whole slots from `cursor` on until there are `count`. Also returns the next cursor, which is 0
/// at the end.
fn scan_slots(db: &Db<'_>, cursor: u64, count: usize) -> (u64, Vec<Bytes>) {
    let mut found = Vec::new();
    let mut at = u16::try_from(cursor).ok().and_then(Slot::new);
    while let Some(slot) = at.and_then(|from| db.keys.next_slot(from)) {
        if count <= found.len() {
            return (u64::from(slot.number()), found);
        }
        found.extend(db.keys.slot_keys(slot).cloned());
        at = Slot::new(slot.number() + 1);
    }
    (0, found)
}

fn randomkey(db: &mut Db<'_>, _: &Argv) -> CommandResult {
    let mut all = all(db);
    let all_volatile = all.len() == db.keys.expiring();
    let mut tries =
        if all_volatile && db.hides_expired_keys() { RANDOMKEY_TRIES } else { u32::MAX };
    while !all.is_empty() {
        let at = db.rng.below(all.len() as u64) as usize;
        tries -= 1;
        if db.has(&all[at]) || tries == 0 {
            return Ok(Reply::Bulk(all[at].clone()));
        }
        if !db.hides_expired_keys() {
            all.swap_remove(at);
        }
    }
    Ok(Reply::Nil)
}

fn expire(db: &mut Db<'_>, argv: &Argv, unit: TimeUnit, relative: bool) -> CommandResult {
    let invalid = || CommandError::InvalidExpire(lower(&argv[0]));
    let time = int(&argv[2])?;
    let scale = if unit == TimeUnit::Seconds { 1000 } else { 1 };
    let base = if relative { db.now_ms() as i64 } else { 0 };
    let at = time.checked_mul(scale).and_then(|ms| ms.checked_add(base)).ok_or_else(invalid)?;
    let condition = Condition::parse(&argv[3..])?;
    let key = &argv[1];
    if !db.has(key) {
        return Ok(Reply::Int(0));
    }
    if !condition.allows(db.deadline(key), at) {
        return Ok(Reply::Int(0));
    }
    if db.is_already_expired(at.max(0) as u64) {
        db.delete(key);
        db.rewrite(command([b"DEL", key]));
        return Ok(Reply::Int(1));
    }
    db.keys.set_deadline(key, Some(at.max(0) as u64));
    db.changed_quietly(key, 1);
    db.notify("expire", key);
    db.rewrite(command([b"PEXPIREAT", key, &number_word(at)]));
    Ok(Reply::Int(1))
}

/// NX, XX, GT and LT of EXPIRE.
#[derive(Clone, Copy, Default)]
struct Condition {
    only_without_ttl: bool,
    only_with_ttl: bool,
    only_later: bool,
    only_sooner: bool,
}

impl Condition {
    fn parse(words: &[Bytes]) -> Result<Condition, CommandError> {
        let mut condition = Condition::default();
        for word in words {
            match lower(word).as_str() {
                "nx" => condition.only_without_ttl = true,
                "xx" => condition.only_with_ttl = true,
                "gt" => condition.only_later = true,
                "lt" => condition.only_sooner = true,
                _ => {
                    return Err(CommandError::text(format!(
                        "ERR Unsupported option {}",
                        text(word)
                    )));
                }
            }
        }
        let Condition { only_without_ttl: nx, only_with_ttl: xx, only_later: gt, only_sooner: lt } =
            condition;
        if nx && (xx || gt || lt) {
            return Err(CommandError::text(
                "ERR NX and XX, GT or LT options at the same time are not compatible",
            ));
        }
        if gt && lt {
            return Err(CommandError::text(
                "ERR GT and LT options at the same time are not compatible",
            ));
        }
        Ok(condition)
    }
    /// Whether the expiry may change from `current` to `at`. A key without an expiry counts as expiring infinitely
    /// late.
    fn allows(self, current: Option<u64>, at: i64) -> bool {
        let current = current.map(|at| at as i64);
        !(self.only_without_ttl && current.is_some()
            || self.only_with_ttl && current.is_none()
            || self.only_later && current.is_none_or(|current| at <= current)
            || self.only_sooner && current.is_some_and(|current| current <= at))
    }
}

fn ttl(db: &mut Db<'_>, argv: &Argv, unit: TimeUnit, relative: bool) -> CommandResult {
    let key = &argv[1];
    if !db.look_up(key) {
        return Ok(Reply::Int(-2));
    }
    let Some(at) = db.deadline(key) else { return Ok(Reply::Int(-1)) };
    let ms = if relative { at.saturating_sub(db.now_ms()) } else { at };
    let amount = match unit {
        TimeUnit::Millis => ms,
        TimeUnit::Seconds => (ms + 500) / 1000,
    };
    Ok(Reply::Int(amount as i64))
}

fn persist(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    if db.deadline(&argv[1]).is_none() {
        return Ok(Reply::Int(0));
    }
    db.keys.set_deadline(&argv[1], None);
    db.changed_quietly(&argv[1], 1);
    db.notify("persist", &argv[1]);
    Ok(Reply::Int(1))
}

fn flush(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    match &argv[1..] {
        [] => {}
        [how] if is_keyword(how, "async") || is_keyword(how, "sync") => {}
        _ => return Err(CommandError::Syntax),
    }
    // Expired keys count as changed too.
    for key in all(db) {
        db.changed(&key);
    }
    db.keys.clear();
    db.flushed();
    db.force_propagation();
    Ok(Reply::OK)
}

fn object_encoding(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let rules = db.rules;
    let is_present = db.look_up_quietly(&argv[2]);
    let entry = db.keys.get(&argv[2]).filter(|_| is_present);
    Ok(entry.map_or(Reply::Nil, |entry| Reply::bulk(entry.value.encoding_in(rules))))
}

/// Replies with the constant `number` if the key exists, for `OBJECT REFCOUNT` and `IDLETIME`.
fn object(db: &mut Db<'_>, argv: &Argv, number: i64) -> CommandResult {
    Ok(if db.look_up_quietly(&argv[2]) { Reply::Int(number) } else { Reply::Nil })
}

fn object_freq(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    if !db.look_up_quietly(&argv[2]) {
        return Ok(Reply::Nil);
    }
    Err(CommandError::text(
        "ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note \
         that when switching between policies at runtime LRU and LFU data will take some time to \
         adjust.",
    ))
}
