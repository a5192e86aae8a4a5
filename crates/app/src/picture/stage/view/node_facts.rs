//! Facts for the labels of nodes: a recent promotion, and what a lesson's `show` line asks for.

use crate::Session;
use crate::formats::part_view::{NodeLabelKind, PartView};
use crate::lessons::view::lesson_panel::checks::shown;
use crate::lessons::{PartStart, with_check_context};
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::MessageKind;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, NodeId, Slot, Time};
use slotlab_engine::node::slot_migration::{JobState, MigrationJob};
use slotlab_engine::sim::EntryKind;
use slotlab_what_if::checks::CheckValue;

/// How long a promoted replica is labelled as the new master.
pub(crate) const NEW_MASTER_DURATION: Millis = Millis::from_s(60);
/// The number of a node's latest log entries that are searched for its promotion.
const RECENT_ENTRIES: usize = 256;

/// When a node was promoted, unless it has restarted or changed its role since.
pub(crate) fn promoted_at(run: &Run, node: ContainerIx, now: Time) -> Option<Time> {
    let (log, entries) = (run.log(), run.index().of(node));
    let end = entries.partition_point(|it| log.get(*it).is_some_and(|it| it.at <= now));
    let latest = entries[..end].iter().rev().take(RECENT_ENTRIES).map(|it| &log[*it]);
    // A `ContainerEvent` entry records that the container changed state, for example by stopping or starting.
    latest
        .take_while(|it| {
            !matches!(
                it.kind,
                EntryKind::Container(_) | EntryKind::Server(ServerEvent::BecameReplica { .. })
            )
        })
        .find(|it| matches!(it.server_event(), Some(ServerEvent::Promoted { .. })))
        .map(|it| it.at)
}

pub(crate) struct NodeFacts<'a> {
    lang: Lang,
    run: &'a Run,
    kind: Option<NodeLabelKind>,
    /// The time and the length of the log at which the open lesson part began.
    part_start: Option<PartStart>,
}

impl<'a> NodeFacts<'a> {
    pub(crate) fn new(session: &Session, run: &'a Run, part: &PartView) -> NodeFacts<'a> {
        // There is a start only while a lesson is open.
        let part_start = session.lessons.active.as_ref().and_then(|at| at.part_start());
        NodeFacts { lang: session.page.lang, run, kind: part.node_label, part_start }
    }

    /// The label of a running node, if the fact applies to it.
    #[inline(never)]
    pub(crate) fn of(&self, ix: ContainerIx) -> Option<String> {
        let (kind, node) = (self.kind?, self.run.world().node(ix)?);
        let me = node.cluster().me();
        let (id, value): (&str, Arg) = match kind {
            NodeLabelKind::Address => {
                let actual = self.run.world().spec().address_of(ix).map(|ip| ip.to_string());
                return actual.or_else(|| me.ip().map(|ip| ip.to_string()));
            }
            NodeLabelKind::BusPort => ("picture-bus-port", me.bus_port().to_string().into()),
            NodeLabelKind::Epoch => ("picture-epoch", me.config_epoch().0.into()),
            NodeLabelKind::Peers => {
                ("picture-peers", node.cluster().known_count().saturating_sub(1).into())
            }
            NodeLabelKind::Subscribers => {
                let clients = node.clients();
                let count = clients.iter().filter(|(conn, _)| clients.is_subscriber(*conn)).count();
                ("picture-subscribers", (0 < count).then_some(count)?.into())
            }
            NodeLabelKind::ElectionDelay => {
                ("picture-election-delay", self.election_delay(ix)?.into())
            }
            NodeLabelKind::Outage => {
                let (slot, _) = me.slots().ranges().into_iter().next()?;
                ("picture-outage", self.outage(slot)?.into())
            }
            NodeLabelKind::Snapshot => {
                let id = node.slot_migrations().iter().find_map(snapshot)?;
                return Some(word(self.lang, id));
            }
            NodeLabelKind::Readded => return None,
        };
        Some(text(self.lang, id, &[("value", value)]))
    }

    /// The label of a node that sent or received Pub/Sub messages on the cluster bus.
    pub(super) fn published(&self, ix: ContainerIx) -> Option<String> {
        let counters = self.run.world().node(ix)?.cluster().counters();
        let kinds = [MessageKind::Publish, MessageKind::PublishShard];
        let sent_label =
            kinds.iter().any(|it| 0 < counters.sent(*it)).then_some("picture-published");
        let received_label =
            kinds.iter().any(|it| 0 < counters.received(*it)).then_some("picture-received");
        sent_label.or(received_label).map(|id| word(self.lang, id))
    }

    /// The label of the entry for `id` in the node table of `observer`.
    pub(crate) fn of_entry(&self, observer: ContainerIx, id: NodeId) -> Option<String> {
        let (kind, cluster) = (self.kind?, self.run.world().node(observer)?.cluster());
        let entry = cluster.peer(cluster.find(&id)?);
        match kind {
            NodeLabelKind::Address => entry.ip().map(|ip| ip.to_string()),
            NodeLabelKind::Readded => self
                .events(observer)
                .any(|event| matches!(event, ServerEvent::Forgotten { peer } if *peer == id))
                .then(|| word(self.lang, "picture-readded")),
            _ => None,
        }
    }

    /// The server events that a node has logged during this part of the lesson, newest first.
    fn events(&self, ix: ContainerIx) -> impl Iterator<Item = &ServerEvent> {
        let (log, since) = (self.run.log(), self.part_start.map_or(0, |begin| begin.log_len));
        let entries = until(self.run.index().of(ix), log.len()).iter().rev();
        entries
            .take_while(move |index| since <= **index)
            .filter_map(move |it| log[*it].server_event())
    }

    /// The node's latest scheduled election delay, in milliseconds.
    fn election_delay(&self, ix: ContainerIx) -> Option<u64> {
        self.events(ix).find_map(|event| match event {
            ServerEvent::ElectionScheduled { delay, .. } => Some(*delay),
            _ => None,
        })
    }

    fn outage(&self, slot: Slot) -> Option<String> {
        let args = [CheckValue::Number(i64::from(slot.number()))];
        let span = with_check_context(self.run, self.part_start?, |context| context.outage(&args));
        (span != CheckValue::Duration(0)).then(|| shown(self.lang, &span))
    }
}

/// The id of the label for a job that is transferring its snapshot.
fn snapshot(job: &MigrationJob) -> Option<&'static str> {
    match job.state {
        JobState::SendBulkAndStream | JobState::Snapshotting => Some("picture-sends-snapshot"),
        JobState::AccumulateBuffer | JobState::ReceivingSnapshot => Some("picture-gets-snapshot"),
        _ => None,
    }
}
