//! Parses the arguments that `XADD` and `XTRIM` share: the trimming options and, for `XADD`, the entry ID.
//!
//! In Redis: `streamParseAddOrTrimArgsOrReply` (t_stream.c 7.0).

use super::{id, invalid_id};
use crate::CommandError;
use crate::arguments::{int, is_keyword};
use crate::stream::{NODE_ENTRIES, StreamId, Trim, TrimStrategy};
use bytes::Bytes;

/// The most nodes that approximate trimming removes when no `LIMIT` is given.
const DEFAULT_LIMIT_NODES: u64 = 100;

/// The command being parsed: `XADD` or `XTRIM`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum StreamCommand {
    Add,
    Trim,
}

/// The ID argument of `XADD`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum NewId {
    /// `*`: generate the ID from the current time.
    Time,
    /// `ms-*`: use the next sequence number within this millisecond.
    NextIn(u64),
    /// An explicit ID.
    Exactly(StreamId),
}

/// The parsed options.
#[derive(Debug)]
pub(super) struct StreamOptions {
    /// How to trim.
    pub(super) trim: Option<Trim>,
    /// The index of the `MAXLEN` or `MINID` threshold argument.
    pub(super) trim_at: usize,
    /// NOMKSTREAM.
    pub(super) only_if_exists: bool,
    /// The ID to give the new entry.
    pub(super) id: NewId,
    /// The index of the ID argument, or the number of arguments if there is none.
    pub(super) id_at: usize,
    limit: Option<u64>,
}

impl StreamOptions {
    /// Parses the options. `is_replayed` means from the master or the append-only file, to which no `LIMIT`
    /// applies.
    pub(super) fn parse(
        words: &[Bytes],
        command: StreamCommand,
        is_replayed: bool,
    ) -> Result<StreamOptions, CommandError> {
        let mut options = StreamOptions {
            trim: None,
            trim_at: 0,
            only_if_exists: false,
            id: NewId::Time,
            id_at: words.len(),
            limit: None,
        };
        let mut at = 2;
        while at < words.len() {
            match options.parse_option(words, at, command)? {
                Some(next) => at = next,
                None => {
                    options.id_at = at;
                    break;
                }
            }
        }
        options.limit(command, is_replayed)?;
        Ok(options)
    }

    /// Parses the option at index `at`. Returns the index of the next one, or `None` if this is the ID.
    fn parse_option(
        &mut self,
        words: &[Bytes],
        at: usize,
        command: StreamCommand,
    ) -> Result<Option<usize>, CommandError> {
        let (word, remaining) = (&words[at], words.len() - 1 - at);
        if command == StreamCommand::Add && word == "*" {
            Ok(None)
        } else if is_keyword(word, "maxlen") && 0 < remaining {
            self.parse_threshold(words, at, |word| {
                u64::try_from(int(word)?)
                    .map(TrimStrategy::MaxLen)
                    .map_err(|_| CommandError::text("ERR The MAXLEN argument must be >= 0."))
            })
        } else if is_keyword(word, "minid") && 0 < remaining {
            self.parse_threshold(words, at, |word| id(word).map(TrimStrategy::MinId))
        } else if is_keyword(word, "limit") && 0 < remaining {
            let negative = |_| CommandError::text("ERR The LIMIT argument must be >= 0.");
            self.limit = Some(u64::try_from(int(&words[at + 1])?).map_err(negative)?);
            Ok(Some(at + 2))
        } else if command == StreamCommand::Add && is_keyword(word, "nomkstream") {
            self.only_if_exists = true;
            Ok(Some(at + 1))
        } else if command == StreamCommand::Add {
            self.id = match StreamId::parse_open(word) {
                Some(ms) => NewId::NextIn(ms),
                None => StreamId::parse(word, 0).map(NewId::Exactly).ok_or_else(invalid_id)?,
            };
            Ok(None)
        } else {
            Err(CommandError::Syntax)
        }
    }

    /// Parses `MAXLEN` or `MINID` with its optional `~` or `=` and its threshold.
    fn parse_threshold(
        &mut self,
        words: &[Bytes],
        at: usize,
        parse_strategy: fn(&[u8]) -> Result<TrimStrategy, CommandError>,
    ) -> Result<Option<usize>, CommandError> {
        if self.trim.is_some() {
            return Err(CommandError::text(
                "ERR syntax error, MAXLEN and MINID options at the same time are not compatible",
            ));
        }
        let operator = words
            .get(at + 1)
            .filter(|operator| at + 2 < words.len() && (*operator == "~" || *operator == "="));
        let threshold_at = if operator.is_some() { at + 2 } else { at + 1 };
        let is_approximate = operator.is_some_and(|operator| operator == "~");
        self.trim = Some(Trim {
            strategy: parse_strategy(&words[threshold_at])?,
            is_approximate,
            limit: 0,
        });
        self.trim_at = threshold_at;
        Ok(Some(threshold_at + 1))
    }

    /// Checks `LIMIT` against the other options, and stores it, or its default, in `self.trim`.
    fn limit(&mut self, command: StreamCommand, is_replayed: bool) -> Result<(), CommandError> {
        let Some(trim) = &mut self.trim else {
            return match command {
                _ if self.limit.is_some_and(|limit| limit != 0) => Err(CommandError::text(
                    "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy",
                )),
                StreamCommand::Trim => Err(CommandError::text(
                    "ERR syntax error, XTRIM must be called with a trimming strategy",
                )),
                StreamCommand::Add if self.limit.is_some() && !is_replayed => {
                    Err(limit_needs_approximate())
                }
                StreamCommand::Add => Ok(()),
            };
        };
        match self.limit {
            _ if is_replayed => {}
            Some(_) if !trim.is_approximate => return Err(limit_needs_approximate()),
            Some(limit) => trim.limit = limit,
            None if trim.is_approximate => trim.limit = DEFAULT_LIMIT_NODES * NODE_ENTRIES as u64,
            None => {}
        }
        Ok(())
    }
}

fn limit_needs_approximate() -> CommandError {
    CommandError::text("ERR syntax error, LIMIT cannot be used without the special ~ option")
}
