//! The Nodes control: adding and removing nodes, and moving slots and replicas.

pub(crate) mod add;
pub(crate) mod cluster;
pub(crate) mod form;
pub(crate) mod removal;
pub(crate) mod request;
pub(crate) mod speed;
pub(crate) mod view;

use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::ClientId;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::view::nodes_panel::Column;
use std::collections::VecDeque;

#[derive(Debug, Default)]
pub(crate) struct NodesPanel {
    /// The run that the other fields belong to.
    run_instance_id: u64,
    pub(crate) form: Option<form::MoveForm>,
    pub(crate) is_key_by_key: bool,
    /// The replica for which a master is being chosen, and whether a pointer drags it.
    pub(crate) held: Option<(ContainerIx, bool)>,
    /// The table's sorted column, and whether it descends.
    pub(crate) order: (Column, bool),
    pub(crate) change: Option<LayoutChange>,
    pub(crate) queue: VecDeque<request::Request>,
    /// Whether a fault or a failed change has emptied the queue.
    pub(crate) is_cancelled: bool,
    /// The branch and the time when the last message was handled, to detect a rewind or a branch switch.
    last_position: Option<(BranchId, Time)>,
}

/// The latest topology change that a control has started.
#[derive(Debug)]
pub(crate) struct LayoutChange {
    branch: BranchId,
    began: Time,
    /// The length of the log after its commands.
    entries: usize,
    pub(crate) program: Option<ClientId>,
    /// The node to remove when the program has drained it.
    pub(crate) draining: Option<ContainerIx>,
    pub(crate) has_failed: bool,
    pub(crate) is_over: bool,
}

impl LayoutChange {
    /// Records a change. Call it after the change's first action, which may have started a new branch.
    pub(crate) fn new(run: &Run, program: Option<ClientId>, has_failed: bool) -> LayoutChange {
        let (branch, began) = (run.timeline().current_branch(), run.world().now());
        LayoutChange {
            branch,
            began,
            entries: run.log().len(),
            program,
            draining: None,
            has_failed,
            is_over: false,
        }
    }
}

impl NodesPanel {
    pub(crate) fn held_replica(&self) -> Option<ContainerIx> {
        self.held.map(|(replica, _)| replica)
    }

    /// Whether a change that a control has started is under way or queued.
    pub(crate) fn is_changing(&self) -> bool {
        !self.queue.is_empty() || self.change.as_ref().is_some_and(|change| !change.is_over)
    }

    /// Whether the console's last command was issued by a control and has not failed, so that its output need not be
    /// shown.
    pub(crate) fn hides_output(&self, run: &Run) -> bool {
        let last = until(run.index().typed(), run.log().len()).last();
        let change = self.change.as_ref().filter(|change| !change.has_failed);
        change.zip(last).is_some_and(|(change, last)| *last < change.entries)
    }

    /// Forgets what belongs to another run, another branch or a later moment.
    pub(crate) fn follow(&mut self, run: &Run) {
        if self.run_instance_id != run.instance_id() {
            *self = NodesPanel { run_instance_id: run.instance_id(), ..NodesPanel::default() };
        }
        let (branch, now) = (run.timeline().current_branch(), run.world().now());
        self.change.take_if(|change| change.branch != branch || now < change.began);
        if self
            .last_position
            .replace((branch, now))
            .is_some_and(|(last_branch, at)| last_branch != branch || now < at)
        {
            self.queue.clear();
            self.is_cancelled = false;
        }
    }

    pub(crate) fn cancel_queue(&mut self) {
        self.is_cancelled |= !std::mem::take(&mut self.queue).is_empty();
    }

    pub(crate) fn sort(&mut self, column: Column) {
        let descends = if self.order.0 == column { !self.order.1 } else { column != Column::Name };
        self.order = (column, descends);
    }
}
