//! The dialog that explains a line of output, opened by its "Why?" button.

use slotlab_common::i18n::Lang;
use slotlab_ui_kit::buttons::buttons;
use slotlab_ui_kit::dialog::DialogFrame;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::use_focus;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::view::explanation::Explanation;
use slotlab_ui_protocol::view::rich::Rich;
use yew::prelude::*;

/// Properties of [`ExplanationDialog`].
#[derive(Properties, PartialEq)]
pub struct ExplanationProps {
    /// What to show.
    pub explanation: Explanation,
    /// The language.
    pub lang: Lang,
}

/// The dialog. Its links close it first.
#[component]
pub fn ExplanationDialog(ExplanationProps { explanation, lang }: &ExplanationProps) -> Html {
    let dispatch = use_dispatch();
    let close = use_node_ref();
    use_focus(&close);
    let send = dispatch.clone();
    let follow = Callback::from(move |msg| {
        send.emit(Message::Page(PageMessage::Dialog(None)));
        send.emit(msg);
    });
    let field = |(name, value, meaning): &(String, String, Rich)| {
        html! { <div><dt><small>{ name }</small><code>{ value }</code></dt><dd><RichText text={meaning.clone()} /></dd></div> }
    };
    html! {
        <DialogFrame name="explanation" title={explanation.title.clone()} lang={*lang} {close}>
            <code class="quoted">{ &explanation.line }</code>
            { for explanation.paragraphs.iter().map(|text| html! { <p><RichText text={text.clone()} /></p> }) }
            if !explanation.fields.is_empty() { <dl>{ for explanation.fields.iter().map(field) }</dl> }
            { buttons(&explanation.links, &follow) }
        </DialogFrame>
    }
}
