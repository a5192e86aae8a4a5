//! Graceful shutdown on `SIGTERM` and `SHUTDOWN`.
//!
//! A master first lets its replicas catch up: it pauses writes and waits up to `shutdown-timeout` until they have
//! acknowledged the whole stream. Then it writes its files and exits. No replica is promoted, except with Valkey's
//! `FAILOVER` option; the other nodes detect the exit as they would a crash.
//!
//! In Redis: `prepareForShutdown`, `isReadyToShutdown`, `finishShutdown`. Spec: replication 9.

use crate::node::Node;
use crate::node::clients::{PauseKind, PausePurpose};
use crate::node::io::{ConnId, Effect, Outbox};
use crate::node::log::Level::{Notice, Warning};
use crate::node::log::LogWriter;
use crate::node::persistence::Persistence;
use crate::node::replication::GETACK;
use slotlab_common::model::server_event::ManualMode;
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::{Argv, Millis, Reply, Time};

/// The options of `SHUTDOWN`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct ShutdownFlags {
    /// `SAVE`: a snapshot even without save points.
    pub save: bool,
    /// `NOSAVE`: no snapshot even with save points.
    pub nosave: bool,
    /// `NOW`: replicas are not waited for.
    pub now: bool,
    /// `FORCE`: errors do not stop it.
    pub force: bool,
    /// `FAILOVER`: a replica that is in sync takes over.
    pub failover: bool,
}

/// The state of a shutdown in progress.
#[derive(Clone, Copy, Debug)]
pub(super) enum Shutdown {
    /// `SIGTERM` was received; the next cron tick starts the shutdown.
    Signalled,
    /// Waiting for replicas to catch up, at most until `until`.
    Waiting { until: Time, flags: ShutdownFlags, requester: Option<ConnId> },
}

impl Node {
    /// Handles `SIGTERM`. In Redis: `sigShutdownHandler`.
    pub(in crate::node) fn shutdown_requested(&mut self, out: &mut Outbox) {
        let text = "Received SIGTERM scheduling shutdown...";
        out.log.write_as(LogWriter::Signal, Warning, text);
        self.shutdown.get_or_insert(Shutdown::Signalled);
    }

    /// Handles `SHUTDOWN`. On success there is no reply: the connection closes when the process exits.
    pub(in crate::node) fn shutdown_command(
        &mut self,
        now: Time,
        conn: ConnId,
        argv: &Argv,
        out: &mut Outbox,
    ) -> Option<Reply> {
        let Some(request) = parse(argv, self.profile.rules().shutdown_failover) else {
            return Some(Reply::error("ERR syntax error"));
        };
        let ShutdownRequest::ShutDown(flags) = request else {
            return Some(self.abort_shutdown(now, out));
        };
        if self.shutdown.is_none() {
            self.prepare_shutdown(now, flags, Some(conn), out);
        }
        None
    }

    /// Handles `SHUTDOWN ABORT`. The client that requested the shutdown gets an error, and the aborting client `OK`.
    fn abort_shutdown(&mut self, now: Time, out: &mut Outbox) -> Reply {
        let Some(shutdown) = self.shutdown.take() else {
            return Reply::error("ERR No shutdown in progress.");
        };
        self.clients.unpause(PausePurpose::Shutdown);
        out.log.write(Notice, "Shutdown manually aborted.");
        if let Shutdown::Waiting { requester: Some(conn), .. } = shutdown {
            let text = "ERR Errors trying to SHUTDOWN. Check logs.";
            self.reply(now, conn, Reply::error(text), out);
        }
        Reply::OK
    }

    pub(super) fn advance_shutdown(&mut self, now: Time, out: &mut Outbox) {
        match self.shutdown {
            None => {}
            Some(Shutdown::Signalled) => {
                let words = self.config.get("shutdown-on-sigterm").unwrap_or_default();
                let [save, nosave, at_once, force, failover] =
                    ["save", "nosave", "now", "force", "failover"]
                        .map(|flag| words.split(' ').any(|it| it == flag));
                self.prepare_shutdown(
                    now,
                    ShutdownFlags { save, nosave, now: at_once, force, failover },
                    None,
                    out,
                )
            }
            Some(Shutdown::Waiting { until, flags, .. })
                if until <= now || self.replication.all_caught_up() =>
            {
                self.finish_shutdown(now, flags, out);
            }
            Some(Shutdown::Waiting { .. }) => {}
        }
    }

