//! The bar above the text and the stage: topics, views, and what to do with a view.

use crate::browser;
use crate::icon::{Icon, IconView};
use crate::shared::Shared;
use slotlab_protocol::internal::{Message, Navigation};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::{StageKind, Topic};
use slotlab_protocol::say::{Lang, word};
use slotlab_protocol::view::navigation::NavigationView;
use slotlab_protocol::view::partition::Choice;
use slotlab_ui_kit::carry;
use slotlab_ui_kit::choice::{ChoiceSelect, segment};
use slotlab_ui_kit::internal::use_dispatch;
use yew::prelude::*;

/// Properties of [`NavigationBar`].
#[derive(Properties, PartialEq)]
pub struct NavigationBarProps {
    /// What is open.
    pub navigation: Shared<NavigationView>,
    /// Whether a lesson is open; the last tab then leads back to it.
    pub in_lesson: bool,
    /// The language.
    pub lang: Lang,
    /// Receives what the user does.
    pub on_msg: Callback<Msg>,
}

/// The bar. An article gets it only if it named a topic or a view, or to return to its lesson.
#[component]
pub fn NavigationBar(props: &NavigationBarProps) -> Html {
    let dispatch = use_dispatch(&props.on_msg);
    let NavigationBarProps { navigation, in_lesson, lang, on_msg } = props;
    let has_left = navigation.topic != Topic::Failover && *in_lesson;
    let tab = |&topic: &Topic| {
        let id = match topic {
            Topic::Failover if has_left => "topic-lesson",
            Topic::Failover if *in_lesson => "topic-open-lesson",
            _ => topic.label(),
        };
        let onclick = on_msg.reform(move |_: MouseEvent| Msg::Topic(topic));
        html! { <button aria-current={(topic == navigation.topic).then_some("page")} {onclick}>{ word(*lang, id) }</button> }
    };
    if !(navigation.has_topics || navigation.has_views || has_left) {
        return html! {};
    }
    html! {
        <div class="nav-bar">
            if navigation.has_topics || has_left {
                <nav class="topics" aria-label={word(*lang, "topics")} onkeydown={Callback::from(move_focus)}>
                    { for Topic::ALL.iter().map(tab) }
                </nav>
            }
            if navigation.has_views { { views(navigation, *lang, on_msg, &dispatch) } }
        </div>
    }
}

fn views(
    navigation: &NavigationView,
    lang: Lang,
    on_msg: &Callback<Msg>,
    dispatch: &Callback<Message>,
) -> Html {
    let (open, is_text) = (navigation.view, navigation.is_text);
    let choice = |&view: &StageKind| Choice {
        label: word(lang, view.label()),
        msg: Some(Msg::from(Navigation::View(view))),
        on: view == open,
    };
    let choices: Vec<Choice> = StageKind::ALL.iter().map(choice).collect();
    let toggle =
        dispatch.reform(move |_: MouseEvent| Message::Navigate(Navigation::AsText(!is_text)));
    html! {
        <nav class="views" aria-label={word(lang, "views")}>
            <div class="seg">{ for choices.iter().map(|it| segment(it, on_msg)) }</div>
            <ChoiceSelect label={word(lang, "views")} {choices} {on_msg} />
            <button class="ib" aria-pressed={is_text.to_string()} aria-label={word(lang, "view-as-text")}
                title={word(lang, "view-as-text")} onclick={toggle}><IconView icon={Icon::Menu} /></button>
            <button class="ib" aria-disabled={is_text.to_string()} aria-label={word(lang, "view-save")}
                aria-description={is_text.then(|| word(lang, "disabled-text-view"))}
                title={word(lang, "view-save")} onclick={move |_| carry::save_view(open)}><IconView icon={Icon::File} /></button>
        </nav>
    }
}

fn move_focus(event: KeyboardEvent) {
    match event.key().as_str() {
        "ArrowLeft" => browser::focus_on(".topics :has(+ :focus)"),
        "ArrowRight" => browser::focus_on(".topics :focus + button"),
        _ => {}
    }
}
