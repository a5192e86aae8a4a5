//! The released names of renamed methods of `Session` and `Run`.

use crate::app::Session;
use crate::app::classroom::draft::{CheckStatus, ExerciseDraft};
use crate::app::effects::Effect;
use crate::app::labs::config_sync::ConfigSync;
use crate::app::lessons::attempt::StudentAttempt;
use crate::app::lessons::lab_tours::Tour;
use crate::app::simulation::console::shell::suggest::Suggestion;
use crate::app::simulation::narration::current_story::NarrationItem;
use crate::app::simulation::partition::Cut;
use crate::app::simulation::run::Run;
use crate::teach::LessonLine;
use crate::timeline::BranchView;

impl Session {
    #[doc(hidden)]
    pub fn beside(&self) -> Option<NarrationItem> {
        self.side_card()
    }
    #[doc(hidden)]
    pub fn cut(&self) -> Option<Cut> {
        self.active_partition()
    }
    #[doc(hidden)]
    pub fn note_shown(&self) -> Option<Effect> {
        self.save_cursor_effect()
    }
    #[doc(hidden)]
    pub fn spread(&self) -> Option<ConfigSync> {
        self.config_edit_to_copy()
    }
    #[doc(hidden)]
    pub fn lesson(&self) -> Option<Tour> {
        self.lab_tour()
    }
    #[doc(hidden)]
    pub fn stand(&self, draft: &ExerciseDraft, ask: &str) -> CheckStatus {
        self.draft_check_status(draft, ask)
    }
    #[doc(hidden)]
    pub fn given(&self) -> Option<&StudentAttempt> {
        self.open_attempt()
    }
    #[doc(hidden)]
    pub fn is_foreseen(&self) -> bool {
        self.is_watching_prediction()
    }
    #[doc(hidden)]
    pub fn next_of_answer(&self) -> Option<&LessonLine> {
        self.next_solution_line()
    }
    #[doc(hidden)]
    pub fn parts_behind(&self) -> usize {
        self.parts_passed()
    }
    #[doc(hidden)]
    pub fn offer(&self) -> Option<Suggestion> {
        self.prompt_suggestion()
    }
    #[doc(hidden)]
    pub fn stands(&self) -> Vec<CheckStatus> {
        self.draft_check_statuses()
    }
    #[doc(hidden)]
    pub fn fits(&self) -> bool {
        self.share_fits_in_link()
    }
    #[doc(hidden)]
    pub fn is_cued(&self) -> bool {
        self.is_preparing_article()
    }
}

impl Run {
    #[doc(hidden)]
    pub fn lanes(&self) -> impl Iterator<Item = BranchView> {
        self.branch_views()
    }
    #[doc(hidden)]
    pub fn deeds(&self) -> usize {
        self.user_actions()
    }
}
