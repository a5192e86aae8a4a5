//! Navigates to a step of the course or of a lesson, from a button, from the address or with the browser's Back.

use super::{incident, lab, presentation};
use crate::formats::course::{CourseStep, LessonRef, index_of};
use crate::formats::{Lesson, Task, editions};
use crate::lessons::course_progress::{ChallengeScreen, Destination};
use crate::lessons::handler::REPLY_US;
use crate::{Notice, Session};
use slotlab_common::i18n::word;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::page::Dialog;

#[inline(never)]
pub(crate) fn on_course(session: &mut Session, msg: CourseMessage) {
    navigate_when_loaded(session, Destination::Button(msg));
}

pub(crate) fn navigate_when_loaded(session: &mut Session, target: Destination) {
    match session.lessons.loaded_library {
        Some(_) => navigate(session, target),
        None => wait_for_lessons(session, target),
    }
}

/// Before Back or Forward: closes a dialog that has its own entry in the history.
pub(crate) fn close_history_dialog(session: &mut Session) {
    let is_outline = std::mem::take(&mut session.lessons.course_state.is_opened_by_address);
    let is_sharing = std::mem::take(&mut session.learning.challenges.is_sharing);
    if session.learning.challenges.screen.take().is_some() || is_outline || is_sharing {
        session.show_dialog(None);
    }
}

/// Gives a Learn page that was just opened its own entry in the browser's history, so that Back closes it.
pub(super) fn add_history_entry(session: &mut Session) {
    let state = &mut session.lessons.course_state;
    if session.embed.article.is_none() && state.pending.is_none() && session.opening.is_none() {
        state.is_opened_by_address = true;
        session.effects.push(Effect::UpdateHistory(HistoryUpdate::Push, session.labs.open().lab.0));
    }
}

fn open_screen(session: &mut Session, screen: ChallengeScreen) {
    session.show_dialog(Some(Dialog::Lessons));
    session.learning.challenges.screen = Some(screen);
    session.lessons.search_text.clear();
    session.lessons.course_state.is_opened_by_address = false;
    session.effects.push(Effect::UpdateHistory(HistoryUpdate::Push, session.labs.open().lab.0));
}

/// Opens the outline or the step that an address names. Returns whether it names a step.
pub(crate) fn apply_address(session: &mut Session, pairs: &[(String, String)]) -> bool {
    let value = |name: &str| pairs.iter().find(|it| it.0 == name).map(|it| it.1.as_str());
    let received = ChallengeScreen::Received;
    let has_link = session.lessons.course_state.pending == Some(Destination::Screen(received))
        || session.learning.challenges.screen == Some(received);
    // An article has its own option for lessons, and an exercise or a challenge in the address comes first.
    if session.embed.article.is_some() || has_link || session.page.dialog == Some(Dialog::Exercise)
    {
        return false;
    }
    let target = match (value("course"), value("lesson")) {
        (Some(""), _) => {
            session.show_dialog(Some(Dialog::Lessons));
            session.lessons.course_state.is_opened_by_address = true;
            return false;
        }
        (Some("end"), _) => Destination::Screen(ChallengeScreen::Ending),
        (Some(step), _) => Destination::CourseAddress(step.into()),
        (None, Some(id)) => Destination::LessonAddress(id.into(), value("step").map(str::to_owned)),
        (None, None) => match value("challenges") {
            Some("shared") => Destination::Screen(ChallengeScreen::Received),
            Some(_) => Destination::Screen(ChallengeScreen::List),
            None if let Some(number) = value("incident") => {
                Destination::IncidentAddress(number.into())
            }
            None if value("runbook").is_some() => Destination::Screen(ChallengeScreen::Runbook),
            None if value("present").is_some() => Destination::Presentation,
            None => return false,
        },
    };
    wait_for_lessons(session, target);
    true
}

/// Defers navigation until the lessons have loaded. Meanwhile the list of lessons shows the loading state or error, and
/// closing the list cancels the request.
pub(crate) fn wait_for_lessons(session: &mut Session, target: Destination) {
    session.lessons.course_state.pending = Some(target);
    if session.lesson_visit().is_none() && !session.is_opening() {
        session.show_dialog(Some(Dialog::Lessons));
    }
}

