//! Decides when the card "Why is it down?" appears, tries its remedies on copies of the run, and handles its messages.

use super::bar;
use crate::Session;
use crate::controls::diagnosis::Visibility;
use crate::controls::diagnosis::trials::{Trials, verdict};
use crate::controls::diagnosis::{DiagnosisCard, Press};
use crate::labs::opening::{Opening, RecordingOrigin};
use crate::simulation::narration::current_story::NarrationItem;
use crate::simulation::run::Run;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::Millis;
use slotlab_engine::diagnosis::{Cause, SelfRecovery};
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::card::CARD_ID;
use slotlab_ui_protocol::view::diagnosis::DiagnosisMessage;
use slotlab_ui_protocol::view::navigation::SideTab;
use slotlab_what_if::analysis::size::is_large_outage;

fn is_allowed(session: &Session, run: &Run) -> bool {
    let timeline = run.timeline();
    let is_under_way =
        session.is_watching_remedy() && timeline.applied_actions().len() < timeline.actions().len();
    session.navigation.topic != Topic::Build
        && !is_under_way
        && (session.lessons.active.is_none() || !session.lessons.withholds_explanations())
}

/// Whether the column has room for the diagnosis.
fn has_panel(session: &Session) -> bool {
    session.navigation.topic == Topic::Failover
        && !session.shows_application()
        && session.controls.partition_draft.is_none()
}

/// Whether the bar has the Failures tab, whose controls repair the cluster.
fn has_failures_tab(session: &Session) -> bool {
    let screen = session.screen();
    screen.follows_run && screen.tabs.has(ControlTab::Failures)
}

/// Brings the card up to date with the run. Frames skip it until the view is drawn.
pub(crate) fn sync(session: &mut Session) {
    session.controls.diagnosis.awaits_download = false;
    let Some(run) = &session.run else { return session.controls.diagnosis.trials = None };
    let subject = (run.instance_id(), session.lessons.active.as_ref().map(|at| at.part));
    if session.controls.diagnosis.subject != subject && !session.is_watching_remedy() {
        let is_new_listing = run.is_as_pasted() && has_failures_tab(session);
        let is_requested = is_new_listing && !run.diagnosis().is_healthy();
        session.controls.diagnosis =
            DiagnosisCard { subject, is_requested, ..DiagnosisCard::default() };
        if is_requested {
            session.navigation.tab = ControlTab::Failures;
        }
    }
    let card = &session.controls.diagnosis;
    let is_used = card.is_requested || card.selected.is_some() || card.shown_evidence.is_some();
    if is_used && !session.is_watching_remedy() && run.diagnosis().is_healthy() {
        session.controls.diagnosis = DiagnosisCard { subject, ..DiagnosisCard::default() };
    }
    let is_wanted = has_panel(session)
        && !session.hides_remedies()
        && session.diagnosis_visibility() == Some(Visibility::Open)
        && run.next_step().is_none()
        && !(run.is_pasted() && run.has_command_in_flight())
        && !session.remedies_await_request(run);
    let is_playing = session.playback.playing && !session.is_suspended();
    let (card, wall_us) = (&mut session.controls.diagnosis, session.playback.wall_us);
    card.press.take_if(|_| is_playing || !is_wanted);
    card.awaits_download = is_wanted && session.is_program_partial;
    match &mut card.trials {
        trials if !is_wanted || card.awaits_download => *trials = None,
        Some(trials) => trials.follow(run, wall_us, is_playing),
        None => card.trials = Some(Box::new(Trials::new(run, wall_us))),
    }
}

/// Tries the remedies for one slice. Returns whether the card has changed.
#[inline(never)]
pub(crate) fn advance(session: &mut Session) -> bool {
    let card = &mut session.controls.diagnosis;
    let Some(trials) = &mut card.trials else { return false };
    let has_changed = trials.advance(session.playback.wall_us);
    if !trials.is_running()
        && let Some(Press::Deferred(message, expected)) = card.press.take()
    {
        let actual = card.selected.and_then(|id| verdict(trials.listed().get(id)?));
        let is_watch = matches!(message, DiagnosisMessage::Watch(_));
        if actual.is_some() && (is_watch || actual == expected) {
            session.update(Message::Diagnosis(message));
        } else {
            card.press = Some(Press::Refused);
        }
    }
    has_changed
}

#[inline(never)]
pub(super) fn update(session: &mut Session, message: DiagnosisMessage) {
    session.controls_handler().close_menu();
    match message {
        DiagnosisMessage::Open => open(session),
        DiagnosisMessage::Try => {
            session.controls.diagnosis.are_trials_requested = true;
            session.effects.push(Effect::Focus(CARD_ID));
        }
        DiagnosisMessage::Show(evidence) => session.controls.diagnosis.shown_evidence = evidence,
        DiagnosisMessage::Select(id) => select(session, id),
        DiagnosisMessage::Watch(id) | DiagnosisMessage::Apply(id) => press(session, id, message),
    }
}

