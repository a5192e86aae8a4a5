//! Tracks the state of each connection in the differential test, such as whether it is blocked or in a transaction.

use super::grammar::{CONNECTIONS, NODES, REPLICA};
use super::value::Value;
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Millis};

/// The total number of connections. A `line` is an index into them.
pub(crate) const TOTAL_CONNECTIONS: usize = NODES * CONNECTIONS;
/// How often a blocked connection is skipped before it is reopened.
const PASSED_OVER: u32 = 12;

/// The ID and address by which a server identifies a connection.
#[derive(Clone, Default, Debug)]
pub(crate) struct ClientIdentity {
    /// CLIENT ID.
    id: String,
    /// Its address.
    address: String,
}

impl ClientIdentity {
    /// Read from CLIENT INFO.
    pub(crate) fn of(info: &Value) -> ClientIdentity {
        let text = String::from_utf8_lossy(info.text().unwrap_or_default()).into_owned();
        let field = |name: &str| {
            let found = text.split(' ').find_map(|word| word.strip_prefix(name));
            found.unwrap_or_default().to_owned()
        };
        ClientIdentity { id: field("id="), address: field("addr=") }
    }
}

/// Replaces placeholders such as `<id3>` and `<addr3>` with the ID and address of the connection with that index.
pub(crate) fn filled(argv: &Argv, handles: &[ClientIdentity]) -> Argv {
    let known = |word: &Bytes| {
        let text = std::str::from_utf8(word).ok()?.strip_prefix('<')?.strip_suffix('>')?;
        let (name, line) = text.split_at_checked(text.len().checked_sub(1)?)?;
        let handle = handles.get(line.parse::<usize>().ok()?)?;
        match name {
            "id" => Some(handle.id.clone()),
            "addr" => Some(handle.address.clone()),
            _ => None,
        }
    };
    Argv::new(argv.iter().map(|word| known(word).map_or(word.clone(), Bytes::from)))
}

/// The state of one test connection.
#[derive(Clone, Debug)]
pub(crate) struct Client {
    /// The last command sent, to which the next reply belongs.
    pub(crate) asked: Argv,
    /// The commands queued in its transaction.
    pub(crate) queue: Vec<Argv>,
    in_transaction: bool,
    waits: bool,
    passed_over: u32,
    /// The number of consecutive replies that only said that it is subscribed or in a transaction.
    stuck: u32,
    /// The number of upcoming replies that `CLIENT REPLY` suppresses.
    mute: u32,
    /// Whether `EXEC` has sent an incomplete array, which later replies will complete.
    is_owed: bool,
}

impl Default for Client {
    fn default() -> Client {
        Client {
            asked: Argv::new([""; 0]),
            queue: Vec::new(),
            in_transaction: false,
            waits: false,
            passed_over: 0,
            stuck: 0,
            mute: 0,
            is_owed: false,
        }
    }
}

