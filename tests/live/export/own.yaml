name: three-hosts
services:
  helper:
    profiles:
      - tools
    image: redis
    network_mode: container:proxy
    volumes_from:
      - container:store:ro
  node:
    image: redis
    networks:
      default: null
    volumes:
      - type: bind
        source: FOLDER/redis.conf
        target: /etc/redis.conf
        bind: {}
      - type: bind
        source: FOLDER/data/a b
        target: /data
        bind: {}
      - type: bind
        source: /etc/passwd
        target: /etc/passwd
        read_only: true
        bind: {}
      - type: volume
        source: cache
        target: /cache
        volume: {}
      - type: volume
        source: memory
        target: /memory
        volume: {}
      - type: volume
        source: shared
        target: /shared
        volume: {}
networks:
  default:
    name: three-hosts_default
volumes:
  cache:
    name: three-hosts_cache
  memory:
    name: three-hosts_memory
    driver_opts:
      device: tmpfs
      type: tmpfs
  shared:
    name: company-data
