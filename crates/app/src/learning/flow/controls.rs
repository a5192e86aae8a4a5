//! Resets the playground's controls for each part of a lesson, and handles the part's own buttons.

use crate::Session;
use crate::controls::cluster_commands::wait_until;
use crate::controls::keys::KeysPanel;
use crate::formats::part_view::{Control, Pace};
use crate::simulation::run::Run;
use crate::simulation::run::branch_switch::RunMark;
use crate::simulation::run::operations::sample::running_manager;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::view::bar::Section;
use slotlab_ui_protocol::view::lesson_controls::LessonControlsMessage;
use slotlab_what_if::checks::table::actions::injects_fault;

#[inline(never)]
pub(crate) fn update(session: &mut Session, message: LessonControlsMessage) {
    match message {
        LessonControlsMessage::Step => {
            session.simulation.awaits_first_action = false;
            session.undo.history.on_cursor_moved();
            session.playback_handler().step_forward();
        }
        LessonControlsMessage::UndoMistake => {
            super::undo::undo_mistake(session);
            let has_fault =
                |run: &Run| run.has_open_failure() || run.world().rules().next().is_some();
            if session.lessons.pace() == Some(Pace::Wait)
                && session.run.as_ref().is_some_and(has_fault)
            {
                session.playback.pause();
            }
            // The pressed button disappears.
            session.effects.push(Effect::ScrollIntoView("checks"));
        }
    }
}

/// Resets the panels, menu, slot selection and drawn partition for a new part. The playground's settings are saved so
/// that they can be restored after the lesson.
pub(crate) fn begin_part(session: &mut Session) {
    let keys = std::mem::take(&mut session.controls.keys);
    session.learning.controls.playground.get_or_insert((
        session.navigation.tab,
        keys,
        session.playback.speed,
    ));
    if !session.sections().has(Section::AddKeys) {
        session.controls.keys = KeysPanel::with_text("");
    }
    // Without a timeline, another speed could be neither seen nor changed.
    if !session.lessons.allows(Control::Timeline) {
        session.playback.speed = PlaybackSpeed::Auto;
    }
    (session.controls.nodes, session.controls.failures, session.controls.card) = Default::default();
    (session.controls.menu, session.controls.slot_selection, session.controls.partition_draft) =
        (None, None, None);
    (session.controls.pins.typed_value, session.controls.pins.waits_for_replica) = (None, false);
    if let Some(first) = session.lessons.part_view().and_then(|it| it.shown_tabs().first().copied())
    {
        session.navigation.tab = first;
    }
}

/// In a step with a rule, delays a fault until a running layout change ends, so that the result does not depend on how
/// quickly the learner presses.
pub(crate) fn before_message(session: &mut Session, message: &Message) {
    if let Message::Act(action) = message
        && session.lesson_state().part().is_some_and(|it| it.rule.is_some())
        && injects_fault(action)
        && session.controls.nodes.is_changing()
    {
        wait_until(&mut session.context(), |world| running_manager(world).is_none());
    }
}

/// Pauses playback if a fault was injected since `mark` and the part asks to pause after faults.
pub(crate) fn pause_after_fault(session: &mut Session, mark: &RunMark) {
    let waits = session.lessons.pace() == Some(Pace::Wait) && session.lessons.presented().is_none();
    let actions = session.run.iter().filter(|_| waits).flat_map(|run| run.actions_since(mark));
    if actions.filter_map(|it| it.action()).any(injects_fault) {
        session.playback.pause();
    }
}

/// Runs after every message. Applies the part's pace and tabs, or restores the playground's after a lesson.
pub(crate) fn sync(session: &mut Session) {
    session.playback.lesson_pace = session.lessons.pace();
    if let Some(view) = session.lessons.part_view() {
        let (tab, tabs) = (&mut session.navigation.tab, view.shown_tabs());
        *tab = *tabs.first().filter(|_| !tabs.contains(tab)).unwrap_or(tab);
    } else if let Some(saved) = session.learning.controls.playground.take() {
        (session.navigation.tab, session.controls.keys, session.playback.speed) = saved;
        session.controls.pins.waits_for_replica = false;
    }
}
