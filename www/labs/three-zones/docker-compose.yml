#= three-zones
#= three-zones-try
x-node: &node
  image: redis:7.0.15
  volumes:
    - ./redis.conf:/etc/redis.conf:ro

services:
  redis-7001:
    <<: *node
    container_name: redis-7001
    command: redis-server /etc/redis.conf --port 7001
    networks:
      cluster:
        ipv4_address: 10.20.1.11
  redis-7002:
    <<: *node
    container_name: redis-7002
    command: redis-server /etc/redis.conf --port 7002
    networks:
      cluster:
        ipv4_address: 10.20.1.12
  redis-7003:
    <<: *node
    container_name: redis-7003
    command: redis-server /etc/redis.conf --port 7003
    networks:
      cluster:
        ipv4_address: 10.20.2.11
  redis-7004:
    <<: *node
    container_name: redis-7004
    command: redis-server /etc/redis.conf --port 7004
    networks:
      cluster:
        ipv4_address: 10.20.3.11
  redis-7005:
    <<: *node
    container_name: redis-7005
    command: redis-server /etc/redis.conf --port 7005
    networks:
      cluster:
        ipv4_address: 10.20.3.12
  redis-7006:
    <<: *node
    container_name: redis-7006
    command: redis-server /etc/redis.conf --port 7006
    networks:
      cluster:
        ipv4_address: 10.20.2.12
  #= create
  create:
    image: redis:7.0.15
    networks:
      - cluster
    depends_on:
      - redis-7001
      - redis-7002
      - redis-7003
      - redis-7004
      - redis-7005
      - redis-7006
    command: >-
      sh -c "sleep 3 && redis-cli --cluster create
      10.20.1.11:7001 10.20.1.12:7002 10.20.2.11:7003 10.20.2.12:7006 10.20.3.11:7004 10.20.3.12:7005
      --cluster-replicas 1 --cluster-yes"

networks:
  cluster:
    ipam:
      config:
        - subnet: 10.20.0.0/16
