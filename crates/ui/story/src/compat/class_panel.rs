//! The released column of a lesson: the step's card, with the narration as its current event.

use crate::internal::StepCard;
use crate::shared::Shared;
use crate::telling::TellingView;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::say::Lang;
use slotlab_protocol::view::class::ClassView;
use slotlab_protocol::view::telling::Telling;
use yew::prelude::*;

/// Properties of [`ClassPanel`].
#[derive(Properties, PartialEq)]
pub struct ClassPanelProps {
    /// The part of the lesson on the screen.
    pub class: ClassView,
    /// The chapter of a failure that is told now.
    pub telling: Shared<Option<Telling>>,
    /// The language.
    pub lang: Lang,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// The column.
#[component]
pub fn ClassPanel(ClassPanelProps { class, telling, lang, on_msg }: &ClassPanelProps) -> Html {
    let event = html! { if telling.is_some() { <TellingView {telling} lang={*lang} /> } };
    html! { <StepCard class={class.clone()} {event} lang={*lang} {on_msg} /> }
}
