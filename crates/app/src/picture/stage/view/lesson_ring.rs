//! Adapts the ring to a lesson: nodes keep their positions, and the current part of the lesson decides what is
//! labelled, highlighted and hidden.

use super::node_facts::NodeFacts;
use super::scene::Scene;
use super::slot_labels::{self, NamedSlot};
use super::votes::{self, Election};
use crate::Session;
use crate::controls::hashing;
use crate::formats::part_view::{Detail, PartView};
use crate::lessons::PartPhase;
use crate::picture::diagrams::view::shown_nodes::{is_replica, is_shown};
use crate::picture::stage::view::last_command;
use crate::simulation::run::Run;
use crate::simulation::run::forecast::FutureRole;
use crate::simulation::run::view::server_state::Members;
use slotlab_common::i18n::word;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, Time};
use slotlab_ui_protocol::view::stage::Stage;

/// The maximum number of recently used keys that are labelled when the lesson part names none itself.
const MAX_RECENT_KEYS: usize = 3;

/// What a lesson's part, a figure or the topic "Hash a key" adds to the ring, or hides on it.
#[derive(Default)]
pub(super) struct RingOptions<'a> {
    pub(super) part: Option<&'a PartView>,
    /// Whether dots and counts are left out, because they could give an answer away.
    pub(super) hides_keys: bool,
    pub(super) named: Vec<NamedSlot>,
    pub(super) election: Option<Election>,
    /// Whether "Hash a key" writes its slot in the centre.
    pub(super) is_center_taken: bool,
    pub(super) is_figure: bool,
    facts: Option<NodeFacts<'a>>,
}

impl<'a> RingOptions<'a> {
    pub(super) fn of(
        session: &'a Session,
        run: &'a Run,
        promotion: Option<(ContainerIx, Time)>,
    ) -> RingOptions<'a> {
        let mut options = session
            .lessons
            .part_view()
            .map(|part| Self::of_part(session, run, part))
            .unwrap_or_default();
        options.is_figure = session.embed.figure.is_some();
        if let Some(it) = promotion.filter(|_| session.navigation.requests.drawn(run).is_none()) {
            options.election = votes::of_promotion(run, it);
        }
        match hashing::view::ring_keys(session) {
            Some(keys) => {
                RingOptions { named: slot_labels::of_keys(&keys), is_center_taken: true, ..options }
            }
            None => options,
        }
    }

    #[inline(never)]
    fn of_part(session: &Session, run: &'a Run, part: &'a PartView) -> RingOptions<'a> {
        let mut options = RingOptions {
            part: Some(part),
            hides_keys: part.hides(Detail::Slots) || part.hides(Detail::Result),
            facts: Some(NodeFacts::new(session, run, part)),
            ..RingOptions::default()
        };
        let Some((lesson, at)) = session.lessons.open_lesson().filter(|_| options.is_annotated())
        else {
            return options;
        };
        options.named = slot_labels::of_part(session, run, part);
        // The keys that the part's setup has written may be those that its questions are about.
        options.hides_keys |=
            at.phase == PartPhase::Working && !lesson.parts[at.part].questions.is_empty();
        if options.named.is_empty() && !options.hides_keys {
            options.named =
                slot_labels::of_keys(&last_command::pinned_keys(run, run.world().now()));
            options.named.truncate(MAX_RECENT_KEYS);
        }
        // The hops of a request need the room of the votes.
        let has_request = session.navigation.requests.drawn(run).is_some();
        options.election = votes::last(run, at.part_start().map_or(0, |begin| begin.log_len))
            .filter(|_| !has_request);
        options
    }

    /// Whether the lesson explains the ring itself, with named keys and votes instead of a headline.
    pub(super) fn is_annotated(&self) -> bool {
        self.part.is_some_and(|part| !part.has_data)
    }

    /// What the lesson says about a node.
    pub(super) fn fact(&self, ix: ContainerIx) -> Option<String> {
        let facts = self.facts.as_ref()?;
        facts.of(ix).into_iter().chain(facts.published(ix)).reduce(|a, b| format!("{a}, {b}"))
    }

    /// Removes from a drawn stage what the part hides, and marks what it highlights.
    pub(super) fn apply(&self, scene: &Scene<'_>, stage: &mut Stage) {
        let Some(part) = self.part else { return };
        if part.hides(Detail::Slots) {
            (stage.arcs, stage.slot_connectors) = Default::default();
            stage.aria_label = word(scene.lang, "table-nodes");
        }
        let mut shown = (0..scene.members.0.len()).map(|node| is_shown(part, scene.members, node));
        stage.positions.retain(|_| shown.next() == Some(true));
        for disc in &mut stage.discs {
            let mut notes = Vec::from_iter(self.fact(disc.ix));
            if part.hides(Detail::Slots) || part.hides(Detail::Roles) {
                disc.aria_label = disc.name.clone();
                let is_down = !scene.members.get(disc.ix).is_some_and(|it| it.is_responsive());
                notes.extend(is_down.then(|| word(scene.lang, "tag-off")));
            }
            if part.highlights(&disc.name) {
                disc.class += " highlighted";
                notes.push(word(scene.lang, "picture-highlighted"));
            }
            disc.aria_label.extend(notes.iter().flat_map(|note| [", ", note]));
        }
    }
}

