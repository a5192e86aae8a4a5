//! A teacher's own exercises: saving, editing and downloading them.
//!
//! A version with other checks replaces the earlier one, whose hand-ins are graded again. A version that starts
//! differently cannot replay them, so it is saved beside the earlier one.

use super::ExerciseEditorMsg;
use crate::app::classroom::handler::ClassroomHandler;
use crate::app::effects::Wish;
use crate::teach::{Lesson, exercise};

/// What saving another version of an exercise did.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ExerciseNotice {
    Reworded,
    Regraded,
    SavedAsNew,
}

impl ClassroomHandler<'_> {
    pub(super) fn on_exercise_editor(&mut self, msg: ExerciseEditorMsg) {
        let chosen = self.desk.exercise.as_ref().map(|it| (it.digest.clone(), it.text.clone()));
        match (msg, chosen) {
            (ExerciseEditorMsg::Open, chosen) => {
                (self.desk.state.editor, self.desk.exercise_notice) = (chosen, None);
                self.cx.effects.push(Wish::Focus("exercise-text"));
            }
            (ExerciseEditorMsg::Text(text), _) => {
                if let Some((_, draft)) = &mut self.desk.state.editor {
                    *draft = text;
                }
            }
            (ExerciseEditorMsg::Save, _) => self.save_edited_exercise(),
            (ExerciseEditorMsg::Cancel, _) => {
                self.desk.state.editor = None;
                self.cx.effects.push(Wish::Focus("exercise-edit"));
            }
            (ExerciseEditorMsg::Download, Some((digest, text))) => {
                self.cx.effects.push(Wish::Save { name: format!("exercise-{digest}.md"), text });
            }
            _ => {}
        }
    }

    fn save_edited_exercise(&mut self) {
        let Some((digest, text)) = &self.desk.state.editor else { return };
        // The editor shows what is wrong with the text.
        let Ok(edited) = exercise(text) else { return };
        let earlier = self.desk.grader.catalog.find(digest).cloned();
        self.desk.state.editor = None;
        self.save_exercise(&edited, earlier.as_ref());
        self.choose_exercise(edited.digest);
        self.cx.effects.push(Wish::Focus("exercise-edit"));
    }

    /// Saves what was made from a moment, and hands it out: alone, or in the assignment that is open.
    pub(crate) fn hand_out_draft(&mut self, text: &str) {
        let Ok(draft) = exercise(text) else { return };
        (self.desk.state.is_active, self.desk.exercise_notice) = (true, None);
        self.sync_desk();
        let earlier = self.earlier_version(&draft);
        self.save_exercise(&draft, earlier.as_ref());
        self.add_to_open_assignment(&draft.digest);
        self.choose_exercise(draft.digest);
        self.note_desk();
    }

    /// The saved exercise of which this is another version: it has the same digest, or the same title and start.
    pub(super) fn earlier_version(&self, new: &Lesson) -> Option<Lesson> {
        let saved = self.desk.drawer.exercises.iter().filter_map(|it| exercise(&it.text).ok());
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
        self.keep_exercise(&Lesson { text, ..new.clone() }, replaced.map(|old| &*old.digest));
        self.desk.exercise_notice = notice.or(self.desk.exercise_notice);
        self.desk.catalog_source = None;
        self.sync_desk();
    }
}
