#!/usr/bin/env bash
# Upgrades one node at a time. Replicas go first, because an old server cannot load the snapshot of a new one.
# The Compose file must take its image tag from TAG.
set -euo pipefail

nodes=$(docker compose ps --services)

cli() { timeout 5 docker compose exec -T "$1" redis-cli "${@:2}" | tr -d '\r'; }
has() { [[ $(cli "$1" info replication) == *"$2"* ]]; }
id_of() { cli "$1" cluster myid; }
master_id_of() { cli "$1" cluster nodes | awk '/myself/ { print $4 }'; }

# Every node runs, serves and reaches all others, all agree on the roles, and every replica is in sync.
healthy() {
  local node state view roles agreed=
  for node in $nodes; do
    state=$(cli "$node" <<<$'cluster info\ninfo replication\ncluster nodes') || return 1
    [[ $state == *cluster_state:ok* ]] || return 1
    [[ $state == *role:master* || $state == *master_link_status:up* ]] || return 1
    view=$(grep -F @ <<<"$state")
    if grep -qE ',fail|handshake|noaddr|disconnected|\[' <<<"$view"; then return 1; fi
    (($(wc -l <<<"$view") == $(wc -w <<<"$nodes"))) || return 1
    roles=$(cut -d' ' -f1,4 <<<"$view" | sort)
    [[ $roles == "${agreed:=$roles}" ]] || return 1
  done
}

# Stops the script unless a command succeeds in time. Raise WAIT_SECONDS if a full sync takes longer.
wait_until() {
  local deadline=$((SECONDS + ${WAIT_SECONDS:-30}))
  until "$@"; do
    if ((SECONDS >= deadline)); then
      echo "Stopping: timed out waiting for '$*'" >&2
      exit 1
    fi
    sleep 1
  done
}

replicas_of() {
  local node id
  id=$(id_of "$1")
  for node in $nodes; do
    if [[ $(master_id_of "$node") == "$id" ]]; then echo "$node"; fi
  done
}

wait_until healthy
masters=()
replicas=()
for node in $nodes; do
  if has "$node" role:master; then masters+=("$node"); else replicas+=("$node"); fi
done

export TAG=${NEW_TAG:-8.8.0}
upgraded() { [[ $(cli "$1" info server) == *"redis_version:${TAG%.*}"* ]]; }

for node in "${replicas[@]}" "${masters[@]}"; do
  was_master=false
  if has "$node" role:master; then
    was_master=true
    successor=$(replicas_of "$node" | sed -n 1p)
    docker compose exec -T "${successor:?$node has no replica}" redis-cli -e cluster failover
    wait_until has "$node" role:slave
    wait_until healthy
  fi

  docker compose up -d --no-deps "$node"
  wait_until upgraded "$node"
  wait_until healthy

  # Fail back, so that the masters stay on different hosts.
  if $was_master && has "$node" role:slave; then
    docker compose exec -T "$node" redis-cli -e cluster failover
    wait_until has "$node" role:master
    wait_until healthy
  fi
done

echo "Set TAG=$TAG in .env, or the next 'docker compose up' will downgrade the nodes."
