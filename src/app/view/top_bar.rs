//! The top bar: the state of the cluster.

pub use slotlab_seam::view::top::Top;

use super::state::{self, PillState};
use crate::say::word;
use crate::session::Session;
use crate::session::page::ConsoleTab;

/// The top bar of a session.
pub fn draw(session: &Session) -> Top {
    let lang = session.page.lang;
    let PillState { tone, title, detail } = match &session.run {
        None => {
            let title = word(lang, "state-nothing");
            PillState { tone: "pill idle", title, detail: String::new() }
        }
        Some(run) => state::of(lang, run),
    };
    let page = &session.page;
    let log = page.open.console && page.console == ConsoleTab::Log;
    Top { tone, state: title, detail, log }
}
