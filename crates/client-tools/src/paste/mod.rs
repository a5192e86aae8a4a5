//! Parses pasted terminal output into a description of the cluster that it shows.
//!
//! [`read`] never fails: it returns what it understood, and [`PasteNote`]s about the rest. It accepts `CLUSTER NODES`,
//! `nodes.conf`, `CLUSTER SLOTS`, `CLUSTER SHARDS` (in terminal, raw or JSON format) and the output of `redis-cli
//! --cluster check` and `create`, of any version, mixed with prompts, timestamps and other lines. [`lab::project`]
//! turns the result into a Compose project that starts in that state. [`Listing`] does both, and also uses a table of
//! pods and the `replies` to `INFO` and `CONFIG GET`.
//!
//! The text is cleaned (`clean`) and its wrapped lines are joined (`wrap`). It is split into words (`words`) or values
//! (`values`), which are parsed into a [`PastedView`] (`nodes`, `check`, `shards`, `slots`). Nothing is simulated here,
//! and a note names whatever the text leaves unknown.

mod address_map;
mod addresses;
mod attribution;
mod check;
mod clean;
mod conf;
mod directives;
mod disagreements;
mod faults;
mod gaps;
mod ids;
pub mod lab;
mod listing;
mod members;
mod nodes;
mod note;
mod origin;
mod outdated;
mod placement;
mod platform;
mod pods;
mod replies;
mod requests;
mod servers;
mod settings;
mod shards;
mod slots;
mod status;
pub mod stored_gaps;
mod summary;
mod values;
mod words;
mod wrap;
mod zones;

pub use disagreements::disagreements;
pub use gaps::{gaps, skipped_lines};
pub use listing::Listing;
pub use note::PasteNote;
pub use note::list;
pub use summary::Summary;
pub use words::without_colours;

use slotlab_common::model::message::{Epoch, Flags};
use slotlab_common::model::topology::{Address, NodeLine, Topology};
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{NodeId, Slot, SlotSet};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

/// The maximum number of bytes that are read.
pub const MAX_TEXT_BYTES: usize = 5 << 20;

/// The maximum number of node entries that are kept, over all views.
const MAX_NODES: usize = 100_000;
/// The size limit for trying to join wrapped lines, which parses the text several times.
const MAX_WRAPPED_BYTES: usize = 1 << 20;
/// The range of plausible Unix times in milliseconds: 2009 to 2100.
const PLAUSIBLE_UNIX_MS: std::ops::Range<u64> = 1_230_768_000_000..4_102_444_800_000;

/// The format that a view was read from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PasteSource {
    /// `CLUSTER NODES` or `nodes.conf`, which show a node's complete state.
    Nodes,
    /// `CLUSTER SHARDS`.
    Shards,
    /// `CLUSTER SLOTS`.
    Slots,
    /// The node list that `redis-cli --cluster` prints.
    Check,
}

/// A cluster as one node, or one command, sees it.
#[derive(Clone, PartialEq, Debug)]
pub struct PastedView {
    /// The format that it was read from.
    pub source: PasteSource,
    /// Its first line in the text, from 1.
    pub line: u32,
    /// The listed nodes, with the details that the text gives.
    pub topology: Topology,
    /// The cluster's current epoch, if the text shows it.
    pub current_epoch: Option<Epoch>,
    /// The epoch of the node's last vote, if the text shows it.
    pub last_vote_epoch: Option<Epoch>,
}

impl PastedView {
    fn new(source: PasteSource, line: u32) -> PastedView {
        let topology = Topology::default();
        PastedView { source, line, topology, current_epoch: None, last_vote_epoch: None }
    }
    /// The node whose view this is: the one flagged `myself`, if any.
    pub fn reporting_node(&self) -> Option<&NodeLine> {
        self.topology.myself()
    }
    /// The replicas whose master is listed as their replica. A node that was stopped during a failover sees this once the
    /// old master has rejoined, until it hears from the new one.
    fn replicas_in_cycles(&self) -> usize {
        let master_of = |id| self.topology.node(id)?.master;
        self.topology.nodes.iter().filter(|it| it.master.and_then(master_of) == Some(it.id)).count()
    }
    /// The highest epoch in the view.
    fn epoch(&self) -> Epoch {
        let highest = self.topology.nodes.iter().map(|node| node.config_epoch).max();
        highest.max(self.current_epoch).unwrap_or_default()
    }
}

/// The result of parsing a pasted text.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ParsedPaste {
    /// The views of the cluster, one for each listing in the text.
    pub views: Vec<PastedView>,
    /// Notes about the parts that could not be read.
    pub notes: Vec<PasteNote>,
}

impl ParsedPaste {
    /// The most current view: the one with the highest epoch, then the most nodes, then the fewest replication cycles.
    pub fn best(&self) -> Option<&PastedView> {
        let rank = |view: &&PastedView| {
            (view.epoch(), view.topology.nodes.len(), std::cmp::Reverse(view.replicas_in_cycles()))
        };
        self.views.iter().rev().max_by_key(rank)
    }
    /// Appends further views of the same cluster.
    pub fn join(&mut self, other: ParsedPaste) {
        self.views.extend(other.views);
        self.notes.extend(other.notes);
    }
}

/// Reads the views in a text. For a failure analysis use [`Listing::read`], which also reads placement and sync state.
pub fn read(text: &str) -> ParsedPaste {
    let (text, notes) = cleaned(text);
    let (mut pasted, text) = read_views(text, &BTreeSet::new(), notes);
    let requests = requests::Requests::read(&Vec::from_iter(text.lines()), &pasted);
    outdated::remove_views(&mut pasted.views, &|view| requests.is_filtered(view));
    pasted
}

