//! View data for the teacher's dialog: the exercises to hand out, the gradebook, and the results of one exercise.

use super::results::{COLUMNS, bars, graded_csv, headline, rows};
use super::{gradebook, outside_work};
use crate::Session;
use crate::classroom::gradebook::{SavedAssignment, exercise_key};
use crate::classroom::labels::assignment_titles;
use crate::classroom::{Classroom, ExerciseNotice};
use crate::formats::{CUSTOM_ID, Handout, Lesson, drill, editions, parse_exercise};
use crate::labs::sharing::view::qr;
use crate::links;
use crate::links::length_warning;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::author::AuthorView;
use slotlab_ui_protocol::view::classroom::{AssignmentForm, ClassroomView, HandOutView};
use slotlab_ui_protocol::view::grades::GradeRow;
use slotlab_ui_protocol::view::teacher::{ExerciseGroup, Prompt, TeacherTab};

/// The teacher's dialog, while it is open.
pub fn draw(session: &Session) -> Option<ClassroomView> {
    (session.page.dialog == Some(Dialog::Classroom)).then(|| open_dialog(session))
}

#[inline(never)]
#[expect(clippy::too_many_lines, reason = "one line for each field")]
fn open_dialog(session: &Session) -> ClassroomView {
    let (lang, classroom) = (session.page.lang, &session.classroom);
    let chosen = classroom.chosen.as_ref();
    let handout = handout_link(classroom);
    let link = handout.as_ref().map(|handout| links::prefix(&session.page) + handout);
    let address = link.as_deref().filter(|_| !links::is_file(&session.page));
    let (done, total) = (classroom.results.0.len(), classroom.count());
    let (sort_column, is_reversed) = classroom.sort_order;
    let columns = COLUMNS.iter().enumerate();
    let columns =
        columns.map(|(nth, id)| (word(lang, id), (nth == sort_column).then_some(is_reversed)));
    let scores = chosen.map(|item| classroom.grader.task_scores(item)).unwrap_or_default();
    let mut rows =
        chosen.map(|item| rows(lang, item, &classroom.results, &scores)).unwrap_or_default();
    sort(&mut rows, sort_column);
    if is_reversed {
        rows.reverse();
    }
    let editor = classroom.state.editor.as_ref().map(|(_, text)| text);
    let tab = classroom.state.tab.unwrap_or(TeacherTab::Teach);
    let assignment =
        classroom.state.assignment.and_then(|it| classroom.grader.book.assignments.get(it));
    let assigned = assignment.map(|it| assigned_exercises(classroom, it)).unwrap_or_default();
    ClassroomView {
        tab,
        prompts: if tab == TeacherTab::Grade { prompts(session) } else { Vec::new() },
        scoring: assignment.filter(|it| it.has_points).map(|_| word(lang, "teacher-points")),
        groups: if tab == TeacherTab::HandOut { groups(session, &assigned) } else { Vec::new() },
        saves_backup: !session.storage.is_persistent && classroom.has_hand_ins(),
        exercises: exercises(classroom, chosen.as_slice(), false),
        title: chosen.map(|item| item.title.clone()).unwrap_or_default(),
        handout: handout.unwrap_or_default(),
        link_warning: links::host_warning(&session.page),
        present: chosen.map(|item| Message::Lessons(LessonsMessage::Present(item.id.clone()))),
        is_own: classroom.chosen_own().is_some(),
        removal_notice: classroom.teacher_storage.last_removed.as_ref().map(|item| {
            let args =
                [("title", item.title.as_str().into()), ("count", item.hand_ins.len().into())];
            text(lang, "classroom-taken", &args)
        }),
        qr_code: address.and_then(qr::of),
        link_note: address.and_then(|link| link_note(lang, link)),
        link,
        summary: status(session),
        progress: classroom.grader.progress(),
        columns: columns.collect(),
        rows,
        bars: chosen
            .filter(|_| done != 0)
            .map(|item| bars(item, &classroom.results))
            .unwrap_or_default(),
        csv: match chosen.filter(|_| done != 0 && done == total && !classroom.grader.is_provisional)
        {
            Some(item) => graded_csv(lang, item, &classroom.results, &classroom.grader),
            None => String::new(),
        },
        assignment: classroom.state.assignment.map(|index| assignment_form(session, index)),
        last_assignment: classroom.grader.book.assignments.len().saturating_sub(1),
        editor: editor.map(|text| {
            (text.clone(), parse_exercise(text).err().map(|error| error.description(lang)))
        }),
        exercise_notice: classroom.exercise_notice.map(|notice| match notice {
            ExerciseNotice::Reworded => word(lang, "editor-reworded"),
            ExerciseNotice::Regraded => word(lang, "editor-regraded"),
            ExerciseNotice::SavedAsNew => word(lang, "editor-saved-as-new"),
        }),
        gradebook: gradebook::draw(session),
    }
}

