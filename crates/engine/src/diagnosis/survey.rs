//! Collects the facts that all diagnosis checks use: the masters, their replicas, and which nodes are lost.

use super::links::{Links, admits_clients, allows_connection, wrong_announcement};
use super::nodes::{FAILING, container_with_id, master_of, running_node, select};
use crate::node::Node;
use crate::node::cluster::Peer;
use crate::node::io::Port;
use crate::sim::availability::{NoReplyReason, SlotStatus};
use crate::sim::{SlotAvailability, World};
use slotlab_common::model::action::RuleEffect;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::NodeId;

/// The true state of a cluster at one moment.
pub struct ClusterSurvey<'a> {
    pub(super) world: &'a World,
    pub(super) service: SlotAvailability,
    /// The owners of slots, including those in `former_ids`.
    pub(super) masters: Vec<ContainerIx>,
    /// Node IDs that still own slots although their server no longer has that ID, each with that server.
    pub(super) former_ids: Vec<(ContainerIx, NodeId)>,
    /// The members that run and have a network, in ascending order.
    pub(super) running: Vec<ContainerIx>,
    /// The nodes in `running` that are on the main side of any network partition.
    pub(super) available: Vec<ContainerIx>,
    /// The servers that are about to start.
    pub(super) starting: Vec<ContainerIx>,
    pub(super) links: Links,
    /// Each container's replicas that have a process, indexed by container.
    replicas: Vec<Vec<ContainerIx>>,
}