/// The roles by which the nodes are placed: `current`, or in a lesson those at the beginning of the part.
pub(crate) fn roles(
    session: &Session,
    members: &Members,
    current: Vec<FutureRole>,
) -> Vec<FutureRole> {
    let is_fixed = session.lessons.part_view().is_some_and(|part| !part.has_data);
    match session.lessons.open_lesson().filter(|_| is_fixed) {
        Some((lesson, at)) => fixed_roles(session, members, &lesson.parts[at.part].view, current),
        None => current,
    }
}

#[inline(never)]
fn fixed_roles(
    session: &Session,
    members: &Members,
    part: &PartView,
    mut roles: Vec<FutureRole>,
) -> Vec<FutureRole> {
    let has_master =
        |roles: &[FutureRole]| roles.iter().any(|it| matches!(it, FutureRole::Master { .. }));
    let start_roles = &session.navigation.picture.roles;
    if has_master(start_roles) && start_roles.len() <= roles.len() {
        roles.fill(FutureRole::AddedLater);
        roles[..start_roles.len()].copy_from_slice(start_roles);
    }
    let has_slots = |it| members.current_entry(it).is_some_and(|entry| !entry.slots.is_empty());
    if part.hides(Detail::Roles) && !members.0.iter().any(has_slots) {
        roles.fill(FutureRole::Unassigned);
    }
    let shown: Vec<usize> =
        (0..roles.len()).filter(|node| is_shown(part, members, *node)).collect();
    if !has_master(&roles) {
        // Place them where `--cluster create` would, assuming that they all become masters.
        let bound = |nth: usize| (usize::from(Slot::COUNT) * nth / shown.len()) as u16;
        for (nth, node) in shown.iter().enumerate() {
            roles[*node] = FutureRole::Master { first: bound(nth), last: bound(nth + 1) - 1 };
        }
    }
    for (node, role) in roles.iter_mut().enumerate() {
        match role {
            FutureRole::Unassigned if !shown.contains(&node) => *role = FutureRole::AddedLater,
            FutureRole::ReplicaOf(_) if part.hides(Detail::Replication) => {
                *role = FutureRole::Unassigned
            }
            _ => {}
        }
    }
    roles
}

#[inline(never)]
pub(super) fn draw_shown_nodes<T>(
    scene: &Scene<'_>,
    part: &PartView,
    draw: impl FnOnce(&Scene<'_>) -> T,
) -> T {
    let (mut members, mut layout) = (scene.members.clone(), scene.layout.clone());
    let mut shards = scene.shards.to_vec();
    let is_shown = |node| is_shown(part, scene.members, node);
    for (node, member) in members.0.iter_mut().enumerate() {
        let is_unpaired = part.hides(Detail::Replication)
            || !is_shown(node)
            || scene.members.master_of(member).is_some_and(|master| !is_shown(master));
        if is_unpaired && is_replica(scene.members, node) {
            let entries =
                [&mut member.own_entry, &mut member.entry_from_peers, &mut member.saved_entry];
            entries.into_iter().flatten().for_each(|entry| entry.master = None);
            shards[node] = None;
        }
        if !is_shown(node) {
            // A node is drawn only if it is its own representative.
            layout.representative[node] = usize::MAX;
        }
    }
    draw(&Scene { members: &members, layout: &layout, shards: &shards, ..*scene })
}
