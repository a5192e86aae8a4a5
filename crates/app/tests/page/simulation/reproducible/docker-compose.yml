x-slotlab-create-output: ./create.txt

x-node: &node
  image: redis:7.0
  volumes:
    - ./redis.conf:/etc/redis.conf:ro

services:
  redis-master-1:
    <<: *node
    container_name: redis-master-1
    command: redis-server /etc/redis.conf --port 7001
    ports:
      - 127.0.0.1:7001-7006:7001-7006
  redis-master-2:
    <<: *node
    container_name: redis-master-2
    command: redis-server /etc/redis.conf --port 7002
    network_mode: service:redis-master-1
  redis-master-3:
    <<: *node
    container_name: redis-master-3
    command: redis-server /etc/redis.conf --port 7003
    network_mode: service:redis-master-1
  redis-replica-1:
    <<: *node
    container_name: redis-replica-1
    command: redis-server /etc/redis.conf --port 7004
    network_mode: service:redis-master-1
  redis-replica-2:
    <<: *node
    container_name: redis-replica-2
    command: redis-server /etc/redis.conf --port 7005
    network_mode: service:redis-master-1
  redis-replica-3:
    <<: *node
    container_name: redis-replica-3
    command: redis-server /etc/redis.conf --port 7006
    network_mode: service:redis-master-1
  create:
    image: redis:7.0
    container_name: create
    network_mode: service:redis-master-1
    depends_on:
      - redis-master-1
      - redis-master-2
      - redis-master-3
      - redis-replica-1
      - redis-replica-2
      - redis-replica-3
    command: >-
      sh -c "sleep 2 && redis-cli --cluster create
      127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003
      127.0.0.1:7004 127.0.0.1:7005 127.0.0.1:7006
      --cluster-replicas 1 --cluster-yes"
