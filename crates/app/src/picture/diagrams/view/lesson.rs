//! Adapts a diagram for a lesson: it fills the stage, highlights what the lesson part names, and has fewer controls.

use super::canvas::{Frame, MARGIN, STATIC, at, described, pill, rounded};
use super::live::LiveCluster;
use super::slot_ring::label_shapes;
use super::{hash_steps, hosts, lesson_hosts, memory, of_cluster, slots};
use crate::Session;
use crate::formats::part_view::{Control, Detail, LessonPicture, PartView};
use crate::picture::stage::view::label_layout::{LabelLayout, around};
use crate::picture::stage::view::slot_labels::{self, NamedSlot};
use crate::simulation::run::Run;
use crate::simulation::run::forecast::FutureRole;
use crate::simulation::run::view::server_state::Members;
use slotlab_common::i18n::word;
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use slotlab_ui_protocol::page::{StageKind, Topic};
use slotlab_ui_protocol::view::diagram::{Diagram, SLOTS_PER_ROW, Target};

/// The stage size, in pixels, above which the diagram is scaled up.
const MAX_UNSCALED_SIZE: (f64, f64) = (740.0, 430.0);

/// The open part's view, while the stage shows the lesson's cluster.
pub(crate) fn part(session: &Session) -> Option<&PartView> {
    session.lessons.part_view().filter(|_| session.navigation.topic == Topic::Failover)
}

/// The space for the lesson's diagram. The heights of the caption, the hops and the status line match the style sheets.
fn frame(session: &Session, part: &PartView) -> Frame {
    let base = super::frame(session);
    let (caption, row) = if base.is_narrow() { (26.0, 48.0) } else { (56.0, 52.0) };
    let has_row = match session.stage_kind() {
        StageKind::Requests => !part.offers(Control::Prompt),
        kind => kind == StageKind::Beliefs,
    };
    let height = (session.page.stage_size.1 - caption - if has_row { row } else { 2.0 }).max(160.0);
    let scale = (base.width / MAX_UNSCALED_SIZE.0).min(height / MAX_UNSCALED_SIZE.1).max(1.0);
    Frame {
        width: base.width / scale,
        height: (height / scale).floor() - 1.0,
        is_lesson: true,
        ..base
    }
}

#[inline(never)]
pub(super) fn draw(session: &Session, run: &Run, members: &Members, part: &PartView) -> Diagram {
    let (frame, kind) = (frame(session, part), session.stage_kind());
    let cluster = LiveCluster::new(frame, session, run, members, part);
    let named_slots = || slot_labels::of_part(session, run, part);
    let mut diagram = match (kind, part.picture) {
        (StageKind::Ring, Some(LessonPicture::Hash)) => hash_steps::draw(session, &cluster),
        (StageKind::Ring, Some(LessonPicture::Create)) => {
            let steps = session.navigation.picture.create.as_ref();
            super::builder::lesson::draw(frame, run, steps, part, &named_slots(), &facts(&cluster))
        }
        (StageKind::Ring, Some(LessonPicture::Memory)) => memory::draw(&cluster),
        (StageKind::Ring, None) => ring_tables(&cluster, &named_slots()),
        (StageKind::Hosts, _) => hosts_by_role(&cluster),
        (StageKind::Slots, _) => slot_map(&cluster, &named_slots()),
        _ => of_cluster(session, &cluster),
    };
    if !matches!(kind, StageKind::Requests | StageKind::Beliefs) {
        diagram.status.clear();
    }
    (diagram.buttons, diagram.menus) = (Vec::new(), Vec::new());
    if frame.is_text && part.offers(Control::Nodes) {
        diagram
            .menus
            .push(hosts::node_menu(frame.lang, &hosts::grid(&cluster, &run.hosts(), false)));
    }
    diagram.targets.iter_mut().for_each(|target| restrict(frame, part, target));
    if 0.0 < diagram.size.0 {
        // The style sheet stretches a picture with this background to the stage's width.
        diagram.size.0 = diagram.size.0.max(frame.width);
        diagram.shapes.insert(0, rounded("lesson-ground", at(0.0, 0.0), diagram.size, 0.0));
    }
    diagram
}

