#!/bin/sh
set -x
notes() { psql -h db -U shop -Atc "select string_agg(note, ' ' order by note) from notes" orders; }
[ "$(notes)" = "migrated script" ]
[ "$(PGPASSWORD=wrong notes)" = "" ]
[ "$(redis-cli -h cache --pass word config get appendonly | tail -n 1)" = yes ]
redis-cli -h cache ping | grep NOAUTH
[ "$(curl -sS lb/greeting)" = "hello GET" ]
[ "$(curl -sS lb/1.sql)" = "$(cat init/1.sql)" ]
