//! Builds the view of a failure's playback: its steps, their captions, and the nodes' states on the board.

use super::board;
use crate::lessons::design::Test;
use crate::lessons::design::playback::{Change, Condition, NodeState, Step};
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_engine::diagnosis::DiagnosisFormatter;
use slotlab_ui_protocol::view::design::{Board, BoardHost, BoardNode, DesignView, PlaybackView};
use slotlab_what_if::analysis::failure_test::{FailureCase, FailureResult};

/// Adds the current playback step to `view`. Nodes keep their positions from the design, so that it stays editable.
pub(super) fn add(view: &mut DesignView, lang: Lang, run: &Run, test: &Test, width: f64) {
    let Some(playback) = test.playback.as_ref().filter(|it| it.is_ready()) else { return };
    let (case, result) = &test.failures.results()[playback.result_index];
    let Some(result) = result.as_ref() else { return };
    let step = &playback.steps[playback.step];
    let board = view.board.get_or_insert_with(|| of_run(run, &playback.before, width));
    show_states(board, lang, run, step, case);
    let formatter = DiagnosisFormatter { lang, name: &|ix| run.name_of(ix) };
    let texts = |step: &Step| match step.change {
        Some(change) => change_texts(&formatter, run, step, change, case),
        None => outcome_texts(&formatter, result),
    };
    (view.title, view.caption) = texts(step);
    view.title.push('.');
    let steps = playback.steps.iter().map(|it| texts(it).0).collect();
    view.playback =
        Some(PlaybackView { steps, step: playback.step, is_playing: playback.is_playing() });
}

/// Builds a board from the run, for a task that has no editor.
fn of_run(run: &Run, states: &[NodeState], width: f64) -> Board {
    let hosts = run.hosts();
    let node = |(index, (ix, state)): (usize, (_, &NodeState))| BoardNode {
        id: index as u16,
        name: run.shown_name(index).to_owned(),
        host: hosts.iter().position(|it| it.servers.contains(ix)).unwrap_or(0),
        is_master: state.is_master,
        master: state.master.map(|it| it as u16),
        ..BoardNode::default()
    };
    let nodes = run.shown_servers().iter().zip(states).enumerate().map(node).collect();
    let hosts =
        hosts.into_iter().map(|it| BoardHost { name: it.name, note: it.zone, is_down: false });
    let mut board = Board { hosts: hosts.collect(), nodes, ..Board::default() };
    board::arrange(&mut board, width, false);
    board
}

fn show_states(board: &mut Board, lang: Lang, run: &Run, step: &Step, case: &FailureCase) {
    let find = |board: &Board, server: usize| {
        board.nodes.iter().position(|it| it.name == run.shown_name(server))
    };
    board.links.clear();
    for (server, (ix, state)) in run.shown_servers().iter().zip(&step.nodes).enumerate() {
        let Some(index) = find(board, server) else { continue };
        let link = state.master.and_then(|master| {
            let path =
                board::link(board, &board.nodes[index], board.nodes[find(board, master)?].id)?;
            let other = &step.nodes[master];
            let are_cut_off = [state.condition, other.condition] == [Condition::CutOff; 2];
            Some((path, !(are_cut_off || state.is_reachable() && other.is_reachable())))
        });
        board.links.extend(link);
        let (class, note) = match state.condition {
            Condition::Running => ("", "board-keys"),
            Condition::NotServing => ("", "board-not-served"),
            Condition::CutOff => (" is-cut-off", "board-cut-off"),
            Condition::Down => (" is-down", "board-down"),
        };
        let node = &mut board.nodes[index];
        node.class = board::class(state.shard, state.is_master) + class;
        node.role = board::role(
            lang,
            state.is_master,
            state.master.map(|it| run.shown_name(it).to_owned()),
        );
        node.note = text(lang, note, &[("count", state.keys.into())]);
        if state.condition == Condition::Down && case.powered_off().contains(ix) {
            let host = &mut board.hosts[node.host];
            (host.is_down, host.note) = (true, word(lang, "board-no-power"));
        }
    }
}

/// The title and the caption of a step in which nodes changed.
fn change_texts(
    formatter: &DiagnosisFormatter<'_>,
    run: &Run,
    step: &Step,
    change: Change,
    case: &FailureCase,
) -> (String, String) {
    let id = match change {
        Change::Stopped => "board-step-stopped",
        Change::CutOff => "board-step-cut-off",
        Change::MarkedFail => "board-step-fail",
        Change::Promoted => "board-step-promoted",
        Change::Migrated => "board-step-migrated",
    };
    let nodes: Vec<_> = step.changed.iter().map(|it| run.shown_servers()[*it]).collect();
    let args = [
        ("nodes", formatter.names(&nodes).into()),
        ("count", nodes.len().into()),
        ("seconds", ((step.since_fault.0 + 500) / 1000).into()),
    ];
    let is_power_loss = change == Change::Stopped && !case.powered_off().is_empty();
    let title =
        if is_power_loss { case.label(formatter.lang) } else { text(formatter.lang, id, &args) };
    (title, text(formatter.lang, &format!("{id}.says"), &args))
}

/// The title and the caption of the last step.
fn outcome_texts(formatter: &DiagnosisFormatter<'_>, result: &FailureResult) -> (String, String) {
    let lang = formatter.lang;
    match (result.explanation(lang), result.diagnosis.causes().next()) {
        _ if result.passed() => (word(lang, "board-step-served"), String::new()),
        (None, Some(cause)) => (formatter.title(cause), formatter.cause(cause)),
        (explanation, _) => {
            (word(lang, "board-step-failed"), explanation.unwrap_or_else(|| result.verdict(lang)))
        }
    }
}
