//! XRANGE and XREVRANGE.
//!
//! In Redis: `xrangeGenericCommand`.

use super::{end, entry_reply, start};
use crate::arguments::{int, is_keyword};
use crate::{CommandError, CommandResult, Db, Stream};
use slotlab_common::primitives::{Argv, Reply};

pub(super) fn xrange(db: &mut Db<'_>, argv: &Argv, reversed: bool) -> CommandResult {
    let (low, high) = if reversed { (3, 2) } else { (2, 3) };
    let (low, high) = (start(&argv[low])?, end(&argv[high])?);
    let mut count = usize::MAX;
    let mut rest = &argv[4..];
    while let [word, value, others @ ..] = rest {
        if !is_keyword(word, "count") {
            return Err(CommandError::Syntax);
        }
        count = usize::try_from(int(value)?).unwrap_or(0);
        rest = others;
    }
    if !rest.is_empty() {
        return Err(CommandError::Syntax);
    }
    let Some(stream) = db.get::<Stream>(&argv[1])? else { return Ok(Reply::Array(Vec::new())) };
    if count == 0 {
        return Ok(Reply::NilArray);
    }
    Ok(Reply::Array(if reversed {
        stream.range_back(low, high).take(count).map(entry_reply).collect()
    } else {
        stream.range(low, high).take(count).map(entry_reply).collect()
    }))
}
