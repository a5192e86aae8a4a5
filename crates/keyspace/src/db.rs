//! `Db`, the keyspace as one command sees it. It handles expiry and type checks, and records changes, notifications and
//! the commands to propagate.
//!
//! A command that changes something calls [`Db::changed`]. It is then propagated as it was sent, unless it called
//! [`Db::rewrite`]. Invariants: a command that changed nothing propagates nothing; a master propagates a `DEL` when it
//! removes an expired key.
//! In Redis: `lookupKey`, `expireIfNeeded`, `signalModifiedKey`, `alsoPropagate` (db.c, server.c).

use super::wait::KeyWait;
use super::{CommandError, Keyspace, Typed, Value};
use bytes::Bytes;
use slotlab_common::model::config::Events;
use slotlab_common::model::profile::{Profile, Rules};
use slotlab_common::primitives::{Argv, Rng, Time};

/// How a lookup treats an expired key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExpiredKeyPolicy {
    /// A master deletes the key and propagates a `DEL`.
    Delete,
    /// A replica (or a paused master) treats it as missing.
    Hide,
    /// Commands from the master or the append-only file see the key as if it had not expired.
    Keep,
}

/// The keyspace during one command, with the command's context and side effects.
pub struct Db<'a> {
    /// The keys.
    pub keys: &'a mut Keyspace,
    /// When the command runs.
    pub now: Time,
    /// The process's random number generator, for commands such as `RANDOMKEY` and `SPOP`.
    pub rng: &'a mut Rng,
    /// What is done with expired keys.
    pub expired_policy: ExpiredKeyPolicy,
    /// Whether this is a cluster node: some options are refused there.
    pub in_cluster: bool,
    /// The maximum length of a string in bytes (`proto-max-bulk-len`). Unlimited for commands from the master.
    pub max_string_len: u64,
    /// Whether lookups count as keyspace hits and misses. Those of write commands do not.
    pub counts_lookups: bool,
    /// The enabled keyspace notifications.
    pub enabled_events: Events,
    /// Whether a script runs the command, which rules out some options.
    pub in_script: bool,
    /// Whether the user's ACL allows reading every key, as the patterns of `SORT` require.
    pub may_read_all_keys: bool,
    /// Whether RESTORE accepts payloads of every version.
    pub reads_any_rdb_version: bool,
    /// Set by a blocking command that found nothing: what its client should wait for instead of getting the reply.
    pub wait: Option<KeyWait>,
    /// The behaviour of the server's version.
    pub rules: &'static Rules,
    lookups: Lookups,
    changes: u64,
    force_propagation: bool,
    rewritten: Option<Vec<Argv>>,
    deleted: Vec<Argv>,
    expired_keys: Vec<Bytes>,
    touched: Vec<Bytes>,
    ready: Vec<Bytes>,
    events: Vec<KeyEvent>,
    /// Whether the whole keyspace was flushed.
    flushed: bool,
}

/// A keyspace notification: Redis's name for the event, and the key.
pub type KeyEvent = (&'static str, Bytes);

/// The side effects of a command, which the server must carry out.
#[derive(Debug, Default)]
pub struct Effects {
    /// The commands to propagate to replicas and the append-only file, in order.
    pub commands: Vec<Argv>,
    /// Keys that were deleted because they had expired. This precedes the changes in `touched`.
    pub expired_keys: Vec<Bytes>,
    /// Keys that were modified, for clients that watch them.
    pub touched: Vec<Bytes>,
    /// Whether the whole keyspace was flushed.
    pub flushed: bool,
    /// Keys whose blocked clients should retry.
    pub ready: Vec<Bytes>,
    /// The keyspace notifications to publish, in order.
    pub events: Vec<KeyEvent>,
    /// How many changes: what `rdb_changes_since_last_save` counts.
    pub changes: u64,
    /// The keyspace hits, misses and expirations.
    pub lookups: Lookups,
}

/// How often a key was looked up to be read, and how many were deleted since they had expired.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub struct Lookups {
    pub hits: u64,
    pub misses: u64,
    pub expired: u64,
}

