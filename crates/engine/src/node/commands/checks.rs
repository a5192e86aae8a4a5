//! Receives client requests and runs the checks that precede a command, in Redis's order.
//!
//! The first check that fails determines the error. Invariants: unknown commands and arity are checked first;
//! redirection comes before `READONLY`, `MASTERDOWN` and `LOADING`; a request that is rejected inside `MULTI` makes the
//! transaction fail. In Redis: `processCommand` (server.c 7.0.15). Spec: redirections 1.

use super::Command;
use super::NO_REPLICAS_ERROR;
use super::acl_log::{Context, check_and_log};
use super::index::look_up;
use super::transactions::may_queue;
use super::users::Denial;
use crate::node::Node;
use crate::node::clients::{Blocked, Client, PauseKind, Queued};
use crate::node::io::{ConnId, Outbox};
use crate::node::journal::JournalEvent;
use crate::node::memory::OOM;
use crate::node::route::{Query, Route, route};
use bytes::Bytes;
use slotlab_common::model::config::Allowed;
use slotlab_common::primitives::request::{HTTP_WORDS, Limits, ProtocolError};
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Reply, Time};
use slotlab_keyspace::CommandError;
use slotlab_keyspace::arguments::is_keyword;
use slotlab_keyspace::row::CommandFlags;

/// Flags of commands that may be propagated to replicas.
const REPLICATES: CommandFlags = CommandFlags::WRITE.or(CommandFlags::MAY_REPLICATE);

/// The error for a command that arrives while the server loads its dataset.
pub(in crate::node) const LOADING: &str = "LOADING Redis is loading the dataset in memory";

impl Node {
    /// Handles a parsed request. It is queued if an earlier request of the client still awaits its reply.
    pub(in crate::node) fn client_request(
        &mut self,
        now: Time,
        conn: ConnId,
        argv: Argv,
        out: &mut Outbox,
    ) {
        let is_migrating = self.migrations.is_running();
        let Some(client) = self.clients.get_mut(conn) else { return };
        client.last_interaction = now;
        client.has_sent_request = true;
        let is_closing = client.is_closing();
        self.clients.stats.net_input += argv.encoded_len();
        let Some(client) = self.clients.get_mut(conn) else { return };
        if is_closing {
            return;
        }
        if is_migrating || client.blocked.is_some() || !client.queued_requests.is_empty() {
            client.queued_requests.push_back(argv);
            return;
        }
        self.begin_request(now, conn, argv, out);
    }

    fn begin_request(&mut self, now: Time, conn: ConnId, argv: Argv, out: &mut Outbox) {
        self.journal_request(conn, &argv);
        self.process(now, conn, argv, out);
    }

    /// Handles raw protocol bytes from a program outside the simulation. In Redis: `readQueryFromClient`.
    pub(in crate::node) fn client_bytes(
        &mut self,
        now: Time,
        conn: ConnId,
        bytes: &[u8],
        out: &mut Outbox,
    ) {
        let Some(client) = self.clients.get_mut(conn) else { return };
        client.last_interaction = now;
        client.has_sent_request = true;
        client.is_external = true;
        client.query_buffer.feed(bytes);
        let unread = client.query_buffer.rest().len() as u64;
        self.clients.stats.net_input += bytes.len() as u64;
        if self.config.query_buffer_limit < unread {
            self.clients.stats.over_query_limit += 1;
            return self.close_at_once(now, conn, out);
        }
        self.process_waiting(now, conn, out);
    }

    /// Runs the requests that were queued behind one that has just been answered. In Redis: `processInputBuffer`.
    pub(super) fn process_waiting(&mut self, now: Time, conn: ConnId, out: &mut Outbox) {
        loop {
            match self.next_request(conn) {
                Ok(None) => return,
                Ok(Some(argv)) => self.begin_request(now, conn, argv, out),
                Err(malformed) => {
                    self.reply(now, conn, Reply::Error(malformed.text()), out);
                    return self.disconnect(now, conn, out);
                }
            }
        }
    }

    /// The client's next request, unless the client or the whole process is blocked. Raw input is not parsed until
    /// then.
    fn next_request(&mut self, conn: ConnId) -> Result<Option<Argv>, ProtocolError> {
        let is_migrating = self.migrations.is_running();
        let is_open = self.users.is_open();
        let max_bulk_len = self.config.max_bulk_len;
        let Some(client) = self.clients.get_mut(conn) else { return Ok(None) };
        if is_migrating || client.blocked.is_some() || client.is_closing() {
            return Ok(None);
        }
        let must_log_in = !is_open && !client.authenticated;
        match client.queued_requests.pop_front() {
            Some(argv) => Ok(Some(argv)),
            None => client.query_buffer.next(Limits { must_log_in, max_bulk_len }),
        }
    }

