//! Command table entries that versions after Redis 7.0 add or replace. Subcommands are listed as separate entries.

use super::unsimulated::unsimulated;
use super::{Command, client_details, cluster, waits};
use crate::node::slot_migration;
use slotlab_common::model::Profile;
use slotlab_keyspace::KeyPositions;
use slotlab_keyspace::commands::versions;
use slotlab_keyspace::row::{CommandFlags, GROW, READ, WRITE, key};

/// Entries for commands that are not simulated and whose first argument is their key.
macro_rules! on_one_key {
    ($flags:expr; $($name:literal)*) => { &[$(unsimulated($name, -2, $flags, key(1))),*] };
}

/// Rows for commands without keys that are not simulated.
macro_rules! without_keys {
    ($($name:literal)*) => { &[$(unsimulated($name, -1, CommandFlags::NONE, KeyPositions::None)),*] };
}

type Tables = &'static [&'static [Command]];

static REDIS_7_4: Tables = &[
    versions::redis_7_4(),
    client_details::REDIS_7_4,
    cluster::REDIS_7_4,
    waits::COMMANDS,
    on_one_key!(GROW; "hexpire" "hexpireat" "hpersist" "hpexpire" "hpexpireat"),
    on_one_key!(READ; "hexpiretime" "hpexpiretime" "hpttl" "httl"),
];

static REDIS_8_8_AND_VALKEY: Tables = &[
    cluster::SLOT_STATS,
    on_one_key!(WRITE; "hgetdel" "hgetex" "hsetex"),
    without_keys!("cluster|syncslots"),
];

static REDIS_8_8: Tables = &[
    versions::redis_8_8(),
    slot_migration::PULL_COMMANDS,
    on_one_key!(GROW; "ardel" "ardelrange" "arinsert" "armset" "arring" "arseek" "arset" "increx" "vadd" "vrem" "vsetattr" "xackdel" "xcfgset" "xdelex" "xidmprecord" "xnack"),
    on_one_key!(READ; "arcount" "arget" "argetrange" "argrep" "arinfo" "arlastitems" "arlen" "armget" "arnext" "arop" "arscan" "digest" "vcard" "vdim" "vemb" "vgetattr" "vinfo" "vismember" "vlinks" "vrandmember" "vrange" "vsim"),
    without_keys!("hotkeys" "hotkeys|get" "hotkeys|help" "hotkeys|reset" "hotkeys|start" "hotkeys|stop" "trimslots"),
];

static VALKEY_9_1: Tables = &[
    versions::valkey_9_1(),
    client_details::VALKEY_9_1,
    cluster::VALKEY_9_1,
    slot_migration::PUSH_COMMANDS,
    without_keys!("client|import-source" "cluster|flushslot" "clusterscan" "commandlog" "commandlog|get" "commandlog|help" "commandlog|len" "commandlog|reset" "script|show"),
];

/// The rows that a version has beyond, or in place of, those of Redis 7.0.
pub(super) fn rows(profile: Profile) -> impl Iterator<Item = &'static Command> {
    let tables: [Tables; 3] = match profile {
        Profile::Redis74 => [&[], &[], REDIS_7_4],
        Profile::Redis88 => [REDIS_8_8, REDIS_8_8_AND_VALKEY, REDIS_7_4],
        Profile::Valkey91 => [VALKEY_9_1, REDIS_8_8_AND_VALKEY, REDIS_7_4],
        _ => [&[]; 3],
    };
    tables.into_iter().flatten().copied().flatten()
}

/// Finds a request's entry among those that `profile` adds or replaces.
pub(super) fn find(profile: Profile, argv: &[bytes::Bytes]) -> Option<&'static Command> {
    let has_word = |at: usize, name: &str| {
        argv.get(at).is_some_and(|word| word.eq_ignore_ascii_case(name.as_bytes()))
    };
    rows(profile).find(|row| match row.name.split_once('|') {
        Some((container, name)) => has_word(0, container) && has_word(1, name),
        None => has_word(0, row.name),
    })
}
