name: three-hosts
services:
  node:
    image: redis
    networks:
      default: null
    volumes:
      - type: bind
        source: /srv/redis
        target: /data
        bind: {}
networks:
  default:
    name: three-hosts_default
