name: three-hosts
services:
  node:
    image: redis
    networks:
      default: null
    pid: host
networks:
  default:
    name: three-hosts_default
