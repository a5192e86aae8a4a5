//! The teacher's operations that involve the run: drafting an exercise, collecting hand-ins and watching them.

use crate::Session;
use crate::classroom::backup::is_backup;
use crate::classroom::draft::ExerciseDraft;
use slotlab_client_tools::compose::Files;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::author::AuthorMessage;
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::page::Dialog;

impl Session {
    pub(crate) fn update_classroom(&mut self, msg: ClassroomMessage) {
        self.classroom.state.is_active = true;
        self.classroom_handler().sync_classroom();
        let text = match &msg {
            ClassroomMessage::ImportText(text) => Some(text),
            ClassroomMessage::Files(uploads) if uploads.len() == 1 => uploads[0].text.as_ref().ok(),
            _ => None,
        };
        match (text.filter(|text| is_backup(text)), &msg) {
            (Some(backup), _) => self.import_backup(backup),
            (None, ClassroomMessage::Watch(link)) => super::feedback::watch_details(self, link),
            (None, _) => self.classroom_handler().on_classroom(msg),
        }
        self.classroom_handler().save_classroom_state();
    }

    /// At startup, moves the hand-ins that Slotlab 0.1.0 saved for this tab into the gradebook.
    pub(crate) fn resume_classroom(&mut self) {
        let hand_ins = std::mem::take(&mut self.classroom.teacher_storage.hand_ins);
        if !hand_ins.is_empty() {
            let upload = |(path, text)| Upload::of_text(path, text);
            self.update_classroom(ClassroomMessage::Files(
                hand_ins.into_iter().map(upload).collect(),
            ));
        }
        self.classroom_handler().sync_classroom();
        self.classroom_handler().review_change(false);
    }

    /// Passes files to the teacher's dialog, which receives all files that are dropped while it is open.
    pub(crate) fn upload_to_classroom(&mut self, files: &Files) {
        let upload = |(path, text): (&str, &str)| Upload::of_text(path, text);
        self.update_classroom(ClassroomMessage::Files(files.iter().map(upload).collect()));
    }

    /// Opens the teacher's dialog and imports the hand-ins from a link.
    pub(crate) fn open_hand_in(&mut self, text: &str) {
        self.show_dialog(Some(Dialog::Classroom));
        self.update_classroom(ClassroomMessage::ImportText(text.into()));
    }

    /// Plays a student's run from its link, and remembers the lab to return to afterwards.
    pub(crate) fn watch_hand_in(&mut self, link: &str) {
        self.classroom.lab_before_watching = match (&self.sharing.shared_run, &self.lessons.active)
        {
            (Some(shared), _) if shared.student.is_some() => shared.previous_lab,
            (_, Some(lesson)) => lesson.return_to.map(|run_ref| run_ref.lab),
            _ => Some(self.labs.open().lab),
        };
        self.open_recording(link);
        let mut grades =
            self.classroom.results.0.iter().filter_map(|graded| graded.result.as_ref().ok());
        self.classroom.watched_student = grades.find_map(|grade| {
            let task = grade.tasks.iter().find(|task| task.link == link)?;
            Some((grade.hand_in.name.clone(), task.actions.clone()))
        });
    }

    /// Applies an edit to the teacher's exercise draft and saves the draft.
    pub(crate) fn update_exercise_draft(&mut self, msg: AuthorMessage) {
        self.change_draft(msg);
        if let Some(note) = self.exercise_draft.as_ref().map(ExerciseDraft::save_effect) {
            self.effects.push(note);
        }
    }

    pub(super) fn change_draft(&mut self, msg: AuthorMessage) {
        let run_id = self.run.as_ref().map_or(0, |run| run.instance_id());
        let Some(draft) = self.exercise_draft.as_mut().filter(|open_draft| {
            open_draft.run_instance_id == run_id && msg != AuthorMessage::NewDraft
        }) else {
            let previous_draft = self
                .exercise_draft
                .take()
                .filter(|it| msg == AuthorMessage::NewDraft && !it.is_handed_out);
            let moment = self.run.as_ref().zip(self.shared_moment());
            self.exercise_draft =
                moment.map(|(run, it)| ExerciseDraft::new(run, it, previous_draft));
            return self.show_dialog(Some(Dialog::Author));
        };
        let (opens, hands_out) = (msg == AuthorMessage::Open, msg == AuthorMessage::HandOut);
        draft.edit(msg, &mut self.effects);
        if hands_out {
            let text = draft.text();
            self.classroom_handler().hand_out_draft(&text);
            self.show_dialog(Some(Dialog::Classroom));
        } else if opens {
            self.show_dialog(Some(Dialog::Author));
        }
    }
}
