"""Registers, sets and queues in a stream of NATS JetStream, with a replica on every server. JetStream has no
transactions. The C library of NATS keeps the connection, and takes the next server if it breaks."""

import base64
import ctypes
import json
from ctypes import byref, c_char_p, c_int64, c_void_p
from typing import Any, Callable, Dict, List, Optional, Tuple

from adapter import DIFFERENT, MISSING, Conflict, Reply, connection, hosts, serve

NO_MESSAGE, WRONG_SEQUENCE = 10037, 10071  # error codes of JetStream
library = ctypes.CDLL("libnats.so")
library.natsStatus_GetText.restype = library.natsMsg_GetData.restype = c_char_p


def call(function: str, *arguments: Any) -> None:
    if status := getattr(library, function)(*arguments):
        raise OSError(library.natsStatus_GetText(status).decode())


def connect() -> c_void_p:
    made, options, urls = c_void_p(), c_void_p(), [f"nats://{host}:4222".encode() for host in hosts("db")]
    call("natsOptions_Create", byref(options))
    call("natsOptions_SetServers", options, (c_char_p * len(urls))(*urls), len(urls))
    call("natsOptions_SetRetryOnFailedConnect", options, True, None, None)
    for name, value in {"NoRandomize": 1, "SendAsap": 1, "Timeout": 500, "PingInterval": 1000, "ReconnectWait": 200,
                        "MaxReconnect": 1000000}.items():
        call("natsOptions_Set" + name, options, c_int64(value))
    call("natsConnection_Connect", byref(made), options)
    return made


def request(subject: str, body: Any, after: Optional[int] = None) -> Any:
    """With `after`, the stream takes the message only if its last one with this subject has that number."""
    message, reply, data = c_void_p(), c_void_p(), json.dumps(body).encode()
    call("natsMsg_Create", byref(message), subject.encode(), None, data, len(data))
    try:
        if after is not None:
            call("natsMsgHeader_Set", message, b"Nats-Expected-Last-Subject-Sequence", str(after).encode())
        call("natsConnection_RequestMsg", byref(reply), link, message, c_int64(1000))
        result = json.loads(library.natsMsg_GetData(reply))
    finally:
        library.natsMsg_Destroy(message)
        library.natsMsg_Destroy(reply)
    code = result.get("error", {"err_code": NO_MESSAGE}).get("err_code")
    if code != NO_MESSAGE:
        raise (Conflict if code == WRONG_SEQUENCE else OSError)(result["error"])
    return result


def ask(subject: str, body: Any, after: Optional[int] = None) -> Any:
    """Creates the stream first, if this thread is not sure that it exists."""
    connection(lambda: request("$JS.API.STREAM.CREATE.data", {"name": "data", "subjects": ["data.>"], "num_replicas": len(hosts("db"))}))
    return request(subject, body, after)


def find(**query: Any) -> Tuple[int, Any]:
    """The number and the value of a message; 0 and None if there is none."""
    message = ask("$JS.API.STREAM.MSG.GET.data", query).get("message")
    return (message["seq"], json.loads(base64.b64decode(message["data"]))) if message else (0, None)


def replace(key: int, change: Callable[[Any], Any]) -> Any:
    """Returns the old value. A deposed leader may answer with a stale one, so even a read writes its value back."""
    number, value = find(last_by_subj=f"data.key.{key}")
    ask(f"data.key.{key}", change(value), after=number)
    return value


def read(key: Optional[int] = None) -> Reply:
    if key is None:  # the workload "set"
        state = ask("$JS.API.STREAM.INFO.data", {"subjects_filter": "data.set.*"})["state"]
        return {"value": [int(subject.split(".")[2]) for subject in state.get("subjects", [])]}
    value = replace(key, lambda value: value)
    return MISSING if value is None else {"value": value}


def write(key: int, value: int) -> Reply:
    ask(f"data.key.{key}", value)
    return {}


def cas(key: int, old: int, new: int) -> Reply:
    return {} if replace(key, lambda value: new if value == old else value) == old else DIFFERENT


def add(element: int) -> Reply:
    ask(f"data.set.{element}", element)
    return {}


def send(key: str, msg: int) -> Reply:
    return {"offset": ask(f"data.queue.{key}", msg)["seq"]}


def messages(key: str, first: int) -> List[Tuple[int, Any]]:
    found: List[Tuple[int, Any]] = []
    while len(found) < 64 and (message := find(seq=max(first, 1), next_by_subj=f"data.queue.{key}"))[0]:
        found.append(message)
        first = message[0] + 1
    return found


def poll(offsets: Dict[str, int]) -> Reply:
    return {"msgs": {key: messages(key, first) for key, first in offsets.items()}}


def commit_offsets(offsets: Dict[str, int]) -> Reply:
    for key, offset in offsets.items():
        ask(f"data.committed.{key}", offset)
    return {}


def list_committed_offsets(keys: List[str]) -> Reply:
    return {"offsets": {key: offset for key in keys if (offset := find(last_by_subj=f"data.committed.{key}")[1])}}


link = connect()
serve(read, write, cas, add, send, poll, commit_offsets, list_committed_offsets)
