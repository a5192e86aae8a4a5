services:
  a:
    image: redis:7.0
    command: redis-server --cluster-enabled yes
