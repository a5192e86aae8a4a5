//! Presentation mode: text slides, the slide position in the header, and the keys of a presenter's remote control.

mod remote;
mod slide;

use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::view::presentation::{
    PresentationMessage, PresentationView, SlideContent,
};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct PresentationProps {
    pub(super) parts: Parts,
}

/// Whether a slide of text takes the place of the column and the stage.
pub(super) fn has_text_slide(parts: &Parts) -> bool {
    parts.presentation.iter().any(|it| matches!(it.content, SlideContent::Text(_)))
}

/// The listener for the remote control's keys, and the text slide if there is one.
#[component]
pub(super) fn Presentation(PresentationProps { parts }: &PresentationProps) -> Html {
    let dispatch = use_dispatch();
    use_effect(remote::fit_text);
    let text = (*parts.presentation).as_ref().zip((*parts.lesson_part).as_ref());
    html! {
        <>
            <remote::Remote />
            if let Some((PresentationView { content: SlideContent::Text(text), slide: index, .. }, class)) = text {
                { slide::view(text, *index, class, parts.outline.lang, &dispatch) }
            }
        </>
    }
}

#[inline(never)]
pub(super) fn position(view: &PresentationView) -> Html {
    html! {
        <>
            <p class="lesson-name"><b>{ if view.section.is_empty() { &view.title } else { &view.section } }</b></p>
            <p class="slide-position">
                <meter max={view.slides.len().to_string()} value={(view.slide + 1).to_string()} aria-hidden="true" />{ &view.position }
            </p>
        </>
    }
}

#[inline(never)]
pub(super) fn end_button(view: &PresentationView, dispatch: &Callback<Message>) -> Html {
    html! {
        <button class="btn bare" id="end-presentation" aria-label={view.end_label.clone()} onclick={dispatch.reform(|_| Message::Lessons(LessonsMessage::Leave))}>
            <IconView icon={Icon::Cross} /><span>{ &view.end_label }</span>
        </button>
    }
}

pub(super) fn slide_buttons(view: &PresentationView, dispatch: &Callback<Message>) -> Vec<Html> {
    let button = |(index, title): (usize, &String)| {
        let onclick = dispatch
            .reform(move |_: MouseEvent| Message::Presentation(PresentationMessage::GoTo(index)));
        html! { <button class="btn" aria-current={(index == view.slide).then_some("step")} {onclick}>{ format!("{}. {title}", index + 1) }</button> }
    };
    view.slides.iter().enumerate().map(button).collect()
}
