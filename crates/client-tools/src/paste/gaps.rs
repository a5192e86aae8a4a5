//! Finds the gaps of a pasted listing: facts that it leaves open, or that the simulated copy of the cluster cannot
//! reproduce. A gap either blocks the verdict or is stated with it as an assumption.
//!
//! Gaps are stored in a variable of the lab's first server, so share links and saved labs keep them.

use super::address_map::listed_address;
use super::addresses::is_unknown;
use super::listing::Listing;
use super::members::{Member, own_views, stale_entries};
use super::note::{self, PasteNote, list};
use super::status::Status;
use super::stored_gaps::{self, gap_note};
use super::{ParsedPaste, PasteSource, PastedView};
use crate::compose::hosts::DeclaredHost;
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::model::variables::gaps::ListingGap as Gap;
use slotlab_common::model::variables::{Json, Variables};
use slotlab_common::model::{Profile, Spec};
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{NodeId, Slot, SlotSet};
use std::collections::{BTreeMap, BTreeSet};

/// The size limit for a gap's details, which every share link includes.
const MAX_DETAIL_BYTES: usize = 200;

/// The gaps of the listing that a spec was made from; empty if it was not pasted.
pub fn gaps(spec: &Spec) -> Vec<PasteNote> {
    stored_gaps::notes(spec, &stored_gaps::withholds_verdict)
}

/// The numbers of the pasted lines that were not understood, if there are any.
pub fn skipped_lines(spec: &Spec) -> Option<String> {
    stored_gaps::detail(spec, Gap::Skipped)
}

/// The gaps of a listing, each with the nodes, lines or slots that it is about.
#[derive(Default)]
pub(super) struct Gaps {
    found: BTreeMap<Gap, BTreeSet<String>>,
    addresses: BTreeMap<NodeId, String>,
    /// The nodes that list each other as `noaddr`. The copy keeps that, so it is no gap.
    lost_addresses: BTreeSet<String>,
    stale_entries: BTreeSet<NodeId>,
}

impl Gaps {
    pub(super) fn find(listing: &Listing, members: &[Member<'_>], hosts: &[DeclaredHost]) -> Gaps {
        let pasted = &listing.pasted;
        let lines = || pasted.views.iter().flat_map(|view| &view.topology.nodes);
        let listed = lines().filter(|node| node.address.port != 0);
        let listed = listed
            .chain(members.iter().map(|it| it.line).filter(|it| !it.address.ip.contains('#')));
        let addresses = listed.map(|node| (node.id, listed_address(node))).gather();
        let mut gaps = Gaps { addresses, stale_entries: stale_entries(pasted), ..Gaps::default() };
        gaps.stale_entries.clone().into_iter().for_each(|id| gaps.add_node(Gap::LeftOver, id));
        listing.supervisor().into_iter().for_each(|name| gaps.add(Gap::Supervisor, name));
        pasted.notes.iter().for_each(|note| gaps.check_note(note));
        // Without slots there is no cluster that a copy could differ from.
        if let Some(best) = pasted.best().filter(|_| lines().any(|node| !node.slots.is_empty())) {
            gaps.check_reachability(pasted);
            gaps.check_members(listing, best, members);
            gaps.check_agreement(pasted, best);
            gaps.check_status(listing, best);
            for host in hosts.iter().filter(|it| it.zone.is_empty() && !listing.zones.is_empty()) {
                gaps.add(Gap::Zones, &host.name);
            }
        }
        gaps
    }

    /// The container variables that store the gaps.
    pub(super) fn stored(&self) -> Variables<'static> {
        let gaps: Vec<(Gap, String)> = self.details().collect();
        Variables {
            listing_gaps: (!gaps.is_empty()).then(|| Json::new(&gaps)),
            ..Variables::default()
        }
    }

    /// The notes to show when the lab is opened, except those that parsing has already produced.
    pub(super) fn notes(&self) -> Vec<PasteNote> {
        // Skip a gap if a more informative assumption covers the same nodes.
        let is_repeated = |gap| match gap {
            Gap::Suspected => self.found.get(&gap) == self.found.get(&Gap::AssumedStopped),
            Gap::Partitioned => self.has(Gap::CutOff),
            _ => false,
        };
        let new = self.details().filter(|it| !is_repeated(it.0)).filter(|it| {
            !matches!(it.0, Gap::TooLong | Gap::UnreadLines | Gap::Skipped | Gap::HalfOpen)
        });
        let mut notes: Vec<PasteNote> = new.map(|(gap, detail)| gap_note(gap, detail)).collect();
        if !self.lost_addresses.is_empty() {
            let names = list(self.lost_addresses.iter().cloned());
            notes.push(PasteNote::new(0, "paste-lost-address", [("names", names)]));
        }
        notes
    }

