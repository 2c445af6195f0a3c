"""Registers and sets in Redis, through redis-py, which asks the Sentinels for the primary."""

from typing import Optional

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


serve(read, write, cas, add)
