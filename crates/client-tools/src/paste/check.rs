//! Parses the node list that `redis-cli --cluster check`, `create`, `fix` and the older redis-trib print.
//!
//! ```text
//! M: <id> 127.0.0.1:7001
//!    slots:[0-5460] (5461 slots) master
//! S: <id> 127.0.0.1:7004
//!    slots: (0 slots) slave
//!    replicates <id>
//! [WARNING] Node 127.0.0.1:7001 has slots in migrating state 5460.
//! ```
//! A later entry for a node replaces an earlier one, because `create` prints its plan and then the result.

use super::ids::Ids;
use super::note::{self, PasteNote};
use super::words::{self, PastedWord};
use super::{MAX_NODES, PasteSource, PastedView, minimal_node};
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::{NodeLine, OpenSlot, SlotDirection};
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{NodeId, Slot, SlotSet};
use std::collections::{BTreeMap, BTreeSet};

/// Parts of the lines that redis-cli prints around the nodes.
const OTHER_LINES: [&str; 16] = [
    ">>>",
    "***",
    "[OK]",
    "[ERR]",
    "[WARNING]",
    "Warning:",
    "additional replica",
    " keys ",
    "Master[",
    "Adding ",
    "Can I set",
    "Waiting for",
    "..",
    "Using ",
    "Moving ",
    "Set as ",
];

pub(super) fn read(text: &str, notes: &mut Vec<PasteNote>) -> Vec<PastedView> {
    let words = words::of(text);
    let mut view = PastedView::new(PasteSource::Check, 0);
    let mut index_by_id: BTreeMap<NodeId, usize> = BTreeMap::new();
    let mut ids = Ids::default();
    for entry in words.windows(3).filter(|it| role(it[0].text).is_some()) {
        ids.declare(entry[1].text, entry[2].text);
    }
    let (mut last_node_ix, mut used_lines) = (None, BTreeSet::new());
    for at in 0..words.len() {
        if let Some(flags) = role(words[at].text) {
            // Do not attach the details of an unreadable entry to the previous node.
            last_node_ix = None;
            let Some(node) = entry(flags, &words[at..], &ids, at) else { continue };
            used_lines.extend(words[at..at + 3].iter().map(|word| word.line));
            if view.topology.nodes.is_empty() {
                view.line = words[at].line;
            }
            let next = view.topology.nodes.len();
            let node_ix = *index_by_id.entry(node.id).or_insert(next);
            match view.topology.nodes.get_mut(node_ix) {
                Some(known) => *known = node,
                None if next < MAX_NODES => view.topology.nodes.push(node),
                None => break,
            }
            last_node_ix = Some(node_ix);
        } else if let Some(node) =
            last_node_ix.and_then(|node_ix| view.topology.nodes.get_mut(node_ix))
        {
            used_lines.extend(detail(node, &words[at..], &ids).and(Some(words[at].line)));
        }
    }
    if view.topology.nodes.is_empty() {
        return Vec::new();
    }
    let is_known = |line: &str| {
        let has_entry = line.split_whitespace().any(|word| role(word).is_some());
        let is_progress = line.trim() == ".";
        !has_entry && (is_progress || OTHER_LINES.iter().any(|part| line.contains(part)))
    };
    notes
        .extend(note::skipped(text, |number, line| used_lines.contains(&number) || is_known(line)));
    notes.extend(note::about_lines(note::BROKEN, truncated_lines(&words, ids.note().is_none())));
    notes.extend(ids.note());
    open_slots(&words, &mut view, notes);
    vec![view]
}

