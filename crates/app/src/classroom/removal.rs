//! Removes hand-ins and exercises from the gradebook. The last removal can be undone until the browser tab is closed.

use super::gradebook::{Gradebook, GradebookEntry, Grader, InputReport};
use super::teacher_storage::RemovedWork;
use crate::classroom::handler::ClassroomHandler;
use crate::formats::{ExerciseAttempt, parse_exercise};
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::effect::Effect;
use std::collections::BTreeSet;

impl ClassroomHandler<'_> {
    /// Removes the hand-ins for the chosen exercise.
    pub(super) fn clear_exercise(&mut self) {
        let chosen = self.classroom.chosen.clone();
        let hand_ins = self.remove_entries(&|grader, entry| match &chosen {
            Some(chosen) => grader.column(&entry.exercise) == chosen.digest,
            None => true,
        });
        if !hand_ins.is_empty() {
            self.classroom.teacher_storage.last_removed =
                Some(RemovedWork::of(chosen.as_ref(), hand_ins));
            self.cx.effects.push(Effect::Focus("classroom-restore"));
        }
    }

    /// Removes what the student in this row submitted. Work that a classmate submitted too stays with the classmate.
    pub(super) fn remove_row(&mut self, row: usize) {
        let owners = self.classroom.grader.owners();
        let Some(row_receipts) = owners.receipts.get(row).filter(|it| !it.is_empty()) else {
            return;
        };
        let receipts = &mut self.classroom.grader.book.receipts;
        let others = owners.receipts.iter().filter(|it| *it != row_receipts).flatten();
        let shared_ids: BTreeSet<u64> =
            others.flat_map(|it| &receipts[it.0].entries).copied().gather();
        let removed: Vec<_> = row_receipts.iter().rev().map(|it| receipts.remove(it.0)).collect();
        let ids: BTreeSet<u64> = removed.iter().flat_map(|it| &it.entries).copied().gather();
        let entries = self.classroom.grader.book.entries.iter().filter(|it| ids.contains(&it.id));
        let hand_ins = entries.map(|it| (it.name.clone(), it.text.clone())).collect();
        self.remove_entries(&|_, entry| ids.contains(&entry.id) && !shared_ids.contains(&entry.id));
        self.classroom.state.removed_receipts.extend(removed);
        self.classroom.teacher_storage.last_removed =
            Some(RemovedWork { title: owners.label(row), text: None, hand_ins });
        self.cx.effects.push(Effect::Focus("classroom-restore"));
    }

    /// Removes the chosen own exercise, and its hand-ins in this gradebook.
    pub(super) fn remove_exercise(&mut self) {
        let Some(exercise) = self.classroom.chosen_own().cloned() else { return };
        let hand_ins =
            self.remove_entries(&|grader, entry| grader.column(&entry.exercise) == exercise.digest);
        self.classroom.teacher_storage.last_removed =
            Some(RemovedWork::of(Some(&exercise), hand_ins));
        self.classroom.state.editor = None;
        self.stage_exercise(&exercise.digest, None, None);
        self.lessons.forget_custom_exercise(&exercise.digest);
        self.cx.effects.push(Effect::Focus("classroom-restore"));
    }

    /// Removes the matching entries, and returns the student name and the text of each.
    fn remove_entries(
        &mut self,
        is_removed: &dyn Fn(&Grader, &GradebookEntry) -> bool,
    ) -> Vec<(String, String)> {
        let grader = &mut self.classroom.grader;
        let entries = std::mem::take(&mut grader.book.entries).into_iter();
        let (removed, rest): (Vec<_>, Vec<_>) =
            entries.partition(|entry| is_removed(grader, entry));
        let ids: BTreeSet<u64> = rest.iter().map(|entry| entry.id).gather();
        let receipts = std::mem::take(&mut grader.book.receipts).into_iter();
        (grader.book.receipts, self.classroom.state.removed_receipts) =
            receipts.partition(|it| it.entries.iter().any(|id| ids.contains(id)));
        (grader.book.entries, grader.report) = (rest, InputReport::default());
        if grader.book.entries.is_empty() {
            grader.dismiss_unreadable();
        }
        self.classroom.found_none = false;
        self.save_gradebook();
        self.classroom.refresh();
        removed.into_iter().map(|entry| (entry.name, entry.text)).collect()
    }

    pub(super) fn restore_removed(&mut self) {
        let Some(RemovedWork { text, hand_ins, .. }) =
            self.classroom.teacher_storage.last_removed.take()
        else {
            return;
        };
        if let Some(exercise) = text.and_then(|text| parse_exercise(&text).ok()) {
            if self.classroom.grader.catalog.find(&exercise.digest).is_none() {
                self.save_exercise(&exercise, None);
            }
            self.classroom.state.chosen = exercise.digest;
        }
        let attempts = hand_ins.iter().filter_map(|(_, text)| ExerciseAttempt::read(text).ok());
        let mut book = std::mem::take(&mut self.classroom.grader.book);
        book.merge(&Gradebook {
            entries: attempts.map(|attempt| GradebookEntry::new(&attempt)).collect(),
            receipts: std::mem::take(&mut self.classroom.state.removed_receipts),
            roster_options: book.roster_options.clone(),
            ..Gradebook::default()
        });
        self.classroom.grader.book = book.with_receipts();
        self.save_gradebook();
        self.classroom.refresh();
        self.classroom.found_none = false;
        self.cx.effects.push(Effect::Focus("marks"));
    }
}
