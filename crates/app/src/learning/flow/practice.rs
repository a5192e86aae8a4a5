//! Makes a practice question by opening its exercise in a hidden session.

use crate::Session;
use crate::formats::drill::{Drill, PracticeFile, templates};
use crate::formats::{CUSTOM_ID, ContentBlock, HandIn, Lesson};
use crate::labs::store::LabStore;
use crate::lessons::StudentAttempt;
use crate::lessons::drill::DrillHandler;
use crate::lessons::output::matching_lines;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::{Rng, Seed};
use slotlab_ui_protocol::messages::drill::{DrillMessage, Topic};
use slotlab_ui_protocol::page::{Dialog, Page};

impl Drill {
    /// Generates a question about a topic. A different seed gives a different question.
    pub fn new(topic: Topic, seed: Seed) -> Drill {
        question(topic, seed, Lang::En)
    }
}

/// Builds a question from one part of the topic's exercise, using the seed as the student's name. The result is the
/// same in every language; `lang` only avoids loading a second language.
#[inline(never)]
pub(crate) fn question(topic: Topic, seed: Seed, lang: Lang) -> Drill {
    let (exercise, file) = (&templates(lang)[topic as usize], PracticeFile::of(topic));
    let (name, mut rng) = (seed.0.to_string(), Rng::new(seed, 0));
    let part = rng.below(file.questions.len() as u64) as usize;
    let session = open_hidden(exercise, &name, part, lang);
    let (lesson, _) = session.lessons.open_lesson().expect("a practice exercise opens");
    let mut choices = lesson.questions(part)[0].choices.clone();
    let shift = rng.below(choices.len() as u64) as usize;
    choices.rotate_left(shift);
    let answer = &session.lessons.expected_answers()[0];
    let right_index = choices.iter().position(|choice| answer.accepts(choice) == Some(true));
    let output = lesson.parts[part].above_task.iter().find_map(|piece| match piece {
        ContentBlock::Output(words) => {
            Some(matching_lines(session.run.as_ref()?, words).join("\n"))
        }
        _ => None,
    });
    Drill {
        topic,
        question_id: file.questions[part],
        args: file
            .value_names()
            .zip(exercise.drawn_values(&name, "").into_iter().map(|it| it.1))
            .collect(),
        preamble: output.unwrap_or_default(),
        choices,
        correct_index: right_index.expect("the answer is among the choices"),
    }
}

fn open_hidden(exercise: &Lesson, name: &str, part: usize, lang: Lang) -> Session {
    let mut session = Session::empty(Page::default(), LabStore::default());
    (session.page.lang, session.lessons.is_headless) = (lang, true);
    session.lessons.custom_exercise = Some(exercise.to_own());
    let hand_in = HandIn { name: name.into(), seed: exercise.seed_for(name), ..HandIn::default() };
    session.start_lesson(
        CUSTOM_ID,
        Some(StudentAttempt { hand_in, part, ..StudentAttempt::default() }),
        None,
    );
    session
}

impl Session {
    /// Handles a message of the practice dialog.
    pub(crate) fn on_practice(&mut self, msg: DrillMessage) {
        let begins = matches!(msg, DrillMessage::Begin(_));
        let (practice, question_count) =
            (&mut self.learning.practice, &mut self.learning.practice_count);
        let question = &|topic, seed| question(topic, seed, self.page.lang);
        DrillHandler { practice, question_count, date: self.labs.date(), question }.update(msg);
        if begins {
            self.show_dialog(Some(Dialog::Drill));
        }
    }
}
