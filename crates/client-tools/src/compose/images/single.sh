#!/bin/sh
# An image of one server that is set up by variables, alone or as a copy of another.
set -- --port "${REDIS_PORT_NUMBER:-6379}" --protected-mode no --appendonly "${REDIS_AOF_ENABLED:-yes}"
if [ -z "$REDIS_PASSWORD" ] && [ -z "$ALLOW_EMPTY_PASSWORD" ]; then
    echo "The REDIS_PASSWORD environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow a blank password. This is only recommended for development environments." >&2
    exit 1
fi
[ -n "$REDIS_PASSWORD" ] && set -- "$@" --requirepass "$REDIS_PASSWORD"
case "$REDIS_REPLICATION_MODE" in
slave | replica)
    set -- "$@" --replicaof "$REDIS_MASTER_HOST" "${REDIS_MASTER_PORT_NUMBER:-6379}"
    [ -n "$REDIS_MASTER_PASSWORD" ] && set -- "$@" --masterauth "$REDIS_MASTER_PASSWORD"
    ;;
esac
exec redis-server "$@" $REDIS_EXTRA_FLAGS
