//! Handles the messages of the application panel and of replays, which repeat an incident with one change, such as
//! another client or server version. Both involve playback, undo and saving.

use crate::labs::store::ParkedRun;
use crate::labs::undo::history::Transition;
use crate::labs::undo::user_action::UserAction;
use crate::simulation::application;
use crate::simulation::replay::branch::ClientBranch;
use crate::simulation::replay::change::Change;
use crate::simulation::replay::compare_options;
use crate::simulation::replay::comparison::Comparison;
use crate::{Notice, Session};
use slotlab_client_tools::client::ClientConfig;
use slotlab_client_tools::compose::server_choice;
use slotlab_common::i18n::word;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::{Action, Entry};
use slotlab_engine::story::Fault;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::application::{ApplicationMessage, ReplayMessage};
use slotlab_ui_protocol::messages::requests::RequestsMessage;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PlaybackMessage};
use slotlab_ui_protocol::page::{StageKind, Topic};

#[inline(never)]
pub(super) fn on_application(session: &mut Session, msg: ApplicationMessage) {
    let lang = session.page.lang;
    let result = match msg {
        ApplicationMessage::Show(true) => return open_panel(session),
        ApplicationMessage::Show(false) => {
            session.simulation.application.is_open = false;
            return session.effects.push(Effect::Focus("stage"));
        }
        ApplicationMessage::Snippet(index) => {
            session.simulation.application.snippet = index;
            return;
        }
        ApplicationMessage::FreezeBriefly(node) => {
            return application::freeze_briefly(&mut session.context(), node);
        }
        ApplicationMessage::Start(client) => {
            ClientConfig::parse(&client).map(|config| choose_client(session, config))
        }
        ApplicationMessage::SetOption(name, value) => {
            let mut config = session.edited_client().unwrap_or_default();
            config.set(&name, &value).map(|()| match session.client_incident() {
                Some(_) => replay_with(session, Change::Client(config)),
                None => application::restart(&mut session.context(), &config),
            })
        }
    };
    if let Err(error) = result {
        session.notice = Some(Notice::InvalidOption(error.message(lang)));
    }
}

fn open_panel(session: &mut Session) {
    session.navigation.open(Topic::Failover);
    if !std::mem::replace(&mut session.simulation.application.is_open, true) {
        session.navigation.set_view(StageKind::Requests);
        if session.embed.article.is_none() {
            session.effects.push(Effect::Focus("application-title"));
        }
    }
}

fn choose_client(session: &mut Session, config: ClientConfig) {
    open_panel(session);
    if session.client().as_ref() == Some(&config) {
        return;
    }
    let incident = session.client_incident();
    close(session);
    session.simulation.application.snippet = 0;
    match (incident, &mut session.run) {
        (Some(incident), Some(run)) => {
            session.simulation.replays.branch = Some(ClientBranch::begin(run, incident, config));
        }
        _ => application::restart(&mut session.context(), &config),
    }
}

#[inline(never)]
pub(super) fn on_replay(session: &mut Session, msg: ReplayMessage) {
    match msg {
        ReplayMessage::Change(change) => match Change::parse(session.page.lang, &change) {
            Ok(change) => {
                if session.simulation.replays.comparison.is_none()
                    && session.embed.article.is_none()
                {
                    session.effects.push(Effect::Focus("replay-title"));
                }
                replay_with(session, change);
            }
            Err(why) => session.notice = Some(Notice::InvalidOption(why)),
        },
        ReplayMessage::OnNewVersion => {
            if let Some(profile) = session.version_to_replay() {
                session.undo();
                session.effects.push(Effect::Focus("replay-title"));
                replay_with(session, Change::Server(profile));
            }
        }
        ReplayMessage::Close => {
            close(session);
            session.effects.push(Effect::Focus("stage"));
        }
        ReplayMessage::Compare => compare(session),
        _ if session.simulation.replays.is_computing() => {
            session.simulation.replays.deferred = Some(msg)
        }
        ReplayMessage::ShowOnStage(is_replay) => stage(session, is_replay),
        ReplayMessage::Seek(thousandths) => seek(session, thousandths),
        ReplayMessage::Watch => {
            stage(session, true);
            seek(session, 0);
            session.simulation.narration.restart();
            session.playback.speed = PlaybackSpeed::Auto;
            session.playback.play();
        }
        ReplayMessage::ContinueInReplay => {
            stage(session, true);
            save_as_run(session);
            session.effects.push(Effect::Focus("stage"));
        }
    }
}

