//! A run as a picture that needs nothing of the page: SVG that stands or moves, and GIF.
//!
//! The page's own components draw each shot of a reel, in a browser (`develop`) or without one ([`print()`]). Absent:
//! making pixels of a drawing, which a browser does, or the command line.

mod film;
mod gif;
mod markup;
mod sheet;

pub use self::gif::Gif;

use crate::shared::Shared;
use crate::stage::StageView;
use film::{Frame, cut};
use markup::{MarkupNode, read};
use slotlab_protocol::internal::data::DataView;
use slotlab_protocol::page::Theme;
use slotlab_protocol::say::Lang;
use slotlab_protocol::view::packets::Packets;
use slotlab_protocol::view::reel::{Reel, STAGE, Shot};
use slotlab_protocol::view::stage::Stage;
use slotlab_ui_kit::internal::ContextParts;
use std::collections::BTreeSet;
use yew::prelude::*;

/// A picture in pixels: the stage, and the words below it.
pub const SIZE: (u16, u16) = (STAGE.0 as u16, STAGE.1 as u16 + 112);

/// The kinds of file.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum PictureFormat {
    /// A drawing; it may move.
    #[default]
    Svg,
    /// Pixels that stand, twice as many each way.
    Png,
    /// Pixels that move.
    Gif,
}

/// Shots that are drawn.
#[derive(Debug)]
pub struct Print {
    frames: Vec<Frame>,
    theme: Theme,
}

/// Draws a reel without a browser.
#[cfg(feature = "still")]
pub fn print(reel: &Reel) -> Print {
    internal::print(reel, &[])
}

/// No part of the API.
#[cfg(feature = "still")]
#[doc(hidden)]
pub mod internal {
    use super::{DataView, Print, Reel, ShotView, props};

    /// Draws a reel with the keys of each shot.
    pub fn print(reel: &Reel, data: &[DataView]) -> Print {
        let mut print = Print::new(reel.look.theme);
        for (index, shot) in reel.shots.iter().enumerate() {
            let renderer = yew::LocalServerRenderer::<ShotView>::with_props(props(
                reel,
                shot,
                data.get(index),
            ));
            print.add(shot, &futures::executor::block_on(renderer.hydratable(false).render()));
        }
        print
    }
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

pub(crate) fn props(reel: &Reel, shot: &Shot, data: Option<&DataView>) -> ShotProps {
    ShotProps {
        stage: Shared::new(shot.stage.clone()),
        packets: Shared::new(shot.packets.clone()),
        data: Shared::new(data.cloned().unwrap_or_default()),
        lang: reel.look.lang,
    }
}

impl Print {
    pub(crate) fn new(theme: Theme) -> Print {
        Print { frames: Vec::new(), theme }
    }

    /// One more shot, with the markup of its stage.
    pub(crate) fn add(&mut self, shot: &Shot, html: &str) {
        // A browser writes one entity that SVG does not know.
        let stage = read(&html.replace("&nbsp;", "\u{a0}")).into_iter().next();
        let Some(MarkupNode::Element { inside, .. }) = stage else { return };
        let items =
            inside.into_iter().flat_map(MarkupNode::loose).chain(read(&words(shot))).collect();
        match self.frames.last_mut().filter(|last| last.items == items) {
            Some(last) => last.lasts += shot.lasts,
            None => self.frames.push(Frame { items, lasts: shot.lasts }),
        }
    }

    /// All of it as one drawing, which moves by itself if there are several shots.
    pub fn svg(&self) -> String {
        self.draw(&self.frames)
    }

    /// Each shot as a drawing, and how long it stands, in milliseconds.
    pub fn stills(&self) -> impl ExactSizeIterator<Item = (String, u64)> {
        self.frames.chunks(1).map(|one| (self.draw(one), one[0].lasts))
    }

    /// An empty GIF with the colours that these need.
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
        let ((drawn, times), rules, (width, height)) = (cut(frames), self.rules(frames), SIZE);
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\">\n\
             <style>\n{rules}.ghost,.trail{{opacity:.4;animation:none}}\n{times}</style>\n\
             <rect class=\"paper\" width=\"100%\" height=\"100%\"/>{drawn}\n</svg>\n"
        )
    }
}

/// What is told below the stage.
fn words(Shot { title, says, .. }: &Shot) -> String {
    let mut out = line(title, STAGE.1 + 28.0, "t16 b");
    for (nth, says) in lines(says).iter().take(3).enumerate() {
        out += &line(says, STAGE.1 + 52.0 + 20.0 * nth as f64, "t13 sec");
    }
    out
}

fn line(text: &str, y: f64, class: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    format!("<text class=\"{class}\" x=\"24\" y=\"{y}\">{text}</text>")
}

/// Broken where a line is full. Korean letters are twice as wide as others.
fn lines(text: &str) -> Vec<String> {
    /// Narrow letters of 13 pixels in a line.
    const ROOM: usize = 98;
    let wide = |text: &str| text.chars().map(|c| if c < '\u{1100}' { 1 } else { 2 }).sum::<usize>();
    let mut lines = vec![String::new()];
    for word in text.split(' ') {
        let last = lines.last_mut().expect("there is one from the beginning");
        if ROOM < wide(last) + 1 + wide(word) {
            lines.push(word.to_owned());
        } else {
            *last += if last.is_empty() { "" } else { " " };
            *last += word;
        }
    }
    lines
}
