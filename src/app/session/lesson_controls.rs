//! Prepares the playground's controls for a lesson's part, and handles the part's own.

use crate::app::Session;
use crate::app::effects::Effect;
use crate::app::keys::KeysPanel;
use crate::protocol::internal::bar::Section;
use crate::protocol::internal::lesson_controls::LessonControlsMessage;
use crate::protocol::msg::speed::Tempo;
use crate::teach::part_view::Control;

#[inline(never)]
pub(super) fn update(session: &mut Session, message: LessonControlsMessage) {
    match message {
        LessonControlsMessage::Step => {
            session.waits = false;
            session.past.travelled();
            session.transport().step_forward();
        }
        LessonControlsMessage::UndoMistake => {
            super::lesson_undo::undo_mistake(session);
            // The pressed button disappears.
            session.effects.push(Effect::See("checks"));
        }
    }
}

/// Every part begins with empty panels, and with nothing held or half drawn.
pub(super) fn begin_part(session: &mut Session) {
    let keys = std::mem::take(&mut session.keys_panel);
    session.lesson_controls.playground.get_or_insert((
        session.navigation.tab,
        keys,
        session.playback.tempo,
    ));
    if !session.sections().has(Section::AddKeys) {
        session.keys_panel = KeysPanel::with_text("");
    }
    // Without a timeline, another speed could be neither seen nor changed.
    if !session.class.allows(Control::Timeline) {
        session.playback.tempo = Tempo::Auto;
    }
    (session.nodes_panel, session.failures_panel, session.card_state) = Default::default();
    (session.menu, session.hand, session.drawing) = (None, None, None);
    if let Some(first) = session.class.part_view().and_then(|it| it.shown_tabs().first().copied()) {
        session.navigation.tab = first;
    }
}

/// Runs after every message.
pub(super) fn follow(session: &mut Session) {
    session.playback.lesson_pace = session.class.pace();
    if let Some(view) = session.class.part_view() {
        let (tab, tabs) = (&mut session.navigation.tab, view.shown_tabs());
        *tab = *tabs.first().filter(|_| !tabs.contains(tab)).unwrap_or(tab);
    } else if let Some(saved) = session.lesson_controls.playground.take() {
        (session.navigation.tab, session.keys_panel, session.playback.tempo) = saved;
    }
}
