//! The lesson that one goes through: what is read, what is asked, what came of it.
//!
//! Values in its sentences are looked up in the run, so that no file says a number that is not so. Absent: what
//! counts as right (`session::class`).

mod moments;
pub mod present;
mod prose;

pub use moments::Moment;
pub use present::Counted;
pub use prose::PieceView;

use crate::say::{Arg, Lang, text, word};
use crate::session::class::{Attended, Stage, Step, When};
use crate::session::{Msg, Session};
use crate::teach::{CHAPTERS, Exercise, Lesson, Line, Part, Piece, Task};
use crate::view::rich::Rich;
use prose::Prose;
use serde::{Deserialize, Serialize};

/// A part of a lesson on the screen.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassView {
    /// `Failures, lesson 4 of 12, about 8 minutes`
    pub place: String,
    /// The lesson's title.
    pub lesson: String,
    /// The part's.
    pub title: String,
    /// All parts of the lesson.
    pub parts: Vec<PartMark>,
    /// What is read first.
    pub before: Vec<PieceView>,
    /// What there is to do.
    pub body: Body,
    /// What is read afterwards.
    pub after: Vec<PieceView>,
    /// The way on.
    pub main: Option<Button>,
    /// Other ways.
    pub side: Vec<Button>,
    /// What takes back what was shown last, if it is on the wall.
    pub back: Option<Button>,
    /// What has just come of it, for a screen reader.
    pub status: String,
}

/// A part in the row of all parts.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PartMark {
    /// Its title.
    pub title: String,
    /// Whether it is on the screen.
    pub is_current: bool,
    /// Leads to its beginning, if one was there.
    pub to: Option<Msg>,
}

/// A button.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Button {
    /// What it says.
    pub label: String,
    /// What it does.
    pub msg: Msg,
    /// Whether it works now.
    pub works: bool,
}

/// What there is to do.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Body {
    /// Nothing but to read.
    Read,
    /// To guess.
    Ask {
        /** The question. */
        question: Rich,
        /** What can be guessed, and whether it is. */
        choices: Vec<(Rich, bool)>,
    },
    /// To watch.
    Watch {
        /** What was asked. */
        question: Rich,
        /** What was guessed. */
        guess: Rich,
    },
    /// To compare.
    Seen {
        /** What was guessed. */
        guess: Rich,
        /** What happened. */
        happened: Rich,
        /** How it came about. */
        moments: Vec<Moment>,
        /** Why nobody took over, if nobody did. */
        cause: String,
    },
    /// To put up a hand for, in a class, and to compare.
    Counted {
        /** The question. */
        question: Rich,
        /** What can be guessed. */
        choices: Vec<Counted>,
        /** Whether hands can be counted now. */
        counts: bool,
        /** Whether what happened is none of the choices. */
        other: bool,
        /** How it came about, as far as it is shown. */
        moments: Vec<Moment>,
        /** Why nobody took over, if nobody did. */
        cause: String,
    },
    /// To bring something about.
    Work {
        /** What must become true. */
        goals: Vec<Check>,
        /** What must stay true. */
        rules: Vec<Check>,
        /** The hints, the open ones with what they say. */
        hints: Vec<Hint>,
        /** Whether it was done. */
        solved: bool,
    },
}

/// Something that is checked.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Check {
    /// What it says.
    pub text: Rich,
    /// Whether it is so.
    pub holds: bool,
    /// `reached`, `so far`
    pub says: String,
    /// How far it is from holding, if that can be said: `Now: 1`
    pub miss: String,
}

/// A hint.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Hint {
    /// `Idea`
    pub title: String,
    /// What it says, if it is open.
    pub says: Option<Vec<PieceView>>,
    /// Whether it is the next to open.
    pub is_next: bool,
}

/// The part of a lesson that is on the screen, if one is.
pub fn draw(session: &Session) -> Option<ClassView> {
    let (lesson, at) = session.class.lesson()?;
    let part = lesson.parts.get(at.part)?;
    let lang = session.page.lang;
    let view = Draw { session, lang, lesson, at, part };
    let (main, side) = view.buttons();
    let back = at.presented.as_ref().and_then(|presented| view.back_on_wall(presented));
    let over = matches!(at.stage, Stage::Seen(_) | Stage::Solved | Stage::Read) && !view.hides();
    let after = view.prose(match at.stage {
        Stage::Seen(seeing) => When::End(seeing),
        _ => When::Now,
    });
    let body = view.body();
    let mut before = view.prose(When::Begin).pieces(&part.before, at.why);
    if part.begin.contains(&Line::Again) {
        before.insert(0, PieceView::Text(Rich::marked(&view.say("lesson-anew"))));
    }
    let mut after = if over { after.pieces(&part.after, at.why) } else { Vec::new() };
    let is_alone = session.given().is_none() && at.presented.is_none();
    if over && is_alone && at.part + 1 == lesson.parts.len() && !view.asks_why() {
        after.push(PieceView::Text(Rich::marked(&view.say("lesson-end"))));
    }
    Some(ClassView {
        place: view.place(),
        lesson: lesson.title.clone(),
        title: part.title.clone(),
        parts: view.parts(),
        before,
        after,
        status: view.status(&body),
        body,
        main,
        side,
        back,
    })
}

