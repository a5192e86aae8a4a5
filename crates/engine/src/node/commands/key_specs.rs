//! Key specifications: how a client finds the keys of a command that it does not know.
//!
//! A specification has two steps: where the search begins (`begin_search`), and how to find the keys from there
//! (`find_keys`). In Redis: `keySpec` (server.h), `getKeysUsingKeySpecs` (db.c).

use bytes::Bytes;
use slotlab_common::model::config::strict_integer;
use slotlab_common::primitives::Reply;
use slotlab_keyspace::arguments::is_keyword;

/// One group of keys of a command.
#[derive(Clone, Copy, Debug)]
pub(super) struct KeySpec {
    /// The keys' access flags, such as `RO access`.
    pub flags: &'static str,
    begin: BeginSearch,
    find: FindKeys,
    notes: Option<&'static str>,
}

/// The `begin_search` step: the argument at which the search for keys starts.
#[derive(Clone, Copy, Debug)]
enum BeginSearch {
    Unknown,
    /// At this argument index.
    Index(i64),
    /// After the first `keyword` found from index `start`. A negative `start` searches backwards from the end.
    Keyword {
        keyword: &'static str,
        start: i64,
    },
}

/// The `find_keys` step: which arguments are keys, relative to the start position.
#[derive(Clone, Copy, Debug)]
enum FindKeys {
    Unknown,
    /// Keys up to `last`, which is relative to the first key, or to the end if negative. A nonzero `limit` takes only
    /// `1 / limit` of the remaining arguments.
    Range {
        last: i64,
        step: i64,
        limit: i64,
    },
    /// The argument at offset `count` gives the number of keys, and the keys begin at offset `first`.
    Counted {
        count: i64,
        first: i64,
        step: i64,
    },
}

/// The arguments do not fit the specification, or the specification is unknown or incomplete.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct KeySpecError;

impl KeySpec {
    /// Parses tab-separated flags, steps and notes, such as `RO access`, `index 1`, `range 0 1 0`.
    pub(super) fn read(line: &'static str) -> KeySpec {
        let mut cells = line.split('\t');
        let flags = cells.next().unwrap_or_default();
        let begin = BeginSearch::read(cells.next().unwrap_or_default());
        let find = FindKeys::read(cells.next().unwrap_or_default());
        KeySpec { flags, begin, find, notes: cells.next() }
    }
    /// Whether the argument is routed like a key but is not one, such as a shard channel.
    pub(super) fn is_no_key(&self) -> bool {
        self.has("not_key")
    }
    /// Whether the access flags depend on the arguments, so that only the command's own code can determine them.
    pub(super) fn has_variable_flags(&self) -> bool {
        self.has("variable_flags")
    }
    fn has(&self, flag: &str) -> bool {
        self.flags.split(' ').any(|one| one == flag)
    }
    /// The specification as `COMMAND INFO` reports it.
    pub(super) fn reply(&self) -> Reply {
        let notes = self.notes.map(|notes| ("notes", Reply::bulk(notes)));
        let rest = [
            ("flags", flags(self.flags)),
            ("begin_search", self.begin.reply()),
            ("find_keys", self.find.reply()),
        ];
        map(notes.into_iter().chain(rest))
    }
    /// The argument indexes of the keys in a request.
    pub(super) fn key_indices(&self, words: &[Bytes]) -> Result<Vec<usize>, KeySpecError> {
        let Some(begin) = self.begin.start_index(words)? else { return Ok(Vec::new()) };
        let len = words.len() as i64;
        let (first, last, step) = match self.find {
            FindKeys::Unknown => return Err(KeySpecError),
            FindKeys::Range { last, step, .. } if 0 <= last => (begin, begin + last, step),
            FindKeys::Range { last, step, limit: 0 } => (begin, len + last, step),
            FindKeys::Range { last, step, limit } => {
                (begin, begin + (len - begin) / limit + last, step)
            }
            FindKeys::Counted { count, first, step } => {
                let word = usize::try_from(begin + count).ok().and_then(|at| words.get(at));
                let count = word.and_then(|word| strict_integer(word)).filter(|count| 0 <= *count);
                let first = begin + first;
                // Redis keeps the number in C's `int`.
                (first, first + i64::from(count.ok_or(KeySpecError)? as i32) - 1, step)
            }
        };
        if len <= last || last < first || len <= first || self.has("incomplete") {
            return Err(KeySpecError);
        }
        Ok((first..=last).step_by(step.max(1) as usize).map(|index| index as usize).collect())
    }
}

