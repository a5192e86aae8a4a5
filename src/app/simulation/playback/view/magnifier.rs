//! The loupe: a fifth of a millisecond beside the track, while packets decide.

pub use slotlab_protocol::view::loupe::Loupe;

use super::time_format;
use crate::app::Session;
use crate::app::simulation::run::story_steps::Pace;
use crate::words::Time;

/// How long it is, in virtual microseconds.
const SPAN_US: u64 = 200;

/// The loupe, while the cursor is where packets decide.
pub fn draw(session: &Session) -> Option<Loupe> {
    let run = session.run.as_ref().filter(|_| !session.is_in_first_tour())?;
    let now = run.world().now();
    let beat = session.playback.director.beat()?;
    let near = beat.pace == Pace::Packets && now.micros_since(beat.at) < SPAN_US && beat.at <= now;
    if !near {
        return None;
    }
    // It turns over like a page; a chapter at its edge does not make it turn back.
    let since = now.micros_since(run.zero());
    let from = run.zero().plus_micros(since / SPAN_US * SPAN_US);
    let share = |at: Time| at.micros_since(from) as f64 / SPAN_US as f64;
    let seen = run.beats().iter().rev().take_while(|beat| from <= beat.at);
    Some(Loupe {
        from: time_format::fine(run.zero(), from),
        to: time_format::fine(run.zero(), from.plus_micros(SPAN_US)),
        head: share(now),
        marks: seen.map(|beat| share(beat.at)).collect(),
    })
}
