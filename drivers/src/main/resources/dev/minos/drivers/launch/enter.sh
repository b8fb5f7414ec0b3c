#!/bin/sh
# Runs a command with a system file's 'path' and 'user', as the same process. See Surroundings.
# Arguments: the user or nothing, the node's directory, the store's program, the patterns of 'path' (one a line), the command.
user=$1
home=$2
program=$3
patterns=$4
shift 4

extend_path() {
    more=$(printf '%s\n' "$patterns" | while IFS= read -r pattern; do
        IFS=
        for directory in $pattern; do
            [ -d "$directory" ] && printf '%s\n' "$directory"
        done | sort -rV
    done | tr '\n' :)
    PATH=$PATH${more:+:${more%:}}
    # The other programs of the store must be of the same version, so its own directory comes first.
    if found=$(command -v "$program") && [ -f "$found" ]; then
        installation=$(dirname "$(readlink -f "$found")")
        case $installation in
            /bin | /usr/bin) ;;
            *) PATH=$installation:$PATH ;;
        esac
    fi
    export PATH
}

[ -n "$patterns" ] && extend_path
if [ -z "$user" ] || [ "$(id -u)" != 0 ]; then
    exec "$@"
fi

id -u -- "$user" > /dev/null 2>&1 || user=nobody
uid=$(id -u -- "$user") && gid=$(id -g -- "$user") || exit 126
[ "$uid" = 0 ] && exec "$@"
export USER="$user" LOGNAME="$user"

# Root under another number, without capabilities: every file stays root's, and no directory is out of reach.
if unshare --map-user="$uid" --map-group="$gid" --ipc true 2> /dev/null; then
    exec unshare --map-user="$uid" --map-group="$gid" --ipc -- "$@"
fi

become() {
    exec setpriv --reuid="$uid" --regid="$gid" --init-groups "$@"
}

if ! (become true) 2> /dev/null; then
    echo "minos: cannot run as the user $user: both unshare --map-user and setpriv (util-linux) failed" >&2
    exit 126
fi
if [ -n "$home" ]; then
    find "$home" ! -user "$uid" -exec chown -h "$uid:$gid" {} +
    (become test -w "$home") || become --inh-caps=+dac_override --ambient-caps=+dac_override -- "$@"
fi
become -- "$@"
