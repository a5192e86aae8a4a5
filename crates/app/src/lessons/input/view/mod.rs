//! The view of a lesson's input form. Its results are read from the run, so they follow Undo and a reload.

use super::OpenForm;
use crate::Session;
use crate::controls::hashing::view::Owners;
use crate::controls::keys::actions;
use crate::controls::keys::view::{preview_text, result_text, route};
use crate::formats::data_line::DataLine;
use crate::formats::input::{FieldKind, FieldValue};
use crate::formats::part_view::Detail;
use crate::simulation::requests::text::{command, response};
use crate::simulation::run::view::server_state::Members;
use slotlab_client_tools::workload::keys::adding::AddProgress;
use slotlab_common::i18n::{Lang, word};
use slotlab_engine::sim::history::{Attempt, ClientKind, Operation, Response};
use slotlab_engine::sim::{ClientId, EntryKind};
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::view::lesson_input::{Exchange, FieldView, FormRow, LessonInputView};

const MAX_EXCHANGES: usize = 3;

pub(crate) fn draw(session: &Session) -> Option<LessonInputView> {
    session.lessons.active.as_ref()?;
    form(session)
}

/// Describes a solution's `submit` line with the labels of the form's fields and button.
pub(crate) fn submit_label(session: &Session, line: &LessonLine) -> Option<String> {
    let form = OpenForm::of(&session.lessons, &session.run)?.form;
    let DataLine::Submit { button, values } = DataLine::of(line)? else { return None };
    let entry = |(name, value): &(String, String)| {
        let field = &form.fields[form.field(0, name).ok()?];
        let option = field.options().iter().find(|it| it.1 == *value);
        Some(format!("{}: {}", field.label, option.map_or(value, |it| &it.0)))
    };
    let mut steps = values.iter().map(entry).collect::<Option<Vec<_>>>()?;
    steps.push(form.button(&button).ok()?.label.clone());
    Some(steps.join(" → "))
}

#[inline(never)]
fn form(session: &Session) -> Option<LessonInputView> {
    let open = OpenForm::of(&session.lessons, &session.run).filter(|it| it.is_shown())?;
    let (lang, state) = (session.page.lang, &session.learning.input);
    let owners = Owners::of(session, &Members::of(open.run));
    let (mut rows, mut row) = (Vec::new(), FormRow::default());
    for index in 0..=open.form.fields.len() {
        let buttons = open.form.buttons.iter().filter(|it| it.position == index);
        row.buttons.extend(buttons.map(|it| (it.name.clone(), it.label.clone())));
        if !row.buttons.is_empty() || index == open.form.fields.len() {
            rows.push(std::mem::take(&mut row));
        }
        row.fields.extend(field(session, open, index, &owners));
    }
    let has_invalid_field = rows.iter().flat_map(|it| &it.fields).any(|it| it.error.is_some());
    let mut errors = Vec::from_iter(state.error.clone().filter(|_| !has_invalid_field));
    // Hide results after an edit, or they would be mistaken for those of the edited pattern.
    let is_current = state.previews.is_empty() && state.error.is_none();
    let added = added_keys(open).filter(|_| is_current);
    errors.extend(added.into_iter().flat_map(|it| actions::failure_texts(lang, it)));
    let exchanges = if is_current { exchanges(lang, open) } else { Vec::new() };
    let note = added.filter(|_| exchanges.is_empty()).map(|it| result_text(lang, it));
    Some(LessonInputView { rows, note, errors, exchanges })
}

fn field(
    session: &Session,
    open: OpenForm<'_>,
    index: usize,
    owners: &Owners,
) -> Option<FieldView> {
    let (lang, state) = (session.page.lang, &session.learning.input);
    let (field, (text, value)) = (open.form.fields.get(index)?, state.values.get(index)?);
    let error = value.as_ref().err().filter(|_| !text.trim().is_empty() || state.error.is_some());
    Some(FieldView {
        name: field.name.clone(),
        label: field.label.clone(),
        text: text.clone(),
        is_number: matches!(field.kind, FieldKind::Number { .. }),
        options: match field.kind {
            FieldKind::Node => open.nodes().into_iter().map(|it| (it.clone(), it)).collect(),
            _ => field.options().to_vec(),
        },
        route: match value {
            Ok(FieldValue::Key(key)) if open.shows_slots() => {
                Some(route(lang, key.as_bytes(), owners))
            }
            _ => None,
        },
        preview: match (value, state.previews.get(index)) {
            (Ok(FieldValue::Keys(keys)), Some(slots)) => {
                Some(preview_text(lang, keys, slots, owners))
            }
            _ => None,
        },
        error: error.map(|it| it.reason(lang)),
    })
}

