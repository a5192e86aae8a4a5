//! The bar above the stage: the menu of views, and the button that returns to a lesson.

use crate::picker::{MenuAction, Picker, PickerItem};
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_kit::transfer;
use slotlab_ui_protocol::messages::{Message, Navigation};
use slotlab_ui_protocol::page::{StageKind, Topic};
use slotlab_ui_protocol::view::navigation::NavigationView;
use yew::prelude::*;

/// Properties of [`NavigationBar`].
#[derive(Properties, PartialEq)]
pub struct NavigationBarProps {
    /// The open topic and view.
    pub navigation: Shared<NavigationView>,
    /// Whether a lesson is open; a button then leads back to it.
    pub in_lesson: bool,
    /// The language.
    pub lang: Lang,
}

/// The bar. An embed has the menu only if it names a topic or a view.
#[component]
pub fn NavigationBar(props: &NavigationBarProps) -> Html {
    let NavigationBarProps { navigation, in_lesson, lang } = props;
    let dispatch = use_dispatch();
    non_empty(html! {
        <>
            if *in_lesson && navigation.topic != Topic::Failover {
                <button class="btn pri" onclick={dispatch.reform(|_| Message::Topic(Topic::Failover))}>{ word(*lang, "topic-lesson") }</button>
            }
            if navigation.has_views { <div class="views">{ views(navigation, *lang, &dispatch) }</div> }
        </>
    })
}

fn views(navigation: &NavigationView, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let (open, is_text) = (navigation.view, navigation.is_text);
    let item = |&view: &StageKind| PickerItem {
        name: word(lang, view.label()),
        description: String::new(),
        chosen: view == open,
        msg: Message::Navigate(Navigation::View(view)),
    };
    let (name, button_text) = (word(lang, "views"), word(lang, open.label()));
    let aria_label = format!("{name}: {button_text}");
    let items: Vec<_> = StageKind::ALL.iter().map(item).collect();
    let mut actions = vec![MenuAction {
        label: word(lang, "view-as-text"),
        is_checked: Some(is_text),
        run: dispatch.reform(move |()| Message::Navigate(Navigation::AsText(!is_text))),
    }];
    actions.extend((!is_text).then(|| MenuAction {
        label: word(lang, "view-save"),
        is_checked: None,
        run: Callback::from(move |()| transfer::save_view(open)),
    }));
    html! { <Picker class="view-option" {button_text} {aria_label} {name} {items} {actions} /> }
}
