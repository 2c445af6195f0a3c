#!/bin/sh
# Starts MariaDB. Spacelike sets ADDRESS. Arguments are added to the server's.
set -e
PATH=$PATH:/usr/sbin # where Debian keeps it
set -- --no-defaults --datadir="$PWD/data" --innodb-log-file-size=8M --innodb-buffer-pool-size=16M --innodb-use-native-aio=0 "$@"
mkdir -p data
if [ ! -f ready ]; then
    printf '%s;\n' 'create database test' 'create table test.lists (name bigint primary key, elements text) engine=InnoDB' |
        mariadbd "$@" --bootstrap
    touch ready
    sync
fi
exec mariadbd "$@" --bind-address="$ADDRESS" --socket=socket --skip-grant-tables --skip-name-resolve
