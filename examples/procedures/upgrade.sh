#!/usr/bin/env bash
# Upgrades one node at a time. Replicas go first, because an old server cannot load the snapshot of a new one.
# The Compose file must take its image tag from TAG.
set -euo pipefail

nodes=$(docker compose ps --services)

cli() { timeout 5 docker compose exec -T "$1" redis-cli "${@:2}" | tr -d '\r'; }
is() { [[ $(cli "$1" role) == "$2"* ]]; }
id_of() { cli "$1" cluster myid; }
master_id_of() { cli "$1" cluster nodes | awk '/myself/ { print $4 }'; }

# Every node runs, serves and reaches all others, all agree on the roles, and every replica is in sync.
healthy() {
  local node view roles agreed=
  for node in $nodes; do
    view=$(cli "$node" cluster nodes) || return 1
    (($(wc -l <<<"$view") == $(wc -w <<<"$nodes"))) || return 1
    case $(cut -d' ' -f3,8- <<<"$view") in *,fail* | *disconnected* | *'['*) return 1 ;; esac
    roles=$(cut -d' ' -f1,4 <<<"$view" | sort)
    [[ $roles == "${agreed:=$roles}" ]] || return 1
    [[ $(cli "$node" cluster info) == cluster_state:ok* ]] || return 1
    case $(cli "$node" role) in master* | *connected*) ;; *) return 1 ;; esac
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
  if is "$node" master; then masters+=("$node"); else replicas+=("$node"); fi
done

export TAG=${NEW_TAG:-8.8.0}
upgraded() { [[ $(cli "$1" info server) == *"redis_version:${TAG%.*}"* ]]; }

for node in "${replicas[@]}" "${masters[@]}"; do
  was_master=false
  if is "$node" master; then
    was_master=true
    successor=$(replicas_of "$node" | sed -n 1p)
    docker compose exec -T "${successor:?$node has no replica}" redis-cli -e cluster failover
    wait_until is "$node" slave
    wait_until healthy
  fi

  docker compose up -d --no-deps "$node"
  wait_until upgraded "$node"
  wait_until healthy

  # Fail back, so that the masters stay on different hosts.
  if $was_master && is "$node" slave; then
    docker compose exec -T "$node" redis-cli -e cluster failover
    wait_until is "$node" master
    wait_until healthy
  fi
done

echo "Set TAG=$TAG in .env, or the next 'docker compose up' will downgrade the nodes."
