//! Plays seeded sequences of a teacher's actions and reloads. After each step, another tab reads every gradebook from
//! the browser's storage. A grade may be lower there only if the step confirmed a question that listed it.
//!
//! `SLOTLAB_SEEDS=500` tries more. A failure prints a shortened sequence.

use super::super::downloads::roster_message;
use super::super::handed_out::new_exercise;
use super::super::{Teacher, assigned, digest, file, hand};
use crate::view;
use slotlab_app::formats::seed_of;
use slotlab_common::primitives::{Rng, Seed};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, GradebookMessage, HandOutMessage,
};
use slotlab_ui_protocol::messages::feedback::FeedbackMessage;
use slotlab_ui_protocol::messages::roster::RosterMessage;
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::submitters::SubmittersMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::classes::ClassesMessage;
use slotlab_ui_protocol::view::teacher::TeacherTab;
use std::collections::BTreeMap;

const SEEDS: u64 = 12;
const STEPS: usize = 30;
/// Bob also hands in under the last name.
const NAMES: [&str; 4] = ["Ada", "Bob", "Cy", "Bobby"];

/// A number picks one of the things that exist when the step is taken.
#[derive(Clone, Copy, Debug)]
enum Step {
    HandIn(usize),
    /// A student submits a classmate's hand-in through Canvas.
    Copy(usize),
    Tick(usize),
    Assignment(usize),
    DeleteAssignment,
    Homework,
    PasteLink(usize),
    NewExercise,
    Correct(usize),
    RemoveExercise(usize),
    RemoveRow(usize),
    Restore,
    Roster(usize),
    Answer(usize),
    Override(usize),
    Export,
    Import,
    Gradebook(usize),
    /// The lessons do not arrive until the next `Wait`.
    Reload,
    Frames(usize),
    /// Lets the lessons arrive and the replays finish, and then confirms or cancels.
    Wait(bool),
}

fn generate(seed: u64) -> Vec<Step> {
    use Step::*;
    let mut rng = Rng::new(Seed(seed), 0);
    let mut steps = vec![Tick(seed as usize), HandIn(0), HandIn(rng.below(999) as usize), Export];
    while steps.len() < STEPS {
        let n = rng.below(9999) as usize;
        let all = [
            HandIn(n),
            HandIn(n),
            HandIn(n),
            Copy(n),
            Tick(n),
            Tick(n),
            Assignment(n),
            DeleteAssignment,
            Homework,
            PasteLink(n),
            NewExercise,
            Correct(n),
            RemoveExercise(n),
            RemoveRow(n),
            Restore,
            Roster(n),
            Roster(n),
            Answer(n),
            Answer(n),
            Override(n),
            Export,
            Import,
            Gradebook(n),
            Reload,
            Reload,
            Frames(n % 9),
        ];
        steps.push(all[rng.below(all.len() as u64) as usize]);
        steps.extend((rng.below(3) != 0).then(|| Wait(rng.below(2) == 0)));
    }
    steps.push(Wait(true));
    steps
}

/// The scores by gradebook, student and column.
type Grades = BTreeMap<(u64, String, String), usize>;

struct Sequence {
    teacher: Teacher,
    lessons: Vec<Effect>,
    links: Vec<String>,
    hand_ins: Vec<String>,
    backup: String,
}

impl Sequence {
    /// Sends a message, and holds back the request for the lessons.
    fn send(&mut self, msg: impl Into<Message>) {
        let Teacher(browser, session) = &mut self.teacher;
        session.update(msg.into());
        for effect in session.take_effects() {
            match effect {
                Effect::FetchLessons(_) => self.lessons.push(effect),
                effect => browser.carry_out(session, effect),
            }
        }
    }

    fn desk(&mut self, msg: ClassroomMessage) {
        self.send(Message::Classroom(msg));
    }

