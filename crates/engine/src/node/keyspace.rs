//! A server's keys, values and expiry times.
//!
//! Start with [`Keyspace`], returned by [`Node::keyspace`]. [`Keyspace::get`] finds a key's
//! [`Value`] and expiry time.
//!
//! On each cron tick a master deletes up to 1,000 expired keys, earliest first, unless writes are
//! paused. A replica keeps an expired key until its master sends the deletion.
//!
//! In Redis: `activeExpireCycle` (expire.c), which instead samples keys at random for at most a
//! quarter of the time.

use crate::node::Node;
use crate::node::clients::Clients;
use crate::node::io::Outbox;
use slotlab_common::primitives::Time;
use slotlab_keyspace::Db;
use slotlab_keyspace::db::ExpiredKeyPolicy;

pub use slotlab_keyspace::{Keyspace, StreamId, Value};

/// Maximum number of expired keys that one cron tick deletes.
const MAX_EXPIRED_PER_TICK: usize = 1000;

impl Node {
    /// Whether this node may expire keys. A replica counts as one from startup, before it has a link to its master, so
    /// it does not delete the keys that it loaded. In Redis: `iAmMaster`.
    fn acts_as_master(&self) -> bool {
        if self.config.cluster_enabled {
            !self.cluster.is_replica()
        } else {
            self.replication.master().is_none()
        }
    }

    pub(in crate::node) fn keyspace_cron(&mut self, now: Time, out: &mut Outbox) {
        if !self.acts_as_master() || self.writes_are_paused(now) || !self.clients.active_expire {
            return;
        }
        for _ in 0..MAX_EXPIRED_PER_TICK {
            let Some((at, key)) = self.keyspace.first_deadline() else { return };
            if now.unix_ms() <= at {
                return;
            }
            let key = key.clone();
            let mut db =
                Db::new(&mut self.keyspace, now, &mut self.rng, ExpiredKeyPolicy::Delete, true);
            db.enabled_events = self.config.notify_keyspace_events;
            db.has(&key);
            // Each DEL is propagated on its own, never in a MULTI.
            let effects = db.finish(&slotlab_common::primitives::Argv::from("DEL"));
            self.clients.stats.expired_by_cron += effects.lookups.expired;
            self.clients.stats.count_lookups(effects.lookups);
            self.clients.events.extend(effects.events);
            self.in_clients(now, out, Clients::publish_events);
            for command in effects.commands {
                self.clients.key_expired(&key);
                self.clients.signal(&key);
                self.propagate(now, &command, out);
            }
            self.measure_changes(now);
        }
    }
}
