//! Builds the labels of the Undo and Redo buttons, and the toast that follows an action, an undo or a redo.

use super::history::{Transition, UndoToast};
use super::page_steps::{PageStep, Settings};
use super::user_action::UserAction;
use crate::Session;
use crate::controls::slot_migration::CompletedMigration;
use crate::simulation::narration::view::log_sentence;
use crate::simulation::run::Run;
use crate::simulation::run::action_impact::changes;
use crate::simulation::run::log_importance::{Importance, importance};
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_engine::sim::{Action, Entry, EntryKind};
use slotlab_ui_protocol::messages::{Message, PlaybackMessage, UndoMessage};
use slotlab_ui_protocol::view::undo::{Toast, Undo};

/// Undo and redo of a session.
pub(crate) fn draw(session: &Session) -> Undo {
    let describe =
        |action: Option<&UserAction>| action.map(|action| describe_action(session, action));
    let undo = several_actions(session).or_else(|| describe(session.undo.history.last()));
    let redo = describe(session.undo.history.next());
    let toast = toast(session, undo.as_deref(), redo.as_deref());
    let replay_label = || word(session.page.lang, "card-replay");
    let is_replay_open = session.simulation.replays.comparison.is_some();
    let redo = session
        .simulation
        .replays
        .undone
        .last()
        .map(|_| replay_label())
        .or(redo.filter(|_| !is_replay_open));
    let (steps, depth) = (&session.undo.history.page_steps, session.undo_depth());
    let describe_step = |step| page_step(session.page.lang, step);
    Undo {
        undo: steps.last(depth).map(describe_step).or(is_replay_open.then(replay_label)).or(undo),
        redo: steps.next(depth).map(describe_step).or(redo),
        toast,
    }
}

/// The feedback for the last action besides its effect on the run: a note about a new branch, or else a confirmation.
pub(crate) fn action_feedback(session: &Session, undo: &Undo) -> (Option<String>, String) {
    let (undo_history, description) =
        (&session.undo.history, undo.toast.as_ref().map(|it| it.text.clone()));
    let changes_run = matches!(
        undo_history.last(),
        Some(UserAction::RunAction(_) | UserAction::MovedSlots { .. })
    );
    match undo_history.toast() {
        Some(UndoToast::Forked(_)) => (description, String::new()),
        Some(UndoToast::Done)
            if undo_history.forked_from().or(undo_history.undone_branch()).is_some() =>
        {
            (description, String::new())
        }
        Some(UndoToast::Done) if changes_run => (None, String::new()),
        Some(UndoToast::SlotsMoved(_)) => (None, String::new()),
        _ => (None, description.unwrap_or_default()),
    }
}

fn page_step(lang: Lang, step: &PageStep) -> String {
    if step.is_edit() && matches!(step.after.settings, Settings::Design(_)) {
        return word(lang, "board-edited");
    }
    let (before, after) = (step.before.location, step.after.location);
    let (id, name) = if before.topic != after.topic {
        ("action-navigated", after.topic.label())
    } else if before.view != after.view {
        ("action-navigated", after.view.label())
    } else {
        ("action-changed-topic", after.topic.label())
    };
    text(lang, id, &[("name", word(lang, name).into())])
}

/// A sentence that describes a user action.
fn describe_action(session: &Session, action: &UserAction) -> String {
    let lang = session.page.lang;
    let with_name = |id: &str, name: &str| text(lang, id, &[("name", name.into())]);
    match action {
        UserAction::RunAction(entry) => {
            let run = session.run.as_ref();
            run.and_then(|run| describe_run_action(lang, run, entry))
                .unwrap_or_else(|| word(lang, "action-before"))
        }
        UserAction::MovedSlots { slots: (first, last), to } => {
            let target_name = session.run.as_ref().map(|run| run.name_of(*to)).unwrap_or_default();
            let args = [
                ("first", u64::from(*first).into()),
                ("last", u64::from(*last).into()),
                ("count", u64::from(last - first + 1).into()),
                ("who", target_name.into()),
            ];
            text(lang, "action-slots", &args)
        }
        UserAction::Booted => word(lang, "action-booted"),
        UserAction::ChangedVersion(version) => {
            text(lang, "action-server", &[("version", version.as_str().into())])
        }
        UserAction::OpenedLab => word(lang, "action-opened"),
        UserAction::SwitchedBranch(branch) => {
            let number = session.run.as_ref().map_or(0, |run| run.number_of(*branch));
            text(lang, "action-switched", &[("number", number.into())])
        }
        UserAction::EditedFile(file) => with_name("action-edited", file),
        UserAction::CreatedFile(file) => with_name("action-made", file),
        UserAction::MovedFile(from, to) => text(
            lang,
            "action-moved",
            &[("from", from.as_str().into()), ("to", to.as_str().into())],
        ),
        UserAction::DeletedFile(file) => with_name("action-removed", file),
        UserAction::AddedFiles(count) => text(lang, "action-joined", &[("count", (*count).into())]),
        UserAction::SyncedConfigs(count) => {
            text(lang, "action-spread", &[("count", (*count).into())])
        }
        UserAction::RenamedLab(name) => with_name("action-named", name),
        UserAction::DeletedLab(name) => with_name("action-deleted", name),
        UserAction::CopiedLab(name) => with_name("action-copied", name),
        UserAction::RestoredLab(name) => with_name("action-restored", name),
    }
}

