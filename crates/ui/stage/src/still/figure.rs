//! Writes the still of a figure: one SVG with a wide and a narrow drawing, of which the shape of its box chooses one.

use super::animation::Frame;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::view::animation::Still;
use slotlab_ui_protocol::view::figure::STILL_SIZES;

/// By how many pixels a box may be wider than the narrow drawing, widest first.
const EXTRA_WIDTHS: [f64; 5] = [120.0, 80.0, 50.0, 26.0, 4.0];

pub(super) fn draw(frames: &[Frame], still: &Still, lang: Lang, rules: &str) -> String {
    let [(width, height), narrow] = STILL_SIZES;
    let markup = |index: usize| {
        let mut out = String::new();
        frames.get(index).iter().flat_map(|it| &it.items).for_each(|it| it.write(&mut out));
        out
    };
    // The narrow drawing extends into the room that a higher box leaves above and below. An SVG is scaled by its
    // width, so the drawing is reduced step by step to keep its height in a wider box.
    let step = |extra: &f64| {
        let (box_width, scale) = (narrow.0 + extra, width / (narrow.0 + extra));
        let (left, top) = ((width - narrow.0 * scale) / 2.0, (height - narrow.1 * scale) / 2.0);
        format!(
            "@media (max-aspect-ratio:{box_width}/{}){{#wide{{opacity:0}}\
             #narrow{{opacity:1;transform:translate({left:.1}px,{top:.1}px) scale({scale:.3})}}}}",
            narrow.1
        )
    };
    let steps: String = EXTRA_WIDTHS.iter().map(step).collect();
    let description = html_escape::encode_text_minimal(&still.description);
    // Unlike `display`, opacity does not disable the patterns that both drawings define.
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\" lang=\"{}\">\n\
         <desc>{description}</desc>\n\
         <style>\n{rules}#narrow{{opacity:0}}{steps}\n</style>\n\
         <rect class=\"paper\" x=\"-2000\" y=\"-2000\" width=\"5000\" height=\"5000\"/>\n\
         <g id=\"wide\">{}</g>\n\
         <g id=\"narrow\">{}</g>\n</svg>\n",
        lang.tag(),
        markup(0),
        markup(1),
    )
}
