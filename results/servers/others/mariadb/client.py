"""Transactions on lists in MariaDB, through PyMySQL. The argument is the isolation level."""

import sys
from typing import Any, List

import pymysql
from adapter import Conflict, Reply, connection, hosts, serve

DEADLOCK = 1213
APPEND = "insert into lists values (%s, %s) on duplicate key update elements = concat(elements, ' ', values(elements))"


def connect() -> Any:
    return pymysql.connect(host=hosts("db")[0], user="test", database="test", connect_timeout=1, read_timeout=2,
                           init_command="set session transaction isolation level " + sys.argv[1])


def txn(txn: List[List[Any]]) -> Reply:
    link = connection(connect)
    cursor = link.cursor()
    try:
        for step in txn:
            if step[0] == "append":
                cursor.execute(APPEND, step[1:])
            else:
                cursor.execute("select elements from lists where name = %s", step[1:2])
                step[2] = list(map(int, (cursor.fetchone() or [""])[0].split()))
    except pymysql.OperationalError as error:
        raise Conflict(error) if error.args[0] == DEADLOCK else error
    link.commit()
    return {"txn": txn}


serve(txn)
