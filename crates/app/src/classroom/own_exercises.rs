//! A teacher's own exercises: copying, saving, editing and downloading them.
//!
//! A version with other checks replaces the earlier one, whose hand-ins are graded again. A version that starts
//! differently cannot replay them, so it is saved beside the earlier one.

use crate::Notice;
use crate::classroom::handler::ClassroomHandler;
use crate::formats::course::own_file_stem;
use crate::formats::{Lesson, parse_exercise};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::classroom::ExerciseEditorMessage;
use slotlab_ui_protocol::storage::checksum;
use slotlab_ui_protocol::view::teacher::TeacherTab;

/// The outcome of saving another version of an exercise.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ExerciseNotice {
    Reworded,
    Regraded,
    SavedAsNew,
}

impl ClassroomHandler<'_> {
    pub(super) fn on_exercise_editor(&mut self, msg: ExerciseEditorMessage) {
        let chosen = self.classroom.chosen.as_ref().map(|it| (it.digest.clone(), it.text.clone()));
        match (msg, chosen) {
            (ExerciseEditorMessage::Open, chosen) => {
                (self.classroom.state.editor, self.classroom.exercise_notice) = (chosen, None);
                self.cx.effects.push(Effect::Focus("exercise-text"));
            }
            (ExerciseEditorMessage::Text(text), _) => {
                if let Some((_, draft)) = &mut self.classroom.state.editor {
                    *draft = text;
                }
            }
            (ExerciseEditorMessage::Save, _) => self.save_edited_exercise(),
            (ExerciseEditorMessage::Copy, _) => self.copy_exercise(),
            (ExerciseEditorMessage::Cancel, _) => {
                self.classroom.state.editor = None;
                self.cx.effects.push(Effect::Focus("exercise-edit"));
            }
            (ExerciseEditorMessage::Download, Some((digest, text))) => {
                self.cx
                    .effects
                    .push(Effect::DownloadText { name: own_file_stem(&digest) + ".md", text });
            }
            _ => {}
        }
    }

    /// The copy gets its own title and digest, so that editing it never regrades the original.
    fn copy_exercise(&mut self) {
        // An excerpt of the course has the text of its whole lesson.
        let Some(original) =
            self.classroom.chosen.as_ref().and_then(|it| parse_exercise(&it.text).ok())
        else {
            return;
        };
        let saved = &self.classroom.teacher_storage.exercises;
        let taken: Vec<String> = saved.iter().map(|it| it.title.clone()).collect();
        let Some(title) = copy_title(self.cx.page.lang, &original.title, &taken) else { return };
        let digests: String = saved.iter().map(|it| it.digest.as_str()).collect();
        let id = checksum(&format!("{} {digests}", self.lab_store.date())) as u32;
        let Some(Ok(copy)) = copied_file(&original.text, &title, id).map(|it| parse_exercise(&it))
        else {
            *self.cx.notice =
                Some(Notice::InvalidOption(word(self.cx.page.lang, "editor-copy-failed")));
            return;
        };
        self.save_exercise(&copy, None);
        self.choose_exercise(copy.digest);
        self.on_exercise_editor(ExerciseEditorMessage::Open);
    }

    fn save_edited_exercise(&mut self) {
        let Some((digest, text)) = &self.classroom.state.editor else { return };
        // The editor shows what is wrong with the text.
        let Ok(edited) = parse_exercise(text) else { return };
        let earlier = self.classroom.grader.catalog.find(digest).cloned();
        self.classroom.state.editor = None;
        self.save_exercise(&edited, earlier.as_ref());
        self.choose_exercise(edited.digest);
        self.cx.effects.push(Effect::Focus("exercise-edit"));
    }

    /// Saves an exercise that was drafted from a run, and gives it an assignment of its own.
    pub(crate) fn hand_out_draft(&mut self, text: &str) {
        let Ok(draft) = parse_exercise(text) else { return };
        (self.classroom.state.is_active, self.classroom.exercise_notice) = (true, None);
        self.sync_classroom();
        let earlier = self.earlier_version(&draft);
        self.save_exercise(&draft, earlier.as_ref());
        self.assign_alone(&draft.title, &draft.digest);
        self.choose_exercise(draft.digest);
        self.open_tab(TeacherTab::HandOut);
    }

    /// The saved exercise of which this is another version: it has the same digest, or the same title and start.
    pub(super) fn earlier_version(&self, new: &Lesson) -> Option<Lesson> {
        let saved = self
            .classroom
            .teacher_storage
            .exercises
            .iter()
            .filter_map(|it| parse_exercise(&it.text).ok());
        let is_version = |old: &Lesson| {
            old.digest == new.digest || (old.title == new.title && old.starts_like(new))
        };
        saved.filter(is_version).max_by_key(|old| old.digest == new.digest)
    }

    pub(super) fn save_exercise(&mut self, new: &Lesson, earlier: Option<&Lesson>) {
        let (text, notice) = match earlier {
            None => (new.text.clone(), None),
            Some(old) if old.digest == new.digest => {
                let text = new.text_replacing(old);
                let notice =
                    (text.trim_end() != old.text.trim_end()).then_some(ExerciseNotice::Reworded);
                (text, notice)
            }
            Some(old) if old.starts_like(new) => {
                (new.text_replacing(old), Some(ExerciseNotice::Regraded))
            }
            Some(_) => (new.text_with_replaces(&[]), Some(ExerciseNotice::SavedAsNew)),
        };
        let replaced = earlier.filter(|_| notice == Some(ExerciseNotice::Regraded));
        let mut saved = new.clone();
        saved.text = text;
        self.store_exercise(&saved, replaced.map(|old| &*old.digest));
        self.classroom.exercise_notice = notice.or(self.classroom.exercise_notice);
        self.classroom.catalog_source = None;
        self.sync_classroom();
    }
}

/// The first title for a copy that is not taken.
pub(super) fn copy_title(lang: Lang, title: &str, taken: &[String]) -> Option<String> {
    let numbered = |nth: usize| {
        text(lang, "editor-copy-title", &[("title", title.into()), ("nth", nth.into())])
    };
    (1..=taken.len() + 1).map(numbered).find(|title| !taken.contains(title))
}

/// An exercise's file with another title and id, without its earlier versions and its place in the library.
fn copied_file(file: &str, title: &str, id: u32) -> Option<String> {
    const OMITTED: [&str; 8] =
        ["title", "id", "replaces", "formerly", "chapter", "order", "symptoms", "keywords"];
    let (head, body) = file.strip_prefix("---\n")?.split_once("\n---\n")?;
    let is_kept =
        |line: &&str| line.split_once(':').is_none_or(|it| !OMITTED.contains(&it.0.trim()));
    let front_matter: String = head.lines().filter(is_kept).flat_map(|line| [line, "\n"]).collect();
    Some(format!("---\ntitle: {title}\nid: {id:08x}\n{front_matter}---\n{body}"))
}
