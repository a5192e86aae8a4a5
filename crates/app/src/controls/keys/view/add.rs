//! Builds the view of the Keys panel's input field: the preview of the typed keys, and the result of the last writes.

use super::find::route;
use super::{button, counted};
use crate::Session;
use crate::controls::hashing::list_format;
use crate::controls::hashing::view::Owners;
use crate::controls::keys::{KeysPanel, actions};
use crate::numbers::with_separators;
use crate::simulation::run::Run;
use slotlab_client_tools::key_set::{KeySet, list_lines};
use slotlab_client_tools::workload::keys::adding::{AddProgress, AddState};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::view::bar::Section;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::keys_panel::{AddKeysView, KeysMessage};

const SAMPLES: [(&str, &str); 3] = [
    ("add-keys-sessions", "session:1..100"),
    ("add-keys-carts", "cart:{1..50} order:{1..50}"),
    ("add-keys-tenant", "{shop}:1..40"),
];
/// The maximum number of masters that the preview names.
const MAX_NAMED_MASTERS: usize = 5;
/// The smallest batch that gets a Cancel button. Smaller ones finish too fast to cancel, except by an accidental double
/// click.
const MIN_CANCELLABLE: u32 = 2_000;

pub(super) fn draw(session: &Session, run: &Run, owners: &Owners) -> AddKeysView {
    let (lang, panel) = (session.page.lang, &session.controls.keys);
    let progress = actions::progress(run);
    let running =
        progress.filter(|it| it.state == AddState::Running && MIN_CANCELLABLE <= it.total);
    let is_blank = panel.text.trim().is_empty();
    let error = panel.parsed.as_ref().err().filter(|_| !is_blank);
    let result = running.or(progress
        .filter(|_| panel.preview.is_empty() && panel.selected.is_none() && error.is_none()));
    let sample = |&(id, pattern): &(&str, &str)| {
        let commands = KeySet::parse(pattern).map(|keys| actions::add_commands(run, &keys));
        button(
            word(lang, id),
            KeysMessage::AddPattern(pattern.into()),
            commands.unwrap_or_default(),
        )
    };
    AddKeysView {
        text: panel.text.clone(),
        button: match (&panel.parsed, running) {
            (_, Some(_)) => button(word(lang, "add-keys-cancel"), KeysMessage::Cancel, None),
            _ if session.is_pin_only() => pin_button(lang, panel),
            (Ok(keys), None) => {
                let label = counted(lang, "add-keys-count", keys.count());
                button(label, KeysMessage::Add, actions::add_commands(run, keys))
            }
            (Err(error), None) => Button {
                label: word(lang, "add-keys-button"),
                reason: actions::error_text(lang, error),
                ..Button::default()
            },
        },
        samples: SAMPLES.iter().filter(|it| suggests(session, run, it.1)).map(sample).collect(),
        progress: running.map(|it| (it.done(), it.total)),
        note: match (result, &panel.parsed) {
            // The card already shows the result.
            (Some(_), _) => String::new(),
            (None, Ok(keys)) if !panel.preview.is_empty() => {
                with_parse_note(lang, panel, preview_text(lang, keys, &panel.preview, owners))
            }
            (None, _) => {
                panel.selected().map(|it| found_text(lang, it, owners)).unwrap_or_default()
            }
        },
        error: error.map(|error| with_parse_note(lang, panel, actions::error_text(lang, error))),
        failures: result.map(|it| actions::failure_texts(lang, it)).unwrap_or_default(),
    }
}

/// Prefixes the message with a note on how the text was parsed, if the text seems to be in another format.
fn with_parse_note(lang: Lang, panel: &KeysPanel, message: String) -> String {
    let lines = list_lines(&panel.text).count();
    let has_key_per_line = panel.parsed.as_ref().is_ok_and(|keys| {
        lines.checked_sub(keys.skipped_lines())
            == Some(keys.count().saturating_add(keys.duplicates()) as usize)
    });
    // Names that are being typed may have commas between them, or an open brace.
    let may_be_pasted = 1 < lines || list_format::is_json_line(panel.text.trim());
    let warning = list_format::format_warning(&panel.text).filter(|_| may_be_pasted);
    match warning.map(|id| if has_key_per_line { id } else { "add-keys-other-format" }) {
        Some(id) => format!("{} {message}", word(lang, id)),
        None => message,
    }
}

