#!/bin/sh
# usage: postgres.sh prepare [FILE | FOLDER]...     creates the database, and runs these .sql, .sql.gz and .sh files
#        postgres.sh start [ARGUMENT]...
# Runs the machine's PostgreSQL in the node's folder. It takes the variables that the image "postgres" documents.
set -e
for folder in /usr/lib/postgresql/*/bin; do # where Debian keeps it; the last version wins
    PATH=$folder:$PATH
done
export PGDATA="$PWD/data"
action=$1
shift
if [ "$action" = start ]; then
    rm -f data/postmaster.pid # no earlier server is left, but its process id may be in use again
    exec postgres "$@"
fi

from_file() { (cd "$(dirname "$0")" && cat "$1"); }
[ -z "$POSTGRES_USER_FILE" ] || POSTGRES_USER=$(from_file "$POSTGRES_USER_FILE")
[ -z "$POSTGRES_PASSWORD_FILE" ] || POSTGRES_PASSWORD=$(from_file "$POSTGRES_PASSWORD_FILE")
[ -z "$POSTGRES_DB_FILE" ] || POSTGRES_DB=$(from_file "$POSTGRES_DB_FILE")
export POSTGRES_USER="${POSTGRES_USER:-postgres}"
export POSTGRES_DB="${POSTGRES_DB:-$POSTGRES_USER}"
export PGHOST=127.0.0.1 PGUSER="$POSTGRES_USER"

# Small log segments and buffers keep the folder, which each run copies, small.
eval "initdb --username \"\$PGUSER\" --auth trust --encoding UTF8 --no-locale --wal-segsize 1 --no-sync $POSTGRES_INITDB_ARGS" >/dev/null
echo "host all all all ${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}" >>data/pg_hba.conf
printf '%s\n' "listen_addresses = '*'" "unix_socket_directories = ''" 'shared_buffers = 8MB' \
    'dynamic_shared_memory_type = mmap' >>data/postgresql.conf

sql() { psql --no-psqlrc --quiet --set ON_ERROR_STOP=1 "$@"; }
run_file() {
    case $1 in
    *.sh) PGDATABASE=$POSTGRES_DB bash -e "$1" ;;
    *.sql.gz) gunzip -c "$1" | sql --dbname "$POSTGRES_DB" ;;
    *) sql --dbname "$POSTGRES_DB" --file "$1" ;;
    esac
}
pg_ctl start --silent --options '-h 127.0.0.1 -c fsync=off'
[ -z "$POSTGRES_PASSWORD" ] ||
    echo "alter role current_user password :'word'" | sql --dbname postgres --set word="$POSTGRES_PASSWORD"
[ "$POSTGRES_DB" = postgres ] || createdb "$POSTGRES_DB"
for path in "$@"; do
    if [ -d "$path" ]; then
        for file in "$path"/*; do
            case $file in *.sh | *.sql | *.sql.gz) run_file "$file" ;; esac
        done
    else
        run_file "$path"
    fi
done
pg_ctl stop --silent
sync
