#!/bin/sh
# An image of a cluster's node that is set up by variables: it waits until the others have addresses; one of
# them, the creator, joins all.
is_yes() {
    case "$1" in
    [Yy][Ee][Ss] | [Tt][Rr][Uu][Ee] | 1) return 0 ;;
    esac
    return 1
}
port=${REDIS_PORT_NUMBER:-${REDIS_PORT:-6379}}
nodes=$(echo "$REDIS_NODES" | tr ',;' '  ')
if [ -z "$nodes" ] && ! is_yes "$REDIS_CLUSTER_CREATOR"; then
    echo "REDIS_NODES is required" >&2
    exit 1
fi
create() {
  list=
  for node in $nodes; do
      host=${node%%:*}
      at=$port
      [ "$host" = "$node" ] || at=${node##*:}
      until [ "$(redis-cli -h "$host" -p "$at" ping)" = PONG ]; do
          echo "Node $node not ready, waiting for all the nodes to be ready..."
          sleep 1
      done
      list="$list $(getent hosts "$host" | awk '{ print $1; exit }'):$at"
  done
  yes yes | redis-cli --cluster create $list --cluster-replicas "${REDIS_CLUSTER_REPLICAS:-1}" --cluster-yes
}
# In older images the creator runs no server, and so needs no password setting.
if is_yes "$REDIS_CLUSTER_CREATOR" && [ -z "$REDIS_PASSWORD$ALLOW_EMPTY_PASSWORD" ]; then
  create
  exit
fi
if [ -z "$REDIS_PASSWORD" ] && ! is_yes "$ALLOW_EMPTY_PASSWORD"; then
    echo "The REDIS_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow a blank password. This is only recommended for development environments." >&2
    exit 1
fi
address=$(hostname -i | awk '{ print $1 }')
if is_yes "${REDIS_CLUSTER_DYNAMIC_IPS:-yes}"; then
    for node in $nodes; do
        until getent hosts "${node%%:*}" >/dev/null; do sleep 5; done
    done
elif [ -n "$REDIS_CLUSTER_ANNOUNCE_IP" ]; then
    address=$REDIS_CLUSTER_ANNOUNCE_IP
fi
set -- --port "$port" --cluster-enabled yes --cluster-config-file nodes.conf \
    --appendonly "${REDIS_AOF_ENABLED:-yes}" --protected-mode no --cluster-announce-ip "$address"
[ -n "$REDIS_PASSWORD" ] && set -- "$@" --requirepass "$REDIS_PASSWORD" --masterauth "$REDIS_PASSWORD"
[ -n "$REDIS_CLUSTER_ANNOUNCE_PORT" ] && set -- "$@" --cluster-announce-port "$REDIS_CLUSTER_ANNOUNCE_PORT"
[ -n "$REDIS_CLUSTER_ANNOUNCE_BUS_PORT" ] && set -- "$@" --cluster-announce-bus-port "$REDIS_CLUSTER_ANNOUNCE_BUS_PORT"
[ -n "$REDIS_CLUSTER_ANNOUNCE_HOSTNAME" ] && set -- "$@" --cluster-announce-hostname "$REDIS_CLUSTER_ANNOUNCE_HOSTNAME"
[ -n "$REDIS_CLUSTER_PREFERRED_ENDPOINT_TYPE" ] && set -- "$@" --cluster-preferred-endpoint-type "$REDIS_CLUSTER_PREFERRED_ENDPOINT_TYPE"
if ! is_yes "$REDIS_CLUSTER_CREATOR"; then
    exec redis-server "$@" $REDIS_EXTRA_FLAGS
fi
redis-server "$@" $REDIS_EXTRA_FLAGS &
create
wait
