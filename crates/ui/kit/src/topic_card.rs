//! The card's form for a topic: the answer first, expert options under Details, and the actions at the lower edge.

use crate::icon::{Icon, IconView};
use slotlab_common::i18n::{Lang, word};
use yew::prelude::*;

/// Properties of [`TopicCard`].
#[derive(Properties, PartialEq)]
pub struct TopicCardProps {
    /// Its CSS classes.
    pub class: Classes,
    /// The line above the title.
    #[prop_or_default]
    pub label: Html,
    /// The id of the title's element.
    pub title_id: &'static str,
    /// The title.
    pub title: String,
    /// Whether Details is open. The owner keeps this state, because its content depends on it.
    pub is_open: UseStateHandle<bool>,
    /// The name of the button that closes the topic, and its handler.
    #[prop_or_default]
    pub close: Option<(String, Callback<MouseEvent>)>,
    /// The buttons at the lower edge.
    #[prop_or_default]
    pub actions: Html,
    /// The card's body.
    pub children: Html,
    /// The language.
    pub lang: Lang,
}

/// The card.
#[component]
pub fn TopicCard(props: &TopicCardProps) -> Html {
    let TopicCardProps { title_id, is_open, lang, .. } = props;
    let class =
        classes!("run-card", "topic-card", props.class.clone(), is_open.then_some("is-open"));
    html! {
        <section {class} aria-labelledby={*title_id}>
            <header>
                <div class="topic-label">{ props.label.clone() }</div>
                <h2 id={*title_id} tabindex="-1" aria-live="polite">{ &props.title }</h2>
                { details_toggle(is_open, *lang) }
                if let Some((name, onclick)) = props.close.clone() {
                    <button class="ib tour-close" aria-label={name.clone()} title={name} {onclick}><IconView icon={Icon::Cross} /></button>
                }
            </header>
            <div class="card-body" tabindex="0" role="group" aria-labelledby={*title_id}>{ props.children.clone() }</div>
            <div class="card-actions">{ props.actions.clone() }</div>
        </section>
    }
}

/// The link that opens Details, and then leads back.
pub fn details_link(is_open: bool, lang: Lang, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button class="link to-details" aria-expanded={is_open.to_string()} {onclick}>
            { word(lang, if is_open { "card-back" } else { "deeds-details" }) }
        </button>
    }
}

/// That link for a component which keeps the state itself.
pub fn details_toggle(is_open: &UseStateHandle<bool>, lang: Lang) -> Html {
    let state = is_open.clone();
    details_link(**is_open, lang, Callback::from(move |_| state.set(!*state)))
}
