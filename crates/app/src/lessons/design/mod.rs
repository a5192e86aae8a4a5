//! State of a lesson's cluster design editor and of its "Test my design" feature. The "Build a cluster" tool draws the
//! same board, and both apply drag-and-drop edits with `crates/app/src/tools/builder/design_edit.rs`.
//!
//! The draft is stored in the lesson's bookmark. After each edit the run is rebuilt from the start of the lesson part,
//! so that checks, scores and hand-ins see ordinary actions. Failures are tested and played back on copies of the run.

pub(crate) mod playback;
pub(crate) mod saved;
pub(crate) mod view;

use crate::lessons::scoring::Solution;
use crate::simulation::run::Run;
use playback::FailurePlayback;
use slotlab_engine::timeline::BranchId;
use slotlab_what_if::analysis::failure_test::FailureTest;
use slotlab_what_if::design::DesignError;

#[derive(Debug, Default)]
pub(crate) struct DesignEditor {
    /// Present while a part with a `design` or `failures` block is open.
    pub(crate) task: Option<Box<DesignTask>>,
    /// Whether handling the current message has replaced the run. The position that was noted before the message then
    /// belongs to another run, so the change is not recorded as an undo step.
    pub(crate) has_replaced_run: bool,
    /// A counter that is incremented when a frame changes what the editor shows.
    pub(crate) revision: u64,
}

#[derive(Debug, Default)]
pub(crate) struct DesignTask {
    /// The number of the run and the index of the lesson part that this task belongs to.
    pub(crate) subject: (u64, usize),
    /// The run's branch and number of actions at the last check.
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
    /// The solution that the design represents. `None` if the task's checks do not hold.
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

    /// Whether a test or a playback is still simulating a copy of the run.
    pub(crate) fn is_working(&self) -> bool {
        self.test()
            .is_some_and(|it| !it.failures.is_done() || it.playback.iter().any(|it| !it.is_ready()))
    }

    /// Whether a delayed rebuild or a playback is waiting for wall time to pass.
    pub(crate) fn has_timer(&self) -> bool {
        self.task.iter().any(|it| it.build_in_us.is_some())
            || self.test().is_some_and(|it| it.playback.iter().any(FailurePlayback::is_playing))
    }
}