/// Describes an action in the run. Some have no log sentence: the log shows an application's end but not the request to
/// stop it, and only the output of a `redis-cli`.
fn describe_run_action(lang: Lang, run: &Run, entry: &Entry) -> Option<String> {
    match &entry.kind {
        EntryKind::Action(Action::CloseClient(_)) => Some(word(lang, "action-application-stopped")),
        EntryKind::Action(Action::RunJob { stdin: Some(lines), .. }) => {
            Some(text(lang, "action-piped", &[("count", lines.lines().count().into())]))
        }
        EntryKind::Action(Action::OpenClient { argv, .. }) => {
            Some(text(lang, "did-run-job", &[("line", argv.join(" ").into())]))
        }
        EntryKind::Action(Action::Script { line, .. }) => {
            Some(text(lang, "did-type", &[("line", line.as_str().into())]))
        }
        _ => log_sentence::of(lang, run, entry),
    }
}

fn toast(session: &Session, done: Option<&str>, undone: Option<&str>) -> Option<Toast> {
    let lang = session.page.lang;
    let fork_text = done.and_then(|done| describe_fork(session, done));
    let done = fork_text.as_deref().or(done);
    // The greeting of a shared run already says that another lab is open, and links back.
    if session.sharing.shared_run.as_ref().is_some_and(|shared| shared.shows_notice) {
        return None;
    }
    let is_paused = session.waits_for_play();
    match session.undo.history.toast()? {
        UndoToast::Done if is_paused && session.undo.history.needs_time() => {
            Some(play_toast(lang, text(lang, "toast-still", &[("deed", done?.into())])))
        }
        UndoToast::Forked(branch) => {
            let number = session.run.as_ref()?.number_of(branch);
            let with_number = |id| text(lang, id, &[("number", number.into())]);
            let (description, button) = (with_number("toast-parted"), with_number("toast-to-run"));
            Some(Toast {
                text: description,
                button,
                keys: "Alt B",
                msg: Message::Playback(PlaybackMessage::SwitchBranch(branch)),
            })
        }
        UndoToast::SentWhilePaused => (is_paused && session.is_busy())
            .then(|| play_toast(lang, word(lang, "toast-asked-still"))),
        // Always announce a new branch, however small the action.
        UndoToast::Done if fork_text.is_some() || deserves_toast(session.undo.history.last()?) => {
            Some(undo(lang, done?.to_owned()))
        }
        UndoToast::Done => None,
        UndoToast::Undone { is_behind } => {
            let id = if is_behind { "toast-undone-stays" } else { "toast-undone" };
            let description = text(lang, id, &[("deed", undone?.into())]);
            Some(Toast {
                text: description,
                button: word(lang, "redo"),
                keys: "Ctrl Y",
                msg: Message::Undo(UndoMessage::Redo),
            })
        }
        UndoToast::SlotsMoved(migration) => Some(slots_moved_toast(session, &migration)),
        UndoToast::Redone => {
            Some(undo(lang, text(lang, "toast-redone", &[("deed", done?.into())])))
        }
    }
}

