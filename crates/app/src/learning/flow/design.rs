//! Handles the design editor's messages: edits the draft, builds it into the run, tests it against failures, and saves
//! the course's design.

use crate::Session;
use crate::controls::keys::address::KeysRequest;
use crate::lessons::PartPhase;
use crate::lessons::design::playback::FailurePlayback;
use crate::lessons::design::{DesignTask, Test, saved};
use crate::lessons::handler::PART_START_GAP;
use crate::simulation::run::Run;
use crate::tools::builder::ARCHIVE;
use crate::tools::builder::design_edit;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::lab_store::{LabId, LabStoreMessage};
use slotlab_ui_protocol::page::{StageKind, Topic};
use slotlab_ui_protocol::view::design::{DesignMessage, Item, Target};
use slotlab_ui_protocol::view::keys_panel::TrafficMode;
use slotlab_what_if::analysis::failure_test::FailureTest;
use slotlab_what_if::design::{Design, DesignSpec};

/// The delay from an edit to its build, in wall-clock microseconds. It lets the page draw the edit first, and combines
/// quick edits into one build.
const BUILD_DELAY_US: u64 = 300_000;
/// The number of events that one frame simulates in a copy of the run. They take a few milliseconds.
const EVENTS_PER_FRAME: u32 = 10_000;

#[inline(never)]
pub(crate) fn update(session: &mut Session, message: DesignMessage) {
    let is_builder = session.navigation.topic == Topic::Build;
    match message {
        DesignMessage::Select(port) if is_builder => session.tools.builder.select(Item::Node(port)),
        DesignMessage::Select(_) => {}
        DesignMessage::Drop(item, target) if is_builder => {
            let (builder, mut cx) = session.builder();
            builder.drop_item(item, target, &mut cx);
        }
        DesignMessage::Drop(item, target) => {
            let is_pairing = matches!((item, target), (Item::Node(_), Target::Master(_)));
            if spec(session).is_some_and(|it| !it.is_fixed || is_pairing)
                && let Some(design) =
                    draft(session).and_then(|it| design_edit::after_drop(it, item, target))
            {
                set_draft(session, design);
            }
        }
        DesignMessage::Set(index, value) => {
            let Some(mut design) = draft(session).cloned() else { return };
            let Some(setting) = spec(session).and_then(|it| it.settings.get(index)) else { return };
            design.set(setting.0, value);
            set_draft(session, design);
        }
        DesignMessage::Test => start_test(session),
        DesignMessage::Play(index) => play(session, index),
        DesignMessage::Step(step) => {
            if let Some(playback) =
                session.learning.design.test_mut().and_then(|it| it.playback.as_mut())
            {
                playback.pause_at(step);
            }
        }
        DesignMessage::TogglePlay => {
            if let Some(playback) =
                session.learning.design.test_mut().and_then(|it| it.playback.as_mut())
            {
                playback.toggle();
            }
        }
        DesignMessage::Close => {
            let Some(test) = session.learning.design.test_mut() else { return };
            test.playback = None;
            session.effects.push(Effect::Focus("design-results"));
        }
        DesignMessage::OpenSaved => open_saved(session),
        DesignMessage::ExportSaved => {
            let Some(design) = session.lessons.results().design() else { return };
            let files = design.files(session.page.lang);
            let files = files.iter().map(|(path, text)| (path.to_owned(), text.to_owned()));
            session
                .effects
                .push(Effect::DownloadArchive { name: ARCHIVE.into(), files: files.collect() });
        }
    }
}

/// Runs after every message. Keeps the design task in step with the open lesson part.
pub(crate) fn sync(session: &mut Session) {
    if session.lessons.active.is_none() || session.lessons.is_headless || !sync_task(session) {
        session.learning.design.task = None;
    }
}

/// Resets the design task if the part or its run has changed. False if the part has neither an editor nor failures.
#[inline(never)]
fn sync_task(session: &mut Session) -> bool {
    let Some(part) =
        session.lesson_state().part().filter(|it| it.design.is_some() || it.failures.is_some())
    else {
        return false;
    };
    let (Some(run), Some(at)) = (&session.run, &session.lessons.active) else { return false };
    let (subject, position) = ((run.instance_id(), at.part), Some(position(run)));
    let has_restarted = part.design.is_some() && at.design.is_none();
    match session.learning.design.task.as_ref().filter(|it| it.subject == subject && !has_restarted)
    {
        Some(task) if task.position == position => {}
        task => {
            let is_changed = task.is_some();
            session.learning.design.task =
                Some(Box::new(DesignTask { subject, position, ..DesignTask::default() }));
            adopt_run(session, is_changed);
        }
    }
    if draft(session).is_some() {
        session.playback.pause();
    }
    true
}

