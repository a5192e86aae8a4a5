services:
  a:
    image: redis:7.0
    command: sh -c "mkdir 1 2; cd 1; redis-server --port 7001 --cluster-enabled yes & cd ../2; redis-server --port 7002 --cluster-enabled yes"
  b:
    image: my-redis-node
    entrypoint: [/bin/bash, start.sh]
