services:
  alpha:
    container_name: alpha
    image: redis:7.0
    command: redis-server /etc/node.conf
    volumes:
      - ${PWD}/node.conf:/etc/node.conf
    ports:
      - "7801:6379"
  beta:
    container_name: beta
    image: redis:7.0
    command: redis-server /etc/node.conf
    volumes:
      - ${PWD}/node.conf:/etc/node.conf
    ports:
      - "7802:6379"
  gamma:
    container_name: gamma
    image: redis:7.0
    command: redis-server /etc/node.conf
    volumes:
      - ${PWD}/node.conf:/etc/node.conf
    ports:
      - "7803:6379"
  create:
    container_name: create
    image: redis:7.0
    depends_on: [alpha, beta, gamma]
    command: sh -c "sleep 3 && redis-cli --cluster create alpha:6379 beta:6379 gamma:6379 --cluster-yes"
