"""Registers, sets and queues in Redis, through redis-py, which asks the Sentinels for the primary."""

from typing import Dict, List, Optional

import redis
from adapter import DIFFERENT, MISSING, Reply, hosts, serve

CAS = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('set', KEYS[1], ARGV[2]) end"
sentinels = redis.Sentinel([(host, 26379) for host in hosts("sentinel")], socket_timeout=0.5)
store = sentinels.master_for("main", socket_timeout=0.5)


def read(key: Optional[int] = None) -> Reply:
    if key is None:  # the workload "set"
        return {"value": sorted(int(element) for element in store.smembers("set"))}
    value = store.get(key)
    return MISSING if value is None else {"value": int(value)}


def write(key: int, value: int) -> Reply:
    store.set(key, value)
    return {}


def cas(key: int, old: int, new: int) -> Reply:
    return DIFFERENT if store.eval(CAS, 1, key, old, new) is None else {}


def add(element: int) -> Reply:
    store.sadd("set", element)
    return {}


def send(key: str, msg: int) -> Reply:
    return {"offset": store.rpush(f"queue-{key}", msg) - 1}


def poll(offsets: Dict[str, int]) -> Reply:
    found = {key: store.lrange(f"queue-{key}", first, first + 63) for key, first in offsets.items()}
    return {"msgs": {key: list(enumerate(map(int, found[key]), offsets[key])) for key in found}}


def commit_offsets(offsets: Dict[str, int]) -> Reply:
    store.zadd("committed", offsets, gt=True)
    return {}


def list_committed_offsets(keys: List[str]) -> Reply:
    found = zip(keys, store.zmscore("committed", keys))
    return {"offsets": {key: int(offset) for key, offset in found if offset is not None}}


serve(read, write, cas, add, send, poll, commit_offsets, list_committed_offsets)