/// Runs after every message. Navigates to the pending destination once the lessons and the run have loaded.
pub(crate) fn sync_pending(session: &mut Session) {
    let is_list_open = session.page.dialog == Some(Dialog::Lessons);
    if is_list_open {
        migrate_retired_steps(session);
    }
    let state = &mut session.lessons.course_state;
    state.is_opened_by_address &= is_list_open;
    state.pending.take_if(|it| matches!(it, Destination::Button(_)) && !is_list_open);
    if state.pending.is_some() && session.lessons.loaded_library.is_some() && !session.is_opening()
    {
        go_to_pending(session);
    }
}

#[inline(never)]
fn go_to_pending(session: &mut Session) {
    let is_known =
        session.lesson_visit().is_some_and(|visit| session.lessons.named(&visit.id).is_some());
    // After a reload, the lab that is being restored may be at this very step.
    if is_known && session.lessons.active.is_none() {
        return;
    }
    let Some(target) = session.lessons.course_state.pending.take() else { return };
    let effect_count = session.effects.0.len();
    let is_address = !matches!(target, Destination::Button(_));
    navigate(session, target);
    for effect in session.effects.0.iter_mut().skip(effect_count).filter(|_| is_address) {
        if let Effect::UpdateHistory(visit, _) = effect {
            *visit = HistoryUpdate::Replace;
        }
    }
}

/// Moves self-study work on a step that was removed from the course to the library lesson that the step came from.
#[inline(never)]
pub(crate) fn migrate_retired_steps(session: &mut Session) {
    for excerpt in session.lessons.built_in().filter(|it| it.is_retired && it.is_excerpt()) {
        for lab in session.labs.unfinished(&excerpt.id).into_iter().chain([session.labs.open().lab])
        {
            let visit = session.labs.get_mut(lab).and_then(|it| it.lesson.as_mut());
            let Some(visit) = visit.filter(|it| it.id == excerpt.id && it.is_self_study()) else {
                continue;
            };
            visit.id = excerpt.source_id().into();
            if let Some(bookmark) = &mut visit.bookmark {
                bookmark.active.id.clone_from(&visit.id);
                bookmark.digest = LessonRef::decode(&bookmark.digest).lesson.into();
            }
        }
    }
}

fn navigate(session: &mut Session, target: Destination) {
    migrate_retired_steps(session);
    let (leaves_screen, effect_count) =
        (session.learning.challenges.screen.take().is_some(), session.effects.0.len());
    let is_address = !matches!(target, Destination::Button(_));
    let opened = match target {
        Destination::Screen(screen) => return open_screen(session, screen),
        Destination::Presentation if session.lessons.presented().is_some() => return,
        Destination::Presentation => return presentation::resume_unfinished(session),
        Destination::Button(msg) => match msg {
            CourseMessage::Continue => open_step(session, session.lessons.step_to_continue()),
            CourseMessage::Step(chapter, step) => open_step(session, CourseStep { chapter, step }),
            CourseMessage::Lesson(id, part) => open_lesson(session, &id, part),
            CourseMessage::NextLesson => open_next_lesson(session),
            CourseMessage::NextIncident => incident::open(session, None),
            CourseMessage::Runbook => return open_screen(session, ChallengeScreen::Runbook),
            CourseMessage::Challenges => return open_screen(session, ChallengeScreen::List),
            CourseMessage::Ending => return open_screen(session, ChallengeScreen::Ending),
        },
        Destination::IncidentAddress(number) => match number.parse::<u32>() {
            Err(_) if !number.is_empty() => return refuse(session, "incident-unknown"),
            number => incident::open(session, number.ok().map(u64::from)),
        },
        Destination::CourseAddress(step) => open_course_address(session, &step),
        Destination::LessonAddress(id, step) => {
            let part =
                step.as_ref().and_then(|it| part_of_address(session.lessons.named(&id)?, it));
            session.navigation.needs_update |= step.is_some() && part.is_none();
            let restored = part.is_some_and(|part| lab::return_to(session, &id, part));
            restored || open_lesson(session, &id, part)
        }
    };
    // The step may have been open behind the list, which keeps its entry in the history.
    if leaves_screen
        && !session
            .effects
            .0
            .iter()
            .skip(effect_count)
            .any(|it| matches!(it, Effect::UpdateHistory(..)))
    {
        push_history(session);
    }
    if !opened {
        session.navigation.needs_update |= is_address;
        refuse(session, "course-no-step");
    }
}

