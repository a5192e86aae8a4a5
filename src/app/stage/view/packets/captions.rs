//! What packets say, written beside whoever says it.
//!
//! A message has its words once, however many get it, and they stand still while it flies. Invariant: they
//! cover nothing at all; where there is no such place they are left out, for a packet's tip has them, too.

pub use slotlab_protocol::view::packets::Utterance;

use super::{PacketSight, way};
use crate::app::stage::view::label_layout::{LabelLine, LabelWords, around};
use crate::app::stage::view::packet_routes::Ground;
use crate::app::view::text_width::Typeface;

/// What a packet is called and what it says.
pub trait Speech {
    /// What it is, from whom and to whom.
    fn title(&self, sight: &PacketSight) -> String;
    /// What its kind means.
    fn means(&self, sight: &PacketSight) -> String;
    /// What it says and what becomes of that; None for the quiet ones.
    fn words(&self, sight: &PacketSight, arrived: bool) -> Option<[String; 2]>;
}

/// At most so many speak at a time.
const MAX: usize = 6;

/// The words of what flies and of what arrived, those that matter most first.
pub(super) fn said(
    (flying, arrived): (&[PacketSight], &[PacketSight]),
    ground: Ground<'_>,
    speech: &dyn Speech,
) -> Vec<Utterance> {
    let flying = flying.iter().map(|sight| (sight, false));
    let sights = flying.chain(arrived.iter().map(|sight| (sight, true)));
    let loud: Vec<(&PacketSight, bool)> = sights.filter(|(sight, _)| sight.glyph.loud()).collect();
    if loud.is_empty() {
        return Vec::new();
    }
    let (center, mut desk) = (ground.center, ground.desk.clone());
    for (sight, _) in &loud {
        let way = way(sight, ground);
        let at = |nth: u32| way.at(f64::from(nth) / 6.0);
        (0..6).for_each(|nth| desk.avoid(at(nth), at(nth + 1)));
    }
    let mut all: Vec<Utterance> = Vec::new();
    for (sight, past) in loud {
        let key = (sight.ends.0, sight.glyph);
        if all.len() == MAX || all.iter().any(|said| said.key == key) {
            continue;
        }
        let Some([says, more]) = speech.words(sight, past) else { continue };
        let lines = vec![
            LabelLine::new(says, Typeface::Bold, ""),
            LabelLine::new(more, Typeface::Small, "sec"),
        ];
        let words = LabelWords::new(lines).beside(sight.from.0).only_where_nothing_is();
        // Close to the disc, or beyond what is drawn around it.
        let (at, radius) = sight.from;
        let spots = [around(at, radius, center), around(at, radius + 14.0, center)].concat();
        let label = desk.place(&words, &spots).or_else(|| desk.place(&words.shorter()?, &spots));
        all.extend(label.map(|label| Utterance { key, label, past }));
    }
    all
}