/// Derives the draft from the run after a part opens, or (`is_changed`) after something other than the editor changed
/// the run.
fn adopt_run(session: &mut Session, is_changed: bool) {
    if is_changed && session.lesson_state().part().is_some_and(|it| it.failures.is_some()) {
        session.lesson_handler().reopen();
    }
    let (Some(run), Some(at)) = (&session.run, &session.lessons.active) else { return };
    let Some(begin) = at.part_start() else { return };
    let is_solved = at.phase == PartPhase::Solved;
    if let Some(spec) = spec(session) {
        let mut built = Design::of(run.world());
        built.iter_mut().for_each(|it| it.hosts = it.hosts.max(spec.hosts));
        let has_acted =
            run.played_actions_since(&begin.mark, begin.at).is_some_and(|it| !it.is_empty());
        let existing_design =
            at.design.clone().filter(|_| !is_changed).or(built.clone().filter(|_| has_acted));
        let design = existing_design.unwrap_or_else(|| spec.first_draft(run.world()));
        let is_outdated =
            !is_solved && !is_changed && built.map_or(!design.nodes.is_empty(), |it| it != design);
        let Some(task) = &mut session.learning.design.task else { return };
        task.build_in_us = is_outdated.then_some(BUILD_DELAY_US);
        let Some(at) = &mut session.lessons.active else { return };
        at.design = Some(design);
    }
    // Results are not stored, so a reload computes them again.
    if is_solved {
        start_test(session);
    }
}

/// The run's current branch and its number of applied actions.
fn position(run: &Run) -> (BranchId, usize) {
    (run.timeline().current_branch(), run.timeline().applied_actions().len())
}

fn spec(session: &Session) -> Option<&DesignSpec> {
    session.lesson_state().part()?.design.as_ref()
}

/// Whether the stage shows the editor or a tested failure, and not the step's run.
pub(crate) fn shows_board(session: &Session) -> bool {
    session.learning.design.task.is_some()
        && (spec(session).is_some() || session.learning.design.is_playing())
}

pub(crate) fn draft(session: &Session) -> Option<&Design> {
    session.lessons.active.as_ref()?.design.as_ref()
}

/// Stores an edited draft, unless it exceeds the task's limits.
#[inline(never)]
pub(crate) fn set_draft(session: &mut Session, design: Design) {
    let Some(spec) = spec(session) else { return };
    let error = spec.check_limits(&design).err();
    let (Some(task), Some(at)) = (&mut session.learning.design.task, &mut session.lessons.active)
    else {
        return;
    };
    task.error = error;
    if task.error.is_none() && at.design.as_ref() != Some(&design) {
        (at.design, task.test, task.build_in_us) = (Some(design), None, Some(BUILD_DELAY_US));
        session.lesson_handler().reopen();
        session.labs.schedule_save();
    }
}

/// Replaces the work in the open part by the actions that build the draft.
fn build(session: &mut Session) {
    let (Some(design), Some(keys)) =
        (draft(session).cloned(), spec(session).map(|it| it.keys.clone()))
    else {
        return;
    };
    let Some(begin) = session.lessons.active.as_ref().and_then(|it| it.part_start()) else {
        return;
    };
    let (Some(task), Some(run)) = (&mut session.learning.design.task, &mut session.run) else {
        return;
    };
    let start = task.start.get_or_insert_with(|| {
        run.rewind_to_mark(&begin.mark);
        run.refresh_derived_state();
        run.seek(begin.at + PART_START_GAP);
        run.duplicate()
    });
    *run = start.duplicate();
    // An incomplete draft is reported only when it is tested.
    if design.validate().is_ok()
        && let Err(error) = run.build_design(&design, keys.as_ref())
    {
        task.error = Some(error);
    }
    (task.position, task.build_in_us) = (Some(position(run)), None);
    let Some(at) = &mut session.lessons.active else { return };
    at.checked_at = (BranchId(0), 0, 0);
    session.learning.design.has_replaced_run = true;
    session.learning.design.revision += 1;
    session.undo.history.done.clear();
    session.undo.history.undone.clear();
    session.lesson_handler().reopen();
    session.playback_handler().follow_cursor();
    session.labs.schedule_save();
}

