//! The released column of a lesson: the step's card, with the narration as its current event.

use crate::internal::StepCard;
use crate::narration::NarrationView;
use crate::shared::Shared;
use slotlab_protocol::i18n::Lang;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::class::ClassView;
use slotlab_protocol::view::narration::Narration;
use yew::prelude::*;

/// Properties of [`ClassPanel`].
#[derive(Properties, PartialEq)]
pub struct ClassPanelProps {
    /// The lesson step on the screen.
    pub class: ClassView,
    /// The chapter of a failure that is being narrated.
    pub telling: Shared<Option<Narration>>,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The column.
#[component]
pub fn ClassPanel(ClassPanelProps { class, telling, lang, on_msg }: &ClassPanelProps) -> Html {
    let event = html! { if telling.is_some() { <NarrationView {telling} lang={*lang} /> } };
    html! { <StepCard class={class.clone()} {event} lang={*lang} {on_msg} /> }
}
