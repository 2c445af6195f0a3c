"""Registers in memcached, through pymemcache."""

from typing import Any

from adapter import DIFFERENT, MISSING, Conflict, Reply, connection, hosts, serve
from pymemcache.client.base import Client


def store() -> Any:
    return connection(lambda: Client((hosts("db")[0], 11211), connect_timeout=1, timeout=1, default_noreply=False))


def read(key: int) -> Reply:
    value = store().get(str(key))
    return MISSING if value is None else {"value": int(value)}


def write(key: int, value: int) -> Reply:
    store().set(str(key), value)
    return {}


def cas(key: int, old: int, new: int) -> Reply:
    value, version = store().gets(str(key))
    if value is None or int(value) != old:
        return DIFFERENT
    if not store().cas(str(key), new, version):
        raise Conflict("the register has changed")
    return {}


serve(read, write, cas)