fn restrict(frame: Frame, part: &PartView, target: &mut Target) {
    if target.node.as_ref().is_some_and(|name| part.highlights(name)) {
        target.class += " highlighted";
        target.label += &format!(", {}", word(frame.lang, "picture-highlighted"));
    }
    if !(matches!(target.msg, Message::Selection(SelectionMessage::Pick(_)))
        && part.offers(Control::Nodes))
        && target.class != STATIC
    {
        target.class += &format!(" {STATIC}");
    }
}

fn ring_tables(cluster: &LiveCluster, named_slots: &[NamedSlot]) -> Diagram {
    let mut tables = hosts_by_role(cluster).tables;
    if !cluster.part.hides(Detail::Slots) {
        tables.extend(slot_map(cluster, named_slots).tables);
    }
    Diagram {
        title: word(cluster.frame.lang, StageKind::Ring.label()),
        tables,
        ..Diagram::default()
    }
}

fn hosts_by_role(cluster: &LiveCluster) -> Diagram {
    let mut grid = hosts::grid(cluster, &cluster.run.hosts(), false);
    for (index, node) in grid.nodes.iter_mut().enumerate() {
        let was_master =
            matches!(cluster.part_start.roles.get(index), Some(FutureRole::Master { .. }));
        if cluster.part.hides(Detail::Roles) {
            // Placing the node by role, or marking it as refusing, would reveal that it is a master.
            node.row = 0;
            continue;
        }
        node.row = usize::from(!was_master);
        let status = cluster.run.world().local_slot_status(cluster.members.0[index].ix);
        let is_refusing = matches!(status, SlotStatus::Refused(_)) && !status.is_read_only();
        let mark = &mut node.mark;
        if is_refusing && mark.role == "master" && mark.state.is_empty() {
            (mark.state, mark.note) = ("refusing", word(cluster.frame.lang, "picture-refuses"));
            mark.aria_label += &format!(", {}", mark.note);
        }
    }
    lesson_hosts::draw(cluster.frame, grid, cluster.part, &facts(cluster))
}

/// Returns the name and the label of each visible node for which the lesson part shows a fact.
fn facts(cluster: &LiveCluster) -> Vec<[String; 2]> {
    let shown = (0..cluster.len()).filter(|node| cluster.is_shown(*node));
    shown
        .map(|node| &cluster.members.0[node])
        .filter_map(|member| Some([member.name.clone(), cluster.facts.of(member.ix)?]))
        .collect()
}

/// Draws the Slots view with labels on the named slots instead of a cursor.
fn slot_map(cluster: &LiveCluster, named_slots: &[NamedSlot]) -> Diagram {
    let (frame, mut map) = (cluster.frame, slots::map(cluster, None));
    map.has_no_cursor = true;
    let mut diagram = map.draw(frame);
    let Some(grid) = diagram.slot_grid.take() else {
        diagram.tables.extend(slot_labels::table(frame, named_slots));
        return diagram;
    };
    let side = grid.cell * f64::from(SLOTS_PER_ROW);
    let mut layout = LabelLayout::new(grid.origin.x + side + MARGIN, diagram.size.1);
    for named_slot in named_slots {
        let [column, row] =
            [named_slot.slot.number() % SLOTS_PER_ROW, named_slot.slot.number() / SLOTS_PER_ROW];
        let [x, y] = [column, row].map(|index| grid.cell * (f64::from(index) + 0.5));
        let center = at(grid.origin.x + x, grid.origin.y + y);
        let mut shapes = vec![pill("cursor", center, 12.0, 12.0)];
        let candidates = [8.0, 24.0].map(|gap| around(center, gap, grid.origin)).concat();
        if let Some(label) = layout.place(&named_slot.label_text(frame.lang, true), &candidates) {
            let area = label.area.expanded(3.0);
            shapes.push(rounded("card", at(area.x, area.y), (area.width, area.height), 6.0));
            shapes.extend(label_shapes(&label));
        }
        diagram.targets.push(described(named_slot.aria_label(frame.lang), shapes));
    }
    diagram
}
