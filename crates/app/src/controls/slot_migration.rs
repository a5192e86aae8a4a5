//! Plans and paces the migration of slots to another master, in the steps of `redis-cli --cluster`, slowly enough to
//! watch.
//!
//! A few slots are moved one at a time: the target is set to IMPORTING, the source to MIGRATING, the keys move with
//! MIGRATE, and both nodes learn the new owner. The source is asked for a migrated key twice: midway, when it replies
//! ASK, and at the end, when it replies MOVED. These reads run in the background, not in the console. They appear on
//! the stage and are explained when the migration ends. More slots go through the same steps, piped into `redis-cli`.
//! Very many are moved with `reshard`, as an operator would do.
//!
//! A plan is abandoned when the user goes back in time or switches branch. As in a script, replies are not checked: the
//! console shows a failure, and the next command is sent anyway.

use super::cluster_commands::{self, cli, cluster_manager, in_shell, is_running};
use super::slot_selection;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::address;
use crate::simulation::run::operations::sample::Transfer;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, NodeId, Slot, Time};
use slotlab_engine::sim::{ClientId, World};
use slotlab_engine::timeline::BranchId;
use std::collections::VecDeque;

/// The maximum number of slots whose commands are typed one by one.
const MAX_TYPED_SLOTS: usize = 4;
/// The delay between two commands of one step, in virtual time.
const COMMAND_DELAY: Millis = Millis(150);
/// The delay between two steps, in virtual time.
const STEP_DELAY: Millis = Millis(2000);
/// Above this number of slots `reshard` is used, provided that it would pick the same slots.
const MAX_PIPED_SLOTS: usize = 1000;
/// How long after the start of a migration its completion is still awaited, in virtual time.
const WAIT_TIMEOUT: Millis = Millis(120_000);

/// The last step of every move.
const FINAL_STEP: (Millis, MoveStep) = (COMMAND_DELAY, MoveStep::Wait);

/// One step of a slot migration.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MoveStep {
    /// Type this line into the console.
    Type(String),
    /// Pipe these lines into a `redis-cli` connected to this server.
    Pipe(ContainerIx, String),
    /// Run MIGRATE for the keys that these slots hold when the step is due.
    Keys(Vec<Slot>),
    /// Ask the source for a migrated key. `SlotMigration::next` resolves this to `GetKey`.
    ReadMigratedKey,
    /// Send `GET` for this key to this server.
    GetKey(ContainerIx, String),
    /// Wait until the target owns the slots.
    Wait,
    /// Report that the migration is complete.
    Completed(CompletedMigration),
}

/// The result of a completed slot migration.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CompletedMigration {
    /// The first and the last slot.
    pub slots: (u16, u16),
    /// The previous owner.
    pub from: ContainerIx,
    /// The new owner.
    pub to: ContainerIx,
    /// The number of keys in the slots.
    pub keys: usize,
}

/// A slot migration in progress, with its remaining steps.
#[derive(Clone, PartialEq, Debug)]
pub struct SlotMigration {
    /// The first and the last slot.
    slots: (u16, u16),
    from: ContainerIx,
    to: ContainerIx,
    steps: VecDeque<(Millis, MoveStep)>,
    next_step_at: Time,
    /// The time at which the migration was planned.
    started_at: Time,
    /// The timeline branch after the first command. A command issued in the past starts a new branch.
    branch: Option<BranchId>,
    /// A migrated key, used for the reads that show `ASK` and `MOVED`.
    migrated_key: Option<String>,
    /// True until `take_start` has reported the migration.
    is_new: bool,
    /// The `redis-cli` of the last piped step. The next step waits for it.
    pub(crate) job: Option<ClientId>,
    /// Whether the command lines run as background jobs instead of being typed at the prompt.
    pub(crate) is_piped: bool,
}

impl SlotMigration {
    /// Records the current branch, once the first command has been issued.
    pub(crate) fn record_branch(&mut self, run: &Run) {
        self.branch.get_or_insert(run.timeline().current_branch());
    }

