#!/bin/sh
# Mounts a new /dev/shm in a new mount namespace, and keeps that alive until standard input ends. See SharedMemory.
set -e
trap '' HUP INT QUIT TERM

# The working directory stays in the old file system. Its directories may hold the run's files or the store.
cd /dev/shm
mount -n -t tmpfs -o nosuid,nodev tmpfs /dev/shm
for name in * .[!.]*; do
    if [ -d "$name" ] && [ -x "$name" ]; then
        mkdir "/dev/shm/$name"
        mount -n --no-canonicalize --rbind "./$name" "/dev/shm/$name" || [ ! -d "$name" ]
    fi
done
echo ready
read -r _
