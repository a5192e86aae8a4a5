//! Maps the global keyboard shortcuts to messages for the current state of the session.
//!
//! The page receives the whole table in advance, because a key handler must decide at once whether to leave a key to
//! the browser.

use crate::controls::diagnosis::view::leave_copy;
use crate::lessons::view::lesson_panel::{presentation, screen};
use crate::simulation::playback::view::timeline::branches;
use crate::{Session, lessons};
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage};
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::slot_selection::SlotsMessage;
use slotlab_ui_protocol::messages::{
    Message, Navigation, PageMessage, PlaybackMessage, SelectionMessage, ShareMessage,
};
use slotlab_ui_protocol::page::{Dialog, Panel, StageKind, Topic};
use slotlab_ui_protocol::view::keymap::Keymap;

/// The shortcuts that are active in the current state.
pub fn draw(session: &Session) -> Keymap {
    if session.embed.figure.is_some() {
        return Keymap(Vec::new());
    }
    let named_keys = ["Enter", "Escape", "Home", "End", "PageDown", "PageUp"].map(String::from);
    let keys = (' '..='~').map(String::from).chain(named_keys);
    let binding = |key: String| {
        let msg = presenter_key(session, &key).or_else(|| message(session, &key))?;
        screen::allows(session, &msg).then_some((key, msg))
    };
    Keymap(keys.filter_map(binding).collect())
}

/// The message for a key; `None` if it is not bound.
pub fn message(session: &Session, key: &str) -> Option<Message> {
    if session.classroom.change.question().is_some() {
        return (key == "Escape").then_some(Message::Classroom(ClassroomMessage::CancelChange));
    }
    if session.opening.is_some() {
        return (key == "Escape").then_some(Message::Share(ShareMessage::CloseOpening));
    }
    if let Some(term) = session.page.open_term
        && key == "Escape"
    {
        return Some(Message::Page(PageMessage::CloseTerm(term.occurrence)));
    }
    if session.labs.is_list_open {
        return (key == "Escape").then_some(Message::LabStore(LabStoreMessage::List(false)));
    }
    if session.page.dialog.is_some() || session.simulation.why_question.is_some() {
        return (key == "Escape").then_some(Message::Page(PageMessage::Dialog(None)));
    }
    page_message(session, key)
}

/// The message for a key while nothing covers the page.
fn page_message(session: &Session, key: &str) -> Option<Message> {
    if session.navigation.topic == Topic::Build && !matches!(key, "?" | "[" | "Escape") {
        return create_step(session, key).or_else(|| view(session, key));
    }
    if session.stage_kind() == StageKind::Requests
        && let Some(msg) = session.navigation.requests.shortcut(key)
    {
        return Some(msg.into());
    }
    Some(match key {
        // Time is paused while a partition line is being drawn, so Space and Enter act on the line.
        " " if session.controls.partition_draft.is_some() => {
            Message::Selection(SelectionMessage::FocusNode)
        }
        "Enter" if session.controls.partition_draft.is_some() => {
            Message::Partition(PartitionMessage::Apply)
        }
        " " => Message::Playback(PlaybackMessage::TogglePlay),
        "," => Message::Playback(PlaybackMessage::Back),
        "." => Message::Playback(PlaybackMessage::Next),
        "<" => Message::Playback(PlaybackMessage::Event(false)),
        ">" => Message::Playback(PlaybackMessage::Event(true)),
        "Home" => Message::Playback(PlaybackMessage::Start),
        "End" => Message::Playback(PlaybackMessage::Now),
        "b" | "B" => return next_branch(session),
        "-" => Message::Playback(PlaybackMessage::StepSpeed(false)),
        "=" | "+" => Message::Playback(PlaybackMessage::StepSpeed(true)),
        "[" => Message::Page(PageMessage::TogglePanel(Panel::Files)),
        "]" => Message::Page(PageMessage::TogglePanel(Panel::Node)),
        "l" | "L" => Message::Partition(PartitionMessage::DrawWithKeyboard),
        "h" | "H" => {
            return session.active_partition().map(|_| Message::Partition(PartitionMessage::Heal));
        }
        "?" => Message::Page(PageMessage::Dialog(Some(Dialog::Help))),
        "Escape"
            if session.controls.slot_selection.is_some()
                || session.controls.nodes.held_replica().is_some() =>
        {
            Message::Slots(SlotsMessage::Cancel)
        }
        "Escape" if session.controls.partition_draft.is_some() => {
            Message::Partition(PartitionMessage::DrawWithKeyboard)
        }
        "Escape" if session.has_warning() => Message::Page(PageMessage::Dismiss),
        "Escape" if session.shows_key_list() => Message::Hash(HashMessage::OpenList(false)),
        "Escape" => match session.page.covering_panel() {
            Some(panel) => Message::Page(PageMessage::TogglePanel(panel)),
            None if session.controls.expanded_shard.is_some() => {
                Message::Selection(SelectionMessage::ExpandShard(None))
            }
            None if session.tools.what_if.watching.is_some() => {
                leave_copy(session).unwrap_or(Message::Topic(Topic::WhatIf))
            }
            // The first Escape deselects the node, and the next closes its panel.
            None if session.controls.selected.is_none() && session.page.open.has(Panel::Node) => {
                Message::Page(PageMessage::TogglePanel(Panel::Node))
            }
            None => Message::Selection(SelectionMessage::Deselect),
        },
        _ => return answer_key(session, key).or_else(|| view(session, key)),
    })
}

/// The message for a presenter remote's Page Up or Page Down while a lesson is presented, regardless of the focus.
fn presenter_key(session: &Session, key: &str) -> Option<Message> {
    let forward = match key {
        "PageDown" => true,
        "PageUp" => false,
        _ => return None,
    };
    let is_covered = session.page.dialog.is_some() || session.opening.is_some();
    if is_covered { None } else { presentation::remote_message(session, forward) }
}

/// A digit selects that answer to the current question, wherever the focus is.
fn answer_key(session: &Session, key: &str) -> Option<Message> {
    screen::select_answer(session, key.parse::<usize>().ok()?.checked_sub(1)?)
}

/// The number of a view opens it.
fn view(session: &Session, key: &str) -> Option<Message> {
    let view = StageKind::ALL.get(key.parse::<usize>().ok()?.checked_sub(1)?)?;
    let is_predicting = session
        .lessons
        .active
        .as_ref()
        .is_some_and(|at| matches!(at.phase, lessons::PartPhase::Predicting { .. }));
    (session.screen().has_views && !is_predicting)
        .then_some(Message::Navigate(Navigation::View(*view)))
}

/// While the steps of cluster creation are shown, the playback keys move through them.
fn create_step(session: &Session, key: &str) -> Option<Message> {
    let steps = session.tools.builder.steps()?;
    Some(Message::Build(BuildMessage::Steps(match key {
        "," => CreateStepsMessage::GoToStep((steps.step as usize).checked_sub(1)?),
        "." => CreateStepsMessage::GoToStep(steps.step as usize + 1),
        " " => CreateStepsMessage::Play(steps.playing.is_none()),
        _ => return None,
    })))
}

fn next_branch(session: &Session) -> Option<Message> {
    let run = session.run.as_ref()?;
    branches::label(session, run)
        .next
        .map(|it| Message::Playback(PlaybackMessage::SwitchBranch(it)))
}