    /// Checks one request, then runs, queues or rejects it.
    pub(super) fn process(&mut self, now: Time, conn: ConnId, argv: Argv, out: &mut Outbox) {
        if self.profile.rules().client_traffic
            && let Some(client) = self.clients.get_mut(conn)
        {
            client.details.bytes_in += argv.encoded_len();
            client.details.requests += 1;
        }
        self.check_and_run(now, conn, argv, out);
        let Some(client) = self.clients.get_mut(conn) else { return };
        if client.suppresses_replies() || client.reply_mode.skip_next {
            self.journal.push(JournalEvent::ReplySuppressed { conn });
        }
        if client.blocked.is_none() {
            client.reply_mode.next();
            client.reset_caching_flag();
        }
    }

    fn check_and_run(&mut self, now: Time, conn: ConnId, argv: Argv, out: &mut Outbox) {
        if argv.is_empty() {
            return;
        }
        if HTTP_WORDS.iter().any(|word| is_keyword(&argv[0], word)) {
            return self.close_at_once(now, conn, out);
        }
        let command = match look_up(self.profile, &argv) {
            Ok(command) => command,
            Err(error) => {
                if let Some(client) = self.clients.get_mut(conn) {
                    client.last_command = "NULL";
                }
                return self.refuse(now, conn, None, &error.to_string(), out);
            }
        };
        if let Some(client) = self.clients.get_mut(conn) {
            client.last_command = command.name;
        }
        if let Err(text) = self.may_run(conn, command, &argv) {
            return self.refuse(now, conn, Some(command), &text, out);
        }
        if let Err(denial) = check_and_log(self, now, conn, (command, &argv), Context::Client) {
            return self.refuse(
                now,
                conn,
                Some(command),
                &self.no_permission(conn, denial, command),
                out,
            );
        }
        match self.redirect(now, conn, command, &argv) {
            Route::Here => {}
            route => return self.reply_with_redirect(now, conn, command, &route, out),
        }
        if self.enforce_maxmemory(now, out) && self.needs_memory(conn, command) {
            return self.refuse(now, conn, Some(command), OOM, out);
        }
        if let Err(text) = self.may_run_now(now, conn, command) {
            return self.refuse(now, conn, Some(command), &text, out);
        }
        if self.is_postponed(now, conn, command) {
            return self.clients.block(conn, Blocked::Paused { argv });
        }
        self.run_or_queue(now, conn, command, argv, out);
    }

    fn run_or_queue(
        &mut self,
        now: Time,
        conn: ConnId,
        command: &'static Command,
        argv: Argv,
        out: &mut Outbox,
    ) {
        let Some(client) = self.clients.get_mut(conn) else { return };
        if let Some(transaction) = &mut client.transaction
            && !command.flags.has(CommandFlags::NEVER_QUEUED)
        {
            // In Redis: `queueMultiCommand`. If `EXEC` will fail anyway, the command is not queued, so its keys do not
            // affect the routing of `EXEC`.
            if !(transaction.broken || client.watch_broken) {
                transaction.commands.push(Queued {
                    flags: command.flags,
                    keys: command.keys,
                    argv,
                });
            }
            return self.reply(now, conn, Reply::Simple("QUEUED".into()), out);
        }
        self.run_for_client(now, conn, command, argv, out);
        self.end_of_request(conn, command);
    }

    /// ASKING lasts for one command, unless that began a transaction.
    fn end_of_request(&mut self, conn: ConnId, command: &'static Command) {
        let Some(client) = self.clients.get_mut(conn) else { return };
        if client.transaction.is_none() && command.name != "asking" {
            client.asking = false;
        }
    }

    /// The checks that precede redirection: arity, protected commands, authentication and `MULTI` restrictions.
    fn may_run(&self, conn: ConnId, command: &'static Command, argv: &Argv) -> Result<(), String> {
        // Not a row in `versions`: its handler looks commands up there, and the imports would form a cycle.
        let is_bare_getkeys = || {
            self.profile.rules().getkeys_takes_bare_command
                && argv.len() == 3
                && command.name.starts_with("command|getkeys")
        };
        if !command.accepts_arg_count(argv.len()) && !is_bare_getkeys() {
            return Err(CommandError::WrongArity(command.name.into()).to_string());
        }
        let Some(client) = self.clients.get(conn) else { return Ok(()) };
        let enabled = || {
            let option = format!("enable-{}-command", command.container());
            match self.config.get(&option).as_deref() {
                Some("local") => Allowed::Local.includes(client.peer.ip()),
                setting => setting == Some("yes"),
            }
        };
        if command.flags.has(CommandFlags::PROTECTED) && !enabled() {
            return Err(protected(command.container()));
        }
        let must_authenticate = !client.authenticated && !self.users.is_open();
        if must_authenticate && !command.flags.has(CommandFlags::NO_AUTH) {
            return Err("NOAUTH Authentication required.".into());
        }
        if client.transaction.is_some() { may_queue(self.profile, command) } else { Ok(()) }
    }

