//! The summary card that follows the narration of a failure. It stays until it is closed.

use crate::browser;
use crate::figures::{figures, recovery_button};
use crate::icon::{Icon, IconView};
use crate::shared::Shared;
use slotlab_protocol::i18n::{Lang, word};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::story_card::{RelatedFailure, StoryCard};
use slotlab_ui_kit::choice::buttons;
use slotlab_ui_kit::internal::use_context_parts;
use yew::prelude::*;

/// Properties of [`StoryCardView`].
#[derive(Properties, PartialEq)]
pub struct StoryCardProps {
    /// The card, if one is open.
    pub card: Shared<Option<StoryCard>>,
    /// The language.
    pub lang: Lang,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The card.
#[component]
pub fn StoryCardView(StoryCardProps { card, lang, on_msg }: &StoryCardProps) -> Html {
    let context = use_context_parts();
    let Some(card) = &**card else { return Html::from("") };
    let (story, plain) = (card.story, card.plain.clone());
    let copy = on_msg.reform(move |_: MouseEvent| Msg::Copy(plain.clone()));
    let again = on_msg.reform(move |_: MouseEvent| Msg::Watch(story));
    let close = on_msg.reform(|_: MouseEvent| {
        browser::focus_on(".lead");
        Msg::CloseCard
    });
    let is_stuck = !card.stuck.is_empty();
    html! {
        <article class="story-card" aria-label={card.title.clone()}>
            <div class="head">
                <h2>{ &card.title }</h2>
                <button class="ib" aria-label={word(*lang, "close")} title={word(*lang, "close")}
                    onclick={close}><IconView icon={Icon::Cross} /></button>
            </div>
            { figures(card, *lang, on_msg) }
            <button class="link" onclick={again}>{ word(*lang, "card-again") }</button>
            if is_stuck { <p class="stuck">{ &card.stuck }</p> }
            { recovery_button(card.help.as_ref(), on_msg) }
            if !card.besides.is_empty() {
                <p class="besides">{ word(*lang, "card-besides") }{ for card.besides.iter().map(|other| besides(other, on_msg)) }</p>
            }
            if !context.offers.in_summary.is_empty() { { buttons(&context.offers.in_summary, on_msg) } }
            <div class="row-of">
                <button class="btn" onclick={copy}><IconView icon={Icon::Copy} />{ word(*lang, "card-copy") }</button>
            </div>
        </article>
    }
}

/// A link to another failure's card.
fn besides(other: &RelatedFailure, on_msg: &Callback<Msg>) -> Html {
    let story = other.story;
    html! {
        <>{ " " }<button class="link" onclick={on_msg.reform(move |_: MouseEvent| Msg::Card(story))}>{ &other.title }</button></>
    }
}
