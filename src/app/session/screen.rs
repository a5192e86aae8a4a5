//! Computes the screen's options from the address, the embed's attributes and the lesson's step.

use crate::app::Session;
use crate::protocol::internal::bar::{ControlTab, PanelPlacement, Section};
use crate::protocol::internal::screen::ScreenOptions;
use crate::protocol::page::Topic;
use crate::say::{Lang, text};
use crate::teach::part_view::sections_of;

pub(super) fn options(session: &Session) -> ScreenOptions {
    let mut options = ScreenOptions::new(session.article.as_ref());
    options.has_views |= session.navigation.was_requested;
    if session.class.at.is_some() {
        let part = session.class.part_view();
        options.follows_run = false;
        options.tabs = part.iter().flat_map(|it| &it.tabs).copied().collect();
        options.sections = part.map(|it| it.sections.iter().copied().collect()).unwrap_or_default();
    } else if let Some(tabs) = session.navigation.allowed_tabs {
        options.tabs = tabs.iter().filter(|tab| options.tabs.has(*tab)).collect();
        options.sections = tabs.iter().flat_map(sections_of).chain([Section::Links]).collect();
    } else if options.tabs.is_empty() {
        // The node menu stays whole, but a pressed dot has no panel to list its keys in.
        let in_menu = [ControlTab::Nodes, ControlTab::Failures].into_iter().flat_map(sections_of);
        options.sections = in_menu.chain([Section::Links]).collect();
    }
    options
}

/// Reads the option `tabs`, in the order in which it names them.
pub(super) fn parse_tabs(list: &str, lang: Lang) -> Result<Vec<ControlTab>, String> {
    let tab = |name: &str| {
        let shown: String = name.chars().take(40).collect();
        ControlTab::named(name)
            .ok_or_else(|| text(lang, "address-unknown-tab", &[("name", shown.into())]))
    };
    list.split(',').flat_map(str::split_whitespace).map(tab).collect()
}

/// A frame gives its whole room to the picture if its author wants no text, or if it is too small for both.
pub(crate) fn panel_placement(session: &Session) -> PanelPlacement {
    /// The least height, in pixels, at which a panel fits below the picture.
    const MIN_STACKED_HEIGHT: f64 = 440.0;
    let (screen, page) = (session.screen(), &session.page);
    let is_small = screen.is_framed && page.is_tight() && page.window.1 < MIN_STACKED_HEIGHT;
    let needs_column = !screen.follows_run
        || !session.side_panels().is_empty()
        || screen.has_text && !(is_small && screen.has_bar() && shows_cluster(session));
    if needs_column {
        PanelPlacement::Column
    } else if screen.has_bar() && session.navigation.is_panel_requested || session.drawing.is_some()
    {
        PanelPlacement::Overlay
    } else {
        PanelPlacement::Collapsed
    }
}

/// Whether the column is about the cluster, and not about a topic or the client settings.
pub(crate) fn shows_cluster(session: &Session) -> bool {
    session.navigation.topic == Topic::Failover && !session.shows_application()
}