fn pin_button(lang: Lang, panel: &KeysPanel) -> Button {
    let label = word(lang, "find-key-pin");
    match panel.name() {
        Some(_) => button(label, KeysMessage::Add, None),
        None => Button { label, reason: word(lang, "find-key-needs-name"), ..Button::default() },
    }
}

/// Whether to suggest a sample: when the typed text is a prefix of it, when the cluster has no keys, or in a lesson.
fn suggests(session: &Session, run: &Run, pattern: &str) -> bool {
    let typed = session.controls.keys.text.trim();
    // A lesson's text may name a sample.
    let offers_all = !session.screen().follows_run || run.key_census().total().total() == 0;
    session.sections().has(Section::Samples)
        && (offers_all || pattern.starts_with(typed) && pattern != typed)
}

fn found_text(lang: Lang, key: &[u8], owners: &Owners) -> String {
    let (_, slot, master) = route(lang, key, owners);
    text(lang, "find-key-found", &[("slot", slot.into()), ("master", master.name.into())])
}

pub(crate) fn result_text(lang: Lang, progress: &AddProgress) -> String {
    let first = match progress.state {
        AddState::Running => return counted(lang, "add-keys-running", progress.total),
        AddState::Finished if progress.existing == progress.total => {
            return counted(lang, "add-keys-all-existing", progress.total);
        }
        AddState::Finished => counted(lang, "add-keys-written", progress.written),
        AddState::Cancelled => counted(lang, "add-keys-cancelled", progress.written),
    };
    with_counts(lang, first, &[("add-keys-existing", progress.existing)])
}

/// Describes how the typed keys would be spread over the masters. `www/key-preview.js` produces the same text until the
/// engine has loaded.
pub(crate) fn preview_text(
    lang: Lang,
    keys: &KeySet,
    slots: &[(Slot, u32)],
    owners: &Owners,
) -> String {
    let mut shares: Vec<(Option<usize>, u32)> = Vec::new();
    for &(slot, count) in slots {
        let master = owners.find(slot).map(|(_, master)| master);
        match shares.iter_mut().rfind(|(share_master, _)| *share_master == master) {
            Some((_, sum)) => *sum += count,
            None => shares.push((master, count)),
        }
    }
    let name = |master: Option<usize>| ("master", owners.tag(lang, master).name.into());
    let share = |&(master, count): &(Option<usize>, u32)| {
        text(
            lang,
            "add-keys-share",
            &[name(master), ("number", with_separators(count as usize).into())],
        )
    };
    let first = if let [(slot, _)] = slots {
        text(lang, "add-keys-one-slot", &[("slot", slot.to_string().into()), name(shares[0].0)])
    } else if shares.len() <= MAX_NAMED_MASTERS {
        let shares = shares.iter().map(share).collect::<Vec<_>>().join(", ");
        text(lang, "add-keys-shares", &[("shares", shares.into())])
    } else {
        counted(lang, "add-keys-slots", slots.len() as u32)
    };
    let first = match keys.intended_range() {
        Some(range) => {
            format!("{first} {}", text(lang, "add-keys-range-hint", &[("range", range.into())]))
        }
        None => first,
    };
    let skipped = keys.skipped_lines() as u32;
    with_counts(
        lang,
        first,
        &[("add-keys-duplicates", keys.duplicates()), ("add-keys-skipped", skipped)],
    )
}

/// Appends a sentence for each count that is not zero.
fn with_counts(lang: Lang, first: String, counts: &[(&str, u32)]) -> String {
    let counts = counts.iter().filter(|(_, count)| 0 < *count);
    counts.fold(first, |all, &(id, count)| format!("{all} {}", counted(lang, id, count)))
}
