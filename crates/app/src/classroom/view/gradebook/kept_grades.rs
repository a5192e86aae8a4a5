//! Formats the lists and notes about grades that the file for upload leaves unchanged, and the prompts that ask whether
//! to replace one.

use crate::classroom::gradebook::{Grader, UnknownScore, excerpt};
use crate::classroom::roster_upload::UploadPlan;
use crate::classroom::roster_upload::cells::GradeConflict;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::submitters::SubmittersMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::teacher::Prompt;
use std::collections::BTreeMap;

/// The message id of the list for a reason. Students without a hand-in are listed in the upload file's summary instead.
fn list_id(reason: UnknownScore) -> Option<&'static str> {
    Some(match reason {
        UnknownScore::Unread => "submitters-unread",
        UnknownScore::Incomplete => "submitters-incomplete",
        UnknownScore::Extension => "submitters-extension",
        UnknownScore::NoHandIn => return None,
    })
}

/// The note in a student's row. A row without a hand-in says so already.
pub(super) fn unknown_note(lang: Lang, reason: UnknownScore) -> Option<String> {
    let id = match reason {
        UnknownScore::Unread => "submitters-note-unread",
        UnknownScore::Incomplete => "submitters-note-incomplete",
        UnknownScore::Extension => "submitters-note-extension",
        UnknownScore::NoHandIn => return None,
    };
    Some(word(lang, id))
}

/// For each reason, a sentence that names all students on the roster whose score is not known.
pub(crate) fn unknown_lists(lang: Lang, grader: &Grader, plan: &UploadPlan<'_>) -> Vec<String> {
    let owners = grader.owners();
    let mut students: BTreeMap<UnknownScore, Vec<String>> = BTreeMap::new();
    for (row, reason) in plan.unknown_scores().into_iter().enumerate() {
        if let Some(reason) = owners.identity(row).and(reason) {
            students.entry(reason).or_default().push(owners.label(row));
        }
    }
    // Canvas's names contain commas.
    students
        .iter()
        .filter_map(|(reason, names)| {
            Some(text(lang, list_id(*reason)?, &[("list", names.join("; ").into())]))
        })
        .collect()
}

pub(crate) fn conflict_sentence(lang: Lang, name: String, conflict: &GradeConflict) -> String {
    let id = if conflict.is_replaced == Some(true) {
        "roster-conflict-replaced"
    } else {
        "roster-conflict-kept"
    };
    let [existing, computed] = [&conflict.existing, &conflict.computed].map(|it| excerpt(it));
    text(
        lang,
        id,
        &[("name", name.into()), ("existing", existing.into()), ("computed", computed.into())],
    )
}

/// The reminder beside the button that saves the file, while a different grade has no answer.
pub(super) fn unanswered(lang: Lang, plan: &UploadPlan<'_>) -> Option<String> {
    let count = plan.conflicts().iter().filter(|it| it.1.is_replaced.is_none()).count();
    (0 < count).then(|| text(lang, "roster-conflicts-open", &[("count", count.into())]))
}

pub(super) fn prompts(lang: Lang, grader: &Grader) -> Vec<Prompt> {
    let (plan, owners) = (UploadPlan::new(lang, grader), grader.owners());
    let conflicts = plan.conflicts();
    let choices = |labels: [&str; 2], ids: &[u64], answer: Option<bool>| {
        let others = labels.into_iter().zip([false, true]).filter(|it| Some(it.1) != answer);
        let message = |replaces| {
            Message::Submitters(SubmittersMessage::ReplaceGrades(ids.to_vec(), replaces))
        };
        others.map(|(label, replaces)| Button::new(word(lang, label), message(replaces))).collect()
    };
    let open_ids: Vec<u64> =
        conflicts.iter().filter(|it| it.1.is_replaced.is_none()).map(|it| it.1.id).collect();
    let bulk_prompt = (1 < open_ids.len()).then(|| Prompt {
        text: text(lang, "roster-conflicts", &[("count", open_ids.len().into())]),
        choices: choices(["roster-keep-all", "roster-replace-all"], &open_ids, None),
        ..Prompt::default()
    });
    let single_prompts = conflicts.iter().map(|(student, it)| Prompt {
        text: conflict_sentence(lang, owners.label(*student), it),
        choices: choices(["roster-keep", "roster-replace"], &[it.id], it.is_replaced),
        is_settled: it.is_replaced.is_some(),
        ..Prompt::default()
    });
    let lists = unknown_lists(lang, grader, &plan)
        .into_iter()
        .map(|text| Prompt { text, ..Prompt::default() });
    bulk_prompt.into_iter().chain(single_prompts).chain(lists).collect()
}
