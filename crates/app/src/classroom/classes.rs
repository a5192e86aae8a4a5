//! Manages the classes that a teacher can present: the built-in ones and the teacher's own copies.
//!
//! Invariant: a teacher's class is saved with every edit, valid or not, so an error never loses text.

use super::Classroom;
use super::handler::ClassroomHandler;
use super::own_exercises::copy_title;
use super::teacher_storage::{ClassFile, OwnClass};
use crate::formats::course::parser::{MAX_CLASS_BYTES, class_text};
use crate::formats::whitespace::trimmed;
use crate::formats::{Assignment, Course, Lesson, parse_exercise};
use crate::lessons::Lessons;
use serde::{Deserialize, Serialize};
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::classroom::{ExerciseEditorMessage, HandOutMessage};
use slotlab_ui_protocol::view::classes::ClassesMessage;
use slotlab_ui_protocol::view::teacher::TeacherTab;

/// The state of the tab Teach. It survives a reload.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct ClassesState {
    /// The class whose plan is shown.
    pub(crate) plan: Option<String>,
    /// The class that is being edited, and the text that Discard restores.
    pub(crate) editor: Option<(String, String)>,
    pub(crate) search: String,
    /// The file of the class that was deleted last.
    pub(crate) deleted: Option<String>,
    /// The name and import result of each file that was just dropped.
    #[serde(skip)]
    pub(crate) imports: Vec<(String, ImportOutcome)>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum ImportOutcome {
    Added,
    Duplicate,
    TooLarge,
}

/// The text of a built-in or an own class.
pub(crate) fn file<'a>(
    lessons: &'a Lessons,
    classroom: &'a Classroom,
    id: &str,
) -> Option<&'a str> {
    let built_in = lessons.course_files.iter().find(|it| it.0 == id).map(|it| it.1.as_str());
    built_in.or_else(|| classroom.teacher_storage.class(id).map(|it| it.text.as_str()))
}

/// The teacher's exercises, if there is a class that could use them.
pub(crate) fn own_exercises(classroom: &Classroom) -> Vec<Lesson> {
    let saved = classroom
        .teacher_storage
        .exercises
        .iter()
        .filter(|_| !classroom.teacher_storage.classes.is_empty());
    saved.filter_map(|it| parse_exercise(&it.text).ok()).collect()
}

/// Parses a class into a course. `None` if there is no such class, or its file is invalid.
pub(crate) fn course(lessons: &Lessons, classroom: &Classroom, id: &str) -> Option<Course> {
    let teacher_exercises = own_exercises(classroom);
    Course::parse_class(
        file(lessons, classroom, id)?,
        &teacher_exercises.iter().chain(lessons.library()).collect::<Vec<_>>(),
    )
    .ok()
}

