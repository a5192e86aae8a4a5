//! The application panel, and the controls that lead to it.

use super::{headline, wording};
use crate::Session;
use crate::simulation::application::SHORT_FREEZE;
use crate::simulation::replay::change::Change;
use crate::simulation::replay::view::{choices, skipped_note};
use crate::simulation::run::incident::{Incident, count_flags};
use crate::simulation::run::{Run, host_access};
use crate::simulation::server_version;
use slotlab_client_tools::client::{ClientConfig, ClientOption, Preset, snippet};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::Action;
use slotlab_engine::sim::history::Operation;
use slotlab_ui_protocol::messages::application::{ApplicationMessage, ReplayMessage};
use slotlab_ui_protocol::messages::{Message, OperationMessage};
use slotlab_ui_protocol::view::application::{
    ApplicationOffers, ApplicationView, OptionRow, SnippetView,
};
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::rich::Rich;
use slotlab_ui_protocol::view::writes::WriteFlag;
use slotlab_what_if::analysis::strictest;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The number of distinct errors that get their own row. Rarer errors share one row.
const MAX_ERRORS: usize = 4;
const SNIPPET_SEEDS: usize = 3;

fn choice(label: String, msg: impl Into<Message>, on: bool) -> Button {
    Button { is_on: on, ..Button::new(label, msg) }
}

pub(crate) fn offers(session: &Session) -> ApplicationOffers {
    let (lang, mut offers) = (session.page.lang, ApplicationOffers::default());
    offers.in_files = crate::simulation::run::view::next_step::in_files(session);
    if !session.offers_replay() {
        return offers;
    }
    offers.on_new_version = session.version_to_replay().map(|profile| {
        let version = [("version", server_version::label(profile).into())];
        choice(text(lang, "replay-on-version", &version), ReplayMessage::OnNewVersion, true)
    });
    if session.simulation.application.is_open || !session.screen().tabs.has(ControlTab::Keys) {
        return offers;
    }
    if session.is_writing() {
        offers.libraries = libraries(session);
    }
    offers
}

pub(crate) fn replay_button(session: &Session) -> Option<Button> {
    let run = session.run.as_ref().filter(|_| session.simulation.replays.comparison.is_none())?;
    let library = session.client().filter(|it| it.preset().measured_version.is_some());
    let stricter = || strictest(library.clone()?).filter(|it| Some(it) != library.as_ref());
    let client = session.saved_replay_client().cloned().or_else(stricter);
    let change = client.map_or_else(|| choices::other_timeout(run), Change::Client);
    Some(choice(word(session.page.lang, "card-replay"), change.msg(), false))
}

fn libraries(session: &Session) -> Vec<Button> {
    let (lang, current) = (session.page.lang, session.client().map(|config| config.preset()));
    let prompt = Button { label: word(lang, "application-pick"), is_on: true, ..Button::default() };
    let all = Preset::ALL.iter().map(|preset| {
        let msg = ApplicationMessage::Start(preset.name().into());
        choice(wording::library(lang, preset), msg, Some(preset) == current)
    });
    current.is_none().then_some(prompt).into_iter().chain(all).collect()
}

#[inline(never)]
pub(crate) fn draw(session: &Session, run: &Run) -> ApplicationView {
    let lang = session.page.lang;
    let staged = session.simulation.replays.comparison.as_ref().map(|it| it.staged_incident());
    let incident = staged.or_else(|| session.client_incident());
    let (title, explanation) = headline::draw(lang, run, incident);
    let calls = calls(run, incident);
    let flags = count_flags(&calls.iter().copied(), run.world().now()).into_iter();
    let flags = flags.filter(|(flag, _)| *flag != WriteFlag::Waiting);
    let skipped = session
        .simulation
        .replays
        .skipped
        .as_ref()
        .filter(|it| it.0 == run.timeline().current_branch());
    let mut view = ApplicationView {
        title,
        explanation,
        libraries: libraries(session),
        keep_writing: Some(Button {
            is_on: session.is_writing(),
            ..Button::new(
                word(lang, "lab-writes"),
                Message::Operation(OperationMessage::Application(!session.is_writing())),
            )
        }),
        has_replay_column: incident.is_some(),
        errors: errors(lang, run, &calls),
        notes: flags.map(|it| wording::flag(lang, "application-flag-note", it)).collect(),
        actions: actions(session, run, incident),
        ..ApplicationView::default()
    };
    view.notes.extend(skipped.and_then(|(_, actions)| skipped_note(lang, run, actions, 0)));
    if let Some(edited) = session.edited_client() {
        let run_client =
            session.client().filter(|run_client| run_client.preset() == edited.preset());
        let options = edited.preset().options.iter();
        view.options =
            options.map(|it| option_row(lang, it, run_client.as_ref(), &edited)).collect();
        view.snippet = snippet_view(session, run, &edited);
        // Both runs of a replay are shown, so both clients get their notes.
        for note in session
            .client()
            .iter()
            .chain([&edited])
            .flat_map(|it| slotlab_client_tools::client::snippet::notes::notes(lang, it))
        {
            if !view.notes.contains(&note) {
                view.notes.push(note);
            }
        }
        let defaults = ClientConfig::new(edited.preset());
        let model = [snippet::describe(lang, edited.preset()), snippet::evidence(lang, &defaults)];
        view.model = model.iter().map(|it| Rich::from_markup(it)).collect();
    }
    view
}

