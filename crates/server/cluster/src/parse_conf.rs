//! Parses `nodes.conf` as Redis does, including its behaviour on a hand-edited file.
//!
//! A number ends at its first non-digit, and keywords are case-insensitive. A line that is too short makes the server
//! log an error and exit. An unknown flag or a second `myself` crashes it.
//! In Redis: `clusterLoadConfig`. Spec: bus 9.
//! Not simulated: the stack trace and the rest of the crash report.

use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::{Address, NodeLine, OpenSlot, SlotDirection, Topology};
use slotlab_common::model::{Card, Epoch, ServerEvent};
use slotlab_common::primitives::{Host, NodeId, Slot, SlotSet, quote};
use slotlab_context::io::{Effect, Outbox};
use slotlab_context::log::Level::Warning;
use slotlab_context::log::Line;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The parsed contents of a `nodes.conf`.
#[derive(Debug, Default, PartialEq)]
pub struct LoadedConf {
    pub(super) topology: Topology,
    /// The node ID and address of each line; `claims` holds its slots. Shared by all nodes that load the same file.
    pub(super) cards: Vec<Arc<Card>>,
    pub(super) claims: Vec<Arc<SlotSet>>,
    /// The first line of each id.
    first_lines: BTreeMap<NodeId, usize>,
    /// The lines that repeat an earlier ID, ascending. Only an edited file has any.
    repeated: Vec<usize>,
    pub(super) current_epoch: Epoch,
    pub(super) last_vote_epoch: Epoch,
    /// The names of unknown variables in the `vars` line.
    pub(super) skipped: Vec<String>,
}

/// A parsed `nodes.conf` and the ID of the node that loads it.
#[derive(Clone, Debug, PartialEq)]
pub struct FoundConf {
    /// The parsed contents, which several nodes may share.
    pub conf: Arc<LoadedConf>,
    /// The ID of the node that loads the file.
    pub me: NodeId,
}

