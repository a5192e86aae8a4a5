# An image of a cluster's node that is set up by variables: it waits until the others have addresses; one of
# them, the creator, joins all.
port=${REDIS_PORT_NUMBER:-${REDIS_PORT:-6379}}
[ -f "$REDIS_NODES_FILE" ] && REDIS_NODES=$(cat "$REDIS_NODES_FILE")
nodes=$(echo "$REDIS_NODES" | tr ',;' '  ')
[ -n "$nodes" ] || invalid "REDIS_NODES is required."
case "$REDIS_CLUSTER_SLEEP_BEFORE_DNS_LOOKUP" in
-[1-9]*) invalid "REDIS_CLUSTER_SLEEP_BEFORE_DNS_LOOKUP is negative." ;;
esac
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
if [ -n "$is_old" ] && is_yes "$REDIS_CLUSTER_CREATOR" && [ -z "$is_invalid$REDIS_PASSWORD$ALLOW_EMPTY_PASSWORD" ]; then
  create
  exit
fi
needs_password REDIS_PASSWORD "$REDIS_PASSWORD"
if ! is_yes "${REDIS_CLUSTER_DYNAMIC_IPS:-yes}" && [ -z "$REDIS_CLUSTER_ANNOUNCE_IP" ]; then
    invalid "REDIS_CLUSTER_ANNOUNCE_IP is required when dynamic IPs are off."
fi
# The image does not check these, but the server exits without them.
if is_yes "$REDIS_TLS_ENABLED" && { [ -z "$REDIS_TLS_CERT_FILE" ] || [ -z "$REDIS_TLS_KEY_FILE" ]; }; then
    invalid "TLS needs REDIS_TLS_CERT_FILE and REDIS_TLS_KEY_FILE."
fi
[ -z "$is_invalid" ] || exit 1
address=$(hostname -i | awk '{ print $1 }')
if is_yes "${REDIS_CLUSTER_DYNAMIC_IPS:-yes}"; then
    for node in $nodes; do
        until getent hosts "${node%%:*}" >/dev/null; do sleep 5; done
    done
else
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
