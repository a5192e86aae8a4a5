//! The help: the legend, the glossary and the keyboard shortcuts.

use crate::legend::Legend;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::browser;
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::input;
use slotlab_ui_kit::keyboard::SHORTCUTS;
use slotlab_ui_kit::term::Term;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::terms;
use yew::prelude::*;

/// Properties of [`HelpDialog`].
#[derive(Properties, PartialEq)]
pub struct HelpDialogProps {
    /// The language.
    pub lang: Lang,
}

/// The help dialog. It takes the focus.
#[component]
pub fn HelpDialog(HelpDialogProps { lang }: &HelpDialogProps) -> Html {
    let dispatch = use_dispatch();
    let close = use_node_ref();
    use_focus(&close);
    let say = |id: &str| word(*lang, id);
    let [shapes, words, keys] = [use_node_ref(), use_node_ref(), use_node_ref()];
    // Links to the sections are needed because in a short window the first section fills the dialog and looks like all
    // of it.
    let way = |id: &str, class: &'static str, to: &NodeRef| {
        let to = to.clone();
        let onclick = move |_: MouseEvent| browser::scroll_and_focus(&to);
        html! { <button class={classes!("link", class)} {onclick}>{ say(id) }</button> }
    };
    html! {
        <DialogFrame name="help" title={say("help-title")} lang={*lang} {close}>
            <p class="ways">
                { way("help-shapes", "", &shapes) }
                { way("help-words", "", &words) }
                { way("help-keys", "by-key", &keys) }
            </p>
            <h3 ref={shapes} tabindex="-1">{ say("help-shapes") }</h3>
            <Legend lang={*lang} />
            <h3 ref={words} tabindex="-1">{ say("help-words") }</h3>
            <GlossarySearch lang={*lang} />
            <h3 ref={keys} tabindex="-1" class="by-key">{ say("help-keys") }</h3>
            <p class="sec by-key">{ say("help-note") }</p>
            <div class="shortcuts by-key">
                { for SHORTCUTS.iter().map(|(keys, id)| html! {
                    <div>
                        <span>{ for keys.iter().map(|key| html! { <><kbd>{ *key }</kbd>{ " " }</> }) }</span>
                        <span>{ say(id) }</span>
                    </div>
                }) }
            </div>
            <h3>{ say("ledger-open") }</h3>
            <p class="sec">{ say("ledger-note") }</p>
            <button class="btn" onclick={dispatch.reform(|_| Message::Page(PageMessage::Dialog(Some(Dialog::Ledger))))}>{ say("ledger-see") }</button>
        </DialogFrame>
    }
}

/// Properties of [`GlossarySearch`].
#[derive(Properties, PartialEq)]
struct GlossarySearchProps {
    lang: Lang,
}

/// The searchable glossary. Each term opens its card; search results show their definitions directly.
#[component]
fn GlossarySearch(GlossarySearchProps { lang }: &GlossarySearchProps) -> Html {
    let wanted = use_state(String::new);
    let found = terms::search(*lang, &wanted);
    let searched = !wanted.trim().is_empty();
    let oninput = {
        let wanted = wanted.clone();
        move |event: InputEvent| wanted.set(input::value(&event))
    };
    html! {
        <>
            <input type="search" value={(*wanted).clone()} {oninput} aria-label={word(*lang, "help-search")}
                placeholder={word(*lang, "help-search")} />
            <p class="vh" role="status">
                if searched { { terms::result_count_text(*lang, found.len()) } }
            </p>
            if found.is_empty() { <p class="sec">{ terms::result_count_text(*lang, 0) }</p> }
            <ul class={classes!("words", searched.then_some("read"))}>
                { for found.iter().map(|term| html! {
                    <li key={term.id}>
                        <Term id={term.id} />
                        if searched { <span>{ term.definition(*lang) }</span> }
                    </li>
                }) }
            </ul>
        </>
    }
}
