//! Converts a `--cluster create` plan into the node marks, slot ranges and host grids that diagrams draw.
//!
//! A node is an index into the plan's nodes. `Pairs` holds the index of each node's master, or `None` if it has no
//! master. The plan has a draft pairing and a final one, which `Plan::result` returns.

use crate::picture::diagrams::view::canvas::{Frame, NodeMark};
use crate::picture::diagrams::view::grid::{Grid, GridHost, GridNode, Link};
use crate::picture::diagrams::view::slot_map::SlotRange;
use crate::simulation::run::view::slot_owners::hue;
use crate::tools::builder::plan::{Pairs, Plan};
use slotlab_common::i18n::{text, word};
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::builder::BuildMessage;

pub(super) struct PlanDiagram<'a> {
    /// The diagram's language and size, and whether it is the picture of a lesson.
    pub(super) frame: Frame,
    pub(super) plan: &'a Plan,
    pub(super) names: Vec<String>,
    /// The masters, in the order of their slots.
    pub(super) masters: Vec<usize>,
    pub(super) selected: Option<usize>,
}

impl<'a> PlanDiagram<'a> {
    pub(super) fn new(frame: Frame, plan: &'a Plan, selected: Option<usize>) -> PlanDiagram<'a> {
        let selected = selected.filter(|node| *node < plan.nodes.len());
        PlanDiagram { frame, plan, names: plan.names(), masters: plan.masters(), selected }
    }

    pub(super) fn shard(&self, pairs: &Pairs, node: usize) -> Option<usize> {
        self.masters.iter().position(|master| *master == pairs[node].unwrap_or(node))
    }

    pub(super) fn mark(&self, pairs: &Pairs, node: usize) -> NodeMark {
        let (lang, planned) = (self.frame.lang, &self.plan.nodes[node]);
        let (role, description) = match (planned.slots, pairs[node]) {
            (Some((first, last)), _) => (
                "master",
                text(lang, "build-master-of", &[("slots", format!("{first}–{last}").into())]),
            ),
            (None, Some(master)) => (
                "replica",
                text(lang, "build-replica-of", &[("master", self.names[master].as_str().into())]),
            ),
            (None, None) => ("none", word(lang, "build-no-role")),
        };
        NodeMark {
            name: self.names[node].clone(),
            role,
            hue: hue(self.shard(pairs, node)),
            state: "",
            note: String::new(),
            aria_label: format!("{}: {description}", self.names[node]),
            msg: Message::Build(BuildMessage::Select(node)),
            is_selected: self.selected == Some(node),
            // Only in a lesson do the planned nodes belong to the open run.
            is_live: self.frame.is_lesson,
        }
    }

    pub(super) fn marks_by_shard(&self) -> Vec<NodeMark> {
        let pairs = self.plan.result();
        let mut nodes: Vec<usize> = (0..pairs.len()).collect();
        nodes.arrange_by(|node| self.shard(&pairs, *node));
        nodes.into_iter().map(|node| self.mark(&pairs, node)).collect()
    }

    pub(super) fn ranges(&self) -> Vec<SlotRange> {
        let range = |(shard, master): (usize, &usize)| {
            let (first, last) = self.plan.nodes[*master].slots?;
            let owner = Some(self.names[*master].clone());
            Some(SlotRange {
                first: first as u16,
                last: last as u16,
                owner,
                hue: hue(Some(shard)),
                is_served: true,
            })
        };
        self.masters.iter().enumerate().filter_map(range).collect()
    }

    /// A grid with a host for each address and a row for each shard. Nodes without a shard come last.
    pub(super) fn grid(&self, pairs: &Pairs, link: Link) -> Grid {
        // Each group holds the nodes of one host.
        let groups = self.plan.groups();
        let range = |(first, last)| format!("{first}–{last}");
        let node = |node: usize| GridNode {
            mark: self.mark(pairs, node),
            host: groups.iter().position(|group| group.contains(&node)).unwrap_or(0),
            row: self.shard(pairs, node).unwrap_or(self.masters.len() + node),
            detail: self.plan.nodes[node].slots.map(range).unwrap_or_default(),
            link: pairs[node].map(|master| (master, link)),
        };
        let nodes: Vec<GridNode> = (0..pairs.len()).map(node).collect();
        let host = |group: &Vec<usize>| GridHost {
            name: self.plan.nodes[group[0]].host.clone(),
            ..GridHost::default()
        };
        Grid { hosts: groups.iter().map(host).collect(), nodes, ..Grid::default() }
    }
}