    fn details(&self) -> impl Iterator<Item = (Gap, String)> {
        self.found.iter().map(|(gap, names)| {
            (*gap, note::shortened(&list(names.iter().cloned()), MAX_DETAIL_BYTES))
        })
    }

    pub(super) fn has(&self, gap: Gap) -> bool {
        self.found.contains_key(&gap)
    }

    pub(super) fn add(&mut self, gap: Gap, detail: &str) {
        self.found.entry(gap).or_default().insert(detail.to_owned());
    }

    fn name(&self, id: NodeId) -> String {
        self.addresses.get(&id).cloned().unwrap_or_else(|| id.to_string()[..8].to_owned())
    }

    pub(super) fn add_node(&mut self, gap: Gap, id: NodeId) {
        self.add(gap, &self.name(id));
    }

    fn check_note(&mut self, note: &PasteNote) {
        let skipped =
            note.args.iter().filter(|(name, _)| note.id == note::SKIPPED && *name == "lines");
        skipped.for_each(|(_, lines)| self.add(Gap::Skipped, lines));
        let (gap, arg) = match note.id {
            note::BROKEN => (Gap::UnreadLines, "lines"),
            note::SKIPPED => (Gap::UnreadLines, note::ENTRY_LINES),
            "paste-half-open" => (Gap::HalfOpen, "slot"),
            "paste-too-long" => (Gap::TooLong, "most"),
            "paste-too-many" | "paste-empty-shards" => {
                return self.add(Gap::Incomplete, "");
            }
            _ => return,
        };
        note.args.iter().filter(|(name, _)| *name == arg).for_each(|(_, it)| self.add(gap, it));
    }

    fn check_reachability(&mut self, pasted: &ParsedPaste) {
        let views_by_node = own_views(pasted);
        let lines = pasted.views.iter().flat_map(|view| &view.topology.nodes);
        let failed: BTreeSet<NodeId> =
            lines.filter(|node| node.flags.has(Flags::FAIL)).map(|node| node.id).gather();
        let is_peer = |node: &&NodeLine| !node.flags.has(Flags::MYSELF.with(Flags::HANDSHAKE));
        for view in &pasted.views {
            let me = view.reporting_node().map(|node| node.id);
            for node in view.topology.nodes.iter().filter(is_peer) {
                let peer_view = views_by_node.get(&node.id);
                if failed.contains(&node.id) && peer_view.is_none()
                    || self.stale_entries.contains(&node.id)
                {
                    continue;
                }
                if node.flags.has(Flags::NOADDR) && !node.flags.has(Flags::FAIL.with(Flags::PFAIL))
                {
                    let reverse_line = peer_view.and_then(|theirs| theirs.topology.node(me?));
                    if reverse_line.is_some_and(|line| line.flags.has(Flags::NOADDR)) {
                        self.lost_addresses.insert(self.name(node.id));
                    } else {
                        self.add_node(Gap::NoAddress, node.id);
                    }
                } else if !node.connected || node.flags.has(Flags::FAIL.with(Flags::PFAIL)) {
                    self.add_node(peer_view.map_or(Gap::Suspected, |_| Gap::Partitioned), node.id);
                }
            }
        }
    }