impl<'a> ClusterSurvey<'a> {
    /// Builds a survey from known `masters` and `gone` nodes, for a caller that caused the failure and so knows which
    /// nodes are permanently lost.
    pub fn assuming(
        world: &'a World,
        masters: &[ContainerIx],
        gone: &[ContainerIx],
    ) -> ClusterSurvey<'a> {
        let all: Vec<ContainerIx> = world.container_ixs().collect();
        let running = select(&all, &|ix| running_node(world, ix).is_some());
        let mut replicas = vec![Vec::new(); all.len()];
        for (ix, node) in world.nodes() {
            if let Some(master) = master_of(world, node) {
                replicas[usize::from(master.0)].push(ix);
            }
        }
        ClusterSurvey {
            world,
            service: world.availability(),
            masters: masters.to_vec(),
            former_ids: Vec::new(),
            available: select(&running, &|ix| !gone.contains(&ix)),
            running,
            starting: Vec::new(),
            links: Links::default(),
            replicas,
        }
    }

    /// Surveys the present state. Unlike `assuming`, it keeps only cluster members in `running`.
    pub(super) fn of(world: &'a World) -> ClusterSurvey<'a> {
        let mut survey = ClusterSurvey::assuming(world, &[], &[]);
        survey.masters = survey.service.owners();
        let is_member =
            |ix| 1 < survey.node(ix).cluster().known_count() || survey.masters.contains(&ix);
        survey.running = select(&survey.running, &is_member);
        survey.former_ids = world.former_owners(&survey.service);
        survey.masters.extend(survey.former_ids.iter().map(|(ix, _)| *ix));
        let servers = world.spec().servers().map(|(ix, _)| ix);
        survey.starting = servers.filter(|ix| world.will_start(*ix)).collect();
        survey.links = Links::of(world, &survey.running);
        survey.available = survey.main_side();
        survey
    }

    /// The nodes that can reach a majority of the masters over the bus. If no master can, the nodes connected to the
    /// best master, preferring one that clients can reach.
    fn main_side(&self) -> Vec<ContainerIx> {
        let voters = self.voters();
        let can_reach = |a, b| {
            let may_be_joined = self.links.are_joined(a, b) || !self.starting.is_empty();
            may_be_joined && allows_connection(self.world, a, b, Port::Bus)
        };
        let votes = |ix| voters.iter().filter(|voter| can_reach(ix, **voter)).count();
        if voters.iter().any(|ix| self.is_majority(votes(*ix))) {
            return select(&self.running, &|ix| self.is_majority(votes(ix)));
        }
        let best =
            voters.iter().rev().max_by_key(|ix| (admits_clients(self.world, **ix), votes(**ix)));
        select(&self.running, &|ix| best.is_none_or(|best| can_reach(ix, *best)))
    }

    /// The masters that are running or about to start, on any side of a partition.
    pub(super) fn voters(&self) -> Vec<ContainerIx> {
        select(&self.masters, &|ix| {
            self.former_id(ix).is_none() && (self.is_running(ix) || self.starting.contains(&ix))
        })
    }

    pub(super) fn is_majority(&self, count: usize) -> bool {
        self.masters.len() / 2 < count
    }

    pub(super) fn is_running(&self, ix: ContainerIx) -> bool {
        self.running.binary_search(&ix).is_ok()
    }

    /// Whether a node runs under its ID, and is not cut off.
    pub fn is_available(&self, ix: ContainerIx) -> bool {
        self.available.binary_search(&ix).is_ok() && self.former_id(ix).is_none()
    }

    /// The owners of slots.
    pub fn masters(&self) -> &[ContainerIx] {
        &self.masters
    }

    /// The masters that are not available, and not about to start.
    pub fn lost_masters(&self) -> Vec<ContainerIx> {
        select(&self.masters, &|ix| !self.is_available(ix) && !self.starting.contains(&ix))
    }

    pub(super) fn available_masters(&self) -> Vec<ContainerIx> {
        select(&self.masters, &|ix| self.is_available(ix))
    }

    /// Returns a node that is known to have a process. Panics if it has none.
    pub(super) fn node(&self, ix: ContainerIx) -> &'a Node {
        self.world.node(ix).expect("it was chosen among the running nodes")
    }

    pub(super) fn former_id(&self, ix: ContainerIx) -> Option<NodeId> {
        self.former_ids.iter().find(|(server, _)| *server == ix).map(|(_, id)| *id)
    }

    /// The entry for `ix` in the `observer`'s node table.
    pub(super) fn peer(&self, observer: ContainerIx, ix: ContainerIx) -> Option<Peer<'a>> {
        let view = self.world.node(observer)?.cluster();
        Some(view.peer(view.find(&self.former_id(ix).or(self.world.node_id(ix))?)?))
    }

    /// Whether a node has one of these flags in an observer's view.
    pub fn has_flag(&self, observer: ContainerIx, ix: ContainerIx, flags: Flags) -> bool {
        self.peer(observer, ix).is_some_and(|peer| peer.flags().has(flags))
    }

    pub(super) fn replicas(&self, master: ContainerIx) -> &[ContainerIx] {
        &self.replicas[usize::from(master.0)]
    }

    pub(super) fn available_replicas(&self, master: ContainerIx) -> Vec<ContainerIx> {
        select(self.replicas(master), &|ix| self.is_available(ix))
    }

    /// The replicas that are frozen or cut off, and the stopped ones that the cluster remembers.
    pub(super) fn lost_replicas(&self, master: ContainerIx) -> Vec<ContainerIx> {
        let mut lost = select(self.replicas(master), &|ix| !self.is_available(ix));
        let observed = self.running.iter().find_map(|ix| Some((*ix, self.peer(*ix, master)?)));
        if let Some((observer, peer)) = observed {
            let view = self.node(observer).cluster();
            let remembered =
                peer.replicas().filter_map(|it| container_with_id(self.world, view.peer(it).id()));
            lost.extend(remembered.filter(|ix| self.world.node(*ix).is_none()));
        }
        lost
    }

    /// Whether an available node believes that another node owns this master's slots, so that roles may still change.
    pub(super) fn is_disputed(&self, master: ContainerIx) -> bool {
        let mut spans = self.service.spans.iter().filter(|span| span.owner == Some(master));
        spans.any(|span| {
            self.available.iter().map(|ix| self.node(*ix).cluster()).any(|view| {
                let owner = view.owner(span.first).map(|owner| view.peer(owner).id());
                owner.is_some() && owner != self.world.node_id(master)
            })
        })
    }

    /// Whether a replica might take over from a master that is available now.
    pub(super) fn may_be_replaced(&self, master: ContainerIx) -> bool {
        let replicas = self.available_replicas(master);
        let is_suspected = |ix: &ContainerIx| self.has_flag(*ix, master, FAILING);
        !replicas.is_empty() && (self.is_unstable() || self.available.iter().any(is_suspected))
    }

    /// Whether the cluster is changing or the bus is disturbed, so that only a simulation can predict the outcome.
    pub(super) fn is_unstable(&self) -> bool {
        let world = self.world;
        let is_changing = |&ix: &ContainerIx| {
            self.node(ix).cluster().in_manual_failover()
                || world.is_stopping(ix)
                || world.local_slot_status(ix) == SlotStatus::Silent(NoReplyReason::Busy)
                || wrong_announcement(world, &self.running, ix).is_some()
        };
        self.links.is_partial
            || !self.starting.is_empty()
            || self.is_disturbed()
            || self.running.iter().any(is_changing)
    }

    /// Whether late or lost packets, or a wrong clock, may keep nodes suspecting each other.
    pub(super) fn is_disturbed(&self) -> bool {
        let (world, latency) = (self.world, self.world.latency());
        let delay_us = world.rules().fold(0, |longest, rule| match rule.verdict {
            RuleEffect::Slow(delay_us) => delay_us.max(longest),
            RuleEffect::Lossy(_) => u64::MAX,
            RuleEffect::Drop | RuleEffect::Reject | RuleEffect::Reset | RuleEffect::Pass => longest,
        });
        let delay_us = delay_us.saturating_add(latency.base_us).saturating_add(latency.jitter_us);
        let is_disturbed = |&ix: &ContainerIx| {
            self.node(ix).config().cluster_node_timeout.0 / 10 < delay_us / 1000
                || self.node(ix).cluster().drops_packets()
                || world.clock_offset(ix) != 0
        };
        self.running.iter().any(is_disturbed)
    }
}
