//! Atomic migration in Redis 8.8: the target asks for the slots on two connections, and retries until it has them.
//!
//! In Redis: cluster_asm.c.

use super::job::JobState::{
    AccumulateBuffer, AuthReply, Canceled, Completed, Connecting, Failed, HandshakeReply,
    InitRdbChannel, SendBulkAndStream, SendStream, StreamEof, SyncslotsReply, WaitRdbChannel,
    WaitStreamEof,
};
use super::job::{MigrationJob, send_message};
use super::read_bounds;
use crate::node::Node;
use crate::node::cluster::PeerIx;
use crate::node::dataset::log_fork_cow;
use crate::node::io::{ConnId, Outbox};
use crate::node::log::Level::{Notice, Warning};
use slotlab_common::primitives::{Millis, Time};

pub(super) const NOT_STABLE: &str =
    "ERR all slot states must be STABLE to start a slot migration task.";
pub(super) const ON_REPLICA: &str = "ERR slot migration not allowed on replica.";

/// The job's name in log lines, such as `Import task <id>`.
fn title(job: &MigrationJob) -> String {
    format!("{} task {}", if job.is_import { "Import" } else { "Migrate" }, job.id)
}

fn log(out: &mut Outbox, text: impl std::fmt::Display) {
    out.log.write(Notice, text);
}

fn log_event(job: &MigrationJob, event: &str, suffix: &str, out: &mut Outbox) {
    log(out, format_args!("{} {event} for slots: {}{suffix}", title(job), job.ranges));
}

pub(super) fn log_created(job: &MigrationJob, out: &mut Outbox) {
    log(
        out,
        format_args!(
            "{} created: src={}, dest={}, slots={}",
            title(job),
            job.source,
            job.target,
            job.ranges
        ),
    );
}

fn peer_address(node: &Node, job: &MigrationJob) -> String {
    let address =
        node.cluster.find(&job.peer()).and_then(|peer| node.cluster.peer(peer).client_addr());
    address.map(|address| address.to_string()).unwrap_or_default()
}

/// Starts an import attempt on the target, from the current owner of the slots.
pub(super) fn start(node: &mut Node, job: &mut MigrationJob, now: Time, out: &mut Outbox) {
    let Some(owner) = node.sole_owner(&job.slots).filter(|owner| *owner != PeerIx::MYSELF) else {
        return cancel(node, job, now, "slots configuration updated", out);
    };
    let source = node.cluster.peer(owner).id();
    if std::mem::replace(&mut job.source, source) != source {
        log(
            out,
            format_args!(
                "{} source node changed: slots={}, new_source={source}",
                title(job),
                job.ranges
            ),
        );
    }
    log_event(job, "started", &format!(", source address: {}", peer_address(node, job)), out);
    (job.state, job.started, job.last_received) = (Connecting, now, now);
    job.conn = node.connect_job(job, out);
    if job.conn.is_none() {
        fail(node, job, now, "Main channel - Failed to connect to source node", out);
    }
}

pub(super) fn connected(job: &mut MigrationJob, now: Time, conn: ConnId, out: &mut Outbox) {
    if job.conn == Some(conn) {
        job.state = AuthReply;
        job.send(now, "AUTH", out);
    } else {
        log(
            out,
            format_args!(
                "RDB channel connection to source node {} established, waiting for AUTH reply...",
                job.source
            ),
        );
        job.send_on(job.rdb_conn, now, "AUTH", out);
    }
}

pub(super) fn disconnected(
    node: &mut Node,
    job: &mut MigrationJob,
    now: Time,
    (conn, connect_error): (ConnId, Option<&str>),
    out: &mut Outbox,
) {
    match (job.state, connect_error) {
        // The target closes when it takes over; the source learns the result from the bus.
        (StreamEof, _) => job.conn = job.conn.filter(|main_conn| *main_conn != conn),
        (_, Some(connect_error)) => fail(
            node,
            job,
            now,
            &format!("Main channel - Failed to sync with source node: {connect_error}"),
            out,
        ),
        (AccumulateBuffer, None) => fail(node, job, now, "RDB channel - Connection is closed", out),
        _ => fail(node, job, now, "Main channel - Connection is closed", out),
    }
}

