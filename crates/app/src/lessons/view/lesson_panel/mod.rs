//! Builds the lesson panel for the open part: its text, its task and the result.
//!
//! Values in the text are looked up in the run, so that a lesson file cannot state a wrong number. Whether a task is
//! solved is decided in `lessons`.

mod buttons;
pub(crate) mod checks;
mod clients;
mod incident;
mod moments;
pub mod presentation;
mod prose;
mod questions;
pub(crate) mod screen;

use slotlab_ui_protocol::view::button::Button;

use crate::Session;
use crate::formats::node_line::NodeLine;
use crate::formats::part_view::Detail;
use crate::formats::what_if_tool;
use crate::formats::{CHAPTERS, ClientLine, Exercise, Lesson, Part, Task};
use crate::lessons::{ActiveLesson, PartPhase, ValuesAt};
use prose::Prose;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::view::lesson_part::{
    BlockView, CheckView, Hint, LessonPartView, PartMark, TaskView,
};
use slotlab_ui_protocol::view::rich::Rich;

/// Builds the panel, if a lesson is open.
pub fn draw(session: &Session) -> Option<LessonPartView> {
    let builder = PanelBuilder::new(session)?;
    let mut view = for_learner(&builder)?;
    if let Some(presentation) = &session.lessons.presentation {
        builder.present(presentation, &mut view);
    } else if session.lessons.is_in_incident() {
        builder.incident(&mut view);
    }
    Some(view)
}

fn for_learner(builder: &PanelBuilder<'_>) -> Option<LessonPartView> {
    let PanelBuilder { session, lesson, active, part, .. } = *builder;
    let (main, secondary_buttons) = builder.buttons();
    let is_watching = matches!(active.phase, PartPhase::Watching(_));
    let is_finished = (active.phase.is_finished() || active.result.is_some() && !is_watching)
        && active.presented.is_none();
    let after = builder.result_prose();
    let body = builder.body();
    let mut before =
        builder.prose(ValuesAt::PartStart).pieces(&part.above_task, active.follow_up_answer);
    let mut labels = session.lessons.part_view()?.buttons.iter().map(String::as_str);
    prose::label_buttons(&mut before, &mut labels);
    if part.setup.contains(&LessonLine::Restart)
        && !builder.is_in_course()
        && active.presented.is_none()
        && !session.lessons.part_view()?.hides(Detail::Roles)
    {
        before.insert(0, BlockView::Text(Rich::from_markup(&builder.translate("lesson-anew"))));
    }
    let mut after = if is_finished {
        after.pieces(&part.after_task, active.follow_up_answer)
    } else {
        Vec::new()
    };
    prose::label_buttons(&mut after, &mut labels);
    if !session.lessons.shows_follow_up() && part.rule.is_none() {
        moments::append_evidence(&mut after, &body);
    } else if is_finished && part.after_task.is_empty() {
        after.extend(moments::outage_cause(session));
    }
    let is_self_study = session.open_attempt().is_none()
        && active.presented.is_none()
        && !builder.is_in_course()
        && lesson.challenge.is_none();
    if is_finished && is_self_study && builder.is_at_end() && !builder.has_open_follow_up() {
        let id = if builder.skipped_part().is_some() { "lesson-end-skipped" } else { "lesson-end" };
        after.push(BlockView::Text(Rich::from_markup(&builder.translate(id))));
    }
    let saved_progress = session.lessons.progress.of(&lesson.id);
    let was_completed = saved_progress.is_some_and(|it| it.done && it.unsolved.is_empty());
    if was_completed && is_self_study && active.part == 0 {
        before.insert(0, BlockView::Text(Rich::from_markup(&builder.translate("lesson-known"))));
    }
    Some(LessonPartView {
        position: builder.part_heading(),
        lesson: lesson.title.clone(),
        title: part.title.clone(),
        parts: builder.parts(),
        before,
        after,
        status: builder.status(&body),
        body,
        main_button: Some(main),
        secondary_buttons,
        back_button: builder.back(),
        assignment: super::assignment::nav(session),
        warnings: super::attempt_warnings::for_exercise(session),
    })
}

/// A sentence of a lesson, with the values at the cursor.
pub(crate) fn interpolate(session: &Session, text: &str) -> Rich {
    Prose { session, values_at: ValuesAt::Now, is_result: false }.rich(text)
}

/// A sentence that explains the open part's result.
pub(crate) fn interpolate_result(session: &Session, text: &str) -> Rich {
    PanelBuilder::new(session).map(|it| it.result_prose().rich(text)).unwrap_or_default()
}

/// Builds the panel for the open part of a lesson.
struct PanelBuilder<'a> {
    session: &'a Session,
    lang: Lang,
    lesson: &'a Lesson,
    active: &'a ActiveLesson,
    part: &'a Part,
}