    /// Takes a step, and returns the rows of the question that it confirmed.
    #[expect(clippy::too_many_lines, reason = "a table: what each step does")]
    fn take(&mut self, step: Step) -> Vec<String> {
        self.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        let key = |n: usize| {
            ["two-masters".into(), digest(&file(1)), digest(&file(2)), digest(&file(3))][n % 4]
                .clone()
        };
        let pick =
            |all: &[String], n: usize| all.get(n % all.len().max(1)).cloned().unwrap_or_default();
        match step {
            Step::HandIn(n) => self.hand_in(n),
            Step::Copy(n) => {
                let path = format!("{}_{}_text.html", NAMES[n % 3].to_lowercase(), 11 + n % 3);
                self.desk(ClassroomMessage::Files(slotlab_upload_reader::read(
                    &path,
                    pick(&self.hand_ins, n / 3).as_bytes(),
                )));
            }
            Step::Tick(n) => {
                self.desk(ClassroomMessage::HandOut(HandOutMessage::Toggle(key(n))));
                self.links.extend(self.teacher.view().link.filter(|it| it.contains("#assignment")));
            }
            Step::Assignment(n) => {
                self.desk(ClassroomMessage::HandOut(HandOutMessage::Assignment(n % 3)))
            }
            Step::DeleteAssignment => self.desk(ClassroomMessage::HandOut(HandOutMessage::Delete)),
            Step::Homework => {
                self.send(Message::Classes(ClassesMessage::Homework("class-slots".into())))
            }
            Step::PasteLink(n) => self.desk(ClassroomMessage::ImportText(pick(&self.links, n))),
            Step::NewExercise => new_exercise().into_iter().for_each(|msg| self.send(msg)),
            Step::Correct(n) => {
                let check = ["== gone", "!= gone and 1 == 1"][n / 3 % 2];
                self.desk(ClassroomMessage::ImportText(
                    file(1 + n as u16 % 3).replace("!= gone", check),
                ));
            }
            Step::RemoveExercise(n) => {
                self.desk(ClassroomMessage::Choose(key(n)));
                self.desk([ClassroomMessage::Remove, ClassroomMessage::Clear][n / 4 % 2].clone());
            }
            Step::RemoveRow(n) => {
                self.send(Message::Submitters(SubmittersMessage::RemoveRow(n % 3)))
            }
            Step::Restore => self.desk(ClassroomMessage::Restore),
            Step::Roster(n) => {
                let roster = [
                    "Student,ID,SIS User ID,A (9)\nAda,11,,\nBob,12,,\nCy,13,,",
                    "Ada\nBob",
                    "Bob\nCy",
                ][n % 3];
                self.desk(roster_message(RosterMessage::Files(slotlab_upload_reader::read(
                    "a.csv",
                    roster.as_bytes(),
                ))));
            }
            Step::Answer(n) => self.answer(n),
            Step::Override(n) => {
                self.send(Message::Feedback(FeedbackMessage::Edit(n % 3)));
                self.send(Message::Feedback(FeedbackMessage::Score(
                    n / 3 % 2,
                    ["", "40", "90"][n / 6 % 3].into(),
                )));
            }
            Step::Export => {
                self.send(Message::Storage(StorageMessage::Export));
                self.backup = self.teacher.0.files.pop_first().expect("a backup").1;
            }
            Step::Import => self.desk(ClassroomMessage::ImportText(self.backup.clone())),
            Step::Gradebook(n) => {
                let first = self.teacher.view().gradebook.books.first().map_or(0, |it| it.0);
                let all = [
                    GradebookMessage::New,
                    GradebookMessage::Open(first),
                    GradebookMessage::Delete,
                    GradebookMessage::Restore,
                ];
                self.desk(ClassroomMessage::Gradebook(all[n % 4].clone()));
            }
            Step::Reload => {
                self.send(BrowserMessage::Leave);
                (self.teacher.1, self.lessons) = (self.teacher.0.start(None), Vec::new());
            }
            Step::Frames(n) => (0..n).for_each(|_| self.send(Message::Frame { elapsed: 0 })),
            Step::Wait(confirms) => return self.wait(confirms),
        }
        Vec::new()
    }

    fn hand_in(&mut self, n: usize) {
        let (name, exercise, solves) = (NAMES[n % 4], n as u16 / 4 % 4, n / 16 % 4 != 3);
        let mut work = hand(name, exercise.max(1), solves);
        if exercise == 0 {
            work.exercise =
                digest(include_str!("../../../../../../../www/lessons/en/two-masters.md"));
            work.seed = seed_of(name, &work.exercise);
            (work.parts[0].part, work.parts[0].at) = (1, 20_000_000);
        }
        let link = self.links.get(n / 64 % (self.links.len() + 1));
        let text = link.map_or_else(|| work.to_text(), |link| assigned(link, work.clone()));
        self.hand_ins.push(text.clone());
        self.desk(ClassroomMessage::ImportText(text));
    }

    /// Presses a button of a question about a hand-in. Only Bobby is matched to another name, and that is Bob.
    fn answer(&mut self, n: usize) {
        self.send(Message::TeacherTab(TeacherTab::Grade));
        let prompts = view::of(&self.teacher.1).classroom.expect("it is open").prompts;
        let choices = prompts.into_iter().flat_map(|prompt| {
            let is_match = prompt.select_label.starts_with("This is");
            let is_bobby = prompt.text.contains("Bobby");
            let fits = move |label: &str| !NAMES.contains(&label) || (is_bobby && label == "Bob");
            prompt.choices.into_iter().filter(move |it| !is_match || fits(&it.label))
        });
        let messages: Vec<Message> = choices.filter_map(|it| it.message).collect();
        messages.get(n % messages.len().max(1)).into_iter().for_each(|it| self.send(it.clone()));
    }

