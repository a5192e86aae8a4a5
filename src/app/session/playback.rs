//! Handles playing, pausing and moving through simulated time.

use crate::app::Session;
use crate::app::simulation::console::queue::CommandQueue;
use crate::protocol::msg::PlaybackMessage;

impl Session {
    pub(super) fn on_playback(&mut self, msg: PlaybackMessage) {
        match msg {
            PlaybackMessage::TogglePlay => {
                self.waits = false;
                self.playback.set_playing(!self.playback.playing);
            }
            PlaybackMessage::Lane(branch) => self.switch(branch),
            msg => self.move_cursor(msg),
        }
    }

    fn move_cursor(&mut self, msg: PlaybackMessage) {
        self.past.on_cursor_moved();
        let now = |session: &Session| session.run.as_ref().map(|run| run.world().now());
        let before = now(self);
        self.playback_handler().handle(msg);
        // After a rewind, the undo toast and the queued commands refer to the future, so drop them.
        if now(self) < before {
            self.past.hide_toast();
            self.queue = CommandQueue::default();
        }
    }
}
