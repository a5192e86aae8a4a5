//! The top bar: the state of the cluster.

pub use slotlab_protocol::view::top::Top;

use crate::app::Session;
use crate::app::simulation::run::view::cluster_status;
use crate::app::simulation::run::view::cluster_status::PillState;
use crate::i18n::word;
use crate::protocol::page::{ConsoleTab, Topic};

/// The top bar of a session.
pub fn draw(session: &Session) -> Top {
    let lang = session.page.lang;
    let PillState { tone, title, detail } = match &session.run {
        _ if session.navigation.topic == Topic::Build => {
            let id = if session.builder.steps().is_some() {
                "state-create-steps"
            } else {
                "state-not-created"
            };
            PillState {
                tone: "pill idle",
                title: word(lang, "state-preview"),
                detail: word(lang, id),
            }
        }
        None => {
            let title = word(lang, "state-nothing");
            PillState { tone: "pill idle", title, detail: String::new() }
        }
        Some(run) => cluster_status::of(lang, run),
    };
    let page = &session.page;
    let log = page.open.console && page.console == ConsoleTab::Log;
    Top { tone, state: title, detail, log }
}

/// Replaces the status detail about slots with one about keys, if there are keys. A detail about nodes stays.
pub(crate) fn count_keys(top: &mut Top, status: &str) {
    if !status.is_empty() && matches!(top.tone, "pill" | "pill down") {
        status.clone_into(&mut top.detail);
    }
}
