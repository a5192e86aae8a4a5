services:
  a:
    image: redis:7.0.15
    command: redis-server --cluster-enabled yes --port 7001
  create:
    image: redis:7.0.15
    depends_on:
      a: {condition: service_healthy}
    command: >
      sh -c "sleep 5 &&
      echo yes | redis-cli --cluster create a:7001 x:7002
      10.0.0.9:7003 --cluster-replicas 0"
