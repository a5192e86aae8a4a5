//! The legend of the key marks, in a free corner of the stage.

use super::marks;
use super::source::Source;
use crate::numbers::with_separators;
use crate::picture::diagrams::view::canvas::{at, label};
use crate::picture::stage::view::label_layout::LabelLayout;
use crate::simulation::requests::index::is_typed;
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::view::data::{DataRing, KeyMark, KeyScale};
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::labels::Area;
use slotlab_ui_protocol::view::width::{Typeface, width};

/// The width of a mark and the space after it, in pixels.
const INDENT: f64 = 16.0;

/// The number of operations among which a lost write may still be drawn.
const RECENT_OPERATIONS: usize = 16;

/// The menu of views lies over the upper right corner of a large stage.
const MENU_HEIGHT: f64 = 40.0;

pub(super) fn draw(source: &Source<'_>, ring: &DataRing, layout: &mut LabelLayout) -> Vec<Shape> {
    let (entries, keys) = (entries(source, ring), source.census.total());
    // During a failure the legend counts the keys, because an embed or a lesson may have no header.
    let count = |mark| match mark {
        _ if keys.served == keys.total() => None,
        KeyMark::Served => Some(keys.served),
        KeyMark::Unavailable => Some(keys.unavailable),
        KeyMark::Lost => Some(keys.lost),
        KeyMark::Moved | KeyMark::Preview => None,
    };
    let ((stage_width, stage_height), is_small) = (source.scene.size, source.is_small());
    let (margin, row, size) = if is_small { (6.0, 15.0, 12.0) } else { (16.0, 20.0, 13.0) };
    let try_suffix = |suffix: &str| {
        let texts: Vec<String> = entries
            .iter()
            .map(|(mark, id)| {
                let state = word(source.lang, &format!("{id}{suffix}"));
                let Some(count) = count(*mark) else { return state };
                let args =
                    [("number", with_separators(count as usize).into()), ("state", state.into())];
                text(source.lang, "data-legend-counted", &args)
            })
            .collect();
        let width = INDENT
            + texts.iter().map(|it| width(it, Typeface::Small)).reduce(f64::max)? * size / 12.0;
        let height = row * texts.len() as f64;
        let (right, bottom) = (stage_width - margin - width, stage_height - margin - height);
        let corners = [
            (right, bottom),
            (margin, bottom),
            (margin, bottom - 28.0),
            (right, bottom - 56.0),
            (margin, margin),
            (right, margin + if is_small { 0.0 } else { MENU_HEIGHT }),
        ];
        let area = corners
            .into_iter()
            .map(|(x, y)| Area { x, y, width, height })
            .find(|it| layout.is_clear(it))?;
        Some((area, texts))
    };
    let Some((area, texts)) = ["", ".short"].into_iter().skip(is_small.into()).find_map(try_suffix)
    else {
        return Vec::new();
    };
    layout.reserve(area);
    let entry = |(index, (&(mark, _), text)): (usize, (&(KeyMark, &str), String))| {
        let (x, y) = (area.x, area.y + row * (index as f64 + 0.5));
        let path = match ring.scale {
            KeyScale::Bars(_) => marks::bar(mark, at(x, y), at(x + 11.0, y), 6.0),
            KeyScale::Named | KeyScale::Stacks => marks::dot(mark, at(x + 5.0, y), 3.5),
        };
        [
            Shape::Path(format!("key-mark sh-none {}", mark.class()), path),
            label(&format!("key-legend t{size} sec"), at(x + INDENT, y + 4.5), text),
        ]
    };
    entries.iter().zip(texts).enumerate().flat_map(entry).collect()
}

/// The marks to explain, with their message ids. During a failure these are all three states.
fn entries(source: &Source<'_>, ring: &DataRing) -> Vec<(KeyMark, &'static str)> {
    let has = |mark| ring.paths.iter().any(|it| it.mark == mark);
    let has_failure = has(KeyMark::Unavailable) || has(KeyMark::Lost);
    let has_lost_write = || {
        let latest = source.run.world().history().operations().rev().take(RECENT_OPERATIONS);
        latest.filter(|it| is_typed(it)).any(|it| it.lost_at().is_some())
    };
    let id = |mark| match mark {
        KeyMark::Served if has_failure => Some("data-legend-served"),
        KeyMark::Unavailable if source.client.own_view.is_some() => {
            has_failure.then_some("data-legend-out-of-reach")
        }
        KeyMark::Unavailable => has_failure.then_some("data-legend-unavailable"),
        // Beside a lost write, "0 lost" would read as its denial, although it counts keys.
        KeyMark::Lost if !has(KeyMark::Lost) && has_lost_write() => None,
        KeyMark::Lost => has_failure.then_some("data-legend-lost"),
        _ if !has(mark) => None,
        KeyMark::Served if has(KeyMark::Moved) => Some("data-legend-stayed"),
        KeyMark::Served if ring.dots.is_empty() => Some("data-legend-served"),
        KeyMark::Served => Some("data-legend-key"),
        KeyMark::Moved => Some("data-legend-moved"),
        KeyMark::Preview => Some("data-legend-preview"),
    };
    KeyMark::ALL.into_iter().filter_map(|mark| Some((mark, id(mark)?))).collect()
}
