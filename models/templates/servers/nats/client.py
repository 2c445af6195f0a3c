"""Registers in a stream of NATS JetStream, with a replica on every server. It speaks the text protocol of NATS itself."""

import base64
import json
import os
import socket
from typing import Any, Tuple

from adapter import MISSING, Reply, connection, hosts, serve

NO_MESSAGE = 10037  # an error code of JetStream


def ask(link: Tuple[Any, str], subject: str, body: Any) -> Any:
    stream, inbox = link
    text = json.dumps(body)
    stream.write(f"PUB {subject} {inbox} {len(text)}\r\n{text}\r\n".encode())
    stream.flush()
    while not (line := next(stream)).startswith(b"MSG"):
        if line.startswith(b"PING"):
            stream.write(b"PONG\r\n")
    result = json.loads(stream.readline())
    if "error" in result and result["error"].get("err_code") != NO_MESSAGE:
        raise OSError(result["error"])
    return result


def connect() -> Tuple[Any, str]:
    link = (socket.create_connection((hosts("db")[0], 4222), timeout=1).makefile("rwb"), "inbox." + os.urandom(8).hex())
    link[0].write(f'CONNECT {{"verbose":false}}\r\nSUB {link[1]} 1\r\n'.encode())
    ask(link, "$JS.API.STREAM.CREATE.keys", {"name": "keys", "subjects": ["key.*"], "num_replicas": len(hosts("db"))})
    return link


def read(key: int) -> Reply:
    result = ask(connection(connect), "$JS.API.STREAM.MSG.GET.keys", {"last_by_subj": f"key.{key}"})
    return {"value": int(base64.b64decode(result["message"]["data"]))} if "message" in result else MISSING


def write(key: int, value: int) -> Reply:
    ask(connection(connect), f"key.{key}", value)
    return {}


serve(read, write)
