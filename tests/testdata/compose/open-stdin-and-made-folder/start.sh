redis-server --cluster-enabled yes --daemonize yes
