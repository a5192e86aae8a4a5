name: three-hosts
services:
  node:
    image: redis
    networks:
      default: null
    volumes:
      - type: volume
        source: data
        target: /data
        volume: {}
networks:
  default:
    name: three-hosts_default
volumes:
  data:
    name: three-hosts_data
    driver_opts:
      device: /srv/redis
      o: bind
      type: none
