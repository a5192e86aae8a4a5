//! Chooses the text of a node's label: one figure, and a second line for its state, its role or its number of slots.

use super::label_layout::LabelText;
use super::layout::{Density, is_narrow};
use super::node::pfail_text;
use super::scene::Scene;
use crate::formats::part_view::{Detail, PartView};
use crate::numbers::count_args;
use crate::picture::diagrams::view::shown_nodes::is_replica;
use crate::simulation::run::view::server_state::ProcessState;
use crate::simulation::run::view::slot_owners::OwnedSlots;
use slotlab_common::i18n::{text, word};
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_ui_protocol::view::labels::LabelLine;
use slotlab_ui_protocol::view::width::Typeface;

/// Up to this many shards, a wide stage names the roles and numbers the slot boundaries.
const MAX_EXPLAINED_SHARDS: usize = 4;

/// The data that a node's label needs besides the scene.
#[derive(Default)]
pub(crate) struct NodeDetails {
    /// Such as "95 keys". None for a replica that has as many as its master.
    pub(super) keys: Option<String>,
    /// Its percentage of the recent requests.
    pub(super) share: Option<u8>,
    /// The message id of a note about its keys.
    pub(super) note: Option<&'static str>,
    /// What a lesson says about it.
    pub(super) fact: Option<String>,
    pub(super) is_promoted: bool,
    /// Whether it is a master on the other side of a partition from the client.
    pub(super) is_unreachable: bool,
    /// How long it has waited for a reply, or waits before its election.
    pub(super) timer: Option<String>,
}

/// The inputs of the node labels. Methods identify a node by its index in the scene's members.
pub(crate) struct LabelSource<'a> {
    pub(crate) scene: &'a Scene<'a>,
    pub(crate) slot_ranges: &'a [OwnedSlots],
    pub(crate) part: Option<&'a PartView>,
    pub(crate) hides_counts: bool,
    pub(crate) is_figure: bool,
    /// Whether a figure follows requests for a few keys, from which other numbers would distract.
    pub(crate) is_about_requests: bool,
    /// The master with the most keys.
    pub(crate) fullest: Option<usize>,
    pub(crate) details: &'a dyn Fn(usize) -> NodeDetails,
}

/// The lines that a node's label can have.
pub(super) struct NodeText {
    pub(super) node: usize,
    pub(super) has_slots: bool,
    /// PFAIL or FAIL.
    pub(super) badge: Option<LabelText>,
    pub(super) figure: Option<LabelLine>,
    /// What is unusual about the node.
    pub(super) state: Option<LabelLine>,
    pub(super) detail: Option<LabelLine>,
    pub(super) fact: Option<LabelLine>,
}

