services:
  redis-7001:
    image: redis:7.0.15
    network_mode: host
    command: redis-server --port 7001 --cluster-enabled yes --cluster-node-timeout 5000
  redis-7002:
    image: redis:7.0.15
    network_mode: host
    command: redis-server --port 7002 --cluster-enabled yes --cluster-node-timeout 5000
  redis-7003:
    image: redis:7.0.15
    network_mode: host
    command: redis-server --port 7003 --cluster-enabled yes --cluster-node-timeout 5000
  create:
    image: redis:7.0.15
    network_mode: host
    command: sh -c "sleep 1 && redis-cli --cluster create 127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003 --cluster-yes"
    depends_on: [redis-7001, redis-7002, redis-7003]
