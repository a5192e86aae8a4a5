//! The top bar: the state of the cluster.

use crate::Session;
use crate::picture::stage::view::data::wording::text_with_count;
use crate::simulation::run::view::cluster_status;
use crate::simulation::run::view::cluster_status::PillState;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::page::{ConsoleTab, Page, Topic};
use slotlab_ui_protocol::view::data::{DataView, KeyTotals};
use slotlab_ui_protocol::view::top_bar::TopBar;

/// In a narrower or lower window the status has room for two or three words of detail. In pixels.
const WIDE_HEADER: (f64, f64) = (900.0, 600.0);

/// The top bar of a session.
pub fn draw(session: &Session) -> TopBar {
    let lang = session.page.lang;
    let PillState { tone, title, detail } = match &session.run {
        _ if session.navigation.topic == Topic::Build => {
            let id = if session.tools.builder.steps().is_some() {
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
        Some(run) => {
            cluster_status::for_client(lang, run, session.current_client(run).own_view.as_ref())
        }
    };
    let page = &session.page;
    let is_log_open = page.open.console && page.console == ConsoleTab::Log;
    TopBar { tone, state: title, detail, is_log_open }
}

/// Puts the count of keys into the status, if there are keys. A detail that names nodes stays in front of it.
pub(crate) fn count_keys(top_bar: &mut TopBar, data: &DataView, page: &Page) {
    let has_count = !data.status.is_empty() && top_bar.tone != "pill idle";
    if page.window_size.0 < WIDE_HEADER.0 || page.window_size.1 < WIDE_HEADER.1 {
        let has_nodes_down =
            top_bar.tone == "pill weak" && data.totals.served == data.totals.total();
        if !has_nodes_down {
            top_bar.detail =
                if has_count { short_count(page.lang, data.totals) } else { String::new() };
        }
    } else if has_count {
        let names_nodes = top_bar.tone == "pill weak"
            || !data.is_own_view && !matches!(top_bar.tone, "pill" | "pill down");
        let nodes = Some(&top_bar.detail).filter(|it| names_nodes && !it.is_empty());
        top_bar.detail =
            nodes.map_or_else(|| data.status.clone(), |it| format!("{it} · {}", data.status));
    }
}

/// The one count that matters most.
fn short_count(lang: Lang, keys: KeyTotals) -> String {
    let (id, count) = match keys {
        KeyTotals { unavailable: 1.., .. } => ("data-unavailable", keys.unavailable),
        KeyTotals { lost: 1.., .. } => ("data-lost", keys.lost),
        _ => ("data-keys", keys.served),
    };
    text_with_count(lang, id, count as u32)
}
