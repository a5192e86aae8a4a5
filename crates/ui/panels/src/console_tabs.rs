//! The tabs of the panel above the prompt: the console, the two logs and the files.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PageMessage};
use slotlab_ui_protocol::page::{ConsoleTab, Panel};
use slotlab_ui_protocol::view::screen::ScreenOptions;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ConsoleTabsProps {
    /// The open tab; `None` for the files.
    pub(crate) open: Option<ConsoleTab>,
    pub(crate) screen: ScreenOptions,
    pub(crate) lang: Lang,
}

#[component]
pub(crate) fn ConsoleTabs(ConsoleTabsProps { open, screen, lang }: &ConsoleTabsProps) -> Html {
    let dispatch = use_dispatch();
    let tab = |tab: Option<ConsoleTab>, label: String| {
        let onclick = dispatch.reform(move |_| {
            tab.map_or(Message::Page(PageMessage::ShowPanel(Panel::Files)), |it| {
                Message::Console(ConsoleMessage::ShowTab(it))
            })
        });
        html! { <button role="tab" aria-selected={(*open == tab).to_string()} {onclick}>{ label }</button> }
    };
    html! {
        <div role="tablist" class="tablist" aria-label={word(*lang, "console")}>
            if open.is_some() || screen.has_prompt {
                { tab(Some(ConsoleTab::Cli), word(*lang, "console")) }
                { tab(Some(ConsoleTab::Log), word(*lang, "console-log")) }
                { tab(Some(ConsoleTab::Compose), "docker compose".into()) }
            }
            if open.is_none() || screen.has_files { { tab(None, word(*lang, "files")) } }
        </div>
    }
}