/// The result of the last key set, if it was added in this part.
fn added_keys(open: OpenForm<'_>) -> Option<&AddProgress> {
    let first = open.active.part_start()?.log_len;
    let log_indices = open.run.index().key_workloads().iter().filter(|it| first <= **it);
    let mut entries = log_indices.filter_map(|it| open.run.log().get(*it));
    entries.find(|it| matches!(it.kind, EntryKind::KeysAdded { .. }))?;
    actions::progress(open.run)
}

/// The address that a new `redis-cli` is still connecting to. One that reads commands from its input has no operation
/// in the history until it has connected.
fn dialed_address(open: OpenForm<'_>, after: Option<ClientId>) -> Option<(&str, i32)> {
    let world = open.run.world();
    let client = world.clients().filter(|it| it.address.is_some() && it.prompt.is_none()).last()?;
    let is_new = after < Some(client.id) && !open.form.commands.is_empty();
    client
        .address
        .filter(|_| is_new && world.history().operations().all(|it| it.client != client.id))
}

/// The commands and replies of the last connection that sent one of the form's commands.
fn exchanges(lang: Lang, open: OpenForm<'_>) -> Vec<Exchange> {
    let since = open.active.part_start().map(|it| it.at);
    let is_form_command = |it: &&Operation| {
        it.kind == ClientKind::RedisCli
            && !it.is_auxiliary
            && open.form.commands.iter().any(|name| it.command[0].eq_ignore_ascii_case(name))
    };
    let operations = || open.run.world().history().operations().rev();
    let form_operations =
        || operations().take_while(|it| since < Some(it.started_at)).filter(is_form_command);
    // If a command went to every node, show the reply of a node that is in the diagram.
    let keyless = form_operations().next().filter(|it| it.slot().is_none());
    let first_shown = form_operations()
        .take_while(|it| keyless.is_some_and(|last| last.command == it.command))
        .position(|it| it.node().is_none_or(|ix| open.view.includes(&open.run.name_of(ix))));
    let latest: Vec<_> =
        form_operations().skip(first_shown.unwrap_or(0)).take(MAX_EXCHANGES).collect();
    let connecting = || (word(lang, "input-connecting"), false);
    if let Some((host, port)) = dialed_address(open, latest.first().map(|it| it.client)) {
        let command = format!("redis-cli -h {host} -p {port}");
        return vec![Exchange { command, replies: vec![connecting()] }];
    }
    let reply = |attempt: &Attempt| {
        let id = if attempt.response.is_none() { "input-waiting" } else { "input-no-reply" };
        let text = match attempt.response {
            Some((_, Response::LargeReply)) => "…".into(),
            _ => response(attempt).unwrap_or_else(|| word(lang, id)),
        };
        let node = attempt.node.map(|ix| format!("{}: ", open.run.name_of(ix)));
        (node.unwrap_or_default() + &text, attempt.error_code().is_some())
    };
    let exchange = |it: &&Operation| {
        let redirections = it.attempts.len().saturating_sub(1);
        let hidden_count = if open.view.hides(Detail::Slots) { redirections } else { 0 };
        let mut replies: Vec<_> = it.attempts[hidden_count..].iter().map(reply).collect();
        if it.ended_at.is_none() && it.attempts.iter().all(|it| it.response.is_some()) {
            replies.push(connecting());
        }
        Exchange { command: command(&it.command), replies }
    };
    latest.iter().rev().filter(|it| it.client == latest[0].client).map(exchange).collect()
}
