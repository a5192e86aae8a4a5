//! `XTRIM`, and the rewriting of approximate trims for propagation.
//!
//! The result of an approximate (`~`) trim depends on how the stream is split into nodes, so it is propagated as the
//! exact trim with the same result. In Redis: `xtrimCommand`, `streamRewriteTrimArgument`.

use super::options::{StreamCommand, StreamOptions};
use crate::arguments::number_word;
use crate::stream::{Trim, TrimStrategy};
use crate::{CommandResult, Db, Stream, StreamId};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

pub(super) fn xtrim(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let options = StreamOptions::parse(argv, StreamCommand::Trim, db.is_from_master_or_aof())?;
    let key = &argv[1];
    let (Some(stream), Some(trim)) = (db.get_mut::<Stream>(key)?, options.trim) else {
        return Ok(Reply::Int(0));
    };
    let removed_count = stream.trim(&trim);
    if 0 < removed_count {
        let mut propagated = argv.to_vec();
        if trim.is_approximate {
            make_exact(&mut propagated, options.trim_at, &trim, stream);
        }
        db.changed_quietly(key, removed_count);
        db.notify("xtrim", key);
        db.rewrite(Argv::new(propagated));
    }
    Ok(Reply::Int(removed_count as i64))
}

/// Replaces `~` with `=`, and the threshold at index `at` with the stream's resulting length or first ID.
pub(super) fn make_exact(words: &mut [Bytes], at: usize, trim: &Trim, stream: &Stream) {
    words[at - 1] = Bytes::from_static(b"=");
    words[at] = match trim.strategy {
        TrimStrategy::MaxLen(_) => number_word(stream.metadata.len),
        TrimStrategy::MinId(_) => number_word(stream.first_stored_id().unwrap_or(StreamId::MAX)),
    };
}
