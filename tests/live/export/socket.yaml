name: three-hosts
services:
  node:
    image: redis
    networks:
      default: null
    volumes:
      - type: bind
        source: /var/run/docker.sock
        target: /var/run/docker.sock
        read_only: true
        bind: {}
networks:
  default:
    name: three-hosts_default
