//! Builds the lesson panel for the open part: its text, its task and the result.
//!
//! Values in the text are looked up in the run, so that a lesson file cannot state a wrong number. Whether a task is
//! solved is decided in `lessons`.

mod buttons;
pub(crate) mod checks;
mod clients;
mod moments;
pub mod presentation;
mod prose;
mod questions;
pub(crate) mod screen;

use slotlab_ui_protocol::view::button::Button;
pub use slotlab_ui_protocol::view::class::{CheckView, ClassView, Hint, PartMark, TaskView};

pub use moments::MomentLink;
pub use presentation::CountedChoice;
pub use prose::PieceView;

use crate::Session;
use crate::lessons::{ActiveLesson, ClassMsg, PartPhase, When};
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_ui_protocol::msg::Message;
use slotlab_ui_protocol::view::rich::Rich;
use crate::formats::node_line::NodeLine;
use crate::formats::part_view::Detail;
use crate::formats::what_if_tool;
use crate::formats::{CHAPTERS, ClientLine, Exercise, Lesson, LessonLine, Part, Task};
use prose::Prose;

/// Builds the panel, if a lesson is open.
pub fn draw(session: &Session) -> Option<ClassView> {
    let builder = PanelBuilder::new(session)?;
    let mut view = for_learner(&builder)?;
    if let Some(presentation) = &session.class.presentation {
        builder.present(presentation, &mut view);
    }
    Some(view)
}

fn for_learner(view: &PanelBuilder<'_>) -> Option<ClassView> {
    let PanelBuilder { session, lesson, at, part, .. } = *view;
    let (main, side) = view.buttons();
    let is_watching = matches!(at.stage, PartPhase::Watch(_));
    let over =
        (at.stage.is_over() || at.result.is_some() && !is_watching) && at.presented.is_none();
    let after = view.result_prose();
    let body = view.body();
    let mut before = view.prose(When::Begin).pieces(&part.before, at.why);
    let mut labels = session.class.part_view()?.buttons.iter().map(String::as_str);
    prose::label_buttons(&mut before, &mut labels);
    if part.begin.contains(&LessonLine::Again)
        && !view.is_in_course()
        && at.presented.is_none()
        && !session.class.part_view()?.hides(Detail::Roles)
    {
        before.insert(0, PieceView::Text(Rich::marked(&view.say("lesson-anew"))));
    }
    let mut after = if over { after.pieces(&part.after, at.why) } else { Vec::new() };
    prose::label_buttons(&mut after, &mut labels);
    if !session.class.shows_follow_up() && part.rule.is_none() {
        moments::append_evidence(&mut after, &body);
    } else if over && part.after.is_empty() {
        after.extend(moments::outage_cause(session));
    }
    let is_alone = session.open_attempt().is_none()
        && at.presented.is_none()
        && !view.is_in_course()
        && lesson.challenge.is_none();
    if over && is_alone && view.is_at_end() && !view.asks_why() {
        let id = if view.skipped().is_some() { "lesson-end-skipped" } else { "lesson-end" };
        after.push(PieceView::Text(Rich::marked(&view.say(id))));
    }
    let known = session.class.progress.of(&lesson.id);
    let is_known = known.is_some_and(|own| own.done && own.unsolved.is_empty());
    if is_known && is_alone && at.part == 0 {
        before.insert(0, PieceView::Text(Rich::marked(&view.say("lesson-known"))));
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
        main: Some(main),
        side,
        back: view.back(),
        assignment: super::assignment::nav(session),
        warnings: super::attempt_warnings::for_exercise(session),
    })
}

/// A sentence of a lesson, with the values at the cursor.
pub(crate) fn filled(session: &Session, text: &str) -> Rich {
    Prose { session, when: When::Now, is_result: false }.rich(text)
}

/// A sentence that explains the open part's result.
pub(crate) fn filled_result(session: &Session, text: &str) -> Rich {
    PanelBuilder::new(session).map(|it| it.result_prose().rich(text)).unwrap_or_default()
}

/// Builds the panel for the open part of a lesson.
struct PanelBuilder<'a> {
    session: &'a Session,
    lang: Lang,
    lesson: &'a Lesson,
    at: &'a ActiveLesson,
    part: &'a Part,
}

