//! Records changes of topic, view and a topic's settings, for Undo and for the browser's history.
//!
//! A history entry is a lab and an address. Back and Forward never change a run.

use crate::Session;
use crate::labs::undo::history::MAX_STEPS;
use crate::labs::undo::page_steps::{Depth, Field, Location, PageState, PageStep, Settings};
use crate::learning::flow::design;
use crate::picture::navigation::default_view;
use crate::tools::builder::Builder;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage};
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::messages::lab_store::{LabId, LabStoreMessage, RunRef};
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::why::Question;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, Navigation, UndoMessage};
use slotlab_ui_protocol::page::{StageKind, Topic};

/// The origin of a change to the page's state.
#[derive(Clone, Copy, PartialEq)]
enum Cause {
    User,
    UndoOrRedo,
    BackOrForward,
    PageLoad,
}

/// A snapshot of the page's state before a message, to compare with the state after it.
struct Before {
    cause: Cause,
    field: Option<Field>,
    state: PageState,
    address: String,
    run_ref: RunRef,
    part: Option<usize>,
    undone: usize,
    depth: Depth,
    effects: usize,
}

/// Handles a message, and records what it changes on the page.
pub(super) fn record(session: &mut Session, msg: Message, handle: fn(&mut Session, Message)) {
    if std::mem::replace(&mut session.undo.recorder.is_recording, true) {
        return handle(session, msg);
    }
    let before = before_message(session, &msg);
    handle(session, msg);
    session.undo.recorder.is_recording = false;
    if let Some(before) = before {
        after_message(session, before);
    }
}

fn before_message(session: &mut Session, msg: &Message) -> Option<Before> {
    let cause = match msg {
        Message::Frame { .. }
        | Message::Browser(
            BrowserMessage::Resized { .. } | BrowserMessage::StorageChanged { .. },
        )
        | Message::Lessons(_) => {
            return None;
        }
        Message::Undo(UndoMessage::Undo | UndoMessage::Redo) => Cause::UndoOrRedo,
        Message::Navigate(Navigation::Start(..)) => Cause::PageLoad,
        Message::Navigate(Navigation::Return(..))
        | Message::LabStore(LabStoreMessage::Return(_)) => Cause::BackOrForward,
        _ => Cause::User,
    };
    if session.tools.builder.steps().is_none() {
        match msg {
            Message::Build(BuildMessage::Steps(msg)) => {
                session.undo.recorder.create_steps = Some(msg.clone())
            }
            Message::Why(Some(Question::Line(line, _))) => {
                session.undo.recorder.create_steps =
                    Some(CreateStepsMessage::OpenForLab(line.clone()));
            }
            _ => {}
        }
    }
    let field = match msg {
        Message::Build(BuildMessage::Set(field, _)) => Some(Field::Layout(*field)),
        Message::Hash(HashMessage::Key(index, _)) => Some(Field::Key(*index)),
        Message::Hash(HashMessage::List(_)) => Some(Field::KeyList),
        Message::WhatIf(WhatIfMessage::Type(name, _)) => Some(Field::Option(name.clone())),
        _ => None,
    };
    Some(Before {
        cause,
        field,
        state: state(session),
        address: session.page_address(),
        run_ref: session.labs.open(),
        part: session.lessons.active.as_ref().map(|at| at.part),
        undone: session.undo.history.page_steps.undone.len(),
        depth: session.undo_depth(),
        effects: session.effects.0.len(),
    })
}

fn after_message(session: &mut Session, before: Before) {
    let (new_state, depth) = (state(session), session.undo_depth());
    let has_changed = new_state != before.state;
    let edits_same_field = before.field.is_some()
        && before.field == session.undo.recorder.field
        && session.undo.history.page_steps.last(depth).is_some();
    update_browser_history(session, &before, has_changed && !edits_same_field);
    // After a reload in another topic, Undo first returns to the cluster that it would change.
    let hides_steps =
        new_state.location.topic != Topic::Failover && session.undo.history.has_work();
    let is_step = match before.cause {
        // A button that undoes a mistake does not create an undo step either.
        Cause::User | Cause::BackOrForward => {
            session.undo.history.page_steps.undone.len() <= before.undone
        }
        Cause::PageLoad => hides_steps && session.embed.article.is_none(),
        Cause::UndoOrRedo => false,
    };
    let is_only_change = (before.run_ref, before.depth) == (session.labs.open(), depth)
        && before.part == session.lessons.active.as_ref().map(|at| at.part);
    if has_changed {
        session.undo.recorder.field = before.field;
    }
    if has_changed && is_step && is_only_change {
        // Hide the toast, because its button would undo this step instead of the action that it names.
        session.undo.history.hide_toast();
        let steps = &mut session.undo.history.page_steps;
        let before =
            steps.done.pop_if(|_| edits_same_field).map_or(before.state, |step| step.before);
        steps.done.push(PageStep { before, after: new_state.clone(), depth });
        steps.done.drain(..steps.done.len().saturating_sub(MAX_STEPS));
        steps.undone.clear();
    }
    let steps = &mut session.undo.history.page_steps;
    steps.done.iter_mut().for_each(|step| step.depth = step.depth.min(depth));
    let is_reversed =
        |step: &PageStep| !step.is_edit() && step.before.location == new_state.location;
    while steps.last(depth).is_some_and(is_reversed) {
        steps.done.pop();
    }
}

