//! `XADD`, `XDEL` and `XSETID`.
//!
//! `XADD` is propagated with the ID that it generated. In Redis: `xaddCommand`, `xdelCommand`, `xsetidCommand`.

use super::options::{NewId, StreamCommand, StreamOptions};
use super::{id, trimming};
use crate::arguments::{int, is_keyword};
use crate::stream::StreamMetadata;
use crate::{CommandError, CommandResult, Db, Stream, StreamId};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

pub(super) fn xadd(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let options = StreamOptions::parse(argv, StreamCommand::Add, db.is_from_master_or_aof())?;
    let words = argv.get(options.id_at + 1..).unwrap_or_default();
    if words.is_empty() || !words.len().is_multiple_of(2) {
        return Err(CommandError::WrongArity("xadd".into()));
    }
    if options.id == NewId::Exactly(StreamId::MIN) {
        return Err(CommandError::text("ERR The ID specified in XADD must be greater than 0-0"));
    }
    let key = &argv[1];
    let last = match db.get::<Stream>(key)? {
        None if options.only_if_exists => return Ok(Reply::Nil),
        None => StreamId::MIN,
        Some(stream) => stream.metadata.last,
    };
    let id = new_id(options.id, last, db.now_ms())?;
    db.get_or_create::<Stream>(key)?.add(id, words.to_vec());
    db.changed(key);
    db.notify("xadd", key);
    let mut propagated_argv = argv.to_vec();
    if let Some(trim) = &options.trim {
        let stream = db.get_or_create::<Stream>(key)?;
        let trimmed = stream.trim(trim);
        if trim.is_approximate {
            trimming::make_exact(&mut propagated_argv, options.trim_at, trim, stream);
        }
        if trimmed != 0 {
            db.notify("xtrim", key);
        }
    }
    let id_text = Bytes::from(id.to_string());
    if !matches!(options.id, NewId::Exactly(_)) {
        propagated_argv[options.id_at] = id_text.clone();
    }
    db.rewrite(Argv::new(propagated_argv));
    Ok(Reply::Bulk(id_text))
}

fn new_id(requested: NewId, last: StreamId, now_ms: u64) -> Result<StreamId, CommandError> {
    let Some(next) = last.next() else {
        return Err(CommandError::text(
            "ERR The stream has exhausted the last possible ID, unable to add more items",
        ));
    };
    let id = match requested {
        NewId::Time if last.ms < now_ms => StreamId { ms: now_ms, seq: 0 },
        NewId::Time => next,
        // Redis has no separate error for an overflowing sequence number, and falls back on this one.
        NewId::NextIn(ms) if ms == last.ms => {
            let seq = last.seq.checked_add(1);
            let too_large = || CommandError::text("ERR Elements are too large to be stored");
            StreamId { ms, seq: seq.ok_or_else(too_large)? }
        }
        NewId::NextIn(ms) => StreamId { ms, seq: 0 },
        NewId::Exactly(id) => id,
    };
    if id <= last {
        return Err(CommandError::text(
            "ERR The ID specified in XADD is equal or smaller than the target stream top item",
        ));
    }
    Ok(id)
}

pub(super) fn xdel(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let key = &argv[1];
    if db.get::<Stream>(key)?.is_none() {
        return Ok(Reply::Int(0));
    }
    let ids: Vec<StreamId> = argv[2..].iter().map(|word| id(word)).collect::<Result<_, _>>()?;
    let Some(stream) = db.get_mut::<Stream>(key)? else { return Ok(Reply::Int(0)) };
    let mut deleted = 0;
    for id in ids {
        if stream.delete(id) {
            stream.metadata.max_deleted = stream.metadata.max_deleted.max(id);
            deleted += 1;
        }
    }
    if 0 < deleted {
        stream.update_first_id();
        db.changed_quietly(key, deleted);
        db.notify("xdel", key);
    }
    Ok(Reply::Int(deleted as i64))
}

/// `XSETID key id [ENTRIESADDED n] [MAXDELETEDID id]`.
pub(super) fn xsetid(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let last = id(&argv[2])?;
    let (mut added, mut max_deleted) = (None, StreamId::MIN);
    let mut rest = &argv[3..];
    while let [option, value, others @ ..] = rest {
        if is_keyword(option, "entriesadded") {
            let negative = || CommandError::text("ERR entries_added must be positive");
            added = Some(Some(int(value)?).filter(|&n| 0 <= n).ok_or_else(negative)?);
        } else if is_keyword(option, "maxdeletedid") {
            max_deleted = id(value)?;
            if last < max_deleted {
                return Err(CommandError::text(
                    "ERR The ID specified in XSETID is smaller than the provided \
                         max_deleted_entry_id",
                ));
            }
        } else {
            return Err(CommandError::Syntax);
        }
        rest = others;
    }
    if !rest.is_empty() {
        return Err(CommandError::Syntax);
    }
    let key = &argv[1];
    let stream = db.get_mut::<Stream>(key)?.ok_or(CommandError::NoSuchKey)?;
    if let Some(top) = stream.last_entry().map(|entry| entry.id) {
        check_setid(&stream.metadata, top, last, added)?;
    }
    stream.metadata.last = last;
    stream.metadata.added = added.unwrap_or(stream.metadata.added);
    if max_deleted != StreamId::MIN {
        stream.metadata.max_deleted = max_deleted;
    }
    db.count_change();
    db.notify("xsetid", key);
    Ok(Reply::OK)
}

/// Checks the arguments of `XSETID` against a stream whose last entry is `top`.
fn check_setid(
    metadata: &StreamMetadata,
    top: StreamId,
    last: StreamId,
    added: Option<i64>,
) -> Result<(), CommandError> {
    if last < top {
        return Err(CommandError::text(
            "ERR The ID specified in XSETID is smaller than the target stream top item",
        ));
    }
    if added.is_some_and(|added| (added as u64) < metadata.len) {
        return Err(CommandError::text(
            "ERR The entries_added specified in XSETID is smaller than the target stream length",
        ));
    }
    Ok(())
}
