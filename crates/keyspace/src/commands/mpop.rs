//! The commands that pop from the first non-empty of several keys: `LMPOP`, `ZMPOP`, their blocking forms, `BZPOPMIN`
//! and `BZPOPMAX`.
//!
//! Each is propagated as the equivalent pop on a single key. In Redis: `mpopGenericCommand`,
//! `blockingGenericZpopCommand` (t_list.c, t_zset.c).

use super::lists::ListEnd;
use super::zsets::{lowest_or_highest, pair, pop_event, remove_members};
use crate::arguments::{deadline, int, is_keyword, number_word};
use crate::row::{ALL_BUT_LAST, CommandFlags, CommandRow, Executor, WRITE, data};
use crate::wait::KeyWait;
use crate::{CommandError, CommandResult, Db, KeyPositions, List, Zset};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

const POPS: CommandFlags = WRITE.or(CommandFlags::MOVABLE);
const WAITS: CommandFlags = WRITE.or(CommandFlags::BLOCKING).or(CommandFlags::MOVABLE);
const WAITS_FAST: CommandFlags =
    WRITE.or(CommandFlags::NOSCRIPT).or(CommandFlags::BLOCKING).or(CommandFlags::FAST);
const KEYS: KeyPositions = KeyPositions::Counted { count: 1, store: 0 };
const KEYS_AFTER_TIMEOUT: KeyPositions = KeyPositions::Counted { count: 2, store: 0 };

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("lmpop", -4, POPS, KEYS, |db, argv| {
                PopArgs::parse(argv, 1, ListEnd::of_list)?.pop(db)
            }),
            data("zmpop", -4, POPS, KEYS, |db, argv| PopArgs::parse(argv, 1, end_of_zset)?.pop(db)),
            data("blmpop", -5, WAITS, KEYS_AFTER_TIMEOUT, |db, argv| {
                wait(db, argv, &PopArgs::parse(argv, 2, ListEnd::of_list)?, 1)
            }),
            data("bzmpop", -5, WAITS, KEYS_AFTER_TIMEOUT, |db, argv| {
                wait(db, argv, &PopArgs::parse(argv, 2, end_of_zset)?, 1)
            }),
            data("bzpopmin", -3, WAITS_FAST, ALL_BUT_LAST, |db, argv| {
                wait_for_one(db, argv, false)
            }),
            data("bzpopmax", -3, WAITS_FAST, ALL_BUT_LAST, |db, argv| wait_for_one(db, argv, true)),
        ]
    }
}

/// The data type to pop from, and which end.
#[derive(Clone, Copy)]
enum PopSource {
    List(ListEnd),
    Zset { highest: bool },
}

impl ListEnd {
    fn of_list(word: &[u8]) -> Result<PopSource, CommandError> {
        ListEnd::parse(word).map(PopSource::List)
    }
}

fn end_of_zset(word: &[u8]) -> Result<PopSource, CommandError> {
    if is_keyword(word, "min") {
        Ok(PopSource::Zset { highest: false })
    } else if is_keyword(word, "max") {
        Ok(PopSource::Zset { highest: true })
    } else {
        Err(CommandError::Syntax)
    }
}

/// The name of the equivalent single-key command, and the popped elements.
type Popped = (&'static [u8], Vec<Reply>);

/// The parsed arguments of a pop.
struct PopArgs {
    keys: Vec<Bytes>,
    from: PopSource,
    /// How many elements to pop. `None` pops one and does not wrap it in an array.
    count: Option<usize>,
}

impl PopArgs {
    /// Parses `numkeys key... <end> [COUNT n]`, starting at argument `at`.
    fn parse(
        argv: &Argv,
        at: usize,
        end: fn(&[u8]) -> Result<PopSource, CommandError>,
    ) -> Result<PopArgs, CommandError> {
        let count = parse_positive(&argv[at], "numkeys")?;
        let rest = &argv[at + 1..];
        if rest.len() <= count {
            return Err(CommandError::Syntax);
        }
        let (keys, rest) = rest.split_at(count);
        let from = end(&rest[0])?;
        let count = match &rest[1..] {
            [] => 1,
            [word, count] if is_keyword(word, "count") => parse_positive(count, "count")?,
            _ => return Err(CommandError::Syntax),
        };
        Ok(PopArgs { keys: keys.to_vec(), from, count: Some(count) })
    }

    fn pop(&self, db: &mut Db<'_>) -> CommandResult {
        for key in &self.keys {
            let count = self.count.unwrap_or(1);
            let popped = match self.from {
                PopSource::List(end) => pop_list(db, key, end, count)?,
                PopSource::Zset { highest } => self.pop_zset(db, key, highest, count)?,
            };
            let Some((name, popped)) = popped else { continue };
            let count_word = self.count.map(|_| number_word(popped.len()));
            let words = [Bytes::from_static(name), key.clone()].into_iter().chain(count_word);
            db.rewrite(Argv::new(words));
            let rest = match self.count {
                Some(_) => vec![Reply::Array(popped)],
                None => popped,
            };
            return Ok(Reply::Array([vec![Reply::Bulk(key.clone())], rest].concat()));
        }
        Ok(Reply::NilArray)
    }

    fn pop_zset(
        &self,
        db: &mut Db<'_>,
        key: &Bytes,
        highest: bool,
        count: usize,
    ) -> Result<Option<Popped>, CommandError> {
        let Some(zset) = db.get::<Zset>(key)? else { return Ok(None) };
        let rows = lowest_or_highest(zset, highest, count);
        let members: Vec<Bytes> = rows.iter().map(|(_, member)| member.clone()).collect();
        remove_members(db, key, &members, pop_event(highest))?;
        let pairs = rows.into_iter().map(pair);
        let popped = match self.count {
            Some(_) => pairs.map(|(member, score)| Reply::Array(vec![member, score])).collect(),
            None => pairs.flat_map(|(member, score)| [member, score]).collect(),
        };
        Ok(Some((if highest { b"ZPOPMAX" } else { b"ZPOPMIN" }, popped)))
    }
}

fn pop_list(
    db: &mut Db<'_>,
    key: &Bytes,
    end: ListEnd,
    count: usize,
) -> Result<Option<Popped>, CommandError> {
    let Some(list) = db.get_mut::<List>(key)? else { return Ok(None) };
    let count = count.min(list.len());
    let popped = (0..count).map_while(|_| end.pop(list)).map(Reply::Bulk).collect();
    db.removed(key, count, end.pop_event());
    Ok(Some((end.pop_name(), popped)))
}

fn parse_positive(word: &[u8], what: &str) -> Result<usize, CommandError> {
    let number = int(word).ok().and_then(|number| usize::try_from(number).ok());
    let error = || CommandError::text(format!("ERR {what} should be greater than 0"));
    number.filter(|&number| 0 < number).ok_or_else(error)
}

/// Pops, or blocks if all keys are empty. `timeout` is the index of the timeout argument.
fn wait(db: &mut Db<'_>, argv: &Argv, args: &PopArgs, timeout: usize) -> CommandResult {
    let until = deadline(db.now, &argv[timeout])?;
    let reply = args.pop(db)?;
    if reply == Reply::NilArray {
        db.wait = Some(KeyWait::to_pop(argv, &args.keys, until));
    }
    Ok(reply)
}

/// `BZPOPMIN key... timeout`.
fn wait_for_one(db: &mut Db<'_>, argv: &Argv, highest: bool) -> CommandResult {
    let timeout = argv.len() - 1;
    let keys = argv[1..timeout].to_vec();
    let args = PopArgs { keys, from: PopSource::Zset { highest }, count: None };
    wait(db, argv, &args, timeout)
}
