services:
  a:
    build: .
    tty: true
