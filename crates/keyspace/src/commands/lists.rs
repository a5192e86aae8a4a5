//! The list commands, including the blocking pops and moves.
//!
//! In Redis: t_list.c. A blocking command is propagated as its non-blocking equivalent.

use super::sets::parse_count;
use crate::arguments::{clamp_range, command, deadline, int, is_keyword, lower};
use crate::row::{
    ALL_BUT_LAST, CommandFlags, CommandRow, Executor, GROW, GROW_FAST, READ, READ_FAST, TWO_KEYS,
    WRITE, WRITE_FAST, data, key,
};
use crate::wait::KeyWait;
use crate::{CommandError, CommandResult, Db, List};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

const BLOCKS: CommandFlags =
    WRITE.or(CommandFlags::NOSCRIPT).or(CommandFlags::BLOCKING).or(CommandFlags::SERVED_UNCOUNTED);
const MOVES: CommandFlags =
    GROW.or(CommandFlags::NOSCRIPT).or(CommandFlags::BLOCKING).or(CommandFlags::SERVED_UNCOUNTED);

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("lpush", -3, GROW_FAST, key(1), |db, argv| push(db, argv, ListEnd::Left, true)),
            data("rpush", -3, GROW_FAST, key(1), |db, argv| push(db, argv, ListEnd::Right, true)),
            data("lpushx", -3, GROW_FAST, key(1), |db, argv| push(db, argv, ListEnd::Left, false)),
            data("rpushx", -3, GROW_FAST, key(1), |db, argv| push(db, argv, ListEnd::Right, false)),
            data("lpop", -2, WRITE_FAST, key(1), |db, argv| pop(db, argv, ListEnd::Left)),
            data("rpop", -2, WRITE_FAST, key(1), |db, argv| pop(db, argv, ListEnd::Right)),
            data("llen", 2, READ_FAST, key(1), llen),
            data("lrange", 4, READ, key(1), lrange),
            data("lindex", 3, READ, key(1), lindex),
            data("lset", 4, GROW, key(1), lset),
            data("linsert", 5, GROW, key(1), linsert),
            data("lrem", 4, WRITE, key(1), lrem),
            data("ltrim", 4, WRITE, key(1), ltrim),
            data("lpos", -3, READ, key(1), lpos),
            data("rpoplpush", 3, GROW, TWO_KEYS, |db, argv| {
                transfer(db, argv, ListEnd::Right, ListEnd::Left)
            }),
            data("lmove", 5, GROW, TWO_KEYS, |db, argv| {
                let (from, to) = (ListEnd::parse(&argv[3])?, ListEnd::parse(&argv[4])?);
                transfer(db, argv, from, to)
            }),
            data("blpop", -3, BLOCKS, ALL_BUT_LAST, |db, argv| {
                blocking_pop(db, argv, ListEnd::Left)
            }),
            data("brpop", -3, BLOCKS, ALL_BUT_LAST, |db, argv| {
                blocking_pop(db, argv, ListEnd::Right)
            }),
            data("blmove", 6, MOVES, TWO_KEYS, |db, argv| {
                blocking_move(db, argv, ListEnd::parse(&argv[3])?, ListEnd::parse(&argv[4])?)
            }),
            data("brpoplpush", 4, MOVES, TWO_KEYS, |db, argv| {
                blocking_move(db, argv, ListEnd::Right, ListEnd::Left)
            }),
        ]
    }
}

/// An end of a list.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ListEnd {
    Left,
    Right,
}

impl ListEnd {
    pub(super) fn parse(word: &[u8]) -> Result<ListEnd, CommandError> {
        if is_keyword(word, "left") {
            Ok(ListEnd::Left)
        } else if is_keyword(word, "right") {
            Ok(ListEnd::Right)
        } else {
            Err(CommandError::Syntax)
        }
    }
    fn push(self, list: &mut List, element: Bytes) {
        match self {
            ListEnd::Left => list.push_front(element),
            ListEnd::Right => list.push_back(element),
        }
    }
    pub(super) fn pop(self, list: &mut List) -> Option<Bytes> {
        match self {
            ListEnd::Left => list.pop_front(),
            ListEnd::Right => list.pop_back(),
        }
    }
    pub(super) fn pop_name(self) -> &'static [u8] {
        if self == ListEnd::Left { b"LPOP" } else { b"RPOP" }
    }
    pub(super) fn pop_event(self) -> &'static str {
        if self == ListEnd::Left { "lpop" } else { "rpop" }
    }
    fn push_event(self) -> &'static str {
        if self == ListEnd::Left { "lpush" } else { "rpush" }
    }
}

