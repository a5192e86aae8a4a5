//! Builds the tab bar, and computes the message of Next and the console's height.

use crate::Session;
use crate::session::screen::{are_controls_collapsed, panel_placement};
use crate::simulation::run::Run;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::bar::BarView;

/// The message that Next sends. At a fixed speed chapters do not wait, so it skips to the following one. After the last
/// chapter it resumes playback.
pub(crate) fn next_message(session: &Session) -> Message {
    let skips = session.playback.speed != PlaybackSpeed::Auto
        && session.run.iter().any(Run::has_open_failure);
    if skips {
        Message::Playback(PlaybackMessage::Next)
    } else {
        Message::Playback(PlaybackMessage::Continue)
    }
}

pub(crate) fn bar(session: &Session) -> BarView {
    let is_closed = are_controls_collapsed(session) && !session.navigation.is_panel_requested;
    let open = Some(session.navigation.tab).filter(|tab| session.shows_tab(*tab) && !is_closed);
    let is_first_screen =
        session.controls.playground.is_first_screen && session.screen().follows_run;
    let shows_timeline = session.controls.playground.shows_timeline;
    BarView { placement: panel_placement(session), open, is_first_screen, shows_timeline }
}

/// The console's height in pixels. Until its edge is dragged, it takes a fixed share of the window.
pub(crate) fn console_height(session: &Session) -> f64 {
    const SHARE: f64 = 0.29;
    let page = &session.page;
    let is_default = (page.console_height - Page::default().console_height).abs() < 0.5;
    if is_default {
        (page.window_size.1 * SHARE).round().clamp(96.0, 360.0)
    } else {
        page.shown_console_height()
    }
}
