//! Loading the slot map. At most one load runs at a time.

use super::io::{CallId, SendPurpose};
use super::{ClusterClient, NextAttempt, Stage, Timer, Waiter};
use crate::cli::io::LinkId;
use crate::client::address::NodeAddress;
use crate::client::failure::Failure;
use crate::client::policy::{Disconnected, DiscoveryOrder, Reload};
use crate::client::slot_map::SlotMap;
use slotlab_common::primitives::{Millis, Reply, Time};
use std::collections::BTreeSet;
use std::mem::take;

#[derive(Clone, Debug, Default)]
pub(super) struct RefreshState {
    running: Option<Load>,
    /// The calls that wait for the running load.
    waiting: Vec<CallId>,
    is_deferred: bool,
    /// When the last background or deferred load began.
    triggered_at: Option<Time>,
    pub(super) failed_node: Option<NodeAddress>,
    /// Where [`DiscoveryOrder::Rotating`] begins.
    rotation: usize,
    loaded_at: Option<Time>,
    loads: u32,
    next_periodic_reload: Option<Time>,
}

#[derive(Clone, Debug, Default)]
struct Load {
    /// The nodes that were not tried yet, the next one last.
    remaining: Vec<NodeAddress>,
    /// The connections that have neither replied nor failed.
    sources: Vec<LinkId>,
    /// The `sources` that are ready and have not been queried yet.
    ready: Vec<LinkId>,
    best: Option<SlotMap>,
    error: Option<(NodeAddress, Failure)>,
}

impl ClusterClient {
    /// How often the map was loaded, and when last.
    pub(crate) fn loads(&self) -> (u32, Option<Time>) {
        (self.refresh.loads, self.refresh.loaded_at)
    }

    pub(crate) fn next_reload(&self) -> Option<Time> {
        self.refresh.next_periodic_reload.or(self.expiry())
    }

    fn expiry(&self) -> Option<Time> {
        Some(self.refresh.loaded_at? + self.policy.triggers.max_age?)
    }

    pub(super) fn reload_if_expired(&mut self) {
        if self.expiry().is_some_and(|expiry| expiry < self.now) {
            self.reload_in_background();
        }
    }

    pub(super) fn reload_in_background(&mut self) {
        if self.policy.triggers.is_adaptive && self.has_min_interval_passed() {
            self.refresh.triggered_at = Some(self.now);
            self.start_load(None);
        }
    }

    pub(super) fn defer_reload(&mut self) {
        self.refresh.is_deferred = true;
    }

    pub(super) fn is_reload_due(&self) -> bool {
        self.refresh.is_deferred && self.has_min_interval_passed()
    }

    fn has_min_interval_passed(&self) -> bool {
        self.refresh
            .triggered_at
            .is_none_or(|at| at + self.policy.triggers.min_interval <= self.now)
    }

    pub(super) fn note_failed_node(&mut self, node: Option<NodeAddress>, reload: Reload) {
        if reload == Reload::Deferred {
            let position = self.map.nodes.iter().position(|it| Some(it) == node.as_ref());
            self.refresh.rotation = position.map_or(0, |position| position + 1);
        }
        self.refresh.failed_node = node;
    }

    pub(super) fn on_periodic_reload(&mut self) {
        self.schedule_periodic_reload();
        self.start_load(None);
    }

    fn schedule_periodic_reload(&mut self) {
        if let Some(period) = self.policy.triggers.period {
            self.refresh.next_periodic_reload = Some(self.now + period);
            self.start_timer(period, Timer::PeriodicReload);
        }
    }

    /// Suspends a call until the map is loaded, preferably from `first`.
    pub(super) fn wait_for_refresh(
        &mut self,
        id: CallId,
        next: NextAttempt,
        first: Option<NodeAddress>,
    ) {
        self.set_stage(id, Stage::Refresh(next));
        self.refresh.waiting.push(id);
        if take(&mut self.refresh.is_deferred) {
            self.refresh.triggered_at = Some(self.now);
        }
        self.start_load(first);
    }

    fn start_load(&mut self, first: Option<NodeAddress>) {
        if self.refresh.running.is_none() {
            let mut seen = BTreeSet::new();
            let nodes = first.into_iter().chain(self.candidates());
            let mut remaining: Vec<_> = nodes.filter(|it| seen.insert(it.clone())).collect();
            remaining.reverse();
            self.refresh.running = Some(Load { remaining, ..Load::default() });
            self.advance_load();
        }
    }

    /// The nodes to ask, in order. A node may occur twice.
    fn candidates(&mut self) -> Vec<NodeAddress> {
        let discovery = self.policy.discovery;
        let mut nodes: Vec<NodeAddress> = self.map.nodes.iter().cloned().collect();
        if nodes.is_empty() {
            nodes.clone_from(&self.seeds);
        }
        let count = nodes.len();
        match discovery.order {
            DiscoveryOrder::Rotating => nodes.rotate_left(self.refresh.rotation % count),
            DiscoveryOrder::SeedsFirst => nodes = self.seeds.iter().cloned().chain(nodes).collect(),
            DiscoveryOrder::Shuffled => {
                (1..count).for_each(|it| nodes.swap(it, self.rng.below(it as u64 + 1) as usize));
            }
            DiscoveryOrder::Sorted | DiscoveryOrder::All => {}
        }
        if discovery.keeps_seeds {
            nodes.extend_from_slice(&self.seeds);
        }
        if let Some(failed) = self.refresh.failed_node.take().filter(|_| discovery.avoids_failed) {
            nodes.retain(|node| *node != failed);
            nodes.push(failed);
        }
        nodes
    }

