x-node: &node
  image: redis:7.0.15
  volumes: [./node.conf:/node.conf]
services:
  a: { <<: *node, command: redis-server /node.conf --loglevel debug }
  b: { <<: *node, command: redis-server /node.conf --loglevel debug }
