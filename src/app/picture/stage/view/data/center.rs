//! The centre of the ring: the totals, or a button that adds the first keys.

use super::headline::missing_from_owner;
use super::source::Source;
use super::wording::counted;
use crate::app::Session;
use crate::app::controls::keys::{DEFAULT_PATTERN, actions};
use crate::app::lessons::view::first_steps;
use crate::app::picture::diagrams::view::canvas::rounded;
use crate::app::picture::stage::view::geometry::Point;
use crate::app::picture::stage::view::label_layout::{Area, LabelLayout};
use crate::app::text_width::{Typeface, width};
use crate::i18n::{Lang, word};
use crate::internal::key_census::KeyCounts;
use crate::internal::key_set::KeySet;
use crate::protocol::internal::bar::{ControlTab, Section};
use crate::protocol::internal::data::{AddButton, DataRing};
use crate::protocol::view::diagram::Shape;

/// The font sizes of the two lines, each of which has a class in the style sheet. Zero omits the line.
const SIZES: [(f64, f64); 5] =
    [(28.0, 16.0), (20.0, 13.0), (16.0, 12.0), (13.0, 12.0), (12.0, 0.0)];
const LINE_HEIGHT: f64 = 1.35;
const BUTTON_HEIGHT: f64 = 44.0;

pub(super) fn draw(
    session: &Session,
    source: &Source<'_>,
    ring: &mut DataRing,
    layout: &mut LabelLayout,
) {
    // The names of pinned keys use the centre instead.
    if !source.pins.is_empty() {
        return;
    }
    let (center, keys) = (ring.center, source.census.total());
    if keys.total() == 0 && offers_keys(session, source) {
        ring.add_button = add_button(source.lang, center, layout);
    }
    let [(title, title_tone), detail] = lines(source, keys);
    // Show the progress of adding keys here while a script waits for it, or when the Keys panel is hidden.
    let adding = actions::progress(source.run).filter(|it| {
        it.is_running() && (session.awaits_keys() || !session.shows_tab(ControlTab::Keys))
    });
    let (detail, detail_tone) =
        adding.map_or(detail, |it| (counted(source.lang, "add-keys-running", it.total), "sec"));
    let fitting = |&(large, small): &(f64, f64)| {
        // The estimate is for the widest font, and only the longest column reaches the inner radius.
        let wide = 0.9
            * (width(&title, Typeface::SmallBold) * large)
                .max(width(&detail, Typeface::Small) * small)
            / 12.0;
        let high = (large + small) * LINE_HEIGHT;
        let areas = [0.0, -high / 2.0 - 10.0, high / 2.0 + 18.0]
            .map(|shift| centered(center, shift, wide, high));
        let fits = |area: &Area| {
            layout.is_free(area)
                && (small == 0.0
                    || area.reach(center) < (ring.radii.0 + 6.0).min(ring.radii.1 * 0.82))
        };
        Some((areas.into_iter().find(fits)?, large, small))
    };
    let Some((area, large, small)) =
        SIZES[usize::from(source.is_small())..].iter().find_map(fitting)
    else {
        return;
    };
    layout.keep(area);
    if source.scene.cuts.line().is_some() {
        let corner = Point { x: area.x, y: area.y };
        ring.foreground.push(rounded("total-backdrop", corner, (area.width, area.height), 16.0));
    }
    let line = |top: f64, size: f64, class: String, text: String| {
        Shape::Text(
            format!("{class} t{size} mid halo"),
            Point { x: center.x, y: top + size * 1.05 },
            text,
        )
    };
    ring.foreground.push(line(area.y, large, format!("key-total b {title_tone}"), title));
    if 0.0 < small {
        ring.foreground.push(line(area.y + large * LINE_HEIGHT, small, detail_tone.into(), detail));
    }
}

fn centered(center: Point, shift: f64, width: f64, height: f64) -> Area {
    Area { x: center.x - width / 2.0, y: center.y + shift - height / 2.0, width, height }
}

fn add_button(lang: Lang, center: Point, layout: &mut LabelLayout) -> Option<AddButton> {
    let label = counted(lang, "data-add", KeySet::parse(DEFAULT_PATTERN).ok()?.count());
    let area =
        centered(center, BUTTON_HEIGHT / 2.0, width(&label, Typeface::Title) + 24.0, BUTTON_HEIGHT);
    layout.is_free(&area).then(|| {
        layout.keep(area);
        AddButton { label, pattern: DEFAULT_PATTERN.into(), area }
    })
}

/// The tour has its own button, and a lesson decides what the reader may do.
fn offers_keys(session: &Session, source: &Source<'_>) -> bool {
    let screen = session.screen();
    screen.follows_run
        && screen.offers(ControlTab::Keys, Section::AddKeys)
        && session.drawing.is_none()
        && source.runs.iter().all(|run| run.answer.is_up())
        && first_steps::draw(session, source.scene.members).is_none()
}

/// The two lines of text, each with its CSS tone class.
fn lines(source: &Source<'_>, keys: KeyCounts) -> [(String, &'static str); 2] {
    let lang = source.lang;
    let lost =
        || (counted(lang, "data-lost", keys.lost), if keys.lost == 0 { "sec" } else { "bad" });
    match (keys.served, keys.unavailable, keys.lost) {
        (0, 0, 0) => [(word(lang, "ring-title"), ""), (word(lang, "ring-says"), "sec")],
        (served, 0, 0) => {
            [(counted(lang, "data-keys", served), ""), (word(lang, "data-in-slots"), "sec")]
        }
        (served, 0, count) if count < served => [(counted(lang, "data-keys", served), ""), lost()],
        (_, count, 0) if count == missing_from_owner(source) => {
            [(counted(lang, "data-unavailable", count), ""), (word(lang, "data-missing"), "bad")]
        }
        (served, 0, _) => [lost(), (counted(lang, "data-served", served), "sec")],
        (_, unavailable, _) => [(counted(lang, "data-unavailable", unavailable), ""), lost()],
    }
}