impl PanelBuilder<'_> {
    fn new(session: &Session) -> Option<PanelBuilder<'_>> {
        let (lesson, at) = session.class.open_lesson()?;
        Some(PanelBuilder {
            session,
            lang: session.page.lang,
            lesson,
            at,
            part: lesson.parts.get(at.part)?,
        })
    }
    fn is_in_course(&self) -> bool {
        self.session.class.course_step().is_some()
    }
    fn say(&self, id: &str) -> String {
        word(self.lang, id)
    }
    /// A renderer for lesson text that takes its values from the moment `when`.
    fn prose(&self, when: When) -> Prose<'_> {
        Prose { session: self.session, when, is_result: false }
    }
    fn result_prose(&self) -> Prose<'_> {
        let when = if let PartPhase::Seen(it) = self.at.stage { When::End(it) } else { When::Now };
        Prose { session: self.session, when, is_result: true }
    }
    fn rich(&self, text: &str) -> Rich {
        self.prose(When::Begin).rich(text)
    }

    fn place(&self) -> String {
        if let Some(given) = self.session.open_attempt() {
            return super::hand_in::place(self.session, given);
        }
        let class = &self.session.class;
        let lessons: Vec<_> = class.listed().filter(|it| it.1.challenge.is_none()).collect();
        let Some(nth) = lessons.iter().position(|it| it.1.id == self.lesson.id) else {
            return chapter(self.lang, self.lesson.chapter);
        };
        let chapter = class.course.chapters[lessons[nth].0].title.as_str();
        let args = [
            ("chapter", Arg::from(chapter)),
            ("nth", (nth + 1).into()),
            ("of", lessons.len().into()),
            ("minutes", u64::from(self.lesson.minutes).into()),
        ];
        text(self.lang, "lesson-place", &args)
    }
    fn parts(&self) -> Vec<PartMark> {
        let (all, behind) = (self.lesson.parts.iter().enumerate(), self.session.parts_passed());
        all.map(|(nth, part)| {
            let is_current = nth == self.at.part;
            let is_behind = nth < behind && !is_current;
            let is_skipped = is_behind && self.session.has_skipped(nth);
            let title = part.title.as_str();
            PartMark {
                title: if is_skipped {
                    text(self.lang, "lesson-part-skipped", &[("title", title.into())])
                } else {
                    title.to_owned()
                },
                is_current,
                is_behind,
                is_skipped,
                to: (nth <= behind && !is_current).then_some(Message::Class(ClassMsg::Part(nth))),
            }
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
    fn body(&self) -> TaskView {
        if let (Task::Predict(predict), Some(presented)) = (&self.part.task, &self.at.presented) {
            return self.counted(presented, predict);
        }
        match (&self.part.task, self.at.stage) {
            (Task::Predict(predict), PartPhase::Ask { guess }) => {
                let choices = predict.choices.iter().enumerate();
                TaskView::Ask {
                    question: self.rich(&predict.question),
                    choices: choices
                        .map(|(nth, (text, _))| (self.rich(text), guess == Some(nth)))
                        .collect(),
                }
            }
            (Task::Predict(predict), PartPhase::Watch(seeing)) => TaskView::Watch {
                question: self.rich(&predict.question),
                guess: self.choice(seeing.guess, "lesson-no-guess"),
            },
            (Task::Predict(_), PartPhase::Seen(seeing)) => {
                let (moments, cause) = moments::draw(self.session, &seeing);
                TaskView::Seen {
                    guess: self.choice(seeing.guess, "lesson-no-guess"),
                    happened: self.choice(seeing.happened, "lesson-other"),
                    moments,
                    cause,
                }
            }
            (Task::Exercise(exercise), stage) => self.work(exercise, stage == PartPhase::Solved),
            _ => TaskView::Read,
        }
    }
    fn work(&self, exercise: &Exercise, solved: bool) -> TaskView {
        let (goals, rules) = self.session.checks().unwrap_or_default();
        // The course and the challenges say in their own words what is missing.
        let has_figures = !solved && self.part.rule.is_none() && self.lesson.challenge.is_none();
        let check = |yes: &'static str, no: &'static str| {
            move |((text, ask), holds): (&(String, slotlab_what_if::checks::Expression), bool)| CheckView {
                text: self.rich(text),
                holds,
                says: self.say(if holds { yes } else { no }),
                miss: if has_figures { self.prose(When::Now).miss(ask) } else { String::new() },
            }
        };
        // Once the task is solved, its goals stay reached wherever the cursor moves.
        let goals = exercise.goals.iter().zip(goals.into_iter().map(|holds| holds || solved));
        let rules = exercise.rules.iter().zip(rules);
        TaskView::Work {
            goals: goals.map(check("lesson-reached", "lesson-not-yet")).collect(),
            rules: rules.map(check("lesson-so-far", "lesson-broken")).collect(),
            hints: self.hints(exercise),
            solved,
        }
    }
    /// The hints in the order in which they open: the idea, the steps, and the solution.
    fn hints(&self, exercise: &Exercise) -> Vec<Hint> {
        let names = ["lesson-idea", "lesson-way"];
        let mut hints: Vec<(&str, Vec<PieceView>)> = Vec::new();
        for (name, says) in names.iter().zip(&exercise.hints) {
            hints.push((name, vec![PieceView::Text(self.rich(says))]));
        }
        let lines = Some(&exercise.solution).filter(|lines| !lines.is_empty());
        let mut solution = Vec::from_iter(lines.map(|lines| self.prose(When::Now).lines(lines)));
        solution.extend(self.right_answers());
        if !solution.is_empty() && !self.session.lesson_state().withholds_solutions() {
            hints.push(("lesson-answer", solution));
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

    /// The first other part whose exercise was left unsolved.
    fn skipped(&self) -> Option<usize> {
        let mut behind = (0..self.session.parts_passed()).filter(|nth| *nth != self.at.part);
        behind.find(|nth| self.session.has_skipped(*nth))
    }
    /// Whether no new part remains: this is the last part, or a solved exercise that the learner returned to from the
    /// end.
    fn is_at_end(&self) -> bool {
        let all = self.lesson.parts.len();
        let is_made_up = self.at.stage == PartPhase::Solved && self.session.parts_passed() == all;
        self.at.part + 1 == all || is_made_up
    }
    /// Whether there is a question about the cause that was not answered.
    fn asks_why(&self) -> bool {
        self.session.class.pending_follow_up().is_some()
    }
    fn status(&self, body: &TaskView) -> String {
        match body {
            TaskView::Seen { guess, happened, .. } => {
                let args =
                    [("guess", guess.to_text().into()), ("happened", happened.to_text().into())];
                text(self.lang, "lesson-spoken", &args)
            }
            TaskView::Work { solved: true, .. } => self.say("lesson-solved"),
            TaskView::Work { goals, .. } => {
                let reached = goals.iter().filter(|goal| goal.holds);
                let titles: Vec<String> = reached.map(|goal| goal.text.to_text()).collect();
                if titles.is_empty() {
                    String::new()
                } else {
                    format!("{}: {}", self.say("lesson-reached"), titles.join(", "))
                }
            }
            _ => String::new(),
        }
    }
}

/// The name of a chapter.
pub(crate) fn chapter(lang: Lang, place: usize) -> String {
    word(lang, chapter_id(place))
}

/// The message ID of a chapter's name.
pub(crate) fn chapter_id(place: usize) -> &'static str {
    match CHAPTERS.get(place) {
        Some(&"build") => "map-build",
        Some(&"keys") => "map-keys",
        Some(&"failures") => "map-failures",
        Some(&"data") => "map-data",
        _ => "map-operate",
    }
}

/// The label for a line of a lesson's script, and whether the line can be clicked.
pub(crate) fn line(lang: Lang, line: &LessonLine) -> (String, bool) {
    if let Some(label) = ClientLine::of(line).and_then(|line| clients::label(lang, &line)) {
        return (label, true);
    }
    if let LessonLine::Do(text) = line
        && let Ok(Some(line)) = NodeLine::parse(0, text)
    {
        return (node_line_label(lang, line), true);
    }
    match line {
        LessonLine::Do(line) if what_if_tool(line).is_some() => (word(lang, "what-if-open"), true),
        LessonLine::Do(line) if line == crate::formats::EXPORT_LINE => {
            (word(lang, "build-download"), true)
        }
        LessonLine::Type(line) | LessonLine::Do(line) => (line.clone(), true),
        LessonLine::Wait(span) => {
            let seconds = format!("{}", span.div_ceil(1_000_000));
            (text(lang, "lesson-wait", &[("n", seconds.into())]), false)
        }
        LessonLine::Again => (word(lang, "lesson-again"), true),
        LessonLine::Application => ("application".into(), true),
    }
}

/// Names a change of the layout as its control does.
fn node_line_label(lang: Lang, line: NodeLine) -> String {
    match line {
        NodeLine::AddMaster => word(lang, "nodes-add-master"),
        NodeLine::AddReplica { master } => {
            text(lang, "nodes-add-replica-to", &[("who", master.into())])
        }
        NodeLine::Rebalance => word(lang, "nodes-rebalance"),
        NodeLine::Remove { node } => text(lang, "nodes-remove-drained", &[("who", node.into())]),
        NodeLine::Replicate { node, master } => {
            text(lang, "lesson-replicate", &[("who", node.into()), ("master", master.into())])
        }
        NodeLine::MoveSlots { first, last, to, is_key_by_key } => {
            let slots = if first == last { first.to_string() } else { format!("{first}–{last}") };
            let id = match (is_key_by_key, first == last) {
                (true, _) => "lesson-move-key-by-key",
                (false, true) => "lesson-move-slot",
                (false, false) => "lesson-move-slots",
            };
            text(lang, id, &[("slots", slots.into()), ("who", to.into())])
        }
        NodeLine::MoveNextKey => word(lang, "nodes-next-key"),
        NodeLine::FinishMove => word(lang, "lesson-finish-move"),
    }
}
