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
pub(crate) fn asks_for_course(lang: Lang, class: &Lessons) -> bool {
    let wanted = class.search_text.to_lowercase();
    let (keywords, fillers) = (word(lang, "course-keywords"), word(lang, "course-filler-words"));
    // Match by prefix, since word endings and Korean particles may follow a keyword.
    let is_keyword = |it: &str| keywords.split_whitespace().any(|keyword| it.starts_with(keyword));
    let is_filler =
        |it: &str| it.is_empty() || fillers.split_whitespace().any(|filler| filler == it);
    let mut words = wanted.split(|c: char| !c.is_alphanumeric());
    let names_subject = words.clone().any(|it| is_keyword(it) || it == "redis");
    !class.course.chapters.is_empty()
        && names_subject
        && words.all(|it| is_keyword(it) || is_filler(it))
}

/// The steps whose title or rule has every word of the search, or else those whose details have.
pub(super) fn steps(class: &Lessons) -> Vec<CourseStep> {
    let wanted = class.search_text.to_lowercase();
    let fits = |at: &CourseStep, with_details: bool| {
        class.course.part(*at).is_some_and(|(lesson, part)| {
            let Part { title, rule, details, .. } = &lesson.parts[part];
            let details = if with_details { details.join(" ") } else { String::new() };
            let text = format!("{title} {} {details}", rule.as_deref().unwrap_or_default());
            wanted.split_whitespace().all(|word| text.to_lowercase().contains(word))
        })
    };
    let found = |with_details| -> Vec<CourseStep> {
        class.course.steps().filter(|it| fits(it, with_details)).take(MAX_RESULTS).collect()
    };
    Some(found(false)).filter(|it| !it.is_empty()).unwrap_or_else(|| found(true))
}

/// The text of all of a lesson's paragraphs.
fn prose(lesson: &Lesson) -> String {
    let said = |part: &Part| {
        let pieces =
            part.above_task.iter().chain(&part.after_task).filter_map(|piece| match piece {
                ContentBlock::Text(text) => Some(text.as_str()),
                _ => None,
            });
        pieces.collect::<Vec<&str>>().join(" ")
    };
    lesson.parts.iter().map(said).collect::<Vec<String>>().join(" ")
}

/// Scores a lesson's keywords against the search. A keyword inside a longer text counts little, since every stack trace
/// names its library.
fn keyword_score(lesson: &Lesson, wanted: &str) -> usize {
    let score = |keyword: String| match wanted.strip_prefix(&keyword) {
        // The search is the keyword alone, followed at most by a version number.
        Some(rest) if !rest.contains(char::is_alphabetic) => 100,
        _ => 15 * usize::from(wanted.contains(&keyword)),
    };
    lesson.keywords.iter().map(|it| it.to_lowercase()).map(score).max().unwrap_or(0)
}

/// Finds the lessons that best match the search. A lesson whose error message appears in it ranks highest.
pub(crate) fn lessons(lang: Lang, class: &Lessons) -> Vec<&Lesson> {
    let wanted = &class.search_text;
    // A server error is recognised by its code, whichever slot and address follow.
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
    let weigh = |lesson: &Lesson| {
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
        let is_title =
            lesson.title.to_lowercase().trim_end_matches('?') == wanted.trim_end_matches('?');
        whole
            + 200 * usize::from(is_title)
            + 20 * usize::from(is_named)
            + 10 * has(&all)
            + 3 * has(&prose)
    };
    let mut found: Vec<(usize, &Lesson)> = class
        .searchable()
        .map(|lesson| (weigh(lesson), lesson))
        .filter(|(fits, _)| 0 < *fits)
        .collect();
    found.arrange_by(|(fits, _)| std::cmp::Reverse(*fits));
    // Drop weak matches, so that an exact error message does not also find lessons that merely share a word with it.
    let best = found.first().map_or(0, |(fits, _)| *fits);
    found.retain(|(fits, _)| best <= 2 * fits);
    found.into_iter().map(|(_, lesson)| lesson).take(MAX_RESULTS).collect()
}