/// The text cut to the size limit and cleaned, with a note if it was cut.
fn cleaned(text: &str) -> (String, Vec<PasteNote>) {
    let mut notes = Vec::new();
    let end = (0..=text.len().min(MAX_TEXT_BYTES)).rev().find(|&end| text.is_char_boundary(end));
    let read = &text[..end.unwrap_or(0)];
    if read.len() < text.len() {
        let line = read.lines().count() as u32;
        notes.push(PasteNote::new(
            line,
            "paste-too-long",
            [("most", (MAX_TEXT_BYTES >> 20).to_string())],
        ));
    }
    (clean::clean(read), notes)
}

/// The views, and the text with its wrapped lines joined. `emptied` has the numbers of the lines that held other output.
fn read_views(
    text: String,
    emptied: &BTreeSet<u32>,
    mut notes: Vec<PasteNote>,
) -> (ParsedPaste, String) {
    let mut unwrapped = None;
    let mut best = read_any_format(&text, emptied);
    let is_nodes = best.best().is_some_and(|view| view.source == PasteSource::Nodes);
    let is_flawless = is_nodes
        && best.notes.is_empty()
        && quality(&best).0 == best.views.len() * usize::from(Slot::COUNT);
    if !is_flawless && text.len() <= MAX_WRAPPED_BYTES {
        for width in wrap::likely_widths(&text) {
            let joined = wrap::unwrap(&text, width);
            let other = read_any_format(&joined, emptied);
            if quality(&best) < quality(&other) {
                (best, unwrapped) = (other, Some(joined));
            }
        }
    }
    best.views.iter_mut().for_each(separate_masked_addresses);
    notes.append(&mut best.notes);
    (ParsedPaste { views: best.views, notes }, unwrapped.unwrap_or(text))
}

fn read_any_format(text: &str, emptied: &BTreeSet<u32>) -> ParsedPaste {
    let text = &clean::join_placeholders(text);
    let mut notes = Vec::new();
    let mut views = nodes::read(text, emptied, &mut notes);
    if views.is_empty() {
        views = check::read(text, &mut notes);
    }
    if views.is_empty() {
        let values = values::of(text);
        views = shards::read(&values, &mut notes);
        if views.is_empty() {
            views = slots::read(&values);
        }
        // Each line of these replies has one value or is JSON. If no view was found, report only lines that look like
        // node entries.
        let is_word = |word: &&str| word.chars().all(char::is_alphabetic);
        let is_prose = |line: &str| 2 < line.split_whitespace().filter(is_word).count();
        notes.extend(note::skipped(text, |_, line| match views[..] {
            [] => !line.split_whitespace().any(nodes::is_link_state),
            _ => !is_prose(line),
        }));
    }
    ParsedPaste { views, notes }
}

/// Scores a parse by, in order: the slots with exactly one owner; the nodes, their masters and open slots; and fewest
/// incomplete entries.
fn quality(pasted: &ParsedPaste) -> (usize, usize, Reverse<usize>) {
    let owned_once = |view: &PastedView| {
        let slots = view.topology.nodes.iter().map(|node| &node.slots);
        let claims: usize = slots.clone().map(|slots| usize::from(slots.len())).sum();
        let owned = SlotSet::of_ranges(slots.flat_map(SlotSet::ranges).collect());
        (2 * usize::from(owned.len())).saturating_sub(claims)
    };
    let nodes = || pasted.views.iter().flat_map(|view| &view.topology.nodes);
    let ids: BTreeSet<NodeId> = nodes().map(|node| node.id).gather();
    let replicas = nodes().filter(|node| node.master.is_some_and(|id| ids.contains(&id)));
    let broken = pasted.notes.iter().find(|note| note.id == note::BROKEN);
    let broken = broken.and_then(|note| note.args[0].1.parse().ok()).unwrap_or(0);
    let details = nodes().map(|node| 1 + node.open_slots.len()).sum::<usize>() + replicas.count();
    (pasted.views.iter().map(owned_once).sum(), details, Reverse(broken))
}

/// Running nodes cannot share a host and a port. If they seem to, as with `x.x.x.x:6379`, each gets a host of its own.
fn separate_masked_addresses(view: &mut PastedView) {
    let place = |node: &NodeLine| {
        let Address { ip, port, .. } = &node.address;
        let is_running = node.connected && !node.flags.has(Flags::FAIL.with(Flags::HANDSHAKE));
        (is_running && !ip.is_empty() && ip.parse::<IpAddr>().is_err()).then(|| (ip.clone(), *port))
    };
    let mut counts: BTreeMap<(String, u16), usize> = BTreeMap::new();
    for place in view.topology.nodes.iter().filter_map(place) {
        *counts.entry(place).or_default() += 1;
    }
    for NodeLine { id, address, .. } in &mut view.topology.nodes {
        if counts.get(&(address.ip.clone(), address.port)).is_some_and(|count| 1 < *count) {
            address.ip = addresses::placeholder(&address.ip, *id);
        }
    }
}

/// An address with the default bus port.
fn address(ip: &str, port: u16) -> Address {
    Address { ip: ip.to_owned(), port, bus_port: port.saturating_add(10_000), hostname: None }
}

/// A connected node with only an ID, an address and flags.
fn minimal_node(id: NodeId, address: Address, flags: Flags) -> NodeLine {
    NodeLine {
        id,
        address,
        flags,
        master: None,
        ping_sent: 0,
        pong_received: 0,
        config_epoch: Epoch(0),
        connected: true,
        slots: SlotSet::EMPTY,
        open_slots: Vec::new(),
    }
}
