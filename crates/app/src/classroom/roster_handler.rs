//! Handles the roster in the teacher's dialog: choosing its file and columns, and downloading it with scores.

use super::handler::ClassroomHandler;
use super::roster_upload::{FeedbackTarget, choose, upload_csv, worksheet_with_hand_ins};
use crate::links;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::roster::RosterMessage;

impl ClassroomHandler<'_> {
    pub(super) fn on_roster(&mut self, msg: RosterMessage) {
        match msg {
            RosterMessage::Files(sheets) => self.load_roster(&sheets),
            RosterMessage::Choose(choice) => {
                choose(self.cx.page.lang, &mut self.classroom.grader, choice);
                self.save_roster();
            }
            RosterMessage::Download => {
                let address = Some(&*self.cx.page.address).filter(|it| !it.is_empty());
                let target = if links::is_file(self.cx.page) {
                    Some(FeedbackTarget::File)
                } else {
                    address.map(FeedbackTarget::Site)
                };
                if let Ok(text) = upload_csv(self.cx.page.lang, &self.classroom.grader, target) {
                    self.download_grades("slotlab-upload", text);
                }
            }
        }
    }

    /// Takes a roster that came with the hand-ins.
    pub(super) fn adopt_roster(&mut self, uploads: &[Upload]) {
        if self.classroom.grader.adopt_roster(uploads) {
            self.save_roster();
        }
    }

    fn load_roster(&mut self, sheets: &[Upload]) {
        if self.classroom.grader.load_roster(sheets) {
            self.classroom.found_none = false;
            self.save_roster();
            if let Some(worksheet) = worksheet_with_hand_ins(&self.classroom.grader, sheets) {
                self.collect(std::slice::from_ref(worksheet));
            }
        }
        self.cx.effects.push(Effect::ScrollIntoView("roster-status"));
    }

    pub(super) fn save_roster(&mut self) {
        let date = &mut self.classroom.grader.book.roster_options.date;
        *date = self.lab_store.date().max(date.saturating_add(1));
        self.save_gradebook();
    }
}
