//! Parses and formats `notify-keyspace-events`, which selects the keyspace events that are published and their
//! channels.
//!
//! Each event belongs to a class, which is written as a letter, such as `l` for lists and `x` for expired keys. Two
//! more letters select channels: `K` publishes on the key's channel, and `E` on the event's.
//! In Redis: `keyspaceEventsStringToFlags` and its inverse, `notifyKeyspaceEvent` (notify.c).

use super::errors::ConfigError;
use super::setting::ConfigValue;
use serde::{Deserialize, Serialize};

/// All letters, in the order of CONFIG GET.
const LETTERS: &str = "g$lshzxetdnKEm";
/// The classes that the alias `A` stands for. It excludes new keys (`n`) and key misses (`m`).
const ALL: &str = "g$lshzxetd";

/// The events of each class. The module class has none, since modules are not simulated.
const CLASSES: [(char, &[&str]); 11] = [
    ('g', &["del", "expire", "persist", "rename_from", "rename_to", "copy_to", "restore"]),
    ('$', &["set", "setrange", "append", "incrby", "incrbyfloat", "setbit", "pfadd"]),
    ('l', &["lpush", "rpush", "lpop", "rpop", "linsert", "lset", "lrem", "ltrim", "sortstore"]),
    ('s', &["sadd", "srem", "spop", "sinterstore", "sunionstore", "sdiffstore"]),
    ('h', &["hset", "hincrby", "hincrbyfloat", "hdel"]),
    (
        'z',
        &[
            "zadd",
            "zincr",
            "zrem",
            "zremrangebyrank",
            "zremrangebyscore",
            "zremrangebylex",
            "zpopmin",
            "zpopmax",
            "zrangestore",
            "zunionstore",
            "zinterstore",
            "zdiffstore",
            "geosearchstore",
            "georadiusstore",
        ],
    ),
    ('x', &["expired"]),
    ('e', &["evicted"]),
    (
        't',
        &[
            "xadd",
            "xtrim",
            "xdel",
            "xsetid",
            "xgroup-create",
            "xgroup-setid",
            "xgroup-destroy",
            "xgroup-createconsumer",
            "xgroup-delconsumer",
        ],
    ),
    ('n', &["new"]),
    ('m', &["keymiss"]),
];

/// The flags of `notify-keyspace-events`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Events(u16);

impl Events {
    fn of(text: &str) -> Result<Events, ConfigError> {
        let all = text.replace('A', ALL);
        let bit = |letter| {
            LETTERS
                .find(letter)
                .map(|bit_index| 1 << bit_index)
                .ok_or(ConfigError::InvalidEventClass)
        };
        all.chars().try_fold(0, |bits, letter| Ok(bits | bit(letter)?)).map(Events)
    }
    /// The flags, with one bit for each letter. Fingerprints contain this value, so a letter's bit must never change.
    pub const fn bits(self) -> u16 {
        self.0
    }
    /// Whether a flag, such as `K` or `x`, is set. The alias `A` is not itself a flag.
    pub fn has(self, letter: char) -> bool {
        LETTERS.find(letter).is_some_and(|bit_index| self.0 & 1 << bit_index != 0)
    }
    /// Whether the class of an event, such as `lpush`, is enabled. `K` and `E` are not checked.
    pub fn is_enabled_for(self, event: &str) -> bool {
        let class = || CLASSES.iter().find(|(_, events)| events.contains(&event));
        self.0 != 0 && class().is_some_and(|(letter, _)| self.has(*letter))
    }
}

impl ConfigValue for Events {
    /// Like a real server, this omits `n` when it prints `A`, even if `n` is set.
    fn read(&self) -> String {
        let has_all = ALL.chars().all(|letter| self.has(letter));
        let folded = |letter: &char| has_all && (ALL.contains(*letter) || *letter == 'n');
        let rest = LETTERS.chars().filter(|letter| self.has(*letter) && !folded(letter));
        if has_all { "A" } else { "" }.chars().chain(rest).collect()
    }
    fn write(&mut self, text: &str) {
        *self = Events::of(text).expect("the shape of the directive fits its field");
    }
}

/// Returns the text unchanged if all its letters are valid flags.
pub(super) fn checked(text: &str) -> Result<String, ConfigError> {
    Events::of(text).map(|_| text.to_owned())
}
