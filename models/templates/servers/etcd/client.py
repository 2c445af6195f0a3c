"""Registers in etcd, through its JSON gateway. With the argument "serializable", any member answers reads alone."""

import base64
import http.client
import json
import sys
from typing import Any, Dict

from adapter import DIFFERENT, MISSING, Reply, connection, hosts, serve


def connect() -> http.client.HTTPConnection:
    link = http.client.HTTPConnection(hosts("db")[0], 2379, timeout=1)
    link.connect()
    return link


def post(path: str, body: Dict[str, Any]) -> Any:
    link = connection(connect)
    link.request("POST", "/v3/kv/" + path, json.dumps(body).encode())
    response = link.getresponse()
    result = json.load(response)
    if response.status != 200:
        raise OSError(result)
    return result


def encode(number: int) -> str:
    return base64.b64encode(str(number).encode()).decode()


def read(key: int) -> Reply:
    found = post("range", {"key": encode(key), "serializable": "serializable" in sys.argv}).get("kvs")
    return {"value": int(base64.b64decode(found[0]["value"]))} if found else MISSING


def write(key: int, value: int) -> Reply:
    post("put", {"key": encode(key), "value": encode(value)})
    return {}


def cas(key: int, old: int, new: int) -> Reply:
    result = post("txn", {"compare": [{"key": encode(key), "target": "VALUE", "value": encode(old)}],
                          "success": [{"request_put": {"key": encode(key), "value": encode(new)}}]})
    return {} if result.get("succeeded") else DIFFERENT


serve(read, write, cas)
