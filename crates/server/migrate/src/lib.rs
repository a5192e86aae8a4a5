//! The source node's side of `MIGRATE`: sends keys to the target with `RESTORE` and collects the replies. One migration
//! runs at a time.
//!
//! This crate only reads keys; the resulting [`Migrated`] tells the caller which to delete. Connections to targets are
//! cached for ten seconds. In Redis: `migrateCommand`, `migrateGetSocket` (cluster.c). Spec: commands 4.

use bytes::Bytes;
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::{Argv, Millis, Reply, Time};
use slotlab_context::io::{ConnId, Outbox, Port};
use slotlab_context::step::StepContext;
use slotlab_keyspace::{Keyspace, dump};
use std::collections::BTreeMap;
use std::net::SocketAddr;

/// Cached connections that have been idle for more than this many seconds are closed. This is checked once a second.
const CACHED_FOR_S: u64 = 10;

/// The migration under way, and connections that may be used again.
#[derive(Clone, Debug, Default)]
pub struct Migrations {
    running: Option<Migration>,
    cached: BTreeMap<SocketAddr, Cached>,
}

#[derive(Clone, Copy, Debug)]
struct Cached {
    conn: ConnId,
    /// The database selected on this connection; `None` after an error.
    db: Option<i64>,
    used: Time,
}

/// A MIGRATE that waits for the target.
#[derive(Clone, Debug)]
struct Migration {
    client: ConnId,
    argv: Argv,
    conn: ConnId,
    target: SocketAddr,
    until: Time,
    connected: bool,
    request: MigrateRequest,
    /// The commands whose replies are outstanding, in order.
    expected: std::collections::VecDeque<Expected>,
    acknowledged: Vec<Bytes>,
    first_error: Option<String>,
    /// Whether `AUTH` or `SELECT` failed. No key is then deleted here, even if the target restores it.
    setup_failed: bool,
}

#[derive(Clone, Debug)]
enum Expected {
    Auth,
    Select,
    Key(Bytes),
}

/// The parsed arguments of `MIGRATE`.
#[derive(Clone, Debug)]
pub struct MigrateRequest {
    /// The database that the target is to select.
    pub db: i64,
    /// `COPY`: do not delete the keys from the source.
    pub copy: bool,
    /// `REPLACE`: overwrite keys that exist on the target.
    pub replace: bool,
    /// The arguments for `AUTH`: an optional user name and a password. Empty to skip authentication.
    pub auth: Vec<Bytes>,
    /// The keys that were named, whether they exist or not.
    pub keys: Vec<Bytes>,
    /// How long to wait for the target.
    pub timeout: Millis,
}

/// The result of a finished `MIGRATE`, successful or not.
pub struct Migrated {
    /// The client that sent the command.
    pub client: ConnId,
    /// The command as it was sent.
    pub argv: Argv,
    /// The keys that the target accepted and the source must delete. Empty with `COPY`.
    pub moved_keys: Vec<Bytes>,
    /// The reply to send to the client.
    pub reply: Reply,
}

impl Migration {
    fn end(self, reply: Reply) -> Migrated {
        let moved_keys = if self.request.copy { Vec::new() } else { self.acknowledged };
        Migrated { client: self.client, argv: self.argv, moved_keys, reply }
    }

    fn fail(self) -> Migrated {
        // Redis does not wait for the connection, so a refused one shows up as a write error.
        let verb = if self.connected { "reading" } else { "writing" };
        self.end(Reply::error(format!("IOERR error or timeout {verb} to target instance")))
    }
}

impl Migrations {
    /// Whether a migration is in progress, which blocks the server.
    pub fn is_running(&self) -> bool {
        self.running.is_some()
    }
    /// The number of cached connections.
    pub fn cached(&self) -> usize {
        self.cached.len()
    }
    /// Whether `conn` is one of its connections.
    pub fn owns(&self, conn: ConnId) -> bool {
        self.running.as_ref().is_some_and(|migration| migration.conn == conn)
            || self.cached.values().any(|cached| cached.conn == conn)
    }

    /// Starts a migration for a client's command. Returns the result if it finishes at once.
    pub fn begin(
        &mut self,
        (client, argv): (ConnId, Argv),
        target: SocketAddr,
        request: MigrateRequest,
        cx: &mut StepContext<'_, &Keyspace>,
    ) -> Option<Migrated> {
        let cached = self.cached.get(&target).copied();
        let conn =
            cached.map_or_else(|| cx.out.connect(target, Port::Client), |cached| cached.conn);
        self.running = Some(Migration {
            client,
            argv,
            conn,
            target,
            until: cx.now + request.timeout,
            connected: cached.is_some(),
            request,
            expected: std::collections::VecDeque::new(),
            acknowledged: Vec::new(),
            first_error: None,
            setup_failed: false,
        });
        self.send_keys(cached?.db, cx)
    }

