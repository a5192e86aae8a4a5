//! Switches the tab of the control bar, when the user asks for it and when an event in the run concerns a tab.

use super::screen;
use crate::controls::playground::Playground;
use crate::{Notice, Session};
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::page::{Panels, StageKind, Topic};
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab, PanelPlacement};
use slotlab_ui_protocol::view::navigation::SideTab;

pub(super) fn restore(session: &mut Session, stored: &BrowserState) {
    session.controls.playground = Playground::restore(stored);
    session.navigation.tab = session.controls.playground.stored_tab();
}

/// Limits an embed to the tabs that its address lists, and opens the first of them.
pub(super) fn limit_tabs(session: &mut Session, list: &str) {
    match screen::parse_tabs(list, session.page.lang).as_deref() {
        Ok([]) => {}
        Ok(tabs @ [first, ..]) => {
            session.navigation.tab = *first;
            session.navigation.allowed_tabs = Some(tabs.iter().copied().collect());
            // A tour would press controls that the author has left out.
            session.learning.tour.is_shown &= ControlTab::ALL.iter().all(|tab| tabs.contains(tab));
        }
        Err(error) => session.notice = Some(Notice::InvalidOption(error.clone())),
    }
}

pub(super) fn update(session: &mut Session, message: BarMessage) {
    match message {
        BarMessage::Open(tab) => press_tab(session, tab),
        BarMessage::ToggleTimeline => session.controls.playground.shows_timeline ^= true,
        BarMessage::TogglePinRow => session.controls.playground.shows_pin_row ^= true,
    }
}

fn press_tab(session: &mut Session, tab: ControlTab) {
    let is_open = session.navigation.tab == tab && session.shows_cluster();
    let is_over_card =
        screen::are_controls_collapsed(session) && session.navigation.is_panel_requested;
    if is_open && (is_over_card || screen::panel_placement(session) == PanelPlacement::Overlay) {
        (session.navigation.is_panel_requested, session.controls.partition_draft) = (false, None);
    } else if session.screen().tabs.has(tab) {
        open(session, tab);
    }
}

pub(super) fn open(session: &mut Session, tab: ControlTab) {
    session.controls.playground.is_first_screen = false;
    session.navigation.show_tab(tab);
    if std::mem::take(&mut session.simulation.application.is_open) {
        session.navigation.set_view(StageKind::Ring);
    }
    if tab != ControlTab::Failures {
        session.controls.partition_draft = None;
    }
    if session.is_behind_tab(SideTab::Node) {
        session.page.open.node = false;
    }
    // In a small window the console and the files take the panel's place.
    if session.page.is_narrow() || session.page.window_size.1 < screen::MIN_HEIGHT_FOR_ROWS {
        session.page.open = Panels::default();
    }
}

/// Runs after every message. Selects the tab that fits the run, saves it, and notes when the first screen is over.
pub(super) fn sync(session: &mut Session) {
    let screen = session.screen();
    if !screen.follows_run || !screen.has_bar() || session.opening.is_some() {
        return;
    }
    if let Some(run) = session.run.as_ref().filter(|_| screen.is_saved) {
        session.learning.tour.sync(run, &mut session.effects);
    }
    let is_copy = session.sharing.shared_run.as_ref().is_some_and(|shared| shared.shows_notice)
        || session.tools.what_if.watching.is_some()
        || session.lessons.screen.original(&session.labs).is_some();
    let tab_for_run =
        session.run.as_ref().and_then(|run| session.controls.playground.follow_run(run, is_copy));
    // The controls that complete a drawn partition are in the Failures tab.
    let wanted_tab =
        session.controls.partition_draft.as_ref().map(|_| ControlTab::Failures).or(tab_for_run);
    let tabs = session.screen().tabs;
    let mut candidates = wanted_tab.into_iter().chain([session.navigation.tab]).chain(tabs.iter());
    if let Some(tab) = candidates.find(|tab| tabs.has(*tab)) {
        session.navigation.tab = tab;
    }
    session.controls.playground.store_tab(session.navigation.tab, &mut session.effects);
    if session.controls.playground.is_first_screen && !is_untouched(session) {
        session.controls.playground.is_first_screen = false;
    }
}

/// Whether the user has done nothing yet: the run, the panels and the view are as on the first screen.
fn is_untouched(session: &Session) -> bool {
    let navigation = &session.navigation;
    let is_at_start = session.run.as_ref().is_some_and(|run| {
        run.user_actions() == 0
            && !run.shown_servers().is_empty()
            && run.timeline().horizon() <= run.zero()
    });
    is_at_start
        && !session.playback.playing
        && session.sharing.shared_run.is_none()
        && session.undo_depth() == (0, 0)
        && session.page.open == Panels::default()
        && (navigation.topic, navigation.tab) == (Topic::Failover, ControlTab::Keys)
        && (navigation.view(), navigation.is_text) == (StageKind::Ring, false)
}
