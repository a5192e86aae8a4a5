//! Parses pasted `CLUSTER NODES` output and `nodes.conf` files, of Redis 3.0 and later.
//!
//! An entry is recognized by an ID, an address and flags in sequence anywhere in a line, so prefixes and lost line
//! breaks do not matter. A new view begins when a node is listed again or a second node is `myself`. In the second case
//! the view begins right below the preceding command, heading or other output.

use super::ids::Ids;
use super::note::{self, PasteNote};
use super::origin::Origin;
use super::words::{self, PastedWord};
use super::{MAX_NODES, PasteSource, PastedView, minimal_node};
use slotlab_common::model::message::{Epoch, Flags};
use slotlab_common::model::topology::{Address, NodeLine, OpenSlot, SlotDirection};
use slotlab_common::primitives::{NodeId, Slot, SlotSet};
use std::collections::{BTreeMap, BTreeSet};

/// The link state is an entry's eighth field.
const LINK_STATE: usize = 7;

pub(super) fn read(
    text: &str,
    emptied: &BTreeSet<u32>,
    notes: &mut Vec<PasteNote>,
) -> Vec<PastedView> {
    let words = words::of(text);
    let mut reader = Reader { words: &words, ..Reader::default() };
    let is_heading =
        |line: &str| Origin::of_command(line).or_else(|| Origin::of_heading(line.trim())).is_some();
    let mut headings = (1_u32..)
        .zip(text.lines())
        .filter(|it| emptied.contains(&it.0) || is_heading(it.1))
        .peekable();
    let mut first_line = None;
    for at in (0..words.len()).filter(|at| is_entry_start(&words, *at)) {
        reader.ids.declare(words[at].text, words[at + 1].text);
        while headings.next_if(|it| it.0 <= words[at].line).is_some() {
            first_line = Some(words[at].line);
        }
        if flags(words[at + 2].text).is_some_and(|it| it.has(Flags::MYSELF)) {
            reader.starts.extend(first_line.take());
        }
    }
    let (mut at, mut used) = (0, BTreeSet::new());
    while at < words.len() {
        let len = reader.take_epoch(at).or_else(|| reader.take_node(at)).unwrap_or(0);
        used.extend(words[at..at + len].iter().map(|word| word.line));
        // A leftover fragment of an entry, in a line that also has complete entries.
        if len == 0 && is_link_state(words[at].text) && used.contains(&words[at].line) {
            reader.broken.insert(words[at].line);
        }
        at += len.max(1);
    }
    if reader.views.is_empty() {
        return Vec::new();
    }
    reader.find_masters_by_epoch();
    reader.separate_lone_nodes();
    notes.extend(note::about_lines(note::BROKEN, reader.broken));
    notes.extend(note::skipped(text, |number, _| used.contains(&number)));
    notes.extend(reader.ids.note());
    notes.extend(reader.has_tls.then(|| PasteNote::new(0, "paste-tls", [])));
    if MAX_NODES < reader.count {
        notes.push(PasteNote::new(0, "paste-too-many", [("most", MAX_NODES.to_string())]));
    }
    reader.views
}

#[derive(Default)]
struct Reader<'a> {
    words: &'a [PastedWord<'a>],
    ids: Ids<'a>,
    views: Vec<PastedView>,
    /// The nodes in the last view.
    in_view: BTreeSet<NodeId>,
    /// The line of the first entry below each command or heading that a `myself` follows.
    starts: BTreeSet<u32>,
    count: usize,
    /// The lines with an entry that was read only in part.
    broken: BTreeSet<u32>,
    /// Replicas whose master's id matches no single entry: the view, the index in it, and that id.
    unresolved: Vec<(usize, usize, PastedWord<'a>)>,
    has_tls: bool,
}

impl<'a> Reader<'a> {
    /// Reads one epoch of `vars currentEpoch 6 lastVoteEpoch 0`. Returns the number of words consumed.
    fn take_epoch(&mut self, at: usize) -> Option<usize> {
        let view = self.views.last_mut()?;
        let field = match self.words[at].text {
            "currentEpoch" => &mut view.current_epoch,
            "lastVoteEpoch" => &mut view.last_vote_epoch,
            _ => return None,
        };
        *field = Some(Epoch(self.words.get(at + 1)?.text.parse().ok()?));
        Some(2)
    }

