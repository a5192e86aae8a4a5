//! Handles playing, pausing and moving through simulated time.

use crate::Session;
use crate::simulation::console::queue::CommandQueue;
use crate::simulation::playback::handler::PlaybackHandler;
use slotlab_ui_protocol::messages::PlaybackMessage;

impl Session {
    pub(super) fn on_playback(&mut self, msg: PlaybackMessage) {
        let now = |session: &Session| session.run.as_ref().map(|run| run.world().now());
        let (before, speed) = (now(self), self.playback.speed);
        match msg {
            PlaybackMessage::TogglePlay => {
                self.simulation.awaits_first_action = false;
                self.playback.set_playing(!self.playback.playing);
            }
            PlaybackMessage::SwitchBranch(branch) => return self.switch_branch(branch),
            PlaybackMessage::Next => self.cursor().next_chapter_or_notice(),
            PlaybackMessage::Continue => self.cursor().cx.playback.continue_narration(),
            PlaybackMessage::Pace(pace) => self.cursor().set_pace(pace),
            PlaybackMessage::Back => self.cursor().previous_chapter(),
            PlaybackMessage::Chapter(story, chapter) => self.cursor().go_to_chapter(story, chapter),
            PlaybackMessage::Now => self.cursor().go_to_now(),
            PlaybackMessage::Event(true) => self.cursor().next_event(),
            PlaybackMessage::Event(false) => self.cursor().previous_event(),
            PlaybackMessage::Watch(story) => self.cursor().watch(story),
            PlaybackMessage::Hold(is_held) => self.cursor().cx.playback.is_suspended = is_held,
            PlaybackMessage::Zoom(zoom) => self.cursor().set_zoom(zoom),
            PlaybackMessage::Start => self.cursor().back_to_start(),
            PlaybackMessage::Seek(to) => self.cursor().seek(to),
            PlaybackMessage::SeekBy(micros) => self.cursor().seek_by(micros),
            PlaybackMessage::SetSpeed(speed) => self.cursor().set_speed(speed),
            PlaybackMessage::StepSpeed(is_faster) => self.cursor().set_speed(speed.step(is_faster)),
        }
        // After a rewind, the undo toast and the queued commands refer to the future, so drop them.
        if now(self) < before {
            self.undo.history.hide_toast();
            self.console.queue = CommandQueue::default();
        }
    }

    /// The handler for a message that may move the cursor, after the state from before the move is noted.
    fn cursor(&mut self) -> PlaybackHandler<'_> {
        self.undo.history.on_cursor_moved();
        let mut handler = self.playback_handler();
        handler.note_pause();
        handler
    }
}
