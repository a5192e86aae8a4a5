//! Functions that the page's crates share. No part of the API: they can change in any release.

use crate::traffic::Painter;
use slotlab_ui_kit::internal::Parts;
use yew::NodeRef;

/// Paints the moving packets.
pub fn paint(painter: &mut Painter, canvas: &NodeRef, parts: &Parts) {
    painter.paint_traffic(canvas, &parts.traffic, &parts.stage, &parts.outline);
}
