"""Registers in ZooKeeper, through Kazoo. A read may be stale unless a sync comes first; the argument "stale" omits it."""

import sys

from adapter import MISSING, Reply, hosts, serve
from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError

store = KazooClient(",".join(f"{host}:2181" for host in hosts("db")), randomize_hosts=False, timeout=4,
                    connection_retry={"max_tries": -1, "max_delay": 0.5})
store.start_async()


def read(key: int) -> Reply:
    if "stale" not in sys.argv:
        store.sync_async("/").get(timeout=1)
    try:
        return {"value": int(store.get_async(f"/{key}").get(timeout=1)[0])}
    except NoNodeError:
        return MISSING


def write(key: int, value: int) -> Reply:
    try:
        store.set_async(f"/{key}", str(value).encode()).get(timeout=1)
    except NoNodeError:
        store.create_async(f"/{key}", str(value).encode()).get(timeout=1)
    return {}


serve(read, write)
