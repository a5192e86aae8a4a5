//! Builds the magnifier beside the timeline, which shows a fifth of a millisecond while individual packets matter.

use super::time_format;
use crate::Session;
use crate::simulation::run::story_steps::Pace;
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::view::loupe::Loupe;

/// The time span that the magnifier shows, in virtual microseconds.
const SPAN_US: u64 = 200;

/// Builds the magnifier, if the cursor is within a narration step that shows packets in slow motion.
pub fn draw(session: &Session) -> Option<Loupe> {
    let run = session.run.as_ref().filter(|_| !session.is_in_first_tour())?;
    let now = run.world().now();
    let step = session.playback.auto_speed.step()?;
    let is_in_slow_motion =
        step.pace == Pace::Packets && now.micros_since(step.at) < SPAN_US && step.at <= now;
    if !is_in_slow_motion {
        return None;
    }
    // Align the window to whole spans, so that it advances page by page and a chapter at its edge does not move it
    // back.
    let since = now.micros_since(run.zero());
    let from = run.zero().plus_micros(since / SPAN_US * SPAN_US);
    let share = |at: Time| at.micros_since(from) as f64 / SPAN_US as f64;
    let visible_steps = run.narration_steps().iter().rev().take_while(|step| from <= step.at);
    Some(Loupe {
        from: time_format::precise_seconds(run.zero(), from),
        to: time_format::precise_seconds(run.zero(), from.plus_micros(SPAN_US)),
        playhead: share(now),
        marks: visible_steps.map(|step| share(step.at)).collect(),
    })
}