impl Client {
    /// `None` if the connection can take a command, `Some(false)` to skip it, or `Some(true)` if it has been stuck for
    /// so long that it must be reopened.
    pub(crate) fn is_busy(&mut self) -> Option<bool> {
        if PASSED_OVER < self.stuck {
            return Some(true);
        }
        if !self.waits {
            return None;
        }
        self.passed_over += 1;
        Some(PASSED_OVER < self.passed_over)
    }
    /// Records a command and returns the one to send. In a transaction, random picks and partial scans cannot be
    /// verified afterwards, so they are replaced.
    pub(crate) fn prepare_command(&mut self, argv: &Argv) -> Argv {
        let argv = match () {
            () if self.is_owed => Argv::from("PING"),
            // With replies suppressed, the end of a blocking command could not be detected.
            () if self.mute != 0 && longest_wait(argv).is_some() => Argv::from("PING"),
            () if self.in_transaction => self.checkable(argv),
            () => argv.clone(),
        };
        self.asked = argv.clone();
        argv
    }
    /// Makes a queued command verifiable. A random pick is kept only if the whole collection was read just before it.
    /// `SPOP` removes different members on each side, so its key is not used afterwards.
    fn checkable(&self, argv: &Argv) -> Argv {
        let key = argv.get(1);
        let is_spop =
            |queued: &&Argv| queued.name() == "spop" && queued.get(2).is_none_or(|n| n != "100");
        let mut popped = self.queue.iter().filter(is_spop).filter_map(|queued| queued.get(1));
        if popped.any(|key| argv.contains(key)) {
            return Argv::from("PING");
        }
        let is_pick = ["spop", "srandmember", "hrandfield"].contains(&argv.name().as_str());
        let told = |last: &Argv| reads_whole_collection(last) && last.get(1) == key;
        if is_pick && self.queue.last().is_some_and(told) { argv.clone() } else { whole(argv) }
    }
    /// Whether it waits for a key, or for replicas.
    pub(crate) fn is_waiting(&self) -> bool {
        self.waits
    }
    /// Whether the reply to its `EXEC` is incomplete.
    pub(crate) fn is_owed(&self) -> bool {
        self.is_owed
    }
    /// Whether it is inside `MULTI`.
    pub(crate) fn in_transaction(&self) -> bool {
        self.in_transaction
    }
    /// How long to wait for the reply. A command that blocks for longer is left blocked.
    pub(crate) fn timeout(&self) -> Millis {
        const AT_ONCE: Millis = Millis(30);
        const USUAL: Millis = Millis(400);
        if self.mute != 0 || self.silences().is_some() {
            return Millis(3);
        }
        match longest_wait(&self.asked) {
            None if self.silences_itself() => AT_ONCE,
            None if ["migrate", "exec"].contains(&self.asked.name().as_str()) => Millis(20_000),
            None => Millis(1000),
            Some(Millis(0) | Millis(500..)) => AT_ONCE,
            Some(Millis(wait)) => Millis(USUAL.0 + wait),
        }
    }
    /// Updates the state from the replies received right after its command.
    pub(crate) fn on_replies(&mut self, answers: &[Value]) {
        let name = self.asked.name();
        self.mute = self.mute.saturating_sub(1);
        if self.is_owed && !answers.is_empty() {
            self.is_owed = false;
            self.asked = Argv::from("EXEC");
            // Later replies fill the places of the suppressed ones.
            let length = self.queue.len();
            self.queue = replied_commands(&self.queue);
            self.queue.resize(length, Argv::from("PING"));
        }
        if self.silences_itself() && answers.is_empty() {
            self.mute = 3;
            self.is_owed = true;
        } else if let Some(silenced) = self.silences().filter(|_| answers.is_empty()) {
            self.mute = silenced;
        } else if !answers.is_empty() {
            self.mute = 0;
        }
        self.waits = answers.is_empty() && self.mute == 0 && longest_wait(&self.asked).is_some();
        self.passed_over = 0;
        let says_little = |answer: &Value| match answer {
            Value::Line(b'-', text) => text.windows(13).any(|part| part == b"Can't execute"),
            answer => answer.is_line(b'+', "QUEUED"),
        };
        if answers.is_empty() && !self.waits {
            self.stuck += 2;
            return;
        }
        self.stuck = if answers.last().is_some_and(says_little) { self.stuck + 1 } else { 0 };
        match answers.last() {
            Some(answer) if name == "multi" && answer.is_line(b'+', "OK") => {
                self.in_transaction = true;
                self.queue.clear();
            }
            Some(answer) if answer.is_line(b'+', "QUEUED") => self.queue.push(self.asked.clone()),
            _ => {}
        }
        let ends = ["exec", "discard", "reset"].contains(&name.as_str()) && self.asked.len() == 1;
        self.in_transaction &= !ends;
    }
    /// Updates the state from a value that arrived during another connection's command.
    pub(crate) fn on_async_value(&mut self, value: &Value) {
        self.waits &= matches!(value, Value::Many(b'>', _));
    }

