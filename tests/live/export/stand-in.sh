#!/bin/sh
# Stands in for docker, sudo, redis-cli and sleep. It prints the calls that would change something. EXISTING lists what
# the machine has, FAILING begins the call that fails, and CONFIG is the output of `docker compose config`.
call="${0##*/} $*"
has() { case " $EXISTING " in *" $1 "*) ;; *) return 1 ;; esac; }
case $call in "${FAILING:-nothing}"*) exit 1 ;; esac
case $call in
sleep* | *' cluster myid' | 'docker compose ps'*) ;;
'docker compose config') printf '%s\n' "$CONFIG" ;;
'docker ps '* | 'docker volume ls '*) for filter; do :; done; ! has "$1:$filter" || echo 0123456789ab ;;
'docker container inspect '* | 'docker volume inspect '*) has "$1:$3" ;;
'docker run '*' probe '*) for word; do ! has "server:$word" || echo "$word"; done ;;
'docker inspect '*) if has "stopped:$4"; then echo 0; else echo "of-$4"; fi ;;
*) echo "$call" ;;
esac
