//! The differences in behaviour between the simulated Redis and Valkey versions, as named rules. Each was measured: see
//! `tests/oracle/versions`.
//!
//! Other code asks for a rule and never compares versions. Text that differs is in `catalog`.

use super::Profile;

/// Which side starts an atomic slot migration.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum AtomicMigration {
    /// The target: CLUSTER MIGRATION IMPORT.
    Pull,
    /// The source: CLUSTER MIGRATESLOTS.
    Push,
}

/// The behaviour of a version. Each rule is off in Redis 7.0.15.
#[derive(Debug)]
#[non_exhaustive]
pub struct Rules {
    /// Its kind of atomic slot migration, if it has one.
    pub atomic_migration: Option<AtomicMigration>,
    /// After how many milliseconds the same obstacle to a failover is logged again.
    pub obstacle_log_period: u64,
    /// The version in its RDB files and DUMP payloads.
    pub dump_version: u16,
    /// The last RDB version that it shares with Redis, if it has a format and file signature of its own.
    pub shared_rdb_version: Option<u16>,
    /// A replica keeps its data until it has accepted the version of its master's snapshot.
    pub checks_rdb_before_flush: bool,
    /// The error about an unreadable append-only file has its directory and size.
    pub logs_bad_aof_size: bool,
    /// The default of `repl-backlog-size`.
    pub backlog_size: u64,
    /// The name and path of the module that is built in.
    pub module: Option<(&'static str, &'static str)>,

    // The cluster bus
    /// Nodes announce a shard id and a name, and keep both in nodes.conf.
    pub shard_ids: bool,
    /// A replica also reconnects when it learns its master's new address from gossip.
    pub follows_gossiped_address: bool,
    /// CLUSTER FORGET on one node reaches the others by gossip.
    pub forget_spreads: bool,
    /// CLUSTER NODES shows 0 as the time of the node's own last pong.
    pub own_pong_is_zero: bool,
    /// A node tells all others at once when it starts to follow a master, and after CLUSTER BUMPEPOCH.
    pub announces_new_master: bool,
    /// Handshakes, changes of role and of slots, and the reason of a down state are logged.
    pub logs_topology: bool,
    /// The log names the client that asked for a change of the cluster or a shutdown.
    pub logs_requests: bool,
    /// Log lines give the address of a node that has no name.
    pub logs_addresses: bool,
    /// CLUSTER INFO counts the bytes of the bus.
    pub counts_bus_bytes: bool,
    /// Each message of the bus is a `write` of its own, so Nagle's algorithm holds back the second of one round.
    pub writes_messages_singly: bool,
    /// nodes.conf is written as a new file and renamed, which waits for the disk even without `fsync`.
    pub replaces_nodes_conf: bool,

    // Failover
    /// Only masters with slots report failures, and one that suspects a node counts the reports at once.
    pub only_voters_report: bool,
    /// Failure reports about a node are dropped once it is marked FAIL.
    pub drops_reports_at_fail: bool,
    /// The election delay follows the node timeout and the rank of the failed master, and the best replica skips it.
    pub ranked_elections: bool,
    /// A finished election leaves no state behind, and voters do not wait before another vote about the same master.
    pub elections_reset: bool,
    /// A candidate that waits for votes logs how many it needs.
    pub logs_quorum: bool,
    /// Obstacles to a failover are logged from the start, not only once it is overdue.
    pub logs_obstacles_at_once: bool,
    /// `SHUTDOWN FAILOVER` and `shutdown-on-sigterm failover` exist.
    pub shutdown_failover: bool,

    // Slots and replication
    /// CLUSTER SETSLOT runs on the replicas first, so an open slot survives a failover.
    pub replicated_setslot: bool,
    /// A master takes a slot that it imports as soon as the source no longer claims it.
    pub takes_abandoned_slots: bool,
    /// The keys of a slot that went to another node are deleted on the replicas too.
    pub replicates_lost_slots: bool,
    /// COUNTKEYSINSLOT and GETKEYSINSLOT see no keys in a slot that the node neither owns nor imports.
    pub hides_foreign_keys: bool,
    /// A node that joins another shard does not try a partial resynchronization.
    pub full_sync_for_new_shard: bool,
    /// The file of a full synchronization becomes the base of the append-only file.
    pub reuses_rdb_as_aof: bool,
    /// A replica tells its master how much of the stream is on disk, for WAITAOF.
    pub acknowledges_fsync: bool,
    /// A master sends the stream's PING once the stream has been idle for a period, not at fixed times.
    pub pings_when_idle: bool,
    /// A master whose stream is still empty sends a PING when a replica is online, so that its offset is not 0.
    pub pings_first_replica: bool,

