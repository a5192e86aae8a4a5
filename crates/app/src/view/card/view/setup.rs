//! The card that leads to how Docker Compose built the lab: its file, the log of `--cluster create`, and that
//! command's steps.

use super::source::{Draft, Source};
use slotlab_common::i18n::word;
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage};
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Panel;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{ActionStyle, Block, CardKind, CardMessage};
use slotlab_ui_protocol::view::rich;

/// The button that opens the card, in a playground whose cluster was created by a Compose service.
pub(super) fn open_button(source: &Source<'_>) -> Option<Button> {
    let screen = source.session.screen();
    source.run.create_service().filter(|_| screen.has_site_links && screen.follows_run)?;
    Some(source.button("card-setup", Message::Card(CardMessage::ShowSetup(true))))
}

pub(super) fn draw(source: &Source<'_>) -> Option<Draft> {
    source.session.controls.card.shows_setup.then(|| card(source))?
}

#[inline(never)]
fn card(source: &Source<'_>) -> Option<Draft> {
    let (lang, spec) = (source.lang, source.run.initial_spec());
    let service = spec.container(source.run.create_service()?)?.service.as_str();
    let args = [("servers", spec.servers().count().into()), ("service", service.into())];
    let description = rich::text(lang, "card-setup.says", &args);
    let mut draft = Draft::new(CardKind::Editor, word(lang, "card-setup.title"), description);
    let steps = Message::Build(BuildMessage::Steps(CreateStepsMessage::OpenForLab(String::new())));
    draft.card.block = Some(Block::Choices(vec![
        source.button("card-setup.file", Message::Page(PageMessage::ShowPanel(Panel::Files))),
        source.button("card-setup.log", Message::Card(CardMessage::ShowCreateLog)),
        source.button("card-setup.steps", steps),
    ]));
    draft.add(
        source.button("card-back", Message::Card(CardMessage::ShowSetup(false))),
        ActionStyle::Plain,
    );
    Some(draft)
}
