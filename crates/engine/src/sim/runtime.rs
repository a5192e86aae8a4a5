//! The mutable runtime state of a container and of the server process in it.

use super::World;
use super::clock::Clock;
use super::container_record::ContainerRecord;
use super::ids::{ClientId, EntryId, Pid};
use super::inbox::Inbox;
use crate::node::io::Effect;
use crate::node::log::Line;
use crate::node::{Node, WriteHandling};
use slotlab_common::model::Epoch;
use slotlab_common::model::action::ClockChange;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{NodeId, Rng, SlotSet, Time};
use std::sync::Arc;

/// The lifecycle state of a container.
#[derive(Clone, Debug)]
pub(in crate::sim) enum RuntimeState {
    /// The container has not been created, or was removed.
    Absent,
    /// Created, but never started.
    Created,
    /// Docker is starting it, or will after a restart back-off.
    Starting,
    /// A server is loading its files. Its ports are still closed.
    Loading,
    /// A server is running and listening.
    Serving(ServerProcess),
    /// A client program, such as `redis-cli`, is running.
    Job(ClientId),
    /// The container is up, but runs nothing that is simulated.
    Idle,
    /// Ended with this code.
    Exited(i32),
}

/// The runtime state of a container.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Runtime {
    pub(in crate::sim) state: RuntimeState,
    /// Counts starts, so that events meant for an earlier process are ignored.
    pub(in crate::sim) incarnation: u32,
    /// Which generation of its namespace it joined.
    pub(in crate::sim) generation: u32,
    pub(in crate::sim) rng: Rng,
    pub(in crate::sim) started_at: Time,
    /// Its server's node id at the last start.
    pub(in crate::sim) node_id: Option<NodeId>,
    /// Its health check has passed.
    pub(in crate::sim) healthy: bool,
    /// The `redis-cli` that it ran last.
    pub(in crate::sim) job: Option<ClientId>,
    pub(in crate::sim) restart_count: u32,
    /// The user stopped it, so the restart policy does not apply.
    pub(in crate::sim) stopped: bool,
    /// `docker restart` is in progress: it starts again once it has exited.
    pub(in crate::sim) restarting: bool,
    /// Set if it is to be removed once it has exited. The value says whether its named volume is removed too.
    pub(in crate::sim) removing: Option<bool>,
    /// Its machine's clock.
    pub(in crate::sim) clock: Clock,
    /// Its machine lost power, so peers may still consider their connections to it open.
    pub(in crate::sim) lost_power: bool,
    /// Its files were deleted, so the node ID that the spec gives for its first start no longer applies.
    pub(in crate::sim) has_lost_id: bool,
    /// How often `CLUSTER RESET HARD` has changed its id.
    pub(in crate::sim) hard_resets: usize,
    pub(in crate::sim) record: Arc<ContainerRecord>,
}

impl Runtime {
    /// The ID of its latest process. `ix` must be this container's index.
    pub(in crate::sim) fn pid(&self, ix: ContainerIx) -> Pid {
        Pid { ix, incarnation: self.incarnation }
    }

    pub(in crate::sim) fn new(rng: Rng) -> Runtime {
        Runtime {
            state: RuntimeState::Absent,
            incarnation: 0,
            generation: 0,
            rng,
            started_at: Time::default(),
            node_id: None,
            healthy: false,
            job: None,
            restart_count: 0,
            stopped: false,
            restarting: false,
            removing: None,
            clock: Clock::default(),
            lost_power: false,
            has_lost_id: false,
            hard_resets: 0,
            record: Arc::default(),
        }
    }
    /// Resets the state after the container's removal, and invalidates the events scheduled for it.
    pub(in crate::sim) fn reset(&mut self) {
        (self.state, self.started_at, self.incarnation) =
            (RuntimeState::Absent, Time::default(), self.incarnation + 1);
        (self.healthy, self.restart_count, self.removing) = (false, 0, None);
        (self.stopped, self.restarting, self.job) = (false, false, None);
    }
    pub(in crate::sim) fn has_run(&self) -> bool {
        self.started_at != Time::default()
    }
    pub(in crate::sim) fn is_up(&self) -> bool {
        match self.state {
            RuntimeState::Loading
            | RuntimeState::Serving(_)
            | RuntimeState::Job(_)
            | RuntimeState::Idle => true,
            RuntimeState::Absent
            | RuntimeState::Created
            | RuntimeState::Starting
            | RuntimeState::Exited(_) => false,
        }
    }
}

