FROM redis:7.0
RUN mkdir -p /usr/data
COPY start.sh /usr/data
CMD sh /usr/data/start.sh && /bin/bash