fn update_browser_history(session: &mut Session, before: &Before, is_new: bool) {
    let follows_browser = matches!(before.cause, Cause::BackOrForward | Cause::PageLoad);
    let mut has_entry = follows_browser;
    for effect in session.effects.0.iter_mut().skip(before.effects) {
        if let Effect::UpdateHistory(history_update, _) = effect {
            has_entry = true;
            if follows_browser && *history_update == HistoryUpdate::Push {
                *history_update = HistoryUpdate::Replace;
            }
        }
    }
    // A lesson has one entry for each of its steps.
    if has_entry || session.lessons.active.is_some() {
        return;
    }
    let lab = session.labs.open().lab;
    let is_other_lab = before.cause == Cause::UndoOrRedo && lab != before.run_ref.lab;
    if is_other_lab || is_new && session.page_address() != before.address {
        session.effects.push(Effect::UpdateHistory(HistoryUpdate::Push, lab.0));
    }
}

fn state(session: &Session) -> PageState {
    let (topic, view) = (session.navigation.topic, session.navigation.view());
    let has_create_steps = topic == Topic::Build && session.tools.builder.steps().is_some();
    let settings = match topic {
        Topic::Hash => Settings::Hash(session.controls.hashing.snapshot()),
        Topic::Build => Settings::Build(session.tools.builder.layout().clone()),
        Topic::WhatIf => Settings::WhatIf(session.tools.what_if.snapshot()),
        _ => match design::draft(session) {
            Some(draft) => Settings::Design(draft.clone()),
            None => {
                Settings::Failover { shows_application: session.simulation.application.is_open }
            }
        },
    };
    let is_text = session.navigation.is_text;
    PageState { location: Location { topic, view, is_text, has_create_steps }, settings }
}

/// Undoes the last change of the lab.
pub(super) fn undo_action(session: &mut Session) {
    if session.undo_depth() != (0, 0) {
        session.leave_builder();
        session.undo();
    }
}

#[inline(never)]
pub(super) fn redo(session: &mut Session) {
    if let Some(step) = session.undo.history.page_steps.next(session.undo_depth()).cloned() {
        restore(session, &step.after, step.is_edit());
        session.undo.history.page_steps.undone.pop();
        session.undo.history.page_steps.done.push(step);
    } else if session.undo.history.next().is_some() || !session.simulation.replays.undone.is_empty()
    {
        session.leave_builder();
        session.redo();
    }
}

fn restore(session: &mut Session, state: &PageState, is_edit: bool) {
    match &state.settings {
        _ if !is_edit => {}
        Settings::Failover { shows_application } => {
            session.simulation.application.is_open = *shows_application;
        }
        Settings::Hash(snapshot) => {
            let (hashing, mut cx) = session.hashing();
            hashing.restore_snapshot(snapshot, &mut cx);
        }
        Settings::Build(layout) => {
            let (builder, mut cx) = session.builder();
            builder.restore_layout(layout, &mut cx);
        }
        Settings::Design(draft) => design::set_draft(session, draft.clone()),
        Settings::WhatIf(snapshot) => {
            let (what_if, _, mut cx) = session.what_if();
            what_if.restore_snapshot(snapshot, &mut cx);
        }
    }
    open(session, state.location);
    session.undo.history.hide_toast();
}

fn open(session: &mut Session, location: Location) {
    if location.topic != session.navigation.topic {
        session.navigation.open(location.topic);
    }
    session.navigation.set_view(location.view);
    session.navigation.is_text = location.is_text;
    if location.topic == Topic::Build
        && location.has_create_steps != session.tools.builder.steps().is_some()
    {
        let reopen =
            session.undo.recorder.create_steps.clone().unwrap_or(CreateStepsMessage::OpenForLayout);
        let msg = if location.has_create_steps { reopen } else { CreateStepsMessage::Close };
        let (builder, mut cx) = session.builder();
        builder.update(BuildMessage::Steps(msg), &mut cx);
    }
}

/// Opens the history entry that Back or Forward has led to.
#[inline(never)]
pub(super) fn on_return(session: &mut Session, lab: LabId, pairs: &[(String, String)]) {
    if lab != session.labs.open().lab {
        session.on_lab_store_message(LabStoreMessage::Return(lab));
    }
    if session.labs.get(lab).is_some_and(|lab| lab.lesson.is_some()) {
        return session.navigation.open(Topic::Failover);
    }
    let value = |name: &str| pairs.iter().find(|(key, _)| key == name).map(|(_, it)| it.as_str());
    let topic = Topic::ALL.iter().copied().find(|topic| Some(topic.name()) == value("topic"));
    let topic = topic.unwrap_or_default();
    match topic {
        Topic::Hash => {
            let (hashing, mut cx) = session.hashing();
            hashing.return_to(value("key").unwrap_or_default(), &mut cx);
        }
        Topic::Build => {
            let (builder, mut cx) = session.builder();
            builder.restore_layout(Builder::of_pairs(pairs).layout(), &mut cx);
        }
        Topic::WhatIf => {
            let (what_if, _, mut cx) = session.what_if();
            what_if.return_to(pairs, &mut cx);
        }
        _ => session.simulation.application.is_open = value("client").is_some(),
    }
    let view = value("view").and_then(StageKind::named).unwrap_or(default_view(topic));
    let has_create_steps = value("create").is_some();
    open(session, Location { topic, view, is_text: session.navigation.is_text, has_create_steps });
}

impl Session {
    /// Undoes the last change, whether of the page or of the lab.
    pub(crate) fn undo_step(&mut self) {
        let Some(step) = self.undo.history.page_steps.last(self.undo_depth()).cloned() else {
            return undo_action(self);
        };
        restore(self, &step.before, step.is_edit());
        self.undo.history.page_steps.done.pop();
        self.undo.history.page_steps.undone.push(step);
    }
}
