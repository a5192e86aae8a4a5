//! The bar with the tabs Nodes, Keys and Failures.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::tab_keys::next_tab;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab, Tabs};
use yew::prelude::*;

/// The id of the open tab's panel.
pub(super) const PANEL_ID: &str = "tab-panel";

#[derive(Properties, PartialEq)]
pub(super) struct BarProps {
    pub(super) tabs: Tabs,
    pub(super) open: Option<ControlTab>,
    pub(super) lang: Lang,
}

/// The tab bar. It is a single tab stop, and the arrow keys open the other tabs.
#[component]
pub(super) fn Bar(BarProps { tabs, open, lang }: &BarProps) -> Html {
    let on_open = use_dispatch().reform(|tab| Message::Bar(BarMessage::Open(tab)));
    let tabs: Vec<ControlTab> = tabs.iter().collect();
    let button = |(index, &tab): (usize, &ControlTab)| {
        let icon = match tab {
            ControlTab::Nodes => Icon::Nodes,
            ControlTab::Keys => Icon::Key,
            ControlTab::Failures => Icon::Bolt,
        };
        let label = tab.label();
        let (onclick, on_open) = (on_open.reform(move |_| tab), on_open.clone());
        let tabs = tabs.clone();
        let onkeydown = move |event: KeyboardEvent| {
            if let Some(next) = next_tab(&event, &tabs, index) {
                browser::focus(&tab_id(next));
                on_open.emit(next);
            }
        };
        let is_open = *open == Some(tab);
        let tabindex = if open.map_or(index == 0, |_| is_open) { "0" } else { "-1" };
        html! {
            <button id={tab_id(tab)} role="tab" aria-selected={is_open.to_string()} aria-controls={is_open.then_some(PANEL_ID)} {tabindex}
                {onclick} {onkeydown}>
                <IconView {icon} />{ word(*lang, label) }
            </button>
        }
    };
    html! {
        <nav class="control-bar" aria-label={word(*lang, "bar-name")}>
            <div role="tablist">{ for tabs.iter().enumerate().map(button) }</div>
        </nav>
    }
}

fn tab_id(tab: ControlTab) -> String {
    format!("tab-{}", tab.name())
}
