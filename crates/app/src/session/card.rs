//! Handles the messages of the card beside the stage, and closes its Details page when a control is pressed.

use crate::Session;
use crate::controls::playground::CardState;
use crate::simulation::run::Run;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PageMessage, PlaybackMessage, ProjectMessage,
    ShareMessage,
};
use slotlab_ui_protocol::page::ConsoleTab;
use slotlab_ui_protocol::view::card::CardMessage;
use slotlab_ui_protocol::view::diagnosis::DiagnosisMessage;
use slotlab_ui_protocol::view::nodes_panel::NodesMessage;

pub(super) fn update(session: &mut Session, message: CardMessage) {
    match message {
        CardMessage::ShowDetails(is_open) => {
            session.controls.card.shows_details = is_open;
            // In a lesson, Back leads from the diagnosis to the step.
            session.controls.diagnosis.is_requested &= is_open || session.screen().follows_run;
        }
        CardMessage::ShowSetup(is_open) => {
            (session.controls.card.shows_setup, session.controls.card.shows_details) =
                (is_open, false);
            (session.page.open.console, session.page.open.files) = (false, false);
        }
        CardMessage::ShowCreateLog => {
            session.page.log_container = session.run.as_ref().and_then(Run::create_service);
            session.route(ConsoleMessage::ShowTab(ConsoleTab::Compose).into());
        }
        CardMessage::CloseList => {
            session.controls.failures.lists_nodes = false;
            session.controls.keys.sector = None;
        }
    }
}

/// Runs before every message. Pressing a control closes Details and finishes the drawing of a request, so that the card
/// can show the result.
pub(super) fn before_message(session: &mut Session, message: &Message) {
    let is_press = match message {
        Message::Nodes(NodesMessage::Sort(_)) => false,
        Message::Pins(_)
        | Message::Console(ConsoleMessage::Submit | ConsoleMessage::RunLine(_)) => {
            session.controls.card.shows_setup = false;
            false
        }
        Message::Diagnosis(it) => {
            matches!(it, DiagnosisMessage::Apply(_) | DiagnosisMessage::Watch(_))
        }
        Message::Bar(_) | Message::Keys(_) | Message::Nodes(_) | Message::Failures(_) => true,
        Message::Replay(_)
        | Message::Application(_)
        | Message::Course(_)
        | Message::Undo(_)
        | Message::Act(_)
        | Message::Operation(
            OperationMessage::Isolate(_)
            | OperationMessage::Drain(_)
            | OperationMessage::MoveSlots { .. },
        )
        | Message::Slots(_)
        | Message::Partition(_)
        | Message::Playback(PlaybackMessage::Watch(_))
        | Message::Project(ProjectMessage::Boot | ProjectMessage::OpenLab(_))
        | Message::Share(ShareMessage::Open(_))
        | Message::LabStore(_)
        | Message::Topic(_)
        | Message::Page(PageMessage::Steps(_)) => true,
        _ => false,
    };
    if is_press {
        session.navigation.requests.finish_drawing();
        session.notice.take_if(|it| it.is_refusal());
        let is_tour_requested = matches!(message, Message::Page(PageMessage::Steps(true)));
        session.controls.card = CardState { is_tour_requested, ..CardState::default() };
    }
}
