//! Encodes rasterised frames as a GIF, for places that do not accept SVG, such as Medium, slides and chats.
//!
//! The palette holds the picture's few colours and their blends with the background. All frames share it, so nothing
//! flickers. Pixels that equal the previous frame's are transparent, which compresses to almost nothing.

use super::SIZE;
use gif::{DisposalMethod, Encoder, Frame, Repeat};
use std::collections::BTreeMap;

type Rgb = [u8; 3];

/// The transparent palette index, which lets the previous frame show through.
const TRANSPARENT: u8 = 255;
const IN_MEMORY: &str = "a frame has the picture's size, and memory takes any bytes";

/// A GIF that is being written. It loops forever.
pub struct Gif {
    encoder: Encoder<Vec<u8>>,
    palette: Vec<Rgb>,
    nearest: BTreeMap<Rgb, u8>,
    previous_frame: Vec<u8>,
}

impl Gif {
    /// Builds the palette from the colours in the CSS `rules`. The first colour is the background.
    pub(super) fn new(rules: &str) -> Gif {
        let palette = palette(rules);
        let mut table = palette.concat();
        table.resize(256 * 3, 0);
        let mut encoder = Encoder::new(Vec::new(), SIZE.0, SIZE.1, &table).expect(IN_MEMORY);
        encoder.set_repeat(Repeat::Infinite).expect(IN_MEMORY);
        Gif { encoder, palette, nearest: BTreeMap::new(), previous_frame: Vec::new() }
    }

    /// Appends an RGBA frame of [`SIZE`] that is shown for `duration_ms`.
    pub fn add(&mut self, rgba: Vec<u8>, duration_ms: u64) {
        let before = std::mem::take(&mut self.previous_frame);
        let mut old_pixels = before.as_chunks::<4>().0.iter();
        let index_of = |pixel: &[u8; 4]| {
            if old_pixels.next() == Some(pixel) {
                TRANSPARENT
            } else {
                self.palette_index([pixel[0], pixel[1], pixel[2]])
            }
        };
        let indices: Vec<u8> = rgba.as_chunks().0.iter().map(index_of).collect();
        let mut frame = Frame::from_indexed_pixels(SIZE.0, SIZE.1, indices, Some(TRANSPARENT));
        (frame.delay, frame.dispose) = ((duration_ms / 10) as u16, DisposalMethod::Keep);
        self.encoder.write_frame(&frame).expect(IN_MEMORY);
        self.previous_frame = rgba;
    }

    /// Returns the bytes of the GIF file.
    pub fn finish(self) -> Vec<u8> {
        self.encoder.into_inner().expect(IN_MEMORY)
    }

    fn palette_index(&mut self, colour: Rgb) -> u8 {
        let distance = |entry_colour: &Rgb| {
            (0..3).map(|c| u32::from(entry_colour[c].abs_diff(colour[c])).pow(2)).sum::<u32>()
        };
        let nearest = || {
            self.palette
                .iter()
                .zip(0..TRANSPARENT)
                .min_by_key(|(entry_colour, _)| distance(entry_colour))
        };
        *self.nearest.entry(colour).or_insert_with(|| nearest().map_or(0, |(_, index)| index))
    }
}

fn palette(rules: &str) -> Vec<Rgb> {
    let mut colours: Vec<Rgb> = Vec::new();
    for hex in rules.split('#').filter_map(|rest| u32::from_str_radix(rest.get(..6)?, 16).ok()) {
        let [_, colour @ ..] = hex.to_be_bytes();
        if !colours.contains(&colour) {
            colours.push(colour);
        }
    }
    let background = colours.first().copied().unwrap_or_default();
    let steps = usize::from(TRANSPARENT) / colours.len().max(1);
    let blend = |colour: Rgb, step: usize| {
        [0, 1, 2].map(|c| {
            ((usize::from(colour[c]) * step + usize::from(background[c]) * (steps - step)) / steps)
                as u8
        })
    };
    colours.iter().flat_map(|colour| (1..=steps).map(|step| blend(*colour, step))).collect()
}
