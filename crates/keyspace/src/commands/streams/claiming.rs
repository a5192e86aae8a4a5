//! `XCLAIM` and `XAUTOCLAIM`, which transfer pending entries from one consumer to another.
//!
//! A pending entry that is no longer in the stream is dropped on the way. In Redis: `xclaimCommand`,
//! `xautoclaimCommand`.

use super::{entry_reply, id, id_reply, no_group, propagated, start};
use crate::arguments::{int, is_keyword, text};
use crate::stream::{ConsumerGroup, PendingEntry};
use crate::{CommandError, CommandResult, Db, Stream, StreamId};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply};

/// The options of a claim.
struct ClaimOptions {
    min_idle_ms: i64,
    delivered_ms: i64,
    deliveries: Option<i64>,
    /// `FORCE`: also claim entries that are not pending.
    force: bool,
    /// `JUSTID`: reply with IDs only, and do not increment the delivery count.
    just_id: bool,
    /// `LASTID`: advance the group's last delivered ID to at least this.
    last: StreamId,
}

/// The outcome of claiming one ID.
enum Claimed {
    /// The entry was claimed; holds its part of the reply.
    Yes(Reply),
    /// The entry was pending, but has been deleted from the stream.
    Deleted,
    /// The entry was not claimed.
    No,
}

/// The state of a claim command while it goes through its IDs.
struct Claiming<'a> {
    key: &'a Bytes,
    group: &'a Bytes,
    consumer: &'a Bytes,
    now_ms: i64,
    claim: ClaimOptions,
    touched_consumer: bool,
    changes: u64,
    created_consumer: bool,
    effects: Vec<Argv>,
}

/// `XCLAIM key group consumer min-idle-time id... [option...]`.
pub(super) fn xclaim(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (key, name) = (&argv[1], &argv[2]);
    if db.get::<Stream>(key)?.and_then(|stream| stream.group(name)).is_none() {
        return Err(no_group(key, name));
    }
    db.stop_counting_lookups();
    let now_ms = db.now_ms() as i64;
    let min_idle_ms = min_idle(&argv[4], "XCLAIM")?;
    let ids: Vec<StreamId> = argv[5..].iter().map_while(|word| id(word).ok()).collect();
    let (id_words, options) = argv[5..].split_at(ids.len());
    let claim = ClaimOptions::parse(options, min_idle_ms, now_ms)?;
    let Some(stream) = db.get_mut::<Stream>(key)? else { return Err(no_group(key, name)) };
    let mut claiming = Claiming::new(argv, now_ms, claim);
    let mut must_send_last_id = claiming.advance_last_id(stream);
    let mut replies = Vec::new();
    for (&id, word) in ids.iter().zip(id_words) {
        match claiming.claim_entry(stream, id, word.clone()) {
            Claimed::Yes(reply) => replies.push(reply),
            Claimed::Deleted => {}
            Claimed::No => continue,
        }
        must_send_last_id = false; // The propagated XCLAIM already carries LASTID.
    }
    if let Some(group) = stream.group(name).filter(|_| must_send_last_id) {
        claiming.effects.push(propagated::set_id(key, name, group));
        claiming.changes += 1;
    }
    claiming.finish(db);
    Ok(Reply::Array(replies))
}

