//! Read-only queries on a session, for views and tests. Most delegate to one feature.

use crate::Session;
use crate::classroom::draft::{CheckStatus, ExerciseDraft};
use crate::controls::nodes::cluster::{self, Blocker};
use crate::formats::{Lesson, Submission, Task};
use crate::labs::config_sync;
use crate::labs::config_sync::ConfigSync;
use crate::labs::opening::{Opening, RecordingOrigin};
use crate::labs::storage::last_moment;
use crate::labs::undo::history::Transition;
use crate::labs::undo::page_steps::Depth;
use crate::labs::undo::user_action::UserAction;
use crate::lessons::attempt::StudentAttempt;
use crate::lessons::lab_tours::Tour;
use crate::lessons::resume::WorkRevision;
use crate::lessons::{LessonVisit, lab_tours};
use crate::picture::navigation;
use crate::simulation::client_side;
use crate::simulation::console::shell::suggest::Suggestion;
use crate::simulation::console::terminal::Foreground;
use crate::simulation::current_client::CurrentClient;
use crate::simulation::narration::current_story::NarrationItem;
use crate::simulation::partition::NetworkPartition;
use crate::simulation::run::Run;
use crate::simulation::run::incident::Incident;
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::model::Profile;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::timeline::link::MAX_LINK_LEN;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::lab_store::RunRef;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::page::{NarrationPace, StageKind, Topic};
use slotlab_ui_protocol::view::bar::{ControlTab, Sections};
use slotlab_ui_protocol::view::navigation::SideTab;
use slotlab_ui_protocol::view::screen::ScreenOptions;
use slotlab_what_if::analysis::remedy::Remedies;
use slotlab_what_if::checks::CheckContext;

