#!/bin/sh
# Starts PostgreSQL. Spacelike sets ADDRESS. Arguments are added to the server's.
set -e
for folder in /usr/lib/postgresql/*/bin; do # where Debian keeps it
    PATH=$PATH:$folder
done
# Nodes cannot write to /dev/shm, so shared memory is a file.
if [ ! -d data ]; then
    rm -rf new
    initdb --pgdata new --username test --auth trust --wal-segsize 1 --no-locale --no-sync >/dev/null
    echo 'host all all 10.0.0.0/8 trust' >>new/pg_hba.conf
    printf '%s\n' 'shared_buffers = 8MB' 'dynamic_shared_memory_type = mmap' "unix_socket_directories = ''" >>new/postgresql.conf
    echo 'create table lists (key bigint primary key, elements bigint[])' | postgres --single -D new postgres >/dev/null
    sync
    mv new data
    sync
fi
rm -f data/postmaster.pid # no earlier server is left, but its process id may be in use again
exec postgres -D data -h "$ADDRESS" "$@"