    // Commands
    /// Keys in several slots are refused before an unassigned slot is.
    pub crossslot_first: bool,
    /// A transaction gets ASK and TRYAGAIN from EXEC, not from the commands that it queues.
    pub asks_at_exec: bool,
    /// MULTI, WATCH and CLIENT REPLY abort a transaction, and the error names the command.
    pub strict_transactions: bool,
    /// SUNSUBSCRIBE is never redirected.
    pub sunsubscribe_anywhere: bool,
    /// A replica redirects SUNSUBSCRIBE to its master.
    pub sunsubscribe_on_master: bool,
    /// A client gets the messages that it publishes itself after the reply to its command or transaction.
    pub defers_own_messages: bool,
    /// A command that blocks is counted when it is answered.
    pub counts_blocked_at_end: bool,
    /// BITCOUNT and BITPOS check their range even if the key is missing.
    pub checks_bit_range_first: bool,
    /// GETEX checks its time before it looks at the key.
    pub checks_expiry_first: bool,
    /// XREAD takes `+` for the last entry of a stream.
    pub reads_last_entry: bool,
    /// COMMAND GETKEYS accepts a command without arguments.
    pub getkeys_takes_bare_command: bool,
    /// CLUSTER MEET names the port that is out of range.
    pub checks_port_range: bool,
    /// READONLY and READWRITE work without cluster mode.
    pub cluster_commands_anywhere: bool,
    /// CLUSTER SHARDS gives the id of each shard.
    pub shards_have_ids: bool,
    /// CLUSTER SHARDS lists no slots for a shard whose nodes have all failed.
    pub hides_failed_shards: bool,
    /// Small lists and sets are encoded as listpacks.
    pub small_listpacks: bool,
    /// SORT accepts a pattern whose hash tag is in the slot of its key.
    pub sort_patterns_in_slot: bool,
    /// SET has IFEQ.
    pub set_if_equal: bool,
    /// SET has IFNE, and the forms with a digest.
    pub set_if_not_equal: bool,
    /// A NOPERM error names the user.
    pub names_acl_user: bool,
    /// A new ACL user has the flag `sanitize-payload`.
    pub sanitizes_payloads: bool,
    /// An ACL user lists the databases that it may use.
    pub acl_databases: bool,
    /// CONFIG SET with a name but no value is a syntax error, not one of arity.
    pub config_set_syntax_error: bool,
    /// A client's line shows its watched keys and its library.
    pub client_libraries: bool,
    /// A client's line shows its traffic.
    pub client_traffic: bool,
    /// A client's line shows its shared memory, I/O thread and pipelines.
    pub client_pipelines: bool,
    /// A client's line shows what it declared with CLIENT CAPA.
    pub client_capabilities: bool,
    /// CLIENT LIST has the filters of CLIENT KILL.
    pub client_list_filters: bool,
    /// LOLWUT has a picture or poem for this major version.
    pub lolwut_draws: bool,

    // Startup
    /// The overcommit warning is the first log line, and the mode precedes the node's id.
    pub checks_system_first: bool,
    /// In cluster mode `databases` becomes 1, with a warning.
    pub one_database: bool,
    /// The first log lines carry the letter M, not C.
    pub starts_as_master: bool,
    /// The log counts the keys and bytes of each RDB that is written.
    pub logs_saved_keys: bool,
    /// nodes.conf is written once more at shutdown.
    pub saves_nodes_at_exit: bool,
    /// The first nodes.conf has the node's ports already.
    pub saves_own_ports: bool,
    /// A server without a password says so when it is ready.
    pub warns_without_password: bool,
    /// An unknown directive may be a module's, so it ends the server only after it has begun to start.
    pub defers_unknown_directives: bool,

    // The command-line tool
    /// A reshard plan lists ranges, and each moved slot prints `#`.
    pub cli_slot_ranges: bool,
    /// It has `--cluster-use-atomic-slot-migration`.
    pub cli_atomic_migration: bool,
    /// `create` asks, and does not refuse, if there are fewer than three masters.
    pub cli_small_clusters: bool,
    /// `del-node` removes a node that does not answer.
    pub cli_removes_dead_nodes: bool,
    /// `--bigkeys` and `--hotkeys` send READONLY, so they work on a replica.
    pub cli_scans_replicas: bool,
    /// `--bigkeys` and `--hotkeys` put no single quotes around a quoted key.
    pub cli_quotes_keys_once: bool,
}