fn link_note(lang: Lang, link: &str) -> Option<String> {
    let notes = [qr::missing_reason(lang, link), length_warning(lang, link)];
    notes.into_iter().flatten().reduce(|one, other| format!("{one} {other}"))
}

/// What the teacher should decide or know, once all hand-ins are graded.
fn prompts(session: &Session) -> Vec<Prompt> {
    let (lang, grader) = (session.page.lang, &session.classroom.grader);
    if grader.progress().is_some() {
        return Vec::new();
    }
    let table = grader.table();
    let mut prompts = gradebook::prompts(lang, grader, &table);
    prompts.extend(outside_work::prompts(lang, grader, &table));
    // A question comes before a note that needs no answer.
    prompts.arrange_by(|it| it.choices.is_empty() || it.choices.iter().any(|it| it.is_on));
    prompts
}

/// The exercises to hand out, grouped by chapter. An exercise that the Learn page does not list appears in the last
/// group, and only once it has been assigned or handed in.
fn groups(session: &Session, assigned: &[&Lesson]) -> Vec<ExerciseGroup> {
    let (lang, course, grader) =
        (session.page.lang, &session.lessons.course, &session.classroom.grader);
    let mut ungrouped = exercises(&session.classroom, assigned, true);
    let mut take_group = |title: String, keys: Vec<&str>| {
        let exercises = keys
            .into_iter()
            .filter_map(|key| Some(ungrouped.remove(ungrouped.iter().position(|it| it.0 == key)?)));
        ExerciseGroup { title, exercises: exercises.collect() }
    };
    let teacher_keys = grader.catalog.all().filter(|it| it.id == CUSTOM_ID).map(exercise_key);
    let mut groups = vec![take_group(word(lang, "hand-out-own"), teacher_keys.collect())];
    for (number, chapter) in (1..).zip(&course.chapters) {
        let steps = chapter.steps.iter().map(|it| &course.excerpts[it.0]);
        let listed = chapter.library.iter().filter_map(|id| session.lessons.named(id));
        let practice = chapter.practice.iter().map(|it| &drill::templates(lang)[*it as usize]);
        let keys = steps.chain(listed).chain(practice).map(exercise_key);
        let mut group = take_group(format!("{number}. {}", chapter.title), keys.collect());
        for (key, title, _) in &mut group.exercises {
            // The Learn page names the steps, not their file.
            if let Some(excerpt) = course.excerpts.iter().find(|it| exercise_key(it) == key) {
                let steps: Vec<_> =
                    excerpt.steps().map(|it| excerpt.parts[it].title.as_str()).collect();
                *title = format!("{title}: {}", steps.join(" · "));
            }
        }
        groups.push(group);
    }
    let incidents = session.lessons.incidents().map(exercise_key).collect();
    let mut group = take_group(word(lang, "incident-on-call"), incidents);
    for (key, title, _) in &mut group.exercises {
        // Students see only the title.
        if let Some(cause) = session.lessons.named(key).and_then(|it| it.parts[0].cause()) {
            *title = format!("{title}: {}", text(lang, "incident-cause", &[("key", cause.into())]));
        }
    }
    groups.push(group);
    let saved = grader.book.assignments.iter().flat_map(|it| &it.exercises);
    let used = saved.chain(grader.book.entries.iter().map(|it| &it.exercise));
    let keys = used.filter_map(|key| grader.catalog.find(key)).map(exercise_key);
    groups.push(take_group(word(lang, "hand-out-others"), keys.collect()));
    groups.retain(|it| !it.exercises.is_empty());
    groups
}

/// The hand-out options of the teacher's dialog, or the error of the draft in the authoring dialog.
pub(crate) fn hand_out(session: &Session, author: Option<&AuthorView>) -> HandOutView {
    if session.page.dialog == Some(Dialog::Classroom) {
        return options(&session.classroom);
    }
    let error = author.and_then(|author| super::draft::error(session, author));
    HandOutView { draft_error: error.unwrap_or_default(), ..HandOutView::default() }
}

#[inline(never)]
fn options(classroom: &Classroom) -> HandOutView {
    let Some(index) = classroom.state.assignment else { return HandOutView::default() };
    let individual = classroom.grader.catalog.all().filter(|it| it.is_individual());
    HandOutView {
        withholds_solutions: classroom
            .grader
            .book
            .assignments
            .get(index)
            .is_none_or(|it| it.withholds_solutions),
        individual: individual.map(|it| exercise_key(it).to_owned()).collect(),
        ..HandOutView::default()
    }
}

