"""A running `spacelike mcp`, and scenarios for it."""

import json
import subprocess
import sys
from pathlib import Path

PROGRAM = str(Path(sys.argv[1]).resolve())
STALE = {"title": "Two copies, one is asked", "seed": 1, "defaults": "textbook", "duration": "2s",
         "systems": {"db": {"model": "quorum", "nodes": 3, "params": {"r": 1, "w": 1}}},
         "workload": {"kind": "register", "arrivals": {"poisson": "50/s"}},
         "expect": [{"check": "linearizable"}]}
SOUND = {**STALE, "title": "Three nodes", "systems": {"db": {"model": "raft", "nodes": 3}}}


def request(number, method, **params):
    return {"jsonrpc": "2.0", "id": number, "method": method, "params": params}


def tool(number, name, /, **arguments):
    return request(number, "tools/call", name=name, arguments=arguments)


def text_of(reply):
    return reply["result"]["content"][0]["text"] if "result" in reply else str(reply)


class Server:
    def __init__(self, folder, *options, **more):
        self.process = subprocess.Popen([PROGRAM, "mcp", *options], cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE, **more)

    def say(self, message):
        self.process.stdin.write((message if isinstance(message, bytes) else json.dumps(message).encode()) + b"\n")
        self.process.stdin.flush()

    def hear(self):
        """The next message; invalid UTF-8 raises an exception."""
        return json.loads(self.process.stdout.readline().decode() or "{}")

    def ask(self, message):
        self.say(message)
        return self.hear()

    def close(self):
        """Closes the input, and returns the remaining messages."""
        return [json.loads(line) for line in self.process.communicate(timeout=100)[0].splitlines()]