/// The ways in which an invalid `nodes.conf` terminates the server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum LoadError {
    /// The server logs that the file is corrupted and exits with code 1.
    Corrupted,
    /// An assertion fails; holds its location and condition.
    Assertion(&'static str),
    /// The server panics with this message.
    Panic(&'static str),
    /// The server crashes by reading the first word of a line that has only whitespace.
    Segfault,
}
use LoadError::{Assertion, Corrupted, Panic, Segfault};

const SECOND_MYSELF: LoadError = Assertion("cluster.c:271 'server.cluster->myself == NULL'");
const NO_ARROW: LoadError = Assertion("cluster.c:333 'p != NULL'");
const UNKNOWN_FLAG: LoadError = Panic("Unknown flag in redis cluster config file #cluster.c:292");

impl LoadError {
    /// Logs Redis's error message or crash report and exits the process.
    pub(super) fn terminate_server(self, out: &mut Outbox) {
        let lines = match self {
            Corrupted => vec!["Unrecoverable error: corrupted cluster config file.".to_owned()],
            Assertion(what) => {
                vec!["=== ASSERTION FAILED ===".into(), format!("==> {what} is not true")]
            }
            Panic(why) => vec![
                "-".repeat(48),
                "!!! Software Failure. Press left mouse button to continue".into(),
                format!("Guru Meditation: {why}"),
            ],
            Segfault => vec!["Redis 7.0.15 crashed by signal: 11, si_code: 128".into()],
        };
        let code = if self == Corrupted { 1 } else { 139 };
        if self != Corrupted && out.log.is_enabled(Warning) {
            let begin = "\n\n=== REDIS BUG REPORT START: Cut & paste starting from here ===";
            out.log.lines.push(Line::raw(begin));
        }
        out.record_event(ServerEvent::Refused { text: lines.last().cloned().unwrap_or_default() });
        lines.iter().for_each(|line| out.log.write(Warning, line));
        out.effects.push(Effect::Exit { code });
    }
}

/// Parses a `nodes.conf`, which must have a `myself` line.
pub(super) fn read(text: &str) -> Result<FoundConf, LoadError> {
    let conf = read_lines(text)?;
    let me = conf.topology.myself().ok_or(Corrupted)?.id;
    Ok(FoundConf { conf: Arc::new(conf), me })
}

/// Parses a `nodes.conf` that many nodes share, and which therefore has no `myself` line. Returns `None` if it is
/// invalid or has such a line.
pub fn read_common(text: &str) -> Option<LoadedConf> {
    read_lines(text).ok().filter(|conf| conf.topology.myself().is_none())
}

impl LoadedConf {
    /// Whether the file lists this node.
    pub fn has(&self, id: &NodeId) -> bool {
        self.first_lines.contains_key(id)
    }
    /// The ID and address of each listed node, skipping lines that repeat an ID.
    pub(super) fn unique_cards(&self) -> impl Iterator<Item = &Arc<Card>> {
        let all = self.cards.iter().enumerate();
        all.filter(|(nth, _)| self.repeated.binary_search(nth).is_err()).map(|(_, card)| card)
    }
}

/// Parses all lines. Empty ones are skipped, because Redis pads a file that has become shorter with newlines.
fn read_lines(text: &str) -> Result<LoadedConf, LoadError> {
    let mut loaded = LoadedConf::default();
    let mut max_peer_count = 0;
    for line in text.split('\n').filter(|line| !line.is_empty()) {
        let unquoted: Vec<String>;
        // Only hand-edited files contain quotes, so other lines take a faster split: a thousand nodes read a million
        // lines.
        let words: Vec<&str> = if line.contains(['"', '\'', '\0']) {
            let words = quote::split(line.as_bytes()).ok_or(Corrupted)?;
            let text = |word: &Vec<u8>| String::from_utf8_lossy(word).into_owned();
            unquoted = words.iter().map(text).collect();
            unquoted.iter().map(String::as_str).collect()
        } else {
            line.split(quote::is_space).filter(|word| !word.is_empty()).collect()
        };
        // A line of only whitespace has no first word, which crashes Redis.
        let first = words.first().ok_or(Segfault)?;
        if first.eq_ignore_ascii_case("vars") {
            loaded.take_vars(&words[1..])?;
        } else {
            loaded.take_node(&words)?;
            // The node, its master and the other node of each open slot may each need a two-byte peer index.
            max_peer_count += 2 + words.iter().filter(|word| word.starts_with('[')).count();
            if usize::from(u16::MAX) <= max_peer_count {
                return Err(Corrupted);
            }
        }
    }
    for (nth, card) in loaded.cards.iter().enumerate() {
        if *loaded.first_lines.entry(card.node).or_insert(nth) != nth {
            loaded.repeated.push(nth);
        }
    }
    Ok(loaded)
}

impl LoadedConf {
    fn take_vars(&mut self, words: &[&str]) -> Result<(), LoadError> {
        for pair in words.chunks(2) {
            let [name, value] = pair else { return Err(Corrupted) };
            let epoch = Epoch(number(value).max(0) as u64);
            match name.to_ascii_lowercase().as_str() {
                "currentepoch" => self.current_epoch = epoch,
                "lastvoteepoch" => self.last_vote_epoch = epoch,
                _ => self.skipped.push((*name).to_owned()),
            }
        }
        Ok(())
    }

    fn take_node(&mut self, words: &[&str]) -> Result<(), LoadError> {
        let [id, address_text, flags, master, ping, pong, epoch, _, slots @ ..] = words else {
            return Err(Corrupted);
        };
        let mut node = NodeLine {
            id: node_id(id)?,
            address: address(address_text)?,
            flags: self.flags(flags)?,
            master: if master.starts_with('-') { None } else { Some(node_id(master)?) },
            ping_sent: number(ping).unsigned_abs(),
            pong_received: number(pong).unsigned_abs(),
            config_epoch: Epoch(number(epoch).max(0) as u64),
            connected: false,
            slots: SlotSet::EMPTY,
            open_slots: Vec::new(),
        };
        for word in slots {
            take_slots(&mut node, word)?;
        }
        let Address { ip, port, bus_port, .. } = &node.address;
        let (ip, port, bus_port) = (Host::read(ip), *port, *bus_port);
        self.cards.push(Arc::new(Card { node: node.id, ip, port, bus_port }));
        self.claims.push(Arc::new(std::mem::replace(&mut node.slots, SlotSet::EMPTY)));
        self.topology.nodes.push(node);
        Ok(())
    }

    fn flags(&self, text: &str) -> Result<Flags, LoadError> {
        let mut flags = Flags::default();
        for word in text.split(',').filter(|word| !word.eq_ignore_ascii_case("noflags")) {
            let known = Flags::WORDS.iter().find(|(_, known)| known.eq_ignore_ascii_case(word));
            let flag = known.ok_or(UNKNOWN_FLAG)?.0;
            if flag == Flags::MYSELF && (flags.has(flag) || self.topology.myself().is_some()) {
                return Err(SECOND_MYSELF);
            }
            flags = flags.with(flag);
        }
        Ok(flags)
    }
}

/// Parses like C's `atoi`, up to the first non-digit.
fn number(text: &str) -> i64 {
    let text = text.trim_start();
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    let end = digits.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(digits.len());
    let magnitude = digits[..end].parse::<i64>().unwrap_or(if end == 0 { 0 } else { i64::MAX });
    if text.starts_with('-') { -magnitude } else { magnitude }
}

fn node_id(text: &str) -> Result<NodeId, LoadError> {
    NodeId::from_hex(text.as_bytes()).ok_or(Corrupted)
}

/// `ip:port@bus port,hostname`; versions before 4 did not write the bus port, nor those before 7 a name.
fn address(text: &str) -> Result<Address, LoadError> {
    let (endpoint, hostname) = text.split_once(',').unwrap_or((text, ""));
    let (ip, ports) = endpoint.rsplit_once(':').ok_or(Corrupted)?;
    let (port, bus_port) = ports.split_once('@').map_or((ports, None), |(a, b)| (a, Some(b)));
    let port = number(port) as u16;
    let bus_port = bus_port.map_or(port.wrapping_add(10_000), |bus_port| number(bus_port) as u16);
    let hostname = (!hostname.is_empty()).then(|| hostname.to_owned());
    Ok(Address { ip: ip.to_owned(), port, bus_port, hostname })
}

/// Adds one slot field to `node`: `5`, `0-5460`, `[5->-node]` or `[5-<-node]`.
fn take_slots(node: &mut NodeLine, word: &str) -> Result<(), LoadError> {
    let slot = |text: &str| u16::try_from(number(text)).ok().and_then(Slot::new).ok_or(Corrupted);
    if let Some(open) = word.strip_prefix('[') {
        let (number, rest) = open.split_once('-').ok_or(NO_ARROW)?;
        let direction =
            if rest.starts_with('>') { SlotDirection::Migrating } else { SlotDirection::Importing };
        let peer = rest.get(2..).and_then(|rest| rest.split_once(']')).ok_or(Corrupted)?.0;
        node.open_slots.push(OpenSlot { slot: slot(number)?, direction, peer: node_id(peer)? });
        return Ok(());
    }
    let (first, last) = word.split_once('-').unwrap_or((word, word));
    let (first, last) = (slot(first)?, slot(last)?);
    for slot in (first.number()..=last.number()).filter_map(Slot::new) {
        node.slots.insert(slot);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Asserts that parsing a line has the outcome that was observed on a real server.
    fn check(line: &str, expected: Result<(), LoadError>) {
        let id = "a".repeat(40);
        let text = line.replace("ID", &id);
        assert_eq!(read(&text).map(|_| ()), expected, "{line}");
    }

    #[test]
    fn a_file_that_somebody_edited_is_read_as_far_as_redis_reads_it() {
        check("ID 127.0.0.1:7001 myself,master - 0 0 1 connected", Ok(()));
        check("\n\nID :0 MYSELF,Master - x y 1 whatever abc 9-5 -5\n\nVARS currentepoch x", Ok(()));
        check("ID :0@0, myself,master - 0 0 1 connected\nvars unknown 3", Ok(()));
        check("ID :0 myself,master - 0 0 1", Err(Corrupted));
        check("xyz :0 myself,master - 0 0 1 connected", Err(Corrupted));
        check("ID 127.0.0.1 myself,master - 0 0 1 connected", Err(Corrupted));
        check("ID :0 myself,master - 0 0 1 connected 16384", Err(Corrupted));
        check("ID :0 master - 0 0 1 connected", Err(Corrupted));
        check("ID :0 myself,slave xx 0 0 1 connected", Err(Corrupted));
        check("ID :0 myself,master - 0 0 1 connected\nvars currentEpoch", Err(Corrupted));
        check("# hello", Err(Corrupted));
        check("\n", Err(Corrupted));
    }

    #[test]
    fn some_edited_files_crash_it() {
        check("ID :0 myself,master,xx - 0 0 1 connected", Err(UNKNOWN_FLAG));
        check("ID :0 myself,master - 0 0 1 connected [5]", Err(NO_ARROW));
        check("ID :0 myself,master - 0 0 1 connected\n \n", Err(Segfault));
        let two = "ID :0 myself,master - 0 0 1 connected\nID :0 myself,master - 0 0 1 connected";
        check(two, Err(SECOND_MYSELF));
    }
}
