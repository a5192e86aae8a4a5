//! Handles the messages of the application panel and of replays, which repeat an incident with one change, such as
//! another client or server version. Both involve playback, undo and saving.

use crate::effects::Effect;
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
use slotlab_ui_protocol::msg::application::{ApplicationMsg, ReplayMsg};
use slotlab_ui_protocol::msg::requests::RequestsMsg;
use slotlab_ui_protocol::msg::speed::PlaybackSpeed;
use slotlab_ui_protocol::msg::{BrowserMessage, Message, PlaybackMessage};
use slotlab_ui_protocol::page::{StageKind, Topic};
use slotlab_engine::sim::{Action, Entry};
use slotlab_engine::story::Fault;

#[inline(never)]
pub(super) fn on_application(session: &mut Session, msg: ApplicationMsg) {
    let lang = session.page.lang;
    let result = match msg {
        ApplicationMsg::Show(true) => return open_panel(session),
        ApplicationMsg::Show(false) => {
            session.application.is_open = false;
            return session.effects.push(Effect::Focus("stage"));
        }
        ApplicationMsg::Snippet(index) => {
            session.application.snippet = index;
            return;
        }
        ApplicationMsg::FreezeBriefly(node) => {
            return application::freeze_briefly(&mut session.context(), node);
        }
        ApplicationMsg::Start(client) => {
            ClientConfig::parse(&client).map(|config| choose_client(session, config))
        }
        ApplicationMsg::SetOption(name, value) => {
            let mut config = session.edited_client().unwrap_or_default();
            config.set(&name, &value).map(|()| match session.client_incident() {
                Some(_) => replay_with(session, Change::Client(config)),
                None => application::restart(&mut session.context(), &config),
            })
        }
    };
    if let Err(error) = result {
        session.notice = Some(Notice::Miscued(error.message(lang)));
    }
}

