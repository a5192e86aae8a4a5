//! Builds the status of the open "What if" tool: its progress or error, and the matching buttons.

use super::{button, link};
use crate::Session;
use crate::simulation::narration::view::outage;
use crate::tools::what_if::error::TaskError;
use crate::tools::what_if::options::{Tool, ToolAnalysis};
use crate::tools::what_if::source::is_transient;
use crate::tools::what_if::task::{Task, TaskState};
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::what_if::WhatIfView;
use slotlab_what_if::analysis::{Analysis, Error, output};
use std::time::Duration;

/// A running analysis shows its time estimate only if that is longer than this.
const MIN_SHOWN_ESTIMATE: Duration = Duration::from_secs(10);

/// `unusable` is why the open cluster cannot be analysed now.
pub(super) fn add(
    view: &mut WhatIfView,
    session: &Session,
    unusable: Option<&Error>,
    is_current: bool,
) {
    let (state, lang) = (&session.tools.what_if, session.page.lang);
    let (task, tool) = (state.task(), state.options.tool());
    let analysis = state.analysis().map(ToolAnalysis::get);
    let (done, total) = analysis.map_or((0, 0), Analysis::progress);
    // A rehearsal plans its runs from the first one.
    let planned = analysis.filter(|_| tool != Tool::Rehearse || 0 < done);
    let estimate = planned.map(Analysis::estimate).unwrap_or_default();
    let args = [
        ("done", done.into()),
        ("total", total.into()),
        ("time", output::estimate(lang, estimate).into()),
    ];
    let (is_running, task_state) =
        (task.is_some_and(Task::is_running), task.map(|task| task.state));
    (view.status, view.is_warning) = match task_state {
        Some(_) if !is_current => (word(lang, "what-if-outdated"), true),
        Some(TaskState::Waiting) => (text(lang, "what-if-large", &args), false),
        Some(TaskState::Cancelled) => (text(lang, "what-if-cancelled", &args), true),
        _ if is_running && MIN_SHOWN_ESTIMATE < estimate => {
            (text(lang, "what-if-large", &args), false)
        }
        _ if is_running => (word(lang, "what-if-running"), false),
        _ => (String::new(), false),
    };
    view.progress = is_running.then(|| (done, total, text(lang, "what-if-progress", &args)));
    let is_primary = !is_current || task_state != Some(TaskState::Started);
    let start = |id| Button { is_on: is_primary, ..button(lang, id, WhatIfMessage::Run) };
    view.run = vec![match tool {
        _ if is_running => button(lang, "what-if-cancel", WhatIfMessage::Cancel),
        Tool::Search => start("what-if-search"),
        _ if done == 0 => start("what-if-run"),
        _ => start("what-if-run-again"),
    }];
    let own_error = task.filter(|_| is_current).and_then(Task::error);
    if tool == Tool::Search && state.options.faults().is_empty() {
        (view.status, view.is_warning) = (word(lang, "what-if-no-faults"), true);
    } else if let Some(error) = own_error.or_else(|| unusable.cloned().map(TaskError::from)) {
        add_error(view, session, &error);
    }
}

fn add_error(view: &mut WhatIfView, session: &Session, error: &TaskError) {
    let lang = session.page.lang;
    (view.status, view.is_warning) = (error.message(lang), true);
    view.offers_hosts = matches!(error, TaskError::Hosts(_));
    if error.is_no_verdict() {
        view.title = word(lang, "what-if-title-no-verdict");
    }
    let (TaskError::Analysis(error), Some(run)) = (error, &session.run) else { return };
    let has_listing_gaps =
        run.is_as_pasted() && !slotlab_client_tools::paste::gaps(run.initial_spec()).is_empty();
    let cause = if has_listing_gaps {
        Some(outage::sentences(lang, run, &run.diagnosis()))
    } else {
        outage::cause(lang, run)
    };
    let next = match cause.filter(|_| error.no_verdict_reason().is_some()) {
        Some(cause) => {
            // The diagnosis of a listing includes its reasons for no verdict.
            view.status = if has_listing_gaps { cause } else { format!("{} {cause}", view.status) };
            link(lang, "open-diagnosis", Message::Topic(Topic::Failover))
        }
        None if is_transient(run, error) => button(lang, "what-if-wait", WhatIfMessage::Wait),
        None => return,
    };
    view.run.iter_mut().for_each(|run| run.is_on = false);
    view.buttons.push(Button { is_on: true, ..next });
}