    /// Plans the migration of these slots to the master `to`. Returns `None` if they have no owner, or `to` owns them.
    pub fn plan(run: &Run, first: u16, last: u16, to: ContainerIx) -> Option<SlotMigration> {
        let world = run.world();
        let (first, last) = (Slot::new(first.min(last))?, Slot::new(last.max(first))?);
        let from = slot_selection::owner(run, first).filter(|from| *from != to)?;
        let node = world.node(from)?;
        let owned_slots = node.cluster().me().slots();
        let slots: Vec<Slot> =
            owned_slots.iter().filter(|slot| first <= *slot && *slot <= last).collect();
        let ids = (node.cluster().myself(), world.node(to)?.cluster().myself());
        let transfer = Transfer { from, to, slots: slots.iter().copied().collect() };
        let reshard = reshard_command(world, &transfer);
        let is_piped = reshard.is_none() && MAX_TYPED_SLOTS < slots.len();
        let steps = match reshard {
            Some(line) => [(Millis(0), MoveStep::Type(line)), FINAL_STEP].into(),
            None if is_piped => piped_steps(world, &slots, from, to, ids).into(),
            None => slots.iter().flat_map(|&slot| typed_steps(run, slot, from, to, ids)).collect(),
        };
        Some(SlotMigration {
            slots: (first.number(), last.number()),
            from,
            to,
            steps,
            next_step_at: world.now(),
            started_at: world.now(),
            branch: None,
            migrated_key: None,
            is_new: true,
            job: None,
            is_piped,
        })
    }

    /// Returns the slot range and the target on the first call only. The first command alone does not show them.
    pub(crate) fn take_start(&mut self) -> Option<((u16, u16), ContainerIx)> {
        std::mem::take(&mut self.is_new).then_some((self.slots, self.to))
    }

    /// Leaves out the reads that show `ASK` and `MOVED`.
    pub(crate) fn omit_reads(&mut self) {
        self.steps.retain(|(_, step)| *step != MoveStep::ReadMigratedKey);
    }

    /// Whether no steps remain.
    pub fn is_finished(&self) -> bool {
        self.steps.is_empty()
    }

    /// Returns the next step if it is due and the previous job has finished.
    pub fn next(&mut self, run: &Run) -> Option<MoveStep> {
        let now = run.world().now();
        let is_other_branch =
            self.branch.is_some_and(|branch| branch != run.timeline().current_branch());
        if is_other_branch || now + STEP_DELAY < self.next_step_at {
            self.steps.clear();
        }
        while self.next_step_at <= now && self.job.is_none_or(|job| !is_running(run.world(), job)) {
            let (_, step) = self.steps.pop_front()?;
            self.next_step_at = now + self.steps.front().map_or(Millis(0), |(wait, _)| *wait);
            let step = match step {
                MoveStep::Keys(slots) => self.migrate(run, &slots),
                MoveStep::ReadMigratedKey => {
                    self.migrated_key.clone().map(|key| MoveStep::GetKey(self.from, key))
                }
                MoveStep::Wait => self.check_completion(run),
                step => Some(step),
            };
            if step.is_some() {
                return step;
            }
        }
        None
    }

    /// Returns `Completed` if the target has taken over the slots. Otherwise schedules another check, as long as the run
    /// is busy and `WAIT_TIMEOUT` has not passed.
    fn check_completion(&mut self, run: &Run) -> Option<MoveStep> {
        let slots_of = |ix| Some(run.world().node(ix)?.cluster().me().slots());
        let moved_slots = || (self.slots.0..=self.slots.1).filter_map(Slot::new);
        let owns_any = |ix| {
            slots_of(ix).is_some_and(|slots_of| moved_slots().any(|slot| slots_of.contains(slot)))
        };
        if owns_any(self.from) || !owns_any(self.to) {
            let now = run.world().now();
            if now < self.started_at + WAIT_TIMEOUT && run.busy().is_some() {
                self.steps.push_back(FINAL_STEP);
                self.next_step_at = now + COMMAND_DELAY;
            }
            return None;
        }
        let keyspace = run.world().node(self.to)?.keyspace();
        let keys = moved_slots().map(|slot| keyspace.slot_keys(slot).count()).sum();
        let (slots, from, to) = (self.slots, self.from, self.to);
        Some(MoveStep::Completed(CompletedMigration { slots, from, to, keys }))
    }

