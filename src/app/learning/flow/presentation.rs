//! Starts, resumes and saves a presentation, and goes from slide to slide.

mod legacy;
mod step;

use crate::app::classroom::classes;
use crate::app::effects::{Effect, HistoryUpdate};
use crate::app::lessons::presentation::Presentation;
use crate::app::lessons::presentation::deck::{Deck, SlideKind};
use crate::app::lessons::presentation::saved::{Cursor, KEY, SavedPresentation, Source};
use crate::app::lessons::{ClassMsg, LessonVisit, Lessons, PartPhase};
use crate::app::{Notice, Session};
use crate::i18n::word;
use crate::protocol::page::Dialog;
use crate::protocol::view::presentation::{Countdown, PresentationMessage, Subject};
use crate::teach::{Handout, Lesson, OWN, parse_exercise};

#[inline(never)]
pub(crate) fn update(session: &mut Session, message: PresentationMessage) {
    match message {
        PresentationMessage::Start(subject) => {
            if start(session, subject).is_none() {
                report(session, "present-unavailable");
            }
        }
        PresentationMessage::Resume => resume_unfinished(session),
        PresentationMessage::GoTo(slide) => _ = open(session, slide, Cursor::START),
        PresentationMessage::Timer { slide, action, now_ms } => {
            session
                .class
                .presentation
                .as_mut()
                .and_then(|it| it.change_timer(slide, action, now_ms));
        }
    }
}

fn report(session: &mut Session, id: &str) {
    session.notice = Some(Notice::Miscued(word(session.page.lang, id)));
}

fn start(session: &mut Session, subject: Subject) -> Option<()> {
    let source = match subject {
        Subject::Class(id) => Source::Class(id),
        Subject::Assignment(index) => {
            let homework = session.classroom().hand_out(index)?;
            let exercises = homework.exercises.iter().map(Handout::to_link).collect();
            Source::Assignment { link: homework.to_link(), title: homework.title, exercises }
        }
    };
    let deck = deck(session, &source)?;
    begin(session, SavedPresentation::new(source, deck.outline()), deck)
}

/// Presents one lesson from this part on.
#[inline(never)]
pub(crate) fn present_lesson(session: &mut Session, lesson: &Lesson, part: usize) -> Option<()> {
    let handout = Handout::of(lesson);
    let source = Source::Exercise(handout.to_link());
    let deck = deck(session, &source)?;
    let mut saved = SavedPresentation::new(source, deck.outline());
    saved.slide = deck.step_of(0, part).unwrap_or(0);
    begin(session, saved, deck)
}

fn deck(session: &Session, source: &Source) -> Option<Deck> {
    let class = &session.class;
    let linked = |link: &String| lesson_of(class, &Handout::read(link)?);
    match source {
        Source::Class(id) => {
            Deck::of_course(&classes::course(class, &session.desk, id)?, |it| lesson_of(class, it))
        }
        Source::Assignment { title, exercises, link } => {
            let untitled = word(session.page.lang, "present-assignment");
            let lessons = exercises.iter().map(linked).collect::<Option<_>>()?;
            Deck::of_assignment(if title.is_empty() { &untitled } else { title }, lessons, link)
        }
        Source::Exercise(link) => {
            let lesson = linked(link)?;
            Deck::of_lessons(&lesson.title.clone(), vec![lesson])
        }
    }
}

fn lesson_of(class: &Lessons, handout: &Handout) -> Option<Lesson> {
    match handout {
        Handout::Known(key) => class.assigned(key).cloned(),
        Handout::File(text) => parse_exercise(text).ok(),
    }
}

fn begin(session: &mut Session, saved: SavedPresentation, deck: Deck) -> Option<()> {
    let is_current = saved.outline == deck.outline() && saved.slide < deck.slides.len();
    let saved =
        if is_current { saved } else { SavedPresentation::new(saved.source, deck.outline()) };
    let (slide, cursor) = (saved.slide, saved.cursor);
    session.class.presentation = Some(Box::new(Presentation { deck, saved }));
    open(session, slide, cursor)?;
    if !is_current {
        report(session, "present-changed");
    }
    Some(())
}

fn resume(session: &mut Session, saved: SavedPresentation) -> Option<()> {
    let deck = deck(session, &saved.source)?;
    begin(session, saved, deck)
}

/// Resumes the last presentation. If there is none, it opens the teacher's dialog, which lists the classes.
#[inline(never)]
pub(crate) fn resume_unfinished(session: &mut Session) {
    if session.class.last_presentation.clone().and_then(|it| resume(session, it)).is_none() {
        session.show_dialog(Some(Dialog::Desk));
    }
}

/// Restores a presentation after a reload or a return from the playground.
#[inline(never)]
pub(crate) fn restore(session: &mut Session, visit: LessonVisit) {
    let restored = match visit.presentation {
        Some(saved) => resume(session, *saved),
        None => legacy::restore(session, &visit),
    };
    if restored.is_none() {
        session.leave_lesson();
        report(session, "present-unavailable");
    }
}