/// `XAUTOCLAIM key group consumer min-idle-time start [COUNT n] [JUSTID]`.
pub(super) fn xautoclaim(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let (key, name) = (&argv[1], &argv[2]);
    // The key is looked up, and the hit or miss counted, before any argument is parsed.
    db.value(key);
    db.stop_counting_lookups();
    let now_ms = db.now_ms() as i64;
    let mut claim = ClaimOptions::new(min_idle(&argv[4], "XAUTOCLAIM")?, now_ms);
    let from = start(&argv[5])?;
    let mut count = count(&mut claim, &argv[6..])?;
    let stream = db.get_mut::<Stream>(key)?.ok_or_else(|| no_group(key, name))?;
    let group = stream.group(name).ok_or_else(|| no_group(key, name))?;
    if COUNT_LIMIT <= count {
        return Err(CommandError::text(
            "ERR Insufficient memory, failed allocating transient memory, COUNT too high.",
        ));
    }
    let max_scanned = usize::try_from(count.saturating_mul(ATTEMPTS)).unwrap_or(usize::MAX);
    let pending = group.pending().range(from..).map(|(&id, _)| id);
    let mut candidates =
        pending.take(max_scanned.saturating_add(1)).collect::<Vec<_>>().into_iter();
    let mut claiming = Claiming::new(argv, now_ms, claim);
    let (mut replies, mut deleted) = (Vec::new(), Vec::new());
    for _ in 0..max_scanned {
        if count == 0 {
            break;
        }
        let Some(id) = candidates.next() else { break };
        match claiming.claim_entry(stream, id, Bytes::from(id.to_string())) {
            Claimed::Yes(reply) => replies.push(reply),
            Claimed::Deleted => deleted.push(id_reply(id)),
            Claimed::No => continue,
        }
        count -= 1;
    }
    claiming.finish(db);
    let next = id_reply(candidates.next().unwrap_or(StreamId::MIN));
    Ok(Reply::Array(vec![next, Reply::Array(replies), Reply::Array(deleted)]))
}

/// How many pending entries `XAUTOCLAIM` scans per unit of `COUNT`.
const ATTEMPTS: i64 = 10;
/// The `COUNT` from which Redis cannot allocate its list of IDs.
const COUNT_LIMIT: i64 = 1 << 43;

fn min_idle(word: &[u8], command_name: &str) -> Result<i64, CommandError> {
    let invalid =
        |_| CommandError::text(format!("ERR Invalid min-idle-time argument for {command_name}"));
    Ok(int(word).map_err(invalid)?.max(0))
}

/// Parses the options of `XAUTOCLAIM` and returns its `COUNT`.
fn count(claim: &mut ClaimOptions, options: &[Bytes]) -> Result<i64, CommandError> {
    const DEFAULT_COUNT: i64 = 100;
    const MAX: i64 = i64::MAX / 16;
    let mut count = DEFAULT_COUNT;
    let mut rest = options;
    loop {
        rest = match rest {
            [] => return Ok(count),
            [word, value, others @ ..] if is_keyword(word, "count") => {
                let parsed = int(value).ok().filter(|n| (1..=MAX).contains(n));
                count = parsed.ok_or_else(|| CommandError::text("ERR COUNT must be > 0"))?;
                others
            }
            [word, others @ ..] if is_keyword(word, "justid") => {
                claim.just_id = true;
                others
            }
            _ => return Err(CommandError::Syntax),
        };
    }
}

impl ClaimOptions {
    fn new(min_idle_ms: i64, now_ms: i64) -> ClaimOptions {
        ClaimOptions {
            min_idle_ms,
            delivered_ms: now_ms,
            deliveries: None,
            force: false,
            just_id: false,
            last: StreamId::MIN,
        }
    }

