//! The view of a run that a lesson's checks are evaluated against, and the implementations of the basic check
//! functions.

use crate::analysis::{Scope, survival};
use crate::checks::check_value::CheckValue;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::server_event::ManualMode;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::slot::hash_tag;
use slotlab_common::primitives::{Slot, SlotSet, Time};
use slotlab_engine::node::Node;
use slotlab_engine::node::keyspace::Value as Stored;
use slotlab_engine::node::slot_migration::JobState;
use slotlab_engine::sim::availability::{SlotAvailability, SlotSpan, SlotStatus};
use slotlab_engine::sim::{Action, Entry, EntryKind, EntrySource, World};

/// The context for evaluating a check: the world at one moment, and the run's history since the lesson's part began.
#[derive(Clone, Copy)]
pub struct CheckContext<'a> {
    /// The world at the cursor.
    pub world: &'a World,
    /// The log entries since the part began.
    pub log: &'a [Entry],
    /// The availability of each slot, with the time of each change since the run's start.
    pub service_history: &'a [(Time, SlotAvailability)],
    /// The time at which the part began.
    pub since: Time,
    /// The time at which the check is evaluated.
    pub now: Time,
    /// Returns a server's display name.
    pub name: &'a dyn Fn(ContainerIx) -> String,
}

pub(super) fn number(count: usize) -> CheckValue {
    CheckValue::Number(count as i64)
}

pub(super) fn text(args: &[CheckValue], nth: usize) -> &str {
    match args.get(nth) {
        Some(CheckValue::Text(text)) => text,
        _ => "",
    }
}

/// The slot that the first argument names: by its number, or by a key.
pub(super) fn slot_arg(args: &[CheckValue]) -> Slot {
    match args.first() {
        Some(CheckValue::Number(number)) => {
            Slot::all().nth(*number as usize).unwrap_or_else(|| Slot::of(b""))
        }
        _ => Slot::of(text(args, 0).as_bytes()),
    }
}

fn keys_in_fullest_slot(node: &Node) -> usize {
    Slot::all().map(|slot| node.keyspace().count_in_slot(slot)).max().unwrap_or(0)
}

