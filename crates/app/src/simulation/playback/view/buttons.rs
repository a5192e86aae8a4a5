//! Builds the playback buttons, the clock, and the line below the clock that describes the speed.

use crate::Session;
use crate::formats::part_view::Control;
use crate::simulation::run::Run;
use slotlab_common::i18n::{moment, text, word};
use slotlab_common::primitives::{Millis, Time};
use slotlab_ui_protocol::messages::speed::{FIXED_SPEEDS, PlaybackSpeed};
use slotlab_ui_protocol::view::transport::Transport;

/// The state of the playback buttons.
pub fn draw(session: &Session) -> Transport {
    Transport { playing: session.playback.playing, speed: session.playback.speed }
}

/// The clock's text, and the line below it, such as `40,000× slower`.
pub fn clock(session: &Session) -> (String, String) {
    let Some(run) = &session.run else { return (String::new(), String::new()) };
    let (lang, now) = (session.page.lang, run.world().now());
    if let Some(begin) = session.lessons.active.as_ref().and_then(|at| at.part_start())
        && !session.lessons.allows(Control::Timeline)
    {
        return lesson_clock(session, run, begin.at);
    }
    let is_at_start = !session.playback.playing && now == run.zero();
    let subtitle = match slowdown(session) {
        _ if is_at_start => word(lang, "time-waits"),
        Some(_) if session.is_in_first_tour() => word(lang, "time-slow-motion"),
        // One simulated millisecond lasts `seconds` real seconds.
        Some(seconds) => {
            text(lang, "time-magnified", &[("times", format!("{seconds},000").into())])
        }
        None if !session.playback.playing => word(lang, "time-stands"),
        None => word(lang, "virtual-time"),
    };
    (moment(lang, run.zero(), now), subtitle)
}

/// The clock of a lesson without a timeline. It counts from the part's latest failure, or else from its beginning.
fn lesson_clock(session: &Session, run: &Run, begin: Time) -> (String, String) {
    let (lang, now) = (session.page.lang, run.world().now());
    let failure =
        run.stories().all().map(|it| it.began).filter(|at| begin < *at && *at <= now).max();
    let tenths = now.0.saturating_sub(failure.unwrap_or(begin).0) / 100_000;
    let subtitle_id = match failure {
        _ if session.is_paused() => "time-stands",
        _ if slowdown(session).is_some() && !session.playback.auto_speed.is_fast() => {
            "time-slow-motion"
        }
        Some(_) => "play-since-failure",
        None => "play-simulated",
    };
    let seconds = format!("{}.{}", tenths / 10, tenths % 10);
    (text(lang, "story-seconds", &[("n", seconds.into())]), word(lang, subtitle_id))
}

/// Whether the cursor is behind the end of the simulated time.
pub fn is_past(session: &Session) -> bool {
    /// The distance from the end within which the cursor still counts as being at the present.
    const NEAR: Millis = Millis(100);
    let is_behind = |run: &Run| run.world().now() + NEAR < run.timeline().horizon();
    session.run.as_ref().is_some_and(is_behind)
}

/// How many wall seconds a virtual millisecond lasts, if it lasts a second or longer.
fn slowdown(session: &Session) -> Option<u64> {
    let seconds = match session.playback.speed {
        _ if !session.playback.playing => return None,
        PlaybackSpeed::Auto => session.playback.auto_speed.slowdown()? / 1000,
        PlaybackSpeed::Fixed(index) => {
            u64::from(FIXED_SPEEDS[index].wall_part / FIXED_SPEEDS[index].virtual_part.max(1))
                / 1000
        }
    };
    (0 < seconds).then_some(seconds)
}
