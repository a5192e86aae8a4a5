//! The tabs of the side panel, where the window has no room for a column for each panel.

use crate::focus::step_among;
use crate::shared::Shared;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::internal::{Message, Navigation};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::navigation::{NavigationView, SideTab};
use slotlab_ui_kit::internal::use_dispatch;
use yew::prelude::*;

/// Properties of [`SideTabs`].
#[derive(Properties, PartialEq)]
pub struct SideTabsProps {
    /// The tabs, and which of them is selected.
    pub navigation: Shared<NavigationView>,
    /// The language.
    pub lang: Lang,
    /// Receives what the user does.
    pub on_msg: Callback<Msg>,
}

/// The row of tabs.
#[component]
pub fn SideTabs(SideTabsProps { navigation, lang, on_msg }: &SideTabsProps) -> Html {
    let dispatch = use_dispatch(on_msg);
    let tab = |&tab: &SideTab| {
        let onclick = dispatch.reform(move |_| Message::Navigate(Navigation::Tab(tab)));
        html! { <button role="tab" aria-selected={(tab == navigation.front).to_string()} {onclick}>{ word(*lang, tab.label()) }</button> }
    };
    html! {
        <nav class="tabs side-bar" aria-label={word(*lang, "side-tabs")}>
            <div class="tablist" role="tablist" onkeydown={|event| step_among(&event, "[role=tab]", false)}>
                { for navigation.tabs.iter().map(tab) }
            </div>
        </nav>
    }
}
