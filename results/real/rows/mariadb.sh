#!/bin/sh
# Starts MariaDB without accounts. Spacelike sets ADDRESS.
set -e
mkdir -p data/test
exec mariadbd --no-defaults --datadir="$PWD/data" --tmpdir="$PWD" --socket= --bind-address="$ADDRESS" --user=root \
    --skip-grant-tables --skip-name-resolve --innodb-use-native-aio=0 --innodb-flush-method=fsync \
    --innodb-buffer-pool-size=16M --innodb-log-file-size=4M
