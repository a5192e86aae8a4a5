//! Released components for the course: the card that offers it, and a header with the open chapter and the progress.

use crate::icon::{Icon, IconView};
use slotlab_protocol::i18n::Lang;
use slotlab_protocol::msg::Msg;
use slotlab_ui_kit::course_bars::course_bars;
use slotlab_ui_kit::internal::use_context_parts;
use yew::prelude::*;

/// Properties of [`CourseOffer`] and [`CourseHeader`].
#[derive(Properties, PartialEq)]
pub struct CourseProps {
    /// The language.
    pub lang: Lang,
    /// Receives the learner's messages.
    pub on_msg: Callback<Msg>,
}

/// The card that starts or continues the course.
#[component]
pub fn CourseOffer(CourseProps { lang, on_msg }: &CourseProps) -> Html {
    let course = use_context_parts().course;
    let Some(offer) = &course.offer else { return Html::from("") };
    let msg = offer.button.msg.clone();
    html! {
        <button class="course-offer" lang={lang.tag()} onclick={on_msg.reform(move |_: MouseEvent| msg.clone())}>
            <small>{ &offer.prefix }</small>
            <b>{ &offer.button.label }</b>
            <span class="course-arrow"><IconView icon={Icon::Left} /></span>
            <span class="course-detail">{ &offer.detail }</span>
            { course_bars(&course.progress) }
        </button>
    }
}

/// The open chapter, as a button that lists all chapters, and the progress.
#[component]
pub fn CourseHeader(CourseProps { lang, on_msg }: &CourseProps) -> Html {
    let course = use_context_parts().course;
    let Some(header) = &course.header else { return Html::from("") };
    let msg = header.button.msg.clone();
    html! {
        <div class="course-header" lang={lang.tag()}>
            <button class="btn bare" aria-haspopup="dialog" onclick={on_msg.reform(move |_: MouseEvent| msg.clone())}>
                <span>{ &header.prefix }</span><b>{ &header.button.label }</b><IconView icon={Icon::Down} />
            </button>
            { course_bars(&course.progress) }
            <span class="course-detail">{ &header.detail }</span>
            <span class="course-step">{ &course.step }</span>
        </div>
    }
}
