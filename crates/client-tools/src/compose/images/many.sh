#!/bin/sh
# An image that is a whole cluster: its servers live in one container.
address=${IP:-$(hostname -i | awk '{ print $1 }')}
first=${INITIAL_PORT:-7000}
replicas=${SLAVES_PER_MASTER:-1}
last=$((first + ${MASTERS:-3} * (replicas + 1) - 1))
list=
for port in $(seq "$first" "$last"); do
    mkdir -p "/redis-data/$port"
    redis-server --port "$port" --dir "/redis-data/$port" --bind "${BIND_ADDRESS:-0.0.0.0}" \
        --cluster-enabled yes --cluster-node-timeout 5000 --appendonly yes --protected-mode no &
    list="$list $address:$port"
done
sleep 3
echo yes | redis-cli --cluster create --cluster-replicas "$replicas" $list
wait
