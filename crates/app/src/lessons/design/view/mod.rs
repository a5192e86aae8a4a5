//! The view of the design editor in a lesson, and of the test's results.

pub(crate) mod board;
mod failure_playback;
pub(crate) mod host_layout;

use super::DesignTask;
use crate::Session;
use crate::lessons::controls::view::challenge::knows_par;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::view::design::{
    Board, DesignView, Editing, ResultRow, SavedDesignView, SettingField, TestView,
};
use slotlab_what_if::analysis::failure_test::{FailureCase, FailureResult, FailureSpec};
use slotlab_what_if::design::{Design, Setting, container};

/// The margins beside the board, in pixels.
const MARGINS: f64 = 32.0;

pub(crate) fn draw(session: &Session) -> Option<DesignView> {
    of_task(session, session.learning.design.task.as_ref()?)
}

/// Builds the preview of the design from the course, if it is still in My labs.
#[inline(never)]
pub(crate) fn saved(session: &Session) -> Option<SavedDesignView> {
    let (lang, design) = (session.page.lang, &session.lessons.results().design()?);
    let (_, lab) = super::saved::find(&session.labs, design, lang)?;
    let mut board = board::of(lang, design);
    board::arrange(&mut board, 0.0, false);
    Some(SavedDesignView { name: lab.title(lang), nodes: design.nodes.len(), board })
}

#[inline(never)]
fn of_task(session: &Session, task: &DesignTask) -> Option<DesignView> {
    let (lang, run) = (session.page.lang, session.run.as_ref()?);
    let (part, draft) =
        (session.lesson_state().part()?, session.lessons.active.as_ref()?.design.as_ref());
    let width = session.page.stage_size.0 - MARGINS;
    let test = part.failures.as_ref().map(|spec| results(session, spec, draft));
    let mut view = DesignView { test, ..DesignView::default() };
    if let Some((spec, draft)) = part.design.as_ref().zip(draft) {
        let (editing, hint) = if spec.is_fixed {
            (Editing::Pairs, "board-hint-pairs")
        } else {
            (Editing::Nodes, "board-hint")
        };
        let mut board = Board { editing, ..board::of(lang, draft) };
        for node in board.nodes.iter_mut().filter(|_| task.build_in_us.is_none()) {
            let running = container(run.world(), node.id).and_then(|ix| run.world().node(ix));
            let keys = running.map(|it| it.keyspace().len()).filter(|it| 0 < *it);
            node.note = keys
                .map(|it| text(lang, "board-keys", &[("count", it.into())]))
                .unwrap_or_default();
        }
        board::arrange(&mut board, width, false);
        view.hint = word(lang, hint);
        if board.is_compact {
            view.caption = word(lang, &format!("{hint}.tap"));
        } else {
            let masters = draft.masters().count();
            let counts =
                [("masters", masters.into()), ("count", (draft.nodes.len() - masters).into())];
            view.title = text(lang, "board-size", &counts);
        }
        view.settings = spec.settings.iter().map(|it| setting(lang, it, draft)).collect();
        view.board = Some(board);
    }
    if let Some(test) = &task.test {
        if test.failures.passed() {
            view.title = word(lang, "board-passed");
            view.caption =
                if test.solution.is_none() { word(lang, "board-unmet") } else { String::new() };
        }
        failure_playback::add(&mut view, lang, run, test, width);
    }
    if let Some(error) = &task.error {
        (view.title, view.caption) = (error.text(lang), String::new());
    }
    Some(view)
}

fn setting(lang: Lang, (setting, values): &(Setting, Vec<u32>), draft: &Design) -> SettingField {
    let id = match setting {
        Setting::NodeTimeout => "board-timeout",
        Setting::Wait => "board-wait",
        Setting::MinReplicas => "board-min-replicas",
    };
    let choice = |value: u32| match setting {
        Setting::NodeTimeout => text(
            lang,
            "board-seconds",
            &[("seconds", (f64::from(value) / 1000.0).to_string().into())],
        ),
        Setting::Wait | Setting::MinReplicas => {
            text(lang, "board-replicas", &[("count", u64::from(value).into())])
        }
    };
    SettingField {
        label: word(lang, id),
        value: draft.get(*setting),
        choices: values.iter().map(|it| (*it, choice(*it))).collect(),
    }
}

fn results(session: &Session, spec: &FailureSpec, draft: Option<&Design>) -> TestView {
    let (lang, test) = (session.page.lang, session.learning.design.test());
    let untested: Vec<_> =
        draft.iter().flat_map(|it| spec.cases(it)).map(|it| (it, None)).collect();
    let results = test.map_or(&untested[..], |it| it.failures.results());
    let is_running = test.is_some_and(|it| !it.failures.is_done());
    let pending_id = if is_running { "board-testing" } else { "board-untested" };
    let row = |(index, (case, result)): (usize, &(FailureCase, Option<FailureResult>))| ResultRow {
        label: case.label(lang),
        passed: result.as_ref().map(FailureResult::passed),
        verdict: result.as_ref().map_or_else(|| word(lang, pending_id), |it| it.verdict(lang)),
        is_selected: test.is_some_and(|it| it.playback.iter().any(|it| it.result_index == index)),
    };
    let rows: Vec<ResultRow> = results.iter().enumerate().map(row).collect();
    let passed = rows.iter().filter(|it| it.passed == Some(true)).count();
    let id = if test.is_some() && !is_running { "board-survived" } else { "board-failures" };
    let title = text(lang, id, &[("passed", passed.into()), ("count", rows.len().into())]);
    let failed = test.filter(|it| !is_running && !it.failures.passed());
    TestView { title, rows, is_running, note: failed.and_then(|_| score_note(session)) }
}

/// The note for a failed test, with the score that the design would get. A score under par is left out, since such a
/// design may be unable to pass.
fn score_note(session: &Session) -> Option<String> {
    let (lang, state) = (session.page.lang, session.lesson_state());
    let (score, value) = (state.part()?.score.as_ref()?, state.live_score()?);
    let mut note = word(lang, "board-no-score");
    if let Some(over_par) =
        value.checked_sub(score.par).filter(|_| score.allows(value) && knows_par(session))
    {
        let args = [("score", score.amount(value).into()), ("count", over_par.into())];
        note = format!("{note} {}", text(lang, "board-would-score", &args));
    }
    Some(note)
}