impl Session {
    /// The narration chapter or summary card to show beside the stage, if any.
    pub fn side_card(&self) -> Option<NarrationItem> {
        self.simulation.narration.side_item(self.run.as_ref()?, &self.playback)
    }
    /// The active network partition; the latest one if there are several.
    pub fn active_partition(&self) -> Option<NetworkPartition> {
        NetworkPartition::latest(self.run.as_ref()?.world().rules())
    }
    /// Whether a simulated client application is running.
    pub fn is_writing(&self) -> bool {
        self.run.as_ref().is_some_and(|run| !client_side::applications(run).is_empty())
    }
    /// The effect that saves the cursor's position. `None` without a run, and in an embed, whose saved lab has it.
    pub(crate) fn save_cursor_effect(&self) -> Option<Effect> {
        let run = self.original_run().filter(|_| self.embed.article.is_none())?;
        Some(last_moment::save_effect(run, self.labs.open()))
    }
    /// Whether the files describe a different cluster than the running one. Comments do not count.
    pub fn is_changed(&self) -> bool {
        let running_spec = self.original_run().map(Run::initial_spec);
        running_spec
            .is_some_and(|running_spec| Some(running_spec) != self.editor.parsed().spec.as_ref())
            && !self.editor.is_blank()
    }
    /// The edit of the open config file that can be copied to the other servers' files.
    pub(crate) fn config_edit_to_copy(&self) -> Option<ConfigSync> {
        config_sync::find_changes(&self.editor, &self.undo.history)
    }
    /// The guided tour of the open lab, if it has one.
    pub(crate) fn lab_tour(&self) -> Option<Tour> {
        let lab_name = &self.labs.get(self.labs.open().lab)?.built_in_name;
        lab_tours::of(self.run.as_ref()?, lab_name, &self.editor)
    }
    /// Whether the first tour is open. The page then leaves out figures that only an expert reads.
    pub(crate) fn is_in_first_tour(&self) -> bool {
        self.learning.tour.is_shown && self.lab_tour().is_none() && self.embed.article.is_none()
    }
    /// Whether the author has left the dialog of an exercise draft in order to try the exercise in this run.
    pub fn is_trying_draft(&self) -> bool {
        self.exercise_draft
            .as_ref()
            .zip(self.run.as_ref())
            .is_some_and(|(draft, run)| draft.can_try(run))
    }
    /// Whether the author has not acted since the draft's starting moment, so that only time has passed.
    pub(crate) fn has_only_waited(&self) -> bool {
        self.exercise_draft
            .as_ref()
            .zip(self.run.as_ref())
            .is_some_and(|(draft, run)| draft.has_only_waited(run))
    }
    /// The status of the draft's check `ask` in the open run.
    pub(crate) fn draft_check_status(&self, draft: &ExerciseDraft, ask: &str) -> CheckStatus {
        draft.check_status(self.run.as_ref(), ask)
    }
    /// The student's work, if the open lesson is a handed-out exercise.
    pub fn open_attempt(&self) -> Option<&StudentAttempt> {
        self.lesson_state().open_attempt()
    }
    /// Whether an earlier part has an exercise that was left unsolved.
    pub(crate) fn has_skipped(&self, part: usize) -> bool {
        self.lesson_state().has_skipped(part)
    }
    /// The revision of the work on the open exercise, if there is one.
    pub(crate) fn work_revision(&self) -> Option<WorkRevision> {
        self.lesson_state().work_revision()
    }
    /// Whether the learner is watching a prediction that was simulated ahead, so its outcome must stay hidden.
    pub(crate) fn is_watching_prediction(&self) -> bool {
        self.lesson_state().is_watching_prediction()
    }
    /// Calls `inspect` with the run as the open part's checks see it.
    pub fn with_check_context<T>(&self, inspect: impl FnOnce(&CheckContext<'_>) -> T) -> Option<T> {
        self.lesson_state().with_check_context(inspect)
    }
    /// Whether each goal and each rule of the open part holds at the cursor, in that order.
    pub fn checks(&self) -> Option<(Vec<bool>, Vec<bool>)> {
        self.lesson_state().checks()
    }
    /// Whether this student has saved work on any version of the exercise.
    pub(crate) fn has_attempt(&self, name: &str, exercise: &Lesson) -> bool {
        self.lesson_state().has_attempt(name, exercise)
    }
    /// Which exercise of the assignment its student has open.
    pub(crate) fn assigned_position(&self) -> Option<usize> {
        self.lesson_state().assigned_position()
    }
    /// The first unfinished exercise after the open one, wrapping around.
    pub(crate) fn next_assigned(&self) -> Option<(usize, &Lesson)> {
        self.lesson_state().next_assigned()
    }
    /// The hand-in for the assignment, if that is what the hand-in dialog is for and any exercise was begun.
    pub(crate) fn submission(&self) -> Option<Submission> {
        self.lesson_state().submission()
    }
    /// The next line of the exercise's solution that has not been run yet.
    pub(crate) fn next_solution_line(&self) -> Option<&LessonLine> {
        self.lesson_state().next_solution_line()
    }
    /// The number of parts that the learner has passed. Reaching the hand-in counts as passing all of them.
    pub fn parts_passed(&self) -> usize {
        self.lesson_state().parts_passed()
    }
    /// Whether the console's foreground program is busy and does not read input.
    pub fn is_busy(&self) -> bool {
        self.prompt().is_busy()
    }
    /// The console's foreground program: that of the server chosen last, or else the one last used in the run.
    pub fn foreground(&self) -> Option<Foreground> {
        self.prompt().foreground()
    }
    /// The client in the centre of the ring.
    pub(crate) fn current_client(&self, run: &Run) -> CurrentClient {
        CurrentClient::of(run, &self.navigation.requests, self.foreground())
    }
    /// The node that the console sends commands to.
    pub fn console_target(&self) -> Option<ContainerIx> {
        self.prompt().target()
    }
    /// The suggestion that the prompt shows while its input is empty.
    pub(crate) fn prompt_suggestion(&self) -> Option<Suggestion> {
        self.prompt().suggestion()
    }
    /// Whether typed input goes to a Redis node rather than a shell.
    pub(crate) fn types_to_redis(&self) -> bool {
        self.prompt().types_to_redis()
    }
    /// The status of each check in the exercise draft.
    pub(crate) fn draft_check_statuses(&self) -> Vec<CheckStatus> {
        let Some(draft) = &self.exercise_draft else { return Vec::new() };
        draft.checks.iter().map(|check| self.draft_check_status(draft, &check.condition)).collect()
    }

    /// Whether the key list's panel is open.
    pub(crate) fn shows_key_list(&self) -> bool {
        self.navigation.topic == Topic::Hash && self.controls.hashing.is_list_open
    }

    /// The side panels that are open.
    pub(crate) fn side_panels(&self) -> Vec<SideTab> {
        let all = [(SideTab::Node, self.page.open.node), (SideTab::KeyList, self.shows_key_list())];
        all.into_iter().filter_map(|(tab, is_open)| is_open.then_some(tab)).collect()
    }

    /// The tabs of the side panel, if the open panels share one, and the tab in front.
    pub(crate) fn side_tabs(&self) -> (Vec<SideTab>, SideTab) {
        let panels = self.side_panels();
        let layout = navigation::panel_layout(&self.page, &panels);
        let tabs = navigation::tabs(layout, &panels);
        let front = Some(self.navigation.front_tab).filter(|front| tabs.contains(front));
        let front = front.or(tabs.last().copied()).unwrap_or_default();
        (tabs, front)
    }

    /// Whether a panel is open behind another tab.
    pub(crate) fn is_behind_tab(&self, tab: SideTab) -> bool {
        let (tabs, front) = self.side_tabs();
        tabs.contains(&tab) && front != tab
    }

    /// The view on the stage. A partition is drawn on the ring.
    pub(crate) fn stage_kind(&self) -> StageKind {
        if self.controls.partition_draft.is_some() {
            StageKind::Ring
        } else {
            self.navigation.view()
        }
    }

    /// Whether the hosts can be regrouped: they are written to the lab's files, and a lesson's are fixed.
    pub(crate) fn can_edit_hosts(&self) -> bool {
        !self.editor.is_blank() && self.lesson_visit().is_none()
    }

    /// Whether the server version can be changed. It cannot in a lesson, in a watched run, or for containers started
    /// with `docker run`, which are in no file.
    pub(crate) fn can_switch_server(&self) -> bool {
        let lab = self.labs.get(self.labs.open().lab);
        let has_servers = |spec: &slotlab_common::model::Spec| spec.servers().next().is_some();
        let is_described = self.editor.parsed().spec.as_ref().is_some_and(has_servers)
            || self.editor.is_blank()
                && self.run.as_ref().is_some_and(|run| has_servers(run.initial_spec()));
        is_described && lab.is_some_and(|lab| lab.lesson.is_none() && !lab.is_hand_in)
    }

    /// Whether something has failed by this moment.
    pub(crate) fn has_failure_to_animate(&self) -> bool {
        self.run.as_ref().is_some_and(|run| !run.narration_steps().is_empty())
    }

    /// Whether the shared moment is short enough for a link.
    pub(crate) fn share_fits_in_link(&self) -> bool {
        self.sharing.moment.as_ref().is_some_and(|share| share.link.len() <= MAX_LINK_LEN)
    }

    /// Whether playback is suspended without a pause by the user, because a menu, dialog or list is open.
    pub(crate) fn is_suspended(&self) -> bool {
        let has_dialog = self.page.dialog.is_some() || self.simulation.why_question.is_some();
        // The builder shows its preview instead of the cluster.
        let is_hidden = self.navigation.topic == Topic::Build;
        self.controls.menu.is_some()
            || has_dialog
            || is_hidden
            || self.labs.is_list_open
            || self.playback.is_suspended
    }

    /// The tabs, sections and controls that the screen offers.
    pub(crate) fn screen(&self) -> ScreenOptions {
        super::screen::options(self)
    }

    /// Whether this tab is offered together with its actions in the node menu and on the ring.
    pub(crate) fn has_tab(&self, tab: ControlTab) -> bool {
        self.screen().whole_tabs.has(tab)
    }

    /// The sections of the panels and the node menu that are offered.
    pub(crate) fn sections(&self) -> Sections {
        self.screen().sections
    }

    pub(crate) fn layout_blocker(&self) -> Option<Blocker> {
        let Some(run) = &self.run else { return Some(Blocker::NoCluster) };
        cluster::blocker(run, self.controls.migration.is_some())
    }

    /// Whether the user has paused playback, so that only Play resumes it.
    pub fn is_paused(&self) -> bool {
        let awaits_user = self.simulation.awaits_first_action
            || self.controls.menu.is_some()
            || self.controls.partition_draft.is_some()
            || self.controls.slot_selection.is_some();
        !self.playback.playing && !awaits_user
    }

    /// Whether a chapter can wait for Next. Lessons have no such button, and other topics no chapters.
    pub(crate) fn has_next_button(&self) -> bool {
        let screen = self.screen();
        screen.follows_run
            && screen.has_text
            && !self.simulation.application.is_open
            && self.navigation.topic == Topic::Failover
    }

    /// Whether time is paused, and the page does not already offer Next as the way on.
    pub(crate) fn waits_for_play(&self) -> bool {
        let is_stepping =
            self.playback.pace == NarrationPace::Step && self.playback.speed == PlaybackSpeed::Auto;
        let shows_next = || {
            self.has_next_button() && matches!(self.side_card(), Some(NarrationItem::Chapter(..)))
        };
        self.is_paused() && !(is_stepping && shows_next())
    }

    /// Whether a recording is being replayed in order to open it.
    pub fn is_opening(&self) -> bool {
        matches!(self.opening, Some(Opening::Replaying(_)))
    }

    /// The saved run that is being replayed in order to open it, if any.
    pub(super) fn opening_run_ref(&self) -> Option<RunRef> {
        let Some(Opening::Replaying(replaying)) = &self.opening else { return None };
        if let RecordingOrigin::Saved { run_ref, .. } = replaying.origin {
            Some(run_ref)
        } else {
            None
        }
    }

    /// Whether the embedding article's lab is still being prepared.
    pub fn is_preparing_article(&self) -> bool {
        let is_pending = self.embed.pending_article.is_some()
            || self.embed.frame.has_saved_lab()
            || super::figure::is_preparing(self);
        is_pending && (self.is_opening() || self.opening.is_none())
    }

    /// Whether the run on the page is a student's.
    pub(crate) fn shows_hand_in(&self) -> bool {
        self.sharing.shared_run.as_ref().is_some_and(|shared| shared.student.is_some())
    }

    /// Whether a run of this visit, with its branches, has too many actions to be saved.
    pub(crate) fn has_unsaved_run(&self) -> bool {
        let is_own_lab =
            |run_ref: &RunRef| self.labs.get(run_ref.lab).is_some_and(|lab| lab.lesson.is_none());
        self.storage.long_runs.iter().any(is_own_lab)
    }

    /// Whether the reader is to be told that the lab in this frame could not be saved.
    pub(crate) fn warns_unsaved(&self) -> bool {
        self.embed.frame.is_unsaved && !self.warnings.hides_unsaved
    }

    /// Whether there is a notice or a warning to dismiss.
    pub(crate) fn has_warning(&self) -> bool {
        self.notice.is_some() || self.warnings.skipped.is_some() || self.warns_unsaved()
    }

    /// Whether to hide remedies. They would solve an exercise, even in its copy in the playground, and a copy that is
    /// being watched is not copied again.
    pub(crate) fn hides_remedies(&self) -> bool {
        let part = self.lessons.open_lesson().and_then(|(lesson, at)| lesson.parts.get(at.part));
        let run_ref = self.lessons.screen.original(&self.labs).unwrap_or(self.labs.open());
        let visit = self.labs.get(run_ref.lab).and_then(|lab| lab.lesson.as_ref());
        part.is_some_and(|it| !matches!(it.task, Task::Read))
            || visit.is_some_and(|it| it.attempt.is_some() || part.is_none() && it.is_unsolved())
            || self.lessons.assignment_withholds_solutions()
            || self.tools.what_if.watching.is_some()
    }

    /// The results on the open card "Why is it down?".
    pub(crate) fn remedies(&self) -> Option<&Remedies> {
        self.controls.diagnosis.trials.as_ref()?.results()
    }

    /// The lesson state stored in the open lab, if it is a lesson's lab.
    pub(crate) fn lesson_visit(&self) -> Option<&LessonVisit> {
        self.labs.get(self.labs.open().lab)?.lesson.as_ref()
    }
}

// The application panel and replays.
impl Session {
    /// The run that is saved and shared, also while a replay is on the stage.
    pub(crate) fn original_run(&self) -> Option<&Run> {
        self.simulation.replays.hidden_original().or(self.run.as_ref())
    }

