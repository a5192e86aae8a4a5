//! The data for one frame of the Requests view: the cluster and the followed request, at the time of the selected hop
//! or else at the playhead.

use crate::formats::part_view::Detail;
use crate::picture::diagrams::view::live::LiveCluster;
use crate::simulation::requests::Requests;
use crate::simulation::requests::hops::{Hop, master_of, role_of, shard_of};
use crate::simulation::run::view::blocked_links::BlockedLinks;
use crate::simulation::run::view::slot_owners::hue;
use bytes::Bytes;
use slotlab_client_tools::client::ClientState;
use slotlab_common::i18n::{self, Arg};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::node::Node;
use slotlab_engine::node::keyspace::Keyspace;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_engine::sim::history::Operation;
use slotlab_engine::sim::{Place, SlotAvailability, World};
use slotlab_ui_protocol::messages::requests::RequestsMessage;
use slotlab_ui_protocol::view::button::Button;

pub(super) struct Scene<'a> {
    /// The cluster at the playhead, for names and colours.
    pub(super) cluster: &'a LiveCluster<'a>,
    pub(super) state: &'a Requests,
    pub(super) world: &'a World,
    pub(super) service: SlotAvailability,
    /// The followed request as it is at the playhead, with all its hops.
    pub(super) operation: Option<&'a Operation>,
    pub(super) hops: Vec<Hop>,
    pub(super) key: Option<Bytes>,
    pub(super) slot: Option<Slot>,
    /// The client, if it is a running application.
    pub(super) client: Option<ClientState>,
    blocked_links: BlockedLinks,
}

impl<'a> Scene<'a> {
    pub(super) fn new(cluster: &'a LiveCluster<'a>, state: &'a Requests) -> Scene<'a> {
        let run = cluster.run;
        let (world, operation) = (state.world(run), state.operation(run));
        let keys = operation.map(Operation::keys);
        let followed_key =
            state.index.key.clone().filter(|key| keys.as_ref().is_none_or(|it| it.contains(key)));
        let key = followed_key.or_else(|| keys?.into_iter().next());
        Scene {
            cluster,
            state,
            world,
            service: if state.position().is_some() {
                world.availability()
            } else {
                cluster.service.clone()
            },
            operation,
            hops: state.hops(run),
            slot: key.as_deref().map(Slot::of),
            key,
            client: operation
                .map_or_else(|| world.applications().next(), |it| world.application(it.client)),
            blocked_links: BlockedLinks::new(
                world.rules().cloned().collect(),
                run.shown_servers().to_vec(),
            ),
        }
    }

    /// The hops up to the selected one.
    pub(super) fn shown_hops(&self) -> &[Hop] {
        self.state.position().and_then(|(hop, _)| self.hops.get(..=hop)).unwrap_or(&self.hops)
    }

    /// The followed request as it was at the drawn moment.
    pub(super) fn operation_at_hop(&self) -> Option<&'a Operation> {
        self.world.history().get(self.operation?.id)
    }

    /// The servers that exist at this moment, except those that a lesson hides.
    pub(super) fn nodes(&self) -> impl Iterator<Item = ContainerIx> {
        let servers = self.cluster.run.shown_servers().iter().copied();
        let is_shown = |(node, ix): &(usize, ContainerIx)| {
            // A replica is drawn in its master's shard, which would reveal the pair.
            let is_secret = self.hides(Detail::Replication) && self.role(*ix).0.is_some();
            self.world.spec().container(*ix).is_some() && self.cluster.is_shown(*node) && !is_secret
        };
        servers.enumerate().filter(is_shown).map(|(_, ix)| ix)
    }

    pub(super) fn hides(&self, detail: Detail) -> bool {
        self.cluster.part.hides(detail)
    }

    /// The owner of the followed slot.
    pub(super) fn owner(&self) -> Option<ContainerIx> {
        self.service.of(self.slot?).owner
    }

    pub(super) fn owns_slots(&self, node: ContainerIx) -> bool {
        self.service.spans.iter().any(|span| span.owner == Some(node))
    }

    /// The master of a node, if it is a replica, and the first slot that it claims.
    pub(super) fn role(&self, node: ContainerIx) -> (Option<ContainerIx>, Option<Slot>) {
        role_of(self.world, node)
    }

