#!/bin/sh
# Creates the cluster from the services that are running. The service "create" runs it.
set -e
sleep 3

addresses() { getent hosts "$@" | awk '{ print $1 ":6379" }'; }

redis-cli --cluster create $(addresses a1 b1 c1 d1) --cluster-yes
for shard in a b c d; do
  for replica in $(addresses "${shard}2" "${shard}3"); do
    sleep 3
    redis-cli --cluster add-node "$replica" "$(addresses "${shard}1")" \
      --cluster-slave --cluster-master-id "$(redis-cli -h "${shard}1" cluster myid)"
  done
done