    /// Advances the load: queries the nodes once all their connections are ready, connects to further nodes, or
    /// finishes.
    fn advance_load(&mut self) {
        let order = self.policy.discovery.order;
        let Some(load) = &mut self.refresh.running else { return };
        if !load.sources.is_empty() {
            if load.ready.len() == load.sources.len() {
                let command =
                    if order == DiscoveryOrder::All { "CLUSTER NODES" } else { "CLUSTER SLOTS" };
                for link in take(&mut load.ready) {
                    self.send(link, command.into(), SendPurpose::Internal, Waiter::Refresh);
                }
            }
            return;
        }
        // A node that lost its nodes.conf replies with an empty map, so the next one is asked too.
        let is_usable = |map: &SlotMap| map.is_loaded || order == DiscoveryOrder::Rotating;
        if load.best.as_ref().is_some_and(is_usable) || load.remaining.is_empty() {
            return self.finish_load();
        }
        let split_at = if order == DiscoveryOrder::All { 0 } else { load.remaining.len() - 1 };
        for node in load.remaining.split_off(split_at).into_iter().rev() {
            let link = if order == DiscoveryOrder::Rotating {
                self.link_to(&node)
            } else {
                self.open(node, true)
            };
            if let Some(load) = &mut self.refresh.running {
                load.sources.push(link);
            }
            self.enqueue(link, Waiter::Refresh);
        }
    }

    pub(super) fn on_source_ready(&mut self, link: LinkId) {
        let Some(load) = &mut self.refresh.running else { return };
        load.ready.push(link);
        self.advance_load();
    }

    pub(super) fn on_source_reply(&mut self, id: LinkId, reply: &Reply) {
        let Some(link) = self.links.get(&id) else { return };
        let node = link.address.clone();
        if link.is_dedicated {
            self.close(id);
        }
        let Some(map) = SlotMap::read(reply, &node, self.policy.endpoints) else {
            let error = reply.as_error().unwrap_or_default().into();
            return self.on_source_failed(id, &node, &Failure::Reply(error));
        };
        let Some(load) = &mut self.refresh.running else { return };
        load.sources.retain(|source| *source != id);
        let rank = |map: &SlotMap| (map.is_loaded, map.healthy_nodes);
        if load.best.as_ref().is_none_or(|best| rank(best) < rank(&map)) {
            load.best = Some(map);
        }
        self.advance_load();
    }

    /// Records a failed connection, if the running load uses it.
    pub(super) fn on_source_failed(&mut self, id: LinkId, node: &NodeAddress, failure: &Failure) {
        let Some(load) = self.refresh.running.as_mut().filter(|it| it.sources.contains(&id)) else {
            return;
        };
        load.sources.retain(|source| *source != id);
        load.ready.retain(|source| *source != id);
        load.error = Some((node.clone(), failure.clone()));
        self.advance_load();
    }

    fn finish_load(&mut self) {
        let Some(load) = self.refresh.running.take() else { return };
        let (waiting, messages) = (take(&mut self.refresh.waiting), self.policy.messages);
        let mut error = None;
        if let Some(map) = load.best {
            self.install(map);
        } else if let Some(((node, failure), template)) = load.error.zip(messages.no_map)
            && !self.map.is_loaded
        {
            // A server's own error, such as WRONGPASS, is the cause that a stack trace shows.
            let template = if matches!(failure, Failure::Reply(_)) { "{last}" } else { template };
            error = Some(template.replace("{last}", &messages.describe(&failure, Some(&node))));
        }
        for id in waiting {
            if let Some(Stage::Refresh(next)) = self.calls.get(&id).map(|it| it.stage.clone()) {
                self.proceed(id, error.clone().map_or(next, NextAttempt::Fail));
            }
        }
    }

    fn install(&mut self, mut map: SlotMap) {
        if self.policy.discovery.order == DiscoveryOrder::Rotating {
            map.nodes.extend(take(&mut self.map.nodes));
        }
        self.map = map;
        self.refresh.loaded_at = Some(self.now);
        self.refresh.loads += 1;
        if self.refresh.loads == 1 {
            self.schedule_periodic_reload();
        }
        match self.policy.connections.when_disconnected {
            Disconnected::Avoid => self.node_failures.clear(),
            Disconnected::Reconnect(reconnect) if reconnect.is_eager => {
                let masters: Vec<_> = self.map.masters().cloned().collect();
                masters.iter().for_each(|master| _ = self.link_to(master));
            }
            Disconnected::Fail | Disconnected::Redial { .. } | Disconnected::Reconnect(_) => {}
        }
        if let Some(delay) = self.policy.connections.close_removed_after {
            self.close_removed(delay);
        }
    }

    #[inline(never)]
    fn close_removed(&mut self, delay: Millis) {
        let removed = self.pool.iter().filter(|(node, _)| !self.map.nodes.contains(node));
        let removed: Vec<_> = removed.map(|(node, link)| (node.clone(), *link)).collect();
        for (node, link) in removed {
            self.pool.remove(&node);
            if delay == Millis(0) {
                self.abort(link, &Failure::Removed);
            } else {
                self.start_timer(delay, Timer::Abort(link, Failure::Removed));
            }
        }
    }
}
