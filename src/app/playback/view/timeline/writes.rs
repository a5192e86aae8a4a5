//! The application's lane below the track: each write at the moment it was sent, and what came of it.
//!
//! Invariant: where writes lie close the worst is seen. Absent: the application itself (`sim`).

pub use slotlab_seam::view::writes::{Fate, WritesLane};

use super::TimelineView;
use crate::app::Session;
use crate::app::run::Run;
use crate::app::run::log_index::until;
use crate::node::commands::keys_of;
use crate::say::{Arg, Lang, text};
use crate::sim::{What, Write, WriteOutcome};

fn fate_of(write: &Write) -> Fate {
    match write.came {
        WriteOutcome::Fine => Fate::Fine,
        WriteOutcome::Redirected { .. } => Fate::Redirected,
        WriteOutcome::Refused(_) => Fate::Refused,
        WriteOutcome::NoAnswer => Fate::Unanswered,
        WriteOutcome::Lost => Fate::Lost,
    }
}

/// Writes closer than this are one tick, in pixels.
const APART: f64 = 6.0;

/// The writes of a run up to its cursor.
pub(super) fn draw(view: &TimelineView, session: &Session, run: &Run) -> WritesLane {
    let log = run.log();
    let mut ticks: Vec<(f64, Fate)> = Vec::new();
    let mut counts = [0u64; Fate::ALL.len()];
    let places = until(run.index().writes(), log.len());
    let told = |place: usize| match &log[place].what {
        What::Write(write) => Some(write),
        _ => None,
    };
    for (nth, &place) in places.iter().enumerate() {
        let Some(write) = told(place) else { continue };
        let fate = fate_of(write);
        counts[fate as usize] += 1;
        if fate == Fate::Lost {
            // Its first entry said that it was acknowledged: it is counted once.
            let first = |other: &&Write| (other.nth, &other.key) == (write.nth, &write.key);
            let before = places[..nth].iter().rev().filter_map(|&place| told(place)).find(first);
            if let Some(before) = before {
                counts[fate_of(before) as usize] -= 1;
            }
        }
        if view.shows(write.sent_at) {
            add(&mut ticks, view.x(write.sent_at), fate);
        }
    }
    let pending = pending_losses(run, places.iter().rev().filter_map(|&place| told(place)));
    let pending = pending.min(counts[Fate::Fine as usize]);
    counts[Fate::Fine as usize] -= pending;
    counts[Fate::Lost as usize] += pending;
    let legend = if counts.iter().all(|count| *count == 0) {
        Vec::new()
    } else {
        legend(session.page.lang, counts)
    };
    WritesLane { ticks, legend }
}

/// How many of the application's writes only a replaced master has. `latest`: its writes, the last first.
fn pending_losses<'a>(run: &Run, latest: impl Iterator<Item = &'a Write> + Clone) -> u64 {
    /// So many of them are searched for a key.
    const MAX_SEARCHED: usize = 2_000;
    if latest.clone().next().is_none() {
        return 0;
    }
    let is_own =
        |key: &[u8]| latest.clone().take(MAX_SEARCHED).any(|write| write.key.as_bytes() == key);
    let diverged = run.diverged_masters();
    let writes = diverged.iter().flat_map(|master| &master.writes);
    writes.filter(|argv| keys_of(argv).iter().any(|key| is_own(key))).count() as u64
}

fn add(ticks: &mut Vec<(f64, Fate)>, x: f64, fate: Fate) {
    let mut near = ticks.iter_mut().rev().take(64);
    match near.find(|(other, _)| (x - *other).abs() < APART) {
        Some((_, known)) => *known = fate.max(*known),
        None => ticks.push((x, fate)),
    }
}

/// Redirections and missing answers are told when there were some; the others always, for nothing may move.
fn legend(lang: Lang, counts: [u64; Fate::ALL.len()]) -> Vec<(Fate, String)> {
    let told = Fate::ALL.into_iter().zip(counts);
    let is_rare = |fate| matches!(fate, Fate::Redirected | Fate::Unanswered);
    let told = told.filter(|(fate, count)| !is_rare(*fate) || 0 < *count);
    told.map(|(fate, count)| (fate, text(lang, fate.id(), &[("count", Arg::from(count))])))
        .collect()
}
