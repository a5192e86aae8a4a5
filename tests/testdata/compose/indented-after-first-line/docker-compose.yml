version: "3"
    services:
      a:
        image: redis:7.0
