//! The layout in the design editor.

use super::form::error_text;
use crate::app::Session;
use crate::app::design::view::board;
use crate::app::diagrams::view::canvas::MAX_DETAILED_NODES;
use crate::app::diagrams::view::{frame, is_bar};
use crate::design::project::host_address;
use crate::protocol::internal::design::{Board, DesignView, Editing};
use crate::protocol::page::StageKind;
use crate::protocol::view::diagram::Diagram;
use crate::say::word;

/// None where the preview is shown instead: in other views, as a table, and for very many nodes.
#[inline(never)]
pub(crate) fn draw(session: &Session, preview: &Diagram) -> Option<DesignView> {
    let (builder, frame) = (&session.builder, frame(session));
    let (lang, design) = (frame.lang, builder.design());
    let shows_hosts = session.stage_kind() == StageKind::Hosts && builder.steps().is_none();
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
    board::arrange(&mut board, frame.width - 32.0, true);
    let refusal = builder.error.as_ref().filter(|_| builder.selected.is_some());
    Some(DesignView {
        board: Some(board),
        title: preview.title.clone(),
        caption: refusal.map_or_else(|| preview.status.clone(), |it| error_text(lang, it)),
        hint: word(lang, "board-hint"),
        reset: preview.buttons.first().cloned(),
        ..DesignView::default()
    })
}
