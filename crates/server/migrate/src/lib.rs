//! The source's side of MIGRATE: its connections to targets, and the one conversation that is under way.
//!
//! It reads keys and deletes none: what comes of a conversation is a [`Migrated`]. Connections are kept for ten
//! seconds. In Redis: `migrateCommand`, `migrateGetSocket` (cluster.c). Spec: commands 4.

use slotlab_common::{shapes, words};
use slotlab_context as context;
use slotlab_data as data;

use crate::context::io::{ConnId, Outbox, Port};
use crate::context::step::StepContext;
use crate::data::{Keyspace, dump};
use crate::shapes::stream::ClientData;
use crate::words::{Argv, Millis, Reply, Time};
use bytes::Bytes;
use std::collections::BTreeMap;
use std::net::SocketAddr;

/// Idle connections to targets are closed once they are more than so many seconds old, which is looked at
/// once a second.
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
    /// The database it selected; unknown after an error.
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
    /// What each answer that is still to come is about, in order.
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

/// What MIGRATE was told.
#[derive(Clone, Debug)]
pub struct MigrateRequest {
    /// The database that the target is to select.
    pub db: i64,
    /// COPY: the keys also stay here.
    pub copy: bool,
    /// REPLACE: the target may have them already.
    pub replace: bool,
    /// The words of AUTH: a user, if one is given, and a password.
    pub auth: Vec<Bytes>,
    /// The keys that were named, whether they exist or not.
    pub keys: Vec<Bytes>,
    /// How long the target may be silent.
    pub timeout: Millis,
}

/// A MIGRATE is over, well or not.
pub struct Migrated {
    /// Who asked,
    pub client: ConnId,
    /// and in which words.
    pub argv: Argv,
    /// The keys that the target has now, and this node is not to keep.
    pub gone: Vec<Bytes>,
    /// What the client is told.
    pub reply: Reply,
}

impl Migration {
    fn end(self, reply: Reply) -> Migrated {
        let gone = if self.request.copy { Vec::new() } else { self.acknowledged };
        Migrated { client: self.client, argv: self.argv, gone, reply }
    }

    fn fail(self) -> Migrated {
        // A refused connection shows when the first bytes are written, for connecting is not awaited.
        let verb = if self.connected { "reading" } else { "writing" };
        self.end(Reply::error(format!("IOERR error or timeout {verb} to target instance")))
    }
}

impl Migrations {
    /// Whether the process does nothing else now.
    pub fn is_running(&self) -> bool {
        self.running.is_some()
    }
    /// How many connections may be used again.
    pub fn cached(&self) -> usize {
        self.cached.len()
    }
    /// Whether `conn` is one of its connections.
    pub fn owns(&self, conn: ConnId) -> bool {
        self.running.as_ref().is_some_and(|migration| migration.conn == conn)
            || self.cached.values().any(|cached| cached.conn == conn)
    }

    /// A client asks for one, in these words.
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

    /// The target accepted the connection.
    pub fn connected(&mut self, cx: &mut StepContext<'_, &Keyspace>) -> Option<Migrated> {
        self.running.as_mut()?.connected = true;
        self.send_keys(None, cx)
    }

    fn send_keys(
        &mut self,
        selected: Option<i64>,
        cx: &mut StepContext<'_, &Keyspace>,
    ) -> Option<Migrated> {
        let (now, cluster) = (cx.now, cx.config.cluster_enabled);
        let migration = self.running.as_mut()?;
        let request = &migration.request;
        let mut send = |words: Argv| cx.out.send_client(migration.conn, ClientData::Request(words));
        if !request.auth.is_empty() {
            send(Argv::new(std::iter::once(Bytes::from("AUTH")).chain(request.auth.clone())));
            migration.expected.push_back(Expected::Auth);
        }
        if selected != Some(request.db) {
            send(Argv::new([Bytes::from("SELECT"), Bytes::from(request.db.to_string())]));
            migration.expected.push_back(Expected::Select);
        }
        for key in &request.keys {
            let Some(entry) = cx.beside.get(key) else { continue };
            let ttl = entry.expires.map_or(0, |at| at.saturating_sub(now.unix_ms()).max(1));
            let name = if cluster { "RESTORE-ASKING" } else { "RESTORE" };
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

    /// An answer of the target.
    pub fn answer(&mut self, now: Time, reply: &Reply) -> Option<Migrated> {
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
    pub fn lost(&mut self, conn: ConnId) -> Option<Migrated> {
        self.cached.retain(|_, cached| cached.conn != conn);
        self.running.take_if(|migration| migration.conn == conn).map(Migration::fail)
    }

    /// Gives up a target that does not answer in time.
    pub fn deadline(&mut self, now: Time, out: &mut Outbox) -> Option<Migrated> {
        let migration = self.running.take_if(|migration| migration.until <= now)?;
        self.forget_target(migration.target, Some(migration.conn), out);
        Some(migration.fail())
    }

    /// Closes connections that are not used any more.
    pub fn cron(&mut self, now: Time, out: &mut Outbox) {
        let old =
            |cached: &Cached| CACHED_FOR_S < now.unix_s().saturating_sub(cached.used.unix_s());
        let cached = &self.cached;
        let targets: Vec<_> =
            cached.iter().filter(|(_, cached)| old(cached)).map(|(at, _)| *at).collect();
        for target in targets {
            self.forget_target(target, None, out);
        }
    }

    fn forget_target(&mut self, target: SocketAddr, conn: Option<ConnId>, out: &mut Outbox) {
        let cached = self.cached.remove(&target).map(|cached| cached.conn);
        if let Some(conn) = cached.or(conn) {
            out.close(conn);
        }
    }
}