/// The calls of the incident, or else those of the running application.
fn calls(run: &Run, incident: Option<Incident>) -> Vec<&Operation> {
    if let Some(incident) = incident {
        return incident.calls(run).collect();
    }
    let client = run.world().applications().last().map(|state| state.id);
    run.application_calls().filter(|call| Some(call.client) == client).collect()
}

/// A row for each error that callers got, with its count such as "3×", the most frequent first.
fn errors(lang: Lang, run: &Run, calls: &[&Operation]) -> Vec<(String, String)> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for error in calls.iter().filter_map(|call| call.caller_error()) {
        *counts.entry(error).or_default() += 1;
    }
    let mut rows: Vec<_> = counts.into_iter().map(|(error, n)| (error.to_owned(), n)).collect();
    rows.arrange_by(|(_, count)| Reverse(*count));
    if MAX_ERRORS + 1 < rows.len() {
        let others = rows.drain(MAX_ERRORS..).map(|(_, count)| count).sum();
        rows.push((word(lang, "application-other-errors"), others));
    }
    let at_least = if 0 < run.world().history().dropped() { "≥ " } else { "" };
    rows.into_iter().map(|(error, count)| (error, format!("{at_least}{count}×"))).collect()
}

/// `run_client` is this run's client, if it is the same library as the `edited` one.
fn option_row(
    lang: Lang,
    option: &'static ClientOption,
    run_client: Option<&ClientConfig>,
    edited: &ClientConfig,
) -> OptionRow {
    let (current, chosen) = (run_client.map(|config| config.value(option)), edited.value(option));
    let mut values = option.choices.to_vec();
    values.extend(current.into_iter().chain([chosen]).filter(|it| !option.choices.contains(it)));
    values.dedup();
    let choices = values.into_iter().map(|value| {
        let msg = ApplicationMessage::SetOption(option.name.into(), value.to_string());
        choice(wording::value(lang, value), msg, value == chosen)
    });
    OptionRow {
        name: option.name.into(),
        help: snippet::option_help(lang, option),
        current: current.map_or_else(|| "–".into(), |value| wording::value(lang, value)),
        choices: choices.collect(),
        is_changed: current.unwrap_or(option.default) != chosen,
    }
}

fn snippet_view(session: &Session, run: &Run, config: &ClientConfig) -> Option<SnippetView> {
    let lang = session.page.lang;
    let seeds = run.shown_servers().iter().take(SNIPPET_SEEDS);
    let seeds: Vec<String> = seeds.map(|ix| host_access::address(run.world(), *ix)).collect();
    let variants = snippet::snippets(config, &seeds);
    let index = session.simulation.application.snippet.min(variants.len().checked_sub(1)?);
    let formats = variants.iter().enumerate();
    let formats = formats.map(|(nth, it)| {
        choice(it.title.to_owned(), ApplicationMessage::Snippet(nth), nth == index)
    });
    let is_replay =
        session.simulation.replays.change().is_some_and(|change| change.client().is_some());
    let status =
        if variants[index].was_run { "application-was-run" } else { "application-not-run" };
    Some(SnippetView {
        title: word(lang, if is_replay { "replay-settings" } else { "application-settings" }),
        formats: formats.collect(),
        code: variants[index].code.clone(),
        status: word(lang, status),
    })
}

fn actions(session: &Session, run: &Run, incident: Option<Incident>) -> Vec<Button> {
    let lang = session.page.lang;
    if session.simulation.replays.comparison.is_some() {
        return vec![choice(word(lang, "replay-watch"), ReplayMessage::Watch, true)];
    }
    if incident.is_some() {
        return Vec::from_iter(replay_button(session));
    }
    let mut masters = run.world().availability().owners();
    masters.retain(|ix| session.is_writing() && run.world().node(*ix).is_some());
    masters.arrange_by(|ix| run.replica_of(*ix).is_none());
    let Some(&master) = masters.first() else { return Vec::new() };
    let span = wording::whole_seconds(lang, SHORT_FREEZE.micros());
    let args = [("node", run.name_of(master).into()), ("span", span.into())];
    let label = |id| text(lang, id, &args);
    vec![
        choice(label("application-kill"), Message::Act(Action::KillProcess(master)), true),
        choice(label("application-freeze"), Message::Act(Action::Pause(master)), false),
        choice(
            label("application-freeze-briefly"),
            ApplicationMessage::FreezeBriefly(master),
            false,
        ),
    ]
}
