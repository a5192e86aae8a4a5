//! Handling of the roster in the teacher's dialog: choosing its file and columns, and saving it with scores.

use super::gradebook::InputOutcome;
use super::handler::ClassroomHandler;
use super::roster_upload::upload_csv;
use crate::app::effects::Effect;
use crate::protocol::msg::roster::RosterMsg;
use crate::shapes::files::Upload;

impl ClassroomHandler<'_> {
    #[inline(never)]
    pub(super) fn on_roster(&mut self, msg: RosterMsg) {
        match msg {
            RosterMsg::Files(sheets) => self.load_roster(&sheets),
            RosterMsg::Choose(choice) => {
                self.desk.grader.configure_roster(choice);
                self.save_roster();
            }
            RosterMsg::Download => {
                let site = Some(&*self.cx.page.address).filter(|it| !it.is_empty());
                if let Ok(text) = upload_csv(self.cx.page.lang, &self.desk.grader, site) {
                    self.download_csv("slotlab-upload", text);
                }
            }
            _ => {}
        }
    }

    /// Takes a roster that came with the hand-ins, unless there is one: a student's file must not replace it.
    pub(super) fn adopt_roster(&mut self, uploads: &[Upload]) {
        let grader = &mut self.desk.grader;
        let is_free = grader.book.roster.trim().is_empty();
        let mut items = grader.report.items.iter_mut().filter(|_| is_free);
        let found = items.find(|it| matches!(it.1, InputOutcome::Roster { .. }));
        let Some((_, InputOutcome::Roster { upload, is_used })) = found else { return };
        *is_used = true;
        let upload = *upload;
        self.load_roster(&uploads[upload..=upload]);
    }

    fn load_roster(&mut self, sheets: &[Upload]) {
        if self.desk.grader.load_roster(sheets) {
            self.desk.found_none = false;
            self.save_roster();
        }
        self.cx.effects.push(Effect::See("roster-status"));
    }

    pub(super) fn save_roster(&mut self) {
        let date = &mut self.desk.grader.book.roster_options.date;
        *date = self.shelf.date().max(date.saturating_add(1));
        self.save_gradebook();
    }
}
