//! A one-line summary of a pasted cluster, which shows the user at once what was recognized.

use super::note::list;
use super::{ParsedPaste, PasteSource, PastedView};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::{NodeLine, SlotDirection};
use slotlab_common::primitives::order::{Arrange, Gather};
use slotlab_common::primitives::{Slot, SlotSet};
use std::collections::BTreeSet;

/// The key figures of a pasted cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Summary {
    /// The format of the best view.
    pub source: PasteSource,
    /// The number of views.
    pub views: usize,
    /// The number of nodes.
    pub nodes: usize,
    /// The number of masters.
    pub masters: usize,
    /// Nodes that failed, or are suspected, by name.
    pub failed: Vec<String>,
    /// Slots that are migrating or importing.
    pub open_slots: BTreeSet<Slot>,
    /// The number of slots of failed masters.
    pub failed_slots: u16,
    /// The number of unassigned slots.
    pub unassigned_slots: u16,
    /// The names of the serving masters without a healthy replica, if other masters have one.
    pub unreplicated_masters: Vec<String>,
}

impl Summary {
    /// Summarizes a pasted text; `None` if it has no cluster.
    pub fn of(pasted: &ParsedPaste) -> Option<Summary> {
        let best = pasted.best()?;
        let nodes = &best.topology.nodes;
        let answering = super::members::own_views(pasted);
        let listed: BTreeSet<_> = nodes.iter().map(|node| node.id).gather();
        // A server that has not joined is only in its own view.
        let unjoined = answering.values().filter_map(|view| view.reporting_node());
        let all = nodes.iter().chain(unjoined.filter(|node| !listed.contains(&node.id)));
        let open_slots_of = |view: &PastedView| {
            view.topology.nodes.iter().flat_map(|node| node.open_slots.clone()).collect()
        };
        let open = pasted.views.iter().flat_map(|view| -> Vec<_> { open_slots_of(view) });
        let assigned = nodes.iter().flat_map(|node| node.slots.ranges()).collect();
        let is_healthy = |node: &NodeLine| {
            !node.flags.has(Flags::FAIL)
                && (!node.flags.has(Flags::PFAIL) || answering.contains_key(&node.id))
        };
        let stale = super::members::stale_entries(pasted);
        let replicated: BTreeSet<_> = nodes
            .iter()
            .filter(|node| is_healthy(node) && !stale.contains(&node.id))
            .filter_map(|node| node.master)
            .gather();
        let lacks_replica = |node: &NodeLine| {
            is_healthy(node) && !node.slots.is_empty() && !replicated.contains(&node.id)
        };
        let names = super::address_map::names(pasted);
        let names_where = |holds: &dyn Fn(&NodeLine) -> bool| {
            let matching = nodes.iter().filter(|it| holds(it));
            let mut matching: Vec<String> =
                matching.filter_map(|it| names.get(&it.id).cloned()).collect();
            matching.arrange(Ord::cmp);
            matching
        };
        let failed = nodes.iter().filter(|node| node.flags.has(Flags::FAIL));
        Some(Summary {
            unreplicated_masters: names_where(&|node| {
                !replicated.is_empty() && lacks_replica(node)
            }),
            source: best.source,
            views: pasted.views.len(),
            nodes: all.clone().count(),
            masters: all.filter(|node| !node.flags.has(Flags::REPLICA)).count(),
            failed: names_where(&|node| !is_healthy(node)),
            open_slots: open
                .filter(|open| {
                    matches!(open.direction, SlotDirection::Migrating | SlotDirection::Importing)
                })
                .map(|open| open.slot)
                .gather(),
            // A text may give the same slots to several.
            failed_slots: SlotSet::of_ranges(failed.flat_map(|node| node.slots.ranges()).collect())
                .len(),
            unassigned_slots: Slot::COUNT - SlotSet::of_ranges(assigned).len(),
        })
    }

    /// Formats the summary, such as `CLUSTER NODES: 6 nodes, 3 masters. Slot 5460 is being migrated.`
    pub fn message(&self, lang: Lang) -> String {
        let source = match self.source {
            PasteSource::Nodes => "CLUSTER NODES",
            PasteSource::Shards => "CLUSTER SHARDS",
            PasteSource::Slots => "CLUSTER SLOTS",
            PasteSource::Check => "redis-cli --cluster",
        };
        let count = [("nodes", self.nodes.into()), ("masters", self.masters.into())];
        let mut sentences = vec![format!("{source}: {}", text(lang, "paste-nodes", &count))];
        for (id, count, names) in [
            ("paste-failed", self.failed.len(), &self.failed[..]),
            ("paste-lost", self.failed_slots.into(), &[]),
            ("paste-alone", self.unreplicated_masters.len(), &self.unreplicated_masters),
            ("paste-free", self.unassigned_slots.into(), &[]),
        ] {
            let args = [("count", count.into()), ("names", list(names.to_vec()).into())];
            sentences.extend((0 < count).then(|| text(lang, id, &args)));
        }
        if !self.open_slots.is_empty() {
            let slots = list(self.open_slots.iter().map(Slot::to_string));
            let args = [("count", self.open_slots.len().into()), ("slots", slots.into())];
            sentences.push(text(lang, "paste-open", &args));
        }
        if 1 < self.views {
            sentences.push(text(lang, "paste-views", &[("count", self.views.into())]));
        }
        sentences.join(" ")
    }

    /// The message for a text in which nothing was recognized.
    pub fn empty_message(lang: Lang) -> String {
        word(lang, "paste-nothing")
    }
}
