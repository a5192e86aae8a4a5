//! The narration beside the stage, which explains the current chapter of a failure.

#[doc(hidden)]
pub use crate::voters::voters;

use crate::figures::recovery_button;
use crate::shared::Shared;
use crate::term::RichText;
use slotlab_protocol::i18n::Lang;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::narration::Narration;
use yew::prelude::*;

/// Properties of [`NarrationView`].
#[derive(Properties, PartialEq)]
pub struct NarrationProps {
    /// The narration, while a failure is being narrated.
    pub telling: Shared<Option<Narration>>,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions. It is `None` in a lesson, which has its own buttons.
    #[prop_or_default]
    pub on_msg: Option<Callback<Msg>>,
}

#[doc(hidden)]
pub use self::{_NarrationProps as _TellingProps, NarrationProps as TellingProps};

/// The chapter's title and explanation, and during an election the masters' votes.
#[component]
pub fn NarrationView(NarrationProps { telling, lang, on_msg }: &NarrationProps) -> Html {
    let Some(telling) = &**telling else { return Html::from("") };
    html! {
        <article class="telling" key={telling.title.clone()}>
            <p class="place">{ &telling.place }</p>
            <h2>{ &telling.title }</h2>
            <p><RichText text={telling.says.clone()} /></p>
            if !telling.stuck.is_empty() { <p class="stuck">{ &telling.stuck }</p> }
            if let Some(on_msg) = on_msg { { recovery_button(telling.help.as_ref(), on_msg) } }
            if !telling.voters.is_empty() { { voters(&telling.voters, *lang) } }
        </article>
    }
}

#[doc(hidden)]
pub use self::NarrationView as TellingView;
