//! Atomic migration in Valkey 9.1: the source offers the slots on one connection. A job that fails is not retried.
//!
//! In Valkey: cluster_migrateslots.c.

use super::job::JobState::{
    self, CleaningUp, Failed, FailoverGranted, FailoverPaused, FailoverRequested,
    OccurringOnPrimary, ReadingEstablish, ReceivingSnapshot, Replicating, SendingEstablish,
    Snapshotting, Success, WaitingForAck, WaitingForPaused, WaitingToSnapshot,
};
use super::job::{MigrationJob, syncslots};
use super::{message_of, read_bounds};
use crate::node::Node;
use crate::node::io::{ConnId, Outbox};
use crate::node::log::Level::{Notice, Warning};
use slotlab_common::primitives::{Argv, Millis, NodeId, Time};

pub(super) const ON_REPLICA: &str = "ERR Slot migration can only be used on primary nodes.";
pub(super) const MANUAL: &str = "ERR Slots are being manually migrated";

/// Describes a job for the log: `{name: …, operation: export, target_node_id: …, slots: …}`.
fn describe(job: &MigrationJob) -> String {
    let (operation, side) = if job.is_import { ("import", "source") } else { ("export", "target") };
    let peer = if job.peer() == NodeId::ZERO { "unknown".into() } else { job.peer().to_string() };
    format!(
        "{{name: {}, operation: {operation}, {side}_node_id: {peer}, slots: {}}}",
        job.id, job.ranges
    )
}

/// Logs the job's description between two texts.
fn log(before: &str, job: &MigrationJob, after: &str, out: &mut Outbox) {
    out.log.write_verbatim(Notice, format_args!("{before} {}{after}", describe(job)));
}

fn advance(job: &mut MigrationJob, now: Time, state: JobState, out: &mut Outbox) {
    log(
        "Slot migration",
        job,
        &format!(" state transition: {} -> {}", job.state.word(), state.word()),
        out,
    );
    (job.state, job.updated) = (state, now);
}

/// Starts an export on the source by connecting to the target.
pub(super) fn start(node: &mut Node, job: &mut MigrationJob, now: Time, out: &mut Outbox) {
    log(
        "Slot migration initiated through CLUSTER MIGRATESLOTS command:",
        job,
        " (user request from '')",
        out,
    );
    let target =
        node.cluster.find(&job.target).and_then(|peer| node.cluster.peer(peer).client_addr());
    let Some(target) = target else { return disconnected(node, job, now, Some("no address"), out) };
    log(
        "Connecting slot migration",
        job,
        &format!(" (ip: {}, port {})", target.host(), target.port()),
        out,
    );
    job.conn = node.connect_job(job, out);
}

pub(super) fn connected(node: &Node, job: &mut MigrationJob, now: Time, out: &mut Outbox) {
    log("Slot migration", job, " connection established.", out);
    advance(job, now, SendingEstablish, out);
    let user =
        node.config.get("masteruser").filter(|user| !user.is_empty()).unwrap_or("default".into());
    let login = node
        .config
        .masterauth
        .as_ref()
        .map_or("-".into(), |password| hex(&format!("{user} {password}")));
    job.send(now, &format!("ESTABLISH {login} {} {} {}", job.id, job.source, job.bounds()), out);
    advance(job, now, ReadingEstablish, out);
}

/// Hex-encodes credentials, because a password may contain spaces and messages are split at spaces.
fn hex(text: &str) -> String {
    base16ct::lower::encode_string(text.as_bytes())
}

/// Checks the credentials of `ESTABLISH`: `user password` in hex, or `-` for none.
fn check_login(node: &Node, login: &str) -> Result<(), &'static str> {
    let text = base16ct::mixed::decode_vec(login).unwrap_or_default();
    let mut parts = text.splitn(2, |byte| *byte == b' ');
    match parts.next().zip(parts.next()) {
        None if node.users.is_open() => Ok(()),
        None => Err("NOAUTH Authentication required."),
        Some((user, password))
            if node.users.get(user).is_some_and(|user| user.accepts(password)) =>
        {
            Ok(())
        }
        Some(_) => Err("WRONGPASS invalid username-password pair or user is disabled."),
    }
}

