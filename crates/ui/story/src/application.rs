//! The panel for the simulated client application: its state, its Redis library, the options and the code to copy.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::buttons::{DropDown, buttons, segment};
use slotlab_ui_kit::copy_status::use_copy_status;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::icon::{Icon, IconView};
use slotlab_ui_kit::term::RichText;
use slotlab_ui_kit::topic_card::TopicCard;
use slotlab_ui_protocol::messages::application::ApplicationMessage;
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::application::{ApplicationView, OptionRow, SnippetView};
use slotlab_ui_protocol::view::button::Button;
use yew::prelude::*;

/// The library picker beside the narration, while the panel is closed.
#[inline(never)]
pub fn picker(libraries: &[Button], lang: Lang, dispatch: &Callback<Message>) -> Html {
    let onclick = dispatch.reform(|_| Message::Application(ApplicationMessage::Show(true)));
    html! {
        <div class="library compact">
            <DropDown label={word(lang, "application-library")} choices={libraries.to_vec()} />
            <button class="link" {onclick}>{ word(lang, "application-settings") }</button>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ApplicationProps {
    pub(crate) view: ApplicationView,
    /// The switch for the client's side of a partition.
    pub(crate) sides: Html,
    pub(crate) lang: Lang,
}

/// The card says how the application is doing. Details has the library's options and their code.
#[component]
pub(crate) fn ApplicationCard(ApplicationProps { view, sides, lang }: &ApplicationProps) -> Html {
    let dispatch = use_dispatch();
    let (lang, is_open) = (*lang, use_state(|| false));
    let on_close = dispatch.reform(|_| Message::Application(ApplicationMessage::Show(false)));
    let close = Some((word(lang, "application-close"), on_close));
    let (title, actions) = (view.title.clone(), buttons(&view.actions, &dispatch));
    html! {
        <TopicCard class="application" title_id="application-title" {title} is_open={is_open.clone()} {close} {actions} {lang}>
            if !*is_open { <p class="card-text cause"><RichText text={view.explanation.clone()} /></p> }
            { sides.clone() }
            <div class="library">
                <DropDown label={word(lang, "application-library")} choices={view.libraries.clone()} />
                if let Some(toggle) = &view.keep_writing { <div class="seg">{ segment(toggle, &dispatch) }</div> }
            </div>
            if *is_open && !view.options.is_empty() { { options(view, lang) } }
            if let Some(view) = view.snippet.as_ref().filter(|_| *is_open) { <Snippet view={view.clone()} {lang} /> }
            if !view.errors.is_empty() {
                <h3>{ word(lang, "application-errors") }</h3>
                <ul class="caller-errors">
                    { for view.errors.iter().map(|(error, count)| html! { <li><b>{ count }</b><samp>{ error }</samp></li> }) }
                </ul>
            }
            <>{ for view.notes.iter().map(|note| html! { <p class="warning-note">{ note }</p> }) }</>
            if *is_open { <div class="model">{ for view.model.iter().map(|text| html! { <p><RichText text={text.clone()} /></p> }) }</div> }
        </TopicCard>
    }
}

fn options(view: &ApplicationView, lang: Lang) -> Html {
    let row = |row: &OptionRow| {
        html! {
            <tr key={row.name.clone()} class={classes!(row.is_changed.then_some("changed"))}>
                <th scope="row"><code>{ &row.name }</code>{ &row.help }</th>
                if view.has_replay_column { <td>{ &row.current }</td> }
                <td><DropDown label={row.name.clone()} choices={row.choices.clone()} /></td>
            </tr>
        }
    };
    html! {
        <table class="client-options">
            <thead><tr>
                <th scope="col">{ word(lang, "application-option") }</th>
                <th scope="col">{ word(lang, "replay-original") }</th>
                if view.has_replay_column { <th scope="col">{ word(lang, "replay-replay") }</th> }
            </tr></thead>
            <tbody>{ for view.options.iter().map(row) }</tbody>
        </table>
    }
}

#[derive(Properties, PartialEq)]
struct SnippetProps {
    view: SnippetView,
    lang: Lang,
}

#[component]
fn Snippet(SnippetProps { view, lang }: &SnippetProps) -> Html {
    let dispatch = use_dispatch();
    let status = use_copy_status().message_for(&view.code, "application-copied");
    let (label, code) = (status.unwrap_or("application-copy"), view.code.clone());
    let onclick = dispatch.reform(move |_| Message::Share(ShareMessage::Copy(code.clone())));
    html! {
        <div class="client-snippet">
            <div class="head">
                <h3>{ &view.title }</h3>
                <button class="btn" aria-live="polite" {onclick}><IconView icon={Icon::Copy} />{ word(*lang, label) }</button>
            </div>
            if 1 < view.formats.len() { <div class="seg">{ for view.formats.iter().map(|it| segment(it, &dispatch)) }</div> }
            <pre tabindex="0" role="group" aria-label={view.title.clone()}>{ &view.code }</pre>
            <p>{ &view.status }</p>
        </div>
    }
}