impl<'a> Db<'a> {
    /// The keyspace at `now`.
    pub fn new(
        keys: &'a mut Keyspace,
        now: Time,
        rng: &'a mut Rng,
        expired_policy: ExpiredKeyPolicy,
        in_cluster: bool,
    ) -> Db<'a> {
        Db {
            keys,
            now,
            rng,
            expired_policy,
            in_cluster,
            max_string_len: u64::MAX,
            counts_lookups: false,
            enabled_events: Events::default(),
            in_script: false,
            may_read_all_keys: true,
            reads_any_rdb_version: false,
            wait: None,
            rules: Profile::Redis70.rules(),
            lookups: Lookups::default(),
            changes: 0,
            force_propagation: false,
            rewritten: None,
            deleted: Vec::new(),
            expired_keys: Vec::new(),
            touched: Vec::new(),
            ready: Vec::new(),
            events: Vec::new(),
            flushed: false,
        }
    }
    /// Returns the side effects of `command`, which has just run on this `Db`.
    pub fn finish(self, command: &Argv) -> Effects {
        let mut commands = self.deleted;
        if 0 < self.changes || self.force_propagation {
            match self.rewritten {
                Some(replacements) => commands.extend(replacements),
                None => commands.push(command.clone()),
            }
        }
        let Db { expired_keys, touched, ready, events, flushed, changes, lookups, .. } = self;
        Effects { commands, expired_keys, touched, flushed, ready, events, changes, lookups }
    }

    /// The time in Unix ms.
    pub fn now_ms(&self) -> u64 {
        self.now.unix_ms()
    }
    /// Records one change to `key`, and marks it ready for blocked clients.
    pub fn changed(&mut self, key: &Bytes) {
        self.changed_by(key, 1);
    }
    /// Records `changes` changes to `key`, and marks it ready for blocked clients.
    pub fn changed_by(&mut self, key: &Bytes, changes: usize) {
        self.changed_quietly(key, changes as u64);
        self.ready.push(key.clone());
    }
    /// Records `changes` changes to `key` without waking blocked clients, for changes that add nothing.
    pub fn changed_quietly(&mut self, key: &Bytes, changes: u64) {
        self.changes += changes;
        self.touched.push(key.clone());
    }
    /// Publishes what happened to `key`, if keyspace notifications are enabled for it. In Redis: `notifyKeyspaceEvent`.
    pub fn notify(&mut self, event: &'static str, key: &Bytes) {
        if self.enabled_events.is_enabled_for(event) {
            self.events.push((event, key.clone()));
        }
    }
    /// Marks `key` as ready, so that clients blocked on it retry.
    pub fn signal(&mut self, key: &Bytes) {
        self.ready.push(key.clone());
    }
    /// Records that the whole keyspace was flushed.
    pub fn flushed(&mut self) {
        self.flushed = true;
    }
    /// Counts a change that clients watching the key do not see, such as one to a consumer group.
    pub fn count_change(&mut self) {
        self.changes += 1;
    }
    /// Propagates the command even if it changed nothing. In Redis: `forceCommandPropagation`.
    pub fn force_propagation(&mut self) {
        self.force_propagation = true;
    }
    /// Whether the command comes from the master or the append-only file.
    pub fn is_from_master_or_aof(&self) -> bool {
        self.expired_policy == ExpiredKeyPolicy::Keep
    }
    /// Whether expired keys are treated as missing without being deleted.
    pub fn hides_expired_keys(&self) -> bool {
        self.expired_policy == ExpiredKeyPolicy::Hide
    }
    /// Propagates `command` instead of the original command.
    pub fn rewrite(&mut self, command: Argv) {
        self.rewritten = Some(vec![command]);
    }

    /// Adds `command` to those that are propagated instead of the original command.
    pub fn also_propagate(&mut self, command: Argv) {
        self.rewritten.get_or_insert_default().push(command);
    }
    /// Prevents the original command from being propagated. Those given to [`Db::also_propagate`] still are.
    pub fn prevent_propagation(&mut self) {
        self.rewritten.get_or_insert_default();
    }

    /// Whether the deadline of `key` has passed.
    fn is_expired(&self, key: &[u8]) -> bool {
        let deadline = self.keys.get(key).and_then(|entry| entry.expires);
        deadline.is_some_and(|at| at < self.now_ms())
    }
    /// Whether setting the expiry time `at` should delete the key at once: the time has passed, and this node deletes
    /// expired keys itself. In Redis: `checkAlreadyExpired`.
    pub fn is_already_expired(&self, at: u64) -> bool {
        at <= self.now_ms() && self.expired_policy == ExpiredKeyPolicy::Delete
    }
    /// Whether `key` exists and has not expired. Never deletes it.
    pub fn is_alive(&self, key: &[u8]) -> bool {
        self.keys.get(key).is_some()
            && (self.expired_policy == ExpiredKeyPolicy::Keep || !self.is_expired(key))
    }
    /// Whether `key` exists for this command. On a master, an expired key is deleted here.
    pub fn has(&mut self, key: &Bytes) -> bool {
        if self.expired_policy == ExpiredKeyPolicy::Keep || !self.is_expired(key) {
            return self.keys.get(key).is_some();
        }
        if self.expired_policy == ExpiredKeyPolicy::Delete {
            self.keys.remove(key);
            self.lookups.expired += 1;
            self.deleted.push(Argv::new([Bytes::from_static(b"DEL"), key.clone()]));
            self.expired_keys.push(key.clone());
            self.notify("expired", key);
            self.ready.push(key.clone());
        }
        false
    }
    /// Whether `key` exists. Counts a hit or a miss, and publishes `keymiss` on a miss.
    pub fn look_up(&mut self, key: &Bytes) -> bool {
        let exists = self.look_up_quietly(key);
        if !exists {
            self.notify("keymiss", key);
        }
        exists
    }
    /// Like `look_up`, without the `keymiss` notification.
    pub fn look_up_quietly(&mut self, key: &Bytes) -> bool {
        let exists = self.has(key);
        self.lookups.hits += u64::from(exists);
        self.lookups.misses += u64::from(!exists);
        exists
    }
    /// Stops counting hits and misses for the rest of the command, which has already looked up its keys.
    pub fn stop_counting_lookups(&mut self) {
        self.counts_lookups = false;
    }
    /// Runs `look` without counting hits and misses, for keys that were already looked up.
    pub fn without_counting_lookups<T>(&mut self, look: impl FnOnce(&mut Db<'a>) -> T) -> T {
        let was_counting = std::mem::replace(&mut self.counts_lookups, false);
        let result = look(self);
        self.counts_lookups = was_counting;
        result
    }
    /// The value of `key`, of any type.
    pub fn value(&mut self, key: &Bytes) -> Option<&Value> {
        let exists = if self.counts_lookups { self.look_up(key) } else { self.has(key) };
        if !exists {
            return None;
        }
        self.keys.get(key).map(|entry| &entry.value)
    }
    /// The value of `key`, if it is there; an error if it is of another type.
    pub fn get<T: Typed>(&mut self, key: &Bytes) -> Result<Option<&T>, CommandError> {
        match self.value(key) {
            None => Ok(None),
            Some(value) => T::of(value).map(Some).ok_or(CommandError::WrongType),
        }
    }
    /// The value of `key` to be changed, if it is there; an error if it is of another type.
    pub fn get_mut<T: Typed>(&mut self, key: &Bytes) -> Result<Option<&mut T>, CommandError> {
        if self.get::<T>(key)?.is_none() {
            return Ok(None);
        }
        Ok(self.keys.value_mut(key).and_then(T::of_mut))
    }
    /// The value of `key` to be changed, made empty first if it is not there.
    pub fn get_or_create<T: Typed>(&mut self, key: &Bytes) -> Result<&mut T, CommandError> {
        if self.get::<T>(key)?.is_none() {
            self.put(key, T::default().into_value(), None);
        }
        Ok(self.keys.value_mut(key).and_then(T::of_mut).expect("it was just found or made"))
    }
    /// Stores a value, and publishes the `new` event if the key did not exist.
    pub fn put(&mut self, key: &Bytes, value: Value, expires: Option<u64>) {
        if self.keys.get(key).is_none() {
            self.notify("new", key);
        }
        self.keys.put(key, value, expires);
    }
    /// Stores a value in place of whatever there was, without a deadline.
    pub fn set(&mut self, key: &Bytes, value: impl Typed) {
        self.set_all(key, value, 1);
    }
    /// Like `set`, but counts `changes` changes, such as one per element.
    pub fn set_all(&mut self, key: &Bytes, value: impl Typed, changes: usize) {
        self.has(key);
        self.put(key, value.into_value(), None);
        self.changed_by(key, changes);
    }
    /// Changes a string and keeps its deadline.
    pub fn set_keeping_deadline(&mut self, key: &Bytes, value: impl Typed) {
        let expires = self.deadline(key);
        self.put(key, value.into_value(), expires);
        self.changed(key);
    }
    /// Stores a value and keeps the key's expiry, without recording a change. The caller records one if the contents
    /// changed.
    pub fn put_keeping_deadline(&mut self, key: &Bytes, value: impl Typed) {
        let expires = self.deadline(key);
        self.put(key, value.into_value(), expires);
    }
    /// When `key` expires, in Unix ms.
    pub fn deadline(&mut self, key: &Bytes) -> Option<u64> {
        if !self.has(key) {
            return None;
        }
        self.keys.get(key).and_then(|entry| entry.expires)
    }
    /// Deletes `key`; whether it was there.
    pub fn delete(&mut self, key: &Bytes) -> bool {
        let exists = self.has(key) && self.keys.remove(key).is_some();
        if exists {
            self.changed(key);
            self.notify("del", key);
        } else {
            self.keys.log_deletion(key);
        }
        exists
    }
    /// Deletes `key` without checking its expiry, for a command that has an empty result to store. In Redis:
    /// `dbDelete`.
    pub fn clear(&mut self, key: &Bytes) {
        if self.keys.remove(key).is_some() {
            self.changed(key);
            self.notify("del", key);
        }
    }
    /// Records that `count` elements were removed from `key` and publishes `event`. Deletes the key if it is empty.
    pub fn removed(&mut self, key: &Bytes, count: usize, event: &'static str) {
        self.changed_by(key, count);
        self.notify(event, key);
        self.drop_if_empty(key);
    }

    /// Deletes `key` if it holds an empty collection, since Redis keeps none.
    pub fn drop_if_empty(&mut self, key: &Bytes) {
        if self.keys.get(key).is_some_and(|entry| entry.value.element_count() == 0) {
            self.keys.remove(key);
            self.notify("del", key);
        }
    }
    /// An error unless `key` is there.
    pub fn refuse_if_missing(&mut self, key: &Bytes) -> Result<(), CommandError> {
        if self.has(key) { Ok(()) } else { Err(CommandError::NoSuchKey) }
    }
}