impl<'a> CheckContext<'a> {
    /// The same run, as it was at an earlier moment.
    pub(super) fn at(&self, now: Time) -> CheckContext<'a> {
        CheckContext { now, ..*self }
    }
    /// The times within `span` microseconds of the part's start at which a check can have become true.
    pub(super) fn moments(&self, span: u64) -> impl Iterator<Item = Time> {
        let end = self.since.plus_micros(span).min(self.now);
        let since = self.since;
        let changes = self.service_history.iter().map(|(at, _)| *at);
        changes.filter(move |at| since < *at && *at < end).chain([since, end])
    }
    pub(super) fn entries(&self) -> impl DoubleEndedIterator<Item = &'a Entry> {
        self.log[..self.log.partition_point(|entry| entry.at <= self.now)].iter()
    }
    fn server_events(&self) -> impl Iterator<Item = (ContainerIx, &'a ServerEvent)> {
        self.entries().filter_map(|entry| match (entry.source, entry.server_event()) {
            (EntrySource::Container(ix), Some(event)) => Some((ix, event)),
            _ => None,
        })
    }
    pub(super) fn service_at(&self, at: Time) -> Option<&'a SlotAvailability> {
        let next = self.service_history.partition_point(|(from, _)| *from <= at);
        Some(&self.service_history.get(next.checked_sub(1)?)?.1)
    }
    pub(super) fn spans(&self) -> impl Iterator<Item = &'a SlotSpan> {
        self.service_at(self.now).into_iter().flat_map(|availability| &availability.spans)
    }
    /// The servers that own slots.
    pub(super) fn owners(&self) -> Vec<ContainerIx> {
        self.service_at(self.now).map(SlotAvailability::owners).unwrap_or_default()
    }
    pub(super) fn find(&self, name: &str) -> Option<ContainerIx> {
        self.world.container_ixs().find(|&ix| (self.name)(ix) == name)
    }
    pub(super) fn node(&self, args: &[CheckValue]) -> Option<&'a Node> {
        self.world.node(self.find(text(args, 0))?)
    }
    pub(super) fn name_value(&self, ix: Option<ContainerIx>) -> CheckValue {
        CheckValue::Text(ix.map(|ix| (self.name)(ix)).unwrap_or_default())
    }

    pub(super) fn printed(&self, args: &[CheckValue]) -> CheckValue {
        CheckValue::Bool(self.entries().any(|entry| match &entry.kind {
            EntryKind::Output(output) => {
                String::from_utf8_lossy(&output.bytes).contains(text(args, 0))
            }
            _ => false,
        }))
    }
    /// Whether this action, such as `TAKEOVER` or `KILL`, was used in the part.
    pub(super) fn used(&self, action: &str) -> bool {
        self.entries().any(|entry| match (&entry.kind, action) {
            (EntryKind::Server(ServerEvent::ManualRequested { mode }), _) => match action {
                "FAILOVER" => true,
                "FORCE" => *mode == ManualMode::Force,
                "TAKEOVER" => *mode == ManualMode::Takeover,
                _ => false,
            },
            (EntryKind::Action(Action::Start(_) | Action::Restart(_)), "START") => true,
            (
                EntryKind::Action(Action::Kill(_) | Action::KillProcess(_) | Action::Crash(_)),
                "KILL",
            ) => true,
            (EntryKind::Action(Action::NewAddress(_)), "START" | "KILL") => true,
            (EntryKind::Action(Action::Heal | Action::RemoveRule(_)), "HEAL") => true,
            _ => false,
        })
    }

    pub(super) fn state(&self) -> CheckValue {
        let served = self.served_slot_count();
        CheckValue::Text(match served {
            0 => "down".into(),
            _ if served == i64::from(Slot::COUNT) => "ok".into(),
            _ => "partly".into(),
        })
    }
    fn served_slot_count(&self) -> i64 {
        let served = self.spans().filter(|span| span.status == SlotStatus::Served);
        served.map(|span| i64::from(span.count())).sum()
    }
    pub(super) fn slots_served(&self) -> CheckValue {
        CheckValue::Number(self.served_slot_count())
    }
    pub(super) fn serves(&self, args: &[CheckValue]) -> CheckValue {
        let availability = self.service_at(self.now);
        CheckValue::Bool(
            availability.is_some_and(|it| it.of(slot_arg(args)).status == SlotStatus::Served),
        )
    }
    pub(super) fn master_of(&self, args: &[CheckValue]) -> CheckValue {
        self.name_value(
            self.service_at(self.now)
                .and_then(|availability| availability.of(slot_arg(args)).owner),
        )
    }
    pub(super) fn slots(&self, args: &[CheckValue]) -> CheckValue {
        let ix = self.find(text(args, 0));
        let owned_spans = self.spans().filter(|span| span.owner.is_some() && span.owner == ix);
        CheckValue::Number(owned_spans.map(|span| i64::from(span.count())).sum())
    }
    pub(super) fn slot(args: &[CheckValue]) -> CheckValue {
        CheckValue::Number(i64::from(slot_arg(args).number()))
    }
    pub(super) fn hashed_part(args: &[CheckValue]) -> CheckValue {
        CheckValue::Text(String::from_utf8_lossy(hash_tag(text(args, 0).as_bytes())).into_owned())
    }
    pub(super) fn keys_in_slot(&self, args: &[CheckValue]) -> CheckValue {
        let slot = slot_arg(args);
        let owner = self
            .service_at(self.now)
            .and_then(|availability| self.world.node(availability.of(slot).owner?));
        number(owner.map_or(0, |node| node.keyspace().count_in_slot(slot)))
    }
    pub(super) fn masters(&self) -> CheckValue {
        number(self.service_at(self.now).map_or(0, |availability| availability.owners().len()))
    }
    pub(super) fn moved_slots(&self) -> CheckValue {
        let (Some(then), Some(now)) = (self.service_at(self.since), self.service_at(self.now))
        else {
            return CheckValue::Number(0);
        };
        number(Slot::all().filter(|slot| then.of(*slot).owner != now.of(*slot).owner).count())
    }

    pub(super) fn role(&self, args: &[CheckValue]) -> CheckValue {
        let role = match self.node(args) {
            None => "gone",
            Some(node) if node.cluster().is_replica() => "replica",
            // Otherwise a replaced master would satisfy "is a master again" as soon as it is started.
            Some(node)
                if !node.cluster().me().slots().is_empty()
                    && self.slots(args) == CheckValue::Number(0) =>
            {
                "replaced"
            }
            Some(_) => "master",
        };
        CheckValue::Text(role.into())
    }
    pub(super) fn follows(&self, args: &[CheckValue]) -> CheckValue {
        let master = self.node(args).and_then(|node| node.cluster().my_master());
        self.name_value(master.and_then(|id| self.world.container_of_any_id(id)))
    }
    pub(super) fn replicas(&self, args: &[CheckValue]) -> CheckValue {
        let id = self.node(args).map(|node| node.cluster().myself());
        let is_synced_replica = |node: &Node| {
            let master = node.cluster().my_master();
            master.is_some() && master == id && node.replication().link_is_up()
        };
        number(self.world.nodes().filter(|(_, node)| is_synced_replica(node)).count())
    }
    pub(super) fn members(&self) -> CheckValue {
        let known = self.world.nodes().map(|(_, node)| node.cluster().known_count());
        number(known.max().unwrap_or(0))
    }
    pub(super) fn has(&self, args: &[CheckValue]) -> CheckValue {
        let key = text(args, 1).as_bytes();
        CheckValue::Bool(self.node(args).is_some_and(|node| node.keyspace().get(key).is_some()))
    }
    /// The value of a key on its master.
    fn stored(&self, args: &[CheckValue]) -> Option<&'a Stored> {
        let node = self.world.node(self.service_at(self.now)?.of(slot_arg(args)).owner?)?;
        Some(&node.keyspace().get(text(args, 0).as_bytes())?.value)
    }
    pub(super) fn elements(&self, args: &[CheckValue]) -> CheckValue {
        let is_counted = |value: &&Stored| !matches!(value, Stored::Text(_) | Stored::Stream(_));
        number(self.stored(args).filter(is_counted).map_or(0, Stored::element_count))
    }
    pub(super) fn value_of(&self, args: &[CheckValue]) -> CheckValue {
        CheckValue::Text(match self.stored(args) {
            Some(Stored::Text(text)) => String::from_utf8_lossy(&text.bytes).into_owned(),
            _ => String::new(),
        })
    }
    pub(super) fn keys(&self, args: &[CheckValue]) -> CheckValue {
        number(self.node(args).map_or(0, |node| node.keyspace().len()))
    }
    pub(super) fn keys_together(&self) -> CheckValue {
        let masters = self.world.nodes().filter(|(_, node)| !node.cluster().is_replica());
        number(masters.map(|(_, node)| keys_in_fullest_slot(node)).max().unwrap_or(0))
    }
    pub(super) fn keys_together_on(&self, args: &[CheckValue]) -> CheckValue {
        number(self.node(args).map_or(0, keys_in_fullest_slot))
    }
    pub(super) fn share_slot(&self, args: &[CheckValue]) -> CheckValue {
        let contains_arg = |key: &[u8], nth| {
            String::from_utf8_lossy(key).to_lowercase().contains(&text(args, nth).to_lowercase())
        };
        let mut masters = self.owners().into_iter().filter_map(|ix| self.world.node(ix));
        CheckValue::Bool(masters.any(|node| {
            let keys = || node.keyspace().entries().map(|(key, _)| key);
            let mut slots = SlotSet::EMPTY;
            keys()
                .filter(|key| contains_arg(key, 1))
                .for_each(|key| _ = slots.insert(Slot::of(key)));
            keys().any(|key| {
                contains_arg(key, 0) && !contains_arg(key, 1) && slots.contains(Slot::of(key))
            })
        }))
    }
    pub(super) fn total_keys(&self) -> CheckValue {
        let masters = self.owners().into_iter().filter_map(|ix| self.world.node(ix));
        number(masters.map(|node| node.keyspace().len()).sum())
    }
    pub(super) fn open_slots(&self) -> CheckValue {
        let open = |node: &Node| {
            let cluster = node.cluster();
            cluster.all_migrating().count().max(cluster.all_importing().count())
        };
        number(self.world.nodes().map(|(_, node)| open(node)).max().unwrap_or(0))
    }
    pub(super) fn imported_atomically(&self, args: &[CheckValue]) -> CheckValue {
        let slot = slot_arg(args);
        let owner = self
            .service_at(self.now)
            .and_then(|availability| self.world.node(availability.of(slot).owner?));
        CheckValue::Bool(owner.into_iter().flat_map(Node::slot_migrations).any(|job| {
            let is_done = matches!(job.state, JobState::Completed | JobState::Success);
            is_done && job.is_import && job.slots.contains(slot)
        }))
    }
    pub(super) fn masters_together(&self) -> CheckValue {
        let owners = self.owners();
        let masters_on_host = |ix: &ContainerIx| {
            let machine = self.servers_beside(*ix);
            owners.iter().filter(|owner| machine.contains(owner)).count()
        };
        number(owners.iter().map(masters_on_host).max().unwrap_or(0))
    }
    pub(super) fn survives(&self, scope: Scope) -> CheckValue {
        CheckValue::Bool(survival::survives(self.world, scope).is_ok())
    }
    /// The nodes, hosts or zones that keep a `survives_any_*` check from holding; None for another check.
    pub fn fatal_losses(&self, check: &str) -> Option<String> {
        let scope = match check {
            "survives_any_node" => Scope::Node,
            "survives_any_host" => Scope::Host,
            "survives_any_zone" => Scope::Zone,
            _ => return None,
        };
        Some(survival::survives(self.world, scope).err().filter(|it| !it.is_empty())?.join(", "))
    }
    pub(super) fn node_timeout(&self) -> CheckValue {
        let first = self.world.nodes().next();
        CheckValue::Duration(
            first.map_or(0, |(_, node)| node.config().cluster_node_timeout.micros()),
        )
    }

    fn has_event_about(
        &self,
        args: &[CheckValue],
        peer_of: impl Fn(&ServerEvent) -> Option<slotlab_common::primitives::NodeId>,
    ) -> CheckValue {
        let ix = self.find(text(args, 0));
        let mut peers = self.server_events().filter_map(|(_, event)| peer_of(event));
        CheckValue::Bool(
            ix.is_some() && peers.any(|peer| self.world.container_of_any_id(peer) == ix),
        )
    }
    pub(super) fn suspected(&self, args: &[CheckValue]) -> CheckValue {
        self.has_event_about(args, |event| match event {
            ServerEvent::Pfail { peer } => Some(*peer),
            _ => None,
        })
    }
    pub(super) fn failed(&self, args: &[CheckValue]) -> CheckValue {
        self.has_event_about(args, |event| match event {
            ServerEvent::Fail { peer, .. } => Some(*peer),
            _ => None,
        })
    }
    pub(super) fn started(&self, args: &[CheckValue]) -> CheckValue {
        let server = self.find(text(args, 0));
        CheckValue::Bool(self.entries().any(|entry| match (&entry.kind, &entry.source) {
            (EntryKind::Action(Action::Start(ix) | Action::Restart(ix)), _)
            | (EntryKind::Server(ServerEvent::Started { .. }), EntrySource::Container(ix)) => {
                Some(*ix) == server
            }
            _ => false,
        }))
    }
    pub(super) fn elections(&self) -> CheckValue {
        let started = self
            .server_events()
            .filter(|(_, event)| matches!(event, ServerEvent::ElectionStarted { .. }));
        number(started.count())
    }
    fn became_masters(&self) -> impl Iterator<Item = ContainerIx> {
        let promoted = |event: &ServerEvent| matches!(event, ServerEvent::Promoted { .. });
        self.server_events().filter(move |(_, event)| promoted(event)).map(|(ix, _)| ix)
    }
    pub(super) fn promoted(&self, args: &[CheckValue]) -> CheckValue {
        let ix = self.find(text(args, 0));
        CheckValue::Bool(self.became_masters().any(|it| Some(it) == ix))
    }
    pub(super) fn promotions(&self) -> CheckValue {
        number(self.became_masters().count())
    }

    /// The total time since the part began during which a slot was not served.
    pub fn outage(&self, args: &[CheckValue]) -> CheckValue {
        let slot = slot_arg(args);
        let mut total_us = 0;
        for (nth, (at, availability)) in self.service_history.iter().enumerate() {
            let next = self.service_history.get(nth + 1).map_or(self.now, |(next, _)| *next);
            let (from, to) = ((*at).max(self.since), next.min(self.now));
            if availability.of(slot).status != SlotStatus::Served {
                total_us += to.micros_since(from);
            }
        }
        CheckValue::Duration(total_us)
    }
}
