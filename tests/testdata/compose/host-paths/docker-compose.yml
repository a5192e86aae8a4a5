services:
  a:
    image: redis:7.0
    command: redis-server /a.conf
    volumes: ["/Users/me/lab/a.conf:/a.conf"]
  b:
    image: redis:7.0
    command: redis-server /b.conf
    volumes: ["/etc/redis/b.conf:/b.conf"]
