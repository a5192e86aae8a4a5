//! Builds the navigation view: the open topic and view, the page's URL, and which parts of the page are visible.

use crate::Session;
use crate::address::TEACHERS;
use crate::picture::navigation::panel_layout;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::page::{Dialog, Topic};
use slotlab_ui_protocol::view::navigation::NavigationView;

pub(crate) fn draw(session: &Session) -> NavigationView {
    let (state, screen) = (&session.navigation, session.screen());
    let (tabs, active_tab) = session.side_tabs();
    let is_untouched =
        session.run.as_ref().is_none_or(|run| run.timeline().horizon() <= run.zero());
    NavigationView {
        topic: state.topic,
        view: session.stage_kind(),
        is_text: state.is_text,
        has_topics: screen.has_site_links || state.was_requested,
        has_views: screen.has_views,
        hides_time: match state.topic {
            Topic::Failover => false,
            Topic::Build => true,
            // The timeline is only needed to bring back a cluster that is down.
            Topic::WhatIf => !session.tools.what_if.lacks_cluster(),
            _ => is_untouched && !session.playback.playing,
        },
        query: query(session),
        pace: (session.playback.speed == PlaybackSpeed::Auto).then_some(session.playback.pace),
        panel_layout: panel_layout(&session.page, &session.side_panels()),
        tabs,
        active_tab,
        servers: crate::view::server_control::draw(session),
    }
}

/// The query string of the page's URL. The teacher's dialog only gets its own if no lesson or topic has one.
fn query(session: &Session) -> String {
    let query = crate::lessons::view::steps::address(session)
        .map_or_else(|| session.page_address(), |it| it + &session.controls.pins.query('&'));
    let edits_feedback = session.classroom.feedback.is_editing();
    if query == session.controls.pins.query('?')
        && (edits_feedback || session.page.dialog == Some(Dialog::Classroom))
    {
        return format!("?{TEACHERS}{}", session.controls.pins.query('&'));
    }
    query
}
