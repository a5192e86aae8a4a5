//! Encodes a sketch of the ring in a few hundred characters. It is passed in the frame's URL, so that an article shows
//! the author's cluster before the program has loaded; `www/poster.js` draws it.
//!
//! Shapes are separated by `_` and their fields by `,`. An arc has classes, width and path; a node has classes, radius,
//! position and name.

use slotlab_ui_protocol::view::ring::ArcService;
use slotlab_ui_protocol::view::stage::Stage;

/// The maximum number of shapes. More would make the URL too long.
const MAX_SHAPES: usize = 40;

/// The sketch of a stage; empty if it has too many shapes.
pub(crate) fn of(stage: &Stage) -> String {
    let arcs = stage.arcs.iter().map(|arc| {
        let class = match arc.service {
            ArcService::Served | ArcService::Delayed | ArcService::Refused => "arc",
            ArcService::Silent => "arc down",
            ArcService::Unowned => "band",
        };
        format!("{class} {},{:.0},{}", arc.hue, stage.ring.band_width, arc.path)
    });
    let nodes = stage.discs.iter().map(|disc| {
        let name = disc.typeface.map(|_| disc.name.replace(['_', ','], " ")).unwrap_or_default();
        format!("{},{:.0},{:.0} {:.0},{name}", disc.class, disc.radius, disc.at.x, disc.at.y)
    });
    let shapes: Vec<String> = arcs.chain(nodes).collect();
    if shapes.len() <= MAX_SHAPES { shapes.join("_") } else { String::new() }
}
