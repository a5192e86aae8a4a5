//! The course as a beginner reads it: terms are introduced before they are used, and the text explains what happens.

use super::{all, begin, does, screen, stage};
use crate::parallel;
use slotlab_app::classroom::grading::Grading;
use slotlab_app::formats::{ContentBlock, HandIn, Lesson, Part, Task, fill};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::view::lesson_part::BlockView;
use slotlab_ui_protocol::view::terms::{TERMS, Term};

fn lesson(id: &str) -> Lesson {
    all(Lang::En).into_iter().find(|lesson| lesson.id == id).expect("it is built in")
}

/// The parts of each chapter.
fn chapters(lang: Lang) -> Vec<Vec<Part>> {
    let path = format!("../../www/lessons/{}/course.md", lang.tag());
    let (text, lessons) = (std::fs::read_to_string(path).expect("a file"), all(lang));
    let part = |step: &str| {
        let (id, name) = step.split_once('.').expect("a lesson and a part");
        let lesson = lessons.iter().find(|it| it.id == id).expect("it is built in");
        let mut headings = lesson.text.lines().filter(|line| line.starts_with("## "));
        let index = headings.position(|line| line.ends_with(&format!("{{#{name}}}")));
        lesson.parts[index.expect(step)].clone()
    };
    let steps = text.lines().filter_map(|line| line.strip_prefix("steps: "));
    steps.map(|list| list.split(", ").map(part).collect()).collect()
}

fn prose(pieces: &[ContentBlock]) -> Vec<String> {
    let text = |piece: &ContentBlock| match piece {
        ContentBlock::Text(text) => Some(text.clone()),
        ContentBlock::Why(why) => {
            Some(format!("{} {} {}", why.question, why.choices.join(" "), why.explanation))
        }
        ContentBlock::Do(_) | ContentBlock::Output(_) => None,
    };
    pieces.iter().filter_map(text).collect()
}

/// The texts of a part in reading order. A title counts as read with the introduction, and a choice that is a server's
/// reply as read with the result that explains it.
fn texts(part: &Part) -> Vec<String> {
    let (mut texts, mut replies) = (prose(&part.above_task), Vec::new());
    texts.push(part.title.clone());
    match &part.task {
        Task::Read => {}
        Task::Predict(predict) => {
            texts.push(predict.question.clone());
            for (choice, _) in &predict.choices {
                texts.push(choice.split('`').step_by(2).collect());
                replies.push(choice.clone());
            }
        }
        Task::Exercise(exercise) => {
            texts.extend(exercise.goals.iter().chain(&exercise.rules).map(|it| it.0.clone()));
            texts.extend(exercise.hints.iter().cloned());
        }
    }
    [texts, prose(&part.after_task), replies].concat()
}

/// Whether a word of the text begins with the term. Names such as FAIL count only in capitals.
fn uses(text: &str, term: &Term, lang: Lang) -> bool {
    let name = term.name(lang);
    let text = fill(text, |_| Ok::<_, ()>(String::new())).ok().flatten().unwrap_or(text.into());
    let text = if name == name.to_lowercase() { text.to_lowercase() } else { text };
    text.match_indices(&name).any(|(at, _)| !text[..at].ends_with(char::is_alphanumeric))
}

#[test]
fn every_glossary_term_is_linked_where_the_course_first_uses_it() {
    let mut early = Vec::new();
    for lang in Lang::ALL {
        let texts: Vec<String> = chapters(lang).iter().flatten().flat_map(texts).collect();
        // The reader knows GET and SET.
        for term in TERMS.iter().filter(|term| term.id != "key") {
            let link = format!("]({})", term.id);
            let mut before = texts.iter().take_while(|text| !text.contains(&link));
            let used = before.find(|text| uses(text, term, lang));
            early.extend(used.map(|text| format!("{}: {text}", term.id)));
        }
        let used = TERMS.iter().filter(|term| texts.iter().any(|text| uses(text, term, lang)));
        assert!(15 <= used.count(), "{}", lang.tag());
    }
    assert!(early.is_empty(), "\n{}", early.join("\n"));
}

#[test]
fn most_steps_and_every_chapter_have_an_exercise() {
    let is_exercise = |part: &&Part| matches!(part.task, Task::Exercise(_));
    let chapters = chapters(Lang::En);
    for parts in &chapters {
        assert!(parts.iter().any(|it| is_exercise(&it)), "{}", parts[0].title);
    }
    let steps = chapters.concat();
    let predictions = steps.iter().filter(|it| matches!(it.task, Task::Predict(_))).count();
    assert!(
        steps.len() <= 30 && 15 <= steps.iter().filter(is_exercise).count() && 6 <= predictions
    );
}

#[test]
fn reading_takes_less_than_half_of_the_hour() {
    const WORDS_PER_MINUTE: usize = 150;
    let texts: Vec<String> = chapters(Lang::En).iter().flatten().flat_map(texts).collect();
    let words = texts.iter().flat_map(|text| text.split_whitespace()).count();
    assert!(words < 30 * WORDS_PER_MINUTE, "{words} words");
}

#[test]
fn every_seed_has_the_outcome_that_the_text_explains() {
    let cases: [(&str, &[usize]); 5] = [
        ("one-server", &[2, 2]),
        ("hashing", &[2, 0, 1]),
        ("ask", &[2, 2]),
        ("replica-placement", &[1, 0, 2]),
        ("minority", &[0, 1, 0]),
    ];
    parallel::map(&cases, |(id, expected)| {
        let lesson = lesson(id);
        for seed in 0..12 {
            let hand = HandIn { exercise: lesson.digest.clone(), seed, ..HandIn::default() };
            let grade = Grading::of(&lesson, hand).finish(50_000).expect("a grade").0;
            let found: Vec<usize> = grade.predictions.iter().filter_map(|it| it.outcome).collect();
            assert_eq!(found, *expected, "{id}, seed {seed}");
        }
    });
}

#[test]
fn the_solved_design_is_exported_with_its_role_changes() {
    let (mut browser, mut session) = begin(Lang::En, "zones");
    (0..2).for_each(|_| browser.send(&mut session, Message::Lessons(LessonsMessage::Next)));
    let Task::Exercise(exercise) = &lesson("zones").parts[2].task else { panic!("an exercise") };
    does(&mut browser, &mut session, &exercise.solution, "zones");
    assert_eq!(stage(&session), PartPhase::Solved);
    let Some(BlockView::Commands(mut buttons)) = screen(&session).after.pop() else {
        panic!("a button")
    };
    let (label, msg) = buttons.remove(0);
    assert_eq!(label, "Download Compose files");
    session.update(msg.expect("it can be pressed"));
    let pack =
        session.take_effects().into_iter().find(|it| matches!(it, Effect::DownloadArchive { .. }));
    let files = format!("{pack:?}");
    for text in ["docker-compose.yml", "lab.sh", "cluster failover", "cluster replicate"] {
        assert!(files.contains(text), "{text}: {files}");
    }
}

#[test]
fn no_lesson_has_bold_marks_which_the_page_would_print() {
    for lang in slotlab_common::i18n::Lang::ALL {
        let text = crate::browser::lessons(lang.tag());
        let marked: Vec<&str> = text.lines().filter(|it| it.split("**").count() > 2).collect();
        assert_eq!(marked, [""; 0]);
    }
}
