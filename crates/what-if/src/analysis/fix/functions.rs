//! The bash functions from which the script of a fix is assembled. They use nothing newer than bash 3.2.

pub(super) const HEADER: &str = r#"#!/usr/bin/env bash
# Read the risks and prerequisites in the report first. If the nodes have a password, export REDISCLI_AUTH.
set -euo pipefail
REDIS_CLI=${REDIS_CLI:-redis-cli}   # may have options, such as --user NAME or --tls
WAIT_SECONDS=${WAIT_SECONDS:-1800}  # the longest that a sync may take
"#;

pub(super) const MASTER_AUTH: &str =
    "MASTER_AUTH=${MASTER_AUTH:-${REDISCLI_AUTH:-}}  # what replicas log in with\n";

/// The `cli` function for nodes named `host:port`. Without `-e`, redis-cli exits with 0 after an error reply.
pub(super) const DIRECT_CLI: &str = r#"
cli() { $REDIS_CLI -e -h "${1%:*}" -p "${1##*:}" "${@:2}"; }"#;

/// The `cli` function for nodes named `container:port`.
pub(super) const DOCKER_CLI: &str = r#"
cli() { docker exec -e REDISCLI_AUTH "${1%:*}" $REDIS_CLI -e -p "${1##*:}" "${@:2}"; }"#;