const REDIS_7_0: Rules = Rules {
    atomic_migration: None,
    obstacle_log_period: 300_000,
    dump_version: 10,
    shared_rdb_version: None,
    checks_rdb_before_flush: false,
    logs_bad_aof_size: false,
    backlog_size: 1 << 20,
    module: None,
    logs_requests: false,
    cluster_commands_anywhere: false,
    logs_saved_keys: false,
    saves_nodes_at_exit: false,
    saves_own_ports: false,
    shard_ids: false,
    follows_gossiped_address: false,
    forget_spreads: false,
    own_pong_is_zero: false,
    announces_new_master: false,
    logs_topology: false,
    logs_addresses: false,
    counts_bus_bytes: false,
    writes_messages_singly: false,
    replaces_nodes_conf: false,
    only_voters_report: false,
    ranked_elections: false,
    elections_reset: false,
    logs_quorum: false,
    logs_obstacles_at_once: false,
    shutdown_failover: false,
    replicated_setslot: false,
    takes_abandoned_slots: false,
    replicates_lost_slots: false,
    hides_foreign_keys: false,
    full_sync_for_new_shard: false,
    reuses_rdb_as_aof: false,
    acknowledges_fsync: false,
    pings_when_idle: false,
    pings_first_replica: false,
    drops_reports_at_fail: false,
    config_set_syntax_error: false,
    crossslot_first: false,
    asks_at_exec: false,
    strict_transactions: false,
    sunsubscribe_anywhere: false,
    sunsubscribe_on_master: false,
    defers_own_messages: false,
    counts_blocked_at_end: false,
    checks_bit_range_first: false,
    checks_expiry_first: false,
    reads_last_entry: false,
    getkeys_takes_bare_command: false,
    checks_port_range: false,
    shards_have_ids: false,
    hides_failed_shards: false,
    small_listpacks: false,
    sort_patterns_in_slot: false,
    set_if_equal: false,
    set_if_not_equal: false,
    names_acl_user: false,
    sanitizes_payloads: false,
    acl_databases: false,
    client_libraries: false,
    client_traffic: false,
    client_pipelines: false,
    client_capabilities: false,
    client_list_filters: false,
    lolwut_draws: false,
    checks_system_first: false,
    one_database: false,
    starts_as_master: false,
    warns_without_password: false,
    defers_unknown_directives: false,
    cli_slot_ranges: false,
    cli_atomic_migration: false,
    cli_small_clusters: false,
    cli_removes_dead_nodes: false,
    cli_scans_replicas: false,
    cli_quotes_keys_once: false,
};

const REDIS_7_4: Rules = Rules {
    obstacle_log_period: 10_000,
    dump_version: 12,
    shard_ids: true,
    forget_spreads: true,
    own_pong_is_zero: true,
    logs_quorum: true,
    replicates_lost_slots: true,
    acknowledges_fsync: true,
    config_set_syntax_error: true,
    small_listpacks: true,
    hides_failed_shards: true,
    sort_patterns_in_slot: true,
    names_acl_user: true,
    client_libraries: true,
    checks_system_first: true,
    one_database: true,
    writes_messages_singly: true,
    replaces_nodes_conf: true,
    sunsubscribe_on_master: true,
    defers_own_messages: true,
    counts_blocked_at_end: true,
    checks_bit_range_first: true,
    sanitizes_payloads: true,
    reads_last_entry: true,
    getkeys_takes_bare_command: true,
    cli_scans_replicas: true,
    cli_quotes_keys_once: true,
    ..REDIS_7_0
};

const REDIS_8_8: Rules = Rules {
    atomic_migration: Some(AtomicMigration::Pull),
    dump_version: 14,
    logs_bad_aof_size: true,
    logs_saved_keys: true,
    module: Some(("vectorset", "")),
    announces_new_master: true,
    hides_foreign_keys: true,
    pings_when_idle: true,
    crossslot_first: true,
    set_if_equal: true,
    set_if_not_equal: true,
    client_traffic: true,
    client_pipelines: true,
    warns_without_password: true,
    defers_unknown_directives: true,
    sunsubscribe_anywhere: true,
    sunsubscribe_on_master: false,
    lolwut_draws: true,
    ..REDIS_7_4
};

const VALKEY_9_1: Rules = Rules {
    atomic_migration: Some(AtomicMigration::Push),
    obstacle_log_period: 1000,
    dump_version: 80,
    shared_rdb_version: Some(11),
    checks_rdb_before_flush: true,
    logs_requests: true,
    cluster_commands_anywhere: true,
    saves_nodes_at_exit: true,
    saves_own_ports: true,
    backlog_size: 10 << 20,
    module: Some(("lua", "lua")),
    announces_new_master: true,
    logs_topology: true,
    logs_addresses: true,
    follows_gossiped_address: true,
    counts_bus_bytes: true,
    only_voters_report: true,
    ranked_elections: true,
    elections_reset: true,
    logs_obstacles_at_once: true,
    shutdown_failover: true,
    replicated_setslot: true,
    full_sync_for_new_shard: true,
    reuses_rdb_as_aof: true,
    pings_first_replica: true,
    drops_reports_at_fail: true,
    crossslot_first: true,
    checks_port_range: true,
    shards_have_ids: true,
    hides_failed_shards: false,
    set_if_equal: true,
    client_traffic: true,
    client_capabilities: true,
    one_database: false,
    starts_as_master: true,
    cli_slot_ranges: true,
    cli_atomic_migration: true,
    cli_small_clusters: true,
    cli_removes_dead_nodes: true,
    cli_quotes_keys_once: false,
    asks_at_exec: true,
    strict_transactions: true,
    sunsubscribe_on_master: false,
    checks_expiry_first: true,
    acl_databases: true,
    client_list_filters: true,
    lolwut_draws: true,
    takes_abandoned_slots: true,
    ..REDIS_7_4
};

impl Profile {
    /// The behaviour and the defaults that are specific to this server version.
    pub const fn rules(self) -> &'static Rules {
        match self {
            Profile::Redis70 => &REDIS_7_0,
            Profile::Redis74 => &REDIS_7_4,
            Profile::Redis88 => &REDIS_8_8,
            Profile::Valkey91 => &VALKEY_9_1,
        }
    }
}