impl BeginSearch {
    fn read(cell: &'static str) -> BeginSearch {
        match cell.split(' ').collect::<Vec<_>>()[..] {
            ["index", at] => BeginSearch::Index(number(at)),
            ["keyword", keyword, start] => BeginSearch::Keyword { keyword, start: number(start) },
            _ => BeginSearch::Unknown,
        }
    }
    fn reply(self) -> Reply {
        match self {
            BeginSearch::Unknown => step("unknown", []),
            BeginSearch::Index(at) => step("index", [("index", Reply::Int(at))]),
            BeginSearch::Keyword { keyword, start } => step(
                "keyword",
                [("keyword", Reply::bulk(keyword)), ("startfrom", Reply::Int(start))],
            ),
        }
    }
    fn start_index(self, words: &[Bytes]) -> Result<Option<i64>, KeySpecError> {
        match self {
            BeginSearch::Unknown => Err(KeySpecError),
            BeginSearch::Index(at) => Ok(Some(at)),
            BeginSearch::Keyword { keyword, start } => {
                let len = words.len() as i64;
                // The last argument is never the keyword, nor is the second when searching backwards: no key could
                // follow.
                let search_order: Vec<i64> = match start {
                    1.. => (start..len - 1).collect(),
                    _ => (2..=len + start).rev().collect(),
                };
                let found =
                    search_order.into_iter().find(|&at| is_keyword(&words[at as usize], keyword));
                Ok(found.map(|at| at + 1))
            }
        }
    }
}

impl FindKeys {
    fn read(cell: &'static str) -> FindKeys {
        match cell.split(' ').collect::<Vec<_>>()[..] {
            ["range", last, step, limit] => {
                FindKeys::Range { last: number(last), step: number(step), limit: number(limit) }
            }
            ["keynum", count, first, step] => {
                FindKeys::Counted { count: number(count), first: number(first), step: number(step) }
            }
            _ => FindKeys::Unknown,
        }
    }
    fn reply(self) -> Reply {
        let int = Reply::Int;
        match self {
            FindKeys::Unknown => step("unknown", []),
            FindKeys::Range { last, step: by, limit } => {
                step("range", [("lastkey", int(last)), ("keystep", int(by)), ("limit", int(limit))])
            }
            FindKeys::Counted { count, first, step: by } => step(
                "keynum",
                [("keynumidx", int(count)), ("firstkey", int(first)), ("keystep", int(by))],
            ),
        }
    }
}

fn step<const N: usize>(kind: &'static str, spec: [(&'static str, Reply); N]) -> Reply {
    map([("type", Reply::bulk(kind)), ("spec", map(spec))])
}

fn map(pairs: impl IntoIterator<Item = (&'static str, Reply)>) -> Reply {
    Reply::Map(pairs.into_iter().map(|(name, value)| (Reply::bulk(name), value)).collect())
}

fn number(text: &str) -> i64 {
    text.parse().unwrap_or_default()
}

/// Converts space-separated flags to a set reply.
pub(super) fn flags(words: &'static str) -> Reply {
    let words = words.split(' ').filter(|word| !word.is_empty());
    Reply::Set(words.map(|word| Reply::Simple(Bytes::from_static(word.as_bytes()))).collect())
}