pub(super) fn disconnected(
    node: &mut Node,
    job: &mut MigrationJob,
    now: Time,
    why: Option<&str>,
    out: &mut Outbox,
) {
    if let Some(why) = why {
        return fail(node, job, now, &format!("Unable to connect to target node: {why}"), out);
    }
    log("Slot migration", job, " connection lost", out);
    job.conn = None;
    // After the grant the source learns the result from the bus.
    if job.state != FailoverGranted {
        let side = if job.is_import { "source" } else { "target" };
        let why = format!(
            "Connection lost to {side}. Check CLUSTER GETSLOTMIGRATIONS on the {side} node for more information."
        );
        fail(node, job, now, &why, out);
    }
}

/// Handles, on the target, a message on a connection that has no job yet.
pub(super) fn accept(
    node: &mut Node,
    now: Time,
    conn: ConnId,
    words: &[&str],
    out: &mut Outbox,
) -> Result<(), String> {
    let ["ESTABLISH", login, id, source, bounds @ ..] = words else {
        return if words == ["AUTH"] { Err("ERR syntax error".into()) } else { Ok(()) };
    };
    let (Ok(id), Ok(source)) = (id.parse(), source.parse()) else { return Ok(()) };
    let mut job =
        MigrationJob::new(now, id, true, &read_bounds(bounds), [source, node.cluster.myself()]);
    check_login(node, login)?;
    if node.cluster.is_replica() {
        return Err(ON_REPLICA.into());
    } else if node.has_open_slots() {
        return Err(MANUAL.into());
    } else if !node.is_owned_by(&job.slots, source) {
        return Err("ERR Target node does not agree about current slot ownership".into());
    }
    (job.state, job.conn) = (WaitingForAck, Some(conn));
    node.add_job(job, out, |node, job, out| {
        log("New slot import job created:", job, ".", out);
        node.append_to_stream(
            now,
            syncslots(&format!("ESTABLISH {} {}", job.id, job.bounds())),
            out,
        );
        job.record_message(now, false, "ESTABLISH");
        job.send(now, "OK", out);
    });
    Ok(())
}

/// Handles a message from the job's other node.
pub(super) fn receive(
    node: &mut Node,
    job: &mut MigrationJob,
    now: Time,
    words: &[&str],
    out: &mut Outbox,
) {
    let (state, answer) = match (job.state, words) {
        (_, ["ERROR", text @ ..]) => {
            let why = format!("Received error during handshake to target: -{}\r\n", text.join(" "));
            return fail(node, job, now, &why, out);
        }
        (ReadingEstablish, ["OK"]) => (WaitingToSnapshot, "ACK"),
        (WaitingForAck, ["ACK"]) => return advance(job, now, ReceivingSnapshot, out),
        (ReceivingSnapshot, ["SNAPSHOT-EOF"]) => {
            log(
                "Slot migration",
                job,
                " successfully received slot snapshot. Beginning incremental stream...",
                out,
            );
            (WaitingForPaused, "REQUEST-PAUSE")
        }
        (Replicating, ["REQUEST-PAUSE"]) => {
            log(
                "Pausing writes (remaining_repl_size is 0) to allow slot migration",
                job,
                " to finalize failover.",
                out,
            );
            job.paused_since = Some(now);
            (FailoverPaused, "PAUSED")
        }
        (WaitingForPaused, ["PAUSED"]) => (FailoverRequested, "REQUEST-FAILOVER"),
        (FailoverPaused, ["REQUEST-FAILOVER"]) => (FailoverGranted, "FAILOVER-GRANTED"),
        (FailoverRequested, ["FAILOVER-GRANTED"]) => {
            advance(job, now, FailoverGranted, out);
            node.take_over(job, now, out);
            log(
                "Slot migration",
                job,
                " completed successfully. This node is now the owner of the slots",
                out,
            );
            return finish(node, job, now, (Success, ""), out);
        }
        _ => return,
    };
    advance(job, now, state, out);
    job.send(now, answer, out);
}