    /// Sends the keys once the connection to the target is established.
    pub fn connected(&mut self, cx: &mut StepContext<'_, &Keyspace>) -> Option<Migrated> {
        self.running.as_mut()?.connected = true;
        self.send_keys(None, cx)
    }

    fn send_keys(
        &mut self,
        selected_db: Option<i64>,
        cx: &mut StepContext<'_, &Keyspace>,
    ) -> Option<Migrated> {
        let (now, is_cluster) = (cx.now, cx.config.cluster_enabled);
        let migration = self.running.as_mut()?;
        let request = &migration.request;
        let mut send = |words: Argv| cx.out.send_client(migration.conn, ClientData::Request(words));
        if !request.auth.is_empty() {
            send(Argv::new(std::iter::once(Bytes::from("AUTH")).chain(request.auth.clone())));
            migration.expected.push_back(Expected::Auth);
        }
        if selected_db != Some(request.db) {
            send(Argv::new([Bytes::from("SELECT"), Bytes::from(request.db.to_string())]));
            migration.expected.push_back(Expected::Select);
        }
        for key in &request.keys {
            let Some(entry) = cx.others.get(key) else { continue };
            let ttl = entry.expires.map_or(0, |at| at.saturating_sub(now.unix_ms()).max(1));
            let name = if is_cluster { "RESTORE-ASKING" } else { "RESTORE" };
            let ttl = Bytes::from(ttl.to_string());
            let mut words = vec![
                Bytes::from(name),
                key.clone(),
                ttl,
                dump::dump_in(cx.config.profile().rules(), &entry.value),
            ];
            if request.replace {
                words.push(Bytes::from("REPLACE"));
            }
            send(Argv::new(words));
            migration.expected.push_back(Expected::Key(key.clone()));
        }
        self.finish_if_done(now)
    }

    /// Handles one reply from the target. Returns the result after the last one.
    pub fn handle_reply(&mut self, now: Time, reply: &Reply) -> Option<Migrated> {
        let migration = self.running.as_mut()?;
        let error = reply.as_error().map(str::to_string);
        match migration.expected.pop_front() {
            Some(Expected::Key(key)) if error.is_none() && !migration.setup_failed => {
                migration.acknowledged.push(key);
            }
            Some(Expected::Auth | Expected::Select) => migration.setup_failed |= error.is_some(),
            Some(Expected::Key(_)) | None => {}
        }
        migration.first_error = migration.first_error.take().or(error);
        self.finish_if_done(now)
    }

    fn finish_if_done(&mut self, now: Time) -> Option<Migrated> {
        let migration = self.running.take_if(|migration| migration.expected.is_empty())?;
        let db = migration.first_error.is_none().then_some(migration.request.db);
        let cached = Cached { conn: migration.conn, db, used: now };
        self.cached.insert(migration.target, cached);

        let reply = match &migration.first_error {
            None => Reply::OK,
            Some(error) => Reply::error(format!("ERR Target instance replied with error: {error}")),
        };
        Some(migration.end(reply))
    }

    /// The connection to the target failed or was closed.
    pub fn connection_lost(&mut self, conn: ConnId) -> Option<Migrated> {
        self.cached.retain(|_, cached| cached.conn != conn);
        self.running.take_if(|migration| migration.conn == conn).map(Migration::fail)
    }

    /// Fails the running migration if its timeout has passed.
    pub fn check_timeout(&mut self, now: Time, out: &mut Outbox) -> Option<Migrated> {
        let migration = self.running.take_if(|migration| migration.until <= now)?;
        self.drop_cached_connection(migration.target, Some(migration.conn), out);
        Some(migration.fail())
    }

    /// Closes cached connections that have been idle for too long.
    pub fn cron(&mut self, now: Time, out: &mut Outbox) {
        let is_idle =
            |cached: &Cached| CACHED_FOR_S < now.unix_s().saturating_sub(cached.used.unix_s());
        let cached = &self.cached;
        let targets: Vec<_> =
            cached.iter().filter(|(_, cached)| is_idle(cached)).map(|(at, _)| *at).collect();
        for target in targets {
            self.drop_cached_connection(target, None, out);
        }
    }

    fn drop_cached_connection(
        &mut self,
        target: SocketAddr,
        conn: Option<ConnId>,
        out: &mut Outbox,
    ) {
        let cached = self.cached.remove(&target).map(|cached| cached.conn);
        if let Some(conn) = cached.or(conn) {
            out.close(conn);
        }
    }
}
