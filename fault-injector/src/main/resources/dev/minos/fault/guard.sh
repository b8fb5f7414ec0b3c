# Outlives the testbed's JVM by a second or two and takes its processes with it. See ProcessGuard.
# Standard input is a pipe from the JVM: "+ pid starttime" registers a process, "- pid" releases it,
# "d path" is a directory to be removed at the end, and "q" says that the JVM is starting no process any more.
# The arguments are the mark that the processes carry in their environment, and the session of the JVM.
trap '' HUP INT QUIT TERM
mark=$1
session=$2
registered=' '
pause=0.1
directories=

started() { # the 22nd field of /proc/pid/stat; the name before it may hold blanks
    read -r stat < "/proc/$1/stat" || return 1
    set -- ${stat##*) }
    [ $# -ge 20 ] && shift 19 && start=$1
}

while read -r verb pid start; do
    case $verb in
        +) registered="$registered$pid:$start " ;;
        q) pause=0.01 ;;
        d) directories="$directories $pid" ;;
        -) registered=$(printf '%s' "$registered" | sed "s/ $pid:[0-9]* / /") ;;
    esac
done

sweep() { # what libfaketime leaves of a killed process
    rm -f "/dev/shm/faketime_shm_$1" "/dev/shm/sem.faketime_sem_$1" 2>/dev/null
}

kill_registered() {
    for entry in $registered; do
        start=
        started "${entry%%:*}" 2>/dev/null && [ "$start" = "${entry##*:}" ] && kill -9 "${entry%%:*}" 2>/dev/null
        sweep "${entry%%:*}"
    done
}

kill_marked() {
    found=
    for file in $(grep -ls -e "$mark" /proc/[0-9]*/environ); do
        pid=${file#/proc/}
        kill -9 "${pid%/environ}" 2>/dev/null && found=yes
    done
}

being_born() { # the JVM's helper, which has no mark yet and becomes what it was told to start, however late
    for file in $(grep -ls '[j]spawnhelper' /proc/[0-9]*/cmdline); do
        read -r stat < "${file%cmdline}stat" || continue
        set -- ${stat##*) }
        [ "$4" = "$session" ] && return 0
    done 2>/dev/null
    return 1
}

kill_registered
quiet=0
rounds=0
while [ $quiet -lt 3 ] && [ $rounds -lt 40 ]; do
    kill_marked
    if [ -n "$found" ] || being_born; then quiet=0; else quiet=$((quiet + 1)); fi
    rounds=$((rounds + 1))
    if [ $quiet -gt 0 ]; then sleep $pause; else sleep 0.1; fi 2>/dev/null || sleep 1
done

for directory in $directories; do
    tries=0
    while [ -d "$directory" ] && ! rmdir "$directory" 2>/dev/null && [ $tries -lt 100 ]; do # a starved process ends slowly
        tries=$((tries + 1))
        sleep 0.1 2>/dev/null || sleep 1
    done
done
