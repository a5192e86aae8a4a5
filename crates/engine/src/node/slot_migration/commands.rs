//! The commands that start, list and cancel atomic migrations.

use super::job::{JobState, MigrationJob};
use super::{pull, push};
use crate::node::Node;
use crate::node::cluster::PeerIx;
use crate::node::commands::cluster::{ADMIN, in_cluster_mode, row, slot};
use crate::node::commands::{Call, Command};
use crate::node::log::Level::Notice;
use bytes::Bytes;
use slotlab_common::model::profile::AtomicMigration;
use slotlab_common::primitives::{NodeId, Reply, Slot, SlotSet, Time};
use slotlab_keyspace::arguments::{is_keyword, lower, text};
use slotlab_keyspace::{CommandError, CommandResult};

pub(in crate::node) const PULL_COMMANDS: &[Command] =
    &[row("cluster|migration", -4, ADMIN, |node, call| in_cluster_mode(node, call, migration))];

pub(in crate::node) const PUSH_COMMANDS: &[Command] = &[
    row("cluster|migrateslots", -4, ADMIN, |node, call| in_cluster_mode(node, call, migrateslots)),
    row("cluster|getslotmigrations", 2, ADMIN, |node, call| {
        in_cluster_mode(node, call, |node, _| {
            Ok(Reply::Array(node.slot_migrations().iter().map(job_status).collect()))
        })
    }),
    row("cluster|cancelslotmigrations", 2, ADMIN, |node, call| {
        in_cluster_mode(node, call, cancel_exports)
    }),
];

fn refuse<T>(text: impl Into<String>) -> Result<T, CommandError> {
    Err(CommandError::text(text))
}