fn start_test(session: &mut Session) {
    let Some(task) = &mut session.learning.design.task else { return };
    if task.error.take().is_some() || task.build_in_us.is_some() {
        build(session);
    }
    let state = session.lesson_state();
    let Some(run) = &session.run else { return };
    let Some(cases) = state.part().and_then(|it| it.failures.as_ref()) else { return };
    let failures = FailureTest::new(run.world(), &run.hosts(), cases);
    let test = Test { failures, solution: state.candidate(), playback: None };
    let checked = spec(session).zip(draft(session));
    let error = checked
        .and_then(|(spec, it)| spec.check(it).and_then(|()| spec.check_world(run.world())).err());
    let Some(task) = &mut session.learning.design.task else { return };
    task.error = task.error.take().or(error);
    task.test = task.error.is_none().then_some(test);
}

/// Runs the lesson line `test`, and returns only when the results are complete.
#[inline(never)]
pub(crate) fn run_test(session: &mut Session) {
    sync(session);
    start_test(session);
    while session.learning.design.is_working() {
        advance_frame(session, 0);
    }
}

/// Does one frame's work: builds an edited draft, simulates one slice of a test, or advances a test's playback.
#[inline(never)]
pub(crate) fn advance_frame(session: &mut Session, elapsed_us: u64) {
    let Some(task) = &mut session.learning.design.task else { return };
    if let Some(remaining_us) = &mut task.build_in_us {
        *remaining_us = remaining_us.saturating_sub(elapsed_us);
        if *remaining_us == 0 {
            build(session);
        }
        return;
    }
    let Some(test) = session.learning.design.test_mut() else { return };
    match &mut test.playback {
        Some(playback) if !playback.is_ready() => {
            playback.advance(EVENTS_PER_FRAME);
            if session.page.prefers_reduced_motion {
                playback.pause_at(usize::MAX);
            }
        }
        _ if !test.failures.is_done() => {
            test.failures.advance(EVENTS_PER_FRAME);
            if test.failures.is_done() {
                finish_test(session);
            }
        }
        Some(playback) => {
            let has_stepped = playback.tick(elapsed_us);
            session.learning.design.revision += u64::from(has_stepped);
        }
        None => {}
    }
}

fn finish_test(session: &mut Session) {
    let Some(test) = session.learning.design.test() else { return };
    if let Some(index) = test.failures.first_failure() {
        session.lesson_handler().reject();
        session.effects.push(Effect::ScrollIntoView("design-played"));
        return play(session, index);
    }
    let Some(solution) = test.solution.clone() else {
        return session.lesson_handler().record_passed_test();
    };
    session.lesson_handler().accept(solution);
    session.labs.schedule_save();
    if session.lessons.course_step().is_some() && spec(session).is_some_and(|it| !it.is_fixed) {
        let Some(design) = draft(session).cloned() else {
            return;
        };
        let previous = session.lessons.results().design();
        let lab = saved::store(&mut session.labs, &design, previous.as_ref(), session.page.lang);
        session.persist_lab(lab);
        session.lessons.results_mut().set_design(&design, session.labs.date());
        session.lesson_handler().persist_progress();
    }
}

fn play(session: &mut Session, index: usize) {
    let Some(test) = session.learning.design.test_mut() else { return };
    let Some(result) = test.failures.results().get(index).and_then(|it| it.1.as_ref()) else {
        return;
    };
    test.playback = Some(FailurePlayback::new(index, result, test.failures.world()));
}

fn saved_lab(session: &Session) -> Option<LabId> {
    Some(saved::find(&session.labs, &session.lessons.results().design()?, session.page.lang)?.0)
}

/// Requests the sample keys when the lab of the course's design opens without any actions, because project files hold
/// no data.
pub(crate) fn prepare_saved(session: &mut Session, lab: LabId) {
    if saved_lab(session) != Some(lab) {
        return;
    }
    // A learner who has built a design does not need the introductory tour.
    session.learning.tour.dismiss_first_tour(&mut session.effects);
    if session.labs.get(lab).is_some_and(|it| it.runs.iter().all(|run| run.action_count == 0)) {
        session.replay_immediately();
        session.controls.keys.requested =
            Some(KeysRequest { keys: None, traffic: TrafficMode::Off });
    }
}

fn open_saved(session: &mut Session) {
    let Some(lab) = saved_lab(session) else { return };
    session.leave_lesson();
    session.replay_immediately();
    session.show_dialog(None);
    session.on_lab_store_message(LabStoreMessage::Open(lab));
    session.navigation.show_cluster(StageKind::Hosts);
}
