//! Starts, resumes and saves a presentation, and goes from slide to slide.

mod legacy;
mod step;

use crate::classroom::classes;
use crate::formats::{CUSTOM_ID, Handout, Lesson, parse_exercise};
use crate::lessons::presentation::Presentation;
use crate::lessons::presentation::deck::{Deck, SlideKind};
use crate::lessons::presentation::saved::{Cursor, KEY, SavedPresentation, Source};
use crate::lessons::{LessonVisit, Lessons, PartPhase};
use crate::{Notice, Session};
use slotlab_common::i18n::word;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::presentation::{Countdown, PresentationMessage, Subject};

#[inline(never)]
pub(crate) fn update(session: &mut Session, message: PresentationMessage) {
    match message {
        PresentationMessage::Start(subject) => {
            if !start(session, subject) {
                show_error(session, "present-unavailable");
            }
        }
        PresentationMessage::Resume => resume_unfinished(session),
        PresentationMessage::GoTo(slide) => _ = open(session, slide, Cursor::START),
        PresentationMessage::Timer { slide, action, now_ms } => {
            if let Some(presentation) = &mut session.lessons.presentation {
                presentation.change_timer(slide, action, now_ms);
            }
        }
    }
}

pub(super) fn show_error(session: &mut Session, id: &str) {
    session.notice = Some(Notice::InvalidOption(word(session.page.lang, id)));
}

fn start(session: &mut Session, subject: Subject) -> bool {
    let source = match subject {
        Subject::Class(id) => Source::Class(id),
        Subject::Assignment(index) => {
            let Some(homework) = session.classroom_handler().hand_out(index) else { return false };
            let exercises = homework.exercises.iter().map(Handout::to_link).collect();
            Source::Assignment { link: homework.to_link(), title: homework.title, exercises }
        }
    };
    let Some(deck) = deck(session, &source) else { return false };
    begin(session, SavedPresentation::new(source, deck.checksum()), deck)
}

/// Presents one lesson from this part on.
#[inline(never)]
pub(crate) fn present_lesson(session: &mut Session, lesson: &Lesson, part: usize) -> bool {
    let handout = Handout::of(lesson);
    let source = Source::Exercise(handout.to_link());
    let Some(deck) = deck(session, &source) else { return false };
    let mut saved = SavedPresentation::new(source, deck.checksum());
    saved.slide = deck.step_of(0, part).unwrap_or(0);
    begin(session, saved, deck)
}

fn deck(session: &Session, source: &Source) -> Option<Deck> {
    let library = &session.lessons;
    let lesson_of_link = |link: &String| lesson_of(library, &Handout::read(link)?);
    match source {
        Source::Class(id) => {
            Deck::of_course(&classes::course(library, &session.classroom, id)?, |it| {
                lesson_of(library, it)
            })
        }
        Source::Assignment { title, exercises, link } => {
            let untitled = word(session.page.lang, "present-assignment");
            let lessons = exercises.iter().map(lesson_of_link).collect::<Option<_>>()?;
            Deck::of_assignment(if title.is_empty() { &untitled } else { title }, lessons, link)
        }
        Source::Exercise(link) => {
            let lesson = lesson_of_link(link)?;
            Deck::of_lessons(&lesson.title.clone(), vec![lesson])
        }
    }
}

fn lesson_of(lessons: &Lessons, handout: &Handout) -> Option<Lesson> {
    match handout {
        Handout::BuiltIn(key) => lessons.assigned(key).cloned(),
        Handout::File(text) => parse_exercise(text).ok(),
    }
}

/// Opens a presentation at its saved position, or anew if its slides have changed. False if that fails.
fn begin(session: &mut Session, saved: SavedPresentation, deck: Deck) -> bool {
    let is_current = saved.deck_checksum == deck.checksum() && saved.slide < deck.slides.len();
    let saved =
        if is_current { saved } else { SavedPresentation::new(saved.source, deck.checksum()) };
    let (slide, cursor) = (saved.slide, saved.cursor);
    session.lessons.presentation = Some(Box::new(Presentation { deck, saved }));
    if !open(session, slide, cursor) {
        return false;
    }
    if !is_current {
        show_error(session, "present-changed");
    }
    true
}

fn resume(session: &mut Session, saved: SavedPresentation) -> bool {
    deck(session, &saved.source).is_some_and(|deck| begin(session, saved, deck))
}

/// Resumes the last presentation. If there is none, it opens the teacher's dialog, which lists the classes.
#[inline(never)]
pub(crate) fn resume_unfinished(session: &mut Session) {
    if !session.lessons.last_presentation.clone().is_some_and(|it| resume(session, it)) {
        session.show_dialog(Some(Dialog::Classroom));
    }
}

/// Restores a presentation after a reload or a return from the playground.
#[inline(never)]
pub(crate) fn restore(session: &mut Session, visit: LessonVisit) {
    let restored = match visit.presentation {
        Some(saved) => resume(session, *saved),
        None => legacy::restore(session, &visit),
    };
    if !restored {
        session.leave_lesson();
        show_error(session, "present-unavailable");
    }
}

/// Rebuilds the slides after the lessons have loaded in another language.
#[inline(never)]
pub(crate) fn translate(session: &mut Session) {
    let Some(presentation) = &session.lessons.presentation else { return };
    let saved = presentation.saved.clone();
    let Some(deck) = deck(session, &saved.source) else { return };
    if deck.checksum() != saved.deck_checksum {
        begin(session, saved, deck);
        return;
    }
    let Some(presentation) = &mut session.lessons.presentation else { return };
    let old = &mut presentation.deck;
    *old = Deck { homework_link: old.homework_link.take(), ..deck };
    session.lessons.reinstantiate();
}

