//! Handles the messages of a lesson's input form, and runs the lesson lines that concern keys, traffic and settings.

use crate::Session;
use crate::controls::keys::{actions, requests};
use crate::formats::data_line::DataLine;
use crate::formats::input::{FieldKind, FilledLine};
use crate::lessons::handler::PART_START_GAP;
use crate::lessons::input::{LessonInput, OpenForm};
use slotlab_common::i18n::word;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::client::application::keys::is_adding_keys;
use slotlab_ui_protocol::view::lesson_input::LessonInputMessage;

/// How long to wait for keys to be added. Keys whose master has not replied by then are written, or fail, during
/// playback.
const ADD_TIMEOUT: Millis = Millis(2_000);

#[inline(never)]
pub(crate) fn update(session: &mut Session, message: LessonInputMessage) {
    if !open(session).is_ok_and(OpenForm::is_shown) {
        return;
    }
    match message {
        // Errors are ignored, because the field may belong to the previous part.
        LessonInputMessage::Type(field, text) => _ = set_text(session, field, text),
        LessonInputMessage::Submit(button) => {
            let is_done = submit(session, &button).is_ok();
            session.playback.play_if(is_done);
        }
    }
}

/// Runs after every message. Keeps the form's state in step with the open part.
pub(crate) fn sync(session: &mut Session) {
    let open =
        session.lessons.active.as_ref().and_then(|_| OpenForm::of(&session.lessons, &session.run));
    let open = open.filter(|it| it.is_shown());
    let is_replay = open.is_some_and(|it| it.form.is_replay());
    match open {
        Some(open) => session.learning.input.sync(open),
        None => session.learning.input = LessonInput::default(),
    }
    if is_replay {
        show_settings_in_force(session);
    }
}

/// Resets the choices of a replay's form after an action, an Undo or a reload. Until then they keep what was chosen.
#[inline(never)]
fn show_settings_in_force(session: &mut Session) {
    let Some(run) = &session.run else { return };
    let timeline = run.timeline();
    let position = Some((timeline.current_branch(), timeline.applied_actions().len()));
    if std::mem::replace(&mut session.learning.input.checked_at, position) != position {
        let Ok(form) = open(session) else { return };
        for (field, text) in form.outdated_choices() {
            if set_text(session, field, text).is_err() {
                return;
            }
        }
    }
}

#[inline(never)]
pub(crate) fn perform(session: &mut Session, line: DataLine) -> Result<(), String> {
    let (lang, foreground) = (session.page.lang, session.foreground());
    let Some(run) = &mut session.run else { return Ok(()) };
    match line {
        DataLine::AddKeys(keys) => {
            run.act(actions::add_action(run, keys)).map_err(|it| it.to_string())?;
            requests::wait_while(run, ADD_TIMEOUT, |run| is_adding_keys(run.world()));
            Ok(())
        }
        DataLine::DeleteKeys => {
            let masters = run.world().nodes().filter(|(_, it)| it.replication().master().is_none());
            let masters: Vec<_> = masters.map(|(ix, _)| ix).collect();
            requests::send_to_each(run, &masters, vec!["flushall".into()])
        }
        DataLine::Traffic(traffic) => {
            run.act(actions::traffic_action(run, traffic)).map(drop).map_err(|it| it.to_string())
        }
        DataLine::ConfigAll(words) => {
            let nodes: Vec<_> = run.world().nodes().map(|(ix, _)| ix).collect();
            let command = ["config", "set"].map(Vec::from).into_iter().chain(words).collect();
            requests::send_to_each(run, &nodes, command)
        }
        DataLine::Send(request) => requests::send(run, lang, &request, foreground),
        DataLine::Submit { button, values } => {
            values.into_iter().try_for_each(|(field, text)| set_text(session, field, text))?;
            submit(session, &button)
        }
    }
}

/// The form of the open part, or an error message if there is none.
fn open(session: &Session) -> Result<OpenForm<'_>, String> {
    OpenForm::of(&session.lessons, &session.run)
        .ok_or_else(|| word(session.page.lang, "input-no-form"))
}

fn set_text(session: &mut Session, field: String, text: String) -> Result<(), String> {
    let open = open(session)?;
    let index = open.form.field(0, &field).map_err(|it| it.reason(session.page.lang))?;
    let (part, is_key) =
        (open.part_name.to_owned(), open.form.fields[index].kind == FieldKind::Key);
    if let Some(at) = &mut session.lessons.active {
        if is_key {
            at.key_field = Some(field.clone());
        }
        at.inputs.entry(part).or_default().insert(field, text);
    }
    if let Some(open) = OpenForm::of(&session.lessons, &session.run) {
        session.learning.input.edited(open, index);
    }
    session.labs.schedule_save();
    Ok(())
}

fn submit(session: &mut Session, button: &str) -> Result<(), String> {
    let result = run_button(session, button);
    session.learning.input.submitted(result.clone().err());
    result
}

/// Runs the lines of a form's button. Nothing happens unless every field that the button uses is valid.
fn run_button(session: &mut Session, name: &str) -> Result<(), String> {
    let (open, lang) = (open(session)?, session.page.lang);
    let button = open.form.button(name).map_err(|it| it.reason(lang))?;
    let lines = open.form.fill(button, &|index| open.value(&open.form.fields[index]));
    let lines = lines.map_err(|it| it.reason(lang))?;
    let begin =
        session.lessons.active.as_ref().and_then(|at| at.part_start()).filter(|_| button.restarts);
    if let (Some(begin), Some(run)) = (begin, &mut session.run) {
        run.rewind_to_mark(&begin.mark);
        run.seek(begin.at + PART_START_GAP);
        session.simulation.narration.on_cursor_moved();
    }
    // A typed line waits for its reply only while playback is paused.
    let was_playing = session.playback.playing;
    session.playback.pause();
    let result = lines.into_iter().try_for_each(|line| match line {
        FilledLine::Data(line) => perform(session, line),
        FilledLine::Other(line) => session.perform(&line).map_or(Ok(()), Err),
    });
    session.playback.play_if(was_playing);
    session.playback_handler().follow_cursor();
    result
}
