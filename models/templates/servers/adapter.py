"""Takes Spacelike's operations from standard input, and calls a function for each. Your client imports this file.

The messages are those of Maelstrom's workloads. A function gets the fields of its request, and returns those of the
reply. If it raises Refused, the operation certainly had no effect. After any other exception, the outcome is unknown.
"""

import json
import os
import queue
import sys
import threading
from typing import Any, Callable, Dict, List

Reply = Dict[str, Any]
MISSING: Reply = {"type": "error", "code": 20}  # a read or cas found no value
DIFFERENT: Reply = {"type": "error", "code": 22}  # a cas found another value
own = threading.local()


class Refused(Exception):
    """The operation was not executed, and never will be."""


def hosts(system: str) -> List[str]:
    """The host names of a system's nodes. Client number N gets node number N first."""
    names = os.environ["HOSTS_" + system].split()
    first = (int(os.environ["NODE"]) - 1) % len(names)
    return names[first:] + names[:first]


def connection(connect: Callable[[], Any]) -> Any:
    """This thread's connection. After an operation with an unknown outcome, it gets a new one."""
    if getattr(own, "connection", None) is None:
        try:
            own.connection = connect()
        except Exception as error:
            raise Refused(error) from error
    return own.connection


def perform(functions: Dict[str, Callable[..., Reply]], body: Dict[str, Any]) -> Reply:
    fields = {{"from": "old", "to": "new"}.get(name, name): body[name] for name in body if name not in ("type", "msg_id")}
    if body["type"] == "init":
        return {}
    if body["type"] not in functions:
        print(f"this client has no function {body['type']}", file=sys.stderr)
        os._exit(1)
    try:
        return functions[body["type"]](**fields)
    except Refused as error:
        print(f"{body['type']} {fields} was refused: {str(error).strip()}", file=sys.stderr)
        return {"type": "error", "code": 11}
    except Exception as error:
        print(f"{body['type']} {fields} has an unknown outcome: {error!r}", file=sys.stderr)
        own.connection = None
        return {"type": "error", "code": 13}


def serve(*functions: Callable[..., Reply], threads: int = 4) -> None:
    """Runs until the input ends. A function's name is the type of the requests that it serves."""
    by_name = {function.__name__: function for function in functions}
    requests: "queue.SimpleQueue[Dict[str, Any]]" = queue.SimpleQueue()

    def work() -> None:
        while True:
            request = requests.get()
            body = request["body"]
            reply = {"type": body["type"] + "_ok", **perform(by_name, body), "in_reply_to": body["msg_id"]}
            os.write(1, json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}).encode() + b"\n")

    for _ in range(threads):
        threading.Thread(target=work, daemon=True).start()
    for line in sys.stdin:
        requests.put(json.loads(line))
