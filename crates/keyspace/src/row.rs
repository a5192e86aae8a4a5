//! The command table's entry type, with a command's name, arity, flags, key positions and handler, and helpers to
//! declare entries.
//!
//! Each file in `commands` lists the entries for its commands. The checks before execution, `COMMAND` and error
//! messages read them. The arities and flags come from the JSON files in Redis's src/commands (7.0.15).

use super::{CommandResult, Db, KeyPositions};
use slotlab_common::primitives::Argv;

/// A command, or a subcommand of one.
pub struct CommandRow<E: Executor> {
    /// The name in lower case. A subcommand's includes its container: `cluster|keyslot`.
    pub name: &'static str,
    /// The number of arguments, including the name. `-n` means at least `n`.
    pub arity: i32,
    /// The command's flags.
    pub flags: CommandFlags,
    /// The positions of its key arguments.
    pub keys: KeyPositions,
    /// The implementation.
    pub handler: Handler<E>,
    /// The subcommands of a container command, such as `CLUSTER`.
    pub subcommands: &'static [CommandRow<E>],
}

/// A server that executes commands. It defines the types of its [`Handler::Server`] functions.
pub trait Executor: 'static {
    /// The context passed to a handler.
    type Call<'a>;
    /// The result of a handler.
    type Outcome;
}

/// The implementation of a command.
pub enum Handler<E: Executor> {
    /// A function that needs only the keyspace.
    Data(fn(&mut Db<'_>, &Argv) -> CommandResult),
    /// A function that needs the whole server.
    Server(fn(&mut E, &mut E::Call<'_>) -> E::Outcome),
    /// The `HELP` subcommand of a container.
    Help,
    /// None: the command only contains subcommands.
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
            /// No flags.
            pub const NONE: CommandFlags = CommandFlags(0);
            $(
                #[doc = concat!("`", $word, "`")]
                pub const $name: CommandFlags = CommandFlags(1 << $bit);
            )*
            /// The names of the set flags that `COMMAND INFO` shows.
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

/// Flags that `COMMAND INFO` does not show.
impl CommandFlags {
    /// A write whose lookups still count as `keyspace_hits` and `keyspace_misses`.
    pub const COUNTS_LOOKUPS: CommandFlags = CommandFlags(1 << 19);
    /// Not a write, but it may be propagated to replicas. In Redis: `CMD_MAY_REPLICATE`.
    pub const MAY_REPLICATE: CommandFlags = CommandFlags(1 << 20);
    /// Allowed on a subscribed RESP2 connection.
    pub const WHILE_SUBSCRIBED: CommandFlags = CommandFlags(1 << 21);
    /// Executed immediately inside `MULTI` instead of being queued.
    pub const NEVER_QUEUED: CommandFlags = CommandFlags(1 << 22);
    /// The key arguments are shard channels.
    pub const SHARD_CHANNELS: CommandFlags = CommandFlags(1 << 23);
    /// It is refused unless the configuration enables it. In Redis: `CMD_PROTECTED`.
    pub const PROTECTED: CommandFlags = CommandFlags(1 << 24);
    /// Serving the command after it blocked does not count as a change for save points.
    pub const SERVED_UNCOUNTED: CommandFlags = CommandFlags(1 << 25);
    /// Runs a script, and accesses keys only through the script's commands.
    pub const RUNS_SCRIPT: CommandFlags = CommandFlags(1 << 26);
    /// The key access flags depend on the command's options, not only on its key specifications.
    pub const VARIABLE_KEY_FLAGS: CommandFlags = CommandFlags(1 << 27);
}

impl CommandFlags {
    /// Whether any flag of `other` is set.
    pub const fn has(self, other: CommandFlags) -> bool {
        self.0 & other.0 != 0
    }
    /// The union of both sets of flags.
    pub const fn or(self, other: CommandFlags) -> CommandFlags {
        CommandFlags(self.0 | other.0)
    }
}

/// The flags of a read-only command.
pub const READ: CommandFlags = CommandFlags::READONLY;
/// The flags of a read-only command that Redis marks `fast`.
pub const READ_FAST: CommandFlags = READ.or(CommandFlags::FAST);
/// The flags of a write command that is allowed when memory is full.
pub const WRITE: CommandFlags = CommandFlags::WRITE;
/// `WRITE`, for a command that Redis marks `fast`.
pub const WRITE_FAST: CommandFlags = WRITE.or(CommandFlags::FAST);
/// The flags of a write command that may use more memory (`denyoom`).
pub const GROW: CommandFlags = WRITE.or(CommandFlags::DENYOOM);
/// `GROW`, for a command that Redis marks `fast`.
pub const GROW_FAST: CommandFlags = GROW.or(CommandFlags::FAST);

/// `GROW`, for a command that also reads keys, so that its lookups count as hits and misses.
pub const DERIVE: CommandFlags = GROW.or(CommandFlags::COUNTS_LOOKUPS);

/// Two keys, at positions 1 and 2: a source and a destination.
pub const TWO_KEYS: KeyPositions = KeyPositions::Range { first: 1, last: 2, step: 1 };
/// All arguments are keys except the last, which is a timeout.
pub const ALL_BUT_LAST: KeyPositions = KeyPositions::Range { first: 1, last: -2, step: 1 };

/// A single key at position `at`.
pub const fn key(at: usize) -> KeyPositions {
    KeyPositions::Range { first: at, last: at as i32, step: 1 }
}

/// Keys from `first` to the end.
pub const fn keys_from(first: usize) -> KeyPositions {
    KeyPositions::Range { first, last: -1, step: 1 }
}

/// The entry for a command that needs only the keyspace.
pub const fn data<E: Executor>(
    name: &'static str,
    arity: i32,
    flags: CommandFlags,
    keys: KeyPositions,
    handler: fn(&mut Db<'_>, &Argv) -> CommandResult,
) -> CommandRow<E> {
    CommandRow { name, arity, flags, keys, handler: Handler::Data(handler), subcommands: &[] }
}

/// The entry for a command that only contains subcommands.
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
        keys: KeyPositions::None,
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
        keys: KeyPositions::None,
        handler: Handler::Help,
        subcommands: &[],
    }
}

impl<E: Executor> CommandRow<E> {
    /// Whether the arity allows `words` arguments, including the name.
    pub fn accepts_arg_count(&self, words: usize) -> bool {
        let words = words as i32;
        if self.arity < 0 { -self.arity <= words } else { self.arity == words }
    }
    /// Whether its lookups count as `keyspace_hits` and `keyspace_misses`.
    pub fn reads_values(&self) -> bool {
        self.flags.has(CommandFlags::READONLY.or(CommandFlags::COUNTS_LOOKUPS))
    }

    /// Whether the command can have key arguments, and so can be redirected.
    pub fn may_have_keys(&self) -> bool {
        self.keys != KeyPositions::None
    }
    /// The top-level name: `cluster` for `cluster|keyslot`.
    pub fn container(&self) -> &'static str {
        self.name.split_once('|').map_or(self.name, |(first, _)| first)
    }

    /// The name without its container: `keyslot` for `cluster|keyslot`.
    pub fn short_name(&self) -> &'static str {
        self.name.split_once('|').map_or(self.name, |(_, sub)| sub)
    }
}
