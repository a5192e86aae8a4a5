services:
  a:
    image: redis:8.8
    command: redis-server --cluster-enabled yes
