//! The design editor in a lesson, and "Test my design". The builder shares `edit` and the board.
//!
//! The draft is part of the lesson's bookmark. After each edit it is built anew from the start of the part, so that
//! checks, scores and hand-ins see ordinary actions. Failures are tested and played on copies.

pub(crate) mod playback;
pub(crate) mod saved;
pub(crate) mod view;

use crate::app::lessons::scoring::Solution;
use crate::app::simulation::run::Run;
use crate::design::DesignError;
use crate::timeline::BranchId;
use crate::what_if::failure_test::FailureTest;
use playback::FailurePlayback;

#[derive(Debug, Default)]
pub(crate) struct DesignEditor {
    /// Present while a part with a `design` or `failures` block is open.
    pub(crate) task: Option<Box<DesignTask>>,
    /// Whether this message has replaced the run, so that earlier marks are invalid.
    pub(crate) has_replaced_run: bool,
    /// Grows when a frame changes what is shown.
    pub(crate) revision: u64,
}

#[derive(Debug, Default)]
pub(crate) struct DesignTask {
    /// The run's number and the part.
    pub(crate) subject: (u64, usize),
    /// The run's branch and number of actions, when it was last looked at.
    pub(crate) position: Option<(BranchId, usize)>,
    /// The run at the start of the part.
    pub(crate) start: Option<Run>,
    /// The wall time until the edited draft is built, in microseconds.
    pub(crate) build_in_us: Option<u64>,
    /// Why the last edit or test was refused.
    pub(crate) error: Option<DesignError>,
    pub(crate) test: Option<Test>,
}

/// A test of the design against the task's failures, running or finished.
#[derive(Debug)]
pub(crate) struct Test {
    pub(crate) failures: FailureTest,
    /// None if the task's checks do not hold.
    pub(crate) solution: Option<Solution>,
    pub(crate) playback: Option<FailurePlayback>,
}

impl DesignEditor {
    /// Whether a failure of the test is being played on the stage, in place of the step's own run.
    pub(crate) fn is_playing(&self) -> bool {
        self.test().is_some_and(|it| it.playback.is_some())
    }

    pub(crate) fn test(&self) -> Option<&Test> {
        self.task.as_ref()?.test.as_ref()
    }

    pub(crate) fn test_mut(&mut self) -> Option<&mut Test> {
        self.task.as_mut()?.test.as_mut()
    }

    /// Whether a copy is being simulated.
    pub(crate) fn is_working(&self) -> bool {
        self.test()
            .is_some_and(|it| !it.failures.is_done() || it.playback.iter().any(|it| !it.is_ready()))
    }

    /// Whether something waits for wall time to pass.
    pub(crate) fn has_timer(&self) -> bool {
        self.task.iter().any(|it| it.build_in_us.is_some())
            || self.test().is_some_and(|it| it.playback.iter().any(FailurePlayback::is_playing))
    }
}
