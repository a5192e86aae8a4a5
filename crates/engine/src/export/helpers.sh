cd -P "$(dirname "$0")" || exit 1
project="label=com.docker.compose.project=$COMPOSE_PROJECT_NAME"

# Nothing starts until it is certain that the lab shares no container, volume, folder or port with anything else.
refuse() {
  printf 'lab.sh: %s\n' "$@" >&2
  exit 1
}
lists_nothing() {
  listed=$(docker "$@") || exit 1
  [ -z "$listed" ]
}
check() {
  case $1 in
  container | volume) ! docker "$1" inspect "$2" >/dev/null 2>&1 || refuse "$taken $1 $2" ;;
  network) lists_nothing ps -aq --filter "network=$2" || refuse "$taken $1 $2" ;;
  read-only) [ -f "$2" ] || check path "$2" ;;
  path)
    case $2 in "$PWD" | "$PWD"/*) path=.${2#"$PWD"} ;; *) refuse "$shared $2" ;; esac
    [ -e "$path" ] || return 0
    found=$(find "$path" ! -type d 2>&1 | grep -vxF -e "$files" | head -n 1)
    [ -z "$found" ] || refuse "$shared $found"
    ;;
  *) refuse "$shared $2" ;;
  esac
}
# Lists what the project uses, as Compose reads it on this machine: with its variables and any override file.
resources() {
  printf '%s\n\n' "$1" | awk '
    path != "" && !/^        / { print kind, path; path = "" }
    /^[^ ]/ { section = $1 }
    /^      - / { is_bind = /^      - type: bind$/ }
    is_bind && /^        source: / { kind = "path"; path = substr($0, 17) }
    /^        read_only: true$/ { kind = "read-only" }
    /^    (network_mode|pid|ipc): container:|^      - container:/ { sub(/.*container:/, ""); sub(/:.*/, ""); print "container", $0 }
    /^    pid: host$/ { print "other", $1, $2 }
    section == "volumes:" && /^    name: / { gsub(/"/, ""); print "volume", $2 }
    section == "volumes:" && /^    driver: |^      device: / && !/: (local|tmpfs)$/ { print "other", $1, $2 }'
}
check_project() {
  lists_nothing ps -aq --filter "$project" && lists_nothing volume ls -q --filter "$project" ||
    refuse "$taken project $COMPOSE_PROJECT_NAME" "$again docker compose -p $COMPOSE_PROJECT_NAME down -v"
  config=$(COMPOSE_PROFILES='*' docker compose config) || exit 1
  case $config in name:*) ;; *) refuse "$old_compose" ;; esac
  resources "$config" | while read -r kind name; do check "$kind" "$name"; done || exit 1
}
# A server on the host's network cannot start if its port is taken, and the commands would reach the other one.
check_ports() {
  found=$(docker run --rm --network host "$image" sh -c \
    'for at; do if timeout 1 redis-cli -h "${at%:*}" -p "${at##*:}" ping >/dev/null 2>&1; then echo "$at"; exit; fi; done' probe "$@") || exit 1
  [ -z "$found" ] || refuse "$taken $found"
}

# Waits until so many seconds after the start, and says what is done then.
at() {
  rest=$(( $1 - $(date +%s) + began ))
  [ "$rest" -gt 0 ] && sleep "$rest"
  shift
  read_ids
  echo "+ $*"
  "$@"
}
# A container that does not exist is made first.
start() { docker start "$1" || docker compose up -d "$2" || exit 1; }
remove() { docker stop "$1" && docker rm -v "$1"; }
remove_volume() {
  for volume in $(docker volume ls -q --filter "$project" --filter "label=com.docker.compose.volume=$1"); do docker volume rm "$volume"; done
}
# Sets pid. It fails for a stopped container, which has the process id 0.
process() { pid=$(docker inspect -f '{{.State.Pid}}' "$1") && [ "$pid" != 0 ]; }
address() { docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}}' "$1"; }
# From inside a container nobody can kill its first process.
crash() { process "$1" && sudo kill -9 "$pid"; }
# What the first sends no longer reaches the second. The newest rule comes first, so it decides.
filtered=
cut() {
  process "$2" || return
  case "$filtered " in *" $2 "*) ;; *) filtered="$filtered $2" ;; esac
  for ip in $(address "$1"); do sudo nsenter -t "$pid" -n iptables -I INPUT -s "$ip" -j "${3:-DROP}"; done
}
heal() {
  for name in $filtered; do process "$name" && sudo nsenter -t "$pid" -n iptables -F INPUT; done
  filtered=
}

# Gives a program its input: a typed line, or exactly this text.
typed() {
  line=$1
  shift
  printf '%s\n' "$line" | "$@"
}
piped() {
  text=$1
  shift
  printf %s "$text" | "$@"
}
# The lab's addresses mean its own servers only on Docker's host, which may be another machine or a virtual one.
cli_in() {
  network=$1
  shift
  docker run --rm -i --network "$network" "$image" redis-cli "$@"
}
cli() { cli_in host "$@"; }
