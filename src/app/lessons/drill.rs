//! Drills: one question after the other, as long as somebody likes.

pub use slotlab_seam::msg::drill::DrillMsg;

use super::Given;
use super::view::lesson_panel;
use crate::app::Session;
use crate::app::labs::store::Shelf;
use crate::say::Lang;
use crate::seam::page::Page;
use crate::seam::view::class::PieceView;
use crate::teach::drill::{Drill, PracticeFile, Topic, exercises};
use crate::teach::{HandIn, Lesson, OWN};
use crate::words::{Rng, Seed};

/// A question, and how those before it were answered.
#[derive(Clone, PartialEq, Debug)]
pub struct Practice {
    /// The topic that was chosen.
    pub topic: Option<Topic>,
    /// The question.
    pub drill: Drill,
    /// What was answered.
    pub answer: Option<usize>,
    /// So many were answered,
    pub answered: u32,
    /// and so many of them right.
    pub right: u32,
}

/// Handles the messages of a drill.
pub(crate) struct DrillHandler<'a> {
    pub(crate) practice: &'a mut Option<Practice>,
    /// How many questions this visit has asked.
    pub(crate) drilled: &'a mut u64,
    /// Milliseconds since 1970.
    pub(crate) date: u64,
    pub(crate) lang: Lang,
}

impl DrillHandler<'_> {
    pub(crate) fn practise(&mut self, step: DrillMsg) {
        match (step, &mut *self.practice) {
            (DrillMsg::Begin(topic), before) => {
                // Another topic goes on with the count: it is one sitting.
                let (answered, right) =
                    before.as_ref().map_or((0, 0), |before| (before.answered, before.right));
                self.next_drill(topic, answered, right);
            }
            (DrillMsg::Answer(answer), Some(practice)) if practice.answer.is_none() => {
                practice.answer = Some(answer);
                practice.answered += 1;
                practice.right += u32::from(answer == practice.drill.right);
            }
            (DrillMsg::Next, Some(practice)) => {
                let (topic, answered, right) = (practice.topic, practice.answered, practice.right);
                self.next_drill(topic, answered, right);
            }
            (DrillMsg::Answer(_) | DrillMsg::Next, _) => {}
        }
    }

    fn next_drill(&mut self, topic: Option<Topic>, answered: u32, right: u32) {
        *self.drilled += 1;
        let of = topic.unwrap_or(Topic::ALL[answered as usize % Topic::ALL.len()]);
        // Another visit has another date, and with it other questions.
        let seed = Seed(self.date.wrapping_mul(1000).wrapping_add(*self.drilled));
        let drill = question(of, seed, self.lang);
        *self.practice = Some(Practice { topic, drill, answer: None, answered, right });
    }
}

impl Drill {
    /// A question about a topic; another seed asks another one.
    pub fn new(topic: Topic, seed: Seed) -> Drill {
        question(topic, seed, Lang::En)
    }
}

/// One part of a topic's exercise, as a student whose name is the seed gets it. The result is the same in every language;
/// `lang` saves the page from loading another.
#[inline(never)]
fn question(topic: Topic, seed: Seed, lang: Lang) -> Drill {
    let (exercise, file) = (&exercises(lang)[topic as usize], PracticeFile::of(topic));
    let (name, mut rng) = (seed.0.to_string(), Rng::new(seed, 0));
    let part = rng.below(file.questions.len() as u64) as usize;
    let session = open_hidden(exercise, &name, part, lang);
    let (lesson, _) = session.class.lesson().expect("a practice exercise opens");
    let mut choices = lesson.questions(part).remove(0).choices;
    let shift = rng.below(choices.len() as u64) as usize;
    choices.rotate_left(shift);
    let answer = &session.class.expected_answers()[0];
    let right = choices.iter().position(|choice| answer.accepts(choice) == Some(true));
    let mut pieces = lesson_panel::draw(&session).into_iter().flat_map(|view| view.before);
    let shown = pieces.find_map(|piece| match piece {
        PieceView::Output(lines) => Some(lines.join("\n")),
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

fn open_hidden(exercise: &Lesson, name: &str, part: usize, lang: Lang) -> Session {
    let mut session = Session::empty(Page::default(), Shelf::default());
    (session.page.lang, session.class.unseen) = (lang, true);
    session.class.own = Some(Lesson { id: OWN.into(), ..exercise.clone() });
    let hand = HandIn { name: name.into(), seed: exercise.seed_for(name), ..HandIn::default() };
    session.attend_as(OWN, Some(Given { hand, part, ..Given::default() }), None);
    session
}
