//! The inputs from which cards are built (`Source`), and a card under construction (`Draft`).

use super::sentences;
use crate::Session;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::Members;
use crate::view::View;
use crate::view::card::subject::Status;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{ActionStyle, Card, CardAction, CardKind};
use slotlab_ui_protocol::view::rich::Rich;

pub(super) struct Source<'a> {
    pub(super) session: &'a Session,
    pub(super) run: &'a Run,
    pub(super) members: &'a Members<'a>,
    /// The other parts of the view.
    pub(super) view: &'a View,
    pub(super) lang: Lang,
    pub(super) shows_details: bool,
}

impl Source<'_> {
    pub(super) fn button(&self, id: &str, message: impl Into<Message>) -> Button {
        Button::new(word(self.lang, id), message)
    }
}

#[derive(Clone)]
pub(super) struct Draft {
    pub(super) card: Card,
    pub(super) status: Status,
    /// The failure or operation whose figures are in Details.
    pub(super) story: Option<usize>,
    /// Further text for Details.
    pub(super) paragraphs: Vec<Rich>,
    /// Further buttons for Details.
    pub(super) more_actions: Vec<Button>,
    /// Whether the text has counts that change while time runs.
    pub(super) has_live_counts: bool,
    /// The title and the text that a screen reader hears, if they differ from those that are shown.
    pub(super) aria_label: Option<[String; 2]>,
}

impl Default for Draft {
    fn default() -> Draft {
        Draft::new(CardKind::Start, String::new(), Rich::default())
    }
}

impl Draft {
    pub(super) fn new(kind: CardKind, title: String, text: Rich) -> Draft {
        let title = title.trim_end_matches('.').to_owned();
        Draft {
            card: Card { kind, title, text, ..Card::default() },
            status: Status::Lasting,
            story: None,
            paragraphs: Vec::new(),
            more_actions: Vec::new(),
            has_live_counts: false,
            aria_label: None,
        }
    }

    pub(super) fn add(&mut self, button: Button, style: ActionStyle) {
        self.card.actions.push(action(button, style));
    }

    /// Moves the sentences after the second into Details.
    pub(super) fn shorten(&mut self) {
        let rest = sentences::split_off(&mut self.card.text, 2);
        if !rest.0.is_empty() {
            self.paragraphs.insert(0, rest);
        }
    }
}

pub(super) fn action(button: Button, style: ActionStyle) -> CardAction {
    CardAction { button, style, code: String::new() }
}

/// A button of another part of the page. The card shows which one is the main one by its own style.
pub(super) fn button_of(button: &Button) -> Button {
    Button { is_on: false, ..button.clone() }
}