impl ClassroomHandler<'_> {
    #[inline(never)]
    pub(crate) fn on_classes(&mut self, msg: ClassesMessage) {
        self.classroom.state.classes.imports.clear();
        match msg {
            ClassesMessage::Plan(id) => {
                self.classroom.state.classes.plan = id;
                self.cx.effects.push(Effect::Focus("classes"));
            }
            ClassesMessage::Homework(id) => {
                if let Some(index) = self.assign_homework(&id) {
                    self.on_hand_out(HandOutMessage::Assignment(index));
                    self.classroom.state.tab = Some(TeacherTab::HandOut);
                    self.cx.effects.push(Effect::Focus("teacher-tab-hand-out"));
                }
            }
            ClassesMessage::Editor(id, msg) => self.edit_class(&id, msg),
            ClassesMessage::FindSteps(search) => self.classroom.state.classes.search = search,
            ClassesMessage::Delete(id) => {
                if let Some(OwnClass { key, text, .. }) =
                    self.classroom.teacher_storage.class(&id).cloned()
                {
                    self.classroom.state.classes.deleted = Some(text);
                    self.cx.effects.push(Effect::Store(self.storage.delete(&[key])));
                    self.load_classes();
                    self.cx.effects.push(Effect::Focus("class-restore"));
                }
            }
            ClassesMessage::Restore => {
                if let Some(text) = self.classroom.state.classes.deleted.take() {
                    self.add_class(text);
                    self.cx.effects.push(Effect::Focus("classes"));
                }
            }
        }
        self.save_classroom_state();
    }

    /// A class's homework, which is added to the open gradebook unless it is there.
    pub(crate) fn class_homework(&mut self, id: &str) -> Option<Assignment> {
        let index = self.assign_homework(id)?;
        self.classroom.grader.homework(index)
    }

    fn assign_homework(&mut self, id: &str) -> Option<usize> {
        self.classroom.state.is_active = true;
        self.sync_classroom();
        let course = course(self.lessons, self.classroom, id)?;
        let exercises: Vec<String> = course.homework().map(|it| it.key.clone()).collect();
        let index =
            (!exercises.is_empty()).then(|| self.add_assignment(course.title, exercises))?;
        // A class has one link for its homework.
        self.hand_out(index).map(|_| index)
    }

    /// Adds files for which `are_classes` holds. A file never replaces a saved class.
    pub(crate) fn import_classes(&mut self, uploads: &[Upload]) {
        let exercises: Vec<Upload> =
            uploads.iter().filter(|it| class_text(it).is_none()).cloned().collect();
        if !exercises.is_empty() {
            self.collect(&exercises);
        }
        let mut imports = Vec::new();
        for upload in uploads {
            let Some(text) = class_text(upload).map(trimmed) else { continue };
            // Pasted text has no path.
            let name = Some(upload.path.clone())
                .filter(|it| !it.is_empty())
                .or_else(|| Course::title_in(&text));
            let is_same = |saved: &OwnClass| trimmed(&saved.text).trim() == text.trim();
            let outcome = if MAX_CLASS_BYTES < text.len() {
                ImportOutcome::TooLarge
            } else if self.classroom.teacher_storage.classes.iter().any(is_same) {
                ImportOutcome::Duplicate
            } else {
                self.add_class(text);
                ImportOutcome::Added
            };
            imports.push((name.unwrap_or_default(), outcome));
        }
        let deleted = self.classroom.state.classes.deleted.take();
        self.classroom.state.classes = ClassesState { imports, deleted, ..ClassesState::default() };
        if exercises.is_empty() || !self.classroom.grader.has_unreadable_handouts() {
            self.open_tab(TeacherTab::Teach);
            self.cx.effects.push(Effect::Focus("classes"));
        } else {
            // The Grade tab shows what is wrong with the exercise.
            self.open_tab(TeacherTab::Grade);
        }
    }

    fn edit_class(&mut self, id: &str, msg: ExerciseEditorMessage) {
        let Some(text) = file(self.lessons, self.classroom, id).map(str::to_owned) else { return };
        let is_own = self.classroom.teacher_storage.class(id).is_some();
        match msg {
            ExerciseEditorMessage::Open if is_own => {
                self.classroom.state.classes.editor = Some((id.into(), text));
                self.cx.effects.push(Effect::Focus("exercise-text"));
            }
            ExerciseEditorMessage::Text(text) if is_own => self.save_class(id, text),
            ExerciseEditorMessage::Save | ExerciseEditorMessage::Cancel => {
                let Some((id, original)) = self.classroom.state.classes.editor.take() else {
                    return;
                };
                if msg == ExerciseEditorMessage::Cancel {
                    self.save_class(&id, original);
                }
                self.cx.effects.push(Effect::Focus("classes"));
            }
            ExerciseEditorMessage::Copy => {
                let saved = self.classroom.teacher_storage.classes.iter();
                let taken: Vec<String> =
                    saved.filter_map(|it| Course::title_in(&it.text)).collect();
                let Some(title) = Course::title_in(&text) else { return };
                let Some(new_title) = copy_title(self.cx.page.lang, &title, &taken) else { return };
                let id = self.add_class(text.replacen(&title, &new_title, 1));
                self.edit_class(&id, ExerciseEditorMessage::Open);
            }
            ExerciseEditorMessage::Download => {
                let title: String =
                    Course::title_in(&text).unwrap_or_default().chars().take(60).collect();
                let words = title.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty());
                let name = ["class"].into_iter().chain(words).collect::<Vec<_>>().join("-") + ".md";
                self.cx.effects.push(Effect::DownloadText { name, text });
            }
            _ => {}
        }
    }

    fn add_class(&mut self, text: String) -> String {
        let id = format!("{:x}", self.lab_store.allocate_id().0);
        self.save_class(&id, text);
        id
    }

    fn save_class(&mut self, id: &str, text: String) {
        let replaced = self.classroom.teacher_storage.class(id).map(|it| it.key.clone());
        self.records().save_copy(id, &ClassFile { text }, replaced.as_slice());
        self.load_classes();
    }
}
