//! The ring of a moment in a few hundred letters. It travels in a frame's address, so that an article shows the
//! author's cluster before any program has come; `www/poster.js` draws it.
//!
//! Things stand between `_`, their fields between `,`: an arc is its classes, width and path; a node is its classes,
//! radius, place and name.

use crate::protocol::view::ring::ArcService;
use crate::protocol::view::stage::Stage;

/// More things make an address too long.
const MAX: usize = 40;

/// The sketch of a stage; empty if it has too much on it.
pub(crate) fn of(stage: &Stage) -> String {
    let arcs = stage.arcs.iter().map(|arc| {
        let class = match arc.service {
            ArcService::Served | ArcService::Held | ArcService::Refused => "arc",
            ArcService::Silent => "arc down",
            ArcService::Unowned => "band",
        };
        format!("{class} {},{:.0},{}", arc.hue, stage.ring.band, arc.path)
    });
    let nodes = stage.discs.iter().map(|disc| {
        let name = disc.face.map(|_| disc.name.replace(['_', ','], " ")).unwrap_or_default();
        format!("{},{:.0},{:.0} {:.0},{name}", disc.class, disc.radius, disc.at.x, disc.at.y)
    });
    let all: Vec<String> = arcs.chain(nodes).collect();
    if all.len() <= MAX { all.join("_") } else { String::new() }
}
