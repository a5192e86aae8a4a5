services:
  node-1:
    image: redis:7.0
    environment: {REDISCLI_AUTH: "s3cret!"}
    ports: ["7001:6379"]
    command: >-
      redis-server --cluster-enabled yes --requirepass s3cret!
      --cluster-announce-hostname node-1 --cluster-preferred-endpoint-type hostname
  node-2:
    image: redis:7.0
    environment: {REDISCLI_AUTH: "s3cret!"}
    ports: ["7002:6379"]
    command: >-
      redis-server --cluster-enabled yes --requirepass s3cret!
      --cluster-announce-hostname node-2 --cluster-preferred-endpoint-type hostname
  node-3:
    image: redis:7.0
    environment: {REDISCLI_AUTH: "s3cret!"}
    ports: ["7003:6379"]
    command: >-
      redis-server --cluster-enabled yes --requirepass s3cret!
      --cluster-announce-hostname node-3 --cluster-preferred-endpoint-type hostname
  init:
    image: redis:7.0
    environment: {REDISCLI_AUTH: "s3cret!"}
    depends_on: [node-1, node-2, node-3]
    command: sh -c "sleep 2; redis-cli --cluster create node-1:6379 node-2:6379 node-3:6379 --cluster-yes"