    fn prepare_shutdown(
        &mut self,
        now: Time,
        flags: ShutdownFlags,
        requester: Option<ConnId>,
        out: &mut Outbox,
    ) {
        match requester.filter(|_| self.profile.rules().logs_requests) {
            Some(conn) => out.log.write(
                Notice,
                format_args!(
                    "User requested shutdown... (user request from '{}')",
                    self.requester(conn)
                ),
            ),
            None => out.log.write(Warning, "User requested shutdown..."),
        }
        let timeout = Millis::from_s(self.config.shutdown_timeout);
        if flags.now || timeout == Millis(0) || self.replication.all_caught_up() {
            return self.finish_shutdown(now, flags, out);
        }
        let until = now + timeout;
        self.shutdown = Some(Shutdown::Waiting { until, flags, requester });
        self.clients.pause(PausePurpose::Shutdown, PauseKind::Writes, Time(u64::MAX));
        self.append_control_command(now, GETACK, out);
        out.log.write(Notice, "Waiting for replicas before shutting down.");
    }

    fn finish_shutdown(&mut self, now: Time, flags: ShutdownFlags, out: &mut Outbox) {
        self.in_replication(now, out, |replication, cx| replication.log_lagging_replicas(cx));
        if self.config.appendonly {
            out.log.write(Notice, "Calling fsync() on the AOF file.");
        }
        if flags.save || !(flags.nosave || self.config.save.is_empty()) {
            out.log.write(Notice, "Saving the final RDB snapshot before exiting.");
            self.in_persistence(now, out, Persistence::save_and_log);
        }
        if flags.failover && self.config.cluster_enabled && !self.cluster.is_replica() {
            self.hand_over_to_replica(out);
        }
        if self.config.cluster_enabled && self.profile.rules().saves_nodes_at_exit {
            out.log.write(Notice, "Saving the cluster configuration file before exiting.");
            self.cluster.save_config();
        }
        out.log.write(Warning, "Redis is now ready to exit, bye bye...");
        out.effects.push(Effect::Exit { code: 0 });
    }

    /// Asks a replica that has the whole stream to start a forced failover.
    fn hand_over_to_replica(&mut self, out: &mut Outbox) {
        let Some((conn, address, port)) = self.replication.replicas_in_sync().next() else {
            return out.log.write(
                Notice,
                "Unable to find a replica to perform the auto failover on shutdown.",
            );
        };
        let replicas = || self.cluster.me().replicas().map(|ix| self.cluster.peer(ix));
        // Behind NAT a replica's two addresses differ.
        let matching = replicas().find(|peer| {
            peer.port() == port && peer.ip().is_some_and(|ip| ip.to_string() == address)
        });
        let id = matching
            .or_else(|| replicas().next())
            .map(|peer| peer.id())
            .unwrap_or(slotlab_common::primitives::NodeId::ZERO);
        out.log.write(Notice, format_args!("Perform auto failover to replica {id} on shutdown."));
        out.send_client(conn, ClientData::Request(Argv::from("CLUSTER FAILOVER FORCE")));
    }

    /// Handles, on a replica, the `CLUSTER FAILOVER FORCE` that its master sends when it shuts down.
    pub(super) fn handle_master_failover_request(&mut self, now: Time, out: &mut Outbox) {
        let Some(master) = self.replication.master().filter(|_| self.cluster.is_replica()) else {
            return;
        };
        let first_new_line = out.log.lines.len();
        self.in_cluster(now, out, |cluster, cx| {
            cluster.begin_manual_failover(ManualMode::Force, cx)
        });
        if let Some(line) = out.log.lines.get_mut(first_new_line) {
            let client = format!(
                "id=0 addr={master} laddr=0.0.0.0:0 fd=8 name=*redacted* user=*redacted* lib-name= lib-ver="
            );
            line.text = format!(
                "Forced failover primary request accepted (primary request from '{client}')."
            );
        }
    }
}

enum ShutdownRequest {
    Abort,
    ShutDown(ShutdownFlags),
}

/// Parses the options of `SHUTDOWN`. `None` is a syntax error.
fn parse(argv: &Argv, has_failover: bool) -> Option<ShutdownRequest> {
    let mut flags = ShutdownFlags::default();
    let mut abort = false;
    for word in &argv[1..] {
        match word.to_ascii_lowercase().as_slice() {
            b"save" => flags.save = true,
            b"nosave" => flags.nosave = true,
            b"now" => flags.now = true,
            b"force" => flags.force = true,
            b"failover" if has_failover => flags.failover = true,
            b"abort" => abort = true,
            _ => return None,
        }
    }
    match abort {
        _ if flags.save && flags.nosave => None,
        true if flags != ShutdownFlags::default() => None,
        true => Some(ShutdownRequest::Abort),
        false => Some(ShutdownRequest::ShutDown(flags)),
    }
}
