#!/bin/sh
# usage: launch.sh FOLDER COMMAND [VALUE]...
# Runs a command of the Compose file in a folder of the project. What a node writes there stays on its own disk.
# The command has the values of its variables as $3 and so on, so they are never read as code or as patterns.
PATH=$(dirname "$0")/venv/bin:$1/node_modules/.bin:$PATH
for folder in /usr/lib/postgresql/*/bin; do # where Debian keeps the programs of PostgreSQL
    PATH=$folder:$PATH
done
if [ -f data/PG_VERSION ]; then # a health check beside the server, which has no Unix socket
    export PGHOST=127.0.0.1
fi
export PYTHONUNBUFFERED=1 npm_config_cache="$PWD/npm" npm_config_update_notifier=false
[ $# -le 2 ] || set -f
cd "$1" && eval "$2"
