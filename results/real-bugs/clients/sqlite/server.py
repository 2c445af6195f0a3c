"""Transactions on lists in one SQLite database with a write-ahead log. Each connection has a process of its own, which
makes a checkpoint after every third transaction."""

import json
import socketserver
import sqlite3
from contextlib import closing
from typing import Any, List


def perform(database: sqlite3.Connection, txn: List[List[Any]]) -> None:
    database.execute("begin immediate" if any(kind == "append" for kind, _, _ in txn) else "begin")
    for step in txn:
        if step[0] == "append":
            database.execute("insert into lists (key, element) values (?, ?)", step[1:])
        else:
            step[2] = [row[0] for row in database.execute("select element from lists where key = ? order by rowid", step[1:2])]
    database.execute("commit")


class Handler(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        with closing(sqlite3.connect("data", isolation_level=None)) as database:
            for count, line in enumerate(self.rfile, 1):
                txn = json.loads(line)
                perform(database, txn)
                self.wfile.write(json.dumps(txn).encode() + b"\n")
                if count % 3 == 0:
                    database.execute("pragma wal_checkpoint")


print("SQLite", sqlite3.sqlite_version, flush=True)
with closing(sqlite3.connect("data")) as first:
    first.executescript("pragma journal_mode = wal; create table if not exists lists (key, element); create index if not exists keys on lists (key)")
socketserver.ForkingTCPServer.allow_reuse_address = True
socketserver.ForkingTCPServer(("", 7000), Handler).serve_forever()
