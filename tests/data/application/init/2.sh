#!/bin/sh
psql --username "$POSTGRES_USER" --dbname "$POSTGRES_DB" -c "insert into notes values ('script')"
