//! The console: the prompt at the foot of the page, and the panel that opens above it.
//!
//! A click anywhere in it that selects no text puts the cursor into the prompt. The panel stays at its last
//! line unless the reader has scrolled away from it.

use crate::console_tabs::ConsoleTabs;
use crate::lines::{Lines, focus_last_line, key_handler};
use crate::prompt::Prompt;
use crate::splitter::Splitter;
use slotlab_common::i18n::{Lang, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::{filter_messages, value};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PageMessage, PlaybackMessage};
use slotlab_ui_protocol::page::{ConsoleTab, Panel};
use slotlab_ui_protocol::view::console::Console;
use slotlab_ui_protocol::view::screen::ScreenOptions;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Properties of [`ConsoleView`].
#[derive(Properties, PartialEq)]
pub struct ConsoleViewProps {
    /// The console's lines, prompt and selected tab.
    pub console: Shared<Console>,
    /// Decides which tabs are offered.
    pub screen: ScreenOptions,
    /// The language.
    pub lang: Lang,
}

/// The console.
#[component]
pub fn ConsoleView(ConsoleViewProps { console, screen, lang }: &ConsoleViewProps) -> Html {
    html! {
        <section class="con" aria-label={word(*lang, "console")} onclick={focus_prompt} onmousedown={keep_focus}>
            if console.open {
                <PanelView console={console.clone()} screen={*screen} lang={*lang} />
            }
            <Prompt console={console.clone()} lang={*lang} />
        </section>
    }
}

fn focus_prompt(event: MouseEvent) {
    if browser::is_background_click(&event) {
        browser::focus("cli");
    }
}

/// On a phone the row collapses when its field loses the focus, which would move a button away during the press.
fn keep_focus(event: MouseEvent) {
    let button = event
        .target_dyn_into::<Element>()
        .and_then(|it| it.closest(".prompt-row :is(.btn, .ib)").ok()?);
    if button.is_some() && browser::focus_matches("#cli") {
        event.prevent_default();
    }
}

/// Within this many pixels of the end, the panel keeps scrolling to new lines.
const AUTOSCROLL_MARGIN: i32 = 24;

#[component]
fn PanelView(ConsoleViewProps { console, screen, lang }: &ConsoleViewProps) -> Html {
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let panel = use_node_ref();
    let body = use_node_ref();
    let at_end = use_state(|| true);
    {
        let (panel, height) = (panel.clone(), console.height);
        use_effect_with(height, move |height| browser::set_height(&panel, *height));
    }
    let went = use_mut_ref(|| false);
    {
        // A scroll event comes a frame late, and new lines can come before it.
        let end_top = use_mut_ref(|| 0);
        let has_left = |it: HtmlElement| it.scroll_top() < *end_top.borrow() && !is_at_end(&it);
        let follows = *at_end && !body.cast().is_some_and(has_left);
        let (body, went) = (body.clone(), went.clone());
        use_effect_with(console.clone(), move |_| {
            if follows {
                scroll_to_end(&body);
                end_top.replace(body.cast().map_or(0, |it: HtmlElement| it.scroll_top()));
            }
            if went.take() {
                focus_last_line(&body);
            }
        });
    }
    let on_seek = dispatch.reform(move |at| {
        went.replace(true);
        Message::Playback(PlaybackMessage::Seek(at))
    });
    {
        let (body, at_end) = (body.clone(), at_end.clone());
        use_effect_with(console.tab, move |_| {
            scroll_to_end(&body);
            at_end.set(true);
        });
    }
    {
        // Sending a command scrolls to the end, so that its reply is visible.
        let (body, at_end) = (body.clone(), at_end.clone());
        use_effect_with(console.prompt.line.is_empty(), move |sent| {
            if *sent {
                scroll_to_end(&body);
                at_end.set(true);
            }
        });
    }
    let scrolled = {
        let (body, at_end) = (body.clone(), at_end.clone());
        Callback::from(move |_: Event| {
            let Some(body) = body.cast::<HtmlElement>() else { return };
            if is_at_end(&body) != *at_end {
                at_end.set(!*at_end);
            }
        })
    };
    let read = key_handler(&body);
    let go_to_end = {
        let body = body.clone();
        Callback::from(move |_: MouseEvent| scroll_to_end(&body))
    };
    html! {
        <div class="panel-con" ref={panel}>
            if !screen.hides_cause {
                <Splitter height={console.height} max_height={console.max_height} lang={*lang} />
                <div class="tabs">
                    <ConsoleTabs open={Some(console.tab)} screen={*screen} lang={*lang} />
                    <span class="grow" />
                    if console.tab == ConsoleTab::Cli { { cli_toolbar(console, *lang, &dispatch) } }
                    if console.tab == ConsoleTab::Compose { { compose_toolbar(console, *lang, &dispatch) } }
                    <button class="ib" aria-label={say("shell-close")} title={say("shell-close")}
                        onclick={dispatch.reform(|_| Message::Page(PageMessage::TogglePanel(Panel::Console)))}><IconView icon={Icon::Cross} /></button>
                </div>
            }
            <div class="body" ref={body} role="tabpanel" tabindex="0" aria-label={say("console")} onscroll={scrolled} onkeydown={read}>
                <Lines console={console.clone()} {on_seek} />
                if console.lines.is_empty() { <p class="none">{ say(empty_text_id(console.tab)) }</p> }
            </div>
            if !*at_end {
                <button class="btn to-end" onclick={go_to_end}><IconView icon={Icon::Down} />{ say("shell-to-end") }</button>
            }
        </div>
    }
}

