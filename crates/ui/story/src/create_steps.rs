//! `--cluster create` step by step: one step's text and output, and the bar that leads through the steps.

use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_kit::buttons::{DropDown, buttons};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::step_among;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::filter_messages;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_kit::topic_card::TopicCard;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage};
use slotlab_ui_protocol::view::builder::{BuildView, CreateStepView, OutputLine};
use slotlab_ui_protocol::view::button::Button;
use yew::prelude::*;

fn steps(msg: CreateStepsMessage) -> Message {
    Message::Build(BuildMessage::Steps(msg))
}

#[derive(Properties, PartialEq)]
pub(crate) struct CreateStepProps {
    pub(crate) step: CreateStepView,
    pub(crate) lang: Lang,
}

/// The card has a step's first paragraph and its lines of output. Details has the other paragraphs.
#[component]
pub(crate) fn CreateStepCard(CreateStepProps { step, lang }: &CreateStepProps) -> Html {
    let dispatch = use_dispatch();
    let (lang, is_open) = (*lang, use_state(|| false));
    let send = |msg: CreateStepsMessage| dispatch.reform(move |_: MouseEvent| steps(msg.clone()));
    let place = [("nth", (step.step + 1).into()), ("count", step.names.len().into())];
    let line = |(nth, line): (usize, &OutputLine)| {
        html! {
            <button key={line.index} class={classes!("output-line", line.class.clone())} tabindex={if nth == 0 { "0" } else { "-1" }}
                onclick={send(CreateStepsMessage::GoToLine(line.index))}>{ &line.text }</button>
        }
    };
    let toggle = if step.has_all_lines { "create-step-lines" } else { "create-all-lines" };
    let paragraphs = step.paragraphs.iter().take(if *is_open { usize::MAX } else { 1 });
    let (label, title) = (Html::from(text(lang, "create-place", &place)), step.title.clone());
    let close = Some((word(lang, "create-close"), send(CreateStepsMessage::Close)));
    html! {
        <TopicCard class="create-step" {label} title_id="build-title" {title} is_open={is_open.clone()} {close} {lang}>
            <div aria-live="polite">{ for paragraphs.map(|text| html! { <p class="card-text"><RichText text={text.clone()} /></p> }) }</div>
            <section class="create-output" aria-label={word(lang, "create-lines")}>
                <p>
                    <b>{ word(lang, "create-lines") }</b>
                    <button class="link quiet" onclick={send(CreateStepsMessage::AllLines(!step.has_all_lines))}>{ word(lang, toggle) }</button>
                </p>
                <div onkeydown={|event| step_among(&event, ".output-line", false)}>{ for step.lines.iter().enumerate().map(line) }</div>
            </section>
            { buttons(&step.buttons, &dispatch) }
        </TopicCard>
    }
}

/// Properties of [`StepBar`].
#[derive(Properties, PartialEq)]
pub struct StepBarProps {
    /// The state of the "Build a cluster" topic.
    pub builder: Shared<Option<BuildView>>,
    /// The language.
    pub lang: Lang,
}

/// The bar of all steps, which replaces the timeline. It is empty while no step is shown.
#[component]
pub fn StepBar(StepBarProps { builder, lang }: &StepBarProps) -> Html {
    let dispatch = use_dispatch();
    let Some(BuildView::Steps(step)) = &**builder else { return Html::from("") };
    let go = |to: Option<usize>| {
        filter_messages(&dispatch, move |_: MouseEvent| {
            to.map(CreateStepsMessage::GoToStep).map(steps)
        })
    };
    let (previous, next) =
        (step.step.checked_sub(1), Some(step.step + 1).filter(|it| *it < step.names.len()));
    let choice = |(index, name): (usize, &String)| Button {
        is_on: index == step.step,
        ..Button::new(format!("{} {name}", index + 1), steps(CreateStepsMessage::GoToStep(index)))
    };
    let choices: Vec<Button> = step.names.iter().enumerate().map(choice).collect();
    let item = |(index, it): (usize, &Button)| {
        html! { <li><button class="btn" aria-current={it.is_on.then_some("step")} onclick={go(Some(index))}>{ &it.label }</button></li> }
    };
    let plays = !step.is_playing;
    let (icon, play) = if plays { (Icon::Play, "go-play") } else { (Icon::Pause, "go-pause") };
    html! {
        <nav class="step-bar" aria-label={word(*lang, "create-steps")}>
            <button class="ib" aria-label={word(*lang, "create-previous")} title={word(*lang, "create-previous")}
                aria-description={previous.is_none().then(|| word(*lang, "disabled-first-step"))}
                aria-disabled={previous.is_none().to_string()} onclick={go(previous)}><IconView icon={Icon::Back} /></button>
            <button class="ib" aria-label={word(*lang, play)} title={word(*lang, play)}
                onclick={dispatch.reform(move |_| steps(CreateStepsMessage::Play(plays)))}><IconView {icon} /></button>
            <ol>{ for choices.iter().enumerate().map(item) }</ol>
            <DropDown label={word(*lang, "create-steps")} choices={choices.clone()} />
            <button class="btn pri" aria-disabled={next.is_none().to_string()} onclick={go(next)}
                aria-description={next.is_none().then(|| word(*lang, "disabled-last-step"))}>{ word(*lang, "pace-next") }</button>
        </nav>
    }
}
