//! Draws the lesson diagram that shows how a key is hashed to a slot and a master, next to a ring with labelled keys.

use super::canvas::{Frame, MARGIN, arrow, at, described, label, rounded};
use super::live::LiveCluster;
use super::slot_ring::SlotRing;
use super::slots;
use crate::Session;
use crate::formats::part_view::Detail;
use crate::lessons::PartPhase;
use crate::picture::diagrams::part_picture::typed_keys;
use crate::picture::stage::view::slot_labels;
use crate::simulation::requests::text::{argument, short};
use crate::text_width::fit;
use slotlab_common::i18n::{text, word};
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::slot::{checksum, hash_tag};
use slotlab_ui_protocol::view::diagram::{Diagram, Target};
use slotlab_ui_protocol::view::width::{Typeface, width};

/// The width of the steps beside the ring, and their height above it. In pixels.
const COLUMN: f64 = 200.0;
const ROW: f64 = 46.0;

/// A step's name, its result, and how that is computed.
type Step = [String; 3];

pub(super) fn draw(session: &Session, cluster: &LiveCluster) -> Diagram {
    let (frame, part) = (cluster.frame, cluster.part);
    let declared = part.followed_key.as_ref().or(part.keys.first()).map(String::as_bytes);
    let typed = typed_keys(cluster.run, &session.lessons);
    let typed = session.learning.input.key().or(typed.first().map(|key| &key[..]));
    let is_prediction = session
        .lessons
        .active
        .as_ref()
        .is_some_and(|at| matches!(at.phase, PartPhase::Watching(_) | PartPhase::Watched(_)));
    let key =
        if is_prediction && part.followed_key.is_some() { declared } else { typed.or(declared) };
    let hashed = key.filter(|_| !(part.hides(Detail::Result) && key == declared));
    let steps = steps(cluster, key, hashed);
    let id = match (key, hashed) {
        (None, _) => "picture-hash-empty",
        (_, None) => "picture-hash-open",
        _ => "picture-hash",
    };
    let name = fit(&key.map(argument).unwrap_or_default(), Typeface::Bold, 160.0);
    let slot = hashed.map(Slot::of);
    let title =
        text(frame.lang, id, &[("key", name.into()), ("slot", slot.map_or(0, Slot::index).into())]);
    let named = slot_labels::of_part(session, cluster.run, part);
    if frame.is_text {
        let columns = ["requests-subject", "requests-result", "picture-method"];
        let mut tables =
            vec![frame.table("hash-title", &columns, steps.into_iter().map(Vec::from).collect())];
        tables.extend(slot_labels::table(frame, &named));
        tables.extend(slots::map(cluster, None).tables(frame).tables);
        return Diagram { title, tables, ..Diagram::default() };
    }
    let owners = cluster.service.owners().into_iter().filter_map(|ix| cluster.index(ix));
    let masters = owners.map(|node| cluster.mark(node)).collect();
    let ring = SlotRing {
        ranges: cluster.ranges(),
        masters,
        named: &named,
        followed: slot,
        is_filling: false,
    };
    let (cards, corner) = if frame.is_narrow() {
        (row(frame, &steps), (0.0, ROW + 4.0))
    } else {
        (column(frame, &steps), (2.0 * MARGIN + COLUMN, 0.0))
    };
    let diagram = ring.draw(frame, corner);
    Diagram { title, targets: [cards, diagram.targets].concat(), ..diagram }
}

/// Computes the steps for `key`. `hashed` is the same key, or `None` if the lesson hides the results.
fn steps(cluster: &LiveCluster, key: Option<&[u8]>, hashed: Option<&[u8]>) -> Vec<Step> {
    let lang = cluster.frame.lang;
    let step = |name: &str, value: Option<String>, note: String| {
        [word(lang, name), value.unwrap_or_else(|| "?".into()), note]
    };
    let crc = hashed.map(|key| checksum(hash_tag(key)).to_string());
    let span = hashed.map(|key| cluster.service.of(Slot::of(key)));
    let owner = span.map(|it| it.owner.map_or_else(|| "–".into(), |ix| cluster.run.name_of(ix)));
    let range = span.map(|it| {
        text(lang, "requests-slots", &[("ranges", format!("{}–{}", it.first, it.last).into())])
    });
    let modulo = format!("{} mod {}", crc.as_deref().unwrap_or("CRC16"), Slot::COUNT);
    let role = if cluster.part.hides(Detail::Roles) { "column-node" } else { "hash-step-master" };
    let tag = hashed.map(hash_tag).filter(|tag| Some(*tag) != hashed);
    let mut steps = vec![step("picture-key", key.map(argument), String::new())];
    steps.extend(
        tag.map(|tag| step("hash-step-tag", Some(short(tag)), word(lang, "picture-tag-note"))),
    );
    steps.extend([
        step("hash-step-checksum", crc, word(lang, "picture-checksum-note")),
        step("hash-step-slot", hashed.map(|key| Slot::of(key).to_string()), modulo),
        step(role, owner, range.unwrap_or_default()),
    ]);
    steps
}

fn aria_label([name, value, note]: &Step) -> String {
    if note.is_empty() { format!("{name}: {value}") } else { format!("{name}: {value}, {note}") }
}

fn column(frame: Frame, steps: &[Step]) -> Vec<Target> {
    let pitch = (frame.height / steps.len() as f64).min(92.0);
    let height = (pitch - 14.0).min(62.0);
    let top = (frame.height - pitch * steps.len() as f64 + pitch - height) / 2.0;
    let card = |(nth, step): (usize, &Step)| {
        let ([name, value, note], x, y) = (step, 2.0 * MARGIN, top + pitch * nth as f64);
        let (room, middle) = (COLUMN - 20.0, x + COLUMN / 2.0);
        let is_short = 1.6 * width(value, Typeface::Mono) <= room;
        let class = if is_short { "mono b large" } else { "mono b" };
        let mut shapes = vec![
            rounded("card", at(x, y), (COLUMN, height), 10.0),
            label("b sec", at(x + 10.0, y + 0.33 * height), name),
            label("sec end", at(x + COLUMN - 10.0, y + 0.33 * height), note),
            label(class, at(x + 10.0, y + 0.78 * height), fit(value, Typeface::Mono, room)),
        ];
        shapes.extend(
            (0 < nth)
                .then(|| arrow("wire", at(middle, y - pitch + height + 3.0), at(middle, y - 3.0))),
        );
        described(aria_label(step), shapes)
    };
    steps.iter().enumerate().map(card).collect()
}

/// Draws the last four steps in a row. With a hash tag that omits the key, which the title still shows.
fn row(frame: Frame, steps: &[Step]) -> Vec<Target> {
    const GAP: f64 = 16.0;
    let (room, mut x) = (frame.width - MARGIN - 1.0 - 3.0 * GAP, MARGIN);
    let card = |(step, width_fraction): (&Step, f64)| {
        let (left, w, y) = (x, room * width_fraction, ROW / 2.0);
        x += w + GAP;
        let mut shapes = vec![
            rounded("card", at(left, 1.0), (w, ROW), 8.0),
            label("sec mid", at(left + w / 2.0, 18.0), &step[0]),
            label(
                "t13 mono b mid",
                at(left + w / 2.0, 37.0),
                fit(&step[1], Typeface::MonoBold, w - 2.0),
            ),
        ];
        shapes.extend(
            (MARGIN < left).then(|| arrow("wire", at(left - GAP + 3.0, y), at(left - 3.0, y))),
        );
        described(aria_label(step), shapes)
    };
    steps[steps.len() - 4..].iter().zip([0.4, 0.19, 0.19, 0.22]).map(card).collect()
}
