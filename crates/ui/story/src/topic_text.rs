//! The text column's content while the cluster builder, the hashing steps or the client settings replace the card.

use crate::application::ApplicationCard;
use crate::banners::Banners;
use crate::builder::Builder;
use crate::hashing::HashSteps;
use crate::hints::side_switch;
use crate::status::Status;
use slotlab_common::i18n::word;
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_protocol::view::builder::BuildView;
use yew::prelude::*;

/// Properties of [`TopicText`].
#[derive(Properties, PartialEq)]
pub struct TopicTextProps {
    /// The view of every part of the screen.
    pub parts: Parts,
}

/// The open topic's text.
#[component]
pub fn TopicText(TopicTextProps { parts }: &TopicTextProps) -> Html {
    let dispatch = use_dispatch();
    let lang = parts.outline.lang;
    let is_form = matches!(*parts.builder, Some(BuildView::Form(_) | BuildView::Paste(_)));
    use_effect_with(parts.navigation.topic, |_| browser::scroll_panels_to_top());
    let task = parts.outline.article.as_ref().map(|it| &it.task).filter(|it| !it.is_empty());
    html! {
        <section class={classes!("lead", (!is_form).then_some("has-card"))} tabindex="-1" aria-label={word(lang, parts.navigation.topic.label())}>
            if parts.builder.is_some() {
                if let Some(task) = task { <p class="task">{ task }</p> }
                <Builder builder={&parts.builder} {lang} />
            } else {
                <Banners parts={parts.clone()} />
                if let Some(view) = &*parts.hashing {
                    <HashSteps view={view.clone()} {lang} />
                } else if let Some(view) = &*parts.application {
                    <ApplicationCard view={view.clone()} sides={side_switch(&parts.hints.sides, lang, &dispatch)} {lang} />
                }
                <div class="vh"><Status caption={&parts.caption} /></div>
            }
        </section>
    }
}
