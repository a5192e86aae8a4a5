# The letter of a node is its shard, and the third number of its address is its host.
x-node: &node
  image: redis:${TAG:-7.4.7}
  restart: unless-stopped
  command: redis-server --cluster-enabled yes --cluster-node-timeout 5000 --appendonly yes

services:
  a1:
    <<: *node
    volumes: ["a1:/data"]
    networks: {cluster: {ipv4_address: 10.20.1.11}}
  b1:
    <<: *node
    volumes: ["b1:/data"]
    networks: {cluster: {ipv4_address: 10.20.2.11}}
  c1:
    <<: *node
    volumes: ["c1:/data"]
    networks: {cluster: {ipv4_address: 10.20.3.11}}
  a2:
    <<: *node
    volumes: ["a2:/data"]
    networks: {cluster: {ipv4_address: 10.20.2.12}}
  b2:
    <<: *node
    volumes: ["b2:/data"]
    networks: {cluster: {ipv4_address: 10.20.3.12}}
  c2:
    <<: *node
    volumes: ["c2:/data"]
    networks: {cluster: {ipv4_address: 10.20.1.12}}
  a3:
    <<: *node
    profiles: [two-replicas]
    environment: {SLOTLAB_HOST: host-3}
    volumes: ["a3:/data"]
    networks: {cluster: {ipv4_address: 10.20.3.13}}
  b3:
    <<: *node
    profiles: [two-replicas]
    environment: {SLOTLAB_HOST: host-1}
    volumes: ["b3:/data"]
    networks: {cluster: {ipv4_address: 10.20.1.13}}
  c3:
    <<: *node
    profiles: [two-replicas]
    environment: {SLOTLAB_HOST: host-2}
    volumes: ["c3:/data"]
    networks: {cluster: {ipv4_address: 10.20.2.13}}
  d1:
    <<: *node
    profiles: [four-shards]
    environment: {SLOTLAB_HOST: host-4}
    volumes: ["d1:/data"]
    networks: {cluster: {ipv4_address: 10.20.4.11}}
  d2:
    <<: *node
    profiles: [four-shards]
    environment: {SLOTLAB_HOST: host-1}
    volumes: ["d2:/data"]
    networks: {cluster: {ipv4_address: 10.20.1.14}}
  create:
    image: redis:${TAG:-7.4.7}
    command: sh /create.sh
    volumes: ["./create.sh:/create.sh:ro"]
    networks: [cluster]
    depends_on: [a1, b1, c1, a2, b2, c2]

networks:
  cluster:
    ipam:
      config:
        - subnet: 10.20.0.0/16

volumes:
  a1:
  b1:
  c1:
  a2:
  b2:
  c2:
  a3:
  b3:
  c3:
  d1:
  d2:
