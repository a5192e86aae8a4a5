//! `notify-keyspace-events`: which events of keys are published, and on which channels.
//!
//! An event belongs to a class, and a class is a letter: `l` for lists, `x` for what expired. Two letters more
//! are no classes: `K` publishes on the key's channel, `E` on the event's.
//! In Redis: `keyspaceEventsStringToFlags` and back, `notifyKeyspaceEvent` (notify.c).

use super::complaint::Complaint;
use super::setting::ConfigValue;
use serde::{Deserialize, Serialize};

/// All letters, in the order of CONFIG GET.
const LETTERS: &str = "g$lshzxetdnKEm";
/// What `A` stands for; neither new keys nor missed ones are in it.
const ALL: &str = "g$lshzxetd";

/// Which events are in which class. There are no modules.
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
    fn of(text: &str) -> Result<Events, Complaint> {
        let all = text.replace('A', ALL);
        let bit =
            |letter| LETTERS.find(letter).map(|place| 1 << place).ok_or(Complaint::EventClass);
        all.chars().try_fold(0, |bits, letter| Ok(bits | bit(letter)?)).map(Events)
    }
    /// One bit for each letter. Fingerprints contain it, so a letter keeps its bit.
    #[doc(hidden)]
    pub const fn bits(self) -> u16 {
        self.0
    }
    /// Whether a flag, such as `K` or `x`, is set. The alias `A` is not itself a flag.
    pub fn has(self, letter: char) -> bool {
        LETTERS.find(letter).is_some_and(|place| self.0 & 1 << place != 0)
    }
    /// Whether the class of an event, such as `lpush`, is enabled. `K` and `E` are not checked.
    pub fn is_enabled_for(self, event: &str) -> bool {
        let class = || CLASSES.iter().find(|(_, events)| events.contains(&event));
        self.0 != 0 && class().is_some_and(|(letter, _)| self.has(*letter))
    }
    #[doc(hidden)]
    pub fn tell(self, event: &str) -> bool {
        self.is_enabled_for(event)
    }
}

impl ConfigValue for Events {
    /// Beside `A`, a real server does not say `n`, though it has it.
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

/// The letters as they were written, if all of them mean something.
pub(super) fn checked(text: &str) -> Result<String, Complaint> {
    Events::of(text).map(|_| text.to_owned())
}