fn is_at_end(body: &HtmlElement) -> bool {
    body.scroll_height() - body.scroll_top() - body.client_height() < AUTOSCROLL_MARGIN
}

fn scroll_to_end(body: &NodeRef) {
    if let Some(body) = body.cast::<HtmlElement>() {
        body.set_scroll_top(body.scroll_height());
    }
}

fn empty_text_id(tab: ConsoleTab) -> &'static str {
    match tab {
        ConsoleTab::Cli => "cli-empty",
        ConsoleTab::Log | ConsoleTab::Compose => "log-empty",
    }
}

fn cli_toolbar(console: &Console, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let follow = !console.follows_redirects;
    let label = word(lang, "follow");
    let choose = filter_messages(dispatch, |event: Event| {
        let chosen = value(&event);
        Some(match chosen.parse() {
            Ok(node) => Message::Console(ConsoleMessage::OpenTerminal(ContainerIx(node))),
            // The option is a command line that opens a shell inside an unreachable node.
            Err(_) if chosen.contains(' ') => Message::Console(ConsoleMessage::RunLine(chosen)),
            Err(_) => return None,
        })
    });
    html! {
        <div class="tools">
            <button class="switch" role="switch" aria-checked={console.follows_redirects.to_string()}
                aria-label={label.clone()} title={label} onclick={dispatch.reform(move |_| Message::Console(ConsoleMessage::FollowRedirects(follow)))}>
                <i /><code>{ "-c" }</code>
            </button>
            <select class="select" aria-label={word(lang, "ask-node")} onchange={choose}>
                if console.choices.iter().all(|(.., chosen)| !chosen) { <option selected={true}>{ "$" }</option> }
                { for console.choices.iter().map(|(ix, name, chosen)| html! {
                    <option value={ix.0.to_string()} selected={*chosen}>{ name }</option>
                }) }
                if !console.access_commands.is_empty() {
                    <optgroup label={word(lang, "ask-inside")}>
                        { for console.access_commands.iter().map(|line| html! { <option value={line.clone()}>{ line }</option> }) }
                    </optgroup>
                }
            </select>
        </div>
    }
}

/// The toolbar of the `docker compose logs` tab: a button that replays the boot, and a filter by service.
fn compose_toolbar(console: &Console, lang: Lang, dispatch: &Callback<Message>) -> Html {
    if console.services.is_empty() {
        return html! {};
    }
    let choose = filter_messages(dispatch, |event: Event| {
        Some(Message::Page(PageMessage::FilterLogs(value(&event).parse().ok().map(ContainerIx))))
    });
    let shows_all = console.services.iter().all(|(.., chosen)| !chosen);
    html! {
        <div class="tools">
            <button class="btn" onclick={dispatch.reform(|_| Message::Console(ConsoleMessage::WatchBoot))}>
                <IconView icon={Icon::Start} /><span>{ word(lang, "shell-watch-boot") }</span>
            </button>
            <select class="select" aria-label={word(lang, "logs-of")} onchange={choose}>
                <option value="" selected={shows_all}>{ word(lang, "logs-all") }</option>
                { for console.services.iter().map(|(ix, name, chosen)| html! {
                    <option value={ix.0.to_string()} selected={*chosen}>{ name }</option>
                }) }
            </select>
        </div>
    }
}