/// Whether a process is reading its input.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::sim) enum Mode {
    /// It is idle and reads input as it arrives.
    Live,
    /// It is blocked until `until`, and its input is buffered.
    Asleep { until: Time, blocked_in: BlockedIn },
    /// It is paused by `SIGSTOP`. `asleep` is set if it was blocked at the time.
    Frozen { asleep: Option<(Time, BlockedIn)> },
}

/// The part of the event loop iteration in which a process is blocked. It determines what runs first afterwards.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::sim) enum BlockedIn {
    /// In a command (`DEBUG SLEEP`). This iteration's sockets have been read, so timers run next.
    Command,
    /// At the end of the iteration (a disk sync, or a backlog). A new iteration begins next.
    End,
}

/// A running `redis-server`.
#[derive(Clone, Debug)]
pub(in crate::sim) struct ServerProcess {
    pub(in crate::sim) node: triomphe::Arc<Node>,
    pub(in crate::sim) mode: Mode,
    pub(in crate::sim) inbox: Inbox,
    /// Its slot claim and write handling when they were last checked.
    pub(in crate::sim) serving_state: ServingState,
    /// The effects to perform when it wakes up, each with the log entry that caused it.
    pub(in crate::sim) after_sleep: Vec<(Effect, Option<EntryId>)>,
    /// Whether `serverCron` is overdue.
    pub(in crate::sim) cron_overdue: bool,
    /// Whether the current iteration left work, so that the next one follows immediately.
    pub(in crate::sim) needs_another_round: bool,
}

impl ServerProcess {
    /// Its node, mutably. The node is copied first if a snapshot shares it.
    #[inline(always)]
    pub(in crate::sim) fn node_mut(&mut self) -> &mut Node {
        if !self.node.is_unique() {
            self.copy_node();
        }
        triomphe::Arc::get_mut(&mut self.node).expect("no snapshot has it now")
    }
    /// A separate function, so that the per-packet path does not reserve stack space for a `Node`.
    #[cold]
    #[inline(never)]
    fn copy_node(&mut self) {
        triomphe::Arc::make_mut(&mut self.node);
    }
    pub(in crate::sim) fn new(node: Node) -> ServerProcess {
        ServerProcess {
            node: triomphe::Arc::new(node),
            mode: Mode::Live,
            inbox: Inbox::default(),
            serving_state: ServingState::default(),
            after_sleep: Vec::new(),
            cron_overdue: false,
            needs_another_round: false,
        }
    }
}

/// A server's slot claim and how it handles writes. Slot availability depends on no other state of the node.
#[derive(Clone, PartialEq, Debug, Default)]
pub(in crate::sim) struct ServingState {
    pub(in crate::sim) epoch: Epoch,
    pub(in crate::sim) slots: Arc<SlotSet>,
    pub(in crate::sim) write_handling: WriteHandling,
}

impl ServingState {
    pub(in crate::sim) fn serves_writes(&self) -> bool {
        self.write_handling == WriteHandling::Execute
    }
}

impl World {
    /// The latest process of a container.
    pub(in crate::sim) fn pid(&self, ix: ContainerIx) -> Pid {
        self.runtime(ix).pid(ix)
    }

    /// The time on a container's clock.
    #[inline(always)]
    pub(in crate::sim) fn clock(&self, ix: ContainerIx) -> Time {
        match self.containers.get(usize::from(ix.0)) {
            Some(runtime) => runtime.clock.at(self.now),
            None => self.now,
        }
    }

    pub(in crate::sim) fn change_clock(&mut self, ix: ContainerIx, change: ClockChange) {
        let (now, before) = (self.now, self.clock(ix));
        let runtime = self.runtime_mut(ix);
        runtime.clock = runtime.clock.with_change(now, change);
        let after = runtime.clock.at(now);
        if let RuntimeState::Serving(process) = &mut runtime.state {
            process.node_mut().on_clock_jump(before, after);
        }
    }

    /// Stamps a server's log line with the time on that server's own clock.
    pub(in crate::sim) fn stamp_log_line(&self, ix: ContainerIx, line: Line) -> Line {
        let clock = self.clock(ix);
        if clock == self.now { line } else { Line::raw(&line.format(clock)) }
    }
}