/// The `cli` function for nodes named `container/ip:port`.
pub(super) const BOUND_DOCKER_CLI: &str = r#"
cli() {
  local address=${1#*/}
  docker exec -e REDISCLI_AUTH "${1%/*}" $REDIS_CLI -e -h "${address%:*}" -p "${1##*:}" "${@:2}"
}"#;

/// The helpers that every script uses. `run` prints at most three words of a failed command, since the fourth may be a
/// password.
pub(super) const COMMON: &str = r#"
stop() { echo "Stopped: $*" >&2; exit 1; }
run() { cli "$@" >/dev/null || stop "$1 did not accept: ${*:2:3}"; }
has() { [[ $(cli "$1" "${@:3}" 2>/dev/null) == *"$2"* ]]; }
field() { cli "$1" info "$2" | tr -d '\r' | sed -n "s/^$3://p"; }
check_nodes() { for node in "${nodes[@]}"; do run "$node" role; done; }
id_of() { cli "$1" cluster myid; }
follows() { has "$1" master_link_status:up info replication && has "$1" myself cluster replicas "$(id_of "$2")"; }

# Repeats a test until it passes. Stops if a node no longer answers.
wait_for() {
  local try=0
  until "$@"; do
    try=$((try + 1))
    ((try <= WAIT_SECONDS)) || stop "timed out waiting for: $*"
    run "${nodes[try % ${#nodes[@]}]}" role
    sleep 1
  done
}

# Stops unless $1 is a master and the others are its synced replicas.
check_shard() {
  has "$1" role:master info replication || stop "$1 is not a master"
  has "$1" cluster_state:ok cluster info || stop "$1 considers the cluster down"
  for node in "${@:2}"; do follows "$node" "$1" || stop "$node is not a synced replica of $1"; done
}
"#;

pub(super) const WAIT_FOR_REPLICA: &str = r#"
# Waits until $1 has the data of $2, and every node knows it as a replica of $2.
wait_for_replica() {
  wait_for follows "$1" "$2"
  offset=$(field "$2" replication master_repl_offset)
  wait_for has_offset "$1" "$offset"
  replica_id=$(id_of "$1")
  master_id=$(id_of "$2")
  for node in "${nodes[@]}"; do wait_for has "$node" "$replica_id" cluster replicas "$master_id"; done
}
has_offset() { [[ $(field "$1" replication master_repl_offset) -ge $2 ]]; }
"#;

/// Waits for every node because the `nofailover` flag spreads by gossip, and a listing that still showed it would fail
/// the next report.
pub(super) const ALLOW_FAILOVER: &str = r#"
# Lets $1 take over from its master, and waits until every node knows.
allow_failover() {
  run "$1" config set cluster-replica-no-failover no
  for node in "${nodes[@]}"; do wait_for sees_no_flag "$node" "$1"; done
}
sees_no_flag() { cli "$1" cluster nodes | grep "^$(id_of "$2")" | grep -v nofailover >/dev/null; }
"#;

pub(super) const REPLICATE: &str = r#"
# Makes $1 a replica of $2. Until it has synced, it must not win an election.
replicate() {
  check_nodes
  echo "Syncing $1 from $2. Until that is done, it has cluster-replica-no-failover yes."
  run "$1" config set cluster-replica-no-failover yes
  run "$1" cluster replicate "$(id_of "$2")"
  wait_for_replica "$1" "$2"
  allow_failover "$1"
}
"#;

pub(super) const FAILOVER: &str = r#"
# Promotes $1 in place of $2. Any further nodes are the shard's other replicas.
failover() {
  echo "Promoting $1."
  wait_for_replica "$1" "$2"
  if has "$2" ' [' cluster nodes; then stop "$2 has an open slot"; fi
  run "$1" cluster failover
  WAIT_SECONDS=30 wait_for has "$1" role:master info replication
  for replica in "${@:2}"; do wait_for_replica "$replica" "$1"; done
}
"#;

/// Asks another node for the address, because a node's own `CLUSTER NODES` line may have an old one.
pub(super) const ADDRESS_OF: &str = r#"
# Prints ip:port@bus-port of $2, if $1 is connected to it.
address_of() { cli "$1" cluster nodes | grep "^$(id_of "$2") .* connected" | cut -d' ' -f2 | cut -d, -f1; }
"#;

/// The `meet` function, split where an optional line that resolves a hostname is inserted.
pub(super) const MEET: [&str; 2] = [
    r#"
# Connects $1 to $2, at the address that $3 has for it.
meet() {
  address=$(address_of "$3" "$2") || stop "$3 is not connected to $2"
  ip=${address%:*} ports=${address##*:}
"#,
    r#"  run "$1" cluster meet "$ip" "${ports%@*}" "${ports#*@}"
  wait_for address_of "$1" "$2" >/dev/null
}
"#,
];

pub(super) const CHECK_NEW: &str = r#"
# Stops unless $1 is an empty server that is in no cluster.
check_new() {
  run "$1" cluster myid
  [[ $(cli "$1" dbsize) == 0 && $(cli "$1" cluster nodes | grep -c .) == 1 ]] &&
    has "$1" cluster_slots_assigned:0 cluster info || stop "$1 is not an empty new node"
}
"#;

/// The `read_settings` function, split where optional lines that copy the ACL users are inserted.
pub(super) const READ_SETTINGS: [&str; 2] = [
    r#"
# Reads the settings that a new node takes from $1.
read_settings() {
  settings=(--cluster-enabled yes)
  for name in cluster-{node-timeout,replica-validity-factor,require-full-coverage,migration-barrier} \
    cluster-allow-{replica-migration,reads-when-down} min-replicas-{to-write,max-lag} maxmemory{,-policy} \
    append{only,fsync} save repl-diskless-sync-delay protected-mode requirepass master{auth,user}; do
    value=$(cli "$1" config get "$name" | sed -n 2p)
    settings+=("--$name" "$value")
  done
"#,
    "}\n",
];

pub(super) const READ_USERS: &str =
    "  users=$(cli \"$1\" acl list | sed 's/^/--/')\n  settings+=($users)\n";

pub(super) const START: &str = r#"
# Starts a server at $1 in a new directory, unless one runs there.
start() {
  if has "$1" PONG ping; then return 0; fi
  mkdir "node-${1##*:}"
  ${REDIS_SERVER:-redis-server} --port "${1##*:}" --bind "${1%:*}" --bind-source-addr "${1%:*}" "${settings[@]}" \
    --dir "$PWD/node-${1##*:}" --logfile redis.log --pidfile redis.pid --daemonize yes
}
"#;

pub(super) const ENABLE_AOF: &str = r#"
# Turns the append-only file on, and waits until it holds the data.
enable_aof() {
  run "$1" config set appendonly yes
  for state in aof_rewrite_scheduled:0 aof_rewrite_in_progress:0 aof_last_bgrewrite_status:ok; do
    wait_for has "$1" "$state" info persistence
  done
}
"#;

pub(super) const PAUSE_MIGRATION: &str = r#"
# Keeps Redis from moving these replicas by itself while a master seems to have none.
pause_migration() {
  paused=
  for node in "$@"; do
    if has "$node" yes config get cluster-allow-replica-migration; then
      run "$node" config set cluster-allow-replica-migration no
      paused="$paused $node"
    fi
  done
}
resume_migration() { for node in $paused; do run "$node" config set cluster-allow-replica-migration yes; done; }
"#;
