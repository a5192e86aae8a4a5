//! The text column of the topic "Build a cluster": the layout's fields, or the field for a pasted transcript.

use crate::create_steps;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::buttons::DropDown;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::file_chooser::ChooseFiles;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::{filter_messages, value};
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage};
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::builder::{BuildView, LayoutForm, NumberField};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct BuilderProps {
    pub(crate) builder: Shared<Option<BuildView>>,
    pub(crate) lang: Lang,
}

#[component]
pub(crate) fn Builder(BuilderProps { builder, lang }: &BuilderProps) -> Html {
    let dispatch = use_dispatch();
    let pasted = use_mut_ref(String::new);
    let content = match &**builder {
        Some(BuildView::Form(layout)) => form(layout, *lang, &dispatch),
        Some(BuildView::Steps(step)) => {
            return html! { <create_steps::CreateStepCard step={step.clone()} lang={*lang} /> };
        }
        Some(BuildView::Paste(error)) => {
            let (typed, text) = (pasted.clone(), pasted.borrow().clone());
            let oninput = Callback::from(move |event: InputEvent| _ = typed.replace(value(&event)));
            let explain =
                dispatch.reform(move |_| steps(CreateStepsMessage::Paste(pasted.borrow().clone())));
            paste(error, text, (oninput, explain), *lang, &dispatch)
        }
        _ => html! {},
    };
    html! { <div class="builder">{ content }</div> }
}

fn steps(msg: CreateStepsMessage) -> Message {
    Message::Build(BuildMessage::Steps(msg))
}

fn form(form: &LayoutForm, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let button = |class: &'static str, id: &str, msg: Message| {
        html! { <button {class} onclick={dispatch.reform(move |_| msg.clone())}>{ word(lang, id) }</button> }
    };
    html! {
        <>
            <h2 id="build-title" tabindex="-1">{ word(lang, "build-title") }</h2>
            <p class="sec intro">{ word(lang, "build-intro") }</p>
            { for form.fields.iter().map(|it| field(it, lang, dispatch)) }
            <div class="build-server"><DropDown label={word(lang, "server-version")} choices={form.servers.clone()} /></div>
            <div class="build-actions">
                <p class="bad" id="build-error" tabindex="-1" role="alert">{ &form.error }</p>
                { button("btn pri", "build-create", Message::Build(BuildMessage::Create)) }
                { button("btn", "build-steps", steps(CreateStepsMessage::OpenForLayout)) }
            </div>
            <p class="mut">{ word(lang, "build-replaces") }</p>
            <ul class="build-checks" aria-live="polite">{ for form.checks.iter().map(check) }</ul>
            <p class="build-links">
                { button("link", "build-of-lab", steps(CreateStepsMessage::OpenForLab(String::new()))) }
                { button("link", "build-paste", steps(CreateStepsMessage::Paste(String::new()))) }
                { button("link", "build-download", Message::Build(BuildMessage::Download)) }
            </p>
            if let Some(command) = &form.command {
                <code class="build-command" tabindex="0">{ command }</code>
                { button("btn", "build-copy", Message::Share(ShareMessage::Copy(command.clone()))) }
            } else {
                <p class="sec">{ word(lang, "build-script") }</p>
            }
        </>
    }
}

fn field(number: &NumberField, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let (field, [lower, higher]) = (number.field, number.neighbours);
    let set = move |text: String| Message::Build(BuildMessage::Set(field, text));
    let step = |id: &str, sign: char, to: usize| {
        let label = text(lang, id, &[("field", number.label.as_str().into())]);
        html! { <button tabindex="-1" aria-label={label} onclick={dispatch.reform(move |_| set(to.to_string()))}>{ sign }</button> }
    };
    let onkeydown = filter_messages(dispatch, move |event: KeyboardEvent| {
        let to = match event.key().as_str() {
            "ArrowUp" => higher,
            "ArrowDown" => lower,
            _ => return None,
        };
        event.prevent_default();
        Some(set(to.to_string()))
    });
    html! {
        <div class="number-field">
            <p><b>{ &number.label }</b><small>{ &number.note }</small></p>
            <span>
                { step("build-less", '−', lower) }
                <input role="spinbutton" inputmode="numeric" autocomplete="off" maxlength="7" aria-label={number.label.clone()}
                    aria-valuenow={number.text.clone()} value={number.text.clone()} {onkeydown}
                    oninput={dispatch.reform(move |event: InputEvent| set(value(&event)))} />
                { step("build-more", '+', higher) }
            </span>
        </div>
    }
}

/// One line of the layout's checklist, from whether it passes, its title and the reason.
fn check((passes, title, reason): &(bool, String, String)) -> Html {
    let (icon, class) = if *passes { (Icon::Check, "") } else { (Icon::Warning, "wrn") };
    html! { <li><IconView {icon} {class} /><b {class}>{ title }</b>{ " " }<span>{ reason }</span></li> }
}

fn paste(
    error: &str,
    text: String,
    (oninput, explain): (Callback<InputEvent>, Callback<MouseEvent>),
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    html! {
        <>
            <h2 id="build-title" tabindex="-1">{ word(lang, "create-paste") }</h2>
            <p class="sec">{ word(lang, "create-paste-note") }</p>
            <textarea id="create-output" class="field mono" rows="8" wrap="off" spellcheck="false" autocapitalize="off"
                aria-labelledby="build-title" defaultvalue={text} {oninput} />
            <p class="bad" role="alert">{ error }</p>
            <p class="row-of">
                <button class="btn pri" onclick={explain}>{ word(lang, "create-paste-explain") }</button>
                <ChooseFiles label={word(lang, "key-list-file")} />
                <button class="btn" onclick={dispatch.reform(|_| steps(CreateStepsMessage::Close))}>{ word(lang, "create-close") }</button>
            </p>
        </>
    }
}
