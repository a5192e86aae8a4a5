//! The dialog with the ledger of claims about Redis: a search field, status filters, and the claims by area.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::connection;
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::input;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::LedgerFilter;
use slotlab_ui_protocol::view::ledger;
use slotlab_ui_protocol::view::ledger::{ClaimArea, StateFilter};
use yew::prelude::*;

/// Properties of [`Ledger`].
#[derive(Properties, PartialEq)]
pub struct LedgerProps {
    /// The language.
    pub lang: Lang,
    /// The search filter.
    pub filter: LedgerFilter,
}

/// The dialog. The search field takes the focus.
#[component]
pub fn Ledger(LedgerProps { lang, filter }: &LedgerProps) -> Html {
    let dispatch = use_dispatch();
    let search = use_node_ref();
    use_focus(&search);
    let data = use_state_eq(|| connection::text("ledger"));
    let setter = data.setter();
    use_effect_with((), move |()| {
        yew::platform::spawn_local(async move {
            setter.set(connection::download_text("ledger").await.unwrap_or_default());
        });
    });
    let shown = use_memo((*lang, filter.clone(), !data.is_empty()), |(lang, filter, is_here)| {
        is_here.then(|| ledger::draw(&data, *lang, filter))
    });
    html! {
        <DialogFrame name="ledger" title={word(*lang, "ledger-title")} lang={*lang}>
            <p class="sec">{ word(*lang, "ledger-note") }</p>
            <input type="search" ref={search} value={filter.words.clone()} aria-label={word(*lang, "ledger-search")}
                placeholder={word(*lang, "ledger-search")}
                oninput={dispatch.reform(|event: InputEvent| Message::Page(PageMessage::SearchLedger(input::value(&event))))} />
            if let Some(shown) = &*shown {
                <div class="chips" role="group" aria-label={word(*lang, "ledger-states")}>
                    { for shown.states.iter().map(|choice| chip(choice, &dispatch)) }
                </div>
                <p class="sec" role="status">{ &shown.count_text }</p>
                { for shown.areas.iter().map(area) }
            }
        </DialogFrame>
    }
}

fn chip(choice: &StateFilter, dispatch: &Callback<Message>) -> Html {
    let claim_status = choice.status;
    html! {
        <button aria-pressed={choice.chosen.to_string()}
            onclick={dispatch.reform(move |_| Message::Page(PageMessage::FilterLedger(claim_status)))}>{ &choice.text }</button>
    }
}

fn area(area: &ClaimArea) -> Html {
    html! {
        <section key={area.name.clone()}>
            <h3>{ &area.name }</h3>
            <ul>
                { for area.rows.iter().map(|row| html! {
                    <li>
                        <p><span class={classes!("claim", row.state.1)}>{ &row.state.0 }</span>{ " " }{ &row.statement }</p>
                        <p class="from">{ &row.source }</p>
                        if !row.test.is_empty() { <p class="from">{ &row.test }</p> }
                    </li>
                }) }
            </ul>
        </section>
    }
}
