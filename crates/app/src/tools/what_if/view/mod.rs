//! View data for the topic "What if".

mod fields;
mod rehearsal;
mod report;
mod rows;
mod status;

use super::link::{OMITTED, shareable};
use super::options::{Tool, ToolAnalysis};
use super::source::capture;
use super::task::Task;
use crate::Session;
use crate::links;
use crate::links::length_warning;
use crate::tools::what_if::plot::{Dot, Plot, RADIUS, circle};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::timeline::link::MAX_LINK_LEN;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::{Dialog, Topic};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::diagram::{Diagram, Shape, Table, Target};
use slotlab_ui_protocol::view::what_if::{Field, WhatIfView};
use slotlab_what_if::analysis::output::{self, case_title};
use slotlab_what_if::analysis::{Analysis, Cluster, Comparison, Fault, Host, Placement, Search};

/// A case as the view Hosts shows it.
pub(crate) struct Preview {
    pub(crate) title: String,
    pub(crate) status: String,
    pub(crate) nodes: Vec<ContainerIx>,
    /// The state that these nodes are drawn in, and the id of their label.
    pub(crate) mark: (&'static str, &'static str),
    /// Whether a host is drawn as down if all its nodes are affected.
    pub(crate) marks_hosts: bool,
}

/// The topic's view data; `None` while another topic is open.
pub(crate) fn draw(session: &Session) -> Option<WhatIfView> {
    (session.navigation.topic == Topic::WhatIf).then(|| column(session))
}

/// The selected case, if the topic is open.
pub(crate) fn preview(session: &Session) -> Option<Preview> {
    let (state, lang) = (&session.tools.what_if, session.page.lang);
    let report = state.report().filter(|_| session.navigation.topic == Topic::WhatIf)?;
    let index = state.shown_case().filter(|_| report.error().is_none())?;
    let (case, tally) = (&report.cases[index], &report.tallies[index]);
    state.task()?.is_for(&capture(session.run.as_ref()), &state.options).then(|| Preview {
        title: case_title(lang, case),
        status: format!(
            "{} {}",
            output::case::explanation(lang, &report.cluster, case, tally),
            word(lang, "what-if-preview")
        ),
        nodes: case.affected(&report.cluster),
        mark: match case.fault {
            Fault::Lose => ("off", "tag-off"),
            Fault::Isolate => ("cutoff", "cut-off"),
            Fault::Pause(_) | Fault::Freeze => ("paused", "tag-paused"),
            Fault::Crash => ("off", "what-if-tag-restarts"),
            Fault::NewAddress { .. } => ("off", "what-if-tag-new-address"),
        },
        marks_hosts: matches!(case.fault, Fault::Lose | Fault::Isolate),
    })
}

/// The hosts of the analysis, if the topic is open and its options change those of the lab.
pub(crate) fn declared_hosts(session: &Session) -> Option<Vec<Host>> {
    let run = session.run.as_ref().filter(|_| session.navigation.topic == Topic::WhatIf)?;
    session.tools.what_if.options.hosts(run).ok().filter(|hosts| *hosts != run.hosts())
}

/// While a run from an analysis is being watched: its title, and the link back to the topic.
pub(crate) fn watching(session: &Session) -> Option<(String, Button)> {
    let (lang, watching) = (session.page.lang, session.tools.what_if.watching.as_ref()?);
    let title = text(lang, "what-if-watching", &[("title", watching.title.as_str().into())]);
    Some((title, link(lang, "what-if-back", Message::Topic(Topic::WhatIf))))
}

fn link(lang: Lang, id: &str, msg: Message) -> Button {
    Button::new(word(lang, id), msg)
}

fn button(lang: Lang, id: &str, msg: WhatIfMessage) -> Button {
    link(lang, id, Message::WhatIf(msg))
}

const fn label(tool: Tool) -> &'static str {
    match tool {
        Tool::Report => "what-if-tool-report",
        Tool::Compare => "what-if-tool-compare",
        Tool::Search => "what-if-tool-search",
        Tool::Rehearse => "what-if-tool-rehearse",
    }
}

