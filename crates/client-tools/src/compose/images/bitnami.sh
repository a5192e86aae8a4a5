# What Bitnami's images share. They report every invalid variable, and then exit.
is_yes() {
    case "$1" in
    [Yy][Ee][Ss] | [Tt][Rr][Uu][Ee] | 1) return 0 ;;
    esac
    return 1
}
is_invalid=
invalid() {
    echo "$1" >&2
    is_invalid=yes
}
needs_password() {
    [ -n "$2" ] || is_yes "$ALLOW_EMPTY_PASSWORD" || invalid "$1 is empty. Set it, or set ALLOW_EMPTY_PASSWORD=yes."
}
[ -f "$REDIS_PASSWORD_FILE" ] && REDIS_PASSWORD=$(cat "$REDIS_PASSWORD_FILE")
