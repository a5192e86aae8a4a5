//! Chooses the card that the side column shows, and adds the common parts: notes, Details and the screen reader
//! announcement.
//!
//! The card is the first of these that exists: a refusal, an open form or list, the tour, the diagnosis, a running
//! change, and the newest result. The last two are derived from the run at the cursor, so a rewind, a reload and a link
//! show the same card. In a lesson, the step takes the card's place (`step`).

mod details;
mod diagnosis;
mod editors;
mod failure;
mod operation;
mod request;
mod results;
pub(crate) mod sentences;
mod setup;
mod source;
mod step;
mod tour;

use super::subject::{self, Candidate, Status, Subject};
use crate::Session;
use crate::labs::undo;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::Members;
use crate::view::View;
use crate::view::hints;
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::page::NarrationPace;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{
    ActionStyle, Block, Card, CardAction, CardKind, CardPlacement,
};
use slotlab_ui_protocol::view::rich::Rich;
use source::{Draft, Source};

const MAX_ACTIONS: usize = 3;

/// The card to show. `None` while a topic or the client settings occupy the column.
pub(crate) fn draw(
    session: &Session,
    members: &Members,
    view: &View,
    shows_details: bool,
) -> Option<Card> {
    if !session.shows_cluster() {
        return None;
    }
    let lang = session.page.lang;
    let Some(run) = &session.run else {
        // The files say nothing about a run that is being opened, or has failed to open.
        let has_files = session.screen().follows_run && session.opening.is_none();
        let draft = has_files.then(|| results::without_run(session, members))?;
        return Some(finish(session, view, draft));
    };
    let source = Source { session, run, members, view, lang, shows_details };
    if session.embed.figure.is_some() {
        let latest = subject::newest(session, run).into_iter().find_map(|it| describe(&source, it));
        return diagnosis::shared_network(&source).or(latest).map(|it| it.card);
    }
    let opened = results::refusal(&source).or_else(|| editors::draw(&source));
    if let Some(opened) = opened.or_else(|| setup::draw(&source)) {
        return Some(finish(session, view, opened));
    }
    let candidates = subject::ranked(session, run);
    if !session.screen().follows_run {
        return step::draw(&source, &candidates).map(|it| finish(session, view, it));
    }
    let mut drafts = candidates.iter().filter_map(|it| describe(&source, *it));
    let latest = drafts.next().unwrap_or_default();
    let (mut draft, outranked) = choose(&source, latest);
    add_continue_action(session, &mut draft);
    if candidates[0].subject == Subject::Start
        && let Some(button) = setup::open_button(&source)
    {
        draft.add(button, ActionStyle::Plain);
    }
    if matches!(
        candidates[0].subject,
        Subject::Request | Subject::Keys | Subject::Traffic | Subject::Action(_)
    ) {
        draft.card.notes.extend(results::removed_keys(&source));
    }
    draft.card.notes.extend(hints::notes(session, run));
    let card_text = draft.card.text.to_text();
    draft.card.notes.retain(|it| it.to_text() != card_text);
    draft.shorten();
    if shows_details {
        // An older result may no longer be true.
        let is_request = matches!(candidates[0].subject, Subject::Request | Subject::Changes);
        let (ended, others): (Vec<_>, Vec<_>) = drafts.partition(|it| it.status == Status::Ended);
        let others = outranked.into_iter().chain(others);
        // A request often tests what a failure has left, so its Details keep the figures of that failure.
        draft.story =
            draft.story.or_else(|| ended.iter().find_map(|it| it.story).filter(|_| is_request));
        draft.card.details = Some(details::draw(&source, &draft, others));
    }
    Some(finish(session, view, draft))
}

/// Returns the card to show and those that it outranks. `latest` is the card of the top-ranked subject.
fn choose(source: &Source<'_>, latest: Draft) -> (Draft, Vec<Draft>) {
    let (latest, advice) = results::or_advice(source, latest);
    let diagnosis = diagnosis::draw(source);
    let is_requested = diagnosis.is_some() && source.session.controls.diagnosis.is_requested;
    let tour = tour::draw(source, &latest).filter(|_| !is_requested);
    let mut ranked = tour.into_iter().chain(diagnosis).chain([latest]).chain(advice);
    let mut first = ranked.next().unwrap_or_default();
    if first.card.kind != CardKind::Diagnosis {
        first.card.actions.extend(diagnosis::open_action(source));
    }
    (first, ranked.collect())
}

