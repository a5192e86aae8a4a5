services:
  a:
    image: redis:latest
    command: redis-server --cluster-enabled yes --repl-rdb-channel no
  b:
    image: redis:7.2
    command: redis-server --cluster-enabled yes
  c:
    image: valkey/valkey:9.1
    command: redis-server --cluster-enabled yes --cluster-databases 1
  d:
    image: redis:7.0
    command: redis-server --cluster-enabled yes
