//! Groups the nodes of the Requests view by shard, and decides which of them are drawn as cards.

use super::keys::lost_value;
use super::scene::Scene;
use crate::formats::part_view::Detail;
use crate::simulation::run::forecast::FutureRole;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::history::Operation;

/// The maximum number of shards drawn in full whether or not the request involves them.
pub(super) const MAX_OPEN: usize = 3;
/// With more shards than this, the collapsed ones are shown as a count instead of a list.
pub(super) const MAX_LISTED: usize = 8;

/// A node whose card the client's arrows can point to, and the nodes drawn beside it.
pub(super) struct NodeGroup {
    pub(super) node: ContainerIx,
    /// A second card: a replica that gets the write or has diverged, or the shard's master.
    pub(super) partner: Option<ContainerIx>,
    /// The nodes that are drawn without their keys.
    pub(super) others: Vec<ContainerIx>,
}

pub(super) struct Shard {
    pub(super) master: ContainerIx,
    /// The shard's other nodes, including a replaced master.
    pub(super) replicas: Vec<ContainerIx>,
    /// The shard's cards. Empty while the shard is collapsed.
    pub(super) groups: Vec<NodeGroup>,
}

impl Shard {
    pub(super) fn nodes(&self) -> impl Iterator<Item = ContainerIx> {
        std::iter::once(self.master).chain(self.replicas.iter().copied())
    }

    pub(super) fn is_open(&self) -> bool {
        !self.groups.is_empty()
    }

    pub(super) fn title(&self, scene: &Scene) -> String {
        if scene.hides(Detail::Slots) {
            return String::new();
        }
        let spans: Vec<_> =
            scene.service.spans.iter().filter(|it| it.owner == Some(self.master)).collect();
        let mut ranges: Vec<String> =
            spans.iter().take(2).map(|it| range(it.first, it.last)).collect();
        ranges.extend((2 < spans.len()).then(|| format!("+{}", spans.len() - 2)));
        let id = if spans.is_empty() { "requests-no-slots" } else { "requests-slots" };
        scene.text(id, &[("ranges", ranges.join(", ").into())])
    }

    /// The first slot of the shard's largest range at the start of the lesson part.
    fn initial_slot(&self, scene: &Scene) -> Option<u16> {
        self.nodes().find_map(|node| {
            match scene.cluster.part_start.roles.get(scene.cluster.index(node)?)? {
                FutureRole::Master { first, .. } => Some(*first),
                _ => None,
            }
        })
    }

    /// Finds a node whose data differs from the master's and that is not catching up.
    fn diverged(&self, scene: &Scene) -> Option<ContainerIx> {
        let mut replicas = self.replicas.iter().copied();
        replicas
            .find(|it| scene.has_diverged(*it, self.master) && !scene.is_linked(*it, self.master))
    }

    fn open(&mut self, scene: &Scene, contacted: &[ContainerIx]) {
        let is_in_shard = |node: &ContainerIx| self.nodes().any(|it| it == *node);
        let mut cards: Vec<ContainerIx> = contacted.iter().copied().filter(is_in_shard).collect();
        if cards.is_empty() {
            cards.push(self.master);
        }
        let receivers = scene.hops.iter().flat_map(|hop| hop.replicas.iter().copied());
        let is_written =
            scene.owner() == Some(self.master) && scene.operation.is_some_and(Operation::is_write);
        let expected =
            self.replicas.iter().copied().filter(|it| is_written && scene.keyspace(*it).is_some());
        let lost = self.nodes().find(|it| lost_value(scene, *it).is_some());
        let mut candidates = [self.master]
            .into_iter()
            .chain(receivers)
            .chain(self.diverged(scene))
            .chain(expected)
            .chain(lost);
        let partner = candidates.find(|it| is_in_shard(it) && !cards.contains(it));
        let mut others: Vec<_> =
            self.nodes().filter(|it| !cards.contains(it) && Some(*it) != partner).collect();
        let main_index = cards.iter().position(|it| *it == self.master).unwrap_or(0);
        let mut groups: Vec<_> = cards
            .into_iter()
            .map(|node| NodeGroup { node, partner: None, others: Vec::new() })
            .collect();
        let diverged = self.diverged(scene).filter(|it| others.contains(it));
        others.retain(|it| Some(*it) != diverged);
        groups.extend(diverged.map(|node| NodeGroup { node, partner: None, others: Vec::new() }));
        (groups[main_index].partner, groups[main_index].others) = (partner, others);
        self.groups = groups;
    }
}

pub(super) fn range(first: Slot, last: Slot) -> String {
    if first == last { first.to_string() } else { format!("{first}–{last}") }
}

/// The nodes at which the client's arrows end, in the order of the hops.
pub(super) fn contacted_nodes(scene: &Scene) -> Vec<ContainerIx> {
    let mut nodes = Vec::new();
    for node in scene.hops.iter().filter(|hop| hop.kind.has_arrow()).filter_map(|hop| hop.node) {
        if !nodes.contains(&node) {
            nodes.push(node);
        }
    }
    nodes
}

/// Returns all shards in slot order. Those involved in the request are expanded, or the first `idle` if none is
/// involved.
pub(super) fn of(scene: &Scene, idle: usize) -> Vec<Shard> {
    let empty = |master| Shard { master, replicas: Vec::new(), groups: Vec::new() };
    let mut shards: Vec<Shard> = scene.service.owners().into_iter().map(empty).collect();
    for node in scene.nodes() {
        let master = scene.shard_of(node);
        let index = shards.iter().position(|it| it.master == master).unwrap_or_else(|| {
            shards.push(empty(master));
            shards.len() - 1
        });
        shards[index].replicas.extend((node != master).then_some(node));
    }
    if scene.cluster.frame.is_lesson {
        shards.retain(|shard| {
            !shard.replicas.is_empty() || scene.nodes().any(|it| it == shard.master)
        });
        shards.arrange_by(|shard| shard.initial_slot(scene).unwrap_or(Slot::COUNT));
    }
    let (contacted, migration) = (contacted_nodes(scene), scene.migration());
    let involved: Vec<ContainerIx> =
        contacted.iter().copied().chain(scene.owner()).chain(migration.map(|it| it.1)).collect();
    let is_small = shards.len() <= MAX_OPEN;
    for (index, shard) in shards.iter_mut().enumerate() {
        let is_involved = shard.nodes().any(|node| involved.contains(&node));
        if is_involved
            || involved.is_empty() && index < idle
            || is_small && shard.diverged(scene).is_some()
        {
            shard.open(scene, &contacted);
        }
    }
    // The arrow of a migration needs its two shards next to each other.
    let position = |node| shards.iter().position(|it| it.master == node);
    if let Some((a, b)) =
        migration.and_then(|(source, target)| position(source).zip(position(target)))
    {
        let later = shards[a.max(b)].master;
        shards[a.min(b) + 1..].arrange_by(|it| it.master != later);
    }
    shards
}
