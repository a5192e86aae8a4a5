services:
  a:
    image: redis:7.0
    command: redis-server --cluster-enabled yes && echo done
  b:
    image: redis:7.0
    command: redis-server --port 0 --tls-port 6379
