//! Writes the still of a figure: one SVG with a wide and a narrow drawing, of which the shape of its box chooses one.

use super::animation::Frame;
use slotlab_protocol::i18n::Lang;
use slotlab_protocol::internal::figure::{STILL_SIZES, Still};

pub(super) fn draw(frames: &[Frame], still: &Still, lang: Lang, rules: &str) -> String {
    let [(width, height), narrow] = STILL_SIZES;
    let markup = |index: usize| {
        let mut out = String::new();
        frames.get(index).iter().flat_map(|it| &it.items).for_each(|it| it.write(&mut out));
        out
    };
    // The narrow drawing fills the width, and extends into the room that a higher box leaves above and below.
    let scale = width / narrow.0;
    let top = (height - narrow.1 * scale) / 2.0;
    let description = still.description.replace('&', "&amp;").replace('<', "&lt;");
    // Unlike `display`, opacity does not disable the patterns that both drawings define.
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\" lang=\"{}\">\n\
         <desc>{description}</desc>\n\
         <style>\n{rules}#narrow{{opacity:0}}@media (max-aspect-ratio:{}/{}){{#narrow{{opacity:1}}#wide{{opacity:0}}}}\n</style>\n\
         <rect class=\"paper\" x=\"-2000\" y=\"-2000\" width=\"5000\" height=\"5000\"/>\n\
         <g id=\"wide\">{}</g>\n\
         <g id=\"narrow\" transform=\"translate(0 {top:.1}) scale({scale:.3})\">{}</g>\n</svg>\n",
        lang.tag(),
        narrow.0,
        narrow.1,
        markup(0),
        markup(1),
    )
}