pub(super) fn open(session: &mut Session) {
    session.controls.partition_draft = None;
    if has_failures_tab(session) {
        bar::open(session, ControlTab::Failures);
        session.controls.failures = Default::default();
    } else {
        session.navigation.open(Topic::Failover);
        session.simulation.application.is_open = false;
    }
    session.navigation.front_tab = SideTab::Text;
    session.controls.diagnosis.is_requested = true;
    session.effects.push(Effect::Focus(CARD_ID));
}

/// Selects a remedy. Outside a lesson it pauses, so that the result stays valid while the learner decides.
fn select(session: &mut Session, id: u32) {
    (session.controls.diagnosis.selected, session.controls.diagnosis.press) = (Some(id), None);
    if session.lessons.active.is_none() {
        session.playback.pause();
    }
}

/// Handles Apply or Watch for a remedy. If its trial is still running, the press is deferred until the trial ends.
fn press(session: &mut Session, id: u32, message: DiagnosisMessage) {
    let shown = session.controls.diagnosis.trials.as_ref().filter(|it| !it.is_outdated());
    let expected = shown.and_then(|it| verdict(it.listed().get(id)?));
    select(session, id);
    sync(session);
    let (Some(run), Some(trials), None) =
        (&session.run, &session.controls.diagnosis.trials, &session.lessons.active)
    else {
        return;
    };
    let Some(remedy) = trials.current(run, id) else {
        let deferred = trials.is_running().then_some(Press::Deferred(message, expected));
        session.controls.diagnosis.press = deferred.or(Some(Press::Refused));
        return;
    };
    let actions = remedy.actions().to_vec();
    if matches!(message, DiagnosisMessage::Apply(_)) {
        let titles = Lang::ALL.map(|lang| remedy.title(lang, &|ix| run.name_of(ix)));
        apply(session, actions);
        session.controls.card.applied_remedy =
            session.run.as_ref().map(|it| (it.world().now(), titles));
        return;
    }
    let mut recording = run.timeline().recording();
    let start = recording.at;
    for (offset, action) in actions {
        recording.at = start + offset.0 * 1000;
        recording.actions.push((recording.at, action));
    }
    recording.clock_origin = run.zero().micros_since(run.start());
    let title = remedy.title(session.page.lang, &|ix| run.name_of(ix));
    session.controls.diagnosis.copy_start = Some(run.world().now());
    session.opening = Some(Opening::replaying(recording, RecordingOrigin::Copy(title)));
}

/// Applies a remedy's actions. It skips the pauses between them, so that they form one undo step.
fn apply(session: &mut Session, actions: Vec<(Millis, Action)>) {
    let Some(start) = session.run.as_ref().map(|run| run.world().now()) else { return };
    let mut cx = session.context();
    for (offset, action) in actions {
        cx.run
            .iter_mut()
            .filter(|it| it.world().now() < start + offset)
            .for_each(|it| it.seek(start + offset));
        cx.act(action);
    }
    session.playback.play();
    (session.controls.diagnosis.is_requested, session.controls.diagnosis.selected) = (false, None);
    session.effects.push(Effect::Focus("stage"));
}

impl Session {
    /// How much of the diagnosis to show. `None` if there is nothing to diagnose.
    pub(crate) fn diagnosis_visibility(&self) -> Option<Visibility> {
        let run = self.run.as_ref().filter(|run| is_allowed(self, run))?;
        let (diagnosis, is_lesson) = (run.diagnosis(), self.lessons.active.is_some());
        let is_intended = !diagnosis.is_down && (is_lesson || self.controls.migration.is_some());
        if is_intended || diagnosis.causes().all(|it| *it == Cause::NotCreated) {
            return None;
        }
        if self.controls.diagnosis.is_requested && has_panel(self) {
            return Some(Visibility::Open);
        }
        let has_formed = !run.world().spec().is_fresh()
            || run
                .timeline()
                .availability()
                .iter()
                .any(|(_, availability)| 0 < availability.served());
        if !has_formed {
            return (diagnosis.self_recovery == SelfRecovery::No).then_some(Visibility::Pill);
        }
        // A lesson and a lab's own tour explain the outage first.
        let is_taught = || {
            is_lesson
                || self.learning.tour.is_shown
                    && matches!(self.side_card(), Some(NarrationItem::Chapter(..)))
                    && self.lab_tour().is_some()
        };
        Some(match diagnosis.self_recovery {
            SelfRecovery::Yes => Visibility::Pill,
            SelfRecovery::No if has_panel(self) && !is_taught() => Visibility::Open,
            SelfRecovery::No | SelfRecovery::Uncertain => Visibility::Button,
        })
    }

    /// Whether the open lab is a copy that plays a remedy.
    pub(crate) fn is_watching_remedy(&self) -> bool {
        self.tools.what_if.watching.is_some() && self.controls.diagnosis.copy_start.is_some()
    }

    /// Whether a pasted cluster is so large that its remedies are only tried on request.
    pub(crate) fn remedies_await_request(&self, run: &Run) -> bool {
        run.is_pasted()
            && !self.controls.diagnosis.are_trials_requested
            && is_large_outage(run.world(), &run.diagnosis())
    }
}
