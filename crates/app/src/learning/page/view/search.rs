//! Finds the lessons and the rules that fit a question or a pasted error message.

use crate::formats::course::CourseStep;
use crate::formats::{ContentBlock, Lesson, Part};
use crate::lessons::Lessons;
use crate::lessons::view::lesson_panel::chapter;
use slotlab_common::i18n::{Lang, word};
use slotlab_common::primitives::order::Arrange;
use slotlab_what_if::checks::ANSWERS;
use std::collections::BTreeSet;

/// The most lessons, and the most rules, that a search finds.
const MAX_RESULTS: usize = 3;

/// Whether the search asks for an introduction: apart from filler words, it has only the course's keywords.
pub(crate) fn asks_for_course(lang: Lang, lessons: &Lessons) -> bool {
    let query = lessons.search_text.to_lowercase();
    let (keywords, fillers) = (word(lang, "course-keywords"), word(lang, "course-filler-words"));
    // Match by prefix, since word endings and Korean particles may follow a keyword.
    let is_keyword = |it: &str| keywords.split_whitespace().any(|keyword| it.starts_with(keyword));
    let is_filler =
        |it: &str| it.is_empty() || fillers.split_whitespace().any(|filler| filler == it);
    let mut words = query.split(|c: char| !c.is_alphanumeric());
    let names_subject = words.clone().any(|it| is_keyword(it) || it == "redis");
    !lessons.course.chapters.is_empty()
        && names_subject
        && words.all(|it| is_keyword(it) || is_filler(it))
}

/// The steps whose title or rule has every word of the search, or else those whose details have.
pub(super) fn steps(lessons: &Lessons) -> Vec<CourseStep> {
    let query = lessons.search_text.to_lowercase();
    let fits = |at: &CourseStep, with_details: bool| {
        lessons.course.part(*at).is_some_and(|(lesson, part)| {
            let Part { title, rule, details, .. } = &lesson.parts[part];
            let details = if with_details { details.join(" ") } else { String::new() };
            let text = format!("{title} {} {details}", rule.as_deref().unwrap_or_default());
            query.split_whitespace().all(|word| text.to_lowercase().contains(word))
        })
    };
    let find_steps = |with_details| -> Vec<CourseStep> {
        lessons.course.steps().filter(|it| fits(it, with_details)).take(MAX_RESULTS).collect()
    };
    Some(find_steps(false)).filter(|it| !it.is_empty()).unwrap_or_else(|| find_steps(true))
}

/// The text of all of a lesson's paragraphs.
fn prose(lesson: &Lesson) -> String {
    let part_text = |part: &Part| {
        let pieces =
            part.above_task.iter().chain(&part.after_task).filter_map(|piece| match piece {
                ContentBlock::Text(text) => Some(text.as_str()),
                _ => None,
            });
        pieces.collect::<Vec<&str>>().join(" ")
    };
    lesson.parts.iter().map(part_text).collect::<Vec<String>>().join(" ")
}

/// Scores a lesson's keywords against the search. A keyword inside a longer text counts little, since every stack trace
/// names its library.
fn keyword_score(lesson: &Lesson, query: &str) -> usize {
    let score = |keyword: String| match query.strip_prefix(&keyword) {
        // The search is the keyword alone, followed at most by a version number.
        Some(rest) if !rest.contains(char::is_alphabetic) => 100,
        _ => 15 * usize::from(query.contains(&keyword)),
    };
    lesson.keywords.iter().map(|it| it.to_lowercase()).map(score).max().unwrap_or(0)
}

/// Finds the lessons that best match the search. A lesson whose error message appears in it ranks highest.
pub(crate) fn lessons(lang: Lang, lessons: &Lessons) -> Vec<&Lesson> {
    let query = &lessons.search_text;
    // A server error is recognised by its code, whichever slot and address follow.
    let codes: Vec<&str> = query.split_whitespace().filter(|word| ANSWERS.contains(word)).collect();
    let query = query.trim().to_lowercase();
    if query.is_empty() {
        return Vec::new();
    }
    let words: BTreeSet<&str> = query
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| 2 < word.len() && !["the", "error", "redis", "err"].contains(word))
        .collect();
    let score_lesson = |lesson: &Lesson| {
        let phrase_score = |symptom: &String| {
            let has_code = symptom.split(' ').next().is_some_and(|it| codes.contains(&it));
            let symptom = symptom.to_lowercase();
            let fits = query.contains(&symptom) || symptom.contains(&query);
            let score = 100 + symptom.len().min(query.len()) + 20 * usize::from(symptom == query);
            if fits { score } else { 60 * usize::from(has_code) }
        };
        let phrase_score = lesson.symptoms.iter().map(phrase_score).max().unwrap_or(0);
        let phrase_score = phrase_score.max(keyword_score(lesson, &query));
        let parts = lesson.parts.iter().map(|part| part.title.as_str());
        let titles = [lesson.title.as_str(), &chapter(lang, lesson.chapter)];
        let symptoms = lesson.symptoms.iter().map(String::as_str);
        let headings: Vec<&str> = titles.into_iter().chain(symptoms).chain(parts).collect();
        let (headings, prose) = (headings.join(" ").to_lowercase(), prose(lesson).to_lowercase());
        let count_matches = |text: &str| words.iter().filter(|word| text.contains(**word)).count();
        let is_in_title = lesson.title.to_lowercase().contains(&query);
        let is_title =
            lesson.title.to_lowercase().trim_end_matches('?') == query.trim_end_matches('?');
        phrase_score
            + 200 * usize::from(is_title)
            + 20 * usize::from(is_in_title)
            + 10 * count_matches(&headings)
            + 3 * count_matches(&prose)
    };
    let mut scored: Vec<(usize, &Lesson)> = lessons
        .searchable()
        .map(|lesson| (score_lesson(lesson), lesson))
        .filter(|(fits, _)| 0 < *fits)
        .collect();
    scored.arrange_by(|(fits, _)| std::cmp::Reverse(*fits));
    // Drop weak matches, so that an exact error message does not also find lessons that merely share a word with it.
    let best = scored.first().map_or(0, |(fits, _)| *fits);
    scored.retain(|(fits, _)| best <= 2 * fits);
    scored.into_iter().map(|(_, lesson)| lesson).take(MAX_RESULTS).collect()
}