/// The lines that end in the middle of a port, of the open slots or, if all others are complete, of an id.
fn truncated_lines(words: &[PastedWord<'_>], has_full_ids: bool) -> BTreeSet<u32> {
    let is_cut = |it: &&[PastedWord<'_>]| {
        let is_rest_of_port = it[1].text.parse::<u16>().is_ok() && it[2].text.starts_with("slots:");
        let is_rest_of_list = it[1].line < it[2].line
            && it[2].text.starts_with(|c: char| c == ',' || c.is_ascii_digit());
        words::is_address(it[0].text) && is_rest_of_port
            || it[0].text == "state" && !it[1].text.ends_with('.') && is_rest_of_list
            || has_full_ids && it[0].text == "replicates" && words::id(it[1].text).is_none()
    };
    words.windows(3).filter(is_cut).map(|it| it[0].line).gather()
}

/// `M:`, or `S:` or `R:` for a replica.
fn role(word: &str) -> Option<Flags> {
    // A colour code may have lost its escape character: `[0mM:`.
    match word.rsplit_once("[0m").map_or(word, |(_, kind)| kind) {
        "M:" => Some(Flags::MASTER),
        "S:" | "R:" => Some(Flags::REPLICA),
        _ => None,
    }
}

/// `M: <id> <address>`.
fn entry(flags: Flags, words: &[PastedWord<'_>], ids: &Ids, nth: usize) -> Option<NodeLine> {
    let [_, id, address, ..] = words else { return None };
    let parsed = Some(address.text).filter(|text| words::is_address(text))?.parse().ok()?;
    Some(minimal_node(ids.of_entry(id.text, address.text, nth), parsed, flags))
}

/// `slots:[0-5460],[5462] (5461 slots) master`, `slots:0-5460,5462`, `replicates <id>`; `None` unless it is all read.
fn detail(node: &mut NodeLine, words: &[PastedWord<'_>], ids: &Ids) -> Option<()> {
    if words[0].text == "replicates" {
        let word = words.get(1)?.text;
        node.master = ids.referred_to(word).or(words::id(word));
        return node.master.map(drop);
    }
    let parts = words[0].text.strip_prefix("slots:")?.split_terminator(',');
    let runs = parts.map(|run| words::parse_slot_range(run.trim_matches(['[', ']'])));
    node.slots = SlotSet::of_ranges(runs.clone().flatten().collect());
    runs.map(|run| run.map(drop)).collect()
}

/// Parses `Node 127.0.0.1:7001 has slots in migrating state 5460,5461.` The output does not name the peer, so it is
/// taken to be the node with the same slot open in the other direction.
fn open_slots(words: &[PastedWord<'_>], view: &mut PastedView, notes: &mut Vec<PasteNote>) {
    let mut open: BTreeMap<Slot, [Option<usize>; 2]> = BTreeMap::new();
    for at in (0..words.len()).filter(|at| words[*at].text == "state") {
        let Some([node, has, slots, within, direction]) =
            at.checked_sub(5).map(|from| [0, 1, 2, 3, 4].map(|nth| words[from + nth].text))
        else {
            continue;
        };
        let direction = match (has, slots, within, direction) {
            ("has", "slots", "in", "migrating") => 0,
            ("has", "slots", "in", "importing") => 1,
            _ => continue,
        };
        let has_address =
            |line: &NodeLine| format!("{}:{}", line.address.ip, line.address.port) == node;
        let Some(node_ix) = view.topology.nodes.iter().position(has_address) else { continue };
        let same_line = words[at + 1..].iter().take_while(|next| next.line == words[at + 1].line);
        for run in same_line.flat_map(|next| next.text.split(',')) {
            let bare = run.trim_matches(['(', ')', '.', '[', ']']);
            if let Some((slot, _)) = words::parse_slot_range(bare) {
                open.entry(slot).or_default()[direction] = Some(node_ix);
            }
        }
    }
    let half_open = open.iter().filter(|(_, ends)| ends.contains(&None));
    let slots = super::list(half_open.map(|(slot, _)| slot.to_string()));
    if !slots.is_empty() {
        notes.push(PasteNote::new(0, "paste-half-open", [("slot", slots)]));
    }
    for (slot, ends) in open {
        let [Some(from), Some(to)] = ends else { continue };
        let ids = [from, to].map(|node_ix| view.topology.nodes[node_ix].id);
        let mut add = |node_ix: usize, direction, peer| {
            view.topology.nodes[node_ix].open_slots.push(OpenSlot { slot, direction, peer });
        };
        add(from, SlotDirection::Migrating, ids[1]);
        add(to, SlotDirection::Importing, ids[0]);
    }
}