/// Starts a replay as a step that can be undone.
fn replay_with(session: &mut Session, change: Change) {
    let error_id = match session.incident() {
        None => "replay-no-incident",
        Some(it) if change == Change::OtherSide && it.fault != Fault::CutOff => "replay-no-sides",
        Some(_) => {
            let before = session.simulation.replays.change().cloned();
            session.simulation.replays.earlier.extend(before);
            session.simulation.replays.undone.clear();
            return compute(session, change);
        }
    };
    session.notice = Some(Notice::InvalidOption(word(session.page.lang, error_id)));
}

fn compute(session: &mut Session, change: Change) {
    if session.simulation.replays.hidden_original().is_some() {
        stage(session, false);
        session.simulation.replays.deferred = Some(ReplayMessage::ShowOnStage(true));
    }
    session.simulation.application.saved_replay = None;
    if let Some(client) = change.client() {
        if session.embed.article.is_none() {
            session.effects.persist(application::REPLAY_CLIENT_KEY, client.to_string());
        }
        open_panel(session);
    }
    let (Some(incident), Some(run)) = (session.incident(), &session.run) else { return };
    session.simulation.replays.comparison = Some(Box::new(Comparison::new(run, incident, change)));
    session.navigation.open(Topic::Failover);
    session.playback.pause();
    session.undo.history.hide_toast();
}

fn seek(session: &mut Session, thousandths: u32) {
    let Some(comparison) = &session.simulation.replays.comparison else { return };
    let offset = comparison.span() * u64::from(thousandths.min(1000)) / 1000;
    session
        .route(PlaybackMessage::Seek(comparison.staged_incident().at.plus_micros(offset)).into());
}

/// Puts the replay on the stage if `is_replay`, and otherwise the original run.
fn stage(session: &mut Session, is_replay: bool) {
    let comparison =
        session.simulation.replays.comparison.as_mut().filter(|it| it.is_staged != is_replay);
    let (Some(comparison), Some(run)) = (comparison, &mut session.run) else { return };
    if let Some(other) = &mut comparison.other {
        other.assign_instance_id(|| session.labs.allocate_id().0);
        other.declare_hosts(session.editor.files());
    }
    comparison.swap(run);
    let was_playing = session.playback.playing;
    session.reset_for_run();
    session.playback.play_if(was_playing);
    session.playback_handler().restore_narration();
}

/// Discards the replay, and puts the original back on the stage.
pub(super) fn close(session: &mut Session) {
    if session.simulation.replays.comparison.is_some() {
        stage(session, false);
        (session.simulation.replays.comparison, session.simulation.replays.deferred) = (None, None);
        session.simulation.replays.earlier.clear();
    }
}

/// Makes the staged replay a run of the lab. Undo leads back to the original.
fn save_as_run(session: &mut Session) {
    session.update_lab_store();
    let Some(comparison) = session.simulation.replays.comparison.take() else { return };
    let Some(run) = comparison.other else { return };
    let (run_ref, editor, shared_run) =
        (session.labs.open(), session.editor.clone(), session.sharing.shared_run.take());
    session.labs.open_run = session.labs.next_run();
    session.labs.park_run(ParkedRun { run_ref, editor, run: *run, shared_run, console_node: None });
    if let (Change::Server(profile), false) = (&comparison.change, session.editor.is_blank()) {
        session.editor.replace_files(server_choice::switch(session.editor.files(), *profile));
    }
    session.simulation.replays.earlier.clear();
    session.simulation.replays.skipped = None;
    session.record_undo_step(UserAction::OpenedLab, Transition::OpenRun(run_ref));
    session.undo.history.hide_toast();
}

fn compare(session: &mut Session) {
    stage(session, false);
    let (Some(open_comparison), Some(run)) = (&session.simulation.replays.comparison, &session.run)
    else {
        return;
    };
    let Some(options) = compare_options(run, open_comparison.incident, &open_comparison.change)
    else {
        return;
    };
    let before_fault = Time(open_comparison.incident.at.0.saturating_sub(1));
    if open_comparison.is_computing() {
        close(session);
    }
    // "What if" copies the cluster at the cursor, so seek to just before the fault.
    session.route(PlaybackMessage::Seek(before_fault).into());
    session.tools.what_if.apply_address(&options);
    session.navigation.open(Topic::WhatIf);
    session.effects.push(Effect::Focus("what-if-title"));
}

