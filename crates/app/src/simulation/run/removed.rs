//! Finds the servers that the cluster has forgotten and that are not running, so that the page can hide them.
//!
//! The result is derived from the log and the world at the cursor, regardless of who sent the commands. A server is
//! shown again when it starts, or when a master learns of it again from a node that missed CLUSTER FORGET.

use super::Run;
use super::host_access::is_reachable;
use super::log_index::until;
use super::placement::ServerPlacement;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, NodeId, Time};
use slotlab_engine::sim::{EntrySource, World};
use slotlab_engine::timeline::BranchId;
use std::collections::BTreeMap;

/// An upper bound on the time that the actions of one removal take.
pub(crate) const REMOVAL_DURATION: Millis = Millis(250);

#[derive(Clone, Debug, Default)]
pub(super) struct Removed {
    /// The branch and the length of the log for which `servers` was found.
    found_at: Option<(BranchId, usize)>,
    /// The removed servers, each with the time at which it was forgotten.
    servers: BTreeMap<ContainerIx, Time>,
    /// The other servers and their placement; None while none is removed.
    remaining: Option<(Vec<ContainerIx>, ServerPlacement)>,
}

impl Run {
    /// The servers that are not removed, in the order of the file.
    pub fn shown_servers(&self) -> &[ContainerIx] {
        self.removed.remaining.as_ref().map_or(&self.servers, |(servers, _)| servers)
    }

    /// The placement of the servers that are not removed.
    pub(crate) fn shown_placement(&self) -> &ServerPlacement {
        self.removed.remaining.as_ref().map_or(&self.branch_data().placement, |(_, shown)| shown)
    }

    /// The name of the server at this index of `shown_servers`.
    pub(crate) fn shown_name(&self, index: usize) -> &str {
        let ix = self.shown_servers()[index];
        &self.names[self.servers.partition_point(|other| *other < ix)]
    }

    pub(crate) fn hides_removed(&self) -> bool {
        self.hides_removed
    }

    pub(crate) fn set_hides_removed(&mut self, hides: bool) {
        if std::mem::replace(&mut self.hides_removed, hides) != hides {
            self.find_removed();
        }
    }

    pub(crate) fn is_removed(&self, ix: ContainerIx) -> bool {
        self.removed.servers.contains_key(&ix)
    }

    /// The server that was removed last, and when it was forgotten.
    pub(crate) fn last_removed(&self) -> Option<(Time, ContainerIx)> {
        self.removed.servers.iter().map(|(ix, at)| (*at, *ix)).max()
    }

    /// The last removal, unless it was over before this time.
    pub(crate) fn removal_since(&self, since: Time) -> Option<(Time, ContainerIx)> {
        self.last_removed().filter(|(at, _)| since <= *at + REMOVAL_DURATION)
    }

    pub(super) fn find_removed(&mut self) {
        if self.hides_removed && !self.index().membership().is_empty() {
            self.update_removed();
        } else {
            self.removed = Removed::default();
        }
    }

    fn update_removed(&mut self) {
        let log_state = (self.timeline.current_branch(), self.log().len());
        if self.removed.found_at.replace(log_state) != Some(log_state) {
            self.removed.servers = self.forgotten(&|ix| !self.world().is_up(ix));
        }
        self.removed.remaining = (!self.removed.servers.is_empty()).then(|| {
            let all = self.servers.iter().copied().enumerate();
            let (indexes, servers): (Vec<_>, _) = all.filter(|it| !self.is_removed(it.1)).unzip();
            (servers, self.branch_data().placement.subset(&indexes, self.world().now()))
        });
    }

    /// Those of the selected servers that a member has forgotten and no reachable master with slots knows.
    pub(crate) fn forgotten(
        &self,
        is_selected: &dyn Fn(ContainerIx) -> bool,
    ) -> BTreeMap<ContainerIx, Time> {
        let (world, log) = (self.world(), self.log());
        let mut pairs = BTreeMap::new();
        for entry in until(self.index().membership(), log.len()).iter().map(|it| &log[*it]) {
            let (EntrySource::Container(observer), Some(event)) =
                (entry.source, entry.server_event())
            else {
                continue;
            };
            let (ServerEvent::Forgotten { peer } | ServerEvent::NodeJoined { peer }) = event else {
                continue;
            };
            if let Some(ix) = world.container_of_any_id(*peer).filter(|it| is_selected(*it)) {
                pairs.insert(
                    (ix, observer),
                    matches!(event, ServerEvent::Forgotten { .. }).then_some(entry.at),
                );
            }
        }
        let mut servers = BTreeMap::new();
        for ((ix, observer), at) in pairs {
            if let Some(at) =
                at.filter(|_| !servers.contains_key(&ix) && is_member(world, observer))
            {
                servers.insert(ix, at);
            }
        }
        servers.retain(|ix, _| world.node_id(*ix).is_none_or(|id| !is_known(world, id)));
        servers
    }
}

/// CLUSTER RESET forgets all other nodes too, but leaves neither slots nor a master.
fn is_member(world: &World, ix: ContainerIx) -> bool {
    match world.node(ix) {
        Some(node) => node.cluster().is_replica() || !node.cluster().me().slots().is_empty(),
        None => {
            world.last_myself_line(ix).is_some_and(|it| it.master.is_some() || !it.slots.is_empty())
        }
    }
}

fn is_known(world: &World, id: NodeId) -> bool {
    world.nodes().any(|(ix, node)| {
        let cluster = node.cluster();
        cluster.find(&id).is_some() && !cluster.me().slots().is_empty() && is_reachable(world, ix)
    })
}
