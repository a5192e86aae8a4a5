//! Places the captions of packets next to their senders.
//!
//! A message gets one caption however many nodes receive it, and the caption does not move with the packet. A caption
//! never covers anything. If there is no free position it is omitted, since the packet's tooltip has the same text.

use super::{VisiblePacket, route};
use crate::picture::stage::view::label_layout::{LabelText, around};
use crate::picture::stage::view::packet_routes::PacketRouter;
use slotlab_ui_protocol::view::labels::LabelLine;
use slotlab_ui_protocol::view::packets::PacketCaption;
use slotlab_ui_protocol::view::width::Typeface;

/// Provides the texts for a packet.
pub(crate) trait PacketTexts {
    /// The packet's kind, sender and receiver.
    fn title(&self, packet: &VisiblePacket) -> String;
    /// An explanation of the packet's kind.
    fn means(&self, packet: &VisiblePacket) -> String;
    /// The caption's two lines: the message and its effect. `None` for routine packets.
    fn words(&self, packet: &VisiblePacket, arrived: bool) -> Option<[String; 2]>;
}

/// The maximum number of captions at a time.
const MAX_CAPTIONS: usize = 6;

/// The captions of the packets in flight and of those that have arrived, the most important first.
pub(super) fn place_captions(
    (flying, arrived): (&[VisiblePacket], &[VisiblePacket]),
    router: PacketRouter<'_>,
    texts: &dyn PacketTexts,
) -> Vec<PacketCaption> {
    let flying = flying.iter().map(|packet| (packet, false));
    let packets = flying.chain(arrived.iter().map(|packet| (packet, true)));
    let important: Vec<(&VisiblePacket, bool)> =
        packets.filter(|(packet, _)| packet.glyph.is_important()).collect();
    if important.is_empty() {
        return Vec::new();
    }
    let PacketRouter { center, labels: stage_labels, .. } = router;
    let mut layout = stage_labels.clone();
    for (packet, _) in &important {
        let path = route(packet, router);
        let at = |nth: u32| path.at(f64::from(nth) / 6.0);
        (0..6).for_each(|nth| layout.avoid(at(nth), at(nth + 1)));
    }
    let mut captions: Vec<PacketCaption> = Vec::new();
    for (packet, has_arrived) in important {
        let key = (packet.ends.0, packet.glyph);
        if captions.len() == MAX_CAPTIONS || captions.iter().any(|caption| caption.key == key) {
            continue;
        }
        let Some([description, effect]) = texts.words(packet, has_arrived) else { continue };
        let lines = vec![
            LabelLine::new(description, Typeface::Bold, ""),
            LabelLine::new(effect, Typeface::Small, "sec"),
        ];
        let words = LabelText::new(lines).beside(packet.from.0).without_overlap();
        // Close to the disc, or beyond what is drawn around it.
        let (at, radius) = packet.from;
        let positions = [around(at, radius, center), around(at, radius + 14.0, center)].concat();
        let label = layout
            .place(&words, &positions)
            .or_else(|| layout.place(&words.shorter()?, &positions));
        captions.extend(label.map(|label| PacketCaption { key, label, has_arrived }));
    }
    captions
}