    /// Routes a request: decides whether this node serves it or replies with a cluster error.
    fn redirect(&self, now: Time, conn: ConnId, command: &'static Command, argv: &Argv) -> Route {
        if !self.config.cluster_enabled || !(command.may_have_keys() || command.name == "exec") {
            return Route::Here;
        }
        let Some(client) = self.clients.get(conn) else { return Route::Here };
        let mut query = Query {
            asking: client.asking || command.flags.has(CommandFlags::ASKING),
            readonly: client.readonly,
            is_write_command: command.flags.has(CommandFlags::WRITE),
            is_shard_pubsub: command.flags.has(CommandFlags::SHARD_CHANNELS),
            is_migrate: command.name == "migrate",
            ..Query::default()
        };
        match (&client.transaction, command.name) {
            (Some(transaction), "exec") => {
                for Queued { flags, keys, argv: words } in &transaction.commands {
                    query.writes |= flags.has(CommandFlags::WRITE);
                    let key_indices = keys.indices(words);
                    query.keys.extend(key_indices.into_iter().filter_map(|at| words.get(at)));
                }
            }
            (None, "exec") => return Route::Here,
            _ => {
                query.writes = query.is_write_command;
                let key_indices = command.keys.indices(argv);
                query.keys = key_indices.into_iter().filter_map(|at| argv.get(at)).collect();
            }
        }
        let rules = self.profile.rules();
        if command.name == "sunsubscribe" {
            if rules.sunsubscribe_anywhere {
                return Route::Here;
            }
            query.writes = rules.sunsubscribe_on_master;
        }
        let transaction = client.transaction.as_ref().filter(|_| rules.asks_at_exec);
        if command.name == "exec" && transaction.is_some_and(|it| it.broken) {
            return Route::Here;
        }
        let is_queued = transaction.is_some() && command.name != "exec";
        match self.route(now, &query) {
            Route::Ask { .. } | Route::TryAgain if is_queued => Route::Here,
            route => route,
        }
    }

    /// Routes a query using this node's cluster view and unexpired keys.
    pub(super) fn route(&self, now: Time, query: &Query<'_>) -> Route {
        let is_here = |key: &Bytes| {
            let entry = self.keyspace.get(key);
            entry.is_some_and(|entry| entry.expires.is_none_or(|at| now.unix_ms() <= at))
        };
        route(query, &self.cluster, &self.config, is_here)
    }

    /// Whether the command is rejected when the server is over `maxmemory`. Queuing any command in `MULTI` needs
    /// memory.
    fn needs_memory(&self, conn: ConnId, command: &'static Command) -> bool {
        let Some(client) = self.clients.get(conn) else { return false };
        let ends_transaction = ["exec", "discard", "quit", "reset"].contains(&command.name);
        all_flags(client, command).has(CommandFlags::DENYOOM)
            || client.transaction.is_some() && !ends_transaction
    }

    /// Whether `min-replicas-to-write` stops this master's writes.
    pub(super) fn has_too_few_replicas(&self) -> bool {
        self.replication.master().is_none()
            && self.replication.good_replicas() < self.config.min_replicas_to_write
            && 0 < self.config.min_replicas_max_lag
    }

