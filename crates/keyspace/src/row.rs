//! What a command is: a row with its name, arity, flags, keys and handler.
//!
//! Each family file holds the rows of its commands; the gate, COMMAND and the errors read them. In
//! Redis: the JSON files of src/commands (7.0.15), which the rows' numbers and flags were read from.

use super::{Answer, Db, KeyPlaces};
use crate::words::Argv;

/// A command, or a subcommand of one.
pub struct CommandRow<E: Executor> {
    /// Its name in lower case; of a subcommand with its container: `cluster|keyslot`.
    pub name: &'static str,
    /// How many words, its own included; negative: at least so many.
    pub arity: i32,
    /// What it is.
    pub flags: CommandFlags,
    /// Which of its words are keys.
    pub keys: KeyPlaces,
    /// What it does.
    pub handler: Handler<E>,
    /// Its subcommands, if it is only a name for those.
    pub subcommands: &'static [CommandRow<E>],
}

/// Whoever runs commands. It has some of its own, in the same table, and what those get is its business.
pub trait Executor: 'static {
    /// One command on its way.
    type Call<'a>;
    /// What comes of it.
    type Outcome;
}

/// What a command does.
pub enum Handler<E: Executor> {
    /// Something with keys, and nothing else.
    Data(fn(&mut Db<'_>, &Argv) -> Answer),
    /// Something with the whole process.
    Server(fn(&mut E, &mut E::Call<'_>) -> E::Outcome),
    /// It says what its siblings do.
    Help,
    /// Nothing: it is only a name for its subcommands.
    Container,
}

impl<E: Executor> std::fmt::Debug for CommandRow<E> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.name)
    }
}

/// Flags of commands, as COMMAND INFO names them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CommandFlags(u32);

macro_rules! flags {
    ($($bit:literal $name:ident $word:literal)*) => {
        impl CommandFlags {
            /// None of them.
            pub const NONE: CommandFlags = CommandFlags(0);
            $(
                #[doc = concat!("`", $word, "`")]
                pub const $name: CommandFlags = CommandFlags(1 << $bit);
            )*
            /// Their words.
            pub fn words(self) -> impl Iterator<Item = &'static str> {
                [$((CommandFlags::$name, $word)),*].into_iter().filter(move |f| self.has(f.0)).map(|f| f.1)
            }
        }
    };
}
flags! {
    0 WRITE "write" 1 READONLY "readonly" 2 DENYOOM "denyoom" 3 ADMIN "admin" 4 PUBSUB "pubsub"
    5 NOSCRIPT "noscript" 6 BLOCKING "blocking" 7 LOADING "loading" 8 STALE "stale"
    9 SKIP_MONITOR "skip_monitor" 10 SKIP_SLOWLOG "skip_slowlog" 11 ASKING "asking" 12 FAST "fast"
    13 NO_AUTH "no_auth" 14 NO_MANDATORY_KEYS "no_mandatory_keys"
    15 NO_ASYNC_LOADING "no_async_loading" 16 NO_MULTI "no_multi" 17 MOVABLE "movablekeys"
    18 ALLOW_BUSY "allow_busy"
}

/// What decides here, and COMMAND INFO does not show.
impl CommandFlags {
    /// It writes, and what it reads for that are hits and misses of INFO all the same.
    pub const COUNTS_LOOKUPS: CommandFlags = CommandFlags(1 << 19);
    /// It is no write, but replicas may hear of it. In Redis: `CMD_MAY_REPLICATE`.
    pub const MAY_REPLICATE: CommandFlags = CommandFlags(1 << 20);
    /// A RESP2 connection may ask it while it is subscribed.
    pub const WHILE_SUBSCRIBED: CommandFlags = CommandFlags(1 << 21);
    /// It runs at once between MULTI and EXEC.
    pub const NEVER_QUEUED: CommandFlags = CommandFlags(1 << 22);
    /// Its keys are channels of a shard, which cannot be missing.
    pub const SHARD_CHANNELS: CommandFlags = CommandFlags(1 << 23);
    /// It is refused unless the configuration enables it. In Redis: `CMD_PROTECTED`.
    pub const PROTECTED: CommandFlags = CommandFlags(1 << 24);
    /// What it takes after a wait is not counted as a change: the push was one.
    pub const SERVED_UNCOUNTED: CommandFlags = CommandFlags(1 << 25);
    /// It reads nothing itself; the commands of its script do.
    pub const RUNS_SCRIPT: CommandFlags = CommandFlags(1 << 26);
    /// Its options decide how its key is used, so COMMAND GETKEYS asks it and no table.
    pub const TELLS_KEY_USE: CommandFlags = CommandFlags(1 << 27);
}

