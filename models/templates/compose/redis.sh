#!/bin/sh
# usage: redis.sh [CONFIGURATION] [ARGUMENT]...
# Runs the machine's Redis in the node's folder. Like the image "redis", it accepts clients from other hosts.
set -e
echo 'protected-mode no' >redis.conf
if [ -f "${1-}" ]; then
    sed -E '/^[[:space:]]*(dir|daemonize|pidfile|logfile)[[:space:]]/d' "$1" >>redis.conf
    shift
fi
exec redis-server "$PWD/redis.conf" "$@"