/// Shows the Learn page with the reason why a destination does not open.
fn refuse(session: &mut Session, reason_id: &str) {
    session.show_dialog(Some(Dialog::Lessons));
    session.notice = Some(Notice::InvalidOption(word(session.page.lang, reason_id)));
}

/// Opens the course step in an address. `step` is its name, or its numbers in the first edition of the course.
fn open_course_address(session: &mut Session, step: &str) -> bool {
    let (chapter, number) = step.split_once('.').unwrap_or((step, "1"));
    let name = match index_of(chapter).zip(index_of(number)) {
        Some((chapter, step)) => editions::first_step_at(CourseStep { chapter, step }),
        None => Some(step.to_owned()),
    };
    let Some(name) = name else { return false };
    let course = &session.lessons.course;
    let find = |name| course.steps().find(|at| course.name_of(*at).as_deref() == Some(name));
    let found = find(&name).or_else(|| find(editions::newest(&name)));
    if let Some(step) = found {
        let Some((id, part)) = course.part(step).map(|(it, part)| (it.id.clone(), part)) else {
            return false;
        };
        return lab::return_to(session, &id, part) || open_step(session, step);
    }
    // A step that has left the course opens in the library, unlocked as it was in the course.
    let Some((id, part)) = editions::newest(&name).split_once('.') else { return false };
    let Some(part) = session.lessons.named(id).and_then(|it| it.part_named(part)) else {
        return false;
    };
    if !open_lesson(session, id, None) {
        return false;
    }
    let Some(at) = &mut session.lessons.active else { return false };
    at.parts_passed = at.parts_passed.max(part);
    open_lesson(session, id, Some(part))
}

fn part_of_address(lesson: &Lesson, step: &str) -> Option<usize> {
    let numbered = || lesson.part_named(editions::first_part_at(&lesson.id, index_of(step)?)?);
    lesson.part_named(step).or_else(numbered)
}

/// Opens a library lesson for self-study, at `part` if one is given. False if there is no such lesson.
fn open_lesson(session: &mut Session, id: &str, part: Option<usize>) -> bool {
    let Some(part_count) =
        session.lessons.library().iter().find(|lesson| lesson.id == id).map(|it| it.parts.len())
    else {
        return false;
    };
    if session.lesson_visit().is_none_or(|visit| visit.id != id || !visit.is_self_study()) {
        lab::open(session, id);
    }
    session.show_dialog(None);
    let is_done = session.lessons.progress.of(id).is_some_and(|saved| saved.done);
    if let (Some(at), Some(part)) = (&mut session.lessons.active, part)
        && at.part != part
    {
        at.parts_passed = if is_done { part_count } else { at.parts_passed };
        session.go_to_part(part);
    }
    true
}

fn open_next_lesson(session: &mut Session) -> bool {
    let Some(at) = &session.lessons.active else { return false };
    let passed = at.part + 1;
    let Some(next) = session.lessons.lesson_after(&at.id).map(|it| it.id.clone()) else {
        return false;
    };
    session.lesson_handler().note_progress(passed);
    open_lesson(session, &next, None)
}