/// Undoes the last change of the replay. Returns false if no replay is open.
pub(super) fn undo(session: &mut Session) -> bool {
    let Some(change) = session.simulation.replays.change().cloned() else {
        session.simulation.replays.undone.clear();
        return false;
    };
    session.simulation.replays.undone.push(change);
    match session.simulation.replays.earlier.pop() {
        Some(earlier) => compute(session, earlier),
        None => close(session),
    }
    true
}

/// Redoes the last undone change of the replay. Returns false if the redo does not concern a replay.
pub(super) fn redo(session: &mut Session) -> bool {
    let before = session.simulation.replays.change().cloned();
    let Some(change) = session.simulation.replays.undone.pop() else { return before.is_some() };
    session.simulation.replays.earlier.extend(before);
    compute(session, change);
    true
}

/// Simulates one piece of a new branch or of a replay.
#[inline(never)]
pub(super) fn advance(session: &mut Session) {
    let Some(run) = &mut session.run else { return };
    if let Some(comparison) = &mut session.simulation.replays.comparison {
        comparison.advance(run);
        if !comparison.is_computing() {
            let incident = comparison.incident;
            let story = incident.story(run).and_then(|original_story| {
                run.stories().all().position(|it| {
                    (it.node, it.began) == (original_story.node, original_story.began)
                })
            });
            session.playback_handler().restore_narration();
            story.into_iter().for_each(|story| session.playback_handler().open_card(story));
            session
                .simulation
                .replays
                .deferred
                .take()
                .into_iter()
                .for_each(|msg| on_replay(session, msg));
        }
    } else if let Some(branch) =
        session.simulation.replays.branch.take_if(|branch| branch.advance(run))
    {
        let is_start =
            |entry: &&Entry| matches!(entry.action(), Some(Action::StartApplication { .. }));
        let start = run.timeline().whole_log().iter().rfind(is_start).cloned();
        let undo_transition = Transition::SwitchBranch {
            run_instance_id: run.instance_id(),
            to: branch.original,
            hides_previous: true,
        };
        session.simulation.replays.skipped =
            Some((run.timeline().current_branch(), branch.script.skipped));
        session.record_undo_step(
            start.map_or(UserAction::OpenedLab, |entry| UserAction::RunAction(Box::new(entry))),
            undo_transition,
        );
        session.undo.history.hide_toast();
        session.playback_handler().restore_narration();
        session.playback.play();
        let run = session.run.as_ref();
        session.navigation.sync(
            run,
            &session.playback,
            &session.page,
            &session.lessons,
            session.controls.pins.selected().is_some(),
            session.embed.figure.as_ref(),
        );
        session.navigation.requests.update(RequestsMessage::FollowApplication, run);
    }
}

/// Completes a new branch before a message that could act on it or save it.
pub(super) fn before_message(session: &mut Session, msg: &Message) {
    let can_wait = matches!(
        msg,
        Message::Frame { .. }
            | Message::Browser(BrowserMessage::Resized { .. })
            | Message::Storage(_)
    );
    while !can_wait && session.simulation.replays.branch.is_some() {
        advance(session);
    }
}

/// Runs after a message. An action ends the comparison, and the run in which it was done continues.
pub(super) fn after_message(session: &mut Session) {
    let (Some(open_comparison), Some(run)) = (&session.simulation.replays.comparison, &session.run)
    else {
        return;
    };
    match (open_comparison.is_outdated(run), open_comparison.is_staged) {
        (true, true) => save_as_run(session),
        (true, false) => close(session),
        (false, true) if !session.offers_replay() => stage(session, false),
        (false, _) => {}
    }
}

/// Follows `client` and `replay` in the page's address, once the run has opened.
pub(super) fn apply_address(session: &mut Session) {
    if session.opening.is_some()
        || session.embed.pending_article.is_some()
        || session.simulation.replays.branch.is_some()
    {
        return;
    }
    if session.simulation.application.requested_replay.is_some() && session.incident().is_none() {
        // The page was left with the playhead before the fault.
        session.run.iter_mut().for_each(|run| run.seek(run.timeline().horizon()));
    }
    let msg = match session.simulation.application.requested_client.take() {
        Some(client) => Some(Message::Application(ApplicationMessage::Start(client))),
        None => session
            .simulation
            .application
            .requested_replay
            .take()
            .map(ReplayMessage::Change)
            .map(Message::Replay),
    };
    if let Some(msg) = msg.filter(|_| session.offers_replay()) {
        let view = session.navigation.view();
        session.update(msg);
        if session.simulation.application.keeps_view {
            session.navigation.set_view(view);
        }
    }
}
