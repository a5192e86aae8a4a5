//! `XACK` and `XPENDING`, which acknowledge and list the pending entries of a consumer group.
//!
//! In Redis: `xackCommand`, `xpendingCommand`.

use super::{end, id, id_reply, no_group, start};
use crate::arguments::{int, is_keyword};
use crate::stream::{ConsumerGroup, PendingEntry};
use crate::{CommandError, CommandResult, Db, Stream, StreamId};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

pub(super) fn xack(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (key, name) = (&argv[1], &argv[2]);
    if db.get::<Stream>(key)?.and_then(|stream| stream.group(name)).is_none() {
        return Ok(Reply::Int(0));
    }
    db.stop_counting_lookups();
    let ids: Vec<StreamId> = argv[3..].iter().map(|word| id(word)).collect::<Result<_, _>>()?;
    let Some(group) = db.get_mut::<Stream>(key)?.and_then(|stream| stream.group_mut(name)) else {
        return Ok(Reply::Int(0));
    };
    let acknowledged = ids.into_iter().filter(|&id| group.remove_pending(id).is_some()).count();
    (0..acknowledged).for_each(|_| db.count_change());
    Ok(Reply::Int(acknowledged as i64))
}

/// `XPENDING key group [[IDLE ms] start end count [consumer]]`.
pub(super) fn xpending(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let pending_filter = match argv.len() {
        3 => None,
        6..=9 => Some(PendingFilter::parse(&argv[3..])?),
        _ => return Err(CommandError::Syntax),
    };
    let now_ms = db.now_ms() as i64;
    let group = db.get::<Stream>(&argv[1])?.and_then(|stream| stream.group(&argv[2]));
    let group = group.ok_or_else(|| no_group(&argv[1], &argv[2]))?;
    Ok(match pending_filter {
        None => summary(group),
        Some(pending_filter) => pending_filter.rows(group, now_ms),
    })
}

fn summary(group: &ConsumerGroup) -> Reply {
    let pending = group.pending();
    let ends = (pending.first_key_value(), pending.last_key_value());
    let (Some((&first, _)), Some((&last, _))) = ends else {
        return Reply::Array(vec![Reply::Int(0), Reply::Nil, Reply::Nil, Reply::NilArray]);
    };
    let owners = group.consumers().iter().filter(|(_, consumer)| !consumer.pending.is_empty());
    let owners = owners.map(|(name, consumer)| {
        let count = Reply::bulk(consumer.pending.len().to_string());
        Reply::Array(vec![Reply::Bulk(name.clone()), count])
    });
    let total = Reply::Int(pending.len() as i64);
    Reply::Array(vec![total, id_reply(first), id_reply(last), Reply::Array(owners.collect())])
}

/// The filter arguments of the extended form of `XPENDING`.
struct PendingFilter {
    idle_ms: i64,
    start: StreamId,
    end: StreamId,
    count: usize,
    consumer: Option<Bytes>,
}

impl PendingFilter {
    fn parse(words: &[Bytes]) -> Result<PendingFilter, CommandError> {
        let (idle_ms, words) = match words {
            [word, idle, rest @ ..] if is_keyword(word, "idle") => {
                let idle = int(idle)?;
                if rest.len() < 3 {
                    return Err(CommandError::Syntax);
                }
                (idle, rest)
            }
            _ => (0, words),
        };
        let count = usize::try_from(int(&words[2])?).unwrap_or(0);
        let (start, end) = (start(&words[0])?, end(&words[1])?);
        Ok(PendingFilter { idle_ms, start, end, count, consumer: words.get(3).cloned() })
    }

    fn rows(&self, group: &ConsumerGroup, now_ms: i64) -> Reply {
        if self.end < self.start {
            return Reply::Array(Vec::new());
        }
        let is_of_consumer =
            |pending: &PendingEntry| self.consumer.as_ref().is_none_or(|c| *c == pending.consumer);
        let idle = |pending: &PendingEntry| now_ms.wrapping_sub(pending.delivered_ms);
        let rows = group.pending().range(self.start..=self.end);
        let rows = rows.filter(|(_, pending)| is_of_consumer(pending));
        let rows = rows.filter(|(_, p)| self.idle_ms == 0 || self.idle_ms <= idle(p));
        let row = |(&id, pending): (&StreamId, &PendingEntry)| {
            Reply::Array(vec![
                id_reply(id),
                Reply::Bulk(pending.consumer.clone()),
                Reply::Int(idle(pending).max(0)),
                Reply::Int(pending.deliveries),
            ])
        };
        Reply::Array(rows.take(self.count).map(row).collect())
    }
}
