set -e
redis-server --cluster-enabled yes