    /// The checks that follow redirection, which depend on the state of the server and the connection.
    fn may_run_now(
        &self,
        now: Time,
        conn: ConnId,
        command: &'static Command,
    ) -> Result<(), String> {
        let Some(client) = self.clients.get(conn) else { return Ok(()) };
        let flags = all_flags(client, command);
        let writes = flags.has(CommandFlags::WRITE);
        let is_replica = self.replication.master().is_some();
        let config = &self.config;
        if writes && self.has_too_few_replicas() {
            return Err(NO_REPLICAS_ERROR.into());
        }
        if writes && is_replica && config.replica_read_only {
            return Err(CommandError::ReadOnlyReplica.to_string());
        }
        let subscribed = self.clients.subscriptions.count(conn) != 0;
        let is_resp2 = client.protocol == Protocol::Resp2;
        if subscribed && is_resp2 && !command.flags.has(CommandFlags::WHILE_SUBSCRIBED) {
            return Err(format!(
                "ERR Can't execute '{}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / \
                 RESET are allowed in this context",
                command.name
            ));
        }
        let stale = is_replica && !self.replication.link_is_up();
        if stale && !config.replica_serve_stale_data && !command.flags.has(CommandFlags::STALE) {
            return Err("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set \
                        to 'no'."
                .into());
        }
        if self.is_loading(now) && !command.flags.has(CommandFlags::LOADING) {
            return Err(LOADING.into());
        }
        if self.clients.is_monitor(conn) && flags.has(REPLICATES.or(CommandFlags::READONLY)) {
            return Err("ERR Replica can't interact with the keyspace".into());
        }
        Ok(())
    }

    /// Whether the command must wait because clients are paused.
    fn is_postponed(&self, now: Time, conn: ConnId, command: &'static Command) -> bool {
        let by_failover = self.writes_are_paused(now).then_some(PauseKind::Writes);
        let paused = self.clients.paused(now).max(by_failover);
        if self.replication.is_replica_link(conn) || self.clients.is_monitor(conn) {
            return false;
        }
        match paused {
            None => false,
            Some(PauseKind::Everything) => true,
            Some(PauseKind::Writes) => {
                let client = self.clients.get(conn);
                client.map_or(command.flags, |client| all_flags(client, command)).has(REPLICATES)
            }
        }
    }

    /// Replies with `MOVED`, `ASK` or another routing error. In Redis: `clusterRedirectClient`.
    fn reply_with_redirect(
        &mut self,
        now: Time,
        conn: ConnId,
        command: &'static Command,
        route: &Route,
        out: &mut Outbox,
    ) {
        self.clients.stats.count_rejected(command.name);
        if let Some(client) = self.clients.get_mut(conn) {
            match &mut client.transaction {
                Some(_) if command.name == "exec" => client.discard(),
                Some(transaction) => transaction.broken = true,
                None => {}
            }
        }
        self.reply(now, conn, Reply::error(route.to_string()), out);
        self.end_of_request(conn, command);
    }

    fn no_permission(&self, conn: ConnId, denial: Denial, command: &Command) -> String {
        let user = self
            .clients
            .get(conn)
            .filter(|_| matches!(denial, Denial::Command) && self.profile.rules().names_acl_user);
        let user_label = user.map_or("this user".into(), |client| {
            format!("User {}", String::from_utf8_lossy(&client.user))
        });
        let denied_action = match denial {
            Denial::Command => format!("run the '{}' command", command.name),
            Denial::Key(_) => "access one of the keys used as arguments".into(),
            Denial::Channel(_) => "access one of the channels used as arguments".into(),
        };
        format!("NOPERM {user_label} has no permissions to {denied_action}")
    }

    /// Rejects a request with an error, and marks an open transaction as failed. In Redis: `rejectCommand`.
    fn refuse(
        &mut self,
        now: Time,
        conn: ConnId,
        command: Option<&'static Command>,
        text: &str,
        out: &mut Outbox,
    ) {
        let mut text = text.to_string();
        if let Some(command) = command {
            self.clients.stats.count_rejected(command.name);
        }
        if let Some(client) = self.clients.get_mut(conn) {
            match &mut client.transaction {
                _ if command.is_some_and(|command| command.name == "exec") => {
                    let reason = text.trim_start_matches("ERR ");
                    text = format!("EXECABORT Transaction discarded because of: {reason}");
                    client.discard();
                }
                Some(transaction) => transaction.broken = true,
                None => client.asking = false,
            }
        }
        self.reply(now, conn, Reply::error(text), out);
    }
}

/// The error for a protected command that the configuration has not enabled.
fn protected(option: &str) -> String {
    let name = option.to_ascii_uppercase();
    format!(
        "ERR {name} command not allowed. If the enable-{option}-command option is set to \"local\", \
         you can run it from a local connection, otherwise you need to set this option in the \
         configuration file, and then restart the server."
    )
}

/// A command's flags. For `EXEC`, they are combined with those of all queued commands.
fn all_flags(client: &Client, command: &Command) -> CommandFlags {
    let transaction = client.transaction.as_ref().filter(|_| command.name == "exec");
    let queued = transaction.iter().flat_map(|transaction| &transaction.commands);
    queued.fold(command.flags, |flags, queued| flags.or(queued.flags))
}
