//! Plays a run that What if has made from a copy of the cluster, and returns from it.

use crate::Session;
use crate::labs::sharing::shared_run::SharedRun;
use crate::simulation::run::Run;
use crate::tools::what_if::Watching;
use slotlab_client_tools::compose::Files;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::page::{StageKind, Topic};

impl Session {
    /// Plays a remedy or a run of the topic "What if" from its beginning, in a lab that is in no list.
    pub(super) fn watch_copy(&mut self, mut run: Run, title: String) {
        let Some(return_to) = self.leave_run() else { return };
        self.new_lab(Files::new());
        let copy_ref = self.labs.open();
        self.labs.rename(copy_ref.lab, title.clone());
        self.labs.get_mut(copy_ref.lab).into_iter().for_each(|lab| lab.is_hand_in = true);
        let (action_count, at) = (run.timeline().applied_actions().len(), run.world().now());
        let has_client =
            self.controls.diagnosis.copy_start.is_none() && run.last_application(at).is_some();
        run.seek(self.controls.diagnosis.copy_start.unwrap_or(run.zero()));
        self.enter_run(copy_ref, run);

        self.sharing.shared_run = Some(SharedRun {
            action_count,
            at,
            matches_fingerprint: None,
            previous_lab: Some(return_to.lab),
            shows_notice: true,
            student: None,
        });
        self.tools.what_if.watching = Some(Watching { title, copy: copy_ref.lab, return_to });
        self.navigation.open(Topic::Failover);
        if has_client {
            self.navigation.show_cluster(StageKind::Requests);
        }
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Push, copy_ref.lab.0));
        self.play_from_cursor();
    }

    /// Leaves a watched copy when "What if" is opened again, and removes the copy once another lab is open.
    pub(super) fn sync_what_if(&mut self) {
        if let Some(&Watching { copy, return_to, .. }) =
            self.tools.what_if.watching.as_ref().filter(|_| self.opening.is_none())
        {
            if self.labs.open().lab == copy && self.navigation.topic == Topic::WhatIf {
                self.go_to(return_to);
                self.effects.push(Effect::UpdateHistory(HistoryUpdate::Replace, return_to.lab.0));
            }
            if self.labs.open().lab == return_to.lab {
                self.simulation.awaits_first_action = true;
                if self.controls.diagnosis.copy_start.is_some()
                    && self.navigation.topic != Topic::WhatIf
                {
                    super::diagnosis::open(self);
                } else {
                    self.navigation.open(Topic::WhatIf);
                    self.effects.push(Effect::Focus(self.tools.what_if.focus()));
                }
            }
            if self.labs.open().lab != copy {
                self.tools.what_if.watching = None;
                if self.labs.get(copy).is_some_and(|lab| lab.is_hand_in) {
                    self.labs.put(copy, None);
                }
            }
        }
        let is_open =
            self.navigation.topic == Topic::WhatIf && self.tools.what_if.watching.is_none();
        let run = self.run.as_ref().filter(|_| is_open && self.opening.is_none());
        self.tools.what_if.sync(run, self.editor.files());
    }

    /// If the opened run is a student's, rewinds it and plays it from the start.
    pub(super) fn watch_from_start(&mut self) {
        let (Some(student), Some(run), Some(shared)) =
            (self.classroom.watched_student.take(), &mut self.run, &mut self.sharing.shared_run)
        else {
            return;
        };
        if let Some(lab) = self.labs.get_mut(self.labs.open().lab) {
            lab.is_hand_in = true;
        }
        shared.student = Some(student);
        shared.previous_lab = self.classroom.lab_before_watching.or(shared.previous_lab);
        run.seek(run.zero());
        self.play_from_cursor();
    }

    pub(super) fn play_from_cursor(&mut self) {
        self.playback_handler().follow_cursor();
        // Narrate the events as they happen, because a summary would reveal the outcome.
        self.simulation.narration.restart();
        self.playback.play();
        self.effects.push(Effect::Focus("stage"));
    }
}
