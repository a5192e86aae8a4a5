//! View data for the topic "What if".

mod fields;
mod report;

use super::capture;
use super::options::{Tool, ToolAnalysis};
use super::task::{Task, TaskState};
use crate::app::Session;
use crate::app::sharing::view::share_dialog::length_warning;
use crate::say::{Lang, text, word};
use crate::seam::msg::Msg;
use crate::seam::msg::what_if::WhatIfMsg;
use crate::seam::page::{Dialog, Topic};
use crate::seam::view::diagram::{Diagram, Shape, Table, Target};
use crate::seam::view::partition::Choice;
use crate::seam::view::what_if::WhatIfView;
use crate::shapes::spec::ContainerIx;
use crate::timeline::link::LONGEST_LINK;
use crate::what_if::output::plot::{Dot, Plot, RADIUS, circle};
use crate::what_if::output::{self, case_title};
use crate::what_if::{Analysis, Cluster, Comparison, Error, Fault, Search};
use std::time::Duration;

/// While an analysis runs, a longer estimate is shown.
const MAX_SILENT: Duration = Duration::from_secs(10);

/// A case as the view Hosts shows it.
pub(crate) struct Preview {
    pub(crate) title: String,
    pub(crate) status: String,
    pub(crate) nodes: Vec<ContainerIx>,
    pub(crate) is_isolated: bool,
}

/// None in another topic.
pub(crate) fn draw(session: &Session) -> Option<WhatIfView> {
    (session.navigation.topic == Topic::WhatIf).then(|| column(session))
}

/// The selected case, if the topic is open.
pub(crate) fn preview(session: &Session) -> Option<Preview> {
    let (state, lang) = (&session.what_if, session.page.lang);
    let report = state.report().filter(|_| session.navigation.topic == Topic::WhatIf)?;
    let index = state.shown_case()?;
    let (case, tally) = (&report.cases[index], &report.tallies[index]);
    state.task()?.is_for(&capture(session.run.as_ref()), &state.options).then(|| Preview {
        title: case_title(lang, case),
        status: format!(
            "{} {}",
            output::case::explanation(lang, &report.cluster, case, tally),
            word(lang, "what-if-preview")
        ),
        nodes: case.affected(&report.cluster),
        is_isolated: case.fault == Fault::Isolate,
    })
}

/// While a run of the topic is watched: which, and the way back.
pub(crate) fn watching(session: &Session) -> Option<(String, Choice)> {
    let (lang, watching) = (session.page.lang, session.what_if.watching.as_ref()?);
    let title = text(lang, "what-if-watching", &[("title", watching.title.as_str().into())]);
    Some((title, link(lang, "what-if-back", Msg::Topic(Topic::WhatIf))))
}

fn link(lang: Lang, id: &str, msg: Msg) -> Choice {
    Choice { label: word(lang, id), msg: Some(msg), on: false }
}

fn button(lang: Lang, id: &str, msg: WhatIfMsg) -> Choice {
    link(lang, id, Msg::WhatIf(msg))
}

const fn label(tool: Tool) -> &'static str {
    match tool {
        Tool::Report => "what-if-tool-report",
        Tool::Compare => "what-if-tool-compare",
        Tool::Search => "what-if-tool-search",
    }
}

/// Not inlined, so that it stays out of the code that the first lab needs.
#[inline(never)]
fn column(session: &Session) -> WhatIfView {
    let (state, lang) = (&session.what_if, session.page.lang);
    let (open, cluster) = (state.options.tool(), capture(session.run.as_ref()));
    let is_current = state.task().is_some_and(|task| task.is_for(&cluster, &state.options));
    let tab = |tool: Tool| Choice {
        on: tool == open,
        ..button(
            lang,
            label(tool),
            WhatIfMsg::Choose(
                "tool".into(),
                if tool == Tool::Report { "" } else { tool.name() }.into(),
            ),
        )
    };
    let mut view = WhatIfView::default();
    view.tools = Tool::ALL.map(tab).into();
    view.title = word(lang, &format!("{}.title", label(open)));
    fields::add(&mut view, lang, &state.options, cluster.as_ref().ok());
    add_status(&mut view, session, cluster.as_ref().err(), is_current);
    let analysed: Option<&Cluster> = match state.analysis() {
        Some(ToolAnalysis::Report(it)) => Some(report::add(&mut view, session, it, is_current)),
        Some(ToolAnalysis::Compare(it)) => Some(add_comparison(&mut view, session, it)),
        Some(ToolAnalysis::Search(it)) => Some(add_search(&mut view, session, it)),
        None => None,
    };
    if open != Tool::Search && analysed.is_some() {
        view.buttons.push(link(lang, "what-if-share-results", Msg::Dialog(Some(Dialog::Share))));
    }
    if open == Tool::Search && view.intro.is_empty() {
        view.intro = word(lang, "what-if-search-intro");
    }
    let assumed = cluster.ok().map(|it| state.options.assume(it.clone()).unwrap_or(it));
    if let Some(cluster) = analysed.or(assumed.as_ref()) {
        (view.settings, view.assumptions) =
            (output::settings(lang, cluster), output::assumptions(lang, cluster));
        let lacks_zones =
            session.can_edit_hosts() && cluster.hosts.iter().all(|host| host.zone.is_empty());
        view.assumptions.extend(lacks_zones.then(|| word(lang, "what-if-zones-hint")));
    }
    view
}

