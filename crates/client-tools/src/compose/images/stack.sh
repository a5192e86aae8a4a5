#!/bin/sh
# redis-stack: flags come from variables, behind those of the image.
conf=
[ -f /redis-stack.conf ] && conf=/redis-stack.conf
redis-server $conf --dir "${REDIS_DATA_DIR:-/data}" --protected-mode no --daemonize no $REDIS_ARGS