impl PanelBuilder<'_> {
    fn new(session: &Session) -> Option<PanelBuilder<'_>> {
        let (lesson, active) = session.lessons.open_lesson()?;
        Some(PanelBuilder {
            session,
            lang: session.page.lang,
            lesson,
            active,
            part: lesson.parts.get(active.part)?,
        })
    }
    fn is_in_course(&self) -> bool {
        self.session.lessons.course_step().is_some()
    }
    fn translate(&self, id: &str) -> String {
        word(self.lang, id)
    }
    /// A renderer for lesson text that takes its values from the moment `values_at`.
    fn prose(&self, values_at: ValuesAt) -> Prose<'_> {
        Prose { session: self.session, values_at, is_result: false }
    }
    fn result_prose(&self) -> Prose<'_> {
        let values_at = if let PartPhase::Watched(it) = self.active.phase {
            ValuesAt::End(it)
        } else {
            ValuesAt::Now
        };
        Prose { session: self.session, values_at, is_result: true }
    }
    fn rich(&self, text: &str) -> Rich {
        self.prose(ValuesAt::PartStart).rich(text)
    }

    fn part_heading(&self) -> String {
        if let Some(attempt) = self.session.open_attempt() {
            return super::hand_in::part_heading(self.session, attempt);
        }
        let lesson_state = &self.session.lessons;
        let lessons: Vec<_> = lesson_state.listed().filter(|it| it.1.challenge.is_none()).collect();
        let Some(nth) = lessons.iter().position(|it| it.1.id == self.lesson.id) else {
            return chapter(self.lang, self.lesson.chapter);
        };
        let chapter = lesson_state.course.chapters[lessons[nth].0].title.as_str();
        let args = [
            ("chapter", Arg::from(chapter)),
            ("nth", (nth + 1).into()),
            ("of", lessons.len().into()),
            ("minutes", u64::from(self.lesson.minutes).into()),
        ];
        text(self.lang, "lesson-place", &args)
    }
    fn parts(&self) -> Vec<PartMark> {
        let (parts, passed) = (self.lesson.parts.iter().enumerate(), self.session.parts_passed());
        parts
            .map(|(nth, part)| {
                let is_current = nth == self.active.part;
                let is_visited = nth < passed && !is_current;
                let is_skipped = is_visited && self.session.has_skipped(nth);
                let title = part.title.as_str();
                PartMark {
                    title: if is_skipped {
                        text(self.lang, "lesson-part-skipped", &[("title", title.into())])
                    } else {
                        title.to_owned()
                    },
                    is_current,
                    is_visited,
                    is_skipped,
                    message: (nth <= passed && !is_current)
                        .then_some(Message::Lessons(LessonsMessage::GoToPart(nth))),
                }
            })
            .collect()
    }

    fn choice(&self, choice: Option<usize>, fallback_id: &str) -> Rich {
        let Task::Predict(predict) = &self.part.task else { return Rich::default() };
        match choice.and_then(|nth| predict.choices.get(nth)) {
            Some((text, _)) => self.rich(text),
            None => Rich::from_markup(&self.translate(fallback_id)),
        }
    }
    fn body(&self) -> TaskView {
        if let (Task::Predict(predict), Some(presented)) = (&self.part.task, &self.active.presented)
        {
            return self.prediction_with_votes(presented, predict);
        }
        match (&self.part.task, self.active.phase) {
            (Task::Predict(predict), PartPhase::Predicting { guess }) => {
                let choices = predict.choices.iter().enumerate();
                TaskView::Predict {
                    question: self.rich(&predict.question),
                    choices: choices
                        .map(|(nth, (text, _))| (self.rich(text), guess == Some(nth)))
                        .collect(),
                }
            }
            (Task::Predict(predict), PartPhase::Watching(prediction)) => TaskView::Watch {
                question: self.rich(&predict.question),
                prediction: self.choice(prediction.guess, "lesson-no-guess"),
            },
            (Task::Predict(_), PartPhase::Watched(prediction)) => {
                let (moments, cause) = moments::draw(self.session, &prediction);
                TaskView::Outcome {
                    prediction: self.choice(prediction.guess, "lesson-no-guess"),
                    outcome: self.choice(prediction.outcome, "lesson-other"),
                    moments,
                    cause,
                }
            }
            (Task::Exercise(exercise), phase) => self.work(exercise, phase == PartPhase::Solved),
            _ => TaskView::Read,
        }
    }
    fn work(&self, exercise: &Exercise, solved: bool) -> TaskView {
        let (goals, rules) = self.session.checks().unwrap_or_default();
        // The course and the challenges say in their own words what is missing.
        let has_figures = !solved
            && self.part.rule.is_none()
            && self.lesson.challenge.is_none()
            && !self.part.view.is_incident;
        let check = |holds_id: &'static str, fails_id: &'static str| {
            move |((text, expression), holds): (
                &(String, slotlab_what_if::checks::Expression),
                bool,
            )| {
                CheckView {
                    text: self.rich(text),
                    holds,
                    status: self.translate(if holds { holds_id } else { fails_id }),
                    current_value: if has_figures {
                        self.prose(ValuesAt::Now).check_progress(expression)
                    } else {
                        String::new()
                    },
                }
            }
        };
        // Once the task is solved, its goals stay reached wherever the cursor moves.
        let goals = exercise.goals.iter().zip(goals.into_iter().map(|holds| holds || solved));
        let rules = exercise.rules.iter().zip(rules);
        TaskView::Exercise {
            goals: goals.map(check("lesson-reached", "lesson-not-yet")).collect(),
            rules: rules.map(check("lesson-so-far", "lesson-broken")).collect(),
            hints: self.hints(exercise),
            solved,
        }
    }
    /// The hints in the order in which they open: the idea, the steps, and the solution.
    fn hints(&self, exercise: &Exercise) -> Vec<Hint> {
        let names = ["lesson-idea", "lesson-way"];
        let mut hints: Vec<(&str, Vec<BlockView>)> = Vec::new();
        for (name, description) in names.iter().zip(&exercise.hints) {
            hints.push((name, vec![BlockView::Text(self.rich(description))]));
        }
        let lines = Some(&exercise.solution).filter(|lines| !lines.is_empty());
        let mut solution =
            Vec::from_iter(lines.map(|lines| self.prose(ValuesAt::Now).lines(lines)));
        solution.extend(self.right_answers());
        if !solution.is_empty() && !self.session.lesson_state().withholds_solutions() {
            hints.push(("lesson-answer", solution));
        }
        let open = self.active.hints;
        hints
            .into_iter()
            .enumerate()
            .map(|(nth, (name, description))| Hint {
                title: self.translate(name),
                content: (nth < open).then_some(description),
                is_next: nth == open,
            })
            .collect()
    }

    /// The first other part whose exercise was left unsolved.
    fn skipped_part(&self) -> Option<usize> {
        let mut passed_parts =
            (0..self.session.parts_passed()).filter(|nth| *nth != self.active.part);
        passed_parts.find(|nth| self.session.has_skipped(*nth))
    }
    /// Whether no new part remains: this is the last part, or a solved exercise that the learner returned to from the
    /// end.
    fn is_at_end(&self) -> bool {
        let part_count = self.lesson.parts.len();
        let has_returned =
            self.active.phase == PartPhase::Solved && self.session.parts_passed() == part_count;
        self.active.part + 1 == part_count || has_returned
    }
    /// Whether there is a question about the cause that was not answered.
    fn has_open_follow_up(&self) -> bool {
        self.session.lessons.pending_follow_up().is_some()
    }
    fn status(&self, body: &TaskView) -> String {
        match body {
            TaskView::Outcome { prediction, outcome, .. } => {
                let args = [
                    ("guess", prediction.to_text().into()),
                    ("happened", outcome.to_text().into()),
                ];
                text(self.lang, "lesson-spoken", &args)
            }
            TaskView::Exercise { solved: true, .. } => self.translate("lesson-solved"),
            TaskView::Exercise { goals, .. } => {
                let reached = goals.iter().filter(|goal| goal.holds);
                let titles: Vec<String> = reached.map(|goal| goal.text.to_text()).collect();
                if titles.is_empty() {
                    String::new()
                } else {
                    format!("{}: {}", self.translate("lesson-reached"), titles.join(", "))
                }
            }
            _ => String::new(),
        }
    }
}

/// The name of a chapter.
pub(crate) fn chapter(lang: Lang, index: usize) -> String {
    word(lang, chapter_id(index))
}

/// The message ID of a chapter's name.
pub(crate) fn chapter_id(index: usize) -> &'static str {
    match CHAPTERS.get(index) {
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
    if let LessonLine::Directive(text) = line
        && let Ok(Some(line)) = NodeLine::parse(0, text)
    {
        return (node_line_label(lang, line), true);
    }
    match line {
        LessonLine::Directive(line) if what_if_tool(line).is_some() => {
            (word(lang, "what-if-open"), true)
        }
        LessonLine::Directive(line) if line == crate::formats::EXPORT_LINE => {
            (word(lang, "build-download"), true)
        }
        LessonLine::Type(line) | LessonLine::Directive(line) => (line.clone(), true),
        LessonLine::Wait(span) => {
            let seconds = format!("{}", span.div_ceil(1_000_000));
            (text(lang, "lesson-wait", &[("n", seconds.into())]), false)
        }
        LessonLine::Restart => (word(lang, "lesson-again"), true),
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