    /// Whether the topic "Fail over" is open, outside a lesson.
    pub(crate) fn offers_replay(&self) -> bool {
        self.navigation.topic == Topic::Failover && self.lessons.active.is_none()
    }

    pub(crate) fn shows_application(&self) -> bool {
        self.simulation.application.is_open && self.offers_replay()
    }

    /// The incident whose summary is open.
    pub(crate) fn summarized_incident(&self) -> Option<Incident> {
        let (NarrationItem::Card(index), run) = (self.side_card()?, self.run.as_ref()?) else {
            return None;
        };
        Some(Incident::of(run, run.stories().all().nth(index)?))
    }

    /// The incident of the original run that is replayed, or would be.
    pub(crate) fn incident(&self) -> Option<Incident> {
        let compared = self.simulation.replays.comparison.as_ref().map(|it| it.incident);
        let is_summary_meant =
            !self.simulation.application.is_open || self.simulation.narration.is_chosen();
        compared
            .or_else(|| self.summarized_incident().filter(|_| is_summary_meant))
            .or_else(|| Incident::latest(self.run.as_ref()?))
    }

    /// The incident to replay with another client. `None` if the running application started after it.
    pub(crate) fn client_incident(&self) -> Option<Incident> {
        let run = self.original_run()?;
        self.incident().filter(|incident| {
            self.simulation.replays.comparison.is_some()
                || !self.is_writing()
                || incident.application(run).is_some()
        })
    }

