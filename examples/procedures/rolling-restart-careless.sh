#!/usr/bin/env bash
# Restarts every node without a failover, and without waiting for replicas to sync. Do not use this in production.
set -euo pipefail

for node in $(docker compose ps --services); do
  docker compose restart "$node"
  sleep 1
done