    fn wait(&mut self, confirms: bool) -> Vec<String> {
        let Teacher(browser, session) = &mut self.teacher;
        self.lessons.drain(..).for_each(|effect| browser.carry_out(session, effect));
        browser.serve(session);
        self.teacher.finish_replays();
        let lowered = self.teacher.lowered();
        if confirms {
            self.teacher.settle();
            return lowered;
        }
        self.teacher.ask(ClassroomMessage::CancelChange);
        Vec::new()
    }

    fn records(&self) -> Vec<String> {
        let is_teachers =
            |key: &str| key.starts_with("saved.gradebook") || key.starts_with("saved.exercise");
        self.teacher.0.always.iter().filter(|it| is_teachers(it.0)).map(|it| it.1.clone()).collect()
    }

    fn saved_grades(&self) -> Grades {
        let (mut reader, mut grades) = (Teacher::of(self.teacher.0.window()), Grades::new());
        for (id, ..) in reader.view().gradebook.books {
            reader
                .send(Message::Classroom(ClassroomMessage::Gradebook(GradebookMessage::Open(id))));
            let mut book = reader.view().gradebook;
            if book.rows.iter().any(|it| it.total.is_none()) {
                reader.finish_replays();
                book = reader.view().gradebook;
            }
            for row in book.rows {
                let titles =
                    book.columns.iter().map(|it| it.title.clone()).chain(["Average".into()]);
                let scores = row.scores.into_iter().map(Result::ok).chain([row.total]);
                let known = titles.zip(scores).filter_map(|(title, score)| Some((title, score?)));
                grades.extend(known.map(|(title, score)| ((id, row.name.clone(), title), score)));
            }
        }
        grades
    }
}

/// The number of confirmed lower grades, or the first that was not confirmed.
fn play(steps: &[Step]) -> Result<usize, String> {
    let (lessons, links, hand_ins, backup) = Default::default();
    let mut sequence = Sequence { teacher: Teacher::new(), lessons, links, hand_ins, backup };
    let (mut before, mut count) = (Grades::new(), 0);
    for step in steps {
        let records = sequence.records();
        let confirmed = sequence.take(*step);
        if sequence.records() == records {
            continue;
        }
        let after = sequence.saved_grades();
        for ((book, student, title), old) in before {
            let has = |name: &str| after.keys().any(|it| it.0 == book && it.1 == name);
            let name = if student == "Bobby" && !has("Bobby") { "Bob" } else { &student };
            let new = after.get(&(book, name.into(), title.clone()));
            // An average is blank while a question about a hand-in is open.
            if old <= *new.unwrap_or(&0) || (new.is_none() && title == "Average" && has(name)) {
                continue;
            }
            let to = new.filter(|_| name == student).map(usize::to_string).unwrap_or_default();
            let row = format!("{student}, {title}: {old} > {to}");
            if !confirmed.iter().any(|it| it.starts_with(&row)) {
                return Err(format!("{row} at {step:?}; confirmed: {confirmed:?}"));
            }
            count += 1;
        }
        before = after;
    }
    Ok(count)
}

#[test]
fn no_sequence_of_actions_and_reloads_lowers_a_grade_unconfirmed() {
    let (mut confirmed, seeds) = (0, crate::seeds::count(SEEDS));
    for seed in 0..seeds {
        let mut steps = generate(seed);
        match play(&steps) {
            Ok(count) => confirmed += count,
            Err(mut fault) => {
                for index in (0..steps.len()).rev() {
                    let shorter = [&steps[..index], &steps[index + 1..]].concat();
                    if let Err(same) = play(&shorter) {
                        (steps, fault) = (shorter, same);
                    }
                }
                panic!("seed {seed}: {fault}\n{steps:?}");
            }
        }
    }
    assert!(seeds != SEEDS || 10 <= confirmed, "only {confirmed} grades were lowered");
}

#[test]
fn a_roster_that_gives_the_grade_of_a_sender_to_a_classmate_must_be_confirmed() {
    use Step::*;
    // Cy sends Ada's work, the teacher counts it for both, and the roster has only Ada and Bob.
    assert_eq!(
        play(&[HandIn(0), Wait(false), Copy(7910), Answer(7706), Roster(1), Wait(true)]),
        Ok(2)
    );
}