impl CommandFlags {
    /// Whether any of `other` is among them.
    pub const fn has(self, other: CommandFlags) -> bool {
        self.0 & other.0 != 0
    }
    /// With all of `other`.
    pub const fn or(self, other: CommandFlags) -> CommandFlags {
        CommandFlags(self.0 | other.0)
    }
}

/// A command that reads.
pub const READ: CommandFlags = CommandFlags::READONLY;
/// One that reads and takes no time.
pub const READ_FAST: CommandFlags = READ.or(CommandFlags::FAST);
/// A command that writes, but never needs memory.
pub const WRITE: CommandFlags = CommandFlags::WRITE;
/// One that takes no time.
pub const WRITE_FAST: CommandFlags = WRITE.or(CommandFlags::FAST);
/// A command that writes and may need memory.
pub const GROW: CommandFlags = WRITE.or(CommandFlags::DENYOOM);
/// One that takes no time.
pub const GROW_FAST: CommandFlags = GROW.or(CommandFlags::FAST);

/// One that makes what it writes of what it reads.
pub const DERIVE: CommandFlags = GROW.or(CommandFlags::COUNTS_LOOKUPS);

/// A source and a destination.
pub const TWO: KeyPlaces = KeyPlaces::Range { first: 1, last: 2, step: 1 };
/// Keys, then a timeout.
pub const BUT_LAST: KeyPlaces = KeyPlaces::Range { first: 1, last: -2, step: 1 };

/// Keys at one place only.
pub const fn key(at: usize) -> KeyPlaces {
    KeyPlaces::Range { first: at, last: at as i32, step: 1 }
}

/// Keys from `first` to the end.
pub const fn keys_from(first: usize) -> KeyPlaces {
    KeyPlaces::Range { first, last: -1, step: 1 }
}

/// A row for a command on keys.
pub const fn data<E: Executor>(
    name: &'static str,
    arity: i32,
    flags: CommandFlags,
    keys: KeyPlaces,
    handler: fn(&mut Db<'_>, &Argv) -> Answer,
) -> CommandRow<E> {
    CommandRow { name, arity, flags, keys, handler: Handler::Data(handler), subcommands: &[] }
}

/// A row for a name that is only a container of subcommands.
pub const fn group<E: Executor>(
    name: &'static str,
    arity: i32,
    subcommands: &'static [CommandRow<E>],
) -> CommandRow<E> {
    let handler = Handler::Container;
    CommandRow {
        name,
        arity,
        flags: CommandFlags::NONE,
        keys: KeyPlaces::None,
        handler,
        subcommands,
    }
}

/// The row of `<container>|help`.
pub const fn help<E: Executor>(name: &'static str) -> CommandRow<E> {
    let flags = CommandFlags::LOADING.or(CommandFlags::STALE);
    CommandRow {
        name,
        arity: 2,
        flags,
        keys: KeyPlaces::None,
        handler: Handler::Help,
        subcommands: &[],
    }
}

impl<E: Executor> CommandRow<E> {
    /// Whether so many words are allowed.
    pub fn takes(&self, words: usize) -> bool {
        let words = words as i32;
        if self.arity < 0 { -self.arity <= words } else { self.arity == words }
    }
    /// Whether the values that it looks up are hits and misses of INFO.
    pub fn reads_values(&self) -> bool {
        self.flags.has(CommandFlags::READONLY.or(CommandFlags::COUNTS_LOOKUPS))
    }

    /// Whether redirection looks at it: it may have keys.
    pub fn may_have_keys(&self) -> bool {
        self.keys != KeyPlaces::None
    }
    /// The first word of its name.
    pub fn container(&self) -> &'static str {
        self.name.split_once('|').map_or(self.name, |(first, _)| first)
    }

    /// A subcommand's own name.
    pub fn short_name(&self) -> &'static str {
        self.name.split_once('|').map_or(self.name, |(_, sub)| sub)
    }
}