    /// Whether this `EXEC` runs a `CLIENT REPLY` that suppresses replies, possibly including the end of its own.
    fn silences_itself(&self) -> bool {
        self.asked.name() == "exec" && self.queue.iter().any(|argv| silences(argv).is_some())
    }
    /// The number of replies that the last command suppresses, if it is `CLIENT REPLY OFF` or `SKIP`.
    fn silences(&self) -> Option<u32> {
        silences(&self.asked)
    }
}

/// The commands of a transaction whose replies are not suppressed.
fn replied_commands(queue: &[Argv]) -> Vec<Argv> {
    let mut off = false;
    let mut said = Vec::new();
    for argv in queue {
        let silences = silences(argv);
        off |= silences == Some(u32::MAX);
        let words: Vec<_> = argv.iter().map(|word| word.to_ascii_lowercase()).collect();
        off &= words != ["client", "reply", "on"].map(|word| word.as_bytes().to_vec());
        if !off && silences.is_none() {
            said.push(argv.clone());
        }
    }
    said
}

fn silences(argv: &Argv) -> Option<u32> {
    let words: Vec<_> = argv.iter().map(|word| word.to_ascii_lowercase()).collect();
    match words.iter().map(Vec::as_slice).collect::<Vec<_>>()[..] {
        [b"client", b"reply", b"off"] => Some(u32::MAX),
        [b"client", b"reply", b"skip"] => Some(2),
        _ => None,
    }
}

/// Whether a command may block.
pub(crate) fn may_wait(argv: &Argv) -> bool {
    longest_wait(argv).is_some()
}

/// The timeout of a blocking command; `None` if it never blocks.
fn longest_wait(argv: &Argv) -> Option<Millis> {
    let seconds = |word: Option<&Bytes>| {
        let text = String::from_utf8_lossy(word?).into_owned();
        Some(Millis((text.parse::<f64>().unwrap_or(0.001).clamp(0.0, 1e6) * 1000.0) as u64))
    };
    let millis = |word: Option<&Bytes>| {
        let text = String::from_utf8_lossy(word?).into_owned();
        Some(Millis(text.parse().unwrap_or(1)))
    };
    match argv.name().as_str() {
        "blpop" | "brpop" | "bzpopmin" | "bzpopmax" | "blmove" | "brpoplpush" => {
            seconds(argv.last())
        }
        "blmpop" | "bzmpop" => seconds(argv.get(1)),
        "wait" => millis(argv.get(2)),
        "xread" | "xreadgroup" => {
            let block = argv.iter().position(|word| word.eq_ignore_ascii_case(b"block"))?;
            millis(argv.get(block + 1))
        }
        _ => None,
    }
}

/// Whether a command returns all elements of a set or hash.
pub(crate) fn reads_whole_collection(argv: &Argv) -> bool {
    ["smembers", "hgetall"].contains(&argv.name().as_str()) && argv.len() == 2
}

/// Rewrites a random pick or a partial scan so that it returns the whole collection.
fn whole(argv: &Argv) -> Argv {
    let with = |count: &[&str]| {
        let words = argv.iter().take(2).cloned();
        Argv::new(words.chain(count.iter().map(|word| Bytes::from((*word).to_owned()))))
    };
    match argv.name().as_str() {
        "spop" | "srandmember" | "hrandfield" if 1 < argv.len() => with(&["100"]),
        "scan" if 1 < argv.len() => with(&["COUNT", "10000"]),
        // Several channels would give several replies where only one is expected.
        "subscribe" | "psubscribe" | "unsubscribe" | "punsubscribe" => {
            Argv::new([argv[0].clone(), argv.get(1).cloned().unwrap_or(Bytes::from_static(b"x"))])
        }
        "randomkey" => Argv::from("PING"),
        _ => argv.clone(),
    }
}

/// The node of a connection.
pub(crate) fn node_of(line: usize) -> usize {
    line / CONNECTIONS
}

/// Whether a node is at one end of the replication link, whose commands also appear in its counters.
pub(crate) fn has_link(node: usize) -> bool {
    node == 0 || node == REPLICA
}
