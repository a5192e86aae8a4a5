//! The top bar: the lab, the state of the cluster, undo, lessons, sharing, language and More.

use crate::icon::{Icon, IconView};
use crate::lab_store::LabButton;
use crate::more::{Languages, server};
use crate::shared::Shared;
use crate::toast::UndoButton;
use slotlab_protocol::internal::Message;
use slotlab_protocol::internal::diagnosis::DiagnosisMessage;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::class::{AssignmentMsg, ClassMsg};
use slotlab_protocol::page::{Dialog, Panels, Theme};
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::lab_store::LabMenu;
use slotlab_protocol::view::partition::Choice;
use slotlab_protocol::view::top::Top;
use slotlab_protocol::view::undo::Undo;
use slotlab_ui_kit::internal::{use_context_parts, use_dispatch};
use yew::prelude::*;

/// Properties of [`TopBar`].
#[derive(Properties, PartialEq)]
pub struct TopBarProps {
    /// What to show.
    pub top: Shared<Top>,
    /// The open lab and the list of all.
    pub shelf: Shared<LabMenu>,
    /// What can be taken back.
    pub undo: Shared<Undo>,
    /// Which panels are open.
    pub open: Panels,
    /// Whether the page stands in an article.
    pub framed: bool,
    /// Whether a lesson is on the screen.
    pub learns: bool,
    /// Whether that lesson is an exercise of an assignment.
    #[prop_or_default]
    pub in_assignment: bool,
    /// The server versions, with the one that runs selected.
    #[prop_or_default]
    pub servers: Vec<Choice>,
    /// The language.
    pub lang: Lang,
    /// The theme.
    pub theme: Theme,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// The top bar. Everything else is in the menu at its end.
#[component]
pub fn TopBar(props: &TopBarProps) -> Html {
    let TopBarProps { top, shelf: lab_store, undo, framed, learns, lang, on_msg, .. } = props;
    let say = |id: &str| word(*lang, id);
    let dialog = |dialog| on_msg.reform(move |_: MouseEvent| Msg::Dialog(Some(dialog)));
    html! {
        <header class="top">
            <div class="brand">
                <Logo /><h1 class="name">{ say("brand") }</h1>
                if *learns {
                    { back(props.in_assignment, *lang, on_msg) }
                } else {
                    <LabButton shelf={lab_store.clone()} lang={*lang} {on_msg} />
                }
                { server(&props.servers, *lang, on_msg) }
            </div>
            <p class={classes!("state", top.tone)} role="group" title={say("state-for-clients")}>
                <IconView icon={icon(top.tone)} /><span>{ &top.state }</span><i>{ &top.detail }</i><DiagnosisButton {on_msg} />
            </p>
            <nav aria-label={say("panels")}>
                <UndoButton undo={undo.clone()} lang={*lang} {on_msg} />
                if !*framed {
                    <button class="btn bare to-lessons" title={say("lesson-title")} onclick={dialog(Dialog::Lessons)}>
                        <IconView icon={Icon::Book} /><span>{ say("lesson-title") }</span>
                    </button>
                    <button class="btn bare to-share" title={say("share")} onclick={dialog(Dialog::Share)}>
                        <IconView icon={Icon::Share} /><span>{ say("share") }</span>
                    </button>
                }
                if *framed {
                    <button class="ib" aria-label={say("window-open")} title={say("window-open")}
                        onclick={on_msg.reform(|_: MouseEvent| Msg::Window)}><IconView icon={Icon::Window} /></button>
                }
                <Languages lang={*lang} {on_msg} />
                <button class="btn bare to-more" aria-haspopup="dialog" aria-label={say("more-title")} onclick={dialog(Dialog::More)}>
                    <IconView icon={Icon::Menu} /><span>{ say("more-title") }</span>
                </button>
            </nav>
        </header>
    }
}

#[derive(Properties, PartialEq)]
struct DiagnosisButtonProps {
    on_msg: Callback<Msg>,
}

/// Covers the status pill while something is wrong.
#[component]
fn DiagnosisButton(DiagnosisButtonProps { on_msg }: &DiagnosisButtonProps) -> Html {
    let diagnosis = use_context_parts().diagnosis;
    let onclick = use_dispatch(on_msg).reform(|_| Message::Diagnosis(DiagnosisMessage::Open));
    let Some(view) = &*diagnosis else { return Html::from("") };
    html! { <button aria-label={view.title.clone()} title={view.title.clone()} {onclick}><IconView icon={Icon::Help} /></button> }
}

/// The way out of a lesson: to its assignment, or to one's own lab.
#[inline(never)]
fn back(in_assignment: bool, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let (label, msg) = if in_assignment {
        ("assignment-back", ClassMsg::Assignment(AssignmentMsg::List))
    } else {
        ("lesson-back", ClassMsg::Leave)
    };
    html! {
        <button class="btn back" onclick={on_msg.reform(move |_: MouseEvent| Msg::Class(msg.clone()))}>
            <IconView icon={Icon::Left} /><span>{ word(lang, label) }</span>
        </button>
    }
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

/// Three arcs of a ring around a node.
#[component]
pub fn Logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 28 28" aria-hidden="true" fill="none" stroke="currentColor"
            stroke-width="4.5">
            <path d="M15.2 4.07A10 10 0 0 1 23.4 17.4" />
            <path d="M22 19.99A10 10 0 0 1 6 19.99" opacity=".62" />
            <path d="M4.6 17.4A10 10 0 0 1 12.8 4.07" opacity=".34" />
            <circle cx="14" cy="14" r="3" fill="currentColor" stroke="none" />
        </svg>
    }
}
