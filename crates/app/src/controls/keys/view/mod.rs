//! View data for the panel Keys.

mod add;
mod find;
pub(crate) mod marks;
mod traffic;

pub(crate) use add::{preview_text, result_text};
pub(crate) use find::route;
pub(crate) use traffic::traffic_note;

use crate::Session;
use crate::controls::hashing::view::Owners;
use crate::numbers::count_args;
use crate::simulation::run::view::server_state::Members;
use slotlab_common::i18n::{Lang, text};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{Card, CardKind};
use slotlab_ui_protocol::view::keys_panel::{KeysMessage, KeysPanelView};

pub(crate) fn draw(session: &Session, members: &Members) -> Option<KeysPanelView> {
    let run = session.run.as_ref().filter(|_| session.shows_tab(ControlTab::Keys))?;
    let (lang, panel) = (session.page.lang, &session.controls.keys);
    let needs_owners = panel.selected.is_some() || !panel.preview.is_empty();
    let owners = if needs_owners { Owners::of(session, members) } else { Owners::default() };
    Some(KeysPanelView {
        add: add::draw(session, run, &owners),
        sector: panel.sector.map(|(first, last)| find::sector(lang, run, first, last)),
        traffic: traffic::draw(session, run),
    })
}

/// Removes the failed writes from the panel if the card is about keys, since the card reports them then.
pub(crate) fn omit_failures_on(card: &Card, panel: &mut KeysPanelView) {
    if card.kind == CardKind::Keys {
        panel.add.failures.clear();
    }
}

fn button(
    label: String,
    message: KeysMessage,
    commands: impl IntoIterator<Item = String>,
) -> Button {
    Button {
        commands: commands.into_iter().collect(),
        ..Button::new(label, Message::Keys(message))
    }
}

/// A message with `$count` for its plural form and `$number` to print.
fn counted(lang: Lang, id: &str, count: u32) -> String {
    text(lang, id, &count_args(count))
}
