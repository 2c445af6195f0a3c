"""Registers, lists in transactions, sets and queues in ZooKeeper, through Kazoo. A read may be stale unless a sync comes
first; the argument "stale" omits it."""

import json
import sys
from typing import Any, Dict, List, Optional, Tuple

from adapter import DIFFERENT, MISSING, Conflict, Reply, apply, hosts, serve
from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError, NoNodeError

store = KazooClient(",".join(f"{host}:2181" for host in hosts("db")), randomize_hosts=False, timeout=4,
                    connection_retry={"max_tries": -1, "max_delay": 0.5})
store.start_async()


def on(function: Any, path: str, *arguments: Any, **options: Any) -> Any:
    """Calls an asynchronous function of Kazoo and waits for it. A missing node is created first."""
    try:
        return function(path, *arguments, **options).get(timeout=1)
    except NoNodeError:
        store.ensure_path_async(path).get(timeout=1)
        return function(path, *arguments, **options).get(timeout=1)


def look(function: Any, path: str) -> Any:
    if "stale" not in sys.argv:
        on(store.sync_async, "/")
    return on(function, path)


def get(path: str) -> Tuple[Any, int]:
    """The value and the version of a node."""
    data, about = look(store.get_async, path)
    return json.loads(data or "null"), about.version


def read(key: Optional[int] = None) -> Reply:
    if key is None:  # the workload "set"
        return {"value": list(map(int, look(store.get_children_async, "/set")))}
    value, _ = get(f"/{key}")
    return MISSING if value is None else {"value": value}


def write(key: int, value: int) -> Reply:
    on(store.set_async, f"/{key}", b"%d" % value)
    return {}


def cas(key: int, old: int, new: int) -> Reply:
    value, version = get(f"/{key}")
    if value != old:
        return DIFFERENT
    try:
        on(store.set_async, f"/{key}", b"%d" % new, version)
    except BadVersionError as error:
        raise Conflict("the register has changed") from error
    return {}


def txn(txn: List[List[Any]]) -> Reply:
    """Reads the lists, and commits if none has changed since."""
    found = {key: get(f"/list-{key}") for key in sorted({key for _, key, _ in txn})}
    lists, batch = {key: found[key][0] or [] for key in found}, store.transaction()
    for key in found:
        batch.check(f"/list-{key}", found[key][1])
    for key in apply(txn, lists):
        batch.set_data(f"/list-{key}", json.dumps(lists[key]).encode())
    if any(isinstance(result, Exception) for result in batch.commit_async().get(timeout=1)):
        raise Conflict("a list has changed")
    return {"txn": txn}


def add(element: int) -> Reply:
    on(store.create_async, f"/set/{element}", makepath=True)
    return {}


def send(key: str, msg: int) -> Reply:
    """A message is a sequential node, whose name is the message and its offset."""
    return {"offset": int(on(store.create_async, f"/queue-{key}/{msg}_", sequence=True, makepath=True).split("_")[1])}


def poll(offsets: Dict[str, int]) -> Reply:
    found = {key: [name.split("_") for name in look(store.get_children_async, f"/queue-{key}")] for key in offsets}
    return {"msgs": {key: sorted((int(at), int(msg)) for msg, at in found[key] if int(at) >= offsets[key]) for key in found}}


def commit_offsets(offsets: Dict[str, int]) -> Reply:
    for key, offset in offsets.items():
        on(store.set_async, f"/committed-{key}", b"%d" % offset)
    return {}


def list_committed_offsets(keys: List[str]) -> Reply:
    return {"offsets": {key: offset for key in keys if (offset := get(f"/committed-{key}")[0])}}


serve(read, write, cas, txn, add, send, poll, commit_offsets, list_committed_offsets)