    pub(super) fn shard_of(&self, node: ContainerIx) -> ContainerIx {
        shard_of(self.world, &self.service, node)
    }

    /// The source and the target, while the followed slot is migrating.
    pub(super) fn migration(&self) -> Option<(ContainerIx, ContainerIx)> {
        let source = self.owner()?;
        let cluster = self.world.node(source)?.cluster();
        Some((
            source,
            self.world.container_of_any_id(cluster.peer(cluster.migrating(self.slot?)?).id())?,
        ))
    }

    pub(super) fn keyspace(&self, node: ContainerIx) -> Option<&'a Keyspace> {
        self.world.node(node).map(Node::keyspace)
    }

    /// Whether two running nodes have applied different writes.
    pub(super) fn has_diverged(&self, node: ContainerIx, master: ContainerIx) -> bool {
        let version = |ix| self.keyspace(ix).map(|it| (it.writes().last(), it.len()));
        version(node).zip(version(master)).is_some_and(|(of_node, of_master)| of_node != of_master)
    }

    pub(super) fn is_frozen(&self, node: ContainerIx) -> bool {
        matches!(
            self.world.local_slot_status(node),
            SlotStatus::Silent(NoReplyReason::Paused | NoReplyReason::Busy)
        )
    }

    /// Whether network rules keep the client from a node that would answer.
    pub(super) fn is_unreachable(&self, node: ContainerIx) -> bool {
        let place = self.operation.and_then(|it| self.cluster.run.places.get(&it.client)).copied();
        let place = self.client.as_ref().map(|it| it.place).or(place).unwrap_or(Place::Host);
        !self.blocked_links.rules.is_empty()
            && self.world.slot_status_from(place, node)
                == SlotStatus::Silent(NoReplyReason::Partitioned)
    }

    /// Whether network rules separate two nodes.
    pub(super) fn is_blocked(&self, a: ContainerIx, b: ContainerIx) -> bool {
        let indexes = || self.cluster.index(a).zip(self.cluster.index(b));
        !self.blocked_links.rules.is_empty()
            && indexes().is_some_and(|(a, b)| {
                self.blocked_links.blocks(a, b) || self.blocked_links.blocks(b, a)
            })
    }

    /// Whether one of the two nodes is replicating from the other over a working link.
    pub(super) fn is_linked(&self, a: ContainerIx, b: ContainerIx) -> bool {
        let follows = |replica, master| {
            let node = self.world.node(replica).filter(|it| it.replication().link_is_up());
            node.and_then(|it| master_of(self.world, it)) == Some(master)
                && self.world.node(master).is_some()
        };
        (follows(a, b) || follows(b, a))
            && !(self.is_frozen(a) || self.is_frozen(b) || self.is_blocked(a, b))
    }

    pub(super) fn hue(&self, node: ContainerIx) -> &'static str {
        hue(self.cluster.index(node).and_then(|position| self.cluster.shards[position]))
    }

    pub(super) fn name(&self, node: ContainerIx) -> String {
        self.cluster.run.name_of(node)
    }

    /// Joins up to three node names, followed by the number of remaining nodes.
    pub(super) fn names(&self, nodes: &[ContainerIx]) -> String {
        let mut names: Vec<String> = nodes.iter().take(3).map(|it| self.name(*it)).collect();
        names.extend((3 < nodes.len()).then(|| format!("+{}", nodes.len() - 3)));
        names.join(", ")
    }

    pub(super) fn time(&self, at: Time) -> String {
        i18n::moment(self.cluster.frame.lang, self.cluster.run.zero(), at)
    }

    pub(super) fn word(&self, id: &str) -> String {
        self.text(id, &[])
    }

    pub(super) fn text(&self, id: &str, args: &[(&str, Arg)]) -> String {
        i18n::text(self.cluster.frame.lang, id, args)
    }

    /// Formats the message `id` with the argument `count`.
    pub(super) fn text_with_count(&self, id: &str, count: usize) -> String {
        self.text(id, &[("count", count.into())])
    }

    /// Formats the message `id` with the argument `time`.
    pub(super) fn text_with_time(&self, id: &str, at: Time) -> String {
        self.text(id, &[("time", self.time(at).into())])
    }

    pub(super) fn choice(&self, id: &str, msg: RequestsMessage) -> Button {
        Button::new(self.word(id), msg)
    }
}
