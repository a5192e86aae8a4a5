# Tests replace the line that ends with "varies".
x-defaults: &defaults
  image: redis:7.0.15
  command: redis-server /etc/redis/redis.conf
  volumes: [".:/etc/redis"]
x-node: &node
  <<: *defaults
  init: false # varies
services:
  a1: { <<: *node }
  b1: { <<: *node }
  c1: { <<: *node }
  a2: { <<: *node }
  b2: { <<: *node }
  c2: { <<: *node }
  create:
    image: redis:7.0.15
    depends_on: [a1, b1, c1, a2, b2, c2]
    command: >
      sh -c "sleep 2; redis-cli --cluster create a1:6379 b1:6379 c1:6379 a2:6379 b2:6379 c2:6379
      --cluster-replicas 1 --cluster-yes"