fn map(fields: Vec<(&'static str, Reply)>) -> Reply {
    Reply::Map(fields.into_iter().map(|(name, value)| (Reply::bulk(name), value)).collect())
}

fn bulk_text(value: impl ToString) -> Reply {
    Reply::bulk(value.to_string())
}

/// CLUSTER MIGRATION IMPORT, STATUS and CANCEL.
fn migration(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let wanted_id = match &call.argv[3..] {
        _ if is_keyword(&call.argv[2], "import") => return import(node, call),
        [all] if is_keyword(all, "all") => None,
        [word, id] if is_keyword(word, "id") => Some(text(id)),
        _ => return refuse("ERR unknown argument"),
    };
    let is_wanted =
        |job: &MigrationJob| wanted_id.as_ref().is_none_or(|id| job.id.to_string() == *id);
    match lower(&call.argv[2]).as_str() {
        "status" => Ok(Reply::Array(
            node.slot_migrations().iter().filter(|job| is_wanted(job)).map(task_status).collect(),
        )),
        "cancel" => {
            let at = node.slot_migrations.position(is_wanted);
            if let Some(at) = at {
                node.with_job(at, call.out, |node, job, out| {
                    pull::cancel(node, job, call.now, "user request", out)
                });
            }
            Ok(Reply::Int(at.is_some().into()))
        }
        _ => refuse("ERR unknown argument"),
    }
}

fn import(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    if !call.argv[3..].len().is_multiple_of(2) {
        return Err(CommandError::WrongArity(call.command.name.into()));
    }
    let mut slots = SlotSet::EMPTY;
    for pair in call.argv[3..].as_chunks::<2>().0 {
        let (first, last) = (slot(&pair[0])?, slot(&pair[1])?);
        if last < first {
            return refuse(format!(
                "ERR start slot number {first} is greater than end slot number {last}"
            ));
        }
        if let Some(duplicate) =
            (first.number()..=last.number()).filter_map(Slot::new).find(|slot| !slots.insert(*slot))
        {
            return refuse(format!("ERR Slot {duplicate} specified multiple times"));
        }
    }
    let source = check_import(node, &slots)?;
    let (id, ends) =
        (NodeId::random(&mut node.rng), [node.cluster.peer(source).id(), node.cluster.myself()]);
    node.add_job(
        MigrationJob::new(call.now, id, true, &slots.ranges(), ends),
        call.out,
        |node, job, out| {
            pull::log_created(job, out);
            pull::start(node, job, call.now, out);
        },
    );
    Ok(bulk_text(id))
}

/// Validates an import of `slots`, and returns the source node.
fn check_import(node: &Node, slots: &SlotSet) -> Result<PeerIx, CommandError> {
    if node.cluster.is_replica() {
        return refuse(pull::ON_REPLICA);
    } else if node.has_open_slots() {
        return refuse(pull::NOT_STABLE);
    }
    let is_imported =
        |slot| node.slot_migrations.active().any(|job| job.is_import && job.slots.contains(slot));
    let overlaps = |(first, last): &(Slot, Slot)| {
        (first.number()..=last.number()).filter_map(Slot::new).any(is_imported)
    };
    if let Some((first, last)) = slots.ranges().into_iter().find(overlaps) {
        return refuse(format!("ERR overlapping import exists for slot range: {first}-{last}"));
    }
    if let Some(slot) = slots.iter().find(|slot| node.cluster.owner(*slot).is_none()) {
        return refuse(format!("ERR slot has no owner: {slot}"));
    }
    match node.sole_owner(slots) {
        None => refuse("ERR slots belong to different source nodes"),
        Some(PeerIx::MYSELF) => refuse("ERR this node is already the owner of the slot range"),
        Some(_) if node.slot_migrations.is_active => {
            refuse("ERR another ASM task is already in progress")
        }
        Some(source) => Ok(source),
    }
}

/// A job's entry in Redis's `CLUSTER MIGRATION STATUS`.
fn task_status(job: &MigrationJob) -> Reply {
    let time = |at: Time| Reply::Int(at.unix_ms() as i64);
    map(vec![
        ("id", bulk_text(job.id)),
        ("slots", bulk_text(&job.ranges)),
        ("source", bulk_text(job.source)),
        ("dest", bulk_text(job.target)),
        ("operation", bulk_text(if job.is_import { "import" } else { "migrate" })),
        ("state", bulk_text(job.state.word())),
        ("last_error", bulk_text(&job.error)),
        ("retries", Reply::Int(job.retries.into())),
        ("create_time", time(job.created)),
        ("start_time", time(job.started)),
        ("end_time", job.ended.map_or(Reply::Int(-1), time)),
        ("write_pause_ms", Reply::Int(job.paused_ms as i64)),
    ])
}

/// CLUSTER MIGRATESLOTS: a job for each `SLOTSRANGE … NODE id`, or none if any is refused.
fn migrateslots(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    if node.cluster.is_replica() {
        return refuse(push::ON_REPLICA);
    } else if node.has_open_slots() {
        return refuse(push::MANUAL);
    }
    let (mut rest, mut jobs) = (&call.argv[2..], Vec::<MigrationJob>::new());
    while let [word, after @ ..] = rest {
        // valkey-cli sends this word with its terminating zero, which the server ignores.
        if !is_keyword(word, "slotsrange") && !is_keyword(word, "slotsrange\0") {
            return Err(CommandError::Syntax);
        }
        let (ranges, after) = read_ranges(after)?;
        let slots = SlotSet::of_ranges(ranges.clone());
        check_export(node, &slots, &jobs)?;
        let (target, after) = read_target(node, after)?;
        jobs.push(MigrationJob::new(
            call.now,
            NodeId::ZERO,
            false,
            &ranges,
            [node.cluster.myself(), target],
        ));
        rest = after;
    }
    for job in jobs {
        let job = MigrationJob { id: NodeId::random(&mut node.rng), ..job };
        node.add_job(job, call.out, |node, job, out| push::start(node, job, call.now, out));
    }
    Ok(Reply::OK)
}

type Ranges = Vec<(Slot, Slot)>;

/// Parses slot ranges up to the first argument that is not a number. Also returns the remaining arguments.
fn read_ranges(mut words: &[Bytes]) -> Result<(Ranges, &[Bytes]), CommandError> {
    let mut ranges = Ranges::new();
    while words.first().is_some_and(|word| slotlab_keyspace::arguments::int(word).is_ok()) {
        let (first, last) = (slot(&words[0])?, slot(words.get(1).ok_or(CommandError::Syntax)?)?);
        if last < first {
            return refuse(format!(
                "ERR Start slot number {first} is greater than end slot number {last}."
            ));
        }
        if let Some((from, to)) = ranges.iter().find(|(from, to)| first <= *to && *from <= last) {
            return refuse(format!(
                "ERR Slot range {first}-{last} overlaps with previous range {from}-{to}."
            ));
        }
        ranges.push((first, last));
        words = &words[2..];
    }
    if ranges.is_empty() { refuse("ERR No slot ranges specified") } else { Ok((ranges, words)) }
}

fn check_export(
    node: &Node,
    slots: &SlotSet,
    earlier: &[MigrationJob],
) -> Result<(), CommandError> {
    let is_busy = |slot: &Slot| {
        node.slot_migrations.active().chain(earlier).any(|job| job.slots.contains(*slot))
    };
    match (node.sole_owner(slots), slots.iter().find(is_busy)) {
        (None, _) => refuse("ERR Requested slots span multiple shards"),
        (Some(PeerIx::MYSELF), None) => Ok(()),
        (Some(PeerIx::MYSELF), Some(slot)) => {
            refuse(format!("ERR I am already migrating slot {slot}."))
        }
        (Some(_), _) => refuse("ERR Slots are not served by this node."),
    }
}

/// Parses `NODE id`. Returns the target's ID and the remaining arguments.
fn read_target<'a>(node: &Node, words: &'a [Bytes]) -> Result<(NodeId, &'a [Bytes]), CommandError> {
    let [word, name, rest @ ..] = words else { return Err(CommandError::Syntax) };
    match NodeId::from_hex(name).and_then(|id| node.cluster.find(&id)) {
        _ if !is_keyword(word, "node") => Err(CommandError::Syntax),
        None if name.len() != 40 => refuse(format!("ERR Invalid node name: {}", text(name))),
        None => refuse(format!("ERR Unknown node name: {}", text(name))),
        Some(PeerIx::MYSELF) => refuse("ERR Target node can not be this node."),
        Some(target) => Ok((node.cluster.peer(target).id(), rest)),
    }
}