/// A step keeps only its main action, but one press may have started several nodes or run several commands.
fn several_actions(session: &Session) -> Option<String> {
    let (undo_history, run) = (&session.undo.history, session.run.as_ref()?);
    let (UserAction::RunAction(main), Transition::RevertSince(mark)) =
        (undo_history.last()?, undo_history.undo_transition()?)
    else {
        return None;
    };
    let started_node = |entry: &Entry| match entry.action()? {
        Action::Start(ix) => Some(run.name_of(*ix)),
        _ => None,
    };
    let (lang, actions) = (session.page.lang, run.actions_since(mark));
    if let Some((_, node)) = run.last_removed().filter(|(at, _)| main.at <= *at) {
        return Some(text(lang, "nodes-you-removed", &[("who", run.name_of(node).into())]));
    }
    let is_command = |entry: &Entry| {
        matches!(entry.action(), Some(Action::Command { .. } | Action::RunJob { .. }))
    };
    let count = actions.iter().filter(|it| it.action().is_some_and(changes)).count();
    if is_command(main) && 1 < count {
        return Some(text(lang, "toast-commands", &[("count", count.into())]));
    }
    started_node(main)?;
    let names: Vec<_> = actions.into_iter().filter_map(started_node).collect();
    match names.len() {
        0 | 1 => None,
        2..=4 => Some(text(lang, "did-start", &[("who", names.join(", ").into())])),
        count => Some(text(lang, "toast-started-nodes", &[("count", count.into())])),
    }
}

/// The action's description, with the branch that keeps what came after it or was undone before it.
fn describe_fork(session: &Session, done: &str) -> Option<String> {
    let (undo_history, run) = (&session.undo.history, session.run.as_ref()?);
    let after = undo_history.forked_from().map(|branch| ("action-parted", branch));
    let (id, branch) = after.or_else(|| Some(("action-kept", undo_history.undone_branch()?)))?;
    let number = run.number_of(branch);
    Some(text(session.page.lang, id, &[("deed", done.into()), ("number", number.into())]))
}

/// The toast for a finished slot move. It offers Undo unless something else was done since.
fn slots_moved_toast(
    session: &Session,
    CompletedMigration { slots, from, to, keys }: &CompletedMigration,
) -> Toast {
    let name = |ix| session.run.as_ref().map(|run| run.name_of(ix)).unwrap_or_default();
    let args = [
        ("count", Arg::from(u64::from(slots.1 - slots.0) + 1)),
        ("first", u64::from(slots.0).into()),
        ("last", u64::from(slots.1).into()),
        ("from", name(*from).into()),
        ("to", name(*to).into()),
        ("keys", (*keys).into()),
    ];
    let message = text(session.page.lang, "toast-arrived", &args);
    let is_last = matches!(session.undo.history.last(), Some(UserAction::MovedSlots { slots: own, .. }) if own == slots);
    if is_last && session.undo.history.can_extend() {
        undo(session.page.lang, message)
    } else {
        Toast {
            text: message,
            button: String::new(),
            keys: "",
            msg: Message::Undo(UndoMessage::Undo),
        }
    }
}

fn undo(lang: Lang, text: String) -> Toast {
    Toast {
        text,
        button: word(lang, "undo"),
        keys: "Ctrl Z",
        msg: Message::Undo(UndoMessage::Undo),
    }
}

/// A toast with a Play button, for an action that has no effect until time advances.
fn play_toast(lang: Lang, text: String) -> Toast {
    Toast {
        text,
        button: word(lang, "toast-play"),
        keys: "Space",
        msg: Message::Playback(PlaybackMessage::TogglePlay),
    }
}

/// Whether the action gets a toast. A command does not, because its reply appears in the console.
fn deserves_toast(action: &UserAction) -> bool {
    match action {
        UserAction::RunAction(entry) => {
            // Piped commands leave no line in the console.
            let piped = matches!(entry.action(), Some(Action::RunJob { stdin: Some(_), .. }));
            piped || Importance::Major <= importance(entry)
        }
        UserAction::EditedFile(_)
        | UserAction::CreatedFile(_)
        | UserAction::RenamedLab(_)
        | UserAction::SwitchedBranch(_) => false,
        UserAction::MovedSlots { .. }
        | UserAction::Booted
        | UserAction::ChangedVersion(_)
        | UserAction::OpenedLab
        | UserAction::MovedFile(..)
        | UserAction::DeletedFile(_)
        | UserAction::AddedFiles(_)
        | UserAction::SyncedConfigs(_)
        | UserAction::DeletedLab(_)
        | UserAction::CopiedLab(_)
        | UserAction::RestoredLab(_) => true,
    }
}