fn push(db: &mut Db<'_>, argv: &Argv, end: ListEnd, may_create: bool) -> CommandResult {
    let key = &argv[1];
    if !may_create && db.get::<List>(key)?.is_none() {
        return Ok(Reply::Int(0));
    }
    let list = db.get_or_create::<List>(key)?;
    for element in &argv[2..] {
        end.push(list, element.clone());
    }
    let len = list.len() as i64;
    db.changed_by(key, argv.len() - 2);
    db.notify(end.push_event(), key);
    Ok(Reply::Int(len))
}

fn pop(db: &mut Db<'_>, argv: &Argv, end: ListEnd) -> CommandResult {
    let key = &argv[1];
    let count = match &argv[2..] {
        [] => None,
        [count] => Some(parse_count(count)?),
        _ => return Err(CommandError::WrongArity(lower(&argv[0]))),
    };
    let Some(list) = db.get_mut::<List>(key)? else {
        return Ok(if count.is_some() { Reply::NilArray } else { Reply::Nil });
    };
    let popped: Vec<Reply> =
        (0..count.unwrap_or(1)).map_while(|_| end.pop(list)).map(Reply::Bulk).collect();
    if !popped.is_empty() {
        db.removed(key, popped.len(), end.pop_event());
    }
    Ok(match count {
        Some(_) => Reply::Array(popped),
        None => popped.into_iter().next().unwrap_or(Reply::Nil),
    })
}

fn llen(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    Ok(Reply::Int(db.get::<List>(&argv[1])?.map_or(0, |list| list.len() as i64)))
}

fn lrange(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (start, end) = (int(&argv[2])?, int(&argv[3])?);
    let Some(list) = db.get::<List>(&argv[1])? else { return Ok(Reply::Array(Vec::new())) };
    let range = clamp_range(start, end, list.len()).unwrap_or(0..0);
    Ok(Reply::Array(list.range(range).cloned().map(Reply::Bulk).collect()))
}

/// Converts an index, where negative ones count from the end, to a position. `None` if it is out of range.
fn resolve_index(index: i64, len: usize) -> Option<usize> {
    let index = if index < 0 { len as i64 + index } else { index };
    usize::try_from(index).ok().filter(|&at| at < len)
}

fn lindex(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let Some(list) = db.get::<List>(&argv[1])? else { return Ok(Reply::Nil) };
    let at = resolve_index(int(&argv[2])?, list.len());
    Ok(at.and_then(|at| list.get(at)).cloned().map_or(Reply::Nil, Reply::Bulk))
}

fn lset(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let key = &argv[1];
    let Some(list) = db.get_mut::<List>(key)? else { return Err(CommandError::NoSuchKey) };
    let at = resolve_index(int(&argv[2])?, list.len()).ok_or(CommandError::IndexOutOfRange)?;
    list[at] = argv[3].clone();
    db.changed(key);
    db.notify("lset", key);
    Ok(Reply::OK)
}

fn linsert(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let after = if is_keyword(&argv[2], "before") {
        0
    } else if is_keyword(&argv[2], "after") {
        1
    } else {
        return Err(CommandError::Syntax);
    };
    let key = &argv[1];
    let Some(list) = db.get_mut::<List>(key)? else { return Ok(Reply::Int(0)) };
    let Some(pivot) = list.iter().position(|element| *element == argv[3]) else {
        return Ok(Reply::Int(-1));
    };
    list.insert(pivot + after, argv[4].clone());
    let len = list.len() as i64;
    db.changed(key);
    db.notify("linsert", key);
    Ok(Reply::Int(len))
}

fn lrem(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let count = int(&argv[2])?;
    let key = &argv[1];
    let Some(list) = db.get_mut::<List>(key)? else { return Ok(Reply::Int(0)) };
    let before = list.len();
    let mut to_remove = if count == 0 { usize::MAX } else { count.unsigned_abs() as usize };
    let mut keep = |element: &Bytes| {
        let is_removed = *element == argv[3] && 0 < to_remove;
        to_remove -= usize::from(is_removed);
        !is_removed
    };
    if count < 0 {
        let kept: List = list.drain(..).rev().filter(|element| keep(element)).collect();
        *list = kept.into_iter().rev().collect();
    } else {
        list.retain(keep);
    }
    let removed = before - list.len();
    if 0 < removed {
        db.removed(key, removed, "lrem");
    }
    Ok(Reply::Int(removed as i64))
}