fn cancel_exports(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    if node.slot_migrations.active().all(|job| job.is_import) {
        return refuse("ERR No migrations ongoing");
    }
    node.with_active_jobs(call.out, |node, job, out| {
        if !job.is_import {
            push::finish(node, job, call.now, (JobState::Cancelled, ""), out);
        }
    });
    call.out.log.write(Notice, "Canceled all in progress slot migrations (user request from '')");
    Ok(Reply::OK)
}

/// A job's entry in Valkey's `CLUSTER GETSLOTMIGRATIONS`.
fn job_status(job: &MigrationJob) -> Reply {
    let time = |at: Time| Reply::Int(at.unix_s() as i64);
    let mut fields = vec![
        ("name", bulk_text(job.id)),
        ("operation", bulk_text(if job.is_import { "IMPORT" } else { "EXPORT" })),
        ("slot_ranges", bulk_text(&job.ranges)),
    ];
    if !job.is_replicated {
        fields.extend([
            ("target_node", bulk_text(job.target)),
            ("source_node", bulk_text(job.source)),
        ]);
    }
    fields.extend([
        ("create_time", time(job.created)),
        ("last_update_time", time(job.updated)),
        ("last_ack_time", time(job.last_received)),
        ("state", bulk_text(job.state.word())),
        ("message", bulk_text(&job.error)),
        ("cow_size", Reply::Int(0)),
        ("remaining_repl_size", Reply::Int(0)),
    ]);
    map(fields)
}

impl Node {
    /// Rejects `CLUSTER SETSLOT` if it conflicts with an active atomic migration.
    pub(in crate::node) fn check_no_atomic_migration(
        &self,
        slot: Slot,
    ) -> Result<(), CommandError> {
        let is_pull = self.migration_kind() == Some(AtomicMigration::Pull);
        match self.slot_migrations.active().find(|job| !is_pull || job.slots.contains(slot)) {
            None => Ok(()),
            Some(_) if is_pull => refuse(format!(
                "ERR Slot {slot} is currently in an active atomic slot migration. CLUSTER SETSLOT cannot be used at this time. To perform a legacy slot migration instead, first cancel the ongoing task with CLUSTER MIGRATION CANCEL"
            )),
            Some(job) if job.is_import => refuse("ERR Slot import in progress."),
            Some(_) => refuse("ERR Slot export in progress."),
        }
    }
}
