//! The design editor: its caption, tray, settings and hosts, and the steps of a played failure.

mod board;
mod gestures;
mod results;

pub use board::picture;
pub use results::{DesignResults, TestButton};

use crate::dispatch::use_dispatch;
use crate::icon::{Icon, IconView};
use crate::shared::Shared;
use crate::{buttons, input};
use gestures::{Gestures, item_id, use_gestures};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::design::{
    Board, DesignMessage, DesignView, Editing, Item, PlaybackView, SettingField, Target,
};
use yew::prelude::*;

/// Properties of [`DesignStage`], [`TestButton`] and [`DesignResults`].
#[derive(Properties, PartialEq)]
pub struct DesignProps {
    /// The design, if one is open.
    pub design: Shared<Option<DesignView>>,
    /// The language.
    pub lang: Lang,
}

/// The editor, in place of the stage.
#[component]
pub fn DesignStage(DesignProps { design, lang }: &DesignProps) -> Html {
    let dispatch = use_dispatch();
    let lang = *lang;
    let send = dispatch.reform(Message::Design);
    let gestures = use_gestures(design, &send);
    let (Some(view), Some(board)) = (&**design, gestures.board()) else { return Html::from("") };
    html! {
        <div class={classes!("design-stage", board.is_compact.then_some("is-compact"))} ref={gestures.root.clone()}
            onkeydown={gestures.on(Gestures::key)} onpointermove={gestures.on(Gestures::drag)}
            onpointerup={gestures.on(Gestures::release)} onpointercancel={gestures.on(|it, _| it.cancel())}>
            <div class="design-caption" role="status">
                if !view.title.is_empty() { <h2>{ &view.title }</h2> }
                { " " }{ &view.caption }
            </div>
            if board.editing != Editing::Nothing {
                <div class="design-tools">
                    if board.editing == Editing::Nodes { { tray(board, &gestures, lang) } }
                    <>{ for view.settings.iter().enumerate().map(|(index, it)| setting(index, it, &send)) }</>
                    <p>{ &view.hint }</p>
                    <>{ for view.reset.iter().map(|it| buttons::button(it, &dispatch)) }</>
                </div>
            }
            <div class="design-scroll">{ board::editable(board, &gestures, lang) }</div>
            if let Some(playback) = &view.playback { { steps(playback, lang, &send) } }
            { board::dragged(board, &gestures) }
        </div>
    }
}

fn tray(board: &Board, gestures: &Gestures, lang: Lang) -> Html {
    let source = |item: Item, class: &'static str, label: &str| {
        html! {
            <button class="btn" id={item_id(item)} aria-pressed={(gestures.held() == Some(item)).to_string()}
                onpointerdown={gestures.on(move |it, event| it.grab(item, &event))}
                onclick={gestures.on(move |it, event: MouseEvent| it.press(item, event.detail() == 0))}>
                <IconView icon={Icon::Plus} /><i {class} />{ word(lang, label) }
            </button>
        }
    };
    html! {
        <div class="design-tray" role="group" aria-label={word(lang, "board-tray")}>
            { source(Item::NewMaster, "is-master", "board-new-master") }
            { source(Item::NewReplica, "is-replica", "board-new-replica") }
            if let Some(node) = gestures.held().and_then(|it| board.node(it)) {
                <button class={classes!("design-remove", gestures.class(Target::Tray))} onclick={gestures.on(|it, _| it.drop_on(Target::Tray))}>
                    <IconView icon={Icon::Trash} />{ text(lang, "board-remove", &[("node", node.name.as_str().into())]) }
                </button>
            }
        </div>
    }
}

fn setting(index: usize, field: &SettingField, send: &Callback<DesignMessage>) -> Html {
    let onchange = send.reform(move |event: Event| {
        DesignMessage::Set(index, input::value(&event).parse().unwrap_or_default())
    });
    // An option that was chosen by hand ignores its attribute, so each value gets new options.
    let option = |(value, label): &(u32, String)| {
        html! { <option key={format!("{value} {}", field.value)} value={value.to_string()} selected={*value == field.value}>{ label }</option> }
    };
    html! {
        <label class="design-setting">
            <span>{ &field.label }</span><select {onchange}>{ for field.choices.iter().map(option) }</select>
        </label>
    }
}

fn steps(playback: &PlaybackView, lang: Lang, send: &Callback<DesignMessage>) -> Html {
    let (current, count) = (playback.step, playback.steps.len());
    let (icon, label) = match playback.is_playing {
        true => (Icon::Pause, "board-pause"),
        false if current + 1 < count => (Icon::Play, "board-continue"),
        false => (Icon::Play, "board-again"),
    };
    let step = |(index, label): (usize, &String)| {
        html! {
            <button key={index} class={classes!("btn", "design-step", (1 < index.abs_diff(current)).then_some("is-far"))} title={label.clone()}
                aria-current={(index == current).then_some("step")} onclick={send.reform(move |_| DesignMessage::Step(index))}>
                <i>{ index + 1 }</i><span>{ label }</span>
            </button>
        }
    };
    html! {
        <div class={classes!("design-steps", (3 < count).then_some("has-many"))}>
            <button class="btn" onclick={send.reform(|_| DesignMessage::TogglePlay)}><IconView {icon} /><span>{ word(lang, label) }</span></button>
            <>{ for playback.steps.iter().enumerate().map(step) }</>
            <button class="btn bare" aria-label={word(lang, "board-close")} title={word(lang, "board-close")} onclick={send.reform(|_| DesignMessage::Close)}>
                <IconView icon={Icon::Cross} />
            </button>
        </div>
    }
}
