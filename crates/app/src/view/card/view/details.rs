//! Builds the card's Details page: further text, outranked cards and the incident's figures. The page adds the open
//! tab's lists.

use super::source::{Draft, Source};
use crate::simulation::run::operations::Kind;
use crate::view::summary_card;
use slotlab_common::i18n::word;
use slotlab_ui_protocol::messages::application::ApplicationMessage;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage, ShareMessage};
use slotlab_ui_protocol::view::bar::{ControlTab, Section};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{CardKind, Details};
use slotlab_ui_protocol::view::story_card::StoryCard;

#[inline(never)]
pub(super) fn draw(
    source: &Source<'_>,
    shown: &Draft,
    others: impl Iterator<Item = Draft>,
) -> Details {
    let Source { session, view, .. } = *source;
    let mut details = Details { paragraphs: shown.paragraphs.clone(), ..Details::default() };
    let mut story = shown.story;
    for Draft { card, story: other_story, .. } in others {
        story = story.or(other_story.filter(|_| shown.card.kind == CardKind::Diagnosis));
        // The diagnosis and the partition have their own sections.
        let has_section = matches!(card.kind, CardKind::Diagnosis | CardKind::Partition);
        let is_empty = card.kind == CardKind::Start && card.actions.is_empty()
            || card.title == shown.card.title
            || details.outranked.iter().any(|it| it.0 == card.title);
        if !has_section && !is_empty {
            details.outranked.push((card.title, card.text));
        }
    }
    details.figures = story.and_then(|it| summary_card::of(session, it));
    // The figures of a join begin with the sentence that its card has already.
    let operation = shown.story.and_then(|it| source.run.operations().get(it));
    if operation.is_some_and(|it| matches!(it.kind, Kind::Join(_))) {
        details.figures.iter_mut().for_each(|it| it.began.clear());
    }
    details.actions.clone_from(&shown.more_actions);
    details.actions.extend(details.figures.iter().flat_map(|it| actions(source, it)));
    details.actions.extend(super::setup::open_button(source));
    let screen = session.screen();
    details.has_faults = screen.sections.has(Section::Restore);
    details.pace =
        view.navigation.pace.filter(|_| story.is_some() && screen.is_saved && screen.follows_run);
    details
}

/// The buttons under a story's figures: watch again, copy, and for a failure, show the application.
fn actions(source: &Source<'_>, figures: &StoryCard) -> Vec<Button> {
    let (screen, mut actions) = (source.session.screen(), Vec::new());
    if screen.follows_run || screen.has_timeline {
        actions.push(
            source.button("card-again", Message::Playback(PlaybackMessage::Watch(figures.story))),
        );
    }
    actions.push(
        source.button("card-copy", Message::Share(ShareMessage::Copy(figures.plain_text.clone()))),
    );
    let is_failure = source.run.operations().get(figures.story).is_none();
    if is_failure && screen.offers(ControlTab::Keys, Section::Links) {
        let message = Message::Application(ApplicationMessage::Show(true));
        actions.push(Button::new(word(source.lang, "card-client"), message));
    }
    actions
}
