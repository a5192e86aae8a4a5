//! The page header: the open lab or lesson, the cluster's status, Undo, Learn, Share, the language and More.

use crate::logo::Logo;
use crate::more::Languages;
use crate::undo_button::UndoButton;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::{Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::diagnosis::{DiagnosisMessage, DiagnosisView};
use slotlab_ui_protocol::view::screen::ScreenOptions;
use slotlab_ui_protocol::view::top_bar::TopBar;
use slotlab_ui_protocol::view::undo::Undo;
use yew::prelude::*;

/// Properties of [`Header`].
#[derive(Properties, PartialEq)]
pub struct HeaderProps {
    /// The cluster's status.
    pub top: Shared<TopBar>,
    /// The actions that can be undone and redone.
    pub undo: Shared<Undo>,
    /// The diagnosis, if something is down.
    pub diagnosis: Shared<Option<DiagnosisView>>,
    /// What the screen offers.
    pub options: ScreenOptions,
    /// The open lab or lesson, after the logo.
    pub location: Html,
    /// The button that takes the place of Share.
    pub action: Option<Html>,
    /// Play and the clock, for a window without room for the timeline.
    pub clock: Html,
    /// The language.
    pub lang: Lang,
}

/// The header.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let HeaderProps { top, undo, diagnosis, options, location, action, clock, lang } = props;
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let link = |class: &'static str, icon: Icon, id: &str, dialog: Dialog| {
        html! {
            <button class={classes!("btn", "bare", class)} aria-haspopup="dialog" aria-label={say(id)} title={say(id)}
                onclick={dispatch.reform(move |_: MouseEvent| Message::Page(PageMessage::Dialog(Some(dialog))))}>
                <IconView {icon} /><span>{ say(id) }</span>
            </button>
        }
    };
    html! {
        <header class="top">
            <div class="brand"><Logo /><h1 class="name">{ say("brand") }</h1>{ location.clone() }</div>
            if options.has_status {
                <p class={classes!("state", top.tone, (!top.detail.is_empty()).then_some("has-detail"))} role="group" title={say("state-for-clients")}>
                    <IconView icon={icon(top.tone)} /><span>{ &top.state }</span><i>{ &top.detail }</i>
                    if let Some(it) = &**diagnosis { { diagnosis_button(it, &dispatch) } }
                </p>
            }
            <nav aria-label={say("panels")}>
                { clock.clone() }
                if options.has_undo { <UndoButton undo={undo.clone()} lang={*lang} /> }
                if options.has_site_links {
                    { link("to-lessons", Icon::Book, "lesson-title", Dialog::Lessons) }
                    { action.clone().unwrap_or_else(|| link("to-share", Icon::Share, "share", Dialog::Share)) }
                } else if options.has_exits && !options.hides_cause {
                    <button class="ib" aria-label={say("window-open")} title={say("window-open")}
                        onclick={dispatch.reform(|_: MouseEvent| Message::Share(ShareMessage::OpenInWindow))}><IconView icon={Icon::Window} /></button>
                }
                <Languages lang={*lang} />
                { link("to-more", Icon::Menu, "more-title", Dialog::More) }
            </nav>
        </header>
    }
}

/// A button over the status pill that opens the diagnosis.
fn diagnosis_button(view: &DiagnosisView, dispatch: &Callback<Message>) -> Html {
    let onclick = dispatch.reform(|_| Message::Diagnosis(DiagnosisMessage::Open));
    html! { <button aria-label={view.title.clone()} title={view.title.clone()} {onclick}><IconView icon={Icon::Help} /></button> }
}

fn icon(tone: &str) -> Icon {
    match tone {
        "pill down" => Icon::Stop,
        "pill warn" => Icon::Warning,
        "pill held" => Icon::Pause,
        "pill idle" => Icon::Info,
        _ => Icon::Check,
    }
}
