//! Makes the random replica placement of `--cluster create` reproducible.
//!
//! `redis-cli` swaps replicas at random, seeded with the time. A spec can fix ("pin") the resulting replica-master
//! pairs, or an offset for the clock that gives the seed. Both are stored as variables of the first server's container,
//! so every copy of a spec has them. Programs do not see these variables. A replayed transcript adds the pairs that it
//! shows, and the order in which other commands consider nodes.

use slotlab_common::model::Spec;
use slotlab_common::model::variables::{Json, Variables};
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{NodeId, Time};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The settings that fix the replica placement of `--cluster create`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CreatePins {
    /// Each replica with its master.
    pairs: Option<Arc<[(NodeId, NodeId)]>>,
    clock_offset_us: i64,
    /// Pairs from a transcript. Some may be missing, or changed by a failover.
    shown_pairs: Arc<[(NodeId, NodeId)]>,
    /// Addresses of nodes, in the order that breaks ties.
    pub(crate) order: Arc<[String]>,
}

impl CreatePins {
    /// The pins of a spec.
    pub fn of(spec: &Spec) -> CreatePins {
        let all_variables = || spec.containers.iter().map(Variables::of);
        CreatePins {
            pairs: all_variables().find_map(|it| it.create_pairs?.decode()).map(Arc::from),
            clock_offset_us: all_variables().find_map(|it| it.create_offset_us).unwrap_or(0),
            ..CreatePins::default()
        }
    }

    pub(crate) fn with_transcript(self, pairs: &[(NodeId, NodeId)], order: &[String]) -> Self {
        CreatePins { shown_pairs: pairs.into(), order: order.into(), ..self }
    }

    /// Whether the spec fixes the replica-master pairs, as taken from the output of a create.
    pub fn is_pinned(&self) -> bool {
        self.pairs.is_some()
    }

    /// The seed for the random replica swaps of a create that plans its layout at `now`.
    pub fn swap_seed(&self, now: Time) -> u64 {
        Time(now.0.saturating_add_signed(self.clock_offset_us)).unix_s()
    }

    /// The pinned master of each node, if swapping replicas in `draft` can produce that layout.
    pub(crate) fn masters(
        &self,
        ids: &[NodeId],
        draft: &[Option<NodeId>],
    ) -> Option<Vec<Option<NodeId>>> {
        let pairs: BTreeMap<NodeId, NodeId> = self.pairs.as_ref()?.iter().copied().gather();
        let pinned: Vec<_> = ids.iter().map(|id| pairs.get(id).copied()).collect();
        is_reachable_by_swaps(draft, &pinned).then_some(pinned)
    }

    /// Swaps replicas until they are in the shards that a transcript shows. Earlier pairs take precedence.
    pub(crate) fn follow_transcript(
        &self,
        ids: &[NodeId],
        mut masters: Vec<Option<NodeId>>,
    ) -> Vec<Option<NodeId>> {
        let index = |id: &NodeId| ids.iter().position(|it| it == id);
        let mut pairs: Vec<_> =
            self.shown_pairs.iter().filter_map(|(a, b)| index(a).zip(index(b))).collect();
        let mut is_placed: Vec<bool> = masters.iter().map(Option::is_none).collect();
        while let Some(next) = pairs.iter().position(|&(a, b)| is_placed[a] != is_placed[b]) {
            let (a, b) = pairs.remove(next);
            let (placed, replica) = if is_placed[a] { (a, b) } else { (b, a) };
            let master = masters[placed].or(Some(ids[placed]));
            let mut partners = std::iter::once(replica).chain(0..ids.len());
            if let Some(partner) = partners.find(|&it| !is_placed[it] && masters[it] == master) {
                masters.swap(replica, partner);
                is_placed[replica] = true;
            }
        }
        masters
    }
}

/// Swaps change neither a node's role nor a master's number of replicas.
pub(crate) fn is_reachable_by_swaps(draft: &[Option<NodeId>], result: &[Option<NodeId>]) -> bool {
    let count = |all: &[Option<NodeId>], master: &Option<NodeId>| {
        all.iter().filter(|it| *it == master).count()
    };
    draft.iter().map(Option::is_some).eq(result.iter().map(Option::is_some))
        && draft.iter().all(|master| count(draft, master) == count(result, master))
}

/// Makes create give each of these replicas its master.
pub(crate) fn pin_pairs(spec: &mut Spec, pairs: &[(NodeId, NodeId)]) {
    set(spec, |it| it.create_pairs = Some(Json::new(&pairs.to_vec())));
}

/// Removes the pinned pairs, so that create places replicas by its random swaps.
pub fn unpin_pairs(spec: &mut Spec) {
    for container in &mut spec.containers {
        Variables::update(&mut container.variables, |it| it.create_pairs = None);
    }
}

/// Starts the spec at another time, without changing the pairs that create picks.
pub fn move_start(spec: &mut Spec, start: Time) {
    let shift = spec.start.0.wrapping_sub(start.0) as i64;
    let offset = CreatePins::of(spec).clock_offset_us.saturating_add(shift);
    set(spec, |it| it.create_offset_us = Some(offset));
    spec.start = start;
}

/// Changes the variables of the first server's container, where the pins are stored.
fn set(spec: &mut Spec, change: impl FnOnce(&mut Variables<'_>)) {
    let Some((first, _)) = spec.servers().next() else { return };
    Variables::update(&mut spec.containers[usize::from(first.0)].variables, change);
}

/// In a pinned order of nodes, a placeholder for all nodes that are not named.
pub const OTHER_NODES: &str = "*";
