services:
  alpha:
    container_name: alpha
    image: redis:7.0
    command: redis-server --cluster-enabled yes
    ports:
      - "7801:6379"
  beta:
    container_name: beta
    image: redis:7.0
    command: redis-server --cluster-enabled yes
    ports:
      - "7802:6379"
  gamma:
    container_name: gamma
    image: redis:7.0
    command: redis-server --cluster-enabled yes
    ports:
      - "7803:6379"
