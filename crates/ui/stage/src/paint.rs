//! Paints the moving packets from the page's current view data.

use crate::traffic::Painter;
use slotlab_ui_kit::internal::Parts;
use yew::NodeRef;

/// Paints the moving packets.
pub fn paint(painter: &mut Painter, canvas: &NodeRef, parts: &Parts) {
    painter.paint_traffic(canvas, &parts.traffic, &parts.stage, &parts.outline);
}
