//! The snippet picker of the Embed dialog: the user chooses a publishing platform and gets embed code that it accepts.

use crate::still::PictureFormat;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::copy_status::use_copy_status;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::article::{Snippet, SnippetPreparation};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// CodePen's endpoint for creating a prefilled pen.
const CODEPEN_URL: &str = "https://codepen.io/pen/define";

/// Properties of [`SnippetPicker`].
#[derive(Properties, PartialEq)]
pub(crate) struct SnippetPickerProps {
    /// One snippet for each platform.
    pub(crate) snippets: Vec<Snippet>,
    /// The language.
    pub(crate) lang: Lang,
    /// Starts a picture export: its format, and whether it is animated.
    pub(crate) on_picture: Callback<(PictureFormat, bool)>,
}

/// The platform buttons, and the instructions and code for the selected platform.
#[component]
pub(crate) fn SnippetPicker(
    SnippetPickerProps { snippets: ways, lang, on_picture }: &SnippetPickerProps,
) -> Html {
    let dispatch = use_dispatch();
    let say = |id: &str| word(*lang, id);
    let chosen = use_state_eq(|| 0);
    let copied = use_copy_status();
    let choose = |nth: usize| {
        let chosen = chosen.clone();
        Callback::from(move |_: MouseEvent| chosen.set(nth))
    };
    let Some(way) = ways.get(*chosen) else { return Html::from("") };
    let code = way.code.clone();
    let copy =
        dispatch.reform(move |_: MouseEvent| Message::Share(ShareMessage::Copy(code.clone())));
    html! {
        <>
            <h3>{ say("article-where") }</h3>
            <div class="seg places" role="group" aria-label={say("article-where")}>
                { for ways.iter().enumerate().map(|(nth, way)| html! {
                    <button key={nth} aria-pressed={(nth == *chosen).to_string()} onclick={choose(nth)}>{ way.platform }</button>
                }) }
            </div>
            { preparation_button(&way.preparation, *lang, on_picture) }
            <p class="row-of snippet">
                <textarea class="field mono" rows="3" readonly=true value={way.code.clone()} aria-label={way.platform} onfocus={Callback::from(select)} />
                <button class="btn pri" aria-live="polite" onclick={copy}>
                    { say(copied.message_for(&way.code, "share-code-copied").unwrap_or("share-code-copy")) }
                </button>
            </p>
            <p class="sec" role="status">{ &way.instructions }</p>
        </>
    }
}

fn select(event: FocusEvent) {
    event.target_dyn_into::<HtmlTextAreaElement>().inspect(|field| field.select());
}

/// The button for a step that must come before pasting: creating a CodePen or saving a picture.
fn preparation_button(
    preparation: &SnippetPreparation,
    lang: Lang,
    on_picture: &Callback<(PictureFormat, bool)>,
) -> Html {
    match preparation {
        SnippetPreparation::Nothing => html! {},
        // CodePen requires a form post. Nothing is sent until the button is pressed.
        SnippetPreparation::CodePen(pen) => html! {
            <form class="row-of" action={CODEPEN_URL} method="POST" target="_blank">
                <input type="hidden" name="data" value={pen.clone()} />
                <button class="btn">{ word(lang, "article-pen") }</button>
            </form>
        },
        &SnippetPreparation::Picture(is_animated) => {
            let save = on_picture.reform(move |_: MouseEvent| (PictureFormat::Svg, is_animated));
            html! { <p class="row-of"><button class="btn" onclick={save}>{ word(lang, "article-picture") }</button></p> }
        }
    }
}
