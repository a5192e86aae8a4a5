//! What was recognised, in one line: what somebody who pastes reads at once.

use super::note::list;
use super::{PasteSource, Pasted, PastedView};
use crate::say::{Lang, text, word};
use crate::shapes::message::Flags;
use crate::shapes::topology::{NodeLine, SlotDirection};
use crate::words::order::{Arrange, Gather};
use crate::words::{Slot, SlotSet};
use std::collections::BTreeSet;

/// A cluster in numbers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Summary {
    /// What was read.
    pub source: PasteSource,
    /// How many nodes tell of it.
    pub views: usize,
    /// All nodes.
    pub nodes: usize,
    /// Masters.
    pub masters: usize,
    /// Nodes that failed, or are suspected, by name.
    pub failed: Vec<String>,
    /// Slots that are on the move.
    pub open: BTreeSet<Slot>,
    /// Slots of masters that failed.
    pub lost: u16,
    /// Slots that nobody has.
    pub free: u16,
    /// Masters that serve without a replica that is well, where others have one, by name.
    pub alone: Vec<String>,
}

impl Summary {
    /// What a text tells, if there is a cluster in it.
    pub fn of(pasted: &Pasted) -> Option<Summary> {
        let best = pasted.best()?;
        let nodes = &best.known.nodes;
        let answering = super::members::own_views(pasted);
        let listed: BTreeSet<_> = nodes.iter().map(|node| node.id).gather();
        // A server that has not joined is only in its own view.
        let unjoined = answering.values().filter_map(|view| view.reporting_node());
        let all = nodes.iter().chain(unjoined.filter(|node| !listed.contains(&node.id)));
        let tells = |view: &PastedView| {
            view.known.nodes.iter().flat_map(|node| node.open.clone()).collect()
        };
        let open = pasted.views.iter().flat_map(|view| -> Vec<_> { tells(view) });
        let taken = nodes.iter().flat_map(|node| node.slots.ranges()).collect();
        let is_well = |node: &NodeLine| {
            !node.flags.has(Flags::FAIL)
                && (!node.flags.has(Flags::PFAIL) || answering.contains_key(&node.id))
        };
        let left_over = super::members::left_over(pasted);
        let copied: BTreeSet<_> = nodes
            .iter()
            .filter(|node| is_well(node) && !left_over.contains(&node.id))
            .filter_map(|node| node.master)
            .gather();
        let is_alone =
            |node: &NodeLine| is_well(node) && !node.slots.is_empty() && !copied.contains(&node.id);
        let names = super::address_map::names(pasted);
        let named = |holds: &dyn Fn(&NodeLine) -> bool| {
            let those = nodes.iter().filter(|it| holds(it));
            let mut those: Vec<String> =
                those.filter_map(|it| names.get(&it.id).cloned()).collect();
            those.arrange(Ord::cmp);
            those
        };
        let failed = nodes.iter().filter(|node| node.flags.has(Flags::FAIL));
        Some(Summary {
            alone: named(&|node| !copied.is_empty() && is_alone(node)),
            source: best.source,
            views: pasted.views.len(),
            nodes: all.clone().count(),
            masters: all.filter(|node| !node.flags.has(Flags::REPLICA)).count(),
            failed: named(&|node| !is_well(node)),
            open: open
                .filter(|open| {
                    matches!(open.way, SlotDirection::Migrating | SlotDirection::Importing)
                })
                .map(|open| open.slot)
                .gather(),
            // A text may give the same slots to several.
            lost: SlotSet::of_ranges(failed.flat_map(|node| node.slots.ranges()).collect()).len(),
            free: Slot::COUNT - SlotSet::of_ranges(taken).len(),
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
        let mut said = vec![format!("{source}: {}", text(lang, "paste-nodes", &count))];
        for (id, count, names) in [
            ("paste-failed", self.failed.len(), &self.failed[..]),
            ("paste-lost", self.lost.into(), &[]),
            ("paste-alone", self.alone.len(), &self.alone),
            ("paste-free", self.free.into(), &[]),
        ] {
            let args = [("count", count.into()), ("names", list(names.to_vec()).into())];
            said.extend((0 < count).then(|| text(lang, id, &args)));
        }
        if !self.open.is_empty() {
            let slots = list(self.open.iter().map(Slot::to_string));
            let args = [("count", self.open.len().into()), ("slots", slots.into())];
            said.push(text(lang, "paste-open", &args));
        }
        if 1 < self.views {
            said.push(text(lang, "paste-views", &[("count", self.views.into())]));
        }
        said.join(" ")
    }
    #[doc(hidden)]
    pub fn told(&self, lang: Lang) -> String {
        self.message(lang)
    }

    /// What is said where nothing was recognised.
    pub fn nothing(lang: Lang) -> String {
        word(lang, "paste-nothing")
    }
}