    /// Reads the entry that begins here and returns the number of words consumed. Missing fields are left unknown.
    fn take_node(&mut self, at: usize) -> Option<usize> {
        let words = is_entry_start(self.words, at).then(|| &self.words[at..])?;
        let address = self.address(words[1].text)?;
        let id = self.ids.of_entry(words[0].text, words[1].text, self.count);
        let mut node = minimal_node(id, address, flags(words[2].text)?);
        let state_at = link_state_at(words);
        let is_master = |word: &&PastedWord| word.text != "-" && state_at != Some(3);
        let master = words.get(3).filter(is_master).filter(|_| !is_entry_start(self.words, at + 3));
        node.master = master.and_then(|word| self.ids.referred_to(word.text));
        let number = |at: usize| words.get(at).and_then(|word| word.text.parse::<u64>().ok());
        node.ping_sent = number(4).unwrap_or_default();
        node.pong_received = number(5).unwrap_or_default();
        let epoch = number(state_at.unwrap_or(LINK_STATE) - 1);
        node.config_epoch = Epoch(epoch.unwrap_or_default());
        if state_at != Some(LINK_STATE) || epoch.is_none() {
            self.broken.insert(words[0].line);
        }
        let len = state_at.map_or(3, |state_at| {
            node.connected = words[state_at].text == "connected";
            self.take_slots(at + state_at + 1, &mut node) - at
        });
        let is_unresolved = node.master.is_none() && node.flags.has(Flags::REPLICA);
        self.add(words[0].line, node, master.filter(|_| is_unresolved).copied());
        Some(len)
    }

    /// Parses an address. Later versions append further fields: `host,shard-id=…,tls-port=6379`.
    fn address(&mut self, text: &str) -> Option<Address> {
        let mut address: Address = text.parse().ok()?;
        let more = address.hostname.take().unwrap_or_default();
        let name = more.split(',').next().filter(|name| !name.is_empty() && !name.contains('='));
        address.hostname = name.map(str::to_owned);
        let tls_port = more.split(',').find_map(|it| it.strip_prefix("tls-port=")?.parse().ok());
        // A server that accepts only TLS has no other port.
        if let (0, Some(port @ 1..)) = (address.port, tls_port) {
            (address.port, self.has_tls) = (port, true);
        }
        Some(address)
    }

    /// Reads slots from the word at `at`, and returns the index after them.
    fn take_slots(&mut self, mut at: usize, node: &mut NodeLine) -> usize {
        let (words, mut ranges) = (self.words, Vec::new());
        while let Some(word) = words.get(at).filter(|_| !is_entry_start(words, at)) {
            // A number in a new line may come from `cat -n` or a timestamp, so only a line with nothing but slots
            // continues the entry.
            let mut line = words[at..].iter().take_while(|it| it.line == word.line);
            let is_slots = |text| slot_range(text).is_some() || self.open_slot(text).is_some();
            if word.line != words[at - 1].line && !line.all(|it| is_slots(it.text)) {
                break;
            }
            match (slot_range(word.text), self.open_slot(word.text)) {
                (Some(range), _) => ranges.push(range),
                (None, Some(open)) => node.open_slots.push(open),
                (None, None) => {
                    if word.text.starts_with(|c: char| c.is_ascii_digit() || "[.…".contains(c)) {
                        self.broken.insert(word.line);
                    }
                    break;
                }
            }
            at += 1;
        }
        node.slots = SlotSet::of_ranges(ranges);
        at
    }

    /// `[5460->-id]` or `[5460-<-id]`.
    fn open_slot(&self, text: &str) -> Option<OpenSlot> {
        let (slot, rest) = text.strip_prefix('[')?.strip_suffix(']')?.split_once('-')?;
        let (direction, peer) = match rest.split_at_checked(2)? {
            (">-", peer) => (SlotDirection::Migrating, peer),
            ("<-", peer) => (SlotDirection::Importing, peer),
            _ => return None,
        };
        let peer = self.ids.referred_to(peer).or(words::id(peer))?;
        Some(OpenSlot { slot: Slot::new(slot.parse().ok()?)?, direction, peer })
    }

