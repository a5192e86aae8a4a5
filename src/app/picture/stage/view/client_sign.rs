//! Positions the client sign: a small label at the stage's lower edge, above the prompt, where commands start.

pub use slotlab_protocol::view::client::ClientSign;

use super::geometry::Point;
use super::label_layout::Area;
use super::layout::{Layout, Seat};
use crate::app::text_width::{Typeface, width};

/// The sign's height, in pixels.
const SIGN_HEIGHT: f64 = 24.0;
/// A stage narrower than this many pixels has a button in its lower left corner, which is `CORNER` pixels wide.
const SMALL: f64 = 600.0;
const CORNER: f64 = 60.0;
/// The sign's width apart from its name, in pixels: the prompt symbol and padding.
const SIDE: f64 = 34.0;

/// Places the sign at the stage's lower edge, as close to the ring's centre line as the nodes allow.
pub fn draw(size: (f64, f64), layout: &Layout, name: &str) -> ClientSign {
    let wide = width(name, Typeface::Mono) + SIDE;
    let y = size.1 - SIGN_HEIGHT - 4.0;
    let middle = layout.ring.center.x - wide / 2.0;
    // On a small stage a button stands in the corner.
    let from = if size.0 < SMALL { CORNER } else { 4.0 };
    let free = |x: &f64| {
        let inside = from <= *x && x + wide + 4.0 <= size.0;
        inside
            && layout.seats.iter().all(|seat| {
                let near = Point {
                    x: seat.at.x.clamp(*x, x + wide),
                    y: seat.at.y.clamp(y, y + SIGN_HEIGHT),
                };
                seat.radius + 6.0 < near.distance(seat.at)
            })
    };
    let steps = (0..80).map(|n| f64::from(n) * 8.0);
    let spots = steps.flat_map(|step| [middle - step, middle + step]);
    let Some(x) = spots.into_iter().find(free) else {
        // There is no room for the sign, but commands still start from the lower edge.
        return ClientSign {
            at: Point { x: layout.ring.center.x, y: size.1 },
            ..ClientSign::default()
        };
    };
    ClientSign {
        frame: [x, y, wide, SIGN_HEIGHT],
        at: Point { x: x + wide / 2.0, y },
        name: name.to_owned(),
        tip_at: ((x + wide / 2.0).clamp(140.0, (size.0 - 140.0).max(140.0)), (y - 72.0).max(0.0)),
        ..ClientSign::default()
    }
}

/// The sign directly below a node, for a client that runs on that node's side of a partition.
pub(crate) fn below(size: (f64, f64), seat: Seat, name: &str) -> ClientSign {
    let wide = width(name, Typeface::Mono) + SIDE;
    let x = (seat.at.x - wide / 2.0).min(size.0 - wide).max(0.0);
    let y = (seat.at.y + seat.radius + 2.0).min(size.1 - SIGN_HEIGHT);
    ClientSign {
        frame: [x, y, wide, SIGN_HEIGHT],
        at: seat.at,
        name: name.to_owned(),
        tip_at: (seat.at.x.clamp(140.0, (size.0 - 140.0).max(140.0)), y + SIGN_HEIGHT + 8.0),
        ..ClientSign::default()
    }
}

/// Moves the sign to the lower left corner, where it leaves room for key counts. A small stage has none.
pub(super) fn in_corner(sign: ClientSign, size: (f64, f64), layout: &Layout) -> ClientSign {
    if let Some(seat) = layout.seats.iter().find(|seat| seat.at == sign.at) {
        return ClientSign { frame: clear_of_nodes(sign.frame, seat, size, layout), ..sign };
    }
    let (x, y, wide) = (16.0, size.1 - SIGN_HEIGHT - 10.0, sign.frame[2]);
    let area = Area { x, y, width: wide, height: SIGN_HEIGHT };
    if size.0 < SMALL || layout.seats.iter().any(|seat| area.is_nearer(seat.at, seat.radius + 6.0))
    {
        return ClientSign { at: Point { x, y: size.1 }, says: sign.says, ..ClientSign::default() };
    }
    let at = Point { x: x + wide / 2.0, y };
    ClientSign { frame: [x, y, wide, SIGN_HEIGHT], at, tip_at: (140.0, sign.tip_at.1), ..sign }
}

/// Moves the frame of a sign at `seat` to where it covers no node, and if possible not the ring.
fn clear_of_nodes(frame: [f64; 4], seat: &Seat, size: (f64, f64), layout: &Layout) -> [f64; 4] {
    let ([x, below, width, height], ring) = (frame, layout.ring);
    let outward =
        (x + (width / 2.0 + 8.0).copysign(seat.at.x - ring.center.x)).min(size.0 - width).max(0.0);
    let above = (seat.at.y - seat.radius - 6.0 - height).max(0.0);
    let areas = [(outward, below), (outward, above), (x, below), (x, above)].map(|(x, y)| Area {
        x,
        y,
        width,
        height,
    });
    let free =
        areas.iter().filter(|area| layout.seats.iter().all(|it| !area.is_nearer(it.at, it.radius)));
    let best = free.min_by_key(|area| area.is_nearer(ring.center, ring.radius));
    best.map_or(frame, |it| [it.x, it.y, width, height])
}
