//! The card's Details section: evidence, figures, the individual faults, and the lower-priority cards that it hides.

use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::partition::PartitionNoteView;
use slotlab_ui_kit::term::RichText;
use slotlab_ui_kit::view_parts::Parts;
use slotlab_ui_panels::{failures_panel, nodes_panel};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::card::{Block, Card, Details};
use slotlab_ui_protocol::view::rich::Rich;
use slotlab_ui_story::{application, diagnosis, figures, hints};
use yew::prelude::*;

#[inline(never)]
pub(super) fn view(
    card: &Card,
    details: &Details,
    parts: &Parts,
    dispatch: &Callback<Message>,
) -> Html {
    let lang = parts.outline.lang;
    let paragraph = |text: &Rich| html! { <p><RichText text={text.clone()} /></p> };
    let libraries = &parts.offers.libraries;
    html! {
        <div class="card-details">
            <>{ for details.paragraphs.iter().map(paragraph) }</>
            <diagnosis::DiagnosisCard view={&parts.diagnosis} {lang} />
            <>{ for parts.failures_panel.iter().filter(|_| details.has_faults).map(|it| failures_panel::fault_list(it, lang)) }</>
            if let Some(figures) = &details.figures { { figures::figures(figures, lang, dispatch) } }
            if !details.actions.is_empty() {
                <div class="panel-row">{ for details.actions.iter().map(|it| html! { <ActionButton button={it.clone()} class="btn" /> }) }</div>
            }
            if let Some(pace) = details.pace { { hints::pace_buttons(pace, lang, dispatch) } }
            if card.block != Some(Block::ClientSide) { { hints::side_switch(&parts.hints.sides, lang, dispatch) } }
            if let Some(note) = &*parts.partition { <PartitionNoteView note={note.clone()} commands={&parts.partition_commands} /> }
            <>{ for details.outranked.iter().map(|(title, text)| html! { <div class="outranked"><h3>{ title }</h3>{ paragraph(text) }</div> }) }</>
            if !libraries.is_empty() { { application::picker(libraries, lang, dispatch) } }
            <>{ for parts.nodes_panel.iter().map(|it| nodes_panel::masters(it, parts.screen.sections, lang, dispatch)) }</>
        </div>
    }
}
