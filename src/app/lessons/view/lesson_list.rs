//! The map of all lessons: chapters, what was done, and a search by what somebody pasted.

pub use slotlab_protocol::view::map::{LessonCard, LessonStatus, Map, MapChapter};

use super::lesson_panel::{chapter, chapter_id};
use crate::app::Session;
use crate::app::lessons::Class;
use crate::protocol::page::Dialog;
use crate::say::{Arg, Lang, text, word};
use crate::teach::{ANSWERS, CHAPTERS, ParsedLesson, ParsedPart, Piece};
use crate::words::order::Arrange;
use std::collections::BTreeSet;

/// So many lessons are offered to who looks for something.
const MAX_FOUND: usize = 3;

/// Whether the search asks for an introduction: apart from filler words, it has only the course's keywords.
pub(super) fn asks_for_course(lang: Lang, class: &Class) -> bool {
    let wanted = class.wanted.to_lowercase();
    let (keywords, fillers) = (word(lang, "course-keywords"), word(lang, "course-filler-words"));
    // Endings and Korean particles follow a keyword.
    let is_keyword = |it: &str| keywords.split_whitespace().any(|keyword| it.starts_with(keyword));
    let is_filler =
        |it: &str| it.is_empty() || fillers.split_whitespace().any(|filler| filler == it);
    let mut words = wanted.split(|c: char| !c.is_alphanumeric());
    let names_subject = words.clone().any(|it| is_keyword(it) || it == "redis");
    !class.course.chapters.is_empty()
        && names_subject
        && words.all(|it| is_keyword(it) || is_filler(it))
}

/// The map, while it is open.
pub fn draw(session: &Session) -> Option<Map> {
    let lang = session.page.lang;
    if session.page.dialog != Some(Dialog::Lessons) {
        return None;
    }
    let class = &session.class;
    let lessons: Vec<_> = class.library().iter().filter(|it| class.is_listed(it)).collect();
    let finds_course = asks_for_course(lang, class);
    let found = if finds_course { Vec::new() } else { find(lang, class.library(), &class.wanted) };
    let has_results = finds_course || !found.is_empty();
    let card =
        |lesson: &ParsedLesson| card(session, lesson, found.iter().any(|own| own.id == lesson.id));
    let chapters = (0..CHAPTERS.len()).map(|nth| {
        let own = lessons.iter().copied().filter(|lesson| lesson.chapter == nth);
        let lessons: Vec<LessonCard> = own.map(card).collect();
        let done = lessons.iter().filter(|card| card.stands == LessonStatus::Done).count();
        let says = word(lang, &format!("{}.says", chapter_id(nth)));
        MapChapter { title: chapter(lang, nth), says, done, lessons }
    });
    let chapters: Vec<MapChapter> =
        chapters.filter(|chapter| !chapter.lessons.is_empty()).collect();
    let done: usize = chapters.iter().map(|chapter| chapter.done).sum();
    let says = match (class.failed, lessons.is_empty()) {
        (true, _) => "map-failed",
        (_, true) => "map-loading",
        _ if !has_results && !class.wanted.trim().is_empty() => "map-none",
        _ => "map-paste",
    };
    // Who has just passed over an exercise is told so: that lesson is not counted.
    let is_done = |lesson: &&ParsedLesson| {
        let is_last = class.progress.last() == Some(&lesson.id);
        class
            .progress
            .of(&lesson.id)
            .is_some_and(|own| own.done && (own.unsolved.is_empty() || !is_last))
    };
    let last = class.progress.last().and_then(|id| lessons.iter().position(|own| own.id == id));
    // After the last one comes the next that is not done, around.
    let after = lessons.iter().copied().cycle().skip(last.unwrap_or(0)).take(lessons.len());
    let resume = after.into_iter().find(|lesson| !is_done(lesson));
    let args = [("done", Arg::from(done)), ("of", lessons.len().into())];
    Some(Map {
        wanted: class.wanted.clone(),
        says: word(lang, says),
        failed: class.failed,
        done: text(lang, "map-done", &args),
        came: match class.came {
            Some(count) => text(lang, "map-came", &[("count", count.into())]),
            None => String::new(),
        },
        // Under what was found stands no other lesson.
        resume: resume.or(lessons.first().copied()).filter(|_| !has_results).map(card),
        found: found.iter().map(|lesson| card(lesson)).collect(),
        chapters,
    })
}

