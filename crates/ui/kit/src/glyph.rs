//! The SVG symbols of packets, centred on the origin.

use slotlab_ui_protocol::view::packets::Glyph;
use yew::prelude::*;

const DIAMOND: &str = "M0-11 11 0 0 11-11 0Z";
const OCTAGON: &str = "M-4.1-10h8.2L10-4.1v8.2L4.1 10h-8.2L-10 4.1v-8.2Z";
const QUESTION: &str = "M-2.6-2.4a2.7 2.7 0 1 1 4 2.3C.4.5 0 .9 0 1.9M0 4.6v.1";
const TICK: &str = "M-4.6.2-1.4 3.6 4.8-3.6";
const CROSS: &str = "M-4-4 4 4M4-4-4 4";
const TRIANGLE: &str = "M0-11 11 8-11 8Z";
const ARROW_UP: &str = "M0 5V-3M-3 0 0-3.6 3 0";
const ARROWHEAD: &str = "M-5-6 7 0-5 6Z";
const DOT: &str = "M3.2 0a3.2 3.2 0 1 0-6.4 0 3.2 3.2 0 1 0 6.4 0Z";
const RING: &str = "M6 0A6 6 0 1 0-6 0 6 6 0 1 0 6 0Z";
const SQUARE: &str = "M-6-10H6q4 0 4 4V6q0 4-4 4H-6q-4 0-4-4V-6q0-4 4-4Z";
const BAR: &str = "M-2.4-1.6h4.8a1.6 1.6 0 0 1 0 3.2h-4.8a1.6 1.6 0 0 1 0-3.2Z";

/// The class and path of the cross drawn on a lost packet.
pub const LOST: (&str, &str) = ("cross", "M-5-5 5 5M5-5-5 5");

/// The classes and paths of a packet's shape, from below to above.
pub const fn shape(glyph: Glyph) -> &'static [(&'static str, &'static str)] {
    match glyph {
        Glyph::Ping => &[("pk quiet", DOT)],
        Glyph::Pong => &[("pk quiet full", DOT)],
        Glyph::Meet => &[("pk quiet", RING), ("pk-in quiet", "M-3 0H3M0-3V3")],
        Glyph::Fail => &[("pk fail", OCTAGON), ("pk-in inv", CROSS)],
        Glyph::AuthRequest => &[("pk", DIAMOND), ("pk-in", QUESTION)],
        Glyph::AuthAck => &[("pk full", SQUARE), ("pk-in inv", TICK)],
        Glyph::Update => &[("pk", TRIANGLE), ("pk-in", ARROW_UP)],
        Glyph::MfStart => &[("pk", SQUARE), ("pk-in", "M-3-4V4M3-4V4")],
        Glyph::Publish => &[("pk", "M-4-4h8v8h-8Z")],
        Glyph::Stream => &[("pk quiet full", BAR)],
        Glyph::Request => &[("pk full", ARROWHEAD)],
        Glyph::Reply => &[("pk", ARROWHEAD)],
        Glyph::Handshake => &[("pk quiet", "M-2.5 3.5 2.5-3.5")],
    }
}

/// Properties of [`GlyphView`].
#[derive(Properties, PartialEq)]
pub struct GlyphViewProps {
    /// The kind of packet.
    pub glyph: Glyph,
}

/// A packet's shape.
#[component]
pub fn GlyphView(GlyphViewProps { glyph }: &GlyphViewProps) -> Html {
    shape(*glyph).iter().map(|&(class, d)| html! { <path {class} {d} /> }).collect()
}
