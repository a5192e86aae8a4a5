//! Shows the builder's layout in the drag-and-drop design editor.
//!
//! The builder is the "Build a cluster" tool, and its layout holds the user's choices of hosts and nodes. The design is
//! the cluster that results from applying the layout's edits to the plan of `--cluster create`. The board draws that
//! design with nodes that can be dragged. The preview is the plain diagram of the layout, which the board replaces.

use super::form::error_text;
use crate::Session;
use crate::lessons::design::view::board;
use crate::picture::diagrams::view::canvas::MAX_DETAILED_NODES;
use crate::picture::diagrams::view::{frame, is_bar};
use slotlab_common::i18n::word;
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::design::{Board, DesignView, Editing};
use slotlab_ui_protocol::view::diagram::Diagram;
use slotlab_what_if::design::project::host_address;

/// None where the preview is shown instead: in other views, as a table, and for very many nodes.
#[inline(never)]
pub(crate) fn draw(session: &Session, preview: &Diagram) -> Option<DesignView> {
    let (builder, frame) = (&session.tools.builder, frame(session));
    let (lang, design) = (frame.lang, builder.design());
    // The builder has `steps` while it shows `--cluster create` step by step.
    let shows_hosts = session.stage_kind() == StageKind::Hosts && builder.steps().is_none();
    // `is_bar` means that the stage is too low for any view.
    if !shows_hosts || frame.is_text || is_bar(session) || MAX_DETAILED_NODES < design.nodes.len() {
        return None;
    }
    let mut board = Board { editing: Editing::Nodes, ..board::of(lang, &design) };
    for (index, host) in board.hosts.iter_mut().enumerate() {
        let zone = builder.layout().zone_of(index);
        if !zone.is_empty() {
            host.name += &format!(" · {zone}");
        }
        host.note = host_address(index);
    }
    for node in &mut board.nodes {
        node.note = design
            .slots(node.id)
            .map(|(first, last)| format!("{first}–{last}"))
            .unwrap_or_default();
    }
    // The width is in pixels. The `true` keeps the masters' slot ranges visible even on a narrow board.
    board::arrange(&mut board, frame.width - 32.0, true);
    let refusal = builder.error.as_ref().filter(|_| builder.selected.is_some());
    Some(DesignView {
        board: Some(board),
        title: preview.title.clone(),
        caption: refusal.map_or_else(|| preview.status.clone(), |it| error_text(lang, it)),
        hint: word(lang, "board-hint"),
        // The preview's only button resets the user's moves, and exists only if the layout was edited.
        reset: preview.buttons.first().cloned(),
        ..DesignView::default()
    })
}
