//! `CLUSTER NODES` and `nodes.conf`: a line a node, since 3.0.
//!
//! A node is found by its id, an address and flags that follow each other, wherever that is in a line: so it does
//! not matter what stands before, nor whether the ends of lines are still there. A new view begins where a node is
//! told a second time, or where a second one says `myself`.

use super::note::PasteNote;
use super::words::{self, PastedWord};
use super::{MOST_NODES, PasteSource, PastedView, plain};
use crate::shapes::message::{Epoch, Flags};
use crate::shapes::topology::{Address, NodeLine, OpenSlot};
use crate::words::{NodeId, SlotSet};
use std::collections::BTreeSet;

/// Notes of one kind that are given; a file that is cut in every line says it often enough.
const MOST_NOTES: usize = 5;

pub(super) fn read(text: &str, notes: &mut Vec<PasteNote>) -> Vec<PastedView> {
    let words = words::of(text);
    let mut reader = Reader { views: Vec::new(), ids: BTreeSet::new(), count: 0 };
    let mut at = 0;
    while at < words.len() {
        if reader.take_epoch(&words, at) {
            at += 2;
        } else if begins(&words[at..]) {
            let Found { node, length, is_whole } = node(&words[at..]);
            if !is_whole && notes.len() < MOST_NOTES {
                notes.push(PasteNote::new(words[at].line, "paste-line-broken", []));
            }
            if let Some(node) = node {
                reader.add(words[at].line, node);
            }
            at += length;
        } else {
            at += 1;
        }
    }
    if MOST_NODES < reader.count {
        notes.push(PasteNote::new(0, "paste-too-many", [("most", MOST_NODES.to_string())]));
    }
    reader.views
}

struct Reader {
    views: Vec<PastedView>,
    /// Who is in the last view.
    ids: BTreeSet<NodeId>,
    count: usize,
}

impl Reader {
    fn add(&mut self, line: u32, node: NodeLine) {
        self.count += 1;
        if MOST_NODES < self.count {
            return;
        }
        let has_teller = |view: &PastedView| view.teller().is_some();
        let second = node.flags.has(Flags::MYSELF) && self.views.last().is_some_and(has_teller);
        if self.views.is_empty() || second || self.ids.contains(&node.id) {
            self.views.push(PastedView::new(PasteSource::Nodes, line));
            self.ids.clear();
        }
        self.ids.insert(node.id);
        if let Some(view) = self.views.last_mut() {
            view.known.nodes.push(node);
        }
    }

    /// `vars currentEpoch 6 lastVoteEpoch 0` at the end of a file, or a line of CLUSTER INFO.
    fn take_epoch(&mut self, words: &[PastedWord<'_>], at: usize) -> bool {
        let Some(view) = self.views.last_mut() else { return false };
        let value = words.get(at + 1).and_then(|word| word.text.parse().ok()).map(Epoch);
        match (words[at].text, value) {
            ("currentEpoch", Some(epoch)) => view.current_epoch = Some(epoch),
            ("lastVoteEpoch", Some(epoch)) => view.last_vote_epoch = Some(epoch),
            _ => return false,
        }
        true
    }
}

/// Whether a node begins here.
fn begins(words: &[PastedWord<'_>]) -> bool {
    let [id, address, flags, ..] = words else { return false };
    words::id(id.text).is_some()
        && words::is_address(address.text)
        && self::flags(flags.text).is_some()
}

/// The flags. One that a later version brought is passed over.
fn flags(text: &str) -> Option<Flags> {
    let mut flags = Flags::default();
    let mut known = text == "noflags";
    for word in text.split(',') {
        if let Some((flag, _)) = Flags::WORDS.iter().find(|(_, known)| *known == word) {
            flags.insert(*flag);
            known = true;
        } else if word == "replica" {
            flags.insert(Flags::REPLICA);
            known = true;
        }
    }
    known.then_some(flags)
}

/// What stands where a node begins.
struct Found {
    /// The node, unless its address cannot be read.
    node: Option<NodeLine>,
    /// How many words it takes.
    length: usize,
    /// Whether it is all there; what is cut off is taken as unknown.
    is_whole: bool,
}

fn node(words: &[PastedWord<'_>]) -> Found {
    let Ok(mut address) = words[1].text.parse() else {
        return Found { node: None, length: 3, is_whole: false };
    };
    tidy(&mut address);
    let id = words::id(words[0].text).unwrap_or_default();
    let mut node = plain(id, address, flags(words[2].text).unwrap_or_default());
    node.master = words.get(3).and_then(|word| words::id(word.text));
    let number = |at: usize| words.get(at).and_then(|word| word.text.parse::<u64>().ok());
    node.ping_sent = number(4).unwrap_or_default();
    node.pong_received = number(5).unwrap_or_default();
    node.config_epoch = Epoch(number(6).unwrap_or_default());
    let state = words.get(7).map(|word| word.text);
    node.connected = state != Some("disconnected");
    if !matches!(state, Some("connected" | "disconnected")) {
        return Found { node: Some(node), length: 3, is_whole: false };
    }
    let (mut runs, mut at) = (Vec::new(), 8);
    while let Some(word) = words.get(at) {
        // In a new line a number may belong to what comes: `cat -n` and time stamps have some.
        if word.line != words[at - 1].line && !goes_on(&words[at..]) {
            break;
        }
        match (words::run(word.text), word.text.parse::<OpenSlot>()) {
            (Some(run), _) => runs.push(run),
            (None, Ok(open)) => node.open.push(open),
            (None, Err(_)) => break,
        }
        at += 1;
    }
    node.slots = SlotSet::of_ranges(runs);
    Found { node: Some(node), length: at, is_whole: true }
}

/// Whether the line that begins here holds slots and nothing else: a terminal has wrapped the one before.
fn goes_on(words: &[PastedWord<'_>]) -> bool {
    let line = words.first().map(|word| word.line);
    let mut rest = words.iter().take_while(|word| Some(word.line) == line);
    rest.all(|word| words::run(word.text).is_some() || word.text.parse::<OpenSlot>().is_ok())
}

/// Behind the address later versions tell more: `host,shard-id=…,tls-port=0`. Only a name is one.
fn tidy(address: &mut Address) {
    let name = address.hostname.take();
    let first = name.as_deref().and_then(|name| name.split(',').next()).unwrap_or_default();
    if !first.is_empty() && !first.contains('=') {
        address.hostname = Some(first.to_owned());
    }
}