pub(super) fn finish(
    node: &mut Node,
    job: &mut MigrationJob,
    now: Time,
    (state, message): (JobState, &str),
    out: &mut Outbox,
) {
    if job.is_import && !node.cluster.is_replica() {
        if state == Failed {
            advance(job, now, CleaningUp, out);
            log("Cleaning up slot migration", job, " after failed", out);
        }
        node.append_to_stream(
            now,
            syncslots(&format!("FINISH {} {} {message}", job.id, state.word())),
            out,
        );
    }
    advance(job, now, state, out);
    node.release_job(job, now, out);
    (job.ended, job.error) = (Some(now), message.to_owned());
    out.log.write_verbatim(
        if state == Failed { Warning } else { Notice },
        format_args!(
            "Slot migration {} finished. State: {}, Message: {}",
            describe(job),
            state.word(),
            message.trim_end()
        ),
    );
}

pub(super) fn fail(
    node: &mut Node,
    job: &mut MigrationJob,
    now: Time,
    why: &str,
    out: &mut Outbox,
) {
    finish(node, job, now, (Failed, why), out);
}

pub(super) fn cron(
    node: &mut Node,
    job: &mut MigrationJob,
    now: Time,
    is_silent: bool,
    out: &mut Outbox,
) {
    if job.paused_since.is_some_and(|since| since + longest_pause(node) < now) {
        let why = match job.state {
            FailoverGranted => {
                "Unpaused before migration completed (migration may have succeeded with lost writes)"
            }
            _ => "Unpaused before failover completed",
        };
        return fail(node, job, now, why, out);
    }
    if is_silent {
        return fail(node, job, now, "Timed out after too long with no interaction", out);
    }
    if job.state == WaitingToSnapshot {
        log("Beginning snapshot of slot migration", job, ".", out);
        job.child = node.begin_snapshot(job, now);
        log(&format!("Started child process {} for slot migration", job.child), job, "", out);
        advance(job, now, Snapshotting, out);
    }
    if job.finish_snapshot(node, now, out) {
        advance(job, now, Replicating, out);
        log("Slot migration", job, " snapshot finished, starting streaming.", out);
    }
}

pub(super) fn check_cluster(node: &mut Node, job: &mut MigrationJob, now: Time, out: &mut Outbox) {
    let is_replica = node.cluster.is_replica();
    if job.state == OccurringOnPrimary {
        if !is_replica {
            fail(node, job, now, "A failover occurred during slot import", out);
        }
    } else if job.is_import && is_replica {
        node.release_job(job, now, out);
        job.is_replicated = true;
        advance(job, now, OccurringOnPrimary, out);
    } else if job.state == FailoverGranted && node.is_owned_by(&job.slots, job.target) {
        log("Slot migration", job, " slots are now owned by target node.", out);
        finish(node, job, now, (Success, ""), out);
    } else if !node.is_owned_by(&job.slots, job.source) {
        let owner = if job.is_import { "source node" } else { "myself" };
        fail(node, job, now, &format!("Slots are no longer owned by {owner}"), out);
    }
}

impl Node {
    /// Handles, on a replica, its master's notice that an import has begun or ended.
    pub(in crate::node) fn follow_import(&mut self, now: Time, command: &Argv, out: &mut Outbox) {
        let words = message_of(command).unwrap_or_default();
        match &words.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            ["ESTABLISH", id, bounds @ ..] => {
                let Ok(id) = id.parse() else { return };
                let mut job =
                    MigrationJob::new(now, id, true, &read_bounds(bounds), [NodeId::ZERO; 2]);
                (job.state, job.is_replicated) = (OccurringOnPrimary, true);
                self.add_job(job, out, |_, job, out| {
                    log("New slot import job created:", job, ".", out)
                });
            }
            ["FINISH", id, state, message @ ..] => {
                let state = if *state == Success.word() { Success } else { Failed };
                if let Some(at) = self.slot_migrations.position(|job| job.id.to_string() == *id) {
                    self.with_job(at, out, |node, job, out| {
                        finish(node, job, now, (state, &message.join(" ")), out)
                    });
                }
            }
            _ => {}
        }
    }
}

/// How long the source may pause writes: twice `cluster-manual-failover-timeout`.
pub(super) fn longest_pause(node: &Node) -> Millis {
    Millis(2 * node.config.number("cluster-manual-failover-timeout").unwrap_or(0).unsigned_abs())
}
