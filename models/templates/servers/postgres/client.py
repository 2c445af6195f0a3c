"""Registers, lists in transactions, sets and queues in PostgreSQL, through psycopg2. The argument is the isolation level."""

import sys
from typing import Any, Dict, List, Optional, Tuple

import psycopg2
import psycopg2.extensions
from adapter import DIFFERENT, MISSING, Conflict, Reply, connection, hosts, serve

LIST = "select elements from lists where key = %s"
APPEND = """insert into lists values (%s, array[%s]) on conflict (key) do update set elements = lists.elements || excluded.elements
            returning cardinality(elements) - 1"""
READ = "select value from registers where key = %s"
WRITE = "insert into registers values (%s, %s) on conflict (key) do update set value = excluded.value returning value"
CAS = "update registers set value = %s where key = %s and value = %s returning value"


def connect() -> Any:
    link = psycopg2.connect(host=hosts("db")[0], user="test", dbname="postgres", sslmode="disable", gssencmode="disable",
                            connect_timeout=2, keepalives_idle=1, keepalives_interval=1, tcp_user_timeout=2000)
    link.set_session(isolation_level=sys.argv[1])
    return link


def commit(*statements: Tuple[Any, ...]) -> List[Any]:
    """Runs statements with their arguments as one transaction. Returns the value of each, or None if it has none."""
    link, results = connection(connect), []
    try:
        with link, link.cursor() as cursor:
            for text, *arguments in statements:
                cursor.execute(text, arguments)
                results.append((cursor.fetchone() or [None])[0])
    except psycopg2.extensions.TransactionRollbackError as error:
        raise Conflict(str(error).splitlines()[0]) from error
    return results


def txn(txn: List[List[Any]]) -> Reply:
    results = commit(*((APPEND, str(key), element) if kind == "append" else (LIST, str(key)) for kind, key, element in txn))
    return {"txn": [[kind, key, element if kind == "append" else result or []] for (kind, key, element), result in zip(txn, results)]}


def read(key: Optional[int] = None) -> Reply:
    if key is None:  # the workload "set"
        return {"value": commit((LIST, "set"))[0] or []}
    value = commit((READ, str(key)))[0]
    return MISSING if value is None else {"value": value}


def write(key: int, value: int) -> Reply:
    commit((WRITE, str(key), value))
    return {}


def cas(key: int, old: int, new: int) -> Reply:
    return DIFFERENT if commit((CAS, new, str(key), old))[0] is None else {}


def add(element: int) -> Reply:
    commit((APPEND, "set", element))
    return {}


def send(key: str, msg: int) -> Reply:
    return {"offset": commit((APPEND, f"queue-{key}", msg))[0]}


def poll(offsets: Dict[str, int]) -> Reply:
    return {"msgs": {key: list(enumerate(commit((LIST, f"queue-{key}"))[0] or []))[first:] for key, first in offsets.items()}}


def commit_offsets(offsets: Dict[str, int]) -> Reply:
    commit(*((WRITE, f"committed-{key}", offset) for key, offset in offsets.items()))
    return {}


def list_committed_offsets(keys: List[str]) -> Reply:
    return {"offsets": {key: offset for key in keys if (offset := commit((READ, f"committed-{key}"))[0])}}


serve(txn, read, write, cas, add, send, poll, commit_offsets, list_committed_offsets)
