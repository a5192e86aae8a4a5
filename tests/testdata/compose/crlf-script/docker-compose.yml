services:
  a:
    image: redis:7.0
    command: sh /start.sh
    volumes: ["./start.sh:/start.sh"]
  b:
    image: redis:7.0
