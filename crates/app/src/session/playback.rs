//! Handles playing, pausing and moving through simulated time.

use crate::Session;
use crate::simulation::console::queue::CommandQueue;
use crate::simulation::playback::handler::PlaybackHandler;
use slotlab_ui_protocol::msg::PlaybackMessage;

impl Session {
    pub(super) fn on_playback(&mut self, msg: PlaybackMessage) {
        let now = |session: &Session| session.run.as_ref().map(|run| run.world().now());
        let (before, tempo) = (now(self), self.playback.tempo);
        match msg {
            PlaybackMessage::TogglePlay => {
                self.waits = false;
                self.playback.set_playing(!self.playback.playing);
            }
            PlaybackMessage::Lane(branch) => return self.switch(branch),
            PlaybackMessage::Next => self.cursor().next_chapter_or_notice(),
            PlaybackMessage::Continue => self.cursor().cx.playback.go_on(),
            PlaybackMessage::Pace(pace) => self.cursor().set_pace(pace),
            PlaybackMessage::Back => self.cursor().previous_chapter(),
            PlaybackMessage::Chapter(story, chapter) => self.cursor().go_to_chapter(story, chapter),
            PlaybackMessage::Now => self.cursor().go_to_now(),
            PlaybackMessage::Event(true) => self.cursor().next_event(),
            PlaybackMessage::Event(false) => self.cursor().previous_event(),
            PlaybackMessage::Watch(story) => self.cursor().watch(story),
            PlaybackMessage::Hold(held) => self.cursor().cx.playback.held = held,
            PlaybackMessage::Zoom(zoom) => self.cursor().set_zoom(zoom),
            PlaybackMessage::Start => self.cursor().back_to_start(),
            PlaybackMessage::Seek(to) => self.cursor().seek(to),
            PlaybackMessage::Nudge(micros) => self.cursor().nudge(micros),
            PlaybackMessage::Tempo(tempo) => self.cursor().set_tempo(tempo),
            PlaybackMessage::Faster(faster) => self.cursor().set_tempo(tempo.step(faster)),
        }
        // After a rewind, the undo toast and the queued commands refer to the future, so drop them.
        if now(self) < before {
            self.past.hide_toast();
            self.queue = CommandQueue::default();
        }
    }

    /// The handler for a message that may move the cursor, after the state from before the move is noted.
    fn cursor(&mut self) -> PlaybackHandler<'_> {
        self.past.on_cursor_moved();
        let mut handler = self.playback_handler();
        handler.note_pause();
        handler
    }
}
