//! Turns captured frames of a run into a standalone picture: a static or animated SVG, or a GIF.
//!
//! The page's own components render each frame, in a browser or without one (`render_frames`, feature `still`).
//! Rasterising the SVG is left to the browser or the command line.

mod animation;
mod figure;
mod gif;
mod markup;
mod sheet;

pub use self::gif::Gif;

use crate::stage::StageView;
use animation::{Frame, animate};
use markup::{MarkupNode, read};
use slotlab_common::i18n::Lang;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::page::Theme;
use slotlab_ui_protocol::view::animation::{PictureFrame, PictureFrames, STAGE_SIZE, Still};
use slotlab_ui_protocol::view::data::DataView;
use slotlab_ui_protocol::view::diagram::Diagram;
use slotlab_ui_protocol::view::packets::Packets;
use slotlab_ui_protocol::view::stage::Stage;
use std::collections::BTreeSet;
use yew::prelude::*;

/// The picture's width and height in pixels: the stage plus the caption below it.
pub const SIZE: (u16, u16) = (STAGE_SIZE.0 as u16, STAGE_SIZE.1 as u16 + 112);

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
    /// Whether a frame shows another view than the ring.
    has_diagram: bool,
    /// Set if the frames are the drawings of a figure's still.
    still: Option<(Still, Lang)>,
}

/// Renders the captured frames.
#[cfg(feature = "still")]
pub fn render_frames(captured: &PictureFrames) -> RenderedFrames {
    let mut rendered = RenderedFrames::new(captured);
    for frame in &captured.frames {
        let renderer = yew::LocalServerRenderer::<FrameView>::with_props(props(captured, frame));
        rendered.add(frame, &futures::executor::block_on(renderer.hydratable(false).render()));
    }
    rendered
}

#[derive(Properties, PartialEq)]
pub(crate) struct FrameProps {
    stage: Shared<Stage>,
    packets: Shared<Packets>,
    data: Shared<DataView>,
    diagram: Option<Diagram>,
    lang: Lang,
}

#[component]
pub(crate) fn FrameView(FrameProps { stage, packets, data, diagram, lang }: &FrameProps) -> Html {
    if let Some(diagram) = diagram {
        return crate::diagram::exported(diagram, (stage.width, stage.height));
    }
    html! {
        <StageView {stage} {packets} {data} node_drag={Shared::default()} can_find_key=false action_count=0 lang={*lang} />
    }
}

pub(crate) fn props(captured: &PictureFrames, frame: &PictureFrame) -> FrameProps {
    FrameProps {
        stage: Shared::new(frame.stage.clone()),
        packets: Shared::new(frame.packets.clone()),
        data: Shared::new(frame.data.clone()),
        diagram: frame.diagram.clone(),
        lang: captured.options.lang,
    }
}

impl RenderedFrames {
    pub(crate) fn new(captured: &PictureFrames) -> RenderedFrames {
        RenderedFrames {
            frames: Vec::new(),
            theme: captured.options.theme,
            has_diagram: captured.frames.iter().any(|it| it.diagram.is_some()),
            still: captured.still.clone().map(|it| (it, captured.options.lang)),
        }
    }

    /// Appends a frame, given the markup of its stage. A frame equal to the previous one only extends its duration.
    pub(crate) fn add(&mut self, frame: &PictureFrame, html: &str) {
        // A browser writes `&nbsp;`, which SVG does not define.
        let stage = read(&html.replace("&nbsp;", "\u{a0}")).into_iter().next();
        let Some(MarkupNode::Element { children, .. }) = stage else { return };
        let caption = if self.still.is_some() { String::new() } else { caption_markup(frame) };
        let items = children
            .into_iter()
            .flat_map(MarkupNode::flatten_groups)
            .chain(read(&caption))
            .collect();
        match self.frames.last_mut().filter(|last| last.items == items && self.still.is_none()) {
            Some(last) => last.duration_ms += frame.duration_ms,
            None => self.frames.push(Frame { items, duration_ms: frame.duration_ms }),
        }
    }

    /// All frames as one SVG, which is animated if there are several.
    pub fn svg(&self) -> String {
        match &self.still {
            Some((still, lang)) => {
                figure::draw(&self.frames, still, *lang, &self.rules(&self.frames))
            }
            None => self.draw(&self.frames),
        }
    }

    /// Each frame as its own SVG, with its duration in milliseconds.
    pub fn stills(&self) -> impl ExactSizeIterator<Item = (String, u64)> {
        self.frames.chunks(1).map(|one| (self.draw(one), one[0].duration_ms))
    }

    /// An empty GIF whose palette has the colours of these frames.
    pub fn gif(&self) -> Gif {
        Gif::new(&self.rules(&self.frames))
    }

    /// The CSS rules for the classes that these frames use.
    fn rules(&self, frames: &[Frame]) -> String {
        let mut classes = BTreeSet::new();
        let nodes = frames.iter().flat_map(|frame| &frame.items);
        nodes.for_each(|item| item.each_class(&mut |class| _ = classes.insert(class)));
        match &self.still {
            None if !self.has_diagram => sheet::rules(&classes, self.theme),
            Some((still, _)) if still.has_both_themes => sheet::browser_rules(&classes, None),
            _ => sheet::browser_rules(&classes, Some(self.theme)),
        }
    }

    fn draw(&self, frames: &[Frame]) -> String {
        let ((markup, keyframes), rules, (width, height)) =
            (animate(frames), self.rules(frames), SIZE);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\">\n\
             <style>\n{rules}.ghost,.trail{{opacity:.4;animation:none}}\n{keyframes}</style>\n\
             <rect class=\"paper\" width=\"100%\" height=\"100%\"/>{markup}\n</svg>\n"
        )
    }
}

/// The markup of the caption below the stage: the title and up to three lines of text.
fn caption_markup(PictureFrame { title, description, .. }: &PictureFrame) -> String {
    let mut out = line(title, STAGE_SIZE.1 + 28.0, "t16 b");
    for (nth, text) in wrap_text(description).iter().take(3).enumerate() {
        out += &line(text, STAGE_SIZE.1 + 52.0 + 20.0 * nth as f64, "t13 sec");
    }
    out
}

fn line(text: &str, y: f64, class: &str) -> String {
    let text = html_escape::encode_text_minimal(text);
    format!("<text class=\"{class}\" x=\"24\" y=\"{y}\">{text}</text>")
}

/// Wraps text at spaces. A Korean character counts as two columns.
fn wrap_text(text: &str) -> Vec<String> {
    /// The number of narrow characters that fit in a line of 13-pixel text.
    const MAX_COLUMNS: usize = 98;
    let columns =
        |text: &str| text.chars().map(|c| if c < '\u{1100}' { 1 } else { 2 }).sum::<usize>();
    let mut lines = vec![String::new()];
    for word in text.split(' ') {
        let last = lines.last_mut().expect("there is one from the beginning");
        if MAX_COLUMNS < columns(last) + 1 + columns(word) {
            lines.push(word.to_owned());
        } else {
            *last += if last.is_empty() { "" } else { " " };
            *last += word;
        }
    }
    lines
}
