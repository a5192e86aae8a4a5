//! Taking hand-ins and exercises out of the gradebook. The last removal can be undone until the tab is closed.

use super::gradebook::{GradebookEntry, Grader, InputReport};
use super::teacher_storage::TakenAway;
use crate::app::classroom::handler::ClassroomHandler;
use crate::app::effects::Effect;
use crate::shapes::files::Upload;
use crate::teach::parse_exercise;

impl ClassroomHandler<'_> {
    /// Removes the hand-ins for the chosen exercise.
    pub(super) fn clear_exercise(&mut self) {
        let chosen = self.desk.chosen.clone();
        let hand_ins = self.remove_entries(&|grader, entry| match &chosen {
            Some(chosen) => grader.column(&entry.exercise) == chosen.digest,
            None => true,
        });
        if !hand_ins.is_empty() {
            self.desk.drawer.taken = Some(TakenAway::of(chosen.as_ref(), hand_ins));
            self.cx.effects.push(Effect::Focus("desk-restore"));
        }
    }

    pub(super) fn remove_student(&mut self, names: &[String]) {
        let hand_ins = self.remove_entries(&|_, entry| names.contains(&entry.name));
        self.desk.drawer.taken = Some(TakenAway { title: names.join(", "), text: None, hand_ins });
        self.cx.effects.push(Effect::Focus("desk-restore"));
    }

    /// Removes the chosen own exercise, and its hand-ins in this gradebook.
    pub(super) fn remove_exercise(&mut self) {
        let Some(exercise) = self.desk.chosen_own().cloned() else { return };
        let hand_ins =
            self.remove_entries(&|grader, entry| grader.column(&entry.exercise) == exercise.digest);
        self.desk.drawer.taken = Some(TakenAway::of(Some(&exercise), hand_ins));
        self.desk.state.editor = None;
        self.forget_exercise(&exercise.digest);
        self.class.forget_own(&exercise.digest);
        self.cx.effects.push(Effect::Focus("desk-restore"));
    }

    /// The name and the text of each entry that is removed.
    fn remove_entries(
        &mut self,
        is_removed: &dyn Fn(&Grader, &GradebookEntry) -> bool,
    ) -> Vec<(String, String)> {
        let grader = &mut self.desk.grader;
        let entries = std::mem::take(&mut grader.book.entries).into_iter();
        let (removed, rest): (Vec<_>, Vec<_>) =
            entries.partition(|entry| is_removed(grader, entry));
        if rest.is_empty() {
            grader.book.unreadable.clear();
        }
        (grader.book.entries, grader.report) = (rest, InputReport::default());
        self.desk.found_none = false;
        self.save_gradebook();
        self.desk.refresh();
        removed.into_iter().map(|entry| (entry.name, entry.text)).collect()
    }

    pub(super) fn restore_removed(&mut self) {
        let Some(TakenAway { text, hand_ins, .. }) = self.desk.drawer.taken.take() else { return };
        if let Some(own) = text.and_then(|text| parse_exercise(&text).ok()) {
            if self.desk.grader.catalog.find(&own.digest).is_none() {
                self.save_exercise(&own, None);
            }
            self.desk.state.chosen = own.digest;
        }
        let texts: Vec<String> = hand_ins.into_iter().map(|(_, text)| text).collect();
        self.collect(&[Upload { path: String::new(), text: Ok(texts.join("\n")) }]);
        self.desk.found_none = false;
        self.cx.effects.push(Effect::Focus("marks"));
    }
}