    fn add(&mut self, line: u32, node: NodeLine, unresolved_master: Option<PastedWord<'a>>) {
        self.count += 1;
        if MAX_NODES < self.count {
            return;
        }
        let has_reporter = |view: &PastedView| view.reporting_node().is_some();
        let is_start = self.starts.remove(&line) || node.flags.has(Flags::MYSELF);
        let is_second_reporter = is_start && self.views.last().is_some_and(has_reporter);
        if self.views.is_empty() || is_second_reporter || self.in_view.contains(&node.id) {
            self.views.push(PastedView::new(PasteSource::Nodes, line));
            self.in_view.clear();
        }
        self.in_view.insert(node.id);
        let view = self.views.len() - 1;
        let nodes = &mut self.views[view].topology.nodes;
        self.unresolved.extend(unresolved_master.map(|master| (view, nodes.len(), master)));
        nodes.push(node);
    }

    /// Fixes views that follow each other directly: if the first node lists only itself, the lines above the next
    /// `myself` belong to the next view.
    fn separate_lone_nodes(&mut self) {
        let has_no_role = |node: &NodeLine| node.slots.is_empty() && node.master.is_none();
        for index in 1..self.views.len() {
            let [first, next] = &mut self.views[index - 1..=index] else { continue };
            let (first_nodes, next_nodes) = (&first.topology.nodes, &next.topology.nodes);
            if [first_nodes, next_nodes].iter().all(|nodes| nodes[0].flags.has(Flags::MYSELF))
                && has_no_role(&first_nodes[0])
                && !has_no_role(&next_nodes[0])
                && first.topology.node(next_nodes[0].id).is_none()
                && next.line == first.line + first_nodes.len() as u32
            {
                next.topology.nodes.extend(first.topology.nodes.drain(1..));
                next.line = first.line + 1;
            }
        }
    }

    /// Finds unresolved masters by config epoch. A replica shows its master's epoch, which works even if all IDs are
    /// masked alike.
    fn find_masters_by_epoch(&mut self) {
        let mut masters: BTreeMap<(usize, Epoch), Option<NodeId>> = BTreeMap::new();
        for (at, view) in self.views.iter().enumerate() {
            for node in view.topology.nodes.iter().filter(|node| node.flags.has(Flags::MASTER)) {
                let entry = masters.entry((at, node.config_epoch));
                entry.and_modify(|shared| *shared = None).or_insert(Some(node.id));
            }
        }
        for &(view, index, word) in &self.unresolved {
            let node = &mut self.views[view].topology.nodes[index];
            let by_epoch = masters.get(&(view, node.config_epoch)).copied().flatten();
            node.master = by_epoch.or(words::id(word.text));
            self.broken.extend(node.master.is_none().then_some(word.line));
        }
    }
}

/// Whether an entry begins at this word. Without a full id, the rest must leave no doubt.
fn is_entry_start(words: &[PastedWord<'_>], at: usize) -> bool {
    let Some([id, address, flags, ..]) = words.get(at..) else { return false };
    if !words::is_address(address.text) || self::flags(flags.text).is_none() {
        return false;
    }
    let starts_line = at == 0 || words[at - 1].line != id.line;
    let is_placed =
        id.line == address.line || starts_line && words::parse_slot_range(id.text).is_none();
    let is_certain = address.text.contains('@') || link_state_at(&words[at..]).is_some();
    words::id(id.text).is_some() || is_placed && is_certain
}

/// Where an entry has its link state; earlier than usual if its author has left out fields.
fn link_state_at(entry: &[PastedWord<'_>]) -> Option<usize> {
    let fields = entry.iter().take(LINK_STATE + 1).enumerate().skip(3);
    let mut entry_fields = fields.take_while(|(_, word)| !words::is_address(word.text));
    entry_fields.find(|(_, word)| is_link_state(word.text)).map(|(at, _)| at)
}

pub(super) fn is_link_state(word: &str) -> bool {
    word == "connected" || word == "disconnected"
}

pub(super) fn slot_range(word: &str) -> Option<(Slot, Slot)> {
    words::parse_slot_range(word).filter(|(first, last)| first <= last)
}

/// Parses the flags, skipping unknown ones of later versions.
pub(super) fn flags(text: &str) -> Option<Flags> {
    let mut flags = Flags::default();
    let mut known = text == "noflags";
    for word in text.split(',') {
        let word = match word.trim_matches(['*', '_', '`']) {
            "replica" => "slave",
            "primary" => "master",
            other => other,
        };
        if let Some((flag, _)) = Flags::WORDS.iter().find(|(_, known)| *known == word) {
            flags.insert(*flag);
            known = true;
        }
    }
    known.then_some(flags)
}