impl LabelSource<'_> {
    pub(super) fn hides(&self, detail: Detail) -> bool {
        self.part.is_some_and(|part| part.hides(detail))
    }

    fn has_few_shards(&self) -> bool {
        self.scene.layout.density() == Density::Named
            && self.scene.service.owners().len() <= MAX_EXPLAINED_SHARDS
    }

    fn names_roles(&self) -> bool {
        self.has_few_shards() && !is_narrow(self.scene.size)
    }

    /// A lesson's task or a figure's text may need the numbers on a phone too.
    pub(super) fn numbers_boundaries(&self) -> bool {
        let is_explained = self.part.is_some() || self.is_figure;
        let has_room = self.names_roles() || is_explained && self.has_few_shards();
        has_room && !self.is_about_requests || self.has_changed_slots()
    }

    /// Whether the slots are not divided evenly, as create divides them.
    fn has_changed_slots(&self) -> bool {
        let even_share = u32::from(Slot::COUNT) / self.scene.service.owners().len().max(1) as u32;
        self.slot_ranges.iter().any(|range| 1 < range.len().abs_diff(even_share))
    }

    pub(super) fn slots(&self, node: usize) -> u32 {
        self.slot_ranges.iter().filter(|range| range.owner == Some(node)).map(OwnedSlots::len).sum()
    }

    pub(super) fn text(&self, node: usize) -> NodeText {
        let (lang, details) = (self.scene.lang, (self.details)(node));
        let (state, badge) = (self.state(node, &details), self.badge(node));
        // A node that takes requests keeps its share of them beside its state.
        let is_out_of_service = state.is_some_and(|(_, tone)| tone == "bad")
            || !self.scene.members.0[node].is_responsive();
        let (figure, detail) = self.figure_and_detail(node, &details, is_out_of_service);
        // A timer says more than a state that is no fault.
        let timer = details
            .timer
            .clone()
            .filter(|_| state.is_none_or(|it| it.1 != "bad" && it.0 != "cut-off"));
        let state = timer.map(|it| (it, "wrn")).or(state.map(|(id, tone)| (word(lang, id), tone)));
        let has_slots = 0 < self.slots(node);
        let is_large = !is_narrow(self.scene.size) && self.scene.layout.density() == Density::Named;
        let (title_typeface, second_typeface) = match (is_large, has_slots && badge.is_none()) {
            (true, true) => (Typeface::Title, Typeface::Bold),
            (true, false) => (Typeface::Bold, Typeface::Bold),
            (false, _) => (Typeface::Bold, Typeface::Small),
        };
        let detail = detail.filter(|_| figure.is_none() || state.is_none());
        NodeText {
            node,
            has_slots,
            badge,
            figure: figure.map(|it| LabelLine::new(it, title_typeface, "")),
            state: state.map(|(text, tone)| LabelLine::new(text, second_typeface, tone)),
            detail: detail.map(|it| LabelLine::new(it, second_typeface, "sec light")),
            fact: details.fact.map(|it| LabelLine::new(it, Typeface::SmallBold, "")),
        }
    }

    /// The label's main number, such as "95 keys", and the line below it, such as the node's role.
    fn figure_and_detail(
        &self,
        node: usize,
        details: &NodeDetails,
        is_out_of_service: bool,
    ) -> (Option<String>, Option<String>) {
        let (lang, role, count) = (self.scene.lang, self.role(node), self.slots(node));
        if let Some(it) = self.scene.members.0[node].candidate {
            let args =
                [("votes", u64::from(it.votes).into()), ("needed", u64::from(it.needed).into())];
            return (None, Some(text(lang, "candidate-votes", &args)));
        }
        let hides_slots = self.hides_counts || self.is_about_requests && !self.has_changed_slots();
        let slots =
            (0 < count && !hides_slots).then(|| text(lang, "data-slots", &count_args(count)));
        match (details.share.filter(|_| !is_out_of_service), details.keys.clone()) {
            (Some(share), _) if self.names_roles() => {
                (Some(text(lang, "data-share", &count_args(u32::from(share)))), role)
            }
            (Some(share), _) => (Some(format!("{share}%")), Some(word(lang, "data-share.unit"))),
            (None, keys) => {
                let changed = slots.clone().filter(|_| keys.is_some() && self.has_changed_slots());
                let note = details.note.map(|id| word(lang, id)).or(changed);
                let detail = match (role, note) {
                    (Some(role), Some(note)) if self.names_roles() => {
                        Some(format!("{role} · {note}"))
                    }
                    (role, note) => note.or(role),
                };
                (keys.or(slots), detail)
            }
        }
    }

    /// Its role, if the stage names all roles or is a figure, or if the node is in focus or not where that role usually stands.
    fn role(&self, node: usize) -> Option<String> {
        let Scene { members, layout, selected, lang, .. } = *self.scene;
        let (member, has_slots) = (&members.0[node], 0 < self.slots(node));
        let is_highlighted = self.part.is_some_and(|part| part.highlights(&member.name));
        let is_wanted = self.names_roles()
            || self.is_figure && self.has_few_shards()
            || is_highlighted
            || selected == Some(member.ix)
            || layout.positions[node].on_ring != has_slots;
        let id = match members.master_of(member) {
            _ if self.hides(Detail::Roles) => return None,
            _ if has_slots => is_wanted.then_some("role-master")?,
            _ if !member.is_responsive() || self.scene.is_cut_off(node) => return None,
            Some(master) if is_highlighted => {
                let name = members.0[master].name.as_str();
                return Some(text(lang, "replica-of", &[("master", name.into())]));
            }
            _ if is_replica(members, node) => is_wanted.then_some("role-replica")?,
            _ if self.hides(Detail::Slots) || !member.own_entry()?.slots.is_empty() => return None,
            _ if member.is_alone() && !self.scene.service.owners().is_empty() => "data-no-member",
            _ => "data-no-slots",
        };
        Some(word(lang, id))
    }

    fn badge(&self, node: usize) -> Option<LabelText> {
        let (scene, opinions) = (self.scene, self.scene.failure_flags(node));
        match scene.observers().fail_badge(scene.lang, node, &opinions) {
            Some(badge) => Some(LabelText::pill(badge, "fail", "bad").with_fallback("FAIL")),
            None => (0 < opinions.pfail).then(|| {
                LabelText::pill(pfail_text(scene, &opinions), "warn", "wrn").with_fallback("PFAIL")
            }),
        }
    }

    /// The message id and the tone of what is unusual about a node.
    fn state(&self, node: usize, details: &NodeDetails) -> Option<(&'static str, &'static str)> {
        let (scene, member) = (self.scene, &self.scene.members.0[node]);
        let status = self
            .slot_ranges
            .iter()
            .find(|range| range.owner == Some(node))
            .map(|range| range.answer);
        let can_reach = |master: usize| {
            scene.members.0[master].is_responsive() && !scene.is_link_blocked(node, master)
        };
        Some(match (member.state, status) {
            (ProcessState::Off, _) => member.id.map(|_| ("tag-off", "bad"))?,
            (ProcessState::Paused, _) => ("tag-paused", "wrn"),
            (ProcessState::Loading, _) => ("tag-loading", "wrn"),
            _ if member.candidate.is_some() => ("candidate", ""),
            (_, Some(SlotStatus::Silent(NoReplyReason::Unroutable))) => ("no-port", "bad"),
            _ if scene.is_cut_off(node) => ("cut-off", "wrn"),
            (_, Some(_)) if details.is_unreachable => ("out-of-reach", "wrn"),
            (_, Some(SlotStatus::HELD)) => ("master-holds", "wrn"),
            (_, Some(status)) if status.is_read_only() => ("master-read-only", "bad"),
            (_, Some(SlotStatus::Refused(_))) => ("data-not-serving", "bad"),
            _ if self.hides(Detail::Roles) => return None,
            (_, Some(_)) if details.is_promoted => ("new-master", ""),
            (_, Some(_)) if details.share.is_none() && self.has_lost_replicas(node) => {
                ("no-replica", "wrn")
            }
            (_, None) if member.own_entry().is_some_and(|it| !it.slots.is_empty()) => {
                ("old-master", "wrn")
            }
            _ if !member.is_link_up && scene.members.master_of(member).is_some_and(can_reach) => {
                ("copying", "")
            }
            _ => return None,
        })
    }

    /// Whether its shard has other nodes in the picture, and all of them are down.
    fn has_lost_replicas(&self, master: usize) -> bool {
        let Scene { members, shards, .. } = self.scene;
        let others =
            || (0..shards.len()).filter(|it| *it != master && shards[*it] == shards[master]);
        let shows_all_nodes =
            self.part.is_none_or(|part| part.visible_nodes.is_empty() && part.hidden.is_empty());
        shows_all_nodes
            && 0 < others().count()
            && others().all(|it| members.0[it].state == ProcessState::Off)
    }
}
