//! Starts a server process: builds a `Node` from its configuration and files, and loads its dataset.
//!
//! In Redis: `main` (server.c).

use super::Node;
use super::clients::Clients;
use super::cluster::{Cluster, FoundConf, Identity, NodePins};
use super::commands::{AclLog, Scripts, SlowLog, Users, Waits};
use super::io::{Effect, Outbox};
use super::journal::Journal;
use super::log::{Level, LogFilter};
use super::migrate::Migrations;
use super::persistence::{Disk, Persistence};
use super::replication::Replication;
use super::slot_migration::SlotMigrations;
use slotlab_common::model::spec::Server;
use slotlab_common::model::variables::listed::{ListedLink, ListedServer};
use slotlab_common::model::{Config, ServerEvent};
use slotlab_common::primitives::{ReplId, Rng, Seed, Time};
use slotlab_keyspace::Keyspace;
use std::collections::VecDeque;

/// The configuration that the server runs with. The version is always that of the image, even if another version
/// rewrote `redis.conf`.
fn effective_config(server: &Server, disk: &Disk) -> Config {
    let profile = server.config.profile();
    let mut config =
        disk.redis_conf.as_deref().unwrap_or(&server.config).clone().with_profile(profile);
    if config.cluster_enabled && profile.rules().one_database {
        config.apply("databases", &["1"]).expect("one database is valid");
    }
    config
}

impl Node {
    /// Starts a server from the files in `disk`. Use `Disk::default()` for a first start, and a
    /// different `seed` for each start.
    ///
    /// The startup log goes to `out`. If startup fails, for example on a corrupt `nodes.conf`,
    /// `out` contains an [`Effect::Exit`] and the node should be dropped. `server.nodes_conf` and
    /// `server.fatal` are not read here.
    pub fn boot(now: Time, server: &Server, disk: &Disk, seed: Seed, out: &mut Outbox) -> Node {
        Node::boot_pinned(now, server, disk, None, None, seed, out)
    }

    /// Like [`Node::boot`]. `parsed_conf` is the `nodes.conf`, if the caller parsed it once for all nodes with
    /// the same file, and `pins` fixes the node's random choices.
    pub(crate) fn boot_pinned(
        now: Time,
        server: &Server,
        disk: &Disk,
        parsed_conf: Option<FoundConf>,
        pins: Option<Box<NodePins>>,
        seed: Seed,
        out: &mut Outbox,
    ) -> Node {
        let mut rng = Rng::new(seed, 0);
        let config = effective_config(server, disk);
        let log_filter = LogFilter::new(&config);
        out.log.filter = log_filter;
        out.log.announce_early(&config);
        let (conf, identity) =
            (disk.nodes_conf.as_deref(), Identity { preset: server.node_id, pins });
        let cluster = Cluster::boot(now, &config, conf, parsed_conf, identity, &mut rng, out);
        let exits = |out: &Outbox| out.effects.iter().any(|it| matches!(it, Effect::Exit { .. }));
        let mut lines_before_exit = out.log.lines.len();
        let replication = Replication::boot(now, &mut rng);
        out.log.announce(&config);
        if let Some(text) = server.startup_error.as_ref().filter(|_| !exits(out)) {
            text.split('\n').for_each(|line| out.log.write(Level::Warning, line));
            out.record_event(ServerEvent::Refused { text: text.clone() });
            out.effects.push(Effect::Exit { code: 1 });
            lines_before_exit = out.log.lines.len();
        }
        let exits = exits(out);
        let mut node = Node {
            users: Users::new(&config),
            profile: config.profile(),
            config,
            rng,
            started: now,
            // Uses a separate RNG stream, so that it affects no other random choice.
            run_id: ReplId::random(&mut Rng::new(seed, 1)),
            cron_count: 0,
            cluster,
            keyspace: Keyspace::default(),
            clients: Clients::default(),
            replication,
            persistence: Persistence::boot(now, disk),
            migrations: Migrations::default(),
            slot_migrations: SlotMigrations::default(),
            waits: Waits::default(),
            slowlog: SlowLog::default(),
            acl_log: AclLog::default(),
            scripts: Scripts::default(),
            memory: None,
            shutdown: None,
            log_filter,
            queued_inputs: VecDeque::new(),
            aborted: Vec::new(),
            is_idle: false,
            journal: Journal::default(),
        };
        match node.in_persistence(now, out, |persistence, cx| persistence.check_format(disk, cx)) {
            Ok(()) => node.load(now, disk, out),
            Err(_) if exits => {}
            Err(text) => {
                out.record_event(ServerEvent::DataFileUnreadable { text });
                out.effects.push(Effect::Exit { code: 1 });
            }
        }
        node.configure_memory(now);
        if exits {
            out.log.lines.truncate(lines_before_exit);
        }
        node
    }

    /// Restores the offset and link downtime of a replica imported from pasted output. It was running before its master
    /// stopped, so it must not look freshly restarted.
    #[inline(never)]
    pub(crate) fn continue_listed(&mut self, listed: &ListedServer) {
        if let Some(ListedLink::DownFor(age) | ListedLink::AssumedDownFor(age)) = listed.link {
            let since = Time::from_unix_s(self.started.unix_s().saturating_sub(age));
            // Replies show offsets as signed numbers, and this one must be able to grow.
            let offset = listed.offset.unwrap_or(0).min(1 << 62);
            slotlab_replication::listed::continue_listed(&mut self.replication, since, offset);
        }
    }
}
