//! What the ring says before it has keys: that every key hashes to one of its slots. A button adds the first keys.

use super::source::Source;
use super::wording::text_with_count;
use crate::Session;
use crate::controls::keys::{DEFAULT_PATTERN, actions};
use crate::lessons::view::first_steps;
use crate::picture::diagrams::view::canvas::{at, label};
use crate::picture::stage::view::client_sign;
use crate::picture::stage::view::label_layout::LabelLayout;
use slotlab_client_tools::key_set::KeySet;
use slotlab_common::i18n::word;
use slotlab_ui_protocol::view::bar::{ControlTab, Section};
use slotlab_ui_protocol::view::data::{AddButton, DataRing};
use slotlab_ui_protocol::view::labels::Area;
use slotlab_ui_protocol::view::width::{Typeface, width};

/// The font sizes of the two lines, each of which has a class in the style sheet. Zero omits the line.
const SIZES: [(f64, f64); 5] =
    [(28.0, 16.0), (20.0, 13.0), (16.0, 12.0), (13.0, 12.0), (12.0, 0.0)];
const LINE_HEIGHT: f64 = 1.35;
const BUTTON_HEIGHT: f64 = 44.0;
/// The distance from the client's disc, in pixels.
const GAP: f64 = 7.0;

pub(super) fn draw(
    session: &Session,
    source: &Source<'_>,
    ring: &mut DataRing,
    layout: &mut LabelLayout,
) {
    let (lang, is_empty) = (source.lang, source.census.total().total() == 0);
    // Show the progress of adding keys here while a script waits for it, or when the Keys panel is hidden.
    let adding = actions::progress(source.run).filter(|it| {
        it.is_running() && (session.awaits_keys() || !session.shows_tab(ControlTab::Keys))
    });
    // Once something has happened, a figure is about that.
    let has_subject = session
        .embed
        .figure
        .iter()
        .any(|it| it.is_replay || !source.run.narration_steps().is_empty());
    if !is_empty && adding.is_none() || !ring.client.hops.is_empty() || has_subject {
        return;
    }
    let (center, clearance) = (ring.center, client_sign::radius(source.scene.client) + GAP);
    if is_empty && source.pins.is_empty() && offers_keys(session, source) {
        ring.add_button = add_button(source, center.y + clearance, layout);
    }
    let title = word(lang, "ring-title");
    let detail = adding.map_or_else(
        || word(lang, "ring-says"),
        |it| text_with_count(lang, "add-keys-running", it.total),
    );
    let try_size = |&(large, small): &(f64, f64)| {
        // The estimate is for the widest font.
        let width = 0.9
            * (width(&title, Typeface::SmallBold) * large)
                .max(width(&detail, Typeface::Small) * small)
            / 12.0;
        let height = (large + small) * LINE_HEIGHT;
        let areas = [center.y - clearance - height, center.y + clearance].map(|y| Area {
            x: center.x - width / 2.0,
            y,
            width,
            height,
        });
        let fits = |area: &Area| {
            layout.is_free(area)
                && (small == 0.0 || area.max_distance(center) < ring.radii.1 * 0.95)
        };
        Some((areas.into_iter().find(fits)?, large, small))
    };
    let Some((area, large, small)) =
        SIZES[usize::from(source.is_small())..].iter().find_map(try_size)
    else {
        return;
    };
    layout.reserve(area);
    let line = |top: f64, size: f64, class: &str, text: String| {
        label(&format!("{class} t{size} mid halo"), at(center.x, top + size * 1.05), text)
    };
    ring.foreground.push(line(area.y, large, "ring-title b", title));
    if 0.0 < small {
        ring.foreground.push(line(area.y + large * LINE_HEIGHT, small, "sec", detail));
    }
}

fn add_button(source: &Source<'_>, y: f64, layout: &mut LabelLayout) -> Option<AddButton> {
    let label =
        text_with_count(source.lang, "data-add", KeySet::parse(DEFAULT_PATTERN).ok()?.count());
    let width = width(&label, Typeface::Title) + 24.0;
    let area = Area {
        x: source.scene.layout.ring.center.x - width / 2.0,
        y,
        width,
        height: BUTTON_HEIGHT,
    };
    layout.is_free(&area).then(|| {
        layout.reserve(area);
        AddButton { label, pattern: DEFAULT_PATTERN.into(), area }
    })
}

/// The tour has its own button, and a lesson decides what the reader may do.
fn offers_keys(session: &Session, source: &Source<'_>) -> bool {
    let screen = session.screen();
    screen.follows_run
        && screen.offers(ControlTab::Keys, Section::AddKeys)
        && session.controls.partition_draft.is_none()
        && source.slot_ranges.iter().all(|range| range.answer.is_up())
        && first_steps::draw(session, source.scene.members).is_none()
}