/// Opens a step of the course. False if there is no such step.
fn open_step(session: &mut Session, step: CourseStep) -> bool {
    let Some((id, part)) =
        session.lessons.course.part(step).map(|(it, part)| (it.id.clone(), part))
    else {
        return false;
    };
    session.lessons.search_text.clear();
    if session.lessons.course_step() == Some(step) {
        session.show_dialog(None);
    } else if session.lesson_state().is_assigned(&id) {
        if let Some(nth) = session.lesson_state().assigned_index(&id) {
            session.begin_assigned(nth);
        }
        if session.lessons.course_step() != Some(step) {
            session.go_to_part(part);
        }
    } else {
        session.lesson_handler().continue_at(step);
        let at = session.lessons.course_step().and(session.lessons.active.as_ref());
        let follows = at.is_some_and(|at| {
            at.id == id && at.part + 1 == part && at.phase.is_finished() && at.result.is_none()
        });
        // The next part of the same lesson continues with the learner's own cluster, unless the open part has a saved
        // result.
        if follows && lab::unfinished(session, &id).is_empty() {
            session.go_to_part(part)
        } else {
            lab::open(session, &id)
        }
    }
    true
}

/// Leaves `step` for the next one. After the last comes the course's end, or the hand-in.
#[inline(never)]
pub(crate) fn next(session: &mut Session, step: CourseStep) {
    let is_assigned = session.open_attempt().is_some();
    session.lesson_handler().note_end_reached();
    let finished =
        session.lessons.active.as_ref().filter(|at| at.phase.is_finished() && !is_assigned);
    if let Some(passed) = finished.map(|at| at.part + 1) {
        session.lesson_handler().note_progress(passed);
        session.lesson_handler().complete_step(step);
    }
    if let Some(task) = session.lesson_state().closing_task() {
        session.begin_assigned(task);
        return;
    }
    match session.lesson_state().adjacent_steps().1 {
        Some(next) => _ = open_step(session, next),
        None if is_assigned => session.show_hand_in(),
        None => {
            let skipped = session.lessons.next_open_step(CourseStep::default());
            session.lesson_handler().continue_at(skipped.unwrap_or(step));
            open_screen(session, ChallengeScreen::Ending);
        }
    }
}

/// Solves the exercise in part `before` if the step in `part` builds on its result.
pub(crate) fn solve_earlier(session: &mut Session, lesson: &Lesson, before: usize, part: usize) {
    let Task::Exercise(exercise) = &lesson.parts[before].task else { return };
    let is_reset =
        lesson.parts[before + 1..=part].iter().any(|it| it.setup.contains(&LessonLine::Restart));
    let is_presented = session.lessons.presented().is_some();
    if (lesson.is_excerpt() || is_presented) && !is_reset {
        // The course's design is the learner's own, if they have one.
        let is_editable = lesson.parts[before].design.as_ref().is_some_and(|it| !it.is_fixed);
        let learner_design =
            session.lessons.results().design().filter(|_| is_editable && !is_presented);
        let learner_design =
            learner_design.map(|design| [LessonLine::Directive(format!("design {design}"))]);
        for line in learner_design.as_ref().map_or(&exercise.solution[..], |it| it) {
            session.perform_all(&[line.clone(), LessonLine::Wait(REPLY_US)]);
        }
    }
}

/// Before a line of the revealed solution runs, skips the rest of the wait that precedes it, because a lesson shows no
/// clock.
pub(crate) fn finish_wait(session: &mut Session, line: &LessonLine) {
    let Some((lesson, at)) = session.lessons.open_lesson() else { return };
    let Some(Task::Exercise(exercise)) = lesson.parts.get(at.part).map(|it| &it.task) else {
        return;
    };
    let is_revealed = exercise.hints_before_solution() < at.hints;
    let Some(pair) = exercise.solution.windows(2).find(|pair| is_revealed && pair[1] == *line)
    else {
        return;
    };
    let (LessonLine::Wait(span), Some(run)) = (&pair[0], &mut session.run) else { return };
    let Some(end) = run.timeline().applied_actions().last().map(|it| it.0.plus_micros(*span))
    else {
        return;
    };
    run.seek(end.max(run.world().now()));
}

/// Gives the part that has just opened its own entry in the browser's history.
pub(crate) fn push_history(session: &mut Session) {
    if session.lesson_visit().is_some_and(|visit| visit.is_self_study()) {
        session.effects.push(Effect::UpdateHistory(HistoryUpdate::Push, session.labs.open().lab.0));
    }
}
