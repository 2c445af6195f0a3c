"""Transactions on lists in PostgreSQL, through psycopg2. The argument is the isolation level."""

import sys
from typing import Any, List

import psycopg2
import psycopg2.extensions
from adapter import Refused, Reply, connection, hosts, serve

APPEND = "insert into lists values (%s, array[%s]) on conflict (key) do update set elements = lists.elements || excluded.elements"


def connect() -> Any:
    link = psycopg2.connect(host=hosts("db")[0], user="test", dbname="postgres", sslmode="disable", gssencmode="disable",
                            connect_timeout=2, keepalives_idle=1, keepalives_interval=1, tcp_user_timeout=2000)
    link.set_session(isolation_level=sys.argv[1])
    return link


def txn(txn: List[List[Any]]) -> Reply:
    link = connection(connect)
    try:
        with link, link.cursor() as cursor:
            for step in txn:
                if step[0] == "append":
                    cursor.execute(APPEND, step[1:])
                else:
                    cursor.execute("select elements from lists where key = %s", step[1:2])
                    step[2] = (cursor.fetchone() or [[]])[0]
    except psycopg2.extensions.TransactionRollbackError as error:
        raise Refused(str(error).splitlines()[0]) from error
    return {"txn": txn}


serve(txn)
