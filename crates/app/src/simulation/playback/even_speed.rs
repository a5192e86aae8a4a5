//! Playing a change of the layout at the speed Auto: evenly, without stopping for its chapters.

use super::handler::PlaybackHandler;
use crate::simulation::run::operations::sample::running_manager;
use slotlab_ui_protocol::view::packets::IMPORTANT_FADE_OUT_US;

/// How often operations are sampled, in virtual microseconds.
const SLICE_US: u64 = 10_000;

impl PlaybackHandler<'_> {
    /// Advances the run for one frame at a constant speed, given in percent of real time.
    pub(crate) fn steady_frame(&mut self, elapsed: u64, speed_percent: u64) {
        let playback = &mut *self.cx.playback;
        let elapsed = playback.record_frame(elapsed);
        let Some(run) = &mut self.cx.run else { return };
        run.expire_arrived_packets(playback.wall_us);
        let now = run.world().now();
        let target = playback.limited(now, now.plus_micros(elapsed * speed_percent / 100));
        let limit = run.world().events_handled() + playback.event_budget;
        while run.world().now() < target && run.world().events_handled() < limit {
            run.advance(run.world().now().plus_micros(SLICE_US).min(target), playback.wall_us);
        }
        if running_manager(run.world()).is_some() {
            // Remove the packet trails: those of `redis-cli --cluster`'s thousands of commands would cover the keys.
            run.expire_arrived_packets(playback.wall_us + IMPORTANT_FADE_OUT_US);
        }
        playback.action_count = run.timeline().applied_actions().len();
        playback.auto_speed.mark_all_shown(elapsed, run.narration_steps());
        self.zoom.follow(run.world().now());
        self.narration.update(run, playback);
    }
}