pub(super) fn card(session: &Session, lesson: &ParsedLesson, is_found: bool) -> LessonCard {
    let lang = session.page.lang;
    let known = session.class.progress.of(&lesson.id);
    let stands = match known {
        None => LessonStatus::New,
        Some(done) if done.done && !done.unsolved.is_empty() => LessonStatus::Skipped,
        Some(done) if done.done => LessonStatus::Done,
        Some(_) => LessonStatus::Open,
    };
    let id = match stands {
        LessonStatus::New => "map-new",
        LessonStatus::Open => "map-open",
        LessonStatus::Done => "map-over",
        LessonStatus::Skipped => "map-skipped",
    };
    let args = [
        ("minutes", Arg::from(u64::from(lesson.minutes))),
        ("part", known.map_or(0, |done| done.part + 1).into()),
        ("of", lesson.parts.len().into()),
    ];
    LessonCard {
        id: lesson.id.clone(),
        title: lesson.title.clone(),
        says: text(lang, id, &args),
        stands,
        is_found,
    }
}

/// What one reads in a lesson.
fn prose(lesson: &ParsedLesson) -> String {
    let said = |part: &ParsedPart| {
        let pieces = part.before.iter().chain(&part.after).filter_map(|piece| match piece {
            Piece::Text(text) => Some(text.as_str()),
            _ => None,
        });
        pieces.collect::<Vec<&str>>().join(" ")
    };
    lesson.parts.iter().map(said).collect::<Vec<String>>().join(" ")
}

/// How well a lesson's keywords fit. One within a longer text counts little: every stack trace names its library.
fn keyword_score(lesson: &ParsedLesson, wanted: &str) -> usize {
    let score = |keyword: String| match wanted.strip_prefix(&keyword) {
        // At most a version follows.
        Some(rest) if !rest.contains(char::is_alphabetic) => 100,
        _ => 15 * usize::from(wanted.contains(&keyword)),
    };
    lesson.keywords.iter().map(|it| it.to_lowercase()).map(score).max().unwrap_or(0)
}

/// The lessons that fit what was pasted: whose error message is in it counts most.
fn find<'a>(lang: Lang, lessons: &'a [ParsedLesson], wanted: &str) -> Vec<&'a ParsedLesson> {
    // A server's error is known by its code, whichever slot and address follow.
    let codes: Vec<&str> =
        wanted.split_whitespace().filter(|word| ANSWERS.contains(word)).collect();
    let wanted = wanted.trim().to_lowercase();
    if wanted.is_empty() {
        return Vec::new();
    }
    let words: BTreeSet<&str> = wanted
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| 2 < word.len() && !["the", "error", "redis", "err"].contains(word))
        .collect();
    let weigh = |lesson: &ParsedLesson| {
        let whole = |symptom: &String| {
            let has_code = symptom.split(' ').next().is_some_and(|it| codes.contains(&it));
            let symptom = symptom.to_lowercase();
            let fits = wanted.contains(&symptom) || symptom.contains(&wanted);
            let score = 100 + symptom.len().min(wanted.len()) + 20 * usize::from(symptom == wanted);
            if fits { score } else { 60 * usize::from(has_code) }
        };
        let whole = lesson.symptoms.iter().map(whole).max().unwrap_or(0);
        let whole = whole.max(keyword_score(lesson, &wanted));
        let parts = lesson.parts.iter().map(|part| part.title.as_str());
        let own = [lesson.title.as_str(), &chapter(lang, lesson.chapter)];
        let symptoms = lesson.symptoms.iter().map(String::as_str);
        let all: Vec<&str> = own.into_iter().chain(symptoms).chain(parts).collect();
        let (all, prose) = (all.join(" ").to_lowercase(), prose(lesson).to_lowercase());
        let has = |text: &str| words.iter().filter(|word| text.contains(**word)).count();
        let is_named = lesson.title.to_lowercase().contains(&wanted);
        whole + 20 * usize::from(is_named) + 10 * has(&all) + 3 * has(&prose)
    };
    let mut found: Vec<(usize, &ParsedLesson)> = lessons
        .iter()
        .map(|lesson| (weigh(lesson), lesson))
        .filter(|(fits, _)| 0 < *fits)
        .collect();
    found.arrange_by(|(fits, _)| std::cmp::Reverse(*fits));
    // Who has the message itself is not sent to lessons that share a word with it.
    let best = found.first().map_or(0, |(fits, _)| *fits);
    found.retain(|(fits, _)| best <= 2 * fits);
    found.into_iter().map(|(_, lesson)| lesson).take(MAX_FOUND).collect()
}
