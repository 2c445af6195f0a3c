"""Passes reads and writes to the server of ZooKeeper on this node. It never retries, so the route, the timeouts and the
retries are the workload's, as with the model. programs.json sets its variables."""

import os
import threading
import time
from typing import Set

from adapter import MISSING, Refused, Reply, always, serve
from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError

# A session's requests keep their order. With only one, a client's read would wait for the writes of other clients.
reader, writer = (KazooClient("127.0.0.1:2181", timeout=40, connection_retry={"max_tries": -1, "delay": 0.05, "max_delay": 0.05})
                  for _ in range(2))
reader.start_async()
writer.start_async()
deadline = int(os.environ["DEADLINE_MS"]) / 1000
start = 1000 + int(os.environ["START_MS"]) / 1000  # the monotonic clock shows 1,000 s when the run begins
created: Set[int] = set()


def check_connection() -> None:
    """Kazoo would keep the request until the server has a leader again."""
    if not (reader.connected and writer.connected):
        raise Refused("the server takes no clients")


def read(key: int) -> Reply:
    check_connection()
    if os.environ["READS"] != "stale":
        reader.sync_async("/")
    try:
        value, _ = reader.get_async(f"/{key}").get(timeout=deadline)
    except NoNodeError:
        return MISSING
    return {"value": int(value.strip())} if value else MISSING


def write(key: int, value: int) -> Reply:
    check_connection()
    if key not in created:  # the write follows without waiting for the reply
        writer.create_async(f"/{key}")
    writer.set_async(f"/{key}", (b"%d" % value).ljust(int(os.environ["VALUE_BYTES"]))).get(timeout=deadline)
    created.add(key)
    return {}


def finish_start() -> None:
    """ZooKeeper does not sync its first snapshot, and cannot restart without it. An older server's would be durable."""
    if os.environ["HOST"] == os.environ["FIRST_LEADER"]:
        always("the first leader is the model's", reader.connected and "Mode: follower" not in reader.command(b"srvr"))
    os.sync()


if time.monotonic() < start:
    threading.Timer(start - 0.2 - time.monotonic(), finish_start).start()
serve(read, write)
