#!/usr/bin/env bash
# Removes the last shard: moves its slots to the other masters, then removes its nodes.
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
for node in $nodes; do
  if is "$node" master; then masters+=("$node"); fi
done

if ((${#masters[@]} < 4)); then
  echo "Stopping: at least three masters must remain" >&2
  exit 1
fi
entry=${masters[0]}
master=${masters[${#masters[@]} - 1]}
master_id=$(id_of "$master")
leaving="$(replicas_of "$master") $master"
address=$(cli "$entry" cluster nodes | awk '/myself/ { sub(/@.*/, "", $2); print $2 }')

wait_until healthy
docker compose exec -T "$entry" redis-cli --cluster rebalance "$address" --cluster-weight "$master_id=0"
wait_until healthy

for node in $leaving; do
  id=$(id_of "$node")
  docker compose exec -T "$entry" redis-cli --cluster del-node "$address" "$id"
  docker compose stop "$node"
  nodes=$(grep -vxF "$node" <<<"$nodes")
  wait_until healthy
done
