//! What was recognised, in one line: what somebody who pastes reads at once.

use super::note::list;
use super::{PasteSource, Pasted, PastedView};
use crate::say::{Lang, text, word};
use crate::shapes::message::Flags;
use crate::shapes::topology::{NodeLine, SlotDirection};
use crate::words::order::Gather;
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
    /// Nodes that failed, or are suspected.
    pub failed: usize,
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
        let count = |holds: &dyn Fn(&NodeLine) -> bool| nodes.iter().filter(|it| holds(it)).count();
        let tells = |view: &PastedView| {
            view.known.nodes.iter().flat_map(|node| node.open.clone()).collect()
        };
        let open = pasted.views.iter().flat_map(|view| -> Vec<_> { tells(view) });
        let taken = nodes.iter().flat_map(|node| node.slots.ranges()).collect();
        let is_well = |node: &NodeLine| !node.flags.has(Flags::FAIL.with(Flags::PFAIL));
        let copied: BTreeSet<_> =
            nodes.iter().filter(|node| is_well(node)).filter_map(|node| node.master).gather();
        let is_alone =
            |node: &NodeLine| is_well(node) && !node.slots.is_empty() && !copied.contains(&node.id);
        let alone = nodes.iter().filter(|node| !copied.is_empty() && is_alone(node));
        let mut names = super::homes::names(pasted);
        Some(Summary {
            alone: alone.filter_map(|node| names.remove(&node.id)).collect(),
            source: best.source,
            views: pasted.views.len(),
            nodes: nodes.len(),
            masters: count(&|node| !node.flags.has(Flags::REPLICA)),
            failed: count(&|node| !is_well(node)),
            open: open
                .filter(|open| {
                    matches!(open.way, SlotDirection::Migrating | SlotDirection::Importing)
                })
                .map(|open| open.slot)
                .gather(),
            lost: nodes
                .iter()
                .filter(|node| node.flags.has(Flags::FAIL))
                .map(|node| node.slots.len())
                .sum(),
            free: Slot::COUNT - SlotSet::of_ranges(taken).len(),
        })
    }

    /// `CLUSTER NODES: 6 nodes, 3 masters. Slot 5460 is on the move.`
    pub fn told(&self, lang: Lang) -> String {
        let source = match self.source {
            PasteSource::Nodes => "CLUSTER NODES",
            PasteSource::Shards => "CLUSTER SHARDS",
            PasteSource::Slots => "CLUSTER SLOTS",
            PasteSource::Check => "redis-cli --cluster",
        };
        let count = [("nodes", self.nodes.into()), ("masters", self.masters.into())];
        let mut said = vec![format!("{source}: {}", text(lang, "paste-nodes", &count))];
        let alone = list(self.alone.iter().cloned());
        let mut add = |id: &str, count: usize| {
            if 0 < count {
                said.push(text(
                    lang,
                    id,
                    &[("count", count.into()), ("names", alone.as_str().into())],
                ));
            }
        };
        add("paste-failed", self.failed);
        add("paste-alone", self.alone.len());
        add("paste-lost", usize::from(self.lost));
        add("paste-free", usize::from(self.free));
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

    /// What is said where nothing was recognised.
    pub fn nothing(lang: Lang) -> String {
        word(lang, "paste-nothing")
    }
}
