//! Arranges the browser's history so that Back leads from a step to the Learn page, and from there to the playground.
//!
//! All steps that a learner takes in a row share one entry. The card has its own button for the previous step.

use slotlab_ui_kit::transfer;
use slotlab_ui_protocol::effect::HistoryUpdate;

const LEARN_QUERY: &str = "?course";

/// What the current entry of the history opens.
#[derive(PartialEq)]
enum Entry {
    Step,
    Learn,
    Other,
}

fn current() -> Entry {
    let parameters = transfer::query_parameters();
    let mut entries =
        parameters.iter().map(|(name, value)| match (name.as_str(), value.as_str()) {
            ("course", "" | "end") | ("challenges", _) => Entry::Learn,
            ("course" | "lesson", _) => Entry::Step,
            _ => Entry::Other,
        });
    entries.find(|it| *it != Entry::Other).unwrap_or(Entry::Other)
}

/// Records the open lab. `is_step` says whether a step of self-study is open, and `is_embed` whether the page is one.
pub(crate) fn record(update: &HistoryUpdate, lab: u64, is_step: bool, is_embed: bool) {
    match (update, current(), transfer::lab()) {
        _ if is_embed => {}
        // A link has led straight to a step. The session starts with the playground's lab.
        (HistoryUpdate::Replace, Entry::Step, None) => {
            insert_before_step(lab);
        }
        (HistoryUpdate::Push, Entry::Step, _) if is_step => {
            return transfer::record_visit(&HistoryUpdate::Replace, lab);
        }
        (HistoryUpdate::Push, Entry::Other, Some(playground)) if is_step => {
            transfer::record_visit(&HistoryUpdate::Push, playground);
            transfer::show_query(LEARN_QUERY);
        }
        _ => {}
    }
    transfer::record_visit(update, lab);
}

/// Puts the playground and the Learn page before the current entry.
fn insert_before_step(playground: u64) {
    let Some(window) = web_sys::window() else { return };
    let Ok(address) = window.location().href() else { return };
    for query in ["", LEARN_QUERY] {
        transfer::show_query(query);
        transfer::record_visit(&HistoryUpdate::Replace, playground);
        transfer::record_visit(&HistoryUpdate::Push, playground);
    }
    if let Ok(history) = window.history() {
        _ = history.replace_state_with_url(&(playground as f64).into(), "", Some(&address));
    }
}