/// Rebuilds the slides after the lessons have loaded in another language.
#[inline(never)]
pub(crate) fn translate(session: &mut Session) -> Option<()> {
    let saved = session.class.presentation.as_ref()?.saved.clone();
    let deck = deck(session, &saved.source)?;
    if deck.outline() != saved.outline {
        return begin(session, saved, deck);
    }
    let old = &mut session.class.presentation.as_mut()?.deck;
    *old = Deck { homework_link: old.homework_link.take(), ..deck };
    session.class.reinstantiate();
    Some(())
}

/// Shows the slide `index` in a new lab, at the position `cursor` within the slide.
fn open(session: &mut Session, index: usize, cursor: Cursor) -> Option<()> {
    let has_history_entry = session.lesson_visit().is_some_and(|it| it.presents.is_some());
    let presentation = session.class.presentation.as_mut()?;
    let slide = presentation.deck.slides.get(index)?.clone();
    presentation.saved.slide = index;
    let lesson = &presentation.deck.lessons[slide.lesson];
    let (id, earlier) = (lesson.id.clone(), session.effects.0.len());
    if id == OWN {
        let exercise = lesson.clone();
        super::lab::replace_custom_exercise(session, exercise);
    }
    session.start_lesson(&id, None, Some(slide.part));
    for effect in session.effects.0.iter_mut().skip(earlier).filter(|_| has_history_entry) {
        if let Effect::Address(visit, _) = effect {
            *visit = HistoryUpdate::Same;
        }
    }
    session.class.presented()?;
    let Presentation { deck, saved } = session.class.presentation.as_deref_mut()?;
    match (slide.kind, saved.source.clone()) {
        (SlideKind::Step, _) => step::advance_to(session, cursor),
        (SlideKind::YourTurn { minutes, .. }, _) => {
            _ = saved.timers.entry(index).or_insert(Countdown::of_minutes(minutes))
        }
        (SlideKind::Closing, Source::Class(id)) if !deck.homework.is_empty() => {
            let link = session.classroom().class_homework(&id).map(|it| it.to_link());
            session.class.presentation.as_mut()?.deck.homework_link = link;
        }
        (SlideKind::Opening | SlideKind::Question(_) | SlideKind::Closing, _) => {}
    }
    Some(())
}

#[inline(never)]
pub(crate) fn next(session: &mut Session) -> Option<()> {
    let is_step = session.class.presentation.as_ref()?.is_at_step();
    is_step.then(|| step::next(session)).flatten().or_else(|| next_slide(session))
}

#[inline(never)]
pub(crate) fn back(session: &mut Session) -> Option<()> {
    if session.class.presentation.as_ref()?.is_at_step() && step::back(session).is_some() {
        return Some(());
    }
    let saved = &session.class.presentation.as_ref()?.saved;
    let previous = saved.slide.checked_sub(1)?;
    let cursor = saved.left_at.get(&previous).copied().unwrap_or(Cursor::START);
    open(session, previous, cursor)
}

#[inline(never)]
pub(crate) fn next_slide(session: &mut Session) -> Option<()> {
    let (presentation, at) = (session.class.presentation.as_mut()?, session.class.at.as_ref()?);
    let (index, part) = (presentation.saved.slide + 1, at.part + 1);
    if presentation.is_at_step() && index == presentation.deck.slides.len() {
        session.show_dialog(Some(Dialog::Lessons));
        return Some(());
    }
    if !matches!(at.stage, PartPhase::Solved | PartPhase::Seen(_))
        || presentation.deck.step_of(presentation.slide().lesson, part) != Some(index)
    {
        return open(session, index, Cursor::START);
    }
    // The next part of a lesson continues with the class's own solution.
    presentation.saved.slide = index;
    let lesson = session.class.open_lesson()?.0.clone();
    session.on_lesson_message(ClassMsg::End);
    session.enter_part(&lesson, part);
    Some(())
}

#[inline(never)]
pub(crate) fn go_to_part(session: &mut Session, part: usize) -> Option<()> {
    let presentation = session.class.presentation.as_ref()?;
    let slide = presentation.deck.step_of(presentation.slide().lesson, part)?;
    open(session, slide, Cursor::START)
}

/// Runs after every message during a presentation, and saves its position when that has changed.
#[inline(never)]
pub(crate) fn follow(session: &mut Session) -> Option<()> {
    if session.class.presented().is_none() {
        session.class.presentation = None;
        return None;
    }
    step::follow(session);
    session.class.derive_hands();
    let cursor = session.lesson_state().cursor()?;
    let Presentation { deck, saved } = session.class.presentation.as_deref_mut()?;
    (saved.cursor, saved.is_finished) = (cursor, saved.slide + 1 == deck.slides.len());
    saved.left_at.insert(saved.slide, cursor);
    let saved = &session.class.presentation.as_ref()?.saved;
    if session.lesson_visit()?.presentation.as_deref() != Some(saved) {
        let saved = saved.clone();
        if saved.is_kept() {
            session.effects.persist(KEY, serde_json::to_string(&saved).ok()?);
            session.class.last_presentation = Some(saved.clone());
        }
        session.lessons().visit?.presentation = Some(Box::new(saved));
        session.save_open_lab();
    }
    Some(())
}
