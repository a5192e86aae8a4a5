//! Builds the lab menu: the name of the open lab, and the lists of built-in, saved and deleted labs.

use crate::Session;
use crate::labs::storage::ReadError;
use crate::labs::storage::lab_format::{Lab, SavedRun};
use crate::labs::storage::open_lab::MAX_ACTIONS;
use slotlab_client_tools::compose::labs::{BuiltInLab, LABS};
use slotlab_common::i18n::{Lang, seconds, text, word};
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::messages::lab::EMPTY_LAB;
use slotlab_ui_protocol::messages::lab_store::{LabId, RunRef};
use slotlab_ui_protocol::view::lab_store::{BuiltInLabRow, LabListing, LabMenu, OwnLabRow};

/// Builds the lab menu. The lists are only included while they are shown.
pub fn draw(session: &Session) -> LabMenu {
    let (lang, open) = (session.page.lang, session.labs.open());
    let name = session.labs.get(open.lab).map(|lab| lab.title(lang)).unwrap_or_default();
    let unreadable = |(key, error): (&str, &ReadError)| {
        (key.to_owned(), reason(lang, error, ["storage-newer", "storage-damaged"]))
    };
    let list = session.labs.is_list_open.then(|| LabListing {
        built_in: LABS
            .iter()
            .map(|project| built_in_row(lang, project))
            .chain([empty_lab_row(lang)])
            .collect(),
        own: session
            .labs
            .used_labs()
            .iter()
            .map(|(id, lab)| own_lab_row(session, *id, lab))
            .collect(),
        deleted: session
            .trash
            .labs()
            .iter()
            .map(|(id, lab)| own_lab_row(session, *id, lab))
            .collect(),
        storage: storage_status(lang, session),
        unreadable: session.storage.unreadable().into_iter().map(unreadable).collect(),
    });
    LabMenu { name, list, unsaved: session.storage.has_unsaved() || session.has_unsaved_run() }
}

fn storage_status(lang: Lang, session: &Session) -> String {
    let storage = &session.storage;
    let imported = storage.imported.as_ref().map(|result| match result {
        Ok(count) => text(lang, "storage-imported", &[("count", (*count).into())]),
        Err(error) => reason(lang, error, ["storage-import-newer", "storage-import-damaged"]),
    });
    let warning_id = match (storage.has_unsaved(), storage.is_forbidden) {
        (true, true) => Some("notice-forbidden"),
        (true, false) => Some("notice-full"),
        (false, _) => (!storage.is_persistent).then_some("storage-evictable"),
    };
    let args = [("most", MAX_ACTIONS.into())];
    let too_long = session.has_unsaved_run().then(|| text(lang, "storage-run-too-long", &args));
    imported
        .into_iter()
        .chain(too_long)
        .chain(warning_id.map(|id| word(lang, id)))
        .collect::<Vec<_>>()
        .join(" ")
}

fn reason(lang: Lang, error: &ReadError, [newer_id, damaged_id]: [&str; 2]) -> String {
    match error {
        ReadError::NewerVersion(version) => {
            text(lang, newer_id, &[("version", version.to_string().into())])
        }
        ReadError::Damaged(cause) => text(lang, damaged_id, &[("reason", cause.as_str().into())]),
        ReadError::UnknownKind => word(lang, "storage-unknown"),
    }
}

fn built_in_row(lang: Lang, lab: &BuiltInLab) -> BuiltInLabRow {
    let description_id = match lab.name {
        "tutorial-6" => "learn-tutorial-6",
        "three-hosts" => "learn-three-hosts",
        "bus-port-forgotten" => "learn-bus-port-forgotten",
        "by-hand" => "learn-by-hand",
        "three-masters" => "learn-three-masters",
        "three-zones" => "learn-three-zones",
        _ => "learn-other",
    };
    BuiltInLabRow {
        name: lab.name,
        title: word(lang, lab.title),
        description: word(lang, description_id),
    }
}

fn empty_lab_row(lang: Lang) -> BuiltInLabRow {
    BuiltInLabRow {
        name: EMPTY_LAB,
        title: word(lang, "lab-empty"),
        description: word(lang, "learn-empty"),
    }
}

fn own_lab_row(session: &Session, id: LabId, lab: &Lab) -> OwnLabRow {
    let lang = session.page.lang;
    let describe = |run: &SavedRun| describe_run(lang, run, session.labs.date());
    let mut runs = lab.runs.iter().rev();
    let last = runs.next();
    let description = last.map_or_else(|| time_ago(lang, lab.date, session.labs.date()), describe);
    let run_ref = |run: &SavedRun| RunRef { lab: id, run: run.number };
    OwnLabRow {
        id,
        title: lab.title(lang),
        description,
        open: session.labs.open().lab == id,
        earlier_runs: runs.map(|run| (run_ref(run), describe(run))).collect(),
    }
}

fn describe_run(lang: Lang, run: &SavedRun, now: u64) -> String {
    // Format the clock as the page does, with a minus sign before the run's zero.
    let zero = Time(u64::MAX / 2);
    let clock = seconds(zero, Time(zero.0.saturating_add_signed(run.clock_us)));
    let id = if run.has_crashed { "lab-run-stopped" } else { "lab-run" };
    let args = [
        ("ago", time_ago(lang, run.date, now).into()),
        ("at", clock.into()),
        ("count", run.action_count.into()),
    ];
    text(lang, id, &args)
}

/// Formats how long ago `date` was.
fn time_ago(lang: Lang, date: u64, now: u64) -> String {
    let minutes = now.saturating_sub(date) / 60_000;
    let (id, count) = match minutes {
        0 => ("ago-now", 0),
        1..60 => ("ago-minutes", minutes),
        60..1440 => ("ago-hours", minutes / 60),
        _ => ("ago-days", minutes / 1440),
    };
    text(lang, id, &[("count", count.into())])
}
