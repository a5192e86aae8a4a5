# An image of one server that is set up by variables, alone or as a copy of another.
port=${REDIS_PORT_NUMBER:-6379}
set -- --port "$port" --protected-mode no --appendonly "${REDIS_AOF_ENABLED:-yes}"
needs_password REDIS_PASSWORD "$REDIS_PASSWORD"
[ -n "$REDIS_PASSWORD" ] && set -- "$@" --requirepass "$REDIS_PASSWORD"
case "$REDIS_REPLICATION_MODE" in
'' | "$master_mode") ;;
replica | "$replica_mode")
    at=${REDIS_MASTER_PORT_NUMBER:-6379}
    [ 0 -le "$at" ] 2>/dev/null && [ "$at" -le 65535 ] || invalid "REDIS_MASTER_PORT_NUMBER is not a port."
    [ -f "$REDIS_MASTER_PASSWORD_FILE" ] && REDIS_MASTER_PASSWORD=$(cat "$REDIS_MASTER_PASSWORD_FILE")
    needs_password REDIS_MASTER_PASSWORD "$REDIS_MASTER_PASSWORD"
    set -- "$@" --replicaof "$REDIS_MASTER_HOST" "$at"
    [ -n "$REDIS_MASTER_PASSWORD" ] && set -- "$@" --masterauth "$REDIS_MASTER_PASSWORD"
    ;;
*) invalid "REDIS_REPLICATION_MODE must be $master_mode or replica." ;;
esac
needs_file() {
    [ -f "$2" ] || invalid "$1 names no file."
}
if is_yes "$REDIS_TLS_ENABLED"; then
    if [ "$port" != 6379 ] && [ "$port" = "${REDIS_TLS_PORT_NUMBER:-$REDIS_TLS_PORT}" ]; then
        invalid "REDIS_PORT_NUMBER and REDIS_TLS_PORT_NUMBER are the same."
    fi
    needs_file REDIS_TLS_CERT_FILE "$REDIS_TLS_CERT_FILE"
    needs_file REDIS_TLS_KEY_FILE "$REDIS_TLS_KEY_FILE"
    [ -z "$REDIS_TLS_CA_FILE" ] && [ -n "$REDIS_TLS_CA_DIR" ] && [ -d "$REDIS_TLS_CA_DIR" ] ||
        needs_file REDIS_TLS_CA_FILE "$REDIS_TLS_CA_FILE"
    [ -z "$REDIS_TLS_DH_PARAMS_FILE" ] || needs_file REDIS_TLS_DH_PARAMS_FILE "$REDIS_TLS_DH_PARAMS_FILE"
fi
[ -z "$is_invalid" ] || exit 1
exec redis-server "$@" $REDIS_EXTRA_FLAGS
