//! `XREAD` and `XREADGROUP`, which reply at once or block until entries arrive.
//!
//! `$` means the stream's last ID when the command runs. For `XREADGROUP`, `>` asks for entries never delivered to the
//! group, and any other ID for the consumer's own pending entries. In Redis: `xreadCommand`.

use super::id;
use super::waiting::{by_stream, read};
use crate::arguments::{int, is_keyword, text};
use crate::wait::{BlockedOperation, GroupReader, KeyWait, StreamReader};
use crate::{CommandError, CommandResult, Db, Stream, StreamId};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Millis, Reply};

/// The most entries that a blocked client gets when it gave no `COUNT`.
const BLOCKED_DEFAULT_COUNT: usize = 1000;

/// The parsed arguments.
struct ReadArgs {
    /// The maximum number of entries per stream; 0 means no limit.
    count: usize,
    /// The `BLOCK` timeout in milliseconds; 0 blocks forever.
    block: Option<u64>,
    group: Option<GroupReader>,
    keys: Vec<Bytes>,
    /// The unparsed ID argument for each key.
    after: Vec<Bytes>,
}

const UNBALANCED: &str = "ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must \
    be specified.";
const NO_LAST: &str = "ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the \
    history of this consumer by specifying a proper ID, or use the > ID to get new messages. The $ ID \
    would just return an empty result set.";
const NO_NEW: &str = "ERR The > ID can be specified only when calling XREADGROUP using the GROUP \
    <group> <consumer> option.";

impl ReadArgs {
    fn parse(argv: &Argv, in_script: bool) -> Result<ReadArgs, CommandError> {
        let is_xreadgroup = is_keyword(&argv[0], "xreadgroup");
        let require_xreadgroup = |option: &str| {
            if is_xreadgroup {
                Ok(())
            } else {
                Err(CommandError::text(format!(
                    "ERR The {option} option is only supported by XREADGROUP. You called XREAD instead."
                )))
            }
        };
        let mut args =
            ReadArgs { count: 0, block: None, group: None, keys: Vec::new(), after: Vec::new() };
        let (mut group, mut no_ack) = (None, false);
        let mut rest = &argv[1..];
        loop {
            rest = match rest {
                [word, _, ..] if is_keyword(word, "block") && in_script => {
                    return Err(CommandError::text(format!(
                        "ERR {} command is not allowed with BLOCK option from scripts",
                        text(&argv[0])
                    )));
                }
                [word, value, others @ ..] if is_keyword(word, "block") => {
                    args.block = Some(timeout(value)?);
                    others
                }
                [word, value, others @ ..] if is_keyword(word, "count") => {
                    args.count = usize::try_from(int(value)?).unwrap_or(0);
                    others
                }
                [word, names @ ..] if is_keyword(word, "streams") && !names.is_empty() => {
                    if !names.len().is_multiple_of(2) {
                        return Err(CommandError::text(UNBALANCED));
                    }
                    let (keys, after) = names.split_at(names.len() / 2);
                    (args.keys, args.after) = (keys.to_vec(), after.to_vec());
                    break;
                }
                [word, group_name, name, others @ ..] if is_keyword(word, "group") => {
                    require_xreadgroup("GROUP")?;
                    group = Some((group_name.clone(), name.clone()));
                    others
                }
                [word, others @ ..] if is_keyword(word, "noack") => {
                    require_xreadgroup("NOACK")?;
                    no_ack = true;
                    others
                }
                _ => return Err(CommandError::Syntax),
            };
        }
        if is_xreadgroup && group.is_none() {
            return Err(CommandError::text("ERR Missing GROUP option for XREADGROUP"));
        }
        args.group = group.map(|(group, name)| GroupReader { group, name, no_ack });
        Ok(args)
    }

    fn max_count(&self) -> usize {
        if self.count == 0 { usize::MAX } else { self.count }
    }
}

fn timeout(word: &Bytes) -> Result<u64, CommandError> {
    let not_integer = |_| CommandError::text("ERR timeout is not an integer or out of range");
    u64::try_from(int(word).map_err(not_integer)?)
        .map_err(|_| CommandError::text("ERR timeout is negative"))
}

pub(super) fn xread(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let args = ReadArgs::parse(argv, db.in_script)?;
    db.prevent_propagation();
    let after = args.resolve(db)?;
    let reply = args.read(db, &after)?;
    if let (Reply::NilArray, Some(ms)) = (&reply, args.block) {
        let until = (ms != 0).then(|| db.now + Millis(ms));
        let count = if args.count == 0 { BLOCKED_DEFAULT_COUNT } else { args.count };
        let operation = BlockedOperation::Read(StreamReader { after, count, group: args.group });
        db.wait = Some(KeyWait { operation, keys: args.keys, until });
    }
    Ok(reply)
}

impl ReadArgs {
    /// Resolves the ID arguments against the current streams. `>` becomes the maximum ID.
    fn resolve(&self, db: &mut Db<'_>) -> Result<Vec<StreamId>, CommandError> {
        let (ids, reads_last_entry) =
            (self.keys.iter().zip(&self.after), db.rules.reads_last_entry);
        ids.map(|(key, word)| {
            let stream = db.get::<Stream>(key)?;
            if let Some(GroupReader { group, .. }) = &self.group {
                let has_group = stream.is_some_and(|stream| stream.group(group).is_some());
                if !has_group {
                    return Err(no_group(key, group));
                }
            }
            match (&word[..], &self.group) {
                (b"$", Some(_)) => Err(CommandError::text(NO_LAST)),
                (b"$", None) => Ok(stream.map_or(StreamId::MIN, |stream| stream.metadata.last)),
                (b"+", None) if reads_last_entry => {
                    let last = stream
                        .and_then(|stream| stream.last_entry())
                        .and_then(|entry| entry.id.previous());
                    Ok(last.or(stream.map(|stream| stream.metadata.last)).unwrap_or(StreamId::MIN))
                }
                (b">", None) => Err(CommandError::text(NO_NEW)),
                (b">", Some(_)) => Ok(StreamId::MAX),
                (word, _) => id(word),
            }
        })
        .collect()
    }

    fn read(&self, db: &mut Db<'_>, after: &[StreamId]) -> CommandResult {
        let mut found = Vec::new();
        for (key, &after) in self.keys.iter().zip(after) {
            let Some(stream) = db.get::<Stream>(key)? else { continue };
            let last_id = stream.last_entry().map(|entry| entry.id);
            let has_after = |id: StreamId| last_id.is_some_and(|last_id| id < last_id);
            let rows = match &self.group {
                None if has_after(after) => read(stream, after, self.max_count()),
                None => continue,
                Some(consumer) if after != StreamId::MAX => db.without_counting_lookups(|db| {
                    consumer.redeliver_pending(db, key, after, self.max_count())
                })?,
                Some(consumer) => {
                    let group = stream.group(&consumer.group);
                    if !group.is_some_and(|group| has_after(group.last)) {
                        continue;
                    }
                    db.without_counting_lookups(|db| {
                        consumer.deliver_new(db, key, self.max_count())
                    })?
                }
            };
            found.push((Reply::Bulk(key.clone()), Reply::Array(rows)));
        }
        if found.is_empty() {
            return Ok(Reply::NilArray);
        }
        Ok(by_stream(found))
    }
}

fn no_group(key: &[u8], group: &[u8]) -> CommandError {
    let (key, group) = (text(key), text(group));
    CommandError::text(format!(
        "NOGROUP No such key '{key}' or consumer group '{group}' in XREADGROUP with GROUP option"
    ))
}
