services:
  redis-7001:
    image: redis:7.0.15
    network_mode: host
    command: redis-server --port 7001 --cluster-enabled yes --cluster-node-timeout 5000 --maxmemory 1912500
  create:
    image: redis:7.0.15
    network_mode: host
    command: sh -c "sleep 1 && redis-cli -p 7001 cluster addslotsrange 0 16383"
    depends_on: [redis-7001]