fn add_status(
    view: &mut WhatIfView,
    session: &Session,
    unusable: Option<&Error>,
    is_current: bool,
) {
    let (state, lang) = (&session.what_if, session.page.lang);
    let (task, is_search) = (state.task(), state.options.tool() == Tool::Search);
    let analysis = state.analysis().map(ToolAnalysis::get);
    let (done, total) = analysis.map_or((0, 0), Analysis::progress);
    let estimate = analysis.map(Analysis::estimate).unwrap_or_default();
    let args = [
        ("done", done.into()),
        ("total", total.into()),
        ("time", output::estimate(lang, estimate).into()),
    ];
    let (is_running, task_state) =
        (task.is_some_and(Task::is_running), task.map(|task| task.state));
    let has_no_faults = is_search && state.options.faults().is_empty();
    (view.status, view.is_warning) = match unusable
        .or(task.and_then(Task::error).filter(|_| is_current))
    {
        _ if has_no_faults => (word(lang, "what-if-no-faults"), true),
        Some(error) => (error.message(lang), true),
        None if task.is_some() && !is_current => (word(lang, "what-if-outdated"), true),
        None if task_state == Some(TaskState::Waiting) || is_running && MAX_SILENT < estimate => {
            (text(lang, "what-if-large", &args), false)
        }
        None if task_state == Some(TaskState::Cancelled) => {
            (text(lang, "what-if-cancelled", &args), true)
        }
        None if is_running => (word(lang, "what-if-running"), false),
        None => (String::new(), false),
    };
    view.progress = is_running.then(|| (done, total, text(lang, "what-if-progress", &args)));
    let is_needed = !is_current || task_state != Some(TaskState::Started);
    view.run = vec![match (is_running, is_search) {
        (true, _) => button(lang, "what-if-cancel", WhatIfMsg::Cancel),
        (_, true) => Choice { on: is_needed, ..button(lang, "what-if-search", WhatIfMsg::Run) },
        _ => Choice {
            on: is_needed,
            ..button(
                lang,
                if done == 0 { "what-if-run" } else { "what-if-run-again" },
                WhatIfMsg::Run,
            )
        },
    }];
}

/// The width of the text column, as in `www/css/what-if.css`.
fn column_width(session: &Session) -> f64 {
    let (stage, window) = (session.page.stage.0, session.page.window.0);
    let width = if window - stage < 100.0 {
        stage - 36.0
    } else {
        (stage * 1.25).min(window - stage) - 84.0
    };
    width.clamp(260.0, 760.0).floor()
}

fn add_comparison<'a>(
    view: &mut WhatIfView,
    session: &Session,
    comparison: &'a Comparison,
) -> &'a Cluster {
    let lang = session.page.lang;
    (view.intro, view.notes) = (output::compare::intro(lang, comparison), comparison.notes(lang));
    let mut rows = output::compare::table(lang, comparison);
    let columns = rows.remove(0);
    if !rows.is_empty() {
        view.table =
            Some(Table { caption: output::compare::caption(lang, comparison), columns, rows });
        let Plot { size, shapes, dots } = Plot::new(lang, comparison, column_width(session));
        let targets = dots.into_iter().map(target).collect();
        view.plot = Some(Diagram {
            title: word(lang, "what-if-plot"),
            size,
            shapes,
            targets,
            ..Diagram::default()
        });
        view.buttons = vec![
            button(lang, "what-if-save-csv", WhatIfMsg::SaveCsv),
            button(lang, "what-if-save-svg", WhatIfMsg::SaveSvg),
        ];
    }
    &comparison.cluster
}

fn target(Dot { at, is_bad, label, row, seed, is_pause }: Dot) -> Target {
    let class = if is_bad { "dot failed" } else { "dot" };
    let shapes = vec![
        Shape::Path("hit".into(), circle(at, RADIUS + 2.5)),
        Shape::Path(class.into(), circle(at, RADIUS)),
    ];
    let msg = Msg::WhatIf(WhatIfMsg::WatchDot { row, seed, is_pause });
    Target { class: String::new(), label, shapes, msg, is_pressed: false, node: None, drag: None }
}

fn add_search<'a>(view: &mut WhatIfView, session: &Session, search: &'a Search) -> &'a Cluster {
    let lang = session.page.lang;
    if search.is_done() && search.error().is_none() {
        (view.title, view.intro) =
            (output::search::headline(lang, search), output::search::intro(lang, search));
        view.story = output::search::story(lang, search);
    }
    if let Some(run) = session.what_if.task().and_then(|task| task.link.as_ref()) {
        view.buttons
            .push(Choice { on: true, ..button(lang, "what-if-watch", WhatIfMsg::WatchHit) });
        let address = format!("{}{run}", session.page.address);
        view.notes.extend(length_warning(lang, &address).filter(|_| run.len() <= LONGEST_LINK));
        let copy = link(lang, "what-if-copy-link", Msg::Copy(address));
        view.buttons.extend((run.len() <= LONGEST_LINK).then_some(copy));
    }
    &search.cluster
}
