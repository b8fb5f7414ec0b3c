#!/bin/sh
# Makes every file system of this mount namespace read-only, except the directory $1. See SharedMemory.
set -e
mount -n --rbind "$1" "$1"
cut -d ' ' -f 5 /proc/self/mountinfo | sort -u | while read -r escaped; do
    point=$(printf %b "$(printf %s "$escaped" | sed 's/\\/\\0/g')")
    case $point in
    "$1" | "$1"/* | /proc | /proc/* | /sys | /sys/* | /dev | /dev/pts) ;;
    *) mount -n -o remount,bind,ro "$point" || [ ! -w "$point" ] ;;
    esac
done