/// Handles, on the source, a message on a connection that has no job yet.
pub(super) fn accept(
    node: &mut Node,
    now: Time,
    conn: ConnId,
    words: &[&str],
    out: &mut Outbox,
) -> Result<(), String> {
    match words {
        ["AUTH" | "CONF"] => send_message(conn, "OK", out),
        ["SYNC", id, target, bounds @ ..] => {
            let (Ok(id), Ok(target)) = (id.parse(), target.parse()) else { return Ok(()) };
            let mut job = MigrationJob::new(
                now,
                id,
                false,
                &read_bounds(bounds),
                [node.cluster.myself(), target],
            );
            check_export(node, &job)?;
            (job.state, job.conn) = (WaitRdbChannel, Some(conn));
            node.add_job(job, out, |node, job, out| {
                log_created(job, out);
                let (address, keys) = (peer_address(node, job), node.count_keys(&job.slots));
                log_event(
                    job,
                    "started",
                    &format!(", destination address: {address}, (number of keys at start: {keys})"),
                    out,
                );
                job.record_message(now, false, "SYNC");
                job.send(now, "OK", out);
            });
        }
        ["RDBCHANNEL", id] => {
            let at = node
                .slot_migrations
                .position(|job| job.state == WaitRdbChannel && job.id.to_string() == *id);
            node.with_job(
                at.ok_or("ERR No slot migration task in progress")?,
                out,
                |node, job, out| send_snapshot(node, job, now, conn, out),
            );
        }
        ["ESTABLISH", ..] => return Err("ERR syntax error".into()),
        _ => {}
    }
    Ok(())
}

fn check_export(node: &Node, job: &MigrationJob) -> Result<(), &'static str> {
    if node.cluster.is_replica() {
        Err(ON_REPLICA)
    } else if node.has_open_slots() {
        Err(NOT_STABLE)
    } else if node.sole_owner(&job.slots) != Some(PeerIx::MYSELF) {
        Err("ERR This node is not the owner of the slots")
    } else if node.slot_migrations.is_active {
        Err("ERR Another ASM task is already in progress")
    } else {
        Ok(())
    }
}

fn send_snapshot(
    node: &mut Node,
    job: &mut MigrationJob,
    now: Time,
    conn: ConnId,
    out: &mut Outbox,
) {
    (job.state, job.rdb_conn) = (SendBulkAndStream, Some(conn));
    job.record_message(now, false, "RDBCHANNEL");
    job.send_on(job.rdb_conn, now, "SLOTSSNAPSHOT", out);
    job.child = node.begin_snapshot(job, now);
    log(
        out,
        "Starting BGSAVE for SYNC with target: slot migration destination socket (rdb-channel)",
    );
    out.log.write_verbatim(
        Notice,
        format_args!(
            "Background RDB transfer started by pid {} to slot migration destination socket",
            job.child
        ),
    );
    end_snapshot(node, job, now, out);
}

fn end_snapshot(node: &mut Node, job: &mut MigrationJob, now: Time, out: &mut Outbox) {
    if job.finish_snapshot(node, now, out) {
        job.state = SendStream;
        log_fork_cow(&mut out.log, job.child, "RDB");
        log(out, "Background RDB transfer terminated with success");
    }
}

/// Handles a message from the job's other node.
pub(super) fn receive(
    node: &mut Node,
    job: &mut MigrationJob,
    now: Time,
    words: &[&str],
    out: &mut Outbox,
) {
    let log_reply = |to: &str, what: &str, out: &mut Outbox| {
        log(out, format_args!("Source node replied to {to}, {what} can continue..."))
    };
    match (job.state, words) {
        (_, ["ERROR", text @ ..]) => {
            let why = format!(
                "Main channel - Failed to sync with source node: Error reply to CLUSTER SYNCSLOTS SYNC from the source: -{}",
                text.join(" ")
            );
            fail(node, job, now, &why, out);
        }
        (AuthReply, ["OK"]) => {
            log_reply("AUTH command", "syncslots", out);
            job.state = HandshakeReply;
            job.send(now, "CONF", out);
        }
        (HandshakeReply, ["OK"]) => {
            log_reply("SYNCSLOTS CONF command", "syncslots", out);
            job.state = SyncslotsReply;
            job.send(now, &format!("SYNC {} {} {}", job.id, job.target, job.bounds()), out);
        }
        (SyncslotsReply, ["OK"]) => {
            log_reply("SYNCSLOTS SYNC", "syncslots", out);
            (job.state, job.rdb_conn) = (InitRdbChannel, node.connect_job(job, out));
        }
        (InitRdbChannel, ["OK"]) => {
            log_reply("AUTH command", "syncslots rdb channel operation", out);
            job.send_on(job.rdb_conn, now, &format!("RDBCHANNEL {}", job.id), out);
        }
        (InitRdbChannel, ["SLOTSSNAPSHOT"]) => {
            log_reply("SLOTSSNAPSHOT", "syncing slots snapshot", out);
            job.state = AccumulateBuffer;
        }
        (AccumulateBuffer, ["SNAPSHOT-EOF"]) => acknowledge(job, now, out),
        (SendStream, ["ACK"]) => pause(node, job, now, out),
        (WaitStreamEof, ["STREAM-EOF"]) => {
            log(out, "CLUSTER SYNCSLOTS STREAM-EOF received when waiting for STREAM-EOF");
            log(out, format_args!("{} is ready to takeover slots: {}", title(job), job.ranges));
            node.take_over(job, now, out);
            complete(node, job, now, out);
        }
        _ => {}
    }
}

