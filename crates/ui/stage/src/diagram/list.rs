//! A searchable list over a diagram: requests, the keys of a node, or the items of a value.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::browser::focus_on;
use slotlab_ui_kit::buttons::segment;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::{step_among, trap_focus, use_field_focus};
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::input::on_press;
use slotlab_ui_kit::input::value;
use slotlab_ui_protocol::messages::requests::RequestsMessage;
use slotlab_ui_protocol::messages::{Message, Navigation};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::diagram::SearchList;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct ListProps {
    pub(super) list: SearchList,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn ListPanel(ListProps { list, lang }: &ListProps) -> Html {
    let dispatch = use_dispatch();
    let (field, close, is_first) = (use_node_ref(), use_node_ref(), use_mut_ref(|| true));
    use_field_focus(&field, &close);
    // The button that opened another list has been removed, so move the focus to the header.
    use_effect_with(list.title.clone(), move |_| {
        if !is_first.replace(false) {
            focus_on(".search-list header .ib");
        }
    });
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        trap_focus(&event);
        step_among(&event, ".search-row", false);
    });
    let requests = dispatch.reform(|msg| Message::Navigate(Navigation::Requests(msg)));
    let oninput = requests.reform(|event: InputEvent| RequestsMessage::Search(value(&event)));
    let onclick = requests.reform(|_: MouseEvent| RequestsMessage::CloseList);
    let is_text = list.rows.iter().all(|(_, msg)| msg.is_none());
    html! {
        <section class="search-list" role="dialog" aria-modal="true" aria-label={list.title.clone()} {onkeydown}>
            <header role="presentation">
                <h3>{ &list.title }</h3>
                <button class="ib" ref={close} aria-label={word(*lang, "close")} {onclick}><IconView icon={Icon::Cross} /></button>
            </header>
            <div class="search-bar">
                <input class="field" type="search" ref={field} value={list.query.clone()} aria-label={list.label.clone()}
                    placeholder={list.label.clone()} autocapitalize="off" spellcheck="false" {oninput} />
                <div class="seg">{ for list.filters.iter().map(|it| segment(it, &dispatch)) }</div>
            </div>
            // The key creates a new element for each page, which resets the scroll position.
            <><div key={list.summary.clone()} class="search-rows" tabindex={is_text.then_some("0")}>
                { for list.rows.iter().enumerate().map(|(index, it)| row(it, index == 0, &dispatch)) }
            </div></>
            <div class="search-bar">
                <p role="status">{ &list.summary }</p>
                { for list.pages.iter().map(|it| page(it, *lang, &dispatch)) }
            </div>
        </section>
    }
}

fn row(
    (cells, msg): &([String; 3], Option<Message>),
    is_first: bool,
    dispatch: &Callback<Message>,
) -> Html {
    let cells = html! { <><span>{ &cells[0] }</span><code>{ &cells[1] }</code><span>{ &cells[2] }</span></> };
    let Some(msg) = msg.clone() else { return html! { <p class="search-row">{ cells }</p> } };
    let onclick = dispatch.reform(move |_: MouseEvent| msg.clone());
    html! { <button class="search-row" tabindex={if is_first { "0" } else { "-1" }} {onclick}>{ cells }</button> }
}

fn page(choice: &Button, lang: Lang, dispatch: &Callback<Message>) -> Html {
    let reason = choice.message.is_none().then(|| word(lang, "disabled-no-page"));
    let onclick = on_press(dispatch, choice);
    html! { <button class="btn" aria-disabled={choice.message.is_none().to_string()} aria-description={reason} {onclick}>{ &choice.label }</button> }
}
