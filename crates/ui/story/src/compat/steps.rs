//! A tour as a list, for articles: a sentence, the steps, and a button for the next one.

use crate::browser;
use crate::icon::{Icon, IconView};
use crate::term::RichText;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::Dialog;
use slotlab_protocol::view::steps::{Step, StepButton, StepStatus, StepsView};
use yew::prelude::*;

/// Properties of [`StepsList`].
#[derive(Properties, PartialEq)]
pub struct StepsListProps {
    /// The tour's steps and their progress.
    pub steps: StepsView,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The steps.
#[component]
pub fn StepsList(StepsListProps { steps, lang, on_msg }: &StepsListProps) -> Html {
    let say = |id: &str| word(*lang, id);
    let close = on_msg.reform(|_| {
        browser::focus_on(".lead");
        Msg::Steps(false)
    });
    html! {
        <section class="first" id="next-step" aria-label={say("steps-title")}>
            <p class="nth">{ &steps.nth }</p>
            <h2 class={classes!("says", steps.news.then_some("news"))}><RichText text={steps.says.clone()} /></h2>
            <ol class="steps">
                { for steps.steps.iter().zip(1..).map(|(step, nth)| step_view(step, nth, *lang, on_msg)) }
            </ol>
            <p class="ways">
                if steps.done {
                    <button class="link" onclick={on_msg.reform(|_| Msg::Dialog(Some(Dialog::Lessons)))}>{ say("steps-lessons") }</button>
                    <button class="link" onclick={on_msg.reform(|_| Msg::Dialog(Some(Dialog::Help)))}>{ say("steps-more") }</button>
                }
                <button class="link quiet" onclick={close}>{ say("steps-close") }</button>
            </p>
        </section>
    }
}

/// Properties of [`NextStep`].
#[derive(Properties, PartialEq)]
pub struct NextStepProps {
    /// The language.
    pub lang: Lang,
    /// The steps.
    pub steps: StepsView,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// Only the next step, for use below content that replaces the list. After the last step it shows the result.
#[component]
pub fn NextStep(NextStepProps { steps, lang, on_msg }: &NextStepProps) -> Html {
    let next = steps.steps.iter().find(|step| step.stands == StepStatus::Current);
    html! {
        <section class="next-step" id="next-step" aria-label={steps.nth.clone()}>
            if let Some(step) = next {
                <p class="mut">{ &steps.nth }</p>
                <b>{ &step.title }</b>
                if !step.says.is_empty() { <p class="more">{ &step.says }</p> }
                if let Some(button) = &step.button { { button_view(button, on_msg) } }
            } else {
                <p><IconView icon={Icon::Check} /><RichText text={steps.says.clone()} /></p>
                <button class="link" onclick={on_msg.reform(|_| Msg::Dialog(Some(Dialog::Lessons)))}>{ word(*lang, "steps-lessons") }</button>
            }
        </section>
    }
}

fn step_view(step: &Step, nth: usize, lang: Lang, on_msg: &Callback<Msg>) -> Html {
    let class = match step.stands {
        StepStatus::Done => "done",
        StepStatus::Current => "cur",
        StepStatus::Later => "later",
    };
    html! {
        <li {class} aria-current={(step.stands == StepStatus::Current).then_some("step")}>
            <span class="n">
                if step.stands == StepStatus::Done {
                    <IconView icon={Icon::Check} /><span class="vh">{ word(lang, "step-done") }</span>
                } else {
                    { nth }
                }
            </span>
            <div>
                <b>{ &step.title }</b>
                if !step.says.is_empty() { <p>{ &step.says }</p> }
                if let Some(button) = &step.button { { button_view(button, on_msg) } }
            </div>
        </li>
    }
}

fn button_view(button: &StepButton, on_msg: &Callback<Msg>) -> Html {
    let (msg, on_msg) = (button.msg.clone(), on_msg.clone());
    let class = if button.danger { "btn danger" } else { "btn pri" };
    let press = move |event: MouseEvent| {
        // After a key press the button disappears with the focus. Focus the text, from where Tab reaches the next step,
        // and not a node, on which the next key would act.
        if event.detail() == 0 {
            browser::focus_on(".lead");
        }
        // The focus does not move, so an open node menu would stay open and keep the simulation paused.
        on_msg.emit(Msg::CloseMenu);
        on_msg.emit(msg.clone());
        // Close a phone's keyboard, which would cover the result.
        if browser::is_touch(&event) {
            browser::leave_field();
        }
    };
    html! {
        // The button disappears once pressed, so it must not take the focus from the prompt.
        <button {class} onmousedown={|event: MouseEvent| event.prevent_default()} onclick={press}>{ button_content(button) }</button>
    }
}

pub(crate) fn button_content(button: &StepButton) -> Html {
    html! {
        <>
            if button.danger { <IconView icon={Icon::Power} /> }
            { &button.label }
            if !button.code.is_empty() { { " " }<code>{ &button.code }</code> }
        </>
    }
}