fn acknowledge(job: &mut MigrationJob, now: Time, out: &mut Outbox) {
    let bytes: u64 = job.stream.iter().map(|command| command.encoded_len()).sum();
    log(out, "RDB channel snapshot transfer completed for the import task.");
    log(
        out,
        format_args!("Starting to stream accumulated buffer for the import task ({bytes} bytes)"),
    );
    log(
        out,
        format_args!(
            "Successfully streamed accumulated buffer for the import task, applied offset: {bytes}"
        ),
    );
    job.state = WaitStreamEof;
    job.send(now, "ACK", out);
}

fn pause(node: &Node, job: &mut MigrationJob, now: Time, out: &mut Outbox) {
    let threshold = node.config.number("cluster-slot-migration-handoff-max-lag-bytes").unwrap_or(0);
    log(
        out,
        format_args!(
            "The applied offset lag 0 is less than the threshold {threshold}, pausing writes for slot handoff"
        ),
    );
    log_event(job, "preparing to handoff", "", out);
    log(out, "Slot migration command stream drained, sending STREAM-EOF to the destination");
    (job.state, job.paused_since, job.keys) = (StreamEof, Some(now), node.count_keys(&job.slots));
    job.send(now, "STREAM-EOF", out);
}

fn complete(node: &mut Node, job: &mut MigrationJob, now: Time, out: &mut Outbox) {
    node.release_job(job, now, out);
    (job.state, job.ended, job.error) = (Completed, Some(now), String::new());
    let verb = if job.is_import { "imported" } else { "migrated" };
    log_event(job, "completed", &format!(" ({verb} {} keys)", job.keys), out);
    if !job.is_import {
        log_trim(job, job.keys, out);
    }
}

fn log_trim(job: &MigrationJob, keys: usize, out: &mut Outbox) {
    log(
        out,
        format_args!("Background trim started for slots: {} to trim {keys} keys.", job.ranges),
    );
}

/// Fails the current attempt. An import stays active so that it is retried.
fn fail(node: &mut Node, job: &mut MigrationJob, now: Time, why: &str, out: &mut Outbox) {
    let channel = match job.state {
        AccumulateBuffer | SendBulkAndStream => "rdbchannel-transfer",
        WaitStreamEof | SendStream | StreamEof => "completed",
        _ => "none",
    };
    job.error = format!("{why} (state: {}, rdb_channel_state: {channel})", job.state.word());
    out.log.write(
        Warning,
        format_args!("{} failed: slots={}, err={}", title(job), job.ranges, job.error),
    );
    log_event(job, "failed", "", out);
    if job.is_import {
        log_trim(job, job.snapshot.len(), out);
    }
    node.release_job(job, now, out);
    (job.state, job.ended) = (Failed, (!job.is_import).then_some(now));
}

pub(super) fn cancel(
    node: &mut Node,
    job: &mut MigrationJob,
    now: Time,
    reason: &str,
    out: &mut Outbox,
) {
    fail(node, job, now, &format!("Cancelled due to {reason}"), out);
    (job.state, job.ended) = (Canceled, Some(now));
}

pub(super) fn cron(
    node: &mut Node,
    job: &mut MigrationJob,
    now: Time,
    (new_second, is_silent): (bool, bool),
    out: &mut Outbox,
) {
    let timeout = node
        .config
        .number("cluster-slot-migration-write-pause-timeout")
        .unwrap_or(0)
        .unsigned_abs();
    if job
        .paused_since
        .is_some_and(|since| Millis(timeout) < Millis(now.micros_since(since) / 1000))
    {
        let why = format!(
            "Write pause timeout during slot handoff: destination did not take ownership within {timeout} ms."
        );
        fail(node, job, now, &why, out);
    } else if is_silent {
        fail(node, job, now, "Connection timeout", out);
    } else if job.state == Failed && new_second {
        job.retries += 1;
        start(node, job, now, out);
    } else {
        end_snapshot(node, job, now, out);
    }
}

pub(super) fn check_cluster(node: &mut Node, job: &mut MigrationJob, now: Time, out: &mut Outbox) {
    if job.state == StreamEof && node.is_owned_by(&job.slots, job.target) {
        complete(node, job, now, out);
    } else if node.cluster.is_replica() {
        cancel(node, job, now, "switching to replica", out);
    } else if node.cluster.in_manual_failover() {
        cancel(node, job, now, "manual failover", out);
    } else if job.state != Failed && !node.is_owned_by(&job.slots, job.source) {
        fail(node, job, now, "Cancelled due to slots configuration updated", out);
    }
}