fn ltrim(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (start, end) = (int(&argv[2])?, int(&argv[3])?);
    let key = &argv[1];
    let Some(list) = db.get_mut::<List>(key)? else { return Ok(Reply::OK) };
    let range = clamp_range(start, end, list.len()).unwrap_or(0..0);
    let removed = list.len() - range.len();
    list.truncate(range.end);
    list.drain(..range.start);
    // Clients that watch the key are notified even if nothing was removed, but nothing is propagated then.
    db.removed(key, removed, "ltrim");
    Ok(Reply::OK)
}

fn lpos(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (mut rank, mut count, mut max_len) = (1, None, 0);
    for pair in argv[3..].chunks(2) {
        let [option, value] = pair else { return Err(CommandError::Syntax) };
        match lower(option).as_str() {
            "rank" => rank = int(value)?,
            "count" => count = Some(int(value).unwrap_or(-1)),
            "maxlen" => max_len = int(value).unwrap_or(-1),
            _ => return Err(CommandError::Syntax),
        }
    }
    if rank == 0 {
        return Err(CommandError::text(
            "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or \
             use negative to start from the end of the list",
        ));
    }
    if count.is_some_and(|count| count < 0) {
        return Err(CommandError::text("ERR COUNT can't be negative"));
    }
    if max_len < 0 {
        return Err(CommandError::text("ERR MAXLEN can't be negative"));
    }
    let list = db.get::<List>(&argv[1])?.cloned().unwrap_or_default();
    let max_len = if max_len == 0 { list.len() } else { max_len as usize };
    let indices: Box<dyn Iterator<Item = usize>> = if rank < 0 {
        Box::new((0..list.len()).rev().take(max_len))
    } else {
        Box::new((0..list.len()).take(max_len))
    };
    let limit = count.map_or(1, |count| if count == 0 { usize::MAX } else { count as usize });
    let hits = indices.filter(|&at| list[at] == argv[2]).skip(rank.unsigned_abs() as usize - 1);
    let mut hits = hits.take(limit).map(|at| Reply::Int(at as i64));
    Ok(match count {
        Some(_) => Reply::Array(hits.collect()),
        None => hits.next().unwrap_or(Reply::Nil),
    })
}

fn transfer(db: &mut Db<'_>, argv: &Argv, from: ListEnd, to: ListEnd) -> CommandResult {
    let (source, target) = (&argv[1], &argv[2]);
    if db.get::<List>(source)?.is_none() {
        return Ok(Reply::Nil);
    }
    db.get::<List>(target)?;
    let Some(element) = db.get_mut::<List>(source)?.and_then(|list| from.pop(list)) else {
        return Ok(Reply::Nil);
    };
    to.push(db.get_or_create::<List>(target)?, element.clone());
    db.notify(to.push_event(), target);
    db.notify(from.pop_event(), source);
    db.drop_if_empty(source);
    db.changed(source);
    db.changed_by(target, 0);
    Ok(Reply::Bulk(element))
}

fn blocking_pop(db: &mut Db<'_>, argv: &Argv, end: ListEnd) -> CommandResult {
    let (keys, timeout) = argv[1..].split_at(argv.len() - 2);
    let until = deadline(db.now, &timeout[0])?;
    for key in keys {
        let Some(list) = db.get_mut::<List>(key)? else { continue };
        let Some(element) = end.pop(list) else { continue };
        db.removed(key, 1, end.pop_event());
        db.rewrite(command([end.pop_name(), key]));
        return Ok(Reply::Array(vec![Reply::Bulk(key.clone()), Reply::Bulk(element)]));
    }
    db.wait = Some(KeyWait::to_pop(argv, keys, until));
    Ok(Reply::NilArray)
}

fn blocking_move(db: &mut Db<'_>, argv: &Argv, from: ListEnd, to: ListEnd) -> CommandResult {
    let until = deadline(db.now, &argv[argv.len() - 1])?;
    let result = transfer(db, argv, from, to);
    db.rewrite(match argv.len() {
        4 => command([b"RPOPLPUSH", &argv[1], &argv[2]]),
        _ => {
            Argv::new([Bytes::from_static(b"LMOVE")].into_iter().chain(argv[1..5].iter().cloned()))
        }
    });
    if result == Ok(Reply::Nil) {
        db.wait = Some(KeyWait::to_pop(argv, &argv[1..2], until));
    }
    result
}
