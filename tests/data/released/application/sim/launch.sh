#!/bin/sh
# usage: launch.sh FOLDER COMMAND
# Runs a command of the Compose file in a folder of the project. A node can read that folder, and write only to $TMPDIR.
PATH=$(dirname "$0")/venv/bin:$1/node_modules/.bin:$PATH
for folder in /usr/lib/postgresql/*/bin; do # where Debian keeps the programs of PostgreSQL
    PATH=$folder:$PATH
done
if [ -f data/PG_VERSION ]; then # a health check beside the server, which has no Unix socket
    export PGHOST=127.0.0.1
fi
export PYTHONUNBUFFERED=1 npm_config_cache="$PWD/npm" npm_config_update_notifier=false
cd "$1" && eval "$2"
