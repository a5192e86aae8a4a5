//! Sizes the client's disc in the centre of the ring.

use super::layout::Layout;
use slotlab_ui_protocol::view::client::ClientSign;
use slotlab_ui_protocol::view::width::{Typeface, width};

/// A ring with a smaller radius has no room for the client. In pixels.
const MIN_RING_RADIUS: f64 = 64.0;

/// Places the client in the centre. It has no name, and is not drawn, if the ring is too small.
pub fn draw(size: (f64, f64), layout: &Layout, name: &str) -> ClientSign {
    let (ring, at) = (layout.ring, layout.ring.center);
    if ring.radius < MIN_RING_RADIUS || name.is_empty() {
        return ClientSign { at, ..ClientSign::default() };
    }
    let radius = (ring.radius * 0.15)
        .clamp(22.0, 38.0)
        .max(width(name, Typeface::SmallBold) / 2.0 + 2.0)
        .round();
    ClientSign {
        frame: [at.x - radius, at.y - radius, 2.0 * radius, 2.0 * radius],
        at,
        name: name.to_owned(),
        tip_at: (at.x, (at.y + radius + 12.0).min(size.1)),
        ..ClientSign::default()
    }
}

pub(super) fn radius(sign: &ClientSign) -> f64 {
    sign.frame[2] / 2.0
}