/// Shows the slide `index` in a new lab, at the position `cursor` within the slide.
fn open(session: &mut Session, index: usize, cursor: Cursor) -> bool {
    let has_history_entry = session.lesson_visit().is_some_and(|it| it.presented_part.is_some());
    let Some(presentation) = &mut session.lessons.presentation else { return false };
    let Some(slide) = presentation.deck.slides.get(index).cloned() else { return false };
    presentation.saved.slide = index;
    let lesson = &presentation.deck.lessons[slide.lesson];
    let (id, effect_count) = (lesson.id.clone(), session.effects.0.len());
    if id == CUSTOM_ID {
        let exercise = lesson.clone();
        super::lab::replace_custom_exercise(session, exercise);
    }
    session.start_lesson(&id, None, Some(slide.part));
    for effect in session.effects.0.iter_mut().skip(effect_count).filter(|_| has_history_entry) {
        if let Effect::UpdateHistory(visit, _) = effect {
            *visit = HistoryUpdate::Replace;
        }
    }
    if session.lessons.presented().is_none() {
        return false;
    }
    let Some(Presentation { deck, saved }) = session.lessons.presentation.as_deref_mut() else {
        return false;
    };
    match (slide.kind, saved.source.clone()) {
        (SlideKind::Step, _) => step::advance_to(session, cursor),
        (SlideKind::YourTurn { minutes, .. }, _) => {
            _ = saved.timers.entry(index).or_insert(Countdown::of_minutes(minutes))
        }
        (SlideKind::Closing, Source::Class(id)) if !deck.homework.is_empty() => {
            let link = session.classroom_handler().class_homework(&id).map(|it| it.to_link());
            let Some(presentation) = &mut session.lessons.presentation else { return false };
            presentation.deck.homework_link = link;
        }
        (SlideKind::Opening | SlideKind::Question(_) | SlideKind::Closing, _) => {}
    }
    true
}

#[inline(never)]
pub(crate) fn next(session: &mut Session) {
    let Some(presentation) = &session.lessons.presentation else { return };
    if !presentation.is_at_step() || !step::next(session) {
        next_slide(session);
    }
}

pub(crate) fn back(session: &mut Session) {
    let Some(presentation) = &session.lessons.presentation else { return };
    if presentation.is_at_step() && step::back(session) {
        return;
    }
    let Some(presentation) = &session.lessons.presentation else { return };
    let saved = &presentation.saved;
    let Some(previous) = saved.slide.checked_sub(1) else { return };
    let cursor = saved.left_at.get(&previous).copied().unwrap_or(Cursor::START);
    open(session, previous, cursor);
}

#[inline(never)]
pub(crate) fn next_slide(session: &mut Session) {
    let (Some(presentation), Some(at)) =
        (&mut session.lessons.presentation, &session.lessons.active)
    else {
        return;
    };
    let (index, part) = (presentation.saved.slide + 1, at.part + 1);
    if presentation.is_at_step() && index == presentation.deck.slides.len() {
        session.show_dialog(Some(Dialog::Lessons));
        return;
    }
    if !matches!(at.phase, PartPhase::Solved | PartPhase::Watched(_))
        || presentation.deck.step_of(presentation.slide().lesson, part) != Some(index)
    {
        open(session, index, Cursor::START);
        return;
    }
    // The next part of a lesson continues with the class's own solution.
    presentation.saved.slide = index;
    let Some(lesson) = session.lessons.open_lesson().map(|it| it.0.clone()) else { return };
    session.on_lesson_message(LessonsMessage::SkipToEnd);
    session.enter_part(&lesson, part);
}

#[inline(never)]
pub(crate) fn go_to_part(session: &mut Session, part: usize) {
    let Some(presentation) = &session.lessons.presentation else { return };
    let Some(slide) = presentation.deck.step_of(presentation.slide().lesson, part) else { return };
    open(session, slide, Cursor::START);
}

/// Runs after every message during a presentation, and saves its position when that has changed.
#[inline(never)]
pub(crate) fn sync(session: &mut Session) {
    if session.lessons.presented().is_none() {
        session.lessons.presentation = None;
        return;
    }
    step::sync(session);
    session.lessons.derive_votes();
    let Some(cursor) = session.lesson_state().cursor() else { return };
    let Some(Presentation { deck, saved }) = session.lessons.presentation.as_deref_mut() else {
        return;
    };
    (saved.cursor, saved.is_finished) = (cursor, saved.slide + 1 == deck.slides.len());
    saved.left_at.insert(saved.slide, cursor);
    let Some(presentation) = &session.lessons.presentation else { return };
    let saved = &presentation.saved;
    let Some(visit) = session.lesson_visit() else { return };
    if visit.presentation.as_deref() != Some(saved) {
        let saved = saved.clone();
        if saved.should_save() {
            let Ok(json) = serde_json::to_string(&saved) else { return };
            session.effects.persist(KEY, json);
            session.lessons.last_presentation = Some(saved.clone());
        }
        let Some(visit) = session.lesson_handler().visit else { return };
        visit.presentation = Some(Box::new(saved));
        session.save_open_lab();
    }
}