fn status(session: &Session) -> String {
    let (lang, classroom, lesson_state) = (session.page.lang, &session.classroom, &session.lessons);
    match &classroom.chosen {
        _ if classroom.found_none => word(lang, "grade-none"),
        Some(_) if classroom.count() == 0 => word(lang, "classroom-empty"),
        Some(exercise) => headline(lang, exercise, &classroom.results),
        None if classroom.count() == 0 => word(lang, "classroom-choose"),
        None if lesson_state.library().is_empty() && !lesson_state.has_load_failed => {
            word(lang, "map-loading")
        }
        None => word(lang, "classroom-unknown"),
    }
}

/// Every exercise, the teacher's own first: its key, its title, and whether it is among `chosen`.
/// Earlier editions are listed once they are assigned or handed in.
fn exercises(
    classroom: &Classroom,
    chosen: &[&Lesson],
    lists_course: bool,
) -> Vec<(String, String, bool)> {
    let (catalog, book) = (&classroom.grader.catalog, &classroom.grader.book);
    let assigned = book.assignments.iter().flat_map(|assignment| &assignment.exercises);
    let keys = assigned.chain(book.entries.iter().map(|entry| &entry.exercise));
    let used = keys.filter_map(|key| catalog.find(key));
    let is_chosen = |exercise: &Lesson| chosen.iter().any(|it| it.digest == exercise.digest);
    let is_listed = |it: &&Lesson| {
        if it.is_excerpt() {
            is_chosen(it) || lists_course && !it.is_retired
        } else {
            !it.is_retired && editions::newest(&it.id) == it.id
                || used.clone().any(|used| used.digest == it.digest)
        }
    };
    let mut all: Vec<&Lesson> = catalog.all().filter(is_listed).collect();
    all.arrange_by(|exercise| exercise.id != CUSTOM_ID);
    let titles = gradebook::numbered(all.iter().map(|exercise| exercise.title.clone()));
    let item = |(exercise, title): (&Lesson, String)| {
        (exercise_key(exercise).to_owned(), title, is_chosen(exercise))
    };
    all.into_iter().zip(titles).map(item).collect()
}

/// The link of the assignment or the exercise that is handed out, from the `#` on. An exercise with unsaved edits has none.
fn handout_link(classroom: &Classroom) -> Option<String> {
    let Some(index) = classroom.state.assignment else {
        let exercise = classroom.chosen.as_ref()?;
        let is_edited = |(digest, text): &(String, String)| {
            *digest == exercise.digest && *text != exercise.text
        };
        return (!classroom.state.editor.as_ref().is_some_and(is_edited))
            .then(|| Handout::of(exercise).to_link());
    };
    Some(classroom.grader.homework(index)?.to_link())
}

fn assigned_exercises<'a>(
    classroom: &'a Classroom,
    assignment: &SavedAssignment,
) -> Vec<&'a Lesson> {
    assignment.exercises.iter().filter_map(|key| classroom.grader.catalog.find(key)).collect()
}

fn assignment_form(session: &Session, index: usize) -> AssignmentForm {
    let (lang, classroom, course) =
        (session.page.lang, &session.classroom, &session.lessons.course);
    let saved_assignments = &classroom.grader.book.assignments;
    let assignment = saved_assignments.get(index).cloned().unwrap_or_default();
    let assigned = assigned_exercises(classroom, &assignment);
    let mut steps = course.chapters.iter().flat_map(|it| &it.steps);
    let has_course = assigned.iter().any(|it| it.is_excerpt())
        && steps.all(|step| assigned.iter().any(|it| it.id == course.excerpts[step.0].id));
    // The whole course is one entry. Each other exercise has the number that students see.
    let listed = assigned.iter().zip(1..).filter(|(it, _)| !has_course || !it.is_excerpt());
    let order = has_course.then(|| word(lang, "teacher-course")).into_iter();
    let order = order.chain(listed.map(|(it, nth)| format!("{nth}. {}", it.title)));
    AssignmentForm {
        saved: assignment_titles(lang, &classroom.grader),
        index: index.min(saved_assignments.len()),
        exercises: exercises(classroom, &assigned, assigned.iter().any(|it| it.is_excerpt())),
        is_fixed: classroom.grader.is_fixed(index),
        is_full: assignment.max_exercises() <= assignment.exercises.len(),
        summary: match assigned.len() {
            0 => text(lang, "hand-out-choose", &[("most", assignment.max_exercises().into())]),
            _ => order.collect::<Vec<_>>().join(" · "),
        },
        title: assignment.title,
    }
}

fn sort(rows: &mut [GradeRow], column: usize) {
    match COLUMNS[column.min(COLUMNS.len() - 1)] {
        "grade-result" => rows.arrange_by(|row| row.outcome),
        "grade-hints" => rows.arrange_by(|row| row.hints),
        "grade-time" => rows.arrange_by(|row| row.seconds),
        _ => rows.arrange_by(|row| row.cells()[column].to_lowercase()),
    }
}
