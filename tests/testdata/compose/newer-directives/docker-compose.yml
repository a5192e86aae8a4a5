x-node: &node
  command: redis-server /node.conf
  volumes: [./node.conf:/node.conf]
services:
  no-tag: { <<: *node, image: redis }
  seven: { <<: *node, image: "redis:7" }
  seven-two: { <<: *node, image: "redis:7.2-alpine" }
  baseline: { <<: *node, image: "redis:7.0" }
  built:
    build: ./image
    command: redis-server --cluster-enabled yes --array-slice-size 4096 --notify-keyspace-events KEo --user a +hexpire
  valkey:
    image: valkey/valkey:8
    command: valkey-server --cluster-enabled yes --requirepass x --primaryauth x --shutdown-on-sigterm failover now
  not-valkey:
    image: redis:8
    command: redis-server --primaryauth x
  not-redis-8:
    image: valkey/valkey
    command: valkey-server --array-slice-size 4096
  too-old:
    image: redis:7.2
    command: redis-server --hide-user-data-from-log yes
