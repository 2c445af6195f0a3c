"""Passes each transaction to server.py."""

import json
import socket
from typing import Any, List

from adapter import Reply, connection, serve


def txn(txn: List[List[Any]]) -> Reply:
    link = connection(lambda: socket.create_connection(("db-1", 7000), timeout=2).makefile("rw"))
    print(json.dumps(txn), file=link, flush=True)
    return {"txn": json.loads(link.readline())}


serve(txn)
