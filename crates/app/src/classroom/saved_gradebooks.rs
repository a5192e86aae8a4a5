//! Saves, loads, opens and deletes gradebooks in the browser's storage, and merges the changes of other tabs.

use super::gradebook::{Gradebook, InputReport};
use crate::classroom::handler::ClassroomHandler;
use crate::labs::storage::RecordKind;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::classroom::GradebookMessage;
use slotlab_ui_protocol::messages::submitters::SubmittersMessage;

pub(super) fn record_id(book: &Gradebook) -> String {
    format!("{:x}", book.id)
}

/// The gradebooks among these copies, the most recently changed first. Copies of one gradebook are merged.
pub(super) fn merged(copies: Vec<Gradebook>) -> Vec<Gradebook> {
    let mut books: Vec<Gradebook> = Vec::new();
    for copy in copies.into_iter().rev() {
        match books.iter_mut().find(|book| book.id == copy.id) {
            Some(book) => book.merge(&copy),
            None => books.push(copy),
        }
    }
    books
}

impl ClassroomHandler<'_> {
    pub(super) fn on_gradebook(&mut self, msg: GradebookMessage) {
        let book = &mut self.classroom.grader.book;
        match msg {
            GradebookMessage::New => {
                self.open_gradebook(Gradebook::default());
                self.cx.effects.push(Effect::Focus("gradebook-title"));
            }
            GradebookMessage::Open(id) => {
                let found = self.saved_gradebooks().into_iter().find(|book| book.id == id);
                return found.into_iter().for_each(|book| self.open_gradebook(book));
            }
            GradebookMessage::Rename(title) => book.title = title,
            GradebookMessage::Roster(roster) => {
                self.classroom.grader.edit_roster(roster);
                return self.save_roster();
            }
            GradebookMessage::RosterTable(msg) => return self.on_roster(msg),
            GradebookMessage::DismissProblems => {
                self.classroom.grader.dismiss_unreadable();
                self.classroom.grader.report = InputReport::default();
                self.classroom.refresh();
                self.cx.effects.push(Effect::ScrollToTop("marks"));
            }
            GradebookMessage::Download(text) => {
                return self.download_grades("slotlab-gradebook", text);
            }
            GradebookMessage::Backup => return self.download_backup(),
            GradebookMessage::Delete => return self.delete_gradebook(),
            GradebookMessage::Restore => {
                let Some(deleted) = self.classroom.state.deleted.take() else { return };
                self.open_gradebook(deleted.with_receipts());
                self.cx.effects.push(Effect::ScrollToTop("marks"));
            }
        }
        self.save_gradebook();
    }

    #[inline(never)]
    pub(crate) fn on_submitters(&mut self, msg: SubmittersMessage) {
        let (grader, date) = (&mut self.classroom.grader, self.lab_store.date());
        match msg {
            SubmittersMessage::Answer(label, answer) => {
                let owners = grader.owners();
                if let Some(question) = owners.questions.iter().find(|it| it.label == label) {
                    grader.choose_owner((&owners, question), answer, date);
                }
            }
            SubmittersMessage::LeaveOutUnmatched => grader.leave_out_unmatched(date),
            SubmittersMessage::ReplaceGrades(ids, replaces) => {
                grader.replaces_grades.extend(ids.into_iter().map(|id| (id, replaces)))
            }
            SubmittersMessage::RemoveRow(row) => {
                self.remove_row(row);
                return self.save_classroom_state();
            }
        }
        self.save_gradebook();
    }

    pub(crate) fn download_csv(&mut self, prefix: &str, text: String) {
        self.cx.effects.push(Effect::DownloadText { name: self.file_stem(prefix) + ".csv", text });
    }

    /// Downloads a file with grades, and then a backup if the browser may delete the gradebook.
    pub(crate) fn download_grades(&mut self, prefix: &str, text: String) {
        self.download_csv(prefix, text);
        if !self.storage.is_persistent || self.storage.has_unsaved() {
            self.download_backup();
        }
    }

    /// A file is named after the class.
    pub(super) fn file_stem(&self, prefix: &str) -> String {
        let title = self.classroom.grader.book.title.split(|c: char| !c.is_alphanumeric());
        let words = [prefix].into_iter().chain(title.filter(|it| !it.is_empty()));
        words.collect::<Vec<_>>().join("-")
    }

    /// Saves the open gradebook; a new one gets its id here.
    pub(crate) fn save_gradebook(&mut self) {
        self.classroom.grader.remember_accounts();
        let mut book = std::mem::take(&mut self.classroom.grader.book);
        if book.id == 0 {
            (book.id, book.created) = (self.lab_store.allocate_id().0, self.lab_store.date());
        }
        self.stage_gradebook(&record_id(&book), Some(book.clone()));
        match self.classroom.books.iter_mut().find(|(id, _)| *id == book.id) {
            Some((_, title)) => title.clone_from(&book.title),
            None => self.classroom.books.push((book.id, book.title.clone())),
        }
        self.classroom.state.book = Some(book.id);
        (self.classroom.grader.book, self.classroom.grader.has_new_scores) = (book, false);
    }

    /// Reads the gradebooks if their stored copies changed. The open one stays open; else the one that was changed
    /// last is opened.
    pub(crate) fn load_gradebooks(&mut self) {
        if self.storage.copies(RecordKind::Gradebook) != self.classroom.book_copies {
            self.reload_gradebooks();
        }
    }

    #[inline(never)]
    pub(super) fn reload_gradebooks(&mut self) {
        self.classroom.change.restart_review();
        let mut books = self.saved_gradebooks();
        self.classroom.book_copies = self.storage.copies(RecordKind::Gradebook);
        let open = books.iter().find(|book| Some(book.id) == self.classroom.state.book).cloned();
        let latest = books.first().cloned();
        books.arrange_by(|book| (book.created, book.id));
        self.classroom.books = books.into_iter().map(|book| (book.id, book.title)).collect();
        match open {
            Some(book) => self.set_gradebook(book),
            None => self.open_gradebook(latest.unwrap_or_default()),
        }
    }

    /// All gradebooks, with the change that is not saved yet.
    pub(super) fn saved_gradebooks(&mut self) -> Vec<Gradebook> {
        merged(self.classroom.change.gradebooks.load(self.storage))
    }

    /// Saves or deletes the gradebook with this record id, once `change_review` allows it.
    pub(super) fn stage_gradebook(&mut self, id: &str, book: Option<Gradebook>) {
        self.classroom.change.gradebooks.put(self.storage, id, book, None);
        self.classroom.change.restart_review();
    }

    fn open_gradebook(&mut self, book: Gradebook) {
        let classroom = &mut self.classroom;
        (classroom.grader.report, classroom.found_none) = (InputReport::default(), false);
        classroom.grader.roster_file = None;
        classroom.state.assignment = classroom.state.assignment.map(|_| book.assignments.len());
        classroom.state.book = Some(book.id);
        self.set_gradebook(book);
    }

    fn set_gradebook(&mut self, book: Gradebook) {
        (self.classroom.grader.book, self.classroom.grader.has_new_scores) = (book, false);
        if self.classroom.state.is_active {
            self.classroom.refresh();
        }
    }

    fn delete_gradebook(&mut self) {
        let book = std::mem::take(&mut self.classroom.grader.book);
        self.stage_gradebook(&record_id(&book), None);
        self.classroom.state.deleted = Some(book);
        self.delete_results();
        self.reload_gradebooks();
        self.cx.effects.push(Effect::Focus("gradebook-restore"));
    }
}
