//! `slotlab picture`: renders a recorded run as SVG, PNG or GIF.

use crate::record::read_text;
use rayon::prelude::*;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{FontdbResolver, Options, Resolvers, Tree, fontdb};
use slotlab_engine::timeline::link::URL_PREFIX;
use slotlab_ui_protocol::view::animation::PictureOptions;
use slotlab_ui_stage::still::{self, PictureFormat, SIZE};
use std::io::{IsTerminal, Write, stdout};
use std::path::Path;

/// How many frames are rasterised side by side. Each takes 1.3 MB.
const FRAMES_PER_BATCH: usize = 32;

/// Writes the picture of a link or a file to the standard output.
pub(crate) fn write(
    path: &Path,
    options: PictureOptions,
    format: PictureFormat,
) -> Result<(), String> {
    if format != PictureFormat::Svg && stdout().is_terminal() {
        return Err("this picture is binary: redirect it to a file with > NAME".into());
    }
    let text = match path.to_str().filter(|text| text.contains(URL_PREFIX)) {
        Some(link) => link.to_owned(),
        None => read_text(path).map_err(|error| format!("{}: {error}", path.display()))?,
    };
    let frames = slotlab_app::view::animation::of_recording(&text, options)?;
    let rendered = still::render_frames(&frames);
    let bytes = match format {
        PictureFormat::Svg => rendered.svg().into_bytes(),
        PictureFormat::Png => {
            rasterize(&rendered.svg(), 2, &fonts()?)?.encode_png().map_err(|why| why.to_string())?
        }
        PictureFormat::Gif => {
            let (mut gif, fonts) = (rendered.gif(), fonts()?);
            let stills: Vec<(String, u64)> = rendered.stills().collect();
            for batch in stills.chunks(FRAMES_PER_BATCH) {
                let frames: Vec<_> =
                    batch.par_iter().map(|(svg, _)| rasterize(svg, 1, &fonts)).collect();
                for (pixels, (_, duration)) in frames.into_iter().zip(batch) {
                    gif.add(pixels?.take(), *duration);
                }
            }
            gif.finish()
        }
    };
    stdout().write_all(&bytes).map_err(|why| format!("the picture was not written: {why}"))
}

/// Loads this machine's fonts. If the picture's own fonts are missing, any other is used, so that text is never
/// silently left out.
fn fonts() -> Result<FontdbResolver, String> {
    let mut fonts = fontdb::Database::new();
    fonts.load_system_fonts();
    let names = fonts.faces().filter_map(|face| Some(face.families.first()?.0.clone()));
    let fallback = names.min_by_key(|name| (!name.contains("Sans"), name.len()));
    // The serif family is the fallback when all others are missing.
    fonts.set_serif_family(fallback.ok_or("this machine has no font: install one, or use SVG")?);
    Ok(FontdbResolver::new(|| fonts))
}

/// Rasterizes an SVG at `scale` times its size.
fn rasterize(svg: &str, scale: u16, font: &FontdbResolver) -> Result<Pixmap, String> {
    let resolvers = Resolvers { font, ..Resolvers::default() };
    let tree =
        Tree::from_str(svg, &Options::default(), &resolvers).map_err(|error| error.to_string())?;
    let pixels = Pixmap::new((SIZE.0 * scale).into(), (SIZE.1 * scale).into());
    let mut pixels = pixels.expect("a picture has a size");
    resvg::render(&tree, Transform::from_scale(scale.into(), scale.into()), &mut pixels.as_mut());
    Ok(pixels)
}
