//! Turns captured frames of a run into a standalone picture: a static or animated SVG, or a GIF.
//!
//! The page's own components render each frame, in a browser or without one ([`print()`]).
//! Rasterising the SVG is left to the browser or the command line.

mod animation;
mod gif;
mod markup;
mod sheet;
#[cfg(feature = "still")]
mod with_keys;

pub use self::gif::Gif;

use crate::shared::Shared;
use crate::stage::StageView;
use animation::{Frame, animate};
use markup::{MarkupNode, read};
use slotlab_protocol::i18n::Lang;
use slotlab_protocol::internal::data::DataView;
use slotlab_protocol::page::Theme;
use slotlab_protocol::view::packets::Packets;
use slotlab_protocol::view::reel::{PictureFrame, PictureFrames, STAGE};
use slotlab_protocol::view::stage::Stage;
use slotlab_ui_kit::internal::ContextParts;
use std::collections::BTreeSet;
use yew::prelude::*;

/// The picture's width and height in pixels: the stage plus the caption below it.
pub const SIZE: (u16, u16) = (STAGE.0 as u16, STAGE.1 as u16 + 112);

/// The file format of an exported picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum PictureFormat {
    /// A vector image, static or animated.
    #[default]
    Svg,
    /// A static bitmap at twice the width and height.
    Png,
    /// An animated bitmap.
    Gif,
}

/// The rendered frames of a picture, from which an SVG or a GIF is written.
#[derive(Debug)]
pub struct RenderedFrames {
    frames: Vec<Frame>,
    theme: Theme,
}

/// Renders the captured frames without a browser.
#[cfg(feature = "still")]
pub fn print(reel: &PictureFrames) -> RenderedFrames {
    internal::print(reel, &[])
}

/// Not part of the public API.
#[cfg(feature = "still")]
#[doc(hidden)]
pub mod internal {
    pub use super::with_keys::*;
}

#[derive(Properties, PartialEq)]
pub(crate) struct ShotProps {
    stage: Shared<Stage>,
    packets: Shared<Packets>,
    data: Shared<DataView>,
    lang: Lang,
}

#[component]
pub(crate) fn ShotView(ShotProps { stage, packets, data, lang }: &ShotProps) -> Html {
    let mut context = ContextParts::default();
    context.data = data.clone();
    html! {
        <ContextProvider<ContextParts> {context}>
            <StageView {stage} {packets} acts=0 lang={*lang} on_msg={Callback::noop()} />
        </ContextProvider<ContextParts>>
    }
}

pub(crate) fn props(
    reel: &PictureFrames,
    shot: &PictureFrame,
    data: Option<&DataView>,
) -> ShotProps {
    ShotProps {
        stage: Shared::new(shot.stage.clone()),
        packets: Shared::new(shot.packets.clone()),
        data: Shared::new(data.cloned().unwrap_or_default()),
        lang: reel.look.lang,
    }
}

impl RenderedFrames {
    pub(crate) fn new(theme: Theme) -> RenderedFrames {
        RenderedFrames { frames: Vec::new(), theme }
    }

    /// Appends a frame, given the markup of its stage. A frame equal to the previous one only extends its duration.
    pub(crate) fn add(&mut self, shot: &PictureFrame, html: &str) {
        // A browser writes `&nbsp;`, which SVG does not define.
        let stage = read(&html.replace("&nbsp;", "\u{a0}")).into_iter().next();
        let Some(MarkupNode::Element { inside, .. }) = stage else { return };
        let items = inside
            .into_iter()
            .flat_map(MarkupNode::flatten_groups)
            .chain(read(&caption_markup(shot)))
            .collect();
        match self.frames.last_mut().filter(|last| last.items == items) {
            Some(last) => last.duration_ms += shot.lasts,
            None => self.frames.push(Frame { items, duration_ms: shot.lasts }),
        }
    }

    /// All frames as one SVG, which is animated if there are several.
    pub fn svg(&self) -> String {
        self.draw(&self.frames)
    }

    /// Each frame as its own SVG, with its duration in milliseconds.
    pub fn stills(&self) -> impl ExactSizeIterator<Item = (String, u64)> {
        self.frames.chunks(1).map(|one| (self.draw(one), one[0].duration_ms))
    }

    /// An empty GIF whose palette has the colours of these frames.
    pub fn gif(&self) -> Gif {
        Gif::new(&self.rules(&self.frames))
    }

    fn rules(&self, frames: &[Frame]) -> String {
        let mut classes = BTreeSet::new();
        let all = frames.iter().flat_map(|frame| &frame.items);
        all.for_each(|item| item.each_class(&mut |class| _ = classes.insert(class)));
        sheet::rules(&classes, self.theme)
    }

    fn draw(&self, frames: &[Frame]) -> String {
        let ((drawn, times), rules, (width, height)) = (animate(frames), self.rules(frames), SIZE);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\">\n\
             <style>\n{rules}.ghost,.trail{{opacity:.4;animation:none}}\n{times}</style>\n\
             <rect class=\"paper\" width=\"100%\" height=\"100%\"/>{drawn}\n</svg>\n"
        )
    }
}

/// The markup of the caption below the stage: the title and up to three lines of text.
fn caption_markup(PictureFrame { title, says, .. }: &PictureFrame) -> String {
    let mut out = line(title, STAGE.1 + 28.0, "t16 b");
    for (nth, says) in wrap_text(says).iter().take(3).enumerate() {
        out += &line(says, STAGE.1 + 52.0 + 20.0 * nth as f64, "t13 sec");
    }
    out
}

fn line(text: &str, y: f64, class: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    format!("<text class=\"{class}\" x=\"24\" y=\"{y}\">{text}</text>")
}

/// Wraps text at spaces. A Korean character counts as two columns.
fn wrap_text(text: &str) -> Vec<String> {
    /// The number of narrow characters that fit in a line of 13-pixel text.
    const MAX_COLUMNS: usize = 98;
    let wide = |text: &str| text.chars().map(|c| if c < '\u{1100}' { 1 } else { 2 }).sum::<usize>();
    let mut lines = vec![String::new()];
    for word in text.split(' ') {
        let last = lines.last_mut().expect("there is one from the beginning");
        if MAX_COLUMNS < wide(last) + 1 + wide(word) {
            lines.push(word.to_owned());
        } else {
            *last += if last.is_empty() { "" } else { " " };
            *last += word;
        }
    }
    lines
}

#[doc(hidden)]
pub use self::RenderedFrames as Print;