fn open_panel(session: &mut Session) {
    session.navigation.open(Topic::Failover);
    if !std::mem::replace(&mut session.application.is_open, true) {
        session.navigation.set_view(StageKind::Requests);
        if session.article.is_none() {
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
    session.application.snippet = 0;
    match (incident, &mut session.run) {
        (Some(incident), Some(run)) => {
            session.replays.branch = Some(ClientBranch::begin(run, incident, config));
        }
        _ => application::restart(&mut session.context(), &config),
    }
}

#[inline(never)]
pub(super) fn on_replay(session: &mut Session, msg: ReplayMsg) {
    match msg {
        ReplayMsg::Change(change) => match Change::parse(session.page.lang, &change) {
            Ok(change) => {
                if session.replays.comparison.is_none() && session.article.is_none() {
                    session.effects.push(Effect::Focus("replay-title"));
                }
                replay_with(session, change);
            }
            Err(why) => session.notice = Some(Notice::Miscued(why)),
        },
        ReplayMsg::OnNewVersion => {
            if let Some(profile) = session.version_to_replay() {
                session.undo();
                session.effects.push(Effect::Focus("replay-title"));
                replay_with(session, Change::Server(profile));
            }
        }
        ReplayMsg::Close => {
            close(session);
            session.effects.push(Effect::Focus("stage"));
        }
        ReplayMsg::Compare => compare(session),
        _ if session.replays.is_computing() => session.replays.deferred = Some(msg),
        ReplayMsg::Stage(is_replay) => stage(session, is_replay),
        ReplayMsg::Seek(thousandths) => seek(session, thousandths),
        ReplayMsg::Watch => {
            stage(session, true);
            seek(session, 0);
            session.card.again();
            session.playback.tempo = PlaybackSpeed::Auto;
            session.playback.play();
        }
        ReplayMsg::Keep => {
            stage(session, true);
            keep(session);
            session.effects.push(Effect::Focus("stage"));
        }
    }
}

/// Starts a replay as a step that can be undone.
fn replay_with(session: &mut Session, change: Change) {
    let problem = match session.incident() {
        None => "replay-no-incident",
        Some(it) if change == Change::OtherSide && it.fault != Fault::CutOff => "replay-no-sides",
        Some(_) => {
            let before = session.replays.change().cloned();
            session.replays.earlier.extend(before);
            session.replays.undone.clear();
            return compute(session, change);
        }
    };
    session.notice = Some(Notice::Miscued(word(session.page.lang, problem)));
}

fn compute(session: &mut Session, change: Change) {
    if session.replays.hidden_original().is_some() {
        stage(session, false);
        session.replays.deferred = Some(ReplayMsg::Stage(true));
    }
    session.application.saved_replay = None;
    if let Some(client) = change.client() {
        if session.article.is_none() {
            session.effects.persist(application::REPLAY_CLIENT_KEY, client.to_string());
        }
        open_panel(session);
    }
    let (Some(incident), Some(run)) = (session.incident(), &session.run) else { return };
    session.replays.comparison = Some(Box::new(Comparison::new(run, incident, change)));
    session.navigation.open(Topic::Failover);
    session.playback.pause();
    session.past.hide_toast();
}

fn seek(session: &mut Session, thousandths: u32) {
    let Some(comparison) = &session.replays.comparison else { return };
    let offset = comparison.span() * u64::from(thousandths.min(1000)) / 1000;
    session
        .route(PlaybackMessage::Seek(comparison.staged_incident().at.plus_micros(offset)).into());
}

/// Puts the replay on the stage if `is_replay`, and otherwise the original run.
fn stage(session: &mut Session, is_replay: bool) {
    let comparison = session.replays.comparison.as_mut().filter(|it| it.is_staged != is_replay);
    let (Some(comparison), Some(run)) = (comparison, &mut session.run) else { return };
    if let Some(other) = &mut comparison.other {
        other.assign_instance_id(|| session.shelf.allocate_id().0);
        other.declare_hosts(session.bench.files());
    }
    comparison.swap(run);
    let was_playing = session.playback.playing;
    session.reset_for_run();
    session.playback.play_if(was_playing);
    session.playback_handler().recall();
}

/// Discards the replay, and puts the original back on the stage.
pub(super) fn close(session: &mut Session) {
    if session.replays.comparison.is_some() {
        stage(session, false);
        (session.replays.comparison, session.replays.deferred) = (None, None);
        session.replays.earlier.clear();
    }
}

/// Makes the staged replay a run of the lab. Undo leads back to the original.
fn keep(session: &mut Session) {
    session.update_lab_store();
    let Some(comparison) = session.replays.comparison.take() else { return };
    let Some(run) = comparison.other else { return };
    let (spot, bench, guest) = (session.shelf.open(), session.bench.clone(), session.guest.take());
    session.shelf.spot = session.shelf.next_run();
    session.shelf.park_run(ParkedRun { spot, bench, run: *run, guest, asked: None });
    if let (Change::Server(profile), false) = (&comparison.change, session.bench.is_blank()) {
        session.bench.replace_files(server_choice::switch(session.bench.files(), *profile));
    }
    session.replays.earlier.clear();
    session.replays.skipped = None;
    session.record_undo_step(UserAction::Opened, Transition::Spot(spot));
    session.past.hide_toast();
}

fn compare(session: &mut Session) {
    stage(session, false);
    let (Some(it), Some(run)) = (&session.replays.comparison, &session.run) else { return };
    let Some(options) = compare_options(run, it.incident, &it.change) else { return };
    let before_fault = Time(it.incident.at.0.saturating_sub(1));
    if it.is_computing() {
        close(session);
    }
    // "What if" copies the cluster at the cursor, so seek to just before the fault.
    session.route(PlaybackMessage::Seek(before_fault).into());
    session.what_if.follow_address(&options);
    session.navigation.open(Topic::WhatIf);
    session.effects.push(Effect::Focus("what-if-title"));
}

/// Undoes the last change of the replay. Returns false if no replay is open.
pub(super) fn undo(session: &mut Session) -> bool {
    let Some(change) = session.replays.change().cloned() else {
        session.replays.undone.clear();
        return false;
    };
    session.replays.undone.push(change);
    match session.replays.earlier.pop() {
        Some(earlier) => compute(session, earlier),
        None => close(session),
    }
    true
}

/// Redoes the last undone change of the replay. Returns false if the redo does not concern a replay.
pub(super) fn redo(session: &mut Session) -> bool {
    let before = session.replays.change().cloned();
    let Some(change) = session.replays.undone.pop() else { return before.is_some() };
    session.replays.earlier.extend(before);
    compute(session, change);
    true
}

/// Simulates one piece of a new branch or of a replay.
#[inline(never)]
pub(super) fn advance(session: &mut Session) {
    let Some(run) = &mut session.run else { return };
    if let Some(comparison) = &mut session.replays.comparison {
        comparison.advance(run);
        if !comparison.is_computing() {
            let incident = comparison.incident;
            let story = incident.story(run).and_then(|own| {
                run.stories().all().position(|it| (it.of, it.began) == (own.of, own.began))
            });
            session.playback_handler().recall();
            story.into_iter().for_each(|story| session.playback_handler().open_card(story));
            session.replays.deferred.take().into_iter().for_each(|msg| on_replay(session, msg));
        }
    } else if let Some(branch) = session.replays.branch.take_if(|branch| branch.advance(run)) {
        let is_start =
            |entry: &&Entry| matches!(entry.action(), Some(Action::StartApplication { .. }));
        let start = run.timeline().whole_log().iter().rfind(is_start).cloned();
        let back = Transition::Lane { life: run.instance_id(), to: branch.original, aside: true };
        session.replays.skipped = Some((run.timeline().current_branch(), branch.script.skipped));
        session.record_undo_step(
            start.map_or(UserAction::Opened, |entry| UserAction::Acted(Box::new(entry))),
            back,
        );
        session.past.hide_toast();
        session.playback_handler().recall();
        session.playback.play();
        let run = session.run.as_ref();
        session.navigation.sync(
            run,
            &session.playback,
            &session.page,
            &session.class,
            session.pins.selected().is_some(),
            session.figure.as_ref(),
        );
        session.navigation.requests.update(RequestsMsg::FollowApplication, run);
    }
}

/// Completes a new branch before a message that could act on it or save it.
pub(super) fn before(session: &mut Session, msg: &Message) {
    let can_wait = matches!(
        msg,
        Message::Frame { .. }
            | Message::Browser(BrowserMessage::Resized { .. })
            | Message::Storage(_)
    );
    while !can_wait && session.replays.branch.is_some() {
        advance(session);
    }
}

/// Runs after a message. An action ends the comparison, and the run in which it was done continues.
pub(super) fn after(session: &mut Session) {
    let (Some(it), Some(run)) = (&session.replays.comparison, &session.run) else { return };
    match (it.is_outdated(run), it.is_staged) {
        (true, true) => keep(session),
        (true, false) => close(session),
        (false, true) if !session.offers_replay() => stage(session, false),
        (false, _) => {}
    }
}

/// Follows `client` and `replay` in the page's address, once the run has opened.
pub(super) fn follow_address(session: &mut Session) {
    if session.opening.is_some()
        || session.pending_article.is_some()
        || session.replays.branch.is_some()
    {
        return;
    }
    if session.application.requested_replay.is_some() && session.incident().is_none() {
        // The page was left with the playhead before the fault.
        session.run.iter_mut().for_each(|run| run.seek(run.timeline().horizon()));
    }
    let msg = match session.application.requested_client.take() {
        Some(client) => Some(Message::Application(ApplicationMsg::Start(client))),
        None => {
            session.application.requested_replay.take().map(ReplayMsg::Change).map(Message::Replay)
        }
    };
    if let Some(msg) = msg.filter(|_| session.offers_replay()) {
        let view = session.navigation.view();
        session.update(msg);
        if session.application.keeps_view {
            session.navigation.set_view(view);
        }
    }
}
