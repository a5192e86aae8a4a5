//! Builds the view data of the "What if" report: its tables, the proposed fix, and the export buttons.

use super::{button, link, rows};
use crate::Session;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{Message, ShareMessage, UndoMessage};
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::what_if::{FixCard, WhatIfView};
use slotlab_what_if::analysis::output::fix::FixText;
use slotlab_what_if::analysis::output::headline::Headline;
use slotlab_what_if::analysis::output::report::{headline, intro, tables};
use slotlab_what_if::analysis::output::{self, case_title};
use slotlab_what_if::analysis::size::MAX_AUTOMATIC;
use slotlab_what_if::analysis::{Analysis, CLIENT_OPTION, Cluster, FixState, Report};

/// With more nodes, cases with the same result share a row.
const MAX_UNGROUPED_NODES: usize = 12;
/// A longer report is downloaded, not copied.
const MAX_COPIED_CASES: usize = 500;

/// Adds the report's tables, fix and buttons to the view. Returns the cluster that it analysed.
pub(super) fn add<'a>(
    view: &mut WhatIfView,
    session: &Session,
    report: &'a Report,
    is_current: bool,
) -> &'a Cluster {
    let lang = session.page.lang;
    if report.has_all_runs() {
        Headline { title: view.title, details: view.details } = headline(lang, report);
        view.notes.push(intro(lang, report));
    } else {
        view.intro = intro(lang, report);
    }
    let tables = tables(lang, report, MAX_UNGROUPED_NODES < report.cluster.members.len());
    view.groups = rows::groups(session, tables, &|index| case_title(lang, &report.cases[index]));
    // The fix would be the answer to an exercise.
    let is_exercise = !session.screen().follows_run;
    let is_abandoned = !report.is_done() && !session.tools.what_if.is_running();
    if is_current && !is_exercise && !is_abandoned {
        add_fix(view, lang, report, session.screen().has_site_links);
        view.run.extend(session.tools.what_if.advised_options().map(|options| Button {
            is_on: true,
            ..button(
                lang,
                "what-if-use-advice",
                WhatIfMessage::Choose(CLIENT_OPTION.into(), options),
            )
        }));
    }
    let run_state = session.run.as_ref().map(|run| (run.instance_id(), run.user_actions()));
    let applied = session
        .tools
        .what_if
        .applied
        .as_ref()
        .filter(|it| Some(it.run) == run_state && session.undo.history.undone.is_empty());
    if let Some(fix) = applied.and_then(|it| it.texts.get(lang as usize)).cloned() {
        (view.applied_warnings, view.applied_script) = (fix.warnings, fix.script);
        view.applied = Some(FixCard {
            title: word(lang, "what-if-applied"),
            steps: fix.steps,
            result: Vec::new(),
            buttons: vec![link(lang, "what-if-undo", Message::Undo(UndoMessage::UndoAction))],
        });
    }
    if report.is_done() && report.cases.len() <= MAX_COPIED_CASES {
        view.buttons.push(link(
            lang,
            "what-if-copy-report",
            Message::Share(ShareMessage::Copy(report.to_text(lang))),
        ));
    }
    view.buttons.extend(
        (0 < report.progress().0).then(|| button(lang, "what-if-save-csv", WhatIfMessage::SaveCsv)),
    );
    &report.cluster
}

fn add_fix(view: &mut WhatIfView, lang: Lang, report: &Report, has_builder: bool) {
    if matches!(report.fix, FixState::Off) && report.is_done() && report.has_fatal_case() {
        view.notes.push(text(lang, "what-if-fix-large", &[("max", MAX_AUTOMATIC.into())]));
        view.run.push(button(
            lang,
            "what-if-find-fix",
            WhatIfMessage::Choose("fix".into(), "1".into()),
        ));
    }
    let Some(FixText { title, steps, result, warnings, script }) =
        output::fix::describe(lang, report)
    else {
        return;
    };
    let buttons = match &report.fix {
        FixState::Found(..) if report.is_done() => vec![
            Button { is_on: true, ..button(lang, "what-if-apply", WhatIfMessage::ApplyFix) },
            button(lang, "what-if-watch-fix", WhatIfMessage::WatchFix),
        ],
        FixState::NotFound(_) if has_builder => {
            vec![link(lang, "what-if-build", Message::Topic(Topic::Build))]
        }
        _ => Vec::new(),
    };
    view.fix = Some(FixCard { title, steps, result, buttons });
    (view.fix_warnings, view.fix_script) = (warnings, script);
}