/// Builds the topic's text column. Not inlined, so that it stays out of the code that the first lab needs.
#[inline(never)]
fn column(session: &Session) -> WhatIfView {
    let (state, lang) = (&session.tools.what_if, session.page.lang);
    let (open_tool, cluster) = (state.options.tool(), capture(session.run.as_ref()));
    let files = session.editor.files();
    let is_current = state.task().is_some_and(|task| {
        task.is_for(&cluster, &state.options) && task.is_for_script(state.script(files), files)
    });
    let tool_button = |tool: Tool| Button {
        is_on: tool == open_tool,
        ..button(
            lang,
            label(tool),
            WhatIfMessage::Choose(
                "tool".into(),
                if tool == Tool::Report { "" } else { tool.name() }.into(),
            ),
        )
    };
    let is_collapsible = !session.lessons.allows_all();
    let mut view = WhatIfView { is_collapsible, ..WhatIfView::default() };
    // A replay leads to Compare, with the two settings that it has tried.
    let listed = Tool::ALL.into_iter().filter(|it| *it != Tool::Compare || *it == open_tool);
    view.tools = listed.map(tool_button).collect();
    view.title = word(lang, label(open_tool));
    let run = session.run.as_ref().filter(|_| cluster.is_ok());
    let assumed_cluster = run.and_then(|run| state.options.capture(run).ok());
    let assumed_cluster = assumed_cluster.as_ref().or(cluster.as_ref().ok());
    fields::add(&mut view, lang, &state.options, assumed_cluster);
    match open_tool {
        Tool::Rehearse => rehearsal::add_form(&mut view, session),
        Tool::Search => view.intro = word(lang, "what-if-search-intro"),
        Tool::Report | Tool::Compare => {}
    }
    status::add(&mut view, session, cluster.as_ref().err(), is_current);
    let has_results = cluster.is_ok() && state.task().and_then(Task::error).is_none();
    let analysed_cluster =
        state.analysis().filter(|_| has_results).map(|analysis| match analysis {
            ToolAnalysis::Report(it) => report::add(&mut view, session, it, is_current),
            ToolAnalysis::Compare(it) => add_comparison(&mut view, session, it),
            ToolAnalysis::Search(it) => add_search(&mut view, session, it),
            ToolAnalysis::Rehearse(it) => rehearsal::add(&mut view, session, it),
        });
    if open_tool != Tool::Search && analysed_cluster.is_some() {
        view.buttons.push(button(lang, "what-if-share-results", WhatIfMessage::Share));
    }
    if let Some(cluster) = analysed_cluster.or(assumed_cluster) {
        add_assumptions(&mut view, session, cluster);
    }
    if open_tool == Tool::Report && session.screen().has_site_links && session.screen().follows_run
    {
        view.run.push(link(
            lang,
            "paste-door",
            Message::Page(PageMessage::Dialog(Some(Dialog::Paste))),
        ));
    }
    add_link_notes(&mut view, session);
    view
}

fn add_assumptions(view: &mut WhatIfView, session: &Session, cluster: &Cluster) {
    let lang = session.page.lang;
    view.settings = output::settings(lang, cluster);
    view.assumptions.extend(output::assumptions(lang, cluster));
    if declared_hosts(session).is_some() {
        view.settings.extend([" ", &word(lang, "what-if-hosts-declared")]);
    } else if session.can_edit_hosts() && cluster.hosts.iter().all(|host| host.zone.is_empty()) {
        view.assumptions.push(word(lang, "what-if-zones-hint"));
    }
    view.offers_hosts |= cluster.hosts.iter().any(|host| host.placement != Placement::Known);
    if cluster.is_pasted() && session.run.as_ref().is_some_and(|run| !run.is_as_pasted()) {
        view.details.push(word(lang, "what-if-changed-since-pasted"));
    }
}

/// Adds notes on the options that this page's links omit, and those that the link that opened it omitted.
fn add_link_notes(view: &mut WhatIfView, session: &Session) {
    let (state, lang) = (&session.tools.what_if, session.page.lang);
    let note = |id, names: Vec<&str>| {
        (!names.is_empty()).then(|| text(lang, id, &[("names", names.join(", ").into())]))
    };
    view.details.extend(note("what-if-link-lacked", state.options.list(OMITTED)));
    if let Some(note) = note("what-if-link-omits", shareable(&state.options, &Default::default()).1)
    {
        view.assumption_fields.push(Field::Hint(note.clone(), Vec::new()));
        view.notes.push(note);
    }
}

/// The width of the card's text, as in `www/css/layout.css` and `www/css/card.css`.
fn column_width(session: &Session) -> f64 {
    let (stage, window) = (session.page.stage_size.0, session.page.window_size.0);
    let width = if window - stage < 100.0 { stage - 24.0 } else { window - stage - 84.0 };
    width.clamp(260.0, 760.0).floor()
}

fn add_comparison<'a>(
    view: &mut WhatIfView,
    session: &Session,
    comparison: &'a Comparison,
) -> &'a Cluster {
    let lang = session.page.lang;
    (view.intro, view.notes) = (output::compare::intro(lang, comparison), comparison.notes(lang));
    view.assumptions.extend(output::compare::client_assumption(lang, comparison));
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
            button(lang, "what-if-save-csv", WhatIfMessage::SaveCsv),
            button(lang, "what-if-save-svg", WhatIfMessage::SaveSvg),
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
    let msg = Message::WhatIf(WhatIfMessage::WatchDot { row, seed, is_pause });
    Target { class: String::new(), label, shapes, msg, is_pressed: false, node: None, drag: None }
}

fn add_search<'a>(view: &mut WhatIfView, session: &Session, search: &'a Search) -> &'a Cluster {
    let lang = session.page.lang;
    if search.is_done() && search.error().is_none() {
        (view.title, view.intro) =
            (output::search::headline(lang, search), output::search::intro(lang, search));
        view.story = output::search::story(lang, search);
    }
    if let Some(run_link) = session.tools.what_if.task().and_then(|task| task.link.as_ref()) {
        view.buttons
            .push(Button { is_on: true, ..button(lang, "what-if-watch", WhatIfMessage::WatchHit) });
        let address = format!("{}{run_link}", links::prefix(&session.page));
        view.notes
            .extend(length_warning(lang, &address).filter(|_| run_link.len() <= MAX_LINK_LEN));
        let copy = link(lang, "what-if-copy-link", Message::Share(ShareMessage::Copy(address)));
        view.buttons.extend((run_link.len() <= MAX_LINK_LEN).then_some(copy));
    }
    &search.cluster
}
