//! Makes a practice question by opening its exercise in a hidden session.

use crate::app::Session;
use crate::app::labs::store::LabStore;
use crate::app::lessons::Given;
use crate::app::lessons::output::matching_lines;
use crate::protocol::page::Page;
use crate::say::Lang;
use crate::teach::drill::{Drill, PracticeFile, Topic, templates};
use crate::teach::{HandIn, OWN, ParsedLesson, Piece};
use crate::words::{Rng, Seed};

impl Drill {
    /// A question about a topic; another seed asks another one.
    pub fn new(topic: Topic, seed: Seed) -> Drill {
        question(topic, seed, Lang::En)
    }
}

/// One part of a topic's exercise, as a student whose name is the seed gets it. The result is the same in every language;
/// `lang` saves the page from loading another.
#[inline(never)]
pub(super) fn question(topic: Topic, seed: Seed, lang: Lang) -> Drill {
    let (exercise, file) = (&templates(lang)[topic as usize], PracticeFile::of(topic));
    let (name, mut rng) = (seed.0.to_string(), Rng::new(seed, 0));
    let part = rng.below(file.questions.len() as u64) as usize;
    let session = open_hidden(exercise, &name, part, lang);
    let (lesson, _) = session.class.open_lesson().expect("a practice exercise opens");
    let mut choices = lesson.questions(part)[0].choices.clone();
    let shift = rng.below(choices.len() as u64) as usize;
    choices.rotate_left(shift);
    let answer = &session.class.expected_answers()[0];
    let right = choices.iter().position(|choice| answer.accepts(choice) == Some(true));
    let shown = lesson.parts[part].before.iter().find_map(|piece| match piece {
        Piece::Output(words) => Some(matching_lines(session.run.as_ref()?, words).join("\n")),
        _ => None,
    });
    Drill {
        topic,
        asks: file.questions[part],
        args: file
            .value_names()
            .zip(exercise.drawn_values(&name, "").into_iter().map(|it| it.1))
            .collect(),
        shown: shown.unwrap_or_default(),
        choices,
        right: right.expect("the answer is among the choices"),
    }
}

fn open_hidden(exercise: &ParsedLesson, name: &str, part: usize, lang: Lang) -> Session {
    let mut session = Session::empty(Page::default(), LabStore::default());
    (session.page.lang, session.class.unseen) = (lang, true);
    session.class.own = Some(exercise.to_own());
    let hand = HandIn { name: name.into(), seed: exercise.seed_for(name), ..HandIn::default() };
    session.attend_as(OWN, Some(Given { hand, part, ..Given::default() }), None);
    session
}
