//! Collects the data that the diagrams draw from the open run: its nodes, shards and slot ranges at the cursor.

use super::canvas::{Frame, NodeMark};
use super::shown_nodes;
use super::slot_map::SlotRange;
use crate::Session;
use crate::controls::view::node_menu::describe_node;
use crate::formats::part_view::{Detail, PartView};
use crate::numbers::with_separators;
use crate::picture::diagrams::part_picture::PartPicture;
use crate::picture::stage::view::node_facts::NodeFacts;
use crate::simulation::run::Run;
use crate::simulation::run::view::observers::Observers;
use crate::simulation::run::view::server_state::{Member, Members, ProcessState};
use crate::simulation::run::view::slot_owners::{self, OwnedSlots, hue};
use slotlab_common::i18n::word;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::SlotAvailability;
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_engine::sim::key_census::status::KeyCounts;
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use slotlab_ui_protocol::view::diagram::Table;
use std::sync::Arc;

/// The cluster at the cursor, prepared for drawing. Nodes are identified by their index in `members`.
pub(super) struct LiveCluster<'a> {
    pub(super) frame: Frame,
    pub(super) run: &'a Run,
    pub(super) members: &'a Members<'a>,
    pub(super) service: SlotAvailability,
    pub(super) shards: Vec<Option<usize>>,
    pub(super) spans: Vec<OwnedSlots>,
    pub(super) selected: Option<usize>,
    /// The lesson's settings for what to highlight and hide. Empty outside a lesson.
    pub(super) part: &'a PartView,
    /// The nodes' roles at the start of the lesson part.
    pub(super) part_start: &'a PartPicture,
    pub(super) facts: NodeFacts<'a>,
    /// The key counts. `None` if there are no keys, and in a lesson, where they could give an answer away.
    pub(super) keys: Option<Arc<KeyCensus>>,
}

impl<'a> LiveCluster<'a> {
    #[inline(never)]
    pub(super) fn new(
        frame: Frame,
        session: &'a Session,
        run: &'a Run,
        members: &'a Members<'a>,
        part: &'a PartView,
    ) -> LiveCluster<'a> {
        let availability = run.world().availability();
        let shard_of_node = slot_owners::shard_numbers(run, members, &availability);
        // A replica that is down stays with the master that it had last.
        let shard = |(node, member): (usize, &Member)| {
            let master = members.master_of(member);
            let is_hidden = master.is_some() && part.hides(Detail::Replication);
            master
                .and_then(|master| shard_of_node[master])
                .or(shard_of_node[node])
                .filter(|_| !is_hidden)
        };
        LiveCluster {
            frame,
            run,
            members,
            shards: members.0.iter().enumerate().map(shard).collect(),
            spans: slot_owners::slot_ranges(members, &availability),
            selected: members
                .0
                .iter()
                .position(|member| Some(member.ix) == session.controls.selected),
            part,
            part_start: &session.navigation.picture,
            facts: NodeFacts::new(session, run, part),
            keys: session
                .lessons
                .active
                .is_none()
                .then(|| run.key_census())
                .filter(|it| 0 < it.total().total()),
            service: availability,
        }
    }

    pub(super) fn len(&self) -> usize {
        self.members.0.len()
    }

    pub(super) fn index(&self, ix: ContainerIx) -> Option<usize> {
        self.members.0.iter().position(|member| member.ix == ix)
    }

    pub(super) fn is_shown(&self, node: usize) -> bool {
        shown_nodes::is_shown(self.part, self.members, node)
    }

    /// A node's role and state, without what a lesson hides.
    fn description(&self, node: usize, role: &str, note: Option<&str>) -> String {
        let (lang, member) = (self.frame.lang, &self.members.0[node]);
        let id = match role {
            _ if self.part.hides(Detail::Roles) => "picture-server",
            "replica" if self.part.hides(Detail::Replication) => "role-replica",
            "master" if self.part.hides(Detail::Slots) => "role-master",
            _ => {
                return describe_node(
                    lang,
                    self.members,
                    member,
                    self.service.cut_off.contains(&member.ix),
                );
            }
        };
        [id].into_iter().chain(note).map(|id| word(lang, id)).collect::<Vec<_>>().join(", ")
    }

    /// Whether the nodes have met.
    pub(super) fn is_created(&self) -> bool {
        self.members.0.iter().any(|member| member.has_met() || member.saved_entry.is_some())
    }

    pub(super) fn mark(&self, node: usize) -> NodeMark {
        let (lang, member) = (self.frame.lang, &self.members.0[node]);
        let is_cut_off = self.service.cut_off.contains(&member.ix);
        let role = match self.members.current_entry(member) {
            Some(entry) if entry.flags.has(Flags::REPLICA) => "replica",
            Some(entry) if !entry.slots.is_empty() => "master",
            _ => "none",
        };
        let observers = Observers { members: self.members, service: &self.service };
        let badge = observers
            .fail_badge(lang, node, &observers.failure_flags(node))
            .filter(|_| !is_cut_off);
        let (state, note) = match member.state {
            _ if is_cut_off => ("cutoff", Some("cut-off")),
            _ if badge.is_some() => ("fail", None),
            ProcessState::Off => ("off", Some("tag-off")),
            ProcessState::Paused => ("paused", Some("tag-paused")),
            ProcessState::Loading => ("paused", Some("tag-loading")),
            ProcessState::Up => ("", member.candidate.map(|_| "candidate")),
        };
        let fail = badge.as_ref().map(|badge| format!(", {badge}")).unwrap_or_default();
        // In a lesson, the colour of a former shard would suggest an answer.
        let has_hue = role != "none" || !(member.is_alone() || self.frame.is_lesson);
        NodeMark {
            name: member.name.clone(),
            role,
            hue: hue(self.shards[node].filter(|_| has_hue)),
            state,
            note: note.map(|id| word(lang, id)).or(badge).unwrap_or_default(),
            aria_label: format!("{}: {}{fail}", member.name, self.description(node, role, note)),
            msg: Message::Selection(SelectionMessage::Pick(member.ix)),
            is_selected: self.selected == Some(node),
            is_live: true,
        }
    }

    pub(super) fn keys_in(&self, span: &OwnedSlots) -> Option<KeyCounts> {
        Some(self.keys.as_ref()?.range(Slot::new(span.first)?, Slot::new(span.last)?))
    }

    /// The keys of each range by their state, if the view is shown as tables.
    pub(super) fn key_table(&self) -> Option<Table> {
        let row = |span: &OwnedSlots| {
            let KeyCounts { served, unavailable, lost } =
                self.keys_in(span).filter(|_| self.frame.is_text)?;
            let counts = [served, unavailable, lost].map(|count| with_separators(count as usize));
            Some([format!("{}–{}", span.first, span.last)].into_iter().chain(counts).collect())
        };
        let columns =
            ["data-table.slots", "data-table.served", "data-table.unavailable", "data-table.lost"];
        Some(self.frame.table(
            "data-table",
            &columns,
            self.spans.iter().map(row).collect::<Option<_>>()?,
        ))
    }

    pub(super) fn ranges(&self) -> Vec<SlotRange> {
        let range = |span: &OwnedSlots| SlotRange {
            first: span.first,
            last: span.last,
            owner: span.owner.map(|node| self.members.0[node].name.clone()),
            hue: hue(span.owner.and_then(|node| self.shards[node])),
            is_served: span.answer.is_up(),
        };
        self.spans.iter().map(range).collect()
    }
}
