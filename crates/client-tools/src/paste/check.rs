//! What `redis-cli --cluster check`, `create`, `fix` and their like print of a cluster, also redis-trib of old.
//!
//! ```text
//! M: <id> 127.0.0.1:7001
//!    slots:[0-5460] (5461 slots) master
//! S: <id> 127.0.0.1:7004
//!    slots: (0 slots) slave
//!    replicates <id>
//! [WARNING] Node 127.0.0.1:7001 has slots in migrating state 5460.
//! ```
//! A node that is told again replaces itself: `create` shows what it plans, and then what is.

use super::note::PasteNote;
use super::words::{self, PastedWord};
use super::{MOST_NODES, PasteSource, PastedView, plain};
use crate::shapes::message::Flags;
use crate::shapes::topology::{NodeLine, OpenSlot, SlotDirection};
use crate::words::{NodeId, Slot, SlotSet};
use std::collections::BTreeMap;

pub(super) fn read(text: &str, notes: &mut Vec<PasteNote>) -> Vec<PastedView> {
    let words = words::of(text);
    let mut view = PastedView::new(PasteSource::Check, 0);
    let mut places: BTreeMap<NodeId, usize> = BTreeMap::new();
    let mut last = None;
    for at in 0..words.len() {
        if let Some(node) = begins(&words[at..]) {
            if view.known.nodes.is_empty() {
                view.line = words[at].line;
            }
            let next = view.known.nodes.len();
            let place = *places.entry(node.id).or_insert(next);
            match view.known.nodes.get_mut(place) {
                Some(known) => *known = node,
                None if next < MOST_NODES => view.known.nodes.push(node),
                None => break,
            }
            last = Some(place);
        } else if let Some(node) = last.and_then(|place| view.known.nodes.get_mut(place)) {
            detail(node, &words[at..]);
        }
    }
    if view.known.nodes.is_empty() {
        return Vec::new();
    }
    open_slots(&words, &mut view, notes);
    vec![view]
}

/// `M: <id> <address>`.
fn begins(words: &[PastedWord<'_>]) -> Option<NodeLine> {
    let [kind, id, address, ..] = words else { return None };
    // A colour may have lost its first letter on the way: `[0mM:`.
    let kind = kind.text.rsplit_once("[0m").map_or(kind.text, |(_, kind)| kind);
    let flags = match kind {
        "M:" => Flags::MASTER,
        "S:" | "R:" => Flags::REPLICA,
        _ => return None,
    };
    let address = Some(address.text).filter(|text| words::is_address(text))?.parse().ok()?;
    Some(plain(words::id(id.text)?, address, flags))
}

/// `slots:[0-5460],[5462] (5461 slots) master`, `slots:0-5460,5462`, `replicates <id>`.
fn detail(node: &mut NodeLine, words: &[PastedWord<'_>]) {
    if let Some(slots) = words[0].text.strip_prefix("slots:") {
        let runs = slots.split(',').filter_map(|run| words::run(run.trim_matches(['[', ']'])));
        node.slots = SlotSet::of_ranges(runs.collect());
    } else if words[0].text == "replicates" {
        node.master = words.get(1).and_then(|word| words::id(word.text));
    }
}

/// `Node 127.0.0.1:7001 has slots in migrating state 5460,5461.` Who is at the other end is told by nobody: the one
/// that has the same slot open the other way.
fn open_slots(words: &[PastedWord<'_>], view: &mut PastedView, notes: &mut Vec<PasteNote>) {
    let mut open: BTreeMap<Slot, [Option<usize>; 2]> = BTreeMap::new();
    for (at, word) in words.iter().enumerate().filter(|(_, word)| word.text == "state") {
        let Some([node, has, slots, within, way]) =
            at.checked_sub(5).map(|from| [0, 1, 2, 3, 4].map(|nth| words[from + nth].text))
        else {
            continue;
        };
        let way = match (has, slots, within, way) {
            ("has", "slots", "in", "migrating") => 0,
            ("has", "slots", "in", "importing") => 1,
            _ => continue,
        };
        let at_home =
            |line: &NodeLine| format!("{}:{}", line.address.ip, line.address.port) == node;
        let Some(place) = view.known.nodes.iter().position(at_home) else { continue };
        let same_line = words[at + 1..].iter().take_while(|next| next.line == word.line);
        for run in same_line.flat_map(|next| next.text.split(',')) {
            let bare = run.trim_matches(['(', ')', '.', '[', ']']);
            if let Some((slot, _)) = words::run(bare) {
                open.entry(slot).or_default()[way] = Some(place);
            }
        }
    }
    for (slot, ends) in open {
        let [Some(from), Some(to)] = ends else {
            notes.push(PasteNote::new(0, "paste-half-open", [("slot", slot.to_string())]));
            continue;
        };
        let ids = [from, to].map(|place| view.known.nodes[place].id);
        let mut add = |place: usize, way, peer| {
            view.known.nodes[place].open.push(OpenSlot { slot, way, peer });
        };
        add(from, SlotDirection::Migrating, ids[1]);
        add(to, SlotDirection::Importing, ids[0]);
    }
}
