//! `XGROUP`, which creates, repositions and destroys consumer groups and manages their consumers.
//!
//! In Redis: `xgroupCommand`.

use super::{bound, id, no_group_of_key};
use crate::arguments::{int, is_keyword, text};
use crate::row::{CommandRow, Executor, GROW, WRITE, data, help, key};
use crate::stream::ConsumerGroup;
use crate::{CommandError, CommandResult, Db, Stream, StreamId};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

pub(super) const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data("xgroup|create", -5, GROW, key(2), create),
            data("xgroup|createconsumer", 5, GROW, key(2), create_consumer),
            data("xgroup|delconsumer", 5, WRITE, key(2), delete_consumer),
            data("xgroup|destroy", 4, WRITE, key(2), destroy),
            help("xgroup|help"),
            data("xgroup|setid", -5, WRITE, key(2), set_id),
        ]
    }
}

/// The options that follow the ID in `XGROUP CREATE` and `XGROUP SETID`.
#[derive(Default)]
struct Options {
    make_stream: bool,
    entries_read: Option<i64>,
}

impl Options {
    fn parse(argv: &Argv, allows_mkstream: bool) -> Result<Options, CommandError> {
        let mut options = Options::default();
        let mut rest = &argv[5..];
        loop {
            rest = match rest {
                [] => return Ok(options),
                [word, others @ ..] if allows_mkstream && is_keyword(word, "mkstream") => {
                    options.make_stream = true;
                    others
                }
                [word, value, others @ ..] if is_keyword(word, "entriesread") => {
                    options.entries_read = entries_read(int(value)?)?;
                    others
                }
                _ => return Err(subcommand_syntax_error(argv)),
            };
        }
    }
}

/// Validates the value of `ENTRIESREAD`, where -1 means unknown.
fn entries_read(number: i64) -> Result<Option<i64>, CommandError> {
    match number {
        -1 => Ok(None),
        0.. => Ok(Some(number)),
        _ => Err(CommandError::text("ERR value for ENTRIESREAD must be positive or -1")),
    }
}

fn subcommand_syntax_error(argv: &Argv) -> CommandError {
    CommandError::UnknownOrArity { sub: text(&argv[1]), container: "XGROUP" }
}

fn stream_must_exist() -> CommandError {
    CommandError::text(
        "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to \
         use the MKSTREAM option to create an empty stream automatically.",
    )
}

/// The stream at `key`, or the `XGROUP` error if the key is missing.
fn stream<'a>(db: &'a mut Db<'_>, key: &Bytes) -> Result<&'a mut Stream, CommandError> {
    db.get_mut::<Stream>(key)?.ok_or_else(stream_must_exist)
}

/// The consumer group that the command names, or an error if it is missing.
fn group<'a>(db: &'a mut Db<'_>, argv: &Argv) -> Result<&'a mut ConsumerGroup, CommandError> {
    let (key, name) = (&argv[2], &argv[3]);
    stream(db, key)?.group_mut(name).ok_or_else(|| no_group_of_key(key, name))
}

fn create(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let options = Options::parse(argv, true)?;
    let (key, name) = (&argv[2], &argv[3]);
    let stream_last_id = db.get::<Stream>(key)?.map(|stream| stream.metadata.last);
    if stream_last_id.is_none() && !options.make_stream {
        return Err(stream_must_exist());
    }
    if 8 < argv.len() {
        return Err(subcommand_syntax_error(argv));
    }
    let last = match &argv[4][..] {
        b"$" => stream_last_id.unwrap_or(StreamId::MIN),
        word => id(word)?,
    };
    let stream = db.get_or_create::<Stream>(key)?;
    let is_new = stream.add_group(name, ConsumerGroup::new(last, options.entries_read));
    match stream_last_id {
        None => db.changed(key),
        Some(_) if is_new => db.count_change(),
        Some(_) => {
            return Err(CommandError::text("BUSYGROUP Consumer Group name already exists"));
        }
    }
    db.notify("xgroup-create", key);
    Ok(Reply::OK)
}

fn set_id(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let options = Options::parse(argv, false)?;
    group(db, argv)?;
    if argv.len() != 5 && argv.len() != 7 {
        return Err(subcommand_syntax_error(argv));
    }
    let last = match &argv[4][..] {
        b"$" => stream(db, &argv[2])?.metadata.last,
        word => bound(word, 0)?,
    };
    let group = group(db, argv)?;
    (group.last, group.entries_read) = (last, options.entries_read);
    db.count_change();
    db.notify("xgroup-setid", &argv[2]);
    Ok(Reply::OK)
}

/// Destroys a group, and wakes the clients blocked on it so that they get an error.
fn destroy(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    if !stream(db, &argv[2])?.remove_group(&argv[3]) {
        return Ok(Reply::Int(0));
    }
    db.count_change();
    db.notify("xgroup-destroy", &argv[2]);
    db.signal(&argv[2]);
    Ok(Reply::Int(1))
}

fn create_consumer(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let now_ms = db.now_ms() as i64;
    let is_new = group(db, argv)?.add_consumer(&argv[4], now_ms);
    if is_new {
        db.count_change();
        db.notify("xgroup-createconsumer", &argv[2]);
    }
    Ok(Reply::Int(i64::from(is_new)))
}

fn delete_consumer(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let pending = group(db, argv)?.remove_consumer(&argv[4]);
    if pending.is_some() {
        db.count_change();
        db.notify("xgroup-delconsumer", &argv[2]);
    }
    Ok(Reply::Int(pending.unwrap_or(0) as i64))
}
