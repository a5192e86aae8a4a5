//! The card's Details section: evidence, figures, the individual faults, and the lower-priority cards that it hides.

use crate::term::RichText;
use slotlab_protocol::internal::Message;
use slotlab_protocol::internal::card::{Block, Card, Details};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::view::rich::Rich;
use slotlab_ui_kit::internal::{ActionButton, Parts};
use slotlab_ui_kit::partition::PartitionNoteView;
use slotlab_ui_panels::internal as panels;
use slotlab_ui_story::internal as story;
use yew::prelude::*;

#[inline(never)]
pub(super) fn view(
    card: &Card,
    details: &Details,
    parts: &Parts,
    on_msg: &Callback<Msg>,
    dispatch: &Callback<Message>,
) -> Html {
    let lang = parts.outline.lang;
    let paragraph = |text: &Rich| html! { <p><RichText text={text.clone()} /></p> };
    let libraries = &parts.offers.libraries;
    html! {
        <div class="card-details">
            <>{ for details.paragraphs.iter().map(paragraph) }</>
            <story::DiagnosisCard {lang} {on_msg} />
            <>{ for parts.failures_panel.iter().filter(|_| details.has_faults).map(|it| panels::fault_list(it, lang, on_msg)) }</>
            if let Some(figures) = &details.figures { { story::figures(figures, lang, on_msg) } }
            if !details.actions.is_empty() {
                <div class="panel-row">{ for details.actions.iter().map(|it| html! { <ActionButton button={it.clone()} class="btn" {on_msg} /> }) }</div>
            }
            if let Some(pace) = details.pace { { story::pace_buttons(pace, false, lang, on_msg) } }
            if card.block != Some(Block::ClientSide) { { story::side_switch(&parts.hints.sides, lang, on_msg) } }
            if let Some(note) = &*parts.partition { <PartitionNoteView note={note.clone()} {on_msg} /> }
            <>{ for details.outranked.iter().map(|(title, text)| html! { <div class="outranked"><h3>{ title }</h3>{ paragraph(text) }</div> }) }</>
            if !libraries.is_empty() { { story::library_picker(libraries, lang, on_msg, dispatch) } }
            <>{ for parts.nodes_panel.iter().map(|it| panels::masters(it, parts.screen.sections, lang, on_msg, dispatch)) }</>
        </div>
    }
}