fn describe(source: &Source<'_>, Candidate { subject, status, .. }: Candidate) -> Option<Draft> {
    let mut draft = match subject {
        Subject::Chapter { story, chapter } => failure::chapter(source, story, chapter, status),
        Subject::Outcome { story } => failure::outcome(source, story),
        Subject::Operation { story, chapter } => operation::draw(source, story, chapter),
        Subject::LostWrites => failure::lost_writes(source),
        Subject::Partition => failure::partition(source),
        Subject::Removal(node) => Some(results::removal(source, node)),
        Subject::Request => request::draw(source),
        Subject::Remedy => results::remedy(source),
        Subject::ReplicaMove(index) => results::replica_move(source, index),
        Subject::Keys => results::keys(source),
        Subject::Traffic => Some(results::traffic(source)),
        Subject::Changes => results::changes(source),
        Subject::Action(index) => results::action(source, index),
        Subject::Start => Some(results::start(source)),
    }?;
    (draft.status, draft.card.is_running) = (status, status == Status::Running);
    if subject != Subject::Start {
        let id = if status == Status::Ended { "card-label-result" } else { "card-label-now" };
        draft.card.label = word(source.lang, id);
    }
    Some(draft)
}

/// Adds Next or Play as the main action while playback is paused and something is waiting for time to pass.
fn add_continue_action(session: &Session, draft: &mut Draft) {
    let (playback, lang) = (&session.playback, session.page.lang);
    if !session.is_paused() || draft.card.actions.iter().any(|it| it.style.is_main()) {
        return;
    }
    let is_stepping = playback.pace == NarrationPace::Step && playback.speed == PlaybackSpeed::Auto;
    let button = if is_stepping && !playback.auto_speed.has_min_time_passed() {
        Button::new(word(lang, "pace-next"), Message::Playback(PlaybackMessage::Continue))
    } else if draft.status == Status::Running || session.is_busy() || has_just_acted(session) {
        Button::new(word(lang, "toast-play"), Message::Playback(PlaybackMessage::TogglePlay))
    } else {
        return;
    };
    draft.card.actions.insert(0, source::action(button, ActionStyle::Main));
}

/// Whether no time has passed since the last change.
fn has_just_acted(session: &Session) -> bool {
    let is_now = |run: &Run| {
        run.timeline().applied_actions().last().map(|it| it.0) == Some(run.world().now())
    };
    session.undo.history.needs_time() && session.run.iter().any(is_now)
}

/// Adds the undo feedback and the screen reader announcement, and limits the number of actions.
fn finish(session: &Session, view: &View, draft: Draft) -> Card {
    let Draft { mut card, has_live_counts, aria_label, .. } = draft;
    card.actions.truncate(MAX_ACTIONS);
    let (branch, confirmation) = undo::view::action_feedback(session, &view.undo);
    card.notes.extend(
        branch
            .as_deref()
            .filter(|_| session.screen().has_timeline || session.screen().follows_run)
            .map(Rich::of),
    );
    card.confirmation = confirmation;
    if card.placement == CardPlacement::BehindStep {
        return card;
    }
    // A repeated chapter is shown too briefly for a screen reader to read its text.
    let is_brief = card.kind == CardKind::Chapter
        && session.playback.playing
        && session.playback.auto_speed.is_fast();
    let [title, description] =
        aria_label.unwrap_or_else(|| [card.title.clone(), card.text.to_text()]);
    let mut parts = vec![sentences::with_full_stop(&title)];
    if !has_live_counts && !is_brief {
        parts.push(description);
        match &card.block {
            Some(Block::Remedy(it)) => parts.push(format!("{}: {}.", it.title, it.label)),
            Some(Block::Paragraph(it)) => parts.push(it.clone()),
            _ => {}
        }
    }
    parts.extend(card.notes.iter().map(Rich::to_text));
    let is_next_action = |it: &&CardAction| it.style.is_main() || card.kind != CardKind::Editor;
    let highlighted =
        card.actions.iter().find(|it| it.style == ActionStyle::Course && it.button.is_on);
    let next = highlighted
        .or(card.actions.first())
        .filter(is_next_action)
        .filter(|it| it.button.message.is_some() && !is_brief);
    parts.extend(next.map(|it| {
        let action = format!("{} {}", it.button.label, it.code);
        text(session.page.lang, "card-next-action", &[("action", action.trim_end().into())])
    }));
    parts.retain(|it| !it.is_empty());
    card.announcement = parts.join(" ");
    card
}