    /// Returns the step that runs MIGRATE for the keys left in `slots`, or `None` if there are none.
    fn migrate(&mut self, run: &Run, slots: &[Slot]) -> Option<MoveStep> {
        let world = run.world();
        let keyspace = world.node(self.from)?.keyspace();
        let first = slots.iter().find_map(|slot| keyspace.slot_keys(*slot).next());
        self.migrated_key =
            self.migrated_key.take().or(first.map(|key| String::from_utf8_lossy(key).into_owned()));
        let lines = cluster_commands::migrate(
            world,
            (self.from, self.to),
            slots.iter().copied(),
            usize::MAX,
        )?;
        match &lines[..] {
            [] => None,
            [line] => Some(MoveStep::Type(in_shell(world, self.from, line))),
            _ => Some(MoveStep::Pipe(self.from, lines.join("\n") + "\n")),
        }
    }
}

/// Returns a `reshard` command for a large transfer, if it would move exactly these slots. `reshard` always takes a
/// master's lowest slots.
pub(crate) fn reshard_command(
    world: &World,
    Transfer { from, to, slots }: &Transfer,
) -> Option<String> {
    let (count, own) = (usize::from(slots.len()), world.node(*from)?.cluster().me().slots());
    let (source, target) = (world.node_id(*from)?, world.node_id(*to)?);
    (MAX_PIPED_SLOTS < count && own.iter().take(count).eq(slots.iter())).then(|| {
        format!(
            "{} reshard {} --cluster-from {source} --cluster-to {target} --cluster-slots {count} --cluster-yes",
            cluster_manager(world, *from),
            address(world, *from),
        )
    })
}

/// The steps that migrate one slot, typed into the console line by line.
fn typed_steps(
    run: &Run,
    slot: Slot,
    from: ContainerIx,
    to: ContainerIx,
    (source_id, target_id): (NodeId, NodeId),
) -> [(Millis, MoveStep); 8] {
    let set = |node: ContainerIx, subcommand: &str, id: NodeId| {
        let shell = cli(run.world(), node);
        MoveStep::Type(format!("{shell} cluster setslot {slot} {subcommand} {id}"))
    };
    [
        (COMMAND_DELAY, set(to, "importing", source_id)),
        (COMMAND_DELAY, set(from, "migrating", target_id)),
        (STEP_DELAY, MoveStep::Keys(vec![slot])),
        (COMMAND_DELAY, MoveStep::ReadMigratedKey),
        (STEP_DELAY, set(to, "node", target_id)),
        (COMMAND_DELAY, set(from, "node", target_id)),
        (COMMAND_DELAY, MoveStep::ReadMigratedKey),
        FINAL_STEP,
    ]
}

/// The steps that migrate many slots at once.
fn piped_steps(
    world: &World,
    slots: &[Slot],
    from: ContainerIx,
    to: ContainerIx,
    (source_id, target_id): (NodeId, NodeId),
) -> [(Millis, MoveStep); 8] {
    let set = |node: ContainerIx, subcommand: &str, id: NodeId| {
        let (all, state) = (slots.iter().copied().collect(), format!("{subcommand} {id}"));
        if let Some(line) = cluster_commands::set_many_slots(world, node, &all, &state) {
            return MoveStep::Type(line);
        }
        let line = |slot: &Slot| format!("cluster setslot {slot} {state}\n");
        MoveStep::Pipe(node, slots.iter().map(line).collect())
    };
    [
        (COMMAND_DELAY, set(to, "importing", source_id)),
        (COMMAND_DELAY, set(from, "migrating", target_id)),
        (STEP_DELAY, MoveStep::Keys(slots.to_vec())),
        (COMMAND_DELAY, MoveStep::ReadMigratedKey),
        (STEP_DELAY, set(to, "node", target_id)),
        (COMMAND_DELAY, set(from, "node", target_id)),
        (COMMAND_DELAY, MoveStep::ReadMigratedKey),
        FINAL_STEP,
    ]
}
