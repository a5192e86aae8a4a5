//! The cards that a control opens: the partition editor, the form that moves slots, and lists of nodes or keys.

use super::source::{Draft, Source, button_of};
use crate::controls::nodes;
use slotlab_common::i18n::word;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{ActionStyle, Block, CardKind, CardMessage};
use slotlab_ui_protocol::view::nodes_panel::{Choice, MoveFormView, NodesMessage};
use slotlab_ui_protocol::view::partition::PartitionNote;
use slotlab_ui_protocol::view::rich::Rich;

pub(super) fn draw(source: &Source<'_>) -> Option<Draft> {
    let view = source.view;
    if let Some(note) = view.partition.as_ref().filter(|it| it.drawing) {
        return Some(partition(source, note));
    }
    if view.failures_panel.as_ref().is_some_and(|it| !it.nodes.is_empty()) {
        return Some(list(source, word(source.lang, "card-choose-node"), Block::NodeList));
    }
    if let Some((title, keys)) = view.keys_panel.as_ref().and_then(|it| it.sector.clone()) {
        return Some(list(source, title, Block::Choices(keys)));
    }
    let panel = view.nodes_panel.as_ref()?;
    let form = panel.form.as_ref().map(|it| move_form(source, it));
    form.or_else(|| Some(choice(source, panel.choice.as_ref()?)))
}

fn editor(title: String, text: &str, block: Option<Block>) -> Draft {
    let mut draft = Draft::new(CardKind::Editor, title, Rich::of(text));
    draft.card.block = block;
    draft
}

#[inline(never)]
fn partition(source: &Source<'_>, note: &PartitionNote) -> Draft {
    let mut draft = editor(note.title.clone(), "", Some(Block::PartitionEditor));
    if let [apply, cancel] = &note.actions[..] {
        let (commands, reason) = (source.view.partition_commands.clone(), note.text.clone());
        draft.add(Button { commands, reason, ..button_of(apply) }, ActionStyle::Main);
        draft.add(button_of(cancel), ActionStyle::Plain);
    }
    draft.card.notes.extend((!note.past_warning.is_empty()).then(|| Rich::of(&note.past_warning)));
    draft
}

#[inline(never)]
fn list(source: &Source<'_>, title: String, block: Block) -> Draft {
    let mut draft = editor(title, "", Some(block));
    draft
        .add(source.button("card-back", Message::Card(CardMessage::CloseList)), ActionStyle::Plain);
    draft
}

fn move_form(source: &Source<'_>, form: &MoveFormView) -> Draft {
    let mut draft = editor(word(source.lang, "nodes-form-title"), "", Some(Block::MoveForm));
    draft.add(form.submit.clone(), ActionStyle::Main);
    draft.add(
        source.button("nodes-cancel", Message::Nodes(NodesMessage::CloseForm)),
        ActionStyle::Plain,
    );
    draft
}

/// The card that asks for a replica's master, or offers the next step of a key-by-key slot migration.
fn choice(source: &Source<'_>, choice: &Choice) -> Draft {
    let Choice { title, text, buttons } = choice.clone();
    if source.session.controls.nodes.held.is_some() {
        return editor(title, &text, Some(Block::Choices(buttons)));
    }
    // The sentence about ASK is the point of this card, so it must not move into Details.
    let mut draft = editor(title, "", Some(Block::Paragraph(text)));
    for (index, button) in
        buttons.into_iter().chain(nodes::view::stop_button(source.session)).enumerate()
    {
        draft.add(button, if index == 0 { ActionStyle::Main } else { ActionStyle::Plain });
    }
    draft
}