    /// Parses the options that follow the IDs in `XCLAIM`.
    fn parse(
        options: &[Bytes],
        min_idle_ms: i64,
        now_ms: i64,
    ) -> Result<ClaimOptions, CommandError> {
        let mut claim = ClaimOptions::new(min_idle_ms, now_ms);
        let number = |word: &Bytes, option: &str| {
            let text = format!("ERR Invalid {option} option argument for XCLAIM");
            int(word).map_err(|_| CommandError::text(text))
        };
        let (mut rest, mut delivered_ms) = (options, now_ms);
        loop {
            rest = match rest {
                [] => break,
                [word, others @ ..] if is_keyword(word, "force") => {
                    claim.force = true;
                    others
                }
                [word, others @ ..] if is_keyword(word, "justid") => {
                    claim.just_id = true;
                    others
                }
                [word, value, others @ ..] if is_keyword(word, "idle") => {
                    delivered_ms = now_ms.wrapping_sub(number(value, "IDLE")?);
                    others
                }
                [word, value, others @ ..] if is_keyword(word, "time") => {
                    delivered_ms = number(value, "TIME")?;
                    others
                }
                [word, value, others @ ..] if is_keyword(word, "retrycount") => {
                    claim.deliveries = Some(number(value, "RETRYCOUNT")?).filter(|&n| 0 <= n);
                    others
                }
                [word, value, others @ ..] if is_keyword(word, "lastid") => {
                    claim.last = id(value)?;
                    others
                }
                [word, ..] => {
                    let option = text(word);
                    return Err(CommandError::text(format!(
                        "ERR Unrecognized XCLAIM option '{option}'"
                    )));
                }
            };
        }
        // A negative or future delivery time is replaced by now, since the client's clock may be wrong.
        claim.delivered_ms =
            if (0..=now_ms).contains(&delivered_ms) { delivered_ms } else { now_ms };
        Ok(claim)
    }
}

impl<'a> Claiming<'a> {
    fn new(argv: &'a Argv, now_ms: i64, claim: ClaimOptions) -> Claiming<'a> {
        Claiming {
            key: &argv[1],
            group: &argv[2],
            consumer: &argv[3],
            now_ms,
            claim,
            touched_consumer: false,
            changes: 0,
            created_consumer: false,
            effects: Vec::new(),
        }
    }

    /// Advances the group's last delivered ID to `LASTID`, and returns whether it moved.
    fn advance_last_id(&self, stream: &mut Stream) -> bool {
        let Some(group) = stream.group_mut(self.group) else { return false };
        let moves = group.last < self.claim.last;
        group.last = group.last.max(self.claim.last);
        moves
    }

    /// Claims one entry; `word` is its id as it is propagated.
    fn claim_entry(&mut self, stream: &mut Stream, id: StreamId, word: Bytes) -> Claimed {
        let entry = stream
            .get(id)
            .map(|entry| if self.claim.just_id { id_reply(id) } else { entry_reply(entry) });
        let Some(group) = stream.group_mut(self.group) else { return Claimed::No };
        let before = group.pending().get(&id).cloned();
        let Some(reply) = entry else {
            let Some(before) = before else { return Claimed::No };
            self.note(group, word, &before);
            group.remove_pending(id);
            return Claimed::Deleted;
        };
        let deliveries = match &before {
            None if !self.claim.force => return Claimed::No,
            None => 1,
            Some(before) => {
                let idle_ms = self.now_ms.wrapping_sub(before.delivered_ms);
                if self.claim.min_idle_ms != 0 && idle_ms < self.claim.min_idle_ms {
                    return Claimed::No;
                }
                before.deliveries
            }
        };
        if !std::mem::replace(&mut self.touched_consumer, true)
            && group.touch_consumer(self.consumer, self.now_ms)
        {
            self.changes += 1;
            self.created_consumer = true;
        }
        let increment = i64::from(!self.claim.just_id);
        let pending = PendingEntry {
            consumer: self.consumer.clone(),
            delivered_ms: self.claim.delivered_ms,
            deliveries: self.claim.deliveries.unwrap_or(deliveries.wrapping_add(increment)),
        };
        self.note(group, word, &pending);
        group.add_pending(id, pending);
        Claimed::Yes(reply)
    }

    /// Records the `XCLAIM` to propagate for one entry, and counts the change.
    fn note(&mut self, group: &ConsumerGroup, word: Bytes, pending: &PendingEntry) {
        self.effects.push(propagated::claim(self.key, self.group, group, word, pending));
        self.changes += 1;
    }

    fn finish(self, db: &mut Db<'_>) {
        db.prevent_propagation();
        if self.created_consumer {
            db.notify("xgroup-createconsumer", self.key);
        }
        self.effects.into_iter().for_each(|effect| db.also_propagate(effect));
        (0..self.changes).for_each(|_| db.count_change());
    }
}