    /// How many steps of the lab and of its replay can be undone.
    pub(crate) fn undo_depth(&self) -> Depth {
        let replays = &self.simulation.replays;
        (
            self.undo.history.done.len(),
            replays.earlier.len() + usize::from(replays.comparison.is_some()),
        )
    }

    /// The client of the original run.
    pub(crate) fn client(&self) -> Option<ClientConfig> {
        if let Some(branch) = &self.simulation.replays.branch {
            return Some(branch.config.clone());
        }
        let run = self.original_run()?;
        match self.client_incident() {
            Some(incident) => incident.application(run).map(|start| start.config),
            None => run.world().applications().last().map(|state| state.config),
        }
    }

    /// The client whose options the panel edits.
    pub(crate) fn edited_client(&self) -> Option<ClientConfig> {
        let replayed = self.simulation.replays.change().and_then(|it| it.client());
        replayed.or_else(|| self.saved_replay_client()).cloned().or_else(|| self.client())
    }

    /// The options of an earlier visit's replay, if they apply to the incident's library.
    pub(crate) fn saved_replay_client(&self) -> Option<&ClientConfig> {
        let saved = self.simulation.application.saved_replay.as_ref()?;
        let current = self.client_incident().and(self.client())?;
        (current.preset() == saved.preset() && current != *saved).then_some(saved)
    }

    /// The version that the lab was just switched to, if the run before had an incident.
    pub(crate) fn version_to_replay(&self) -> Option<Profile> {
        let (UserAction::ChangedVersion(_), Transition::OpenRun(run_ref)) =
            (self.undo.history.last()?, self.undo.history.undo_transition()?)
        else {
            return None;
        };
        Incident::latest(
            &self.labs.parked_runs.iter().find(|parked| parked.run_ref == *run_ref)?.run,
        )?;
        self.run.as_ref()?.initial_spec().profiles().first().copied()
    }
}