    fn check_members(&mut self, listing: &Listing, best: &PastedView, members: &[Member<'_>]) {
        let ids: BTreeSet<NodeId> =
            members.iter().filter(|it| !is_unknown(it.line)).map(|it| it.line.id).gather();
        let addresses: BTreeSet<String> = members.iter().map(|it| listed_address(it.line)).gather();
        for node in listing.pasted.views.iter().flat_map(|view| &view.topology.nodes) {
            let matters = !node.slots.is_empty() || node.connected && !node.flags.has(Flags::FAIL);
            if node.flags.has(Flags::HANDSHAKE) {
                if !addresses.contains(&listed_address(node)) {
                    self.add_node(Gap::Handshake, node.id);
                }
            } else if matters && !ids.contains(&node.id) && !self.stale_entries.contains(&node.id) {
                self.add_node(Gap::NoAddress, node.id);
            }
        }
        for node in members.iter().filter(|member| !member.is_down).map(|member| member.line) {
            let is_listed = |id| ids.contains(&id) || best.topology.node(id).is_some();
            if !node.flags.has(Flags::MASTER) && !node.master.is_some_and(is_listed) {
                self.add_node(Gap::NoMaster, node.id);
            }
            if let Some(master) = node.master.and_then(|id| best.topology.node(id))
                && master.flags.has(Flags::REPLICA)
            {
                self.add(Gap::Chain, &format!("{} → {}", self.name(node.id), self.name(master.id)));
            }
            if !node.open_slots.iter().all(|open| is_listed(open.peer)) {
                self.add(Gap::Incomplete, "");
            }
            if listing.pod_of(node).is_some_and(|pod| !pod.is_running) {
                self.add_node(Gap::PodStopped, node.id);
            }
        }
    }

    fn check_agreement(&mut self, pasted: &ParsedPaste, best: &PastedView) {
        let expected = working_nodes(best);
        for view in &pasted.views {
            let actual = working_nodes(view);
            for (one, other, source) in
                [(&actual, &expected, best.source), (&expected, &actual, view.source)]
            {
                let differs = |node: &NodeLine| match other.get(&node.id) {
                    Some(it) => (it.master, &it.slots) != (node.master, &node.slots),
                    // CLUSTER SLOTS leaves out empty masters and new replicas.
                    None => source != PasteSource::Slots || !node.slots.is_empty(),
                };
                for node in one.values().filter(|node| differs(node)) {
                    if !self.stale_entries.contains(&node.id) {
                        self.add_node(Gap::Disagreement, node.id);
                    }
                }
            }
            // One disagreeing view is enough, and there may be thousands.
            if self.has(Gap::Disagreement) {
                return;
            }
        }
        let mut claims: BTreeSet<((Slot, Slot), NodeId)> = BTreeSet::new();
        for node in &best.topology.nodes {
            claims.extend(node.slots.ranges().into_iter().map(|range| (range, node.id)));
        }
        for (((_, end), one), ((start, _), other)) in claims.iter().zip(claims.iter().skip(1)) {
            if start <= end {
                self.add_node(Gap::Disagreement, *one);
                self.add_node(Gap::Disagreement, *other);
            }
        }
    }

    fn check_status(&mut self, listing: &Listing, best: &PastedView) {
        let nodes = &best.topology.nodes;
        let served = working_nodes(best)
            .into_values()
            .filter(|node| !node.flags.has(Flags::PFAIL))
            .flat_map(|node| node.slots.ranges())
            .collect();
        let looks_up = SlotSet::of_ranges(served).len() == Slot::COUNT;
        let failed = nodes.iter().filter(|node| node.flags.has(Flags::FAIL));
        let failed: BTreeSet<String> = failed.map(listed_address).gather();
        let lacks_masters = self.has(Gap::NoMaster);
        for status in &listing.status {
            match status {
                Status::Down if looks_up => self.add(Gap::Down, ""),
                Status::Refuses(what) if looks_up => self.add(Gap::Refuses, what),
                Status::KnownNodes(count)
                    if best.source == PasteSource::Nodes
                        && listing
                            .pasted
                            .views
                            .iter()
                            .all(|it| it.topology.nodes.len() < *count) =>
                {
                    self.add(Gap::Incomplete, "");
                }
                Status::NotSynced(field) => self.add(Gap::NotSynced, field),
                Status::Loading(node) => self.add(Gap::NotSynced, &format!("{node} loading")),
                Status::Unreachable(node) if best.source == PasteSource::Check && lacks_masters => {
                    self.add(Gap::Omitted, node);
                    self.found.remove(&Gap::NoMaster);
                }
                Status::Unreachable(node) if !failed.contains(node) => {
                    self.add(Gap::Suspected, node);
                    // `--cluster check` leaves out such a node, and calls its slots uncovered.
                    if best.source == PasteSource::Check && !looks_up {
                        self.add(Gap::Incomplete, "");
                    }
                }
                Status::Provider(name) if !self.has(Gap::Managed) => self.add(Gap::Managed, name),
                Status::Disagreement => self.add(Gap::Disagreement, "--cluster check"),
                Status::Down | Status::KnownNodes(_) | Status::Unreachable(_) => {}
                Status::Refuses(_) | Status::Version(_) | Status::ValkeyCli => {}
                Status::Provider(_) | Status::Supervisor(_) => {}
            }
        }
        let versions = listing.versions();
        let differ = |two: &[&str]| Profile::of_image(two[0]) != Profile::of_image(two[1]);
        if listing.server.is_none() && versions.windows(2).any(differ) {
            versions.iter().for_each(|version| self.add(Gap::MixedVersions, version));
        }
    }
}

/// The view's nodes that are flagged neither `fail` nor `handshake`.
fn working_nodes(view: &PastedView) -> BTreeMap<NodeId, &NodeLine> {
    let works = |node: &&NodeLine| !node.flags.has(Flags::FAIL.with(Flags::HANDSHAKE));
    view.topology.nodes.iter().filter(works).map(|node| (node.id, node)).gather()
}