struct Draw<'a> {
    session: &'a Session,
    lang: Lang,
    lesson: &'a Lesson,
    at: &'a Attended,
    part: &'a Part,
}

impl Draw<'_> {
    fn say(&self, id: &str) -> String {
        word(self.lang, id)
    }
    /// Sentences with the values of this moment.
    fn prose(&self, when: When) -> Prose<'_> {
        Prose { session: self.session, when }
    }
    fn rich(&self, text: &str) -> Rich {
        self.prose(When::Begin).rich(text)
    }

    fn place(&self) -> String {
        if let Some(given) = self.session.given() {
            return super::exercise::place(self.session, given);
        }
        let lessons = self.session.class.lessons();
        let nth = lessons.iter().position(|own| own.id == self.lesson.id).unwrap_or(0);
        let chapter = chapter(self.lang, self.lesson.chapter);
        let args = [
            ("chapter", Arg::from(chapter)),
            ("nth", (nth + 1).into()),
            ("of", lessons.len().into()),
            ("minutes", u64::from(self.lesson.minutes).into()),
        ];
        text(self.lang, "lesson-place", &args)
    }
    fn parts(&self) -> Vec<PartMark> {
        let all = self.lesson.parts.iter().enumerate();
        all.map(|(nth, part)| PartMark {
            title: part.title.clone(),
            is_current: nth == self.at.part,
            to: (nth < self.at.part).then_some(Msg::Class(Step::Part(nth))),
        })
        .collect()
    }

    fn choice(&self, choice: Option<usize>, none: &str) -> Rich {
        let Task::Predict(predict) = &self.part.task else { return Rich::default() };
        match choice.and_then(|nth| predict.choices.get(nth)) {
            Some((text, _)) => self.rich(text),
            None => Rich::marked(&self.say(none)),
        }
    }
    fn body(&self) -> Body {
        if let (Task::Predict(predict), Some(presented)) = (&self.part.task, &self.at.presented) {
            return self.counted(presented, predict);
        }
        match (&self.part.task, self.at.stage) {
            (Task::Predict(predict), Stage::Ask { guess }) => {
                let choices = predict.choices.iter().enumerate();
                Body::Ask {
                    question: self.rich(&predict.question),
                    choices: choices
                        .map(|(nth, (text, _))| (self.rich(text), guess == Some(nth)))
                        .collect(),
                }
            }
            (Task::Predict(predict), Stage::Watch(seeing)) => Body::Watch {
                question: self.rich(&predict.question),
                guess: self.choice(seeing.guess, "lesson-no-guess"),
            },
            (Task::Predict(_), Stage::Seen(seeing)) => {
                let (moments, cause) = moments::draw(self.session, &seeing);
                Body::Seen {
                    guess: self.choice(seeing.guess, "lesson-no-guess"),
                    happened: self.choice(seeing.happened, "lesson-other"),
                    moments,
                    cause,
                }
            }
            (Task::Exercise(exercise), stage) => self.work(exercise, stage == Stage::Solved),
            _ => Body::Read,
        }
    }
    fn work(&self, exercise: &Exercise, solved: bool) -> Body {
        let (goals, rules) = self.session.checks().unwrap_or_default();
        let check = |yes: &'static str, no: &'static str| {
            move |((text, ask), holds): (&(String, crate::teach::Ask), bool)| Check {
                text: self.rich(text),
                holds,
                says: self.say(if holds { yes } else { no }),
                miss: if solved { String::new() } else { self.prose(When::Now).miss(ask) },
            }
        };
        // What was reached stays reached, wherever one goes afterwards.
        let goals = exercise.goals.iter().zip(goals.into_iter().map(|holds| holds || solved));
        let rules = exercise.rules.iter().zip(rules);
        Body::Work {
            goals: goals.map(check("lesson-reached", "lesson-not-yet")).collect(),
            rules: rules.map(check("lesson-so-far", "lesson-broken")).collect(),
            hints: self.hints(exercise),
            solved,
        }
    }
    /// The idea, the way, the answer: one after the other.
    fn hints(&self, exercise: &Exercise) -> Vec<Hint> {
        let names = ["lesson-idea", "lesson-way"];
        let mut hints: Vec<(&str, Vec<PieceView>)> = Vec::new();
        for (name, says) in names.iter().zip(&exercise.hints) {
            hints.push((name, vec![PieceView::Text(self.rich(says))]));
        }
        if !exercise.solution.is_empty() {
            hints.push(("lesson-answer", vec![self.prose(When::Now).lines(&exercise.solution)]));
        }
        let open = self.at.hints;
        hints
            .into_iter()
            .enumerate()
            .map(|(nth, (name, says))| Hint {
                title: self.say(name),
                says: (nth < open).then_some(says),
                is_next: nth == open,
            })
            .collect()
    }

    /// Whether there is a question about the cause that was not answered.
    fn asks_why(&self) -> bool {
        let mut pieces = self.part.before.iter().chain(&self.part.after);
        self.at.why.is_none() && pieces.any(|piece| matches!(piece, Piece::Why(_)))
    }
    fn buttons(&self) -> (Option<Button>, Vec<Button>) {
        let button =
            |label: String, step: Step| Button { label, msg: Msg::Class(step), works: true };
        let given = self.session.given().is_some();
        let hand_in = || button(self.say("hand-in"), Step::HandIn);
        let next = match self.lesson.parts.get(self.at.part + 1) {
            Some(part) => {
                let args = [("title", part.title.as_str().into())];
                button(text(self.lang, "lesson-next", &args), Step::Next)
            }
            None if given => hand_in(),
            None => button(self.say("lesson-over"), Step::Next),
        };
        if let Some(presented) = &self.at.presented {
            return match self.next_on_wall(presented) {
                Some(shows) => (Some(shows), vec![next]),
                None => (Some(next), Vec::new()),
            };
        }
        let is_last = self.at.part + 1 == self.lesson.parts.len();
        let again = button(self.say("lesson-part-again"), Step::Part(self.at.part));
        match self.at.stage {
            // Nobody shall pass a question that is out of sight.
            Stage::Read | Stage::Seen(_) | Stage::Solved if self.asks_why() => {
                let skip = button(self.say("lesson-skip"), Step::Next);
                (Some(button(self.say("lesson-question"), Step::ToWhy)), vec![skip])
            }
            Stage::Read => (Some(next), Vec::new()),
            Stage::Ask { guess } => {
                let lock = Button {
                    works: guess.is_some(),
                    ..button(self.say("lesson-lock"), Step::Lock)
                };
                let without = button(self.say("lesson-without"), Step::Lock);
                (Some(lock), if guess.is_none() { vec![without] } else { Vec::new() })
            }
            Stage::Watch(_) => (Some(button(self.say("lesson-to-end"), Step::End)), Vec::new()),
            Stage::Seen(_) | Stage::Solved => (Some(next), vec![again]),
            Stage::Work if given && is_last => (None, vec![again, hand_in()]),
            Stage::Work => (None, vec![again, button(self.say("lesson-skip"), Step::Next)]),
        }
    }
    fn status(&self, body: &Body) -> String {
        match body {
            Body::Seen { guess, happened, .. } => {
                let args =
                    [("guess", guess.to_text().into()), ("happened", happened.to_text().into())];
                text(self.lang, "lesson-spoken", &args)
            }
            Body::Work { solved: true, .. } => self.say("lesson-solved"),
            Body::Work { goals, .. } => {
                let reached = goals.iter().filter(|goal| goal.holds);
                let titles: Vec<String> = reached.map(|goal| goal.text.to_text()).collect();
                match titles.is_empty() {
                    true => String::new(),
                    false => format!("{}: {}", self.say("lesson-reached"), titles.join(", ")),
                }
            }
            _ => String::new(),
        }
    }
}

/// The name of a chapter.
pub(super) fn chapter(lang: Lang, place: usize) -> String {
    word(lang, chapter_id(place))
}

/// Under which id its name stands, and what it is about.
pub(super) fn chapter_id(place: usize) -> &'static str {
    match CHAPTERS.get(place) {
        Some(&"build") => "map-build",
        Some(&"keys") => "map-keys",
        Some(&"failures") => "map-failures",
        Some(&"data") => "map-data",
        _ => "map-operate",
    }
}

/// What a line of a lesson says to whoever may press it; None if there is nothing to press.
pub(super) fn line(lang: Lang, line: &Line) -> (String, bool) {
    match line {
        Line::Type(line) | Line::Do(line) => (line.clone(), true),
        Line::Wait(span) => {
            let seconds = format!("{}", span.div_ceil(1_000_000));
            (text(lang, "lesson-wait", &[("n", seconds.into())]), false)
        }
        Line::Again => (word(lang, "lesson-again"), true),
        Line::Application => ("application".into(), true),
    }
}
