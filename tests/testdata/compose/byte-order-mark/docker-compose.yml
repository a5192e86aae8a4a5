services:
  a:
    image: redis:7.0
    command: redis-server /a.conf
    volumes: ["./a.conf:/a.conf"]
