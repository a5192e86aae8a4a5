//! Playing a change of the layout at the speed Auto: evenly, without stopping for its chapters.

use super::handler::PlaybackHandler;

impl PlaybackHandler<'_> {
    /// A frame at this speed, in percent of real time.
    pub(crate) fn steady_frame(&mut self, elapsed: u64, speed_percent: u64) {
        let playback = &mut *self.cx.playback;
        let elapsed = playback.lap(elapsed);
        let Some(run) = &mut self.cx.run else { return };
        run.fade(playback.wall);
        let target = run.world().now().plus_micros(elapsed * speed_percent / 100);
        run.advance_to_beat(target, playback.wall, playback.budget);
        playback.done = run.timeline().actions_played().len();
        playback.director.follow(elapsed, run.beats());
        self.lens.follow(run.world().now());
        self.card.update(run, playback);
    }
}
