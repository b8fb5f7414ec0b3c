# shellcheck shell=sh
# Kills a command and everything that it started when the JVM that holds its lock ends or falls silent. See CommandGuard.
# The argument is a mark in the command's environment. Standard input is a pipe from the JVM: the command's pid, then
# lines with the seconds to wait for the next line, and "dismissed" if nothing is to be killed.
trap '' HUP INT QUIT TERM
mark=$1
has_timeout=$(timeout -s KILL 9.5 echo yes)

# Field 22 of /proc/PID/stat, which tells a process from a later one with its pid. Field 2 may contain blanks.
start_time() {
    sed 's/.*) //' "/proc/$1/stat" | cut -d ' ' -f 20
}

# The processes that have the mark, or whose parent is in $stopped.
relatives() {
    {
        grep -lsF -e "$mark" /proc/[0-9]*/environ
        [ -z "$stopped" ] || grep -lsE "^PPid:[[:space:]]+($(echo "${stopped# }" | tr ' ' '|'))\$" /proc/[0-9]*/status
    } | cut -d / -f 3
}

# Prints the next line; fails at the end of the input, or after $1 seconds.
next_line() {
    if [ -n "$has_timeout" ]; then
        # shellcheck disable=SC2016 # The inner shell expands it.
        timeout -s KILL "$1" sh -c 'read -r line && echo "$line"'
    else
        read -r line && echo "$line"
    fi
}

if read -r root; then
    started=$(start_time "$root")
    read -r word
    while [ -n "$word" ]; do
        [ "$word" != dismissed ] || exit 0
        word=$(next_line "$word")
    done
    [ "$(start_time "$root")" = "$started" ] || root=
else
    # The JVM ended while it started the command, which may not have its environment yet.
    sleep 0.2
fi

# Stop all before killing any: a stopped process cannot fork, and its children are still found by their parent.
stopped=
found=$root
while :; do
    before=$stopped
    for pid in $found $(relatives); do
        case "$stopped " in
            *" $pid "*) ;;
            *) if kill -STOP "$pid"; then stopped="$stopped $pid"; fi ;;
        esac
    done
    [ "$stopped" != "$before" ] || break
done
for pid in $stopped; do
    kill -KILL "$pid"
done
